/** Stands between the page and the back end. It records the mutations, delays messages, and can answer in the back end's place. */
import type { Page, WebSocketRoute } from '@playwright/test'
import { assert } from '#broker/base/assert'
import { ClientMessage, HostMessage, type Transport } from '#contract/envelope'
import { AppError } from '#contract/errors'
import { connectToHost } from '../../../electron/host/web-socket-transport.ts'
import { installBatches } from './batches.ts'
import { expect, FAST_POLLING } from './waits.ts'

/** The window sends these by itself. They store drafts, and change nothing that a form offers to change. */
const BACKGROUND_MUTATIONS: ReadonlySet<string> = new Set([
  'access.refresh',
  'changes.settle',
  'connect.storeSecrets',
  'localCluster.startDemoServices',
  'workspace.write',
])

/** Messages for the page wait this long for others, so that the page renders them together. */
const BATCH_MS = 20

type Call = Extract<ClientMessage, { type: 'call' }>

export interface SentMutation {
  readonly name: string
  readonly input: unknown
  /** `done`, the code of the error, or null before the answer. */
  outcome: string | null
}

/** By method. A query's mock receives the real output. A mutation with a mock never reaches the back end, and nor does a stream, which then counts as a mutation. */
export type Mocks = Readonly<Record<string, (output: object) => unknown>>

/**
 * - `answers`: all answers wait for `release`.
 * - `until-cancelled`: a mutation waits for its cancellation, and the back end receives both together.
 * - `never-started`: like the previous one, but the back end learns of the cancellation first.
 */
type Delay = 'answers' | 'until-cancelled' | 'never-started'

export class RpcProxy {
  /** One entry for each request id. */
  readonly mutations = new Map<string, SentMutation>()
  mocks: Mocks = {}
  #delay: Delay | null = null
  #delayedAnswers: HostMessage[] = []
  #batch: HostMessage[] = []
  readonly #delayedCalls = new Map<number, Call>()
  #openCalls = new Map<number, Call>()
  #socket: WebSocketRoute | null = null
  #host: Transport | null = null

  /** Takes effect when the page is loaded again. */
  async attach(page: Page, address: Parameters<typeof connectToHost>[0]): Promise<void> {
    await page.routeWebSocket(/\/rpc$/, async (socket) => {
      const host = await connectToHost(address)
      assert(host !== null, 'the app is running')
      this.#host?.close()
      this.#connect(socket, host)
    })
    await installBatches(page)
  }

  delay(delay: Delay): void {
    this.#delay = delay
  }

  /** A mutation that still waits for its cancellation never starts. */
  release(): void {
    this.#delay = null
    for (const call of this.#delayedCalls.values()) this.#host?.send({ ...call, isCancelled: true })
    this.#delayedCalls.clear()
    this.#batch.push(...this.#delayedAnswers.splice(0))
    this.#sendBatch()
  }

  /** Waits until the back end has answered the open calls, and then releases the answers. */
  async releaseTogether(): Promise<void> {
    await this.#waitForHost()
    this.release()
  }

  /** Waits until the calls that are open at this moment have their answers. */
  async waitForAnswers(): Promise<void> {
    await this.#waitForHost()
    this.#sendBatch()
  }

  /** Closes the page's connection, and drops the delayed answers. */
  async cut(): Promise<void> {
    this.#delayedAnswers = []
    this.#batch = []
    this.#delay = null
    await this.#socket?.close()
  }

  async #waitForHost(): Promise<void> {
    const calls = [...this.#openCalls.values()]
    const listOpen = () => calls.filter((call) => this.#openCalls.get(call.id) === call).map(nameOf)
    if (calls.length > 0) await expect.poll(listOpen, { ...FAST_POLLING, message: 'open calls' }).toEqual([])
  }

  #sendBatch(): void {
    const lines = this.#batch.splice(0).map((message) => JSON.stringify(message))
    if (lines.length > 0) this.#socket?.send(lines.join('\n'))
  }

  #connect(socket: WebSocketRoute, host: Transport): void {
    const openCalls = new Map<number, Call>()
    this.#socket = socket
    this.#host = host
    this.#openCalls = openCalls
    this.#batch = []
    const answer = (message: HostMessage) => {
      const call = openCalls.get(message.id)
      const mutation = this.mutations.get(call?.requestId ?? '')
      if (mutation !== undefined) mutation.outcome = message.type === 'error' ? message.error.code : 'done'
      openCalls.delete(message.id)
      if (this.#socket !== socket) return
      if (this.#delay === 'answers' && call !== undefined) return void this.#delayedAnswers.push(message)
      if (this.#batch.push(message) === 1) setTimeout(() => this.#sendBatch(), BATCH_MS)
      // Once the test sees an outcome, it expects that the page has it too.
      if (mutation !== undefined) this.#sendBatch()
    }
    const forward = (call: Call) => {
      const mock = this.mocks[nameOf(call)]
      if (call.requestId === undefined || mock === undefined || call.isCancelled) return host.send(call)
      const output = mock({})
      if (output instanceof AppError) answer({ type: 'error', id: call.id, error: output.toWire() })
      else answer({ type: 'result', id: call.id, output })
    }
    host.onMessage((received) => {
      const message = HostMessage.parse(received)
      const call = openCalls.get(message.id)
      const mock = call && this.mocks[nameOf(call)]
      if (message.type === 'result' && mock) answer({ ...message, output: mock(message.output ?? {}) })
      else answer(message)
    })
    socket.onClose(() => host.close())
    const receive = (message: ClientMessage) => {
      if (message.type === 'call') {
        openCalls.set(message.id, message)
        const isDelayed = this.#record(message) && this.#delay !== null && this.#delay !== 'answers'
        return isDelayed ? this.#delayedCalls.set(message.id, message) : forward(message)
      }
      if (message.type === 'open' && this.mocks[`${message.area}.${message.method}`] !== undefined) {
        const { id, area, method, input } = message
        return this.mutations.set(`stream ${id}`, { name: `${area}.${method}`, input, outcome: 'done' })
      }
      if (message.type === 'cancel') {
        const delayedCall = this.#delayedCalls.get(message.id)
        this.#delayedCalls.delete(message.id)
        if (delayedCall) forward({ ...delayedCall, isCancelled: this.#delay === 'never-started' })
        // Only a mutation waits for its answer after a cancellation.
        if (openCalls.get(message.id)?.requestId === undefined) openCalls.delete(message.id)
      }
      return host.send(message)
    }
    socket.onMessage((batch) => {
      for (const line of String(batch).split('\n')) receive(ClientMessage.parse(JSON.parse(line)))
    })
  }

  /** Returns false for a call that is no form's mutation. */
  #record(call: Call): boolean {
    const { requestId, input } = call
    if (requestId === undefined || BACKGROUND_MUTATIONS.has(nameOf(call))) return false
    if (!this.mutations.has(requestId))
      this.mutations.set(requestId, { name: nameOf(call), input, outcome: null })
    return true
  }
}

function nameOf({ area, method }: Call): string {
  return `${area}.${method}`
}
