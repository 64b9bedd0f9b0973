/**
 * Manages one `ClusterWatch` per connection. A watch is created when a page first needs it. The events of the local
 * cluster are always recorded.
 */
import type { Clock } from '#broker/base/clock'
import type { ClusterEvent, ClusterMap } from '#contract/cluster-map'
import { type ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import type { ClusterAccess } from '../shared/cluster/cluster-access.ts'
import type { WatchedNode, WatchedNodes } from '../shared/cluster/watched-nodes.ts'
import { watchEvents, watchValue } from '../shared/runtime/watch.ts'
import { ClusterWatch } from './cluster-watch.ts'
import type { EventStore } from './event-store.ts'

export interface ClusterWatchesOptions {
  readonly access: Pick<ClusterAccess, 'client'>
  readonly clock: Clock
  /** The nodes of the local cluster. */
  readonly localNodes: WatchedNodes | null
  /** Stores the events of the local cluster. */
  readonly eventStore?: Pick<EventStore, 'add' | 'load'>
}

export class ClusterWatches {
  readonly #options: ClusterWatchesOptions
  readonly #watches = new Map<ConnectionId, ClusterWatch>()
  /** The events of the local cluster from earlier runs of the app. */
  readonly #earlierEvents: Promise<readonly ClusterEvent[]>
  #unsubscribeFromNodes: () => void = () => {}

  constructor(options: ClusterWatchesOptions) {
    this.#options = options
    this.#earlierEvents = options.eventStore?.load() ?? Promise.resolve([])
    this.#unsubscribeFromNodes =
      options.localNodes?.onChange(() => this.#maybeStartRecording()) ?? this.#unsubscribeFromNodes
  }

  /** The node states that the supervisor reports; empty for a remote cluster. */
  getNodes(connectionId: ConnectionId): readonly WatchedNode[] {
    return connectionId === LOCAL_CONNECTION_ID ? (this.#options.localNodes?.read() ?? []) : []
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
    if (connectionId === LOCAL_CONNECTION_ID) yield* await this.#earlierEvents
    const retainedEvents = [...watch.events]
    const newEvents = watchEvents<ClusterEvent>((listener) => watch.onEvent(listener), signal)
    yield* retainedEvents
    const lastSequence = retainedEvents.at(-1)?.sequence ?? 0
    for (const event of watch.events) if (event.sequence > lastSequence) yield event
    for await (const event of newEvents) yield event
  }

  dispose(): void {
    this.#unsubscribeFromNodes()
    for (const watch of this.#watches.values()) watch.dispose()
    this.#watches.clear()
  }

  /** Starts recording events as soon as the local cluster has a node. */
  #maybeStartRecording(): void {
    const { localNodes, eventStore } = this.#options
    if (eventStore === undefined || localNodes?.read().length === 0) return
    this.#unsubscribeFromNodes()
    this.#getOrCreateWatch(LOCAL_CONNECTION_ID).startRecording((event) => eventStore.add(event))
  }

  #getOrCreateWatch(connectionId: ConnectionId): ClusterWatch {
    const existingWatch = this.#watches.get(connectionId)
    if (existingWatch !== undefined) return existingWatch
    const { access, clock, localNodes } = this.#options
    const newWatch = new ClusterWatch({
      clock,
      client: () => access.client(connectionId),
      nodes: connectionId === LOCAL_CONNECTION_ID ? localNodes : null,
    })
    this.#watches.set(connectionId, newWatch)
    return newWatch
  }
}
