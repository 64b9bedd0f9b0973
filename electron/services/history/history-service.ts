/** The `history` service: the lag and rates of groups and topics over time, computed from stored samples. */

import { assert, type Clock } from '#broker/base'
import type { AppServices } from '#contract'
import { approximate, type Caveat } from '#contract/caveat'
import { numberOf, unknownFigure } from '#contract/figure'
import type { GroupHistoryPoint, GroupStats } from '#contract/kafka/history'
import { type ConnectionId, toSampledId } from '#contract/values'
import { describeUncommitted, maxDelay } from '#logic/health/lag'
import { type ClusterView, type Demand, findWorstTopic, withAppErrors } from '../../engines/cluster/index.ts'
import { type DelaySources, readDelays } from './delays.ts'
import { type Bucket, type BucketRange, FULL_DETAIL_SECONDS, type HistoryStore } from './history-store.ts'
import { FORECAST_SAMPLE_COUNT, forecastLag } from './lag-forecast.ts'
import { joinMemberSpans } from './member-spans.ts'
import { chooseUnjudged } from './past/choose-unjudged.ts'
import { PastReader } from './past/past-reader.ts'
import {
  type GroupSample,
  type OffsetsSnapshot,
  readGroupsSnapshot,
  readOffsetsSnapshot,
  sumSampledLags,
} from './read-snapshot.ts'
import { readWritten } from './read-written.ts'
import { SAMPLE_INTERVAL_MS } from './sample-interval.ts'
import { CLUSTER_SERIES, type SeriesName } from './snapshot-samples.ts'
import { CommitTracker } from './verdict/commit-tracker.ts'
import { isLeftOver } from './verdict/membership.ts'
import { trackProgress } from './verdict/progress.ts'
import { findReadRate } from './verdict/read-rate.ts'
import { judgeGroup } from './verdict/verdicts.ts'

/** Current rates are averaged over this period. */
export const RATE_WINDOW_SECONDS = 60

/** Older samples do not count for the forecast. */
const FORECAST_WINDOW_SECONDS = 300

/**
 * Minimum width of a bucket. A bucket is the time interval that one chart point covers. A narrower bucket might be
 * empty.
 */
const MIN_BUCKET_SECONDS = (2 * SAMPLE_INTERVAL_MS) / 1_000
const MIN_DOWNSAMPLED_BUCKET_SECONDS = 120

interface TimeRange {
  readonly fromMs: number
  readonly toMs: number
  readonly pointCount: number
}

export interface HistoryDependencies {
  readonly store: HistoryStore
  readonly clock: Clock
  /** Returns the latest snapshot of the offsets and groups of a cluster. */
  readonly latestSnapshot: (connectionId: ConnectionId, groupId?: string) => OffsetsSnapshot | null
  /**
   * Takes a sample now, unless the latest is younger than `maxAgeMs`. Resolves with false for a connection that is never
   * sampled, such as that of a command. Rejects if the cluster does not answer.
   */
  readonly sampleNow?: (
    connectionId: ConnectionId,
    need: { maxAgeMs?: number; groupId?: string },
  ) => Promise<boolean>
  /** Samples that are no further apart than this have no gap between them. */
  readonly longestIntervalMs?: (connectionId: ConnectionId) => number
  /** Returns the client of a cluster that is connected. It finds the parts of a lag that are no records. */
  readonly peekClient?: (connectionId: ConnectionId) => ClusterView | undefined
  /** Connects if necessary. It reads the verdicts of a connection that is never sampled. */
  readonly client?: (connectionId: ConnectionId) => ClusterView
  /** Returns the tracker of a connection that is sampled. Without it, the past of its groups is not read. */
  readonly commitsOf?: (connectionId: ConnectionId) => CommitTracker | undefined
  /** Learns what the pages ask for. */
  readonly demand?: Pick<Demand, 'note'>
}

/** The time that a page's request can take to reach this service. */
const MAX_REQUEST_DELAY_MS = 5_000

/** A verdict needs a new sample after this time, unless the cluster is remote and has a slower pace. */
const MAX_VERDICT_AGE_MS = 2_000

const MAX_NAMED_GROUPS = 5

