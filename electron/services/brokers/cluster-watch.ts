/**
 * Polls the metadata of one cluster. Polling runs while the UI watches the cluster, or while Loupe records the
 * cluster's events. Each snapshot is compared with the previous one, and the differences become events. Each poll goes
 * to a single broker. Brokers that the supervisor reports as down are not polled.
 */

import { type Clock, delay, describeError } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import type { ClusterStall } from '#broker/server'
import {
  type ClusterEvent,
  type ClusterEventDetail,
  type ClusterMap,
  MAX_RETAINED_EVENTS,
} from '#contract/types/cluster-map'
import { nextRoundAtMs } from '#logic/connections/refresh-pace'
import type { WatchedNode, WatchedNodes } from '../../engines/cluster/index.ts'
import { type ClusterSnapshot, compareSnapshots, toClusterSnapshot } from './compare-snapshots.ts'
import { CoordinatorTracker } from './coordinator-tracker.ts'
import { OutageTracker } from './outages.ts'

/**
 * Minimum pause between two polls. After a slow poll, the pause is longer: `POLL_PAUSE_FACTOR` times the duration of
 * that poll.
 */
const POLL_INTERVAL_MS = 400
const POLL_PAUSE_FACTOR = 10

/** The minimum pause for a remote cluster. */
const REMOTE_INTERVAL_MS = 2_000

/** Polling is slower while Loupe records events but the UI is not watching. */
const RECORDING_INTERVAL_MS = 2_000
const RECORDING_PAUSE_FACTOR = 50

/**
 * Polling is faster after a local node starts or stops, because the interval limits the precision of measured
 * downtimes.
 */
const FAST_POLL_INTERVAL_MS = 100
const FAST_POLL_PAUSE_FACTOR = 3
const FAST_POLL_DURATION_MS = 15_000

/** A stopped local cluster is not polled. A node that starts, or a page that opens, ends this pause. */
const STOPPED_PAUSE_MS = 24 * 3_600_000

/** How often the coordinator of each group is looked up. */
const COORDINATOR_REFRESH_INTERVAL_MS = 5_000
const UNWATCHED_COORDINATOR_REFRESH_INTERVAL_MS = 30_000

/** Timeout of a poll. After a timeout, the next poll uses another broker. */
const POLL_TIMEOUT_MS = 1_500

/**
 * How long polling continues after the last subscriber leaves, so that no events are lost when the user switches
 * pages.
 */
const LINGER_MS = 60_000

export interface ClusterWatchOptions {
  readonly clock: Clock
  /** Returns the client to use. Called for each poll. @throws AppError while the connection has no address. */
  readonly client: () => KafkaClient
  readonly nodes: WatchedNodes | null
  /** The time between two reads of the whole cluster; 0 by default. */
  readonly roundMs?: () => number
  /** A hidden window keeps its streams open, but needs no polls. */
  readonly isHidden?: () => boolean
}

export class ClusterWatch {
  readonly #options: ClusterWatchOptions
  readonly #mapListeners = new Set<() => void>()
  readonly #eventListeners = new Set<(event: ClusterEvent) => void>()
  readonly #outages = new OutageTracker()
  #events: ClusterEvent[] = []
  #nextSequence = 1
  /** The metadata from the last successful poll. */
  #snapshot: ClusterSnapshot | null = null
  /** A copy of `#snapshot` in which a broker is also marked as down if the supervisor reports that it has failed. */
  #publishedSnapshot: ClusterSnapshot | null = null
  /** The published snapshot as text, without the time. Used to detect changes. */
  #publishedText = ''
  /** True if a poll succeeded after a failed one. Listeners are then notified even if nothing has changed. */
  #hasJustRecovered = false
  #error: string | null = null
  #latestStall: ClusterStall | null = null
  #nodeStates = new Map<number, WatchedNode>()
  /**
   * Killed, frozen and crashed nodes. These nodes had no controlled shutdown, so the metadata can still list them as
   * partition leaders. A node is removed from this set at the first poll after it runs again: the metadata from before
   * its failure does not say which partitions it gets back.
   */
  readonly #unavailableNodeIds = new Set<number>()
  #pollingAbort: AbortController | null = null
  /** Aborting this controller interrupts the pause between two polls, so that the next poll starts immediately. */
  #pauseAbort = new AbortController()
  #recorder: ((event: ClusterEvent) => void) | null = null
  /** Until this time, the cluster is polled more often. */
  #fastPollingUntilMs = 0
  #cancelLinger: () => void = () => {}
  #stoppedAtMs: number | null = null
  /** The broker that receives the next poll. */
  #brokerToPoll: number | 'any' = 'any'

