/** Computes samples from two consecutive snapshots. A snapshot is one reading of all offsets and groups of a cluster. */
import { partitionKey } from '../read-offsets.ts'
import type { GroupPartitionSample, GroupSample, OffsetsSnapshot } from './read-snapshot.ts'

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
export const CLUSTER: SeriesName = { groupId: '', topic: '', partition: -1 }

export interface Sample extends SeriesName {
  /** Null for topics, and when no partition has a known lag. */
  readonly lagRecords: number | null
  /** Records read and written in the interval; null in the first snapshot. */
  readonly consumedCount: number | null
  readonly producedCount: number | null
}

/**
 * Returns the samples of the cluster, its groups and their partitions, and of the topics with new records. `previous` is null
 * for the first snapshot, and after a long pause.
 */
export function samplesBetween(
  previous: OffsetsSnapshot | null,
  current: OffsetsSnapshot,
): readonly Sample[] {
  const producedByPartition = new Map<string, number>()
  const byTopic = new Map<string, number>()
  for (const [key, end] of current.endOffsets) {
    const previousOffset = previous?.endOffsets.get(key)
    // If the end offset has decreased, the topic was re-created, so count from 0.
    const producedCount =
      previous === null
        ? 0
        : Math.max(0, previousOffset === undefined || end < previousOffset ? end : end - previousOffset)
    producedByPartition.set(key, producedCount)
    const topic = key.slice(0, key.lastIndexOf('/'))
    byTopic.set(topic, (byTopic.get(topic) ?? 0) + producedCount)
  }
  const groupsBefore = new Map(previous?.groups.map((group) => [group.groupId, group]))
  const isFirst = previous === null
  const groups = current.groups.map((group) =>
    samplesOfGroup(group, {
      before: groupsBefore.get(group.groupId),
      producedBy: producedByPartition,
      isFirst,
    }),
  )
  const topics = [...byTopic]
    .filter(([, producedCount]) => producedCount > 0)
    .map(([topic, producedCount]) => ({
      groupId: '',
      topic,
      partition: -1,
      lagRecords: null,
      consumedCount: null,
      producedCount,
    }))
  const cluster: Sample = {
    ...CLUSTER,
    lagRecords: sum(groups.map(({ total }) => total.lagRecords)),
    consumedCount: isFirst ? null : (sum(groups.map(({ total }) => total.consumedCount)) ?? 0),
    producedCount: isFirst ? null : (sum([...byTopic.values()]) ?? 0),
  }
  return [cluster, ...topics, ...groups.flatMap(({ total, partitions }) => [total, ...partitions])]
}

function samplesOfGroup(
  { groupId, members, partitions }: GroupSample,
  context: {
    readonly before: GroupSample | undefined
    readonly producedBy: ReadonlyMap<string, number>
    readonly isFirst: boolean
  },
): { readonly total: Sample; readonly partitions: readonly Sample[] } {
  const { before, producedBy: producedByPartition, isFirst } = context
  const lagBefore = new Map(
    before?.partitions.map((partition) => [partitionKey(partition), partition.lagRecords]),
  )
  // If the offsets of an empty group change, that is a reset, and does not count as consumption.
  const isReading = members.length > 0 || (before?.members.length ?? 0) > 0
  const samples = partitions.map((groupPartition): Sample => {
    const { topic, partition, lagRecords } = groupPartition
    const producedCount = producedByPartition.get(partitionKey(groupPartition)) ?? null
    const consumedCount = isReading
      ? consumedIn(groupPartition, {
          lagBefore: lagBefore.get(partitionKey(groupPartition)),
          produced: producedCount,
        })
      : 0
    return {
      groupId,
      topic,
      partition,
      lagRecords,
      consumedCount: isFirst ? null : consumedCount,
      producedCount: isFirst ? null : producedCount,
    }
  })
  const groupTotal: Sample = {
    groupId,
    topic: '',
    partition: -1,
    lagRecords: sum(samples.map((sample) => sample.lagRecords)),
    consumedCount: sum(samples.map((sample) => sample.consumedCount)),
    producedCount: sum(samples.map((sample) => sample.producedCount)),
  }
  return { total: groupTotal, partitions: samples }
}

/** Returns the number of records consumed in the interval: previous lag + produced records - current lag. */
function consumedIn(
  { lagRecords }: GroupPartitionSample,
  {
    lagBefore,
    produced,
  }: { readonly lagBefore: number | null | undefined; readonly produced: number | null },
): number | null {
  if (lagRecords === null || produced === null || lagBefore === null || lagBefore === undefined) return null
  return Math.max(0, lagBefore + produced - lagRecords)
}

/** The sum of the known values; null if there is none. */
function sum(values: readonly (number | null)[]): number | null {
  let sum: number | null = null
  for (const value of values) if (value !== null) sum = (sum ?? 0) + value
  return sum
}
