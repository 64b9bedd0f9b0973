/** Computes samples from two consecutive snapshots. A snapshot is one reading of all offsets and groups of a cluster. */

import { partitionKey } from '#broker/base'
import type { GroupPartitionSample } from './group-reading.ts'
import type { GroupSample, OffsetsSnapshot } from './read-snapshot.ts'
import { isLeftOver } from './verdict/membership.ts'

/** Identifies what a time series measures: the cluster, a topic, a group, or a partition that a group reads. */
export interface SeriesName {
  /** Empty for a topic and for the cluster. */
  readonly groupId: string
  /** Empty for a whole group and for the cluster. */
  readonly topic: string
  /** The partition number; -1 if the series is not for a partition. */
  readonly partition: number
}

/** The name of the series with the totals of a cluster. */
export const CLUSTER_SERIES: SeriesName = { groupId: '', topic: '', partition: -1 }

export interface Sample extends SeriesName {
  /** Null for topics, when no partition has a known lag, and when a partition could not be read. */
  readonly lagRecords: number | null
  /**
   * The numbers of records consumed and produced in the interval; null if unknown, for example without a previous
   * snapshot.
   */
  readonly consumedCount: number | null
  readonly producedCount: number | null
  /** What is known of a group's lag or a topic's count that lacks a partition. Alerts can use it, but no chart does. */
  readonly lowerBound?: number
  /** Set for a group whose offsets have moved forward through either a reset or a consumer that is no member. */
  readonly hasUnexplainedAdvance?: boolean
}

/**
 * Returns one sample for the cluster, one for each topic that has new records, one for each group, and one for each
 * partition that a group reads. `previous` is null for the first snapshot, and after a long pause.
 */
export function computeSamples(
  previous: OffsetsSnapshot | null,
  current: OffsetsSnapshot,
): readonly Sample[] {
  const producedByPartition = new Map<string, number>()
  const producedByTopic = new Map<string, number>()
  const uncountedTopics = new Set<string>()
  for (const [key, endOffset] of current.endOffsets) {
    const previousEndOffset = previous?.endOffsets.get(key)
    const topic = key.slice(0, key.lastIndexOf('/'))
    if (endOffset === null || previousEndOffset === null) {
      uncountedTopics.add(topic)
      producedByTopic.set(topic, producedByTopic.get(topic) ?? 0)
      continue
    }
    // Count from 0 if the partition is new, or if its end offset has decreased because the topic was re-created.
    const producedCount =
      previous === null
        ? 0
        : Math.max(
            0,
            previousEndOffset === undefined || endOffset < previousEndOffset
              ? endOffset
              : endOffset - previousEndOffset,
          )
    producedByPartition.set(key, producedCount)
    producedByTopic.set(topic, (producedByTopic.get(topic) ?? 0) + producedCount)
  }
  const previousGroups = new Map(previous?.groups.map((group) => [group.groupId, group]))
  const isFirstSnapshot = previous === null
  const groupSamples = current.groups.map((group) =>
    computeGroupSamples(group, {
      previousGroup: previousGroups.get(group.groupId),
      producedByPartition,
      isFirstSnapshot,
      lacksPartition: group.partitions.some((row) => current.endOffsets.get(partitionKey(row)) === null),
      hasJumped: group.progress?.jumpedAtMs === current.timeMs,
    }),
  )
  const topicSamples = [...producedByTopic]
    .filter(([topic, producedCount]) => producedCount > 0 || uncountedTopics.has(topic))
    .map(([topic, producedCount]) => ({
      groupId: '',
      topic,
      partition: -1,
      lagRecords: null,
      consumedCount: null,
      ...(uncountedTopics.has(topic)
        ? { producedCount: null, lowerBound: producedCount }
        : { producedCount }),
    }))
  // Commits and transactions write to Kafka's own topics, which nobody counts as traffic.
  const producedCounts = topicSamples
    .filter(({ topic }) => !topic.startsWith('__'))
    .map((each) => each.producedCount)
  const isUncounted = (row: GroupPartitionSample) => !producedByPartition.has(partitionKey(row))
  const missesConsumption =
    missesGroups(previous, current) ||
    previous?.lacksGroups === true ||
    groupSamples.some(({ total }) => total.hasUnexplainedAdvance) ||
    (uncountedTopics.size > 0 && current.groups.some(({ partitions }) => partitions.some(isUncounted)))
  const missesLag = missesGroups(previous, current) || groupSamples.some(({ total }) => 'lowerBound' in total)
  const clusterSample: Sample = {
    ...CLUSTER_SERIES,
    lagRecords: missesLag ? null : sum(groupSamples.map(({ total }) => total.lagRecords)),
    // Without a single known count, the sum is 0 only if there is nothing to count.
    consumedCount:
      isFirstSnapshot || missesConsumption
        ? null
        : (sum(groupSamples.map(({ total }) => total.consumedCount)) ?? (current.caveats?.length ? null : 0)),
    producedCount: isFirstSnapshot || producedCounts.includes(null) ? null : (sum(producedCounts) ?? 0),
  }
  return [
    clusterSample,
    ...topicSamples,
    ...groupSamples.flatMap(({ total, partitions }) => [total, ...partitions]),
  ]
}

