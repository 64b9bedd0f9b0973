/** Follows and controls a cluster while `loupe cluster` runs it in another process. */
import { isDeepStrictEqual } from 'node:util'
import type { ClientHandle } from '#contract/client'
import { AppError } from '#contract/errors'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'
import type { ConnectionId } from '#contract/values'
import type { TerminalClient, terminalContract } from './terminal-contract.ts'
import type { TerminalAddress, TerminalFiles } from './terminal-files.ts'

type Handle = ClientHandle<typeof terminalContract>

export interface TerminalLinkOptions {
  readonly files: TerminalFiles
  /** Returns null if nothing listens at the endpoint. @throws AppError. */
  readonly connect: (endpoint: TerminalAddress['endpoint']) => Promise<Handle | null>
  /** If false, the link connects only for a call, because most commands need only the addresses. */
  readonly followsStatus: boolean
}

interface Owner {
  address: TerminalAddress
  handle: Promise<Handle | null> | undefined
  status: LocalClusterStatus | undefined
}

export class TerminalLink {
  readonly #id: ConnectionId
  readonly #options: TerminalLinkOptions
  readonly #onChange: (change: { readonly hasEnded: boolean }) => void
  #owner: Owner | null = null
  /** The file of a killed process stays, and another process can get its id. */
  #endedToken: string | undefined

  constructor(
    id: ConnectionId,
    options: TerminalLinkOptions,
    onChange: (change: { readonly hasEnded: boolean }) => void,
  ) {
    this.#id = id
    this.#options = options
    this.#onChange = onChange
  }

  /** Null unless another process runs the cluster. */
  get address(): TerminalAddress | null {
    return this.#owner?.address ?? null
  }

  /** Undefined until that process has sent it. */
  get status(): LocalClusterStatus | undefined {
    return this.#owner?.status
  }

  /** Reads the address again. */
  refresh(): void {
    const address = this.#options.files.read(this.#id)
    const token = address?.endpoint.token
    if (this.#owner !== null && this.#owner.address.endpoint.token !== token) this.#end(this.#owner)
    if (address === null || token === this.#endedToken) return
    if (isDeepStrictEqual(this.#owner?.address, address)) return
    this.#owner ??= { address, handle: undefined, status: undefined }
    this.#owner.address = address
    if (this.#options.followsStatus) this.#connect(this.#owner).catch(() => {}) // a call reports the error
    this.#onChange({ hasEnded: false })
  }

  /** Returns null unless another process runs the cluster. @throws AppError if that process does not answer. */
  async reach(): Promise<TerminalClient | null> {
    this.refresh()
    return this.#owner && ((await this.#connect(this.#owner))?.client ?? null)
  }

  /** Keeps the answer of a call, which can be newer than the status that the link has received. */
  setStatus(status: LocalClusterStatus): void {
    if (this.#owner !== null) this.#owner.status = status
  }

  /** Resolves when the process has unlocked the data. Does nothing if no other process runs the cluster. */
  async stop(): Promise<void> {
    const client = await this.reach()
    const handle = await this.#owner?.handle
    if (!client || !handle) return
    const whenClosed = new Promise<void>((resolve) => handle.onClose(resolve))
    await client.localCluster.stop({ connectionId: this.#id }).catch((error: unknown) => {
      if (!handle.isClosed()) throw error
    })
    await whenClosed
  }

  /** Runs `task` while the other process, if there is one, has stopped the cluster. @throws the error of its next start. */
  async borrowData(isReplacing: boolean, task: () => Promise<void>): Promise<void> {
    const client = await this.reach()
    if (client === null) return task()
    for await (const _ of client.terminal.lend({ isReplacing })) {
      await task()
      break
    }
    // The user can have stopped the command meanwhile.
    await client.localCluster.start({ connectionId: this.#id }).then(
      (status) => this.setStatus(status),
      (error: unknown) => {
        if (!(error instanceof AppError && error.code === 'disconnected')) throw error
      },
    )
    this.refresh()
  }

  async close(): Promise<void> {
    const owner = this.#owner
    this.#owner = null
    ;(await owner?.handle?.catch(() => null))?.close() // the caller of the failed connection has its error
  }

  #connect(owner: Owner): Promise<Handle | null> {
    return (owner.handle ??= this.#options.connect(owner.address.endpoint).then(
      (handle) => {
        if (handle === null) this.#end(owner)
        handle?.onClose(() => this.#end(owner))
        if (handle && this.#options.followsStatus) this.#follow(owner, handle).catch(() => {}) // `onClose` handles the end
        return handle
      },
      (error: unknown) => {
        owner.handle = undefined
        throw error
      },
    ))
  }

  async #follow(owner: Owner, { client }: Handle): Promise<void> {
    for await (const statuses of client.localCluster.watch({})) {
      owner.status = statuses.find(({ connectionId }) => connectionId === this.#id)
      if (this.#owner === owner) this.#onChange({ hasEnded: false })
    }
  }

  /** The process closes the connection itself, when it has unlocked the data. */
  #end(owner: Owner): void {
    if (this.#owner !== owner) return
    this.#owner = null
    this.#endedToken = owner.address.endpoint.token
    this.#onChange({ hasEnded: true })
  }
}
