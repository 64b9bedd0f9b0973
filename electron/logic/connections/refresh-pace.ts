/**
 * How often Loupe reads a remote cluster, so that an idle page stays within its traffic budget. The sizes are those of
 * Kafka's requests and responses together, rounded up.
 *
 * Pages and samplers read the whole cluster in rounds, which start at multiples of their length on the wall clock.
 * Their reads therefore coincide, and one request serves all of them.
 */

/** What the rounds may cost. The rest of the budget of 1 MB a minute is for the visible rows. */
const ROUND_BYTES_PER_MS = 720_000 / 60_000
/** What the page of one topic or group may cost. The rest of its 50 kB a minute is for its history and the health check. */
const DETAIL_BYTES_PER_MS = 27_000 / 60_000

/** A cluster whose round could be this short is read whenever a page asks. */
const UNPACED_ROUND_MS = 1_000
const ROUND_SECONDS = [5, 10, 15, 20, 30, 45, 60, 90, 120, 180, 300, 450]
const MAX_ROUND_MS = 600_000

/** One read of a topic or group is about five requests, and a page aims at 120 a minute. */
const MIN_DETAIL_MS = 4_000
const MAX_DETAIL_MS = 120_000

/** The size of a cluster, as far as Loupe has read it. */
export interface ClusterSize {
  readonly topicCount: number
  readonly partitionCount: number
  readonly replicaCount: number
  readonly groupCount: number
}

/** Returns the length of a round, or 0 for a cluster that is too small to need rounds. */
export function computeRoundMs({
  topicCount,
  partitionCount,
  replicaCount,
  groupCount,
}: ClusterSize): number {
  const roundMs =
    (150 * topicCount + 65 * partitionCount + 14 * replicaCount + 1_200 * groupCount) / ROUND_BYTES_PER_MS
  if (roundMs <= UNPACED_ROUND_MS) return 0
  return ROUND_SECONDS.map((seconds) => seconds * 1_000).find((stepMs) => stepMs >= roundMs) ?? MAX_ROUND_MS
}

/** Returns the start of the round after that of `timeMs`. */
export function nextRoundAtMs(timeMs: number, roundMs: number): number {
  return roundMs === 0 ? timeMs : (Math.floor(timeMs / roundMs) + 1) * roundMs
}

/** Returns the time between two reads of one topic or group. It does not depend on the other topics and groups. */
export function computeDetailMs(size: {
  readonly partitionCount: number
  /** The brokers that lead the partitions. Default: as many as in a small cluster. */
  readonly brokerCount?: number
  readonly memberCount: number
}): number {
  const { partitionCount, brokerCount = Math.min(partitionCount, 3), memberCount } = size
  const bytes = 300 + 350 * brokerCount + 200 * partitionCount + 250 * memberCount
  return Math.min(MAX_DETAIL_MS, Math.max(MIN_DETAIL_MS, Math.round(bytes / DETAIL_BYTES_PER_MS)))
}

/** `computeDetailMs` for a group. */
export function computeGroupDetailMs(group: {
  readonly partitions: readonly unknown[]
  readonly members: readonly unknown[]
}): number {
  return computeDetailMs({ partitionCount: group.partitions.length, memberCount: group.members.length })
}
