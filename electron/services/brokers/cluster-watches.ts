/**
 * Manages one `ClusterWatch` per connection. A watch is created when a page first needs it. The events of local
 * clusters are always recorded.
 */
import type { Clock } from '#broker/base'
import type { ClusterEvent, ClusterMap } from '#contract/types/cluster-map'
import type { ConnectionId } from '#contract/values'
import type { ClusterAccess, WatchedNode, WatchedNodes } from '../../engines/cluster/index.ts'
import { watchEvents, watchValue } from '../../runtime/watch.ts'
import { ClusterWatch } from './cluster-watch.ts'
import type { EventStore } from './event-store.ts'

export interface ClusterWatchesOptions {
  readonly access: Pick<ClusterAccess, 'client' | 'peek'>
  /** True for a connection that no window shows any more. */
  readonly isHidden?: (connectionId: ConnectionId) => boolean
  readonly clock: Clock
  /** Returns the nodes of a local cluster, or null for any other connection. */
  readonly localNodes: (connectionId: ConnectionId) => WatchedNodes | null
  /** Stores the events of local clusters. */
  readonly eventStore?: Pick<EventStore, 'add' | 'load' | 'remove'>
}

export class ClusterWatches {
  readonly #options: ClusterWatchesOptions
  readonly #watches = new Map<ConnectionId, ClusterWatch>()
  /** For each cluster that is recorded or has been asked for its events: those from earlier runs of the app. */
  readonly #earlierEvents = new Map<ConnectionId, Promise<readonly ClusterEvent[]>>()
  readonly #recordedIds = new Set<ConnectionId>()
  #isDisposed = false

  constructor(options: ClusterWatchesOptions) {
    this.#options = options
  }

  /** The node states that the supervisor reports; empty for a remote cluster. */
  getNodes(connectionId: ConnectionId): readonly WatchedNode[] {
    return this.#options.localNodes(connectionId)?.read() ?? []
  }

  async *watchClusterMap(connectionId: ConnectionId, signal: AbortSignal): AsyncGenerator<ClusterMap> {
    const watch = this.#getOrCreateWatch(connectionId)
    const maps = watchValue(
      () => watch.map,
      (listener) => watch.onMapChange(listener),
      signal,
    )
    for await (const clusterMap of maps) if (clusterMap !== undefined) yield clusterMap
  }

  async *watchClusterEvents(connectionId: ConnectionId, signal: AbortSignal): AsyncGenerator<ClusterEvent> {
    const watch = this.#getOrCreateWatch(connectionId)
    if (this.#options.localNodes(connectionId) !== null) yield* await this.#loadEarlierEvents(connectionId)
    const retainedEvents = [...watch.events]
    const newEvents = watchEvents<ClusterEvent>((listener) => watch.onEvent(listener), signal)
    yield* retainedEvents
    const lastSequence = retainedEvents.at(-1)?.sequence ?? 0
    for (const event of watch.events) if (event.sequence > lastSequence) yield event
    for await (const event of newEvents) yield event
  }

  dispose(): void {
    this.#isDisposed = true
    for (const watch of this.#watches.values()) watch.dispose()
    this.#watches.clear()
  }

  /** Starts recording events as soon as a local cluster has a node, and forgets a cluster that was deleted. */
  handleLocalClusterChange(connectionId: ConnectionId): void {
    const { localNodes, eventStore } = this.#options
    if (eventStore === undefined || this.#isDisposed) return
    const nodes = localNodes(connectionId)
    if (nodes === null) {
      this.#watches.get(connectionId)?.dispose()
      for (const each of [this.#watches, this.#earlierEvents, this.#recordedIds]) each.delete(connectionId)
      void eventStore.remove(connectionId)
    } else if (!this.#recordedIds.has(connectionId) && nodes.read().length > 0) {
      this.#recordedIds.add(connectionId)
      const earlierEvents = this.#loadEarlierEvents(connectionId)
      // A new event must not be loaded as an earlier one.
      this.#getOrCreateWatch(connectionId).startRecording(
        (event) => void earlierEvents.then(() => eventStore.add(connectionId, event)),
      )
    }
  }

  #loadEarlierEvents(connectionId: ConnectionId): Promise<readonly ClusterEvent[]> {
    const events =
      this.#earlierEvents.get(connectionId) ??
      this.#options.eventStore?.load(connectionId) ??
      Promise.resolve([])
    this.#earlierEvents.set(connectionId, events)
    return events
  }

  #getOrCreateWatch(connectionId: ConnectionId): ClusterWatch {
    const existingWatch = this.#watches.get(connectionId)
    if (existingWatch !== undefined) return existingWatch
    const { access, clock, localNodes } = this.#options
    const newWatch = new ClusterWatch({
      clock,
      client: () => access.client(connectionId),
      nodes: localNodes(connectionId),
      isHidden: () => this.#options.isHidden?.(connectionId) === true,
      roundMs: () => access.peek(connectionId)?.roundMs ?? 0,
    })
    this.#watches.set(connectionId, newWatch)
    return newWatch
  }
}