  /** Tracks coordinator moves. Null for a remote cluster, which can have too many groups to track. */
  readonly #coordinatorTracker: CoordinatorTracker | null
  #coordinatorsRefreshedAtMs = Number.NEGATIVE_INFINITY

  constructor(options: ClusterWatchOptions) {
    this.#options = options
    const { client, clock, nodes } = options
    const onMoved = (change: ClusterEventDetail) => this.#emit(change)
    this.#coordinatorTracker = nodes === null ? null : new CoordinatorTracker({ client, clock, onMoved })
  }

  /** The current brokers and partitions of the cluster. Undefined before the first poll. */
  get map(): ClusterMap | undefined {
    const snapshot = this.#publishedSnapshot
    if (snapshot === null && this.#error === null) return undefined
    return {
      atMs: snapshot?.atMs ?? this.#options.clock.nowMs(),
      brokers: [...(snapshot?.brokers ?? [])],
      topics: [...(snapshot?.topics ?? [])],
      unavailability: this.#outages.latestOutage,
      lastEventSequence: this.#events.at(-1)?.sequence ?? 0,
      error: this.#error,
    }
  }

  /** The retained events, oldest first. */
  get events(): readonly ClusterEvent[] {
    return this.#events
  }

  /** Calls `listener` whenever `map` changes. */
  onMapChange(listener: () => void): () => void {
    this.#mapListeners.add(listener)
    this.#start()
    return () => {
      this.#mapListeners.delete(listener)
      this.#stopWhenUnused()
    }
  }

  onEvent(listener: (event: ClusterEvent) => void): () => void {
    this.#eventListeners.add(listener)
    this.#start()
    return () => {
      this.#eventListeners.delete(listener)
      this.#stopWhenUnused()
    }
  }

  /**
   * Starts polling and calls `listener` for each event, until `dispose` is called. Polls less often while the UI is not
   * watching the cluster.
   */
  startRecording(listener: (event: ClusterEvent) => void): void {
    this.#recorder = listener
    this.#start()
  }

  /** Stops polling. */
  dispose(): void {
    this.#cancelLinger()
    this.#stop()
  }

  #start(): void {
    this.#cancelLinger()
    if (this.#pollingAbort !== null) {
      this.#pauseAbort.abort() // poll immediately, because the new subscriber needs the current state
      return
    }
    if (this.#stoppedAtMs !== null) this.#emit({ kind: 'gap', sinceMs: this.#stoppedAtMs })
    const abortController = new AbortController()
    this.#pollingAbort = abortController
    const unsubscribe = this.#options.nodes?.onChange(() => this.#readNodes()) ?? (() => {})
    abortController.signal.addEventListener('abort', unsubscribe, { once: true })
    this.#readNodes()
    void this.#pollLoop(abortController.signal)
  }

  /** True while the UI watches the cluster. */
  get #isWatched(): boolean {
    return this.#mapListeners.size + this.#eventListeners.size > 0
  }

  #stopWhenUnused(): void {
    if (this.#isWatched || this.#recorder !== null) return
    this.#cancelLinger()
    this.#cancelLinger = this.#options.clock.after(LINGER_MS, () => this.#stop())
  }

  #stop(): void {
    if (this.#pollingAbort === null) return
    this.#pollingAbort.abort()
    this.#pollingAbort = null
    this.#stoppedAtMs = this.#options.clock.nowMs()
  }

