/**
 * Finds the latest node failure in the events of the local cluster. Also finds the partitions that lost their leader in
 * that failure.
 */

import { formatDuration, plural } from '#broker/data'
import type { ClusterEvent, ClusterMap } from '#contract/types/cluster-map'

/** After the last failed node has recovered, events still count as part of the failure for this long. */
const AFTER_RECOVERY_MS = 60_000

/** If several nodes stop within this time, the stops count as a cluster shutdown, not as a failure. */
const CLUSTER_STOP_WINDOW_MS = 10_000

/** Nodes that are killed within this time, such as the brokers of a rack, count as one failure. */
const JOINT_KILL_WINDOW_MS = 500

export type FailureKind = 'killed' | 'failed' | 'frozen' | 'stopped' | 'fenced'

export interface FailureCause {
  readonly nodeId: number
  readonly kind: FailureKind
  readonly timeMs: number
}

/** A period in which the leader of a partition did not change. */
export interface LaneSpan {
  /** The end of the period, or null if it has not ended yet. */
  readonly untilMs: number | null
  /** Null if the partition had no leader in this period. */
  readonly leaderId: number | null
}

/** The leader history of a partition that lost its leader. The failure chart draws it as one lane. */
export interface Lane {
  readonly topic: string
  readonly partition: number
  readonly spans: readonly LaneSpan[]
}

export interface Failure {
  readonly cause: FailureCause
  /** The event that caused the failure and the events after it, oldest first. */
  readonly events: readonly ClusterEvent[]
  readonly lanes: readonly Lane[]
  /** True after the node has started again. */
  readonly hasRecovered: boolean
  /** Number of partitions that still have no leader. */
  readonly leaderlessCount: number
  /** The longest leaderless period among the partitions that have recovered. */
  readonly longestLeaderlessMs: number
  /** True while events that the map already reflects are on their way, so that `lanes` can still grow. */
  readonly isCounting: boolean
}

/**
 * Returns the latest failure, or null if the events contain none. Uses the cluster map to find the partitions that
 * still have no leader.
 */
export function latestFailure(events: readonly ClusterEvent[], map: ClusterMap | undefined): Failure | null {
  const index = events.findLastIndex((_, eventIndex) => failureCauseAt(events, eventIndex) !== null)
  const cause = failureCauseAt(events, index)
  if (cause === null) return null
  const laterEvents = events.slice(index)
  const clusterStopTimeMs =
    laterEvents.find((event) => isClusterStop(events, event) || isAppRestart(events, event))?.timeMs ??
    Number.POSITIVE_INFINITY
  const hasRecovered = laterEvents.some(({ what }) => isRecovery(what, cause.nodeId))
  // The partitions can still wait for a broker that has failed earlier.
  const isBrokerDown = !Number.isFinite(clusterStopTimeMs) && map?.brokers.some(({ isDown }) => isDown)
  const leaderlessPartitionMap =
    !hasRecovered || isBrokerDown ? leaderlessPartitions(map) : new Map<string, number>()
  const failedIds = [
    cause.nodeId,
    ...events.flatMap(({ what }) =>
      what.kind === 'node' && !isRecovery(what, what.nodeId) ? what.nodeId : [],
    ),
  ]
  const lastRecovery = laterEvents.findLast(
    ({ what, timeMs }) => timeMs < clusterStopTimeMs && failedIds.some((nodeId) => isRecovery(what, nodeId)),
  )
  const failureEndTimeMs =
    hasRecovered && lastRecovery !== undefined && leaderlessPartitionMap.size === 0
      ? lastRecovery.timeMs + AFTER_RECOVERY_MS
      : Number.POSITIVE_INFINITY
  const failureEvents = laterEvents.filter(
    ({ timeMs }) => timeMs <= failureEndTimeMs && timeMs < clusterStopTimeMs,
  )
  const lanes = buildLanes(failureEvents, {
    cause,
    leaderlessPartitionMap,
    earlierEvents: events.slice(0, index),
  })
  return {
    cause,
    events: failureEvents,
    lanes,
    hasRecovered,
    leaderlessCount: leaderlessPartitionMap.size,
    longestLeaderlessMs: findLongestGapMs(lanes, cause.timeMs),
    isCounting: !hasRecovered && Math.max(0, events.at(-1)?.sequence ?? 0) < (map?.lastEventSequence ?? 0),
  }
}

