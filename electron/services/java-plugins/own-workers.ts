/** Runs Loupe's Connect worker on this machine for the saved connections whose user has turned it on. */

import { randomBytes } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import pLimit from 'p-limit'
import { describeError, type Logger } from '#broker/base'
import type { ConnectOptions } from '#broker/ecosystem/connect/index'
import type { HostedService } from '#broker/ecosystem/service'
import { startConnect } from '#broker/launch'
import type { ConnectionProfile } from '#contract/app/connections'
import { AppError } from '#contract/errors'
import type { ConnectionId } from '#contract/values'
import type { ClusterAccess, ConnectEndpoint } from '../../engines/cluster/index.ts'

/** Each worker is a thread. */
const MAX_WORKERS = 8

interface OwnWorkersOptions {
  readonly access: ClusterAccess & {
    readonly ownWorkers: Map<ConnectionId, ConnectEndpoint>
    profiles(): ConnectionProfile[]
    onEdit(listener: (id: ConnectionId) => void): void
  }
  readonly dataDirectory: string
  readonly logger: Logger
  readonly optionsOf: (id: ConnectionId) => ConnectOptions & { readonly appToken: string }
}

export class OwnWorkers {
  readonly #options: OwnWorkersOptions
  readonly #services = new Map<ConnectionId, HostedService>()
  readonly #inTurn = pLimit(1)

  constructor(options: OwnWorkersOptions) {
    this.#options = options
  }

  /** Only the app calls it. Connectors must not go on with an old login, or on a cluster that has become read-only. */
  resume(): void {
    const { access, logger } = this.#options
    const update = (id: ConnectionId) =>
      void this.#update(id).catch((error: unknown) =>
        logger.error('a Connect worker did not start', { id, error: describeError(error) }),
      )
    access.onEdit(update)
    for (const { id } of access.profiles()) update(id)
  }

  async set(id: ConnectionId, isOn: boolean): Promise<void> {
    if (isOn && !this.#canRun(id))
      throw new AppError('read-only', 'Connectors can run only for a saved connection that allows changes.')
    const file = this.#fileOf(id, 'on.json')
    if (isOn) {
      fs.mkdirSync(path.dirname(file), { recursive: true })
      fs.writeFileSync(file, '{"version":1}\n')
    } else fs.rmSync(file, { force: true })
    await this.#update(id)
  }

  async dispose(): Promise<void> {
    await this.#inTurn(() => {})
    await Promise.all([...this.#services.values()].map((service) => service.stop()))
  }

  #canRun(id: ConnectionId): boolean {
    return this.#options.access
      .profiles()
      .some((each) => each.id === id && each.kind === 'remote' && each.guard !== 'readOnly')
  }

  #fileOf(id: ConnectionId, name: string): string {
    return path.join(this.#options.dataDirectory, 'connect', 'workers', id.replaceAll(/[^\w-]/g, '_'), name)
  }

  #update(id: ConnectionId): Promise<void> {
    return this.#inTurn(async () => {
      this.#options.access.ownWorkers.delete(id)
      await this.#services.get(id)?.stop()
      this.#services.delete(id)
      if (fs.existsSync(this.#fileOf(id, 'on.json')) && this.#canRun(id)) await this.#start(id)
    })
  }

  async #start(id: ConnectionId): Promise<void> {
    if (this.#services.size >= MAX_WORKERS)
      throw new AppError(
        'unsupported',
        `Connectors can run for at most ${MAX_WORKERS} connections. Turn one off.`,
      )
    const { access, optionsOf } = this.#options
    const { bootstrapServers, access: credentials, schemaRegistry } = access.address(id)
    // Other users of the machine can reach a loopback port, and colleagues share the cluster.
    const token = randomBytes(24).toString('base64url')
    const group = `loupe-connect-${id.slice(0, 8)}`
    const properties = {
      'group.id': group,
      'config.storage.topic': `${group}-configs`,
      'offset.storage.topic': `${group}-offsets`,
      'status.storage.topic': `${group}-status`,
    }
    const connect = {
      ...optionsOf(id),
      properties,
      schemaRegistry,
      token,
      markerFile: this.#fileOf(id, 'connect.json'),
    }
    const service = await startConnect({ port: 0, bootstrapServers, credentials, connect })
    this.#services.set(id, service)
    access.ownWorkers.set(id, {
      url: service.url,
      authorization: `Bearer ${token}`,
      isBuiltIn: true,
      appToken: connect.appToken,
    })
  }
}