export function createHistoryService(dependencies: HistoryDependencies): AppServices['history'] {
  const { store, clock, latestSnapshot, demand } = dependencies
  /** The statistics of all groups, computed once per snapshot. */
  const statsBySnapshot = new WeakMap<OffsetsSnapshot, Promise<GroupStats[]>>()
  /** For the connections that are never sampled. An assistant that asks again gets a surer verdict. */
  const trackers = new WeakMap<ClusterView, CommitTracker>()

  const pastReader = new PastReader(clock)

  /** Judges the groups of a snapshot. Those that are behind without a clear verdict are judged again with their past. */
  async function judgeGroups(
    sources: DelaySources,
    tracker = dependencies.commitsOf?.(sources.connectionId),
  ) {
    const { connectionId, client, snapshot } = sources
    const results = await readGroupStats(sources)
    if (client === undefined || tracker === undefined) return results
    const { chosen: groups, omitted } = chooseUnjudged(
      snapshot,
      results.map(({ stats }) => stats),
    )
    const hasPast = await pastReader.read({ connectionId, client, tracker, snapshot, groups, store: null })
    const unread =
      client.link === null
        ? []
        : [...omitted, ...groups.filter((group) => pastReader.isUnread(tracker, group))]
    // Every large cluster has stopped groups. A list reports them as stopped, whether or not they are in a crash loop.
    const isDoubtful = ({ members }: GroupSample) => members.length > 0 || snapshot.groups.length === 1
    const unreadIds = new Set<string>(unread.filter(isDoubtful).map(({ groupId }) => groupId))
    return (hasPast ? await readGroupStats(sources) : results).map(({ stats, partitions }) => ({
      stats:
        unreadIds.has(stats.groupId) && stats.verdict.kind !== 'stuck'
          ? { ...stats, isPastUnread: true }
          : stats,
      partitions,
    }))
  }

  /** Returns undefined if the latest snapshot lacks the group. */
  async function readSampledGroup(connectionId: ConnectionId, groupId: string) {
    const latest = latestSnapshot(connectionId, groupId)
    if (latest === null) return undefined
    const snapshot = { ...latest, groups: latest.groups.filter((group) => group.groupId === groupId) }
    return (
      await judgeGroups({ store, connectionId, snapshot, client: dependencies.peekClient?.(connectionId) })
    )[0]
  }

  /** Completes the history of a group that a page shows. Returns why its past is missing, or null. */
  async function completeHistory(connectionId: ConnectionId, groupId: string): Promise<string | null> {
    // The stored history is worth showing while the cluster does not answer.
    await dependencies.sampleNow?.(connectionId, { groupId }).catch(() => {})
    const [client, tracker] = [
      dependencies.peekClient?.(connectionId),
      dependencies.commitsOf?.(connectionId),
    ]
    const snapshot = latestSnapshot(connectionId, groupId)
    if (client === undefined || tracker === undefined || snapshot === null) return null
    const groups = snapshot.groups.filter((group) => group.groupId === groupId)
    await pastReader.read({ connectionId, client, tracker, snapshot, groups, store })
    return pastReader.findProblem(tracker, groupId)
  }

  const service: AppServices['history'] = {
    verdicts: async ({ connectionId: viewId, groupId }, { signal }) => {
      // An assistant has a connection of its own, and gets the samples of the app's if that is open.
      const connectionId = dependencies.peekClient?.(toSampledId(viewId)) ? toSampledId(viewId) : viewId
      const client = dependencies.client?.(connectionId)
      assert(client !== undefined, 'verdicts have a client')
      const paceMs = groupId === undefined ? client.roundMs : dependencies.longestIntervalMs?.(connectionId)
      const maxAgeMs = Math.max(MAX_VERDICT_AGE_MS, paceMs ?? 0)
      if (groupId !== undefined) demand?.note(connectionId, { groupId })
      if (
        await dependencies.sampleNow?.(connectionId, { maxAgeMs, ...(groupId !== undefined && { groupId }) })
      ) {
        if (groupId === undefined)
          return {
            ...withCaveats(await service.groups({ connectionId }, { signal })),
            partitions: [],
          }
        const { stats, partitions = [] } = (await readSampledGroup(connectionId, groupId)) ?? {}
        return { ...withCaveats(stats ? [stats] : []), partitions }
      }
      return withAppErrors('Reading the lag', async () => {
        const tracker = trackers.get(client) ?? new CommitTracker()
        trackers.set(client, tracker)
        const options = { nowMs: () => clock.nowMs(), signal, memory: tracker }
        const reading =
          groupId === undefined
            ? readOffsetsSnapshot(client, options)
            : readGroupsSnapshot(client, [groupId], options)
        const snapshot = tracker.track(
          await reading.catch((error: unknown) => {
            tracker.noteAbsence(clock.nowMs())
            throw error
          }),
        )
        const results = await judgeGroups({ store: null, connectionId, snapshot, client }, tracker)
        return {
          ...withCaveats(
            results.map(({ stats }) => stats),
            snapshot.caveats,
          ),
          partitions: groupId === undefined ? [] : results.flatMap(({ partitions }) => partitions),
        }
      })
    },
    written: ({ connectionId, ...request }, { signal }) =>
      withAppErrors('Reading offsets by time', () => {
        const client = dependencies.client?.(connectionId)
        assert(client !== undefined, 'histograms have a client')
        return readWritten(client, request, { nowMs: clock.nowMs(), signal })
      }),
    storageProblem: async () => store.storageProblem,
    busiestTopics: async ({ connectionId, count }) => {
      demand?.note(connectionId, 'cluster')
      const snapshot = latestSnapshot(connectionId)
      if (snapshot === null) return []
      const countsOf = await store.readRecentCounts(
        connectionId,
        Math.round(snapshot.timeMs / 1_000) - RATE_WINDOW_SECONDS,
      )
      const totals = new Map<string, number>()
      for (const [key, endOffset] of snapshot.endOffsets) {
        const topic = key.slice(0, key.lastIndexOf('/'))
        totals.set(topic, (totals.get(topic) ?? 0) + (endOffset ?? 0))
      }
      return [...totals]
        .map(([topic, total]) => ({
          topic,
          total,
          recent: countsOf({ ...CLUSTER_SERIES, topic })?.producedCount ?? 0,
        }))
        .sort((a, b) => b.recent - a.recent || b.total - a.total)
        .slice(0, count)
        .map(({ topic }) => topic)
    },
    groups: async ({ connectionId }) => {
      demand?.note(connectionId, 'cluster')
      await dependencies.sampleNow?.(connectionId, {})
      const snapshot = latestSnapshot(connectionId)
      if (snapshot === null) return []
      const snapshotStats =
        statsBySnapshot.get(snapshot) ??
        judgeGroups({
          store,
          connectionId,
          snapshot,
          client: dependencies.peekClient?.(connectionId),
        }).then((results) => results.map(({ stats }) => stats))
      statsBySnapshot.set(snapshot, snapshotStats)
      const stats = await snapshotStats
      return stats.toSorted((a, b) => (numberOf(b.lag) ?? -1) - (numberOf(a.lag) ?? -1))
    },
    group: async (input) => {
      demand?.note(input.connectionId, { groupId: input.groupId })
      const askedAtMs = clock.nowMs()
      const pastProblem = await completeHistory(input.connectionId, input.groupId)
      // A range that ends at the time of the question must contain the sample that the question has caused.
      const isUpToNow = Math.abs(askedAtMs - input.toMs) < MAX_REQUEST_DELAY_MS
      const points = await readGroupPoints(
        dependencies,
        isUpToNow ? { ...input, toMs: Math.max(input.toMs, clock.nowMs()) } : input,
      )
      const { stats = null, partitions = [] } =
        (await readSampledGroup(input.connectionId, input.groupId)) ?? {}
      return { points, delays: partitions, stats, ...(pastProblem !== null && { pastProblem }) }
    },
    members: async ({ connectionId, groupId, fromMs, toMs }) => {
      demand?.note(connectionId, { groupId })
      await completeHistory(connectionId, groupId)
      const range = { fromSeconds: Math.floor(fromMs / 1_000), toSeconds: Math.ceil(toMs / 1_000) }
      return joinMemberSpans(await store.readMemberSpans(connectionId, groupId, range))
    },
    cluster: async ({ connectionId, ...range }) => {
      demand?.note(connectionId, 'cluster')
      const points = await readPoints(dependencies, {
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
      demand?.note(connectionId, 'cluster')
      const bucketRange = toBucketRange(range, clock)
      const rates = await store.readTopicRates(connectionId, topics, bucketRange)
      const clusterPoints = await readPoints(dependencies, {
        connectionId,
        series: CLUSTER_SERIES,
        range: bucketRange,
      })
      // No sample is stored for an idle topic. If the cluster has a sample in a bucket but the topic has none, the
      // topic's rate is therefore 0.
      return topics.map((topic) =>
        clusterPoints.map(({ bucket }) => {
          const rate = bucket?.hasInterval ? rates.get(topic)?.get(bucket.index) : null
          return rate === undefined ? 0 : rate
        }),
      )
    },
  }
  return service
}

/** Adds a caveat that names the groups whose past was not read. */
function withCaveats(groups: GroupStats[], caveats: readonly Caveat[] = []) {
  const ids = groups.flatMap(({ groupId, isPastUnread }) => (isPastUnread ? groupId : []))
  if (ids.length === 0) return { groups, caveats }
  const names = ids.length > MAX_NAMED_GROUPS ? `${ids.length} groups` : ids.join(', ')
  const hint = groups.length > 1 ? ' Describing a single group reads more of its history.' : ''
  const message = `Loupe has not read the recent history of ${names}, because of a limit or a failed read, so it may miss a crash loop or a hanging consumer.${hint}`
  return { groups, caveats: [...caveats, approximate('limited', message)] }
}

async function readGroupPoints(
  dependencies: HistoryDependencies,
  { connectionId, groupId, partition, ...range }: Parameters<AppServices['history']['group']>[0],
) {
  const bucketRange = toBucketRange(range, dependencies.clock)
  const groupSeries: SeriesName = { groupId, topic: '', partition: -1 }
  const series = partition === null ? groupSeries : { groupId, ...partition }
  const points = await readPoints(dependencies, { connectionId, series, range: bucketRange })
  return points.map(
    ({ timeMs, bucket }): GroupHistoryPoint => ({
      timeMs,
      lagRecords: bucket?.lag ?? null,
      readPerSecond: bucket?.consumedPerSecond ?? null,
      writtenPerSecond: bucket?.producedPerSecond ?? null,
    }),
  )
}

function toBucketRange(range: TimeRange, clock: Clock): BucketRange {
  const requestedFromSeconds = Math.floor(range.fromMs / 1_000)
  const toSeconds = Math.ceil(range.toMs / 1_000)
  const minBucketSeconds =
    requestedFromSeconds < Math.round(clock.nowMs() / 1_000) - FULL_DETAIL_SECONDS
      ? MIN_DOWNSAMPLED_BUCKET_SECONDS
      : MIN_BUCKET_SECONDS
  const bucketSeconds = Math.max(
    minBucketSeconds,
    Math.ceil((toSeconds - requestedFromSeconds) / range.pointCount),
  )
  // Align the start to a multiple of the bucket width, so that the buckets stay the same when the time range shifts.
  return {
    fromSeconds: Math.floor(requestedFromSeconds / bucketSeconds) * bucketSeconds,
    toSeconds: toSeconds,
    bucketSeconds: bucketSeconds,
  }
}

/**
 * Returns one point for each bucket of the time range. The `bucket` field of a point is null if the bucket contains no
 * sample.
 */
async function readPoints(
  { store, longestIntervalMs }: HistoryDependencies,
  {
    connectionId,
    series,
    range,
  }: { readonly connectionId: ConnectionId; readonly series: SeriesName; readonly range: BucketRange },
) {
  const storedBuckets = await store.readBuckets(connectionId, series, range)
  const bucketsByIndex = new Map(storedBuckets.map((bucket) => [bucket.index, bucket]))
  // On a large cluster, a sample covers several buckets. They have its rates, and the lag that was known before it.
  const maxEmptyCount = Math.ceil(
    Math.max(0, (longestIntervalMs?.(connectionId) ?? 0) - SAMPLE_INTERVAL_MS) / 1_000 / range.bucketSeconds,
  )
  for (const [position, bucket] of storedBuckets.entries()) {
    const previous = storedBuckets[position - 1]
    if (previous === undefined || bucket.index - previous.index - 1 > maxEmptyCount) continue
    for (let index = previous.index + 1; index < bucket.index; index += 1)
      bucketsByIndex.set(index, { ...bucket, lag: previous.lag })
  }
  const count = Math.ceil((range.toSeconds - range.fromSeconds) / range.bucketSeconds)
  return Array.from({ length: count }, (_, index): { timeMs: number; bucket: Bucket | null } => ({
    timeMs: Math.min(range.toSeconds, range.fromSeconds + (index + 1) * range.bucketSeconds) * 1_000,
    bucket: bucketsByIndex.get(index) ?? null,
  }))
}

/** Returns the statistics of the groups of a snapshot, in its order, with the verdicts of their partitions. */
async function readGroupStats(sources: DelaySources) {
  const { store, connectionId, snapshot } = sources
  const { groups, timeMs } = snapshot
  const snapshotTimeSeconds = Math.round(timeMs / 1_000)
  const groupTotalSeries = groups.map(({ groupId, joinedAtMs = 0, progress }) => ({
    ...CLUSTER_SERIES,
    groupId,
    sinceSeconds: Math.max(
      snapshotTimeSeconds - RATE_WINDOW_SECONDS,
      // The next commit also holds what was read before that sample.
      Math.round((Math.max(joinedAtMs, progress?.jumpedAtMs ?? 0) + SAMPLE_INTERVAL_MS) / 1_000) + 1,
    ),
  }))
  const delayLists = await readDelays(sources)
  const rates = await store?.rates(connectionId, groupTotalSeries)
  const lagSamples = await store?.readLatestLags(connectionId, {
    names: groupTotalSeries,
    sinceSeconds: snapshotTimeSeconds - FORECAST_WINDOW_SECONDS,
    count: FORECAST_SAMPLE_COUNT,
  })
  return groups.map((group, index) => {
    const rate = rates?.get(groupTotalSeries[index])
    const progress = group.progress ?? trackProgress(undefined, group, snapshot)
    const consumedPerSecond = findReadRate({ ...group, progress }, rate)
    const producedPerSecond = rate?.producedPerSecond ?? null
    const lag = sumSampledLags(group, snapshot)
    const lagRecords = numberOf(lag)
    const delays = delayLists[index]
    assert(delays !== undefined, 'each group has delays')
    const uncommittedText = describeUncommitted(group.uncommitted ?? [])
    const topics = [...new Set([...group.partitions, ...delays].map(({ topic }) => topic))].sort()
    const leftOverTopics = topics.filter((topic) => isLeftOver(progress, topic))
    const ownDelays = delays.filter(({ topic }) => !leftOverTopics.includes(topic))
    // The snapshot itself may not be stored, for example on a full disk.
    const earlierSamples = (lagSamples?.get(groupTotalSeries[index] ?? CLUSTER_SERIES) ?? []).filter(
      ({ timeSeconds }) =>
        timeSeconds < snapshotTimeSeconds && timeSeconds >= Math.round(progress.jumpedAtMs / 1_000),
    )
    const figures = {
      groupId: group.groupId,
      memberCount: group.members.length,
      topics,
      ...(leftOverTopics.length > 0 && { leftOverTopics }),
      ...findWorstTopic(group.partitions.filter(({ topic }) => !leftOverTopics.includes(topic))),
      lag,
      delay:
        ownDelays.length === 0
          ? unknownFigure('The group has no offsets.', timeMs)
          : maxDelay(
              ownDelays.map(({ delay }) => delay),
              timeMs,
            ),
      ...(uncommittedText !== null && { uncommittedText }),
      ...(progress.stoppedAtMs !== null && { stoppedAtMs: progress.stoppedAtMs }),
      readPerSecond: consumedPerSecond,
      writtenPerSecond: producedPerSecond,
      forecast: forecastLag(
        // A lower bound of 0 does not prove that the group has caught up.
        // A lag with left-over offsets says nothing of the consumers.
        lagRecords === null ||
          (lagRecords === 0 && lag.kind === 'atLeast') ||
          (lagRecords > 0 && leftOverTopics.length > 0)
          ? []
          : [...earlierSamples, { timeSeconds: snapshotTimeSeconds, lagRecords }],
        { readPerSecond: consumedPerSecond, writtenPerSecond: producedPerSecond },
        lag.kind !== 'exact',
      ),
      sampledAtMs: timeMs,
    }
    const { verdict, partitions } = judgeGroup({ ...group, progress }, delays, figures)
    return { stats: { ...figures, verdict } satisfies GroupStats, partitions }
  })
}
