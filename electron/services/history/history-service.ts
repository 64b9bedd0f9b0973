/** The `history` service: the lag and rates of groups and topics over time, computed from stored samples. */
import type { Clock } from '#broker/base/clock'
import type { AppServices } from '#contract'
import type { GroupHistoryPoint, GroupStats } from '#contract/history'
import type { ConnectionId } from '#contract/values'
import { sumOfLags } from '../group-offsets.ts'
import { type Bucket, type BucketRange, FULL_DETAIL_S, type HistoryStore } from './history-store.ts'
import type { GroupSample, OffsetsSnapshot } from './read-snapshot.ts'
import { SAMPLE_INTERVAL_MS } from './sampler.ts'
import { CLUSTER_SERIES, type SeriesName } from './snapshot-samples.ts'

const HOUR_S = 3_600

/** Current rates are averaged over this period. */
const RATE_WINDOW_S = 60

/**
 * How far back Loupe searches the samples to find the age of a partition's oldest unread record. For an older record,
 * the reported age is only a lower bound.
 */
const MAX_LAG_AGE_S = 6 * HOUR_S

/** Minimum width of a bucket, the time interval behind one chart point. A narrower bucket might be empty. */
const MIN_BUCKET_S = (2 * SAMPLE_INTERVAL_MS) / 1_000
const MIN_DOWNSAMPLED_BUCKET_S = 120

interface TimeRange {
  readonly fromMs: number
  readonly toMs: number
  readonly pointCount: number
}

export interface HistoryDependencies {
  readonly store: HistoryStore
  readonly clock: Clock
  /** Returns the latest snapshot of the offsets and groups of a cluster. */
  readonly latestSnapshot: (connectionId: ConnectionId) => OffsetsSnapshot | null
}

export function createHistoryService(dependencies: HistoryDependencies): AppServices['history'] {
  const { store, clock, latestSnapshot } = dependencies
  /** The statistics of all groups, computed once per snapshot. */
  const statsBySnapshot = new WeakMap<OffsetsSnapshot, Promise<GroupStats[]>>()

  return {
    storageProblem: async () => store.storageProblem,
    groups: async ({ connectionId }) => {
      const snapshot = latestSnapshot(connectionId)
      if (snapshot === null) return []
      const snapshotStats = statsBySnapshot.get(snapshot) ?? readGroupStats(store, connectionId, snapshot)
      statsBySnapshot.set(snapshot, snapshotStats)
      const stats = await snapshotStats
      return stats.toSorted((a, b) => (b.lagRecords ?? -1) - (a.lagRecords ?? -1))
    },
    group: (input) => readGroupHistory(dependencies, input),
    members: async ({ connectionId, groupId, fromMs, toMs }) => {
      const range = { fromS: Math.floor(fromMs / 1_000), toS: Math.ceil(toMs / 1_000) }
      const spans = await store.spans(connectionId, groupId, range)
      return spans.map(({ sinceS, untilS, members }) => ({
        fromMs: sinceS * 1_000,
        toMs: untilS * 1_000,
        members: [...members],
      }))
    },
    cluster: async ({ connectionId, ...range }) => {
      const points = await readPoints(store, {
        connectionId,
        series: CLUSTER_SERIES,
        range: toBucketRange(range, clock),
      })
      return points.map(({ timeMs, bucket }) => ({
        timeMs,
        producedPerSecond: bucket?.producedPerSecond ?? null,
        consumedPerSecond: bucket?.consumedPerSecond ?? null,
        lagRecords: bucket?.lag ?? null,
      }))
    },
    topics: async ({ connectionId, topics, ...range }) => {
      const bucketRange = toBucketRange(range, clock)
      const rates = await store.topicRates(connectionId, topics, bucketRange)
      const clusterPoints = await readPoints(store, {
        connectionId,
        series: CLUSTER_SERIES,
        range: bucketRange,
      })
      // No sample is stored for an idle topic. If the cluster has a sample in a bucket but the topic has none, the
      // topic's rate is therefore 0.
      return topics.map((topic) =>
        clusterPoints.map(({ bucket }) =>
          bucket === null || bucket.producedPerSecond === null
            ? null
            : (rates.get(topic)?.get(bucket.index) ?? 0),
        ),
      )
    },
  }
}

async function readGroupHistory(
  { store, clock, latestSnapshot }: HistoryDependencies,
  { connectionId, groupId, partition, ...range }: Parameters<AppServices['history']['group']>[0],
) {
  const bucketRange = toBucketRange(range, clock)
  const groupSeries: SeriesName = { groupId, topic: '', partition: -1 }
  const series = partition === null ? groupSeries : { groupId, ...partition }
  const points = await readPoints(store, { connectionId, series, range: bucketRange })
  const snapshot = latestSnapshot(connectionId)
  const sample = snapshot?.groups.find((group) => group.groupId === groupId)
  const [stats = null] =
    snapshot === null || sample === undefined
      ? []
      : await readGroupStats(store, connectionId, { groups: [sample], timeMs: snapshot.timeMs })
  return {
    points: points.map(
      ({ timeMs, bucket }): GroupHistoryPoint => ({
        timeMs,
        lagRecords: bucket?.lag ?? null,
        readPerSecond: bucket?.consumedPerSecond ?? null,
        writtenPerSecond: bucket?.producedPerSecond ?? null,
      }),
    ),
    behind:
      snapshot === null || sample === undefined
        ? []
        : await readLagAges(store, { connectionId, sample, timeMs: snapshot.timeMs }),
    stats,
  }
}