/** Describes the effect of a failure in one sentence. */
export function failureSentence({
  lanes,
  leaderlessCount,
  longestLeaderlessMs,
  isCounting,
}: Failure): string {
  if (isCounting && leaderlessCount === 0) return 'Counting the partitions that lost their leader…'
  if (leaderlessCount > 0 && leaderlessCount < lanes.length)
    return `${plural(lanes.length, 'partition')} lost their leader; ${leaderlessCount} still ${leaderlessCount === 1 ? 'has' : 'have'} no leader`
  if (leaderlessCount > 0) return `${plural(leaderlessCount, 'partition has', 'partitions have')} no leader`
  if (lanes.length === 0) return 'No partition lost its leader'
  if (lanes.length === 1) return `1 partition lost its leader for ${formatDuration(longestLeaderlessMs)}`
  return `${plural(lanes.length, 'partition')} lost their leader; the longest gap was ${formatDuration(longestLeaderlessMs)}`
}

/**
 * Returns how many partitions each broker led before the failure. The argument `currentCounts` contains how many
 * partitions each broker leads at present.
 */
export function leaderCountsBeforeFailure(
  failure: Failure,
  currentCounts: ReadonlyMap<number, number>,
): ReadonlyMap<number, number> {
  const countsBefore = new Map(currentCounts)
  const addToCount = (id: number, change: number) => {
    if (id >= 0) countsBefore.set(id, (countsBefore.get(id) ?? 0) + change)
  }
  const partitionsWithLeaderChange = new Set<string>()
  for (const { what } of failure.events) {
    if (what.kind !== 'leader') continue
    const key = `${what.topic}/${what.partition}`
    // Undo this leader change in the counts.
    addToCount(what.to, -1)
    addToCount(what.from, 1)
    partitionsWithLeaderChange.add(key)
  }
  // A partition that is still waiting for an election has no leader change to undo. Add such partitions to the count of
  // the failed broker.
  for (const { topic, partition, spans } of failure.lanes)
    if (spans.at(-1)?.leaderId === null && !partitionsWithLeaderChange.has(`${topic}/${partition}`))
      addToCount(spans[0]?.leaderId ?? -1, 1)
  return countsBefore
}

/** Returns the brokers that have taken over. A broker that resumes its partitions, or gets them back later, is not among them. */
export function findNewLeaderIds({ lanes }: Failure): number[] {
  const ids = lanes.flatMap(
    ({ spans }) =>
      spans.find(({ leaderId }) => leaderId !== null && leaderId !== spans[0]?.leaderId)?.leaderId ?? [],
  )
  return [...new Set(ids)].toSorted((left, right) => left - right)
}

/** Returns how many partitions each broker currently leads. A broker that is down leads no partition. */
export function leaderCounts(map: ClusterMap): ReadonlyMap<number, number> {
  const counts = new Map(map.brokers.map(({ id }) => [id, 0]))
  const downBrokerIds = findDownBrokerIds(map)
  for (const { partitions } of map.topics) {
    for (const { leaderId } of partitions) {
      if (leaderId >= 0 && !downBrokerIds.has(leaderId)) counts.set(leaderId, (counts.get(leaderId) ?? 0) + 1)
    }
  }
  return counts
}

export function findDownBrokerIds(map: ClusterMap): ReadonlySet<number> {
  return new Set(map.brokers.filter(({ isDown }) => isDown).map(({ id }) => id))
}