/**
 * True if a coordinator has not answered, or if a group of the previous snapshot could not be read. The sum of the rest would
 * look like a fall. What a login may never see is in no snapshot, and the pages mark such a sum with "at least".
 */
function missesGroups(previous: OffsetsSnapshot | null, current: OffsetsSnapshot): boolean {
  if (current.lacksGroups) return true
  const groupIds = new Set(current.groups.map(({ groupId }) => groupId))
  return (
    Boolean(current.caveats?.length) && (previous?.groups ?? []).some(({ groupId }) => !groupIds.has(groupId))
  )
}

/** Returns the samples of one group. The snapshots can cover different parts of the cluster. */
export function computeSamplesOfGroup(
  groupId: string,
  previous: OffsetsSnapshot | null,
  current: OffsetsSnapshot,
): readonly Sample[] {
  const groups = current.groups.filter((group) => group.groupId === groupId)
  const keys = groups.flatMap(({ partitions, uncommitted = [] }) =>
    [...partitions, ...uncommitted].map(partitionKey),
  )
  // A partition that the previous snapshot lacks need not be new, so its count is unknown.
  const narrow = (snapshot: OffsetsSnapshot) => ({
    ...snapshot,
    endOffsets: new Map(keys.map((key) => [key, snapshot.endOffsets.get(key) ?? null])),
  })
  return computeSamples(previous && narrow(previous), { ...narrow(current), groups }).filter(
    (sample) => sample.groupId !== '',
  )
}

function computeGroupSamples(
  { groupId, members, partitions, uncommitted = [], isSimpleGroup, isShareGroup, progress }: GroupSample,
  context: {
    readonly previousGroup: GroupSample | undefined
    readonly producedByPartition: ReadonlyMap<string, number>
    readonly isFirstSnapshot: boolean
    readonly lacksPartition: boolean
    /** True if a reset has moved the offsets, or a commit has overwritten one. Such a move is not consumption. */
    readonly hasJumped: boolean
  },
): { readonly total: Sample; readonly partitions: readonly Sample[] } {
  const { previousGroup, producedByPartition, isFirstSnapshot, lacksPartition, hasJumped } = context
  const previousLagByPartition = new Map(
    previousGroup?.partitions.map((partition) => [partitionKey(partition), partition.lagRecords]),
  )
  // If a group has no members in either snapshot, a move forward is a reset or the commit of a consumer that assigns
  // partitions itself, so the count is unknown. A simple group is known to have such consumers; a share group has none.
  const canConsume = isSimpleGroup || members.length > 0 || (previousGroup?.members.length ?? 0) > 0
  const samples = partitions.map((groupPartition): Sample => {
    const { topic, partition, lagRecords } = groupPartition
    const producedCount = producedByPartition.get(partitionKey(groupPartition)) ?? null
    const advanceCount = countConsumed(groupPartition, {
      previousLag: previousLagByPartition.get(partitionKey(groupPartition)),
      producedCount,
    })
    const countWithoutMembers = isShareGroup || (advanceCount ?? 0) === 0 ? 0 : null
    const consumedCount = canConsume ? (hasJumped ? null : advanceCount) : countWithoutMembers
    return {
      groupId,
      topic,
      partition,
      lagRecords,
      consumedCount: isFirstSnapshot ? null : consumedCount,
      producedCount: isFirstSnapshot ? null : producedCount,
    }
  })
  const hasUnexplainedAdvance =
    !canConsume && !isFirstSnapshot && samples.some(({ consumedCount }) => consumedCount === null)
  // The first commit in a partition has no count, so the others would pass for the whole group.
  const hasFirstCommit = partitions.some((row) => !previousLagByPartition.has(partitionKey(row)))
  const ownRows = [...partitions, ...uncommitted].filter(
    ({ topic }) => !(progress && isLeftOver(progress, topic)),
  )
  const producedCounts = [...new Set(ownRows.map(partitionKey))].map(
    (key) => producedByPartition.get(key) ?? null,
  )
  // The partitions that were read would pass for the whole group, too.
  const isPartial = isFirstSnapshot || producedCounts.includes(null)
  const lagRecords = sum(samples.map((sample) => sample.lagRecords))
  const groupTotal: Sample = {
    groupId,
    topic: '',
    partition: -1,
    ...(lacksPartition ? { lagRecords: null, lowerBound: lagRecords ?? 0 } : { lagRecords }),
    consumedCount:
      hasUnexplainedAdvance || hasFirstCommit || isPartial
        ? null
        : sum(samples.map((sample) => sample.consumedCount)),
    producedCount: isPartial ? null : sum(producedCounts),
    ...(hasUnexplainedAdvance && { hasUnexplainedAdvance }),
  }
  return { total: groupTotal, partitions: samples }
}

/** Returns the number of records consumed in the interval: previous lag + produced records - current lag. */
function countConsumed(
  { lagRecords }: GroupPartitionSample,
  {
    previousLag,
    producedCount,
  }: { readonly previousLag: number | null | undefined; readonly producedCount: number | null },
): number | null {
  if (lagRecords === null || producedCount === null || previousLag === null || previousLag === undefined)
    return null
  return Math.max(0, previousLag + producedCount - lagRecords)
}

/** The sum of the known values; null if there is none. */
function sum(values: readonly (number | null)[]): number | null {
  let sum: number | null = null
  for (const value of values) if (value !== null) sum = (sum ?? 0) + value
  return sum
}
