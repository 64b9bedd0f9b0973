/** Finds the latest failure in the events of the local cluster, and the partitions that lost their leader. */
import type { ClusterEvent, ClusterMap } from '#contract/cluster-map'
import { formatDuration } from '../../lib/format-duration.ts'
import { plural } from '../../lib/format-number.ts'

/** Events count as part of a failure until this long after the node has restarted. */
const AFTER_RECOVERY_MS = 60_000

/** If several nodes stop within this time, it counts as a cluster shutdown, not as a failure. */
const CLUSTER_STOP_MS = 10_000

export type FailureKind = 'killed' | 'failed' | 'frozen' | 'stopped' | 'fenced'

export interface FailureCause {
  readonly nodeId: number
  readonly kind: FailureKind
  readonly timeMs: number
}

/** A period with the same leader. */
export interface LaneSpan {
  /** Null if the period continues. */
  readonly untilMs: number | null
  /** Null without a leader. */
  readonly leaderId: number | null
}

/** A partition that lost its leader, and its leaders over time. */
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
  readonly isOver: boolean
  /** Number of partitions that still have no leader. */
  readonly openCount: number
  /** The longest leaderless period among the partitions that have recovered. */
  readonly longestMs: number
}

/**
 * Returns null if the events contain no failure. Uses the cluster map to find the partitions that still have no leader.
 */
export function latestFailure(events: readonly ClusterEvent[], map: ClusterMap | undefined): Failure | null {
  const index = events.findLastIndex((_, place) => causeAt(events, place) !== null)
  const cause = causeAt(events, index)
  if (cause === null) return null
  const laterEvents = events.slice(index)
  const recoveredMs = laterEvents.find(({ what }) => isRecovery(what, cause.nodeId))?.timeMs
  const recoveryEndMs = recoveredMs === undefined ? Number.POSITIVE_INFINITY : recoveredMs + AFTER_RECOVERY_MS
  const stopMs = laterEvents.find((event) => isClusterStop(events, event))?.timeMs ?? Number.POSITIVE_INFINITY
  const failureEvents = laterEvents.filter(({ timeMs }) => timeMs <= recoveryEndMs && timeMs < stopMs)
  const leaderless = recoveredMs === undefined ? leaderlessPartitions(map) : new Map<string, number>()
  const lanes = lanesOf(failureEvents, cause, leaderless)
  const isOver = recoveredMs !== undefined
  return {
    cause,
    events: failureEvents,
    lanes,
    isOver,
    openCount: leaderless.size,
    longestMs: longestGapMs(lanes, cause.timeMs),
  }
}

/** Describes the effect of a failure in one sentence. */
export function failureSentence({ lanes, openCount, longestMs }: Failure): string {
  if (openCount > 0 && openCount < lanes.length)
    return `${plural(lanes.length, 'partition')} lost their leader; ${openCount} still ${openCount === 1 ? 'has' : 'have'} no leader`
  if (openCount > 0) return `${plural(openCount, 'partition has', 'partitions have')} no leader`
  if (lanes.length === 0) return 'No partition lost its leader'
  if (lanes.length === 1) return `1 partition lost its leader for ${formatDuration(longestMs)}`
  return `${plural(lanes.length, 'partition')} lost their leader; the longest gap was ${formatDuration(longestMs)}`
}

/** Returns how many partitions each broker led before the failure. `counts` has the current numbers. */
export function leadersBefore(
  failure: Failure,
  counts: ReadonlyMap<number, number>,
): ReadonlyMap<number, number> {
  const before = new Map(counts)
  const add = (id: number, change: number) => {
    if (id >= 0) before.set(id, (before.get(id) ?? 0) + change)
  }
  const seen = new Set<string>()
  for (const { what } of failure.events) {
    if (what.kind !== 'leader') continue
    const key = `${what.topic}/${what.partition}`
    // Reverts each leader change in the counts.
    add(what.to, -1)
    add(what.from, 1)
    seen.add(key)
  }
  // Until a partition has a new leader, the metadata still lists the failed broker as its leader.
  const openCount = failure.lanes.filter(
    ({ topic, partition, spans }) => spans.at(-1)?.leaderId === null && !seen.has(`${topic}/${partition}`),
  ).length
  add(failure.cause.nodeId, openCount)
  return before
}

/** Returns the current number of leaders of each broker. A broker that is down leads no partition. */
export function leaderCounts(map: ClusterMap): ReadonlyMap<number, number> {
  const counts = new Map(map.brokers.map(({ id }) => [id, 0]))
  const downBrokerIds = downBrokers(map)
  for (const { partitions } of map.topics) {
    for (const { leaderId } of partitions) {
      if (leaderId >= 0 && !downBrokerIds.has(leaderId)) counts.set(leaderId, (counts.get(leaderId) ?? 0) + 1)
    }
  }
  return counts
}

export function downBrokers(map: ClusterMap): ReadonlySet<number> {
  return new Set(map.brokers.filter(({ isDown }) => isDown).map(({ id }) => id))
}