/** Returns the brokers that are down, and have a partition for which the controller elects none of the running replicas. */
export function findAwaitedBrokerIds(map: ClusterMap): readonly number[] {
  const downBrokerIds = findDownBrokerIds(map)
  const replicaIds = map.topics
    .flatMap(({ partitions }) => partitions)
    .filter(({ leaderId, replicas }) => leaderId < 0 && replicas.some((id) => !downBrokerIds.has(id)))
    .flatMap(({ replicas }) => replicas)
  return [...downBrokerIds].filter((id) => replicaIds.includes(id))
}

function failureCauseAt(events: readonly ClusterEvent[], index: number): FailureCause | null {
  const event = events[index]
  if (event === undefined) return null
  const { what, timeMs } = event
  if (what.kind === 'node') {
    const { nodeId, change } = what
    if (change === 'started' || change === 'unfrozen') return null
    if (isClusterStop(events, event)) return null
    const previous = events[index - 1]
    const followsKill = previous?.what.kind === 'node' && previous.what.change === 'killed'
    if (change === 'killed' && followsKill && timeMs - previous.timeMs < JOINT_KILL_WINDOW_MS) return null
    return { nodeId, kind: change, timeMs }
  }
  if (what.kind !== 'broker' || what.change !== 'fenced') return null
  // While the cluster shuts down, a broker is fenced just before it stops.
  const nextNodeEvent = events.slice(index).find((later) => later.what.kind === 'node')
  if (
    nextNodeEvent !== undefined &&
    nextNodeEvent.timeMs - timeMs < CLUSTER_STOP_WINDOW_MS &&
    isClusterStop(events, nextNodeEvent)
  )
    return null
  // Fencing usually follows a node failure. In that case, report the node failure as the cause.
  const lastNodeEvent = events
    .slice(0, index)
    .findLast((earlier) => earlier.what.kind === 'node' && earlier.what.nodeId === what.brokerId)?.what
  const followsNodeFailure =
    lastNodeEvent?.kind === 'node' &&
    lastNodeEvent.change !== 'started' &&
    lastNodeEvent.change !== 'unfrozen'
  return followsNodeFailure ? null : { nodeId: what.brokerId, kind: 'fenced', timeMs }
}

function isClusterStop(events: readonly ClusterEvent[], event: ClusterEvent): boolean {
  if (!isNodeStop(event)) return false
  return events.some(
    (other) =>
      isNodeStop(other) &&
      other.sequence !== event.sequence &&
      Math.abs(other.timeMs - event.timeMs) < CLUSTER_STOP_WINDOW_MS,
  )
}

/** When the app quits, it records no stop events. After its next start, a node that was running starts again. */
function isAppRestart(events: readonly ClusterEvent[], { what, sequence }: ClusterEvent): boolean {
  if (what.kind !== 'node' || what.change !== 'started') return false
  const previousEvent = events.findLast(
    (other) => other.sequence < sequence && other.what.kind === 'node' && other.what.nodeId === what.nodeId,
  )
  return previousEvent !== undefined && isRecovery(previousEvent.what, what.nodeId)
}

function isNodeStop({ what }: ClusterEvent): boolean {
  return what.kind === 'node' && what.change === 'stopped'
}

function isRecovery(what: ClusterEvent['what'], nodeId: number): boolean {
  if (what.kind === 'node')
    return what.nodeId === nodeId && (what.change === 'started' || what.change === 'unfrozen')
  return what.kind === 'broker' && what.brokerId === nodeId && what.change === 'unfenced'
}

/**
 * Returns the partitions whose leader is missing or down. Maps `topic/partition` to the leader id in the metadata (-1
 * for none).
 */