  async #pollLoop(signal: AbortSignal): Promise<void> {
    const { clock } = this.#options
    while (!signal.aborted) {
      const startMs = clock.monotonicMs()
      const isHidden = this.#options.isHidden?.() === true
      if (!isHidden) {
        await this.#poll(signal)
        this.#refreshCoordinators(signal)
      }
      const pauseMs = isHidden ? REMOTE_INTERVAL_MS : this.#computePauseMs(clock.monotonicMs() - startMs)
      this.#pauseAbort = new AbortController()
      // Ignore the abort error. If only the pause was interrupted, the next poll starts. If `signal` was aborted, the
      // loop ends.
      await delay(clock, pauseMs, AbortSignal.any([signal, this.#pauseAbort.signal])).catch(() => {})
    }
  }

  #computePauseMs(pollDurationMs: number): number {
    const isStopped = this.#options.nodes?.read().every(({ state }) => state === 'stopped') === true
    if (isStopped && !this.#isWatched) return STOPPED_PAUSE_MS
    const roundMs = this.#options.roundMs?.() ?? 0
    const nowMs = this.#options.clock.nowMs()
    if (roundMs > 0)
      return this.#error === null ? nextRoundAtMs(nowMs, roundMs) - nowMs + 1 : REMOTE_INTERVAL_MS
    if (this.#options.nodes === null && this.#error === null)
      return Math.max(REMOTE_INTERVAL_MS, pollDurationMs * POLL_PAUSE_FACTOR)
    if (this.#options.clock.monotonicMs() < this.#fastPollingUntilMs)
      return Math.max(FAST_POLL_INTERVAL_MS, pollDurationMs * FAST_POLL_PAUSE_FACTOR)
    if (!this.#isWatched) return Math.max(RECORDING_INTERVAL_MS, pollDurationMs * RECORDING_PAUSE_FACTOR)
    return this.#error === null
      ? Math.max(POLL_INTERVAL_MS, pollDurationMs * POLL_PAUSE_FACTOR)
      : POLL_INTERVAL_MS
  }

  async #poll(signal: AbortSignal): Promise<void> {
    const { clock } = this.#options
    try {
      const { admin } = this.#options.client()
      const placement = await admin.describePlacement({
        broker: this.#brokerToPoll,
        timeoutMs: POLL_TIMEOUT_MS,
        signal,
      })
      if (signal.aborted) return
      const snapshot = toClusterSnapshot(placement, clock.nowMs())
      this.#hasJustRecovered = this.#error !== null
      this.#error = null
      this.#update(snapshot)
      const downBrokerIds = this.#findDownBrokerIds()
      const availableBrokerIds = snapshot.brokers
        .filter(({ id, isDown }) => !isDown && !downBrokerIds.has(id))
        .map(({ id }) => id)
      if (this.#brokerToPoll === 'any' || !availableBrokerIds.includes(this.#brokerToPoll))
        this.#brokerToPoll = availableBrokerIds[0] ?? 'any'
    } catch (error) {
      if (signal.aborted) return
      this.#selectNextBroker()
      const message = describeError(error)
      if (message === this.#error) return
      this.#error = message
      for (const listener of this.#mapListeners) listener()
    }
  }

  /** Switches polling to the next running broker. Called when the current broker is down or a poll fails. */
  #selectNextBroker(): void {
    const downBrokerIds = this.#findDownBrokerIds()
    const ids = (this.#snapshot?.brokers ?? [])
      .filter(({ id, isDown }) => !isDown && !downBrokerIds.has(id))
      .map(({ id }) => id)
    const failedBroker = this.#brokerToPoll
    this.#brokerToPoll =
      (failedBroker === 'any' ? ids[0] : (ids.find((id) => id > failedBroker) ?? ids[0])) ?? 'any'
  }

  /** Brokers that are not running or are isolated by a network partition, according to the supervisor. */
  #findDownBrokerIds(): ReadonlySet<number> {
    const nodes = this.#options.nodes?.read() ?? []
    return new Set(
      nodes
        .filter(({ role, state, isCutOff }) => role !== 'controller' && (DOWN_STATES.has(state) || isCutOff))
        .map(({ id }) => id),
    )
  }

  /**
   * Applies a new metadata snapshot. The change events are computed from the metadata only. The published map and the
   * outage tracking also use the supervisor's node states.
   */
  #update(snapshot: ClusterSnapshot): void {
    const changes = this.#snapshot === null ? [] : compareSnapshots(this.#snapshot, snapshot)
    this.#snapshot = snapshot
    for (const { id, state } of this.#nodeStates.values())
      if (state === 'running') this.#unavailableNodeIds.delete(id)
    this.#publish(changes)
    if (this.#pollingAbort !== null)
      void this.#coordinatorTracker?.awaitNewCoordinators(changes, this.#pollingAbort.signal)
  }

  /** Periodically looks up the group coordinators again. Does nothing if a node has recently changed state. */
  #refreshCoordinators(signal: AbortSignal): void {
    const nowMs = this.#options.clock.monotonicMs()
    const intervalMs = this.#isWatched
      ? COORDINATOR_REFRESH_INTERVAL_MS
      : UNWATCHED_COORDINATOR_REFRESH_INTERVAL_MS
    if (
      nowMs < this.#coordinatorsRefreshedAtMs + intervalMs ||
      nowMs < this.#fastPollingUntilMs + COORDINATOR_REFRESH_INTERVAL_MS
    )
      return
    this.#coordinatorsRefreshedAtMs = nowMs
    void this.#coordinatorTracker?.refresh(signal)
  }

  #publish(changes: readonly ClusterEventDetail[]): void {
    const snapshot = this.#snapshot
    if (snapshot === null) return
    const newSnapshot: ClusterSnapshot = {
      ...snapshot,
      brokers: snapshot.brokers.map((broker) =>
        this.#unavailableNodeIds.has(broker.id) ? { ...broker, isDown: true } : broker,
      ),
    }
    const recoveries = this.#outages.update(newSnapshot)
    for (const change of withDowntimes(changes, recoveries)) this.#emit(change, snapshot.atMs)
    if (this.#brokerToPoll !== 'any' && this.#findDownBrokerIds().has(this.#brokerToPoll))
      this.#selectNextBroker()
    const text = JSON.stringify([newSnapshot.brokers, newSnapshot.topics])
    const isSame = text === this.#publishedText
    this.#publishedSnapshot = newSnapshot
    this.#publishedText = text
    if (isSame && recoveries.length === 0 && !this.#hasJustRecovered) return
    this.#hasJustRecovered = false
    for (const listener of this.#mapListeners) listener()
  }

  /**
   * Reads the supervisor's node states. These states show a failure sooner than the metadata does, because the
   * controller fences a broker only after its session has timed out.
   */
  #readNodes(): void {
    const nodes = this.#options.nodes?.read() ?? []
    const atMs = this.#options.clock.nowMs()
    const stall = this.#options.nodes?.readLatestStall?.() ?? null
    if (stall !== null && stall !== this.#latestStall)
      this.#emit({ kind: 'stall', cause: stall.kind, durationMs: stall.durationMs }, stall.atMs)
    this.#latestStall = stall
    let isChanged = false
    for (const node of nodes) {
      const previousNode = this.#nodeStates.get(node.id)
      isChanged ||= previousNode?.state !== node.state || previousNode.isCutOff !== node.isCutOff
      if (isNodeUnavailable(node)) this.#unavailableNodeIds.add(node.id)
      const change = previousNode === undefined ? null : detectNodeChange(previousNode, node)
      if (change !== null) this.#emit({ kind: 'node', nodeId: node.id, change }, atMs)
    }
    this.#nodeStates = new Map(nodes.map((node) => [node.id, node]))
    if (!isChanged) return
    this.#fastPollingUntilMs = this.#options.clock.monotonicMs() + FAST_POLL_DURATION_MS
    this.#pauseAbort.abort()
    if (this.#snapshot === null) return
    this.#snapshot = { ...this.#snapshot, atMs }
    this.#publish([])
  }

  #emit(change: ClusterEventDetail, timeMs = this.#options.clock.nowMs()): void {
    const event = { sequence: this.#nextSequence++, timeMs, what: change }
    this.#recorder?.(event)
    this.#events.push(event)
    if (this.#events.length >= MAX_RETAINED_EVENTS * 2)
      this.#events = this.#events.slice(-MAX_RETAINED_EVENTS)
    for (const listener of this.#eventListeners) listener(event)
  }
}

function isNodeUnavailable({ state, isKilled }: WatchedNode): boolean {
  return state === 'frozen' || state === 'failed' || (state === 'stopped' && isKilled)
}

/**
 * Sets `afterMs` of each leader change to the duration for which the partition had no leader. For a partition that
 * recovered without an election, adds a separate `available` event.
 */
function withDowntimes(
  changes: readonly ClusterEventDetail[],
  recoveries: readonly Extract<ClusterEventDetail, { readonly kind: 'available' }>[],
): readonly ClusterEventDetail[] {
  const recoveriesByPartition = new Map(
    recoveries.map((recovery) => [`${recovery.topic}/${recovery.partition}`, recovery]),
  )
  const changesWithDowntime = changes.map((change) => {
    const key = change.kind === 'leader' ? `${change.topic}/${change.partition}` : ''
    const recovery = recoveriesByPartition.get(key)
    if (change.kind !== 'leader' || recovery === undefined) return change
    recoveriesByPartition.delete(key)
    return { ...change, afterMs: recovery.afterMs }
  })
  return [...changesWithDowntime, ...recoveriesByPartition.values()]
}

/**
 * The states in which a node cannot be polled. `stopping` is not included, because a node still accepts requests during
 * its controlled shutdown.
 */
const DOWN_STATES: ReadonlySet<WatchedNode['state']> = new Set(['stopped', 'starting', 'frozen', 'failed'])

/**
 * Returns the kind of state change to report for a node, or null. A failed start causes no event, because the node had
 * not joined the cluster.
 */
function detectNodeChange(
  previousNode: WatchedNode,
  { state, isKilled }: WatchedNode,
): Extract<ClusterEventDetail, { readonly kind: 'node' }>['change'] | null {
  if (previousNode.state === state) return null
  if (state === 'running') return previousNode.state === 'frozen' ? 'unfrozen' : 'started'
  if (previousNode.state === 'starting' || previousNode.state === 'failed') return null
  if (state === 'stopped') return isKilled ? 'killed' : 'stopped'
  return state === 'failed' || state === 'frozen' ? state : null
}