function causeAt(events: readonly ClusterEvent[], index: number): FailureCause | null {
  const event = events[index]
  if (event === undefined) return null
  const { what, timeMs } = event
  if (what.kind === 'node') {
    const { nodeId, change } = what
    if (change === 'started' || change === 'unfrozen') return null
    if (isClusterStop(events, event)) return null
    return { nodeId, kind: change, timeMs }
  }
  if (what.kind !== 'broker' || what.change !== 'fenced') return null
  // Fencing usually follows a node failure. In that case, report the node failure as the cause.
  const last = events
    .slice(0, index)
    .findLast((earlier) => earlier.what.kind === 'node' && earlier.what.nodeId === what.brokerId)?.what
  const isKnown = last?.kind === 'node' && last.change !== 'started' && last.change !== 'unfrozen'
  return isKnown ? null : { nodeId: what.brokerId, kind: 'fenced', timeMs }
}

function isClusterStop(events: readonly ClusterEvent[], event: ClusterEvent): boolean {
  if (!isNodeStop(event)) return false
  return events.some(
    (other) =>
      isNodeStop(other) &&
      other.sequence !== event.sequence &&
      Math.abs(other.timeMs - event.timeMs) < CLUSTER_STOP_MS,
  )
}

function isNodeStop({ what }: ClusterEvent): boolean {
  return what.kind === 'node' && what.change === 'stopped'
}

function isRecovery(what: ClusterEvent['what'], nodeId: number): boolean {
  if (what.kind === 'node')
    return what.nodeId === nodeId && (what.change === 'started' || what.change === 'unfrozen')
  return what.kind === 'broker' && what.brokerId === nodeId && what.change === 'unfenced'
}

/** Returns the partitions without a running leader, with the leader id from the metadata (-1 for none). */
function leaderlessPartitions(map: ClusterMap | undefined): Map<string, number> {
  const leaderless = new Map<string, number>()
  if (map === undefined) return leaderless
  const downBrokerIds = downBrokers(map)
  for (const { name, partitions } of map.topics) {
    for (const { partition, leaderId } of partitions) {
      if (leaderId < 0 || downBrokerIds.has(leaderId)) leaderless.set(`${name}/${partition}`, leaderId)
    }
  }
  return leaderless
}

function lanesOf(
  events: readonly ClusterEvent[],
  cause: FailureCause,
  open: ReadonlyMap<string, number>,
): readonly Lane[] {
  const lanes = new Map<string, { leaderId: number; hasGap: boolean; readonly spans: LaneSpan[] }>()
  const laneOf = (key: string, leaderId: number) => {
    const lane = lanes.get(key) ?? {
      leaderId: leaderId < 0 ? cause.nodeId : leaderId,
      hasGap: false,
      spans: [],
    }
    lanes.set(key, lane)
    return lane
  }
  for (const { timeMs, what } of events) {
    if (what.kind !== 'leader' && what.kind !== 'available') continue
    const lane = laneOf(`${what.topic}/${what.partition}`, what.kind === 'leader' ? what.from : cause.nodeId)
    const isElected = what.kind === 'leader' && what.to >= 0
    if (what.kind === 'leader' && !isElected) continue // the next election event reports the leaderless time
    const gapMs = what.afterMs ?? 0
    lane.spans.push({ untilMs: timeMs - gapMs, leaderId: lane.leaderId })
    if (gapMs > 0) lane.spans.push({ untilMs: timeMs, leaderId: null })
    lane.hasGap ||= gapMs > 0
    if (isElected) lane.leaderId = what.to
  }
  for (const [key, leaderId] of open) {
    const lane = laneOf(key, leaderId)
    lane.hasGap = true
    const sinceMs = Math.max(cause.timeMs, lane.spans.at(-1)?.untilMs ?? 0)
    lane.spans.push({ untilMs: sinceMs, leaderId: lane.leaderId })
  }
  return [...lanes]
    .filter(([, { hasGap }]) => hasGap)
    .map(([key, { spans, leaderId }]): Lane => {
      const separator = key.lastIndexOf('/')
      return {
        topic: key.slice(0, separator),
        partition: Number(key.slice(separator + 1)),
        spans: [...spans, { untilMs: null, leaderId: open.has(key) ? null : leaderId }],
      }
    })
    .sort((left, right) => compareTopics(left.topic, right.topic) || left.partition - right.partition)
}

/** Internal topics are last. */
function compareTopics(left: string, right: string): number {
  return (
    Number(isInternalTopic(left)) - Number(isInternalTopic(right)) ||
    (left < right ? -1 : Number(left > right))
  )
}

export function isInternalTopic(topic: string): boolean {
  return topic.startsWith('__')
}

function longestGapMs(lanes: readonly Lane[], causeMs: number): number {
  let longestMs = 0
  for (const { spans } of lanes) {
    let fromMs = causeMs
    for (const { untilMs, leaderId } of spans) {
      if (leaderId === null && untilMs !== null) longestMs = Math.max(longestMs, untilMs - fromMs)
      fromMs = untilMs ?? fromMs
    }
  }
  return longestMs
}