function toBucketRange(range: TimeRange, clock: Clock): BucketRange {
  const requestedFromS = Math.floor(range.fromMs / 1_000)
  const toS = Math.ceil(range.toMs / 1_000)
  const minBucketS =
    requestedFromS < Math.round(clock.nowMs() / 1_000) - FULL_DETAIL_S
      ? MIN_DOWNSAMPLED_BUCKET_S
      : MIN_BUCKET_S
  const bucketS = Math.max(minBucketS, Math.ceil((toS - requestedFromS) / range.pointCount))
  // Align the start to a multiple of the bucket width, so that the buckets stay the same when the time range shifts.
  return { fromS: Math.floor(requestedFromS / bucketS) * bucketS, toS, bucketS }
}

/**
 * Returns one point for each bucket of the time range. The `bucket` field of a point is null if the bucket contains no
 * sample.
 */
async function readPoints(
  store: HistoryStore,
  {
    connectionId,
    series,
    range,
  }: { readonly connectionId: ConnectionId; readonly series: SeriesName; readonly range: BucketRange },
) {
  const storedBuckets = await store.buckets(connectionId, series, range)
  const byIndex = new Map(storedBuckets.map((bucket) => [bucket.index, bucket]))
  const count = Math.ceil((range.toS - range.fromS) / range.bucketS)
  return Array.from({ length: count }, (_, index): { timeMs: number; bucket: Bucket | null } => ({
    timeMs: Math.min(range.toS, range.fromS + (index + 1) * range.bucketS) * 1_000,
    bucket: byIndex.get(index) ?? null,
  }))
}

async function readGroupStats(
  store: HistoryStore,
  connectionId: ConnectionId,
  { groups, timeMs }: Pick<OffsetsSnapshot, 'groups' | 'timeMs'>,
) {
  const groupTotalSeries = groups.map(({ groupId }): SeriesName => ({ groupId, topic: '', partition: -1 }))
  const snapshotTimeS = Math.round(timeMs / 1_000)
  const largestLagSeries = groups.map(partitionWithLargestLag)
  const ages = await store.estimateLagAges(connectionId, {
    names: largestLagSeries.flatMap((partition) => partition ?? []),
    sinceS: snapshotTimeS - HOUR_S,
  })
  const rates = await store.rates(connectionId, {
    names: groupTotalSeries,
    sinceS: snapshotTimeS - RATE_WINDOW_S,
  })
  return groups.map((group, index): GroupStats => {
    const { consumedPerSecond = null, producedPerSecond = null } =
      rates.get(groupTotalSeries[index] ?? CLUSTER_SERIES) ?? {}
    const { lagRecords } = sumOfLags(group.partitions.map((partition) => partition.lagRecords))
    return {
      groupId: group.groupId,
      memberCount: group.members.length,
      topics: [...new Set(group.partitions.map(({ topic }) => topic))].sort(),
      lagRecords,
      behind:
        lagRecords === 0
          ? { seconds: 0, isMinimum: false }
          : (ages.get(largestLagSeries[index] ?? CLUSTER_SERIES) ?? null),
      readPerSecond: consumedPerSecond,
      writtenPerSecond: producedPerSecond,
      zeroInSeconds: secondsUntilCaughtUp({ lagRecords, consumedPerSecond, producedPerSecond }),
      sampledAtMs: timeMs,
    }
  })
}

/** Returns the series name of the partition with the largest lag, or null if the group has no lag. */
function partitionWithLargestLag({ groupId, partitions }: GroupSample): SeriesName | null {
  let largest: GroupSample['partitions'][number] | null = null
  for (const partition of partitions)
    if ((partition.lagRecords ?? 0) > (largest?.lagRecords ?? 0)) largest = partition
  return largest === null ? null : { groupId, topic: largest.topic, partition: largest.partition }
}

async function readLagAges(
  store: HistoryStore,
  {
    connectionId,
    sample,
    timeMs,
  }: { readonly connectionId: ConnectionId; readonly sample: GroupSample; readonly timeMs: number },
) {
  const { groupId, partitions } = sample
  const partitionSeries = partitions.map(({ topic, partition }) => ({ groupId, topic, partition }))
  const snapshotTimeS = Math.round(timeMs / 1_000)
  const ages = new Map(
    await store.estimateLagAges(connectionId, { names: partitionSeries, sinceS: snapshotTimeS - HOUR_S }),
  )
  // Most ages are below an hour, so the slower search over `MAX_LAG_AGE_S` runs only for partitions with older unread
  // records.
  const seriesWithOlderRecords = partitionSeries.filter((name) => ages.get(name)?.isMinimum === true)
  for (const [name, age] of await store.estimateLagAges(connectionId, {
    names: seriesWithOlderRecords,
    sinceS: snapshotTimeS - MAX_LAG_AGE_S,
  }))
    ages.set(name, age)
  return partitionSeries.flatMap((name) => {
    const age = ages.get(name)
    return age === undefined ? [] : [{ topic: name.topic, partition: name.partition, ...age }]
  })
}

/** Returns the seconds until the lag is zero; null when the lag is not decreasing. */
function secondsUntilCaughtUp(state: {
  readonly lagRecords: number | null
  readonly consumedPerSecond: number | null
  readonly producedPerSecond: number | null
}): number | null {
  const { lagRecords, consumedPerSecond, producedPerSecond } = state
  if (lagRecords === 0) return 0
  if (
    lagRecords === null ||
    consumedPerSecond === null ||
    producedPerSecond === null ||
    consumedPerSecond <= producedPerSecond
  )
    return null
  return lagRecords / (consumedPerSecond - producedPerSecond)
}