function leaderlessPartitions(map: ClusterMap | undefined): Map<string, number> {
  const leaderlessPartitionMap = new Map<string, number>()
  if (map === undefined) return leaderlessPartitionMap
  const downBrokerIds = findDownBrokerIds(map)
  for (const { name, partitions } of map.topics) {
    for (const { partition, leaderId } of partitions) {
      if (leaderId < 0 || downBrokerIds.has(leaderId))
        leaderlessPartitionMap.set(`${name}/${partition}`, leaderId)
    }
  }
  return leaderlessPartitionMap
}

function buildLanes(
  events: readonly ClusterEvent[],
  {
    cause,
    leaderlessPartitionMap,
    earlierEvents,
  }: {
    readonly cause: FailureCause
    readonly leaderlessPartitionMap: ReadonlyMap<string, number>
    readonly earlierEvents: readonly ClusterEvent[]
  },
): readonly Lane[] {
  const earlierLeaderIds = new Map<string, number>()
  for (const { what } of earlierEvents)
    if (what.kind === 'leader') earlierLeaderIds.set(`${what.topic}/${what.partition}`, what.to)
  const lanes = new Map<string, { leaderId: number | null; hasGap: boolean; readonly spans: LaneSpan[] }>()
  const getOrCreateLane = (key: string, leaderId: number) => {
    const lane = lanes.get(key) ?? {
      leaderId: leaderId >= 0 ? leaderId : earlierLeaderIds.get(key) === -1 ? null : cause.nodeId,
      hasGap: false,
      spans: [],
    }
    lanes.set(key, lane)
    return lane
  }
  for (const { timeMs, what } of events) {
    if (what.kind !== 'leader' && what.kind !== 'available') continue
    const lane = getOrCreateLane(
      `${what.topic}/${what.partition}`,
      what.kind === 'leader' ? what.from : cause.nodeId,
    )
    const hasNewLeader = what.kind === 'leader' && what.to >= 0
    if (what.kind === 'leader' && !hasNewLeader) continue // the next election event reports the leaderless duration
    const gapMs = what.afterMs ?? 0
    lane.spans.push({ untilMs: timeMs - gapMs, leaderId: lane.leaderId })
    if (gapMs > 0) lane.spans.push({ untilMs: timeMs, leaderId: null })
    lane.hasGap ||= gapMs > 0
    if (hasNewLeader) lane.leaderId = what.to
  }
  for (const [key, leaderId] of leaderlessPartitionMap) {
    const lane = getOrCreateLane(key, leaderId)
    lane.hasGap = true
    const sinceMs = Math.max(cause.timeMs, lane.spans.at(-1)?.untilMs ?? 0)
    lane.spans.push({ untilMs: sinceMs, leaderId: lane.leaderId })
  }
  return [...lanes]
    .filter(([, { hasGap }]) => hasGap)
    .map(([key, { spans, leaderId }]): Lane => {
      const separatorIndex = key.lastIndexOf('/')
      return {
        topic: key.slice(0, separatorIndex),
        partition: Number(key.slice(separatorIndex + 1)),
        spans: [...spans, { untilMs: null, leaderId: leaderlessPartitionMap.has(key) ? null : leaderId }],
      }
    })
    .sort((left, right) => compareTopics(left.topic, right.topic) || left.partition - right.partition)
}

/** Sorts topics by name, with internal topics last. */
function compareTopics(left: string, right: string): number {
  return (
    Number(isInternalTopic(left)) - Number(isInternalTopic(right)) ||
    (left < right ? -1 : Number(left > right))
  )
}

export function isInternalTopic(topic: string): boolean {
  return topic.startsWith('__')
}

function findLongestGapMs(lanes: readonly Lane[], failureTimeMs: number): number {
  let longestMs = 0
  for (const { spans } of lanes) {
    let fromMs = failureTimeMs
    for (const { untilMs, leaderId } of spans) {
      if (leaderId === null && untilMs !== null) longestMs = Math.max(longestMs, untilMs - fromMs)
      fromMs = untilMs ?? fromMs
    }
  }
  return longestMs
}
