/** Lists the work that Loupe does with a connection, and stops it before the connection or its cluster is deleted. */

import { type Clock, waitUntil } from '#broker/base'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import { type ConnectionId, isLocalId, withoutVariant } from '#contract/values'
import { listServers } from '#logic/connections/list-servers'
import type { Connections } from './connections-service.ts'

/** A job needs its connection to end cleanly, but a cluster that is down must not block the deletion. */
const STOP_WAIT = { timeoutMs: 15_000, intervalMs: 100 }
const WORKER_TIMEOUT_MS = 30_000

type Mirror = Awaited<ReturnType<AppServices['mirror']['list']>>[number]

interface Use {
  readonly title: string
  readonly stop: () => unknown
}

interface Parts {
  readonly connections: Connections
  readonly jobs: {
    listRunning(): readonly {
      id: string
      title: string
      connectionId: ConnectionId
      copyId?: string | undefined
    }[]
    cancel(id: string): void
  }
  readonly copies: { listUses(id: ConnectionId): readonly (Use & { readonly id: string })[] }
  readonly ksqlServers: { isRunningFor(id: ConnectionId): boolean }
  readonly clock: Clock
  readonly services: () => Pick<AppServices, 'mirror' | 'changes'>
  /** The local clusters whose Connect runs. A mirror on another worker does not depend on Loupe. */
  readonly listWorkerIds: () => readonly ConnectionId[]
  /** A stopped local cluster has a port, but no address. */
  readonly localPortOf: (id: ConnectionId) => number | undefined
}

export class ConnectionUses {
  readonly #parts: Parts

  constructor(parts: Parts) {
    this.#parts = parts
    parts.connections.keepAwake.add((id) =>
      parts.jobs.listRunning().some(({ connectionId }) => connectionId === id),
    )
  }

  get methods(): Pick<AppServices['connections'], 'uses' | 'remove' | 'disconnect'> {
    return {
      uses: async ({ connectionId }) => (await this.#list(connectionId)).map(({ title }) => title),
      disconnect: async (input, context) => {
        const { connections } = this.#parts
        const titles = this.#listOwnWork(input.connectionId).map(({ title }) => title)
        if (connections.ownWorkers.has(input.connectionId)) titles.push('the Connect worker on this machine')
        if (titles.length > 0)
          throw new AppError(
            'invalid-input',
            `Loupe stays connected, because this work needs the cluster: ${titles.join('; ')}. Stop it first.`,
          )
        return connections.service.disconnect(input, context)
      },
      remove: async (input, context) => {
        if (!isLocalId(input.connectionId)) await this.stop(input.connectionId)
        return this.#parts.connections.service.remove(input, context)
      },
    }
  }

  /** @throws AppError if something cannot be stopped. */
  async stop(id: ConnectionId): Promise<void> {
    const { jobs, copies, clock } = this.#parts
    const copyIds = copies.listUses(id).map((copy) => copy.id)
    for (const use of await this.#list(id)) await use.stop()
    const isBusy = () =>
      jobs
        .listRunning()
        .some(
          ({ connectionId, copyId = '' }) => withoutVariant(connectionId) === id || copyIds.includes(copyId),
        )
    await waitUntil(() => !isBusy(), { clock, ...STOP_WAIT })
  }

  async #list(id: ConnectionId): Promise<Use[]> {
    return [
      ...(await this.#listMirrors(id)),
      ...this.#listOwnWork(id),
      // The server stops when it learns that its connection is gone.
      ...(this.#parts.ksqlServers.isRunningFor(id)
        ? [{ title: 'Streaming SQL in this app', stop: () => {} }]
        : []),
    ]
  }

  #listOwnWork(id: ConnectionId): Use[] {
    const { jobs, copies } = this.#parts
    return [
      ...copies.listUses(id),
      ...jobs
        .listRunning()
        .filter(({ connectionId, copyId }) => copyId === undefined && withoutVariant(connectionId) === id)
        .map((job) => ({ title: job.title, stop: () => jobs.cancel(job.id) })),
    ]
  }

  async #listMirrors(id: ConnectionId): Promise<Use[]> {
    const { connections, services, listWorkerIds, localPortOf } = this.#parts
    const servers = listServers(connections.profileOf(id).bootstrapServers || `localhost:${localPortOf(id)}`)
    const isAffected = ({ source, target }: Mirror) =>
      [source, target].some((side) =>
        listServers(side.bootstrapServers).some((server) => servers.includes(server)),
      )
    const lists = listWorkerIds().map(async (connectionId) => {
      const isOwn = connectionId === id
      const mirrors = await services()
        .mirror.list({ connectionId }, { signal: AbortSignal.timeout(WORKER_TIMEOUT_MS) })
        // A worker ends with its own cluster, even if it does not answer.
        .catch((error: unknown) => (isOwn ? [] : Promise.reject(error)))
      return mirrors
        .filter(
          (mirror) =>
            (isOwn || isAffected(mirror)) && mirror.connectors.some(({ state }) => state !== 'STOPPED'),
        )
        .map((mirror) => ({
          title: `Mirror ${mirror.name} on ${connections.profileOf(connectionId).name}`,
          stop: () => isOwn || this.#stopMirror(connectionId, mirror),
        }))
    })
    return (await Promise.all(lists)).flat()
  }

  async #stopMirror(connectionId: ConnectionId, { name, connectors }: Mirror): Promise<void> {
    const changes = connectors.map(({ name: connector }) => ({
      change: { type: 'connectorState', connector, state: 'STOPPED' } as const,
    }))
    const results = await this.#parts
      .services()
      .changes.apply({ connectionId, changes }, { signal: new AbortController().signal })
    const error = results.find((result) => result.error !== null)?.error
    if (error)
      throw new AppError(
        'invalid-input',
        `Nothing was deleted, because the mirror ${name} cannot be stopped. ${error}`,
      )
  }
}
