/** Builds the snapshots that Loupe would have taken of a group, had it been watching. */
import { MINUTE_MS, partitionKey } from '#broker/base'
import { type ClusterView, listEvents } from '../../../engines/cluster/index.ts'
import type { GroupReading } from '../group-reading.ts'
import type { OffsetsSnapshot } from '../read-snapshot.ts'
import { SAMPLE_INTERVAL_MS } from '../sample-interval.ts'
import { type CommitLists, findPastCommit, type GroupLog, listCommits } from './past-commits.ts'
import { readPastEnds } from './past-ends.ts'
import { haveSameIds, listPastSpans, type PastSpan } from './past-members.ts'
import { hasUnprovenWait } from './unproven-wait.ts'

/** This much of the past is sampled at the usual interval, and counts for the verdict. */
export const REPLAY_MS = 5 * MINUTE_MS
/** Before that, the time between two samples is this share of their age. */
const STEP_RATIO = 1 / 12
const MAX_STEP_MS = 15 * MINUTE_MS
/** A broker reads a batch for each partition and time. */
const MAX_LOOKUPS = 8_000
const MIN_OLDER_TIMES = 12
/** A lag counts if the commits that were not read can change it by no more than this share. */
const MAX_DOUBT_RATIO = 0.02
const MAX_REPLAYED_CHANGES = 60
/** One restart: the member leaves, and a new one joins. */
const MAX_QUIET_CHANGES = 2

export interface PastGroup {
  /** Oldest first. Each has this one group, and null as the end offset of a partition whose lag is unknown. */
  readonly snapshots: readonly OffsetsSnapshot[]
  /** The last of them without a gap, and further ones at each change of the members. */
  readonly replay: readonly OffsetsSnapshot[]
  readonly spans: readonly PastSpan[]
  /** The usual number of offsets between two commits of a partition. */
  readonly stepCount: number | null
}

/** Returns the commits of a group in a snapshot, by `partitionKey`. */
export function listOffsets(
  { partitions }: GroupReading,
  { endOffsets }: OffsetsSnapshot,
): Map<string, number> {
  return new Map(
    partitions.flatMap((row) => {
      const endOffset = endOffsets.get(partitionKey(row)) ?? null
      if (endOffset === null || row.lagRecords === null || row.isBeyondEnd) return []
      return [[partitionKey(row), endOffset - row.lagRecords]]
    }),
  )
}

/** `group` is part of `now`. @throws KafkaError. */
export async function readPastGroup(
  client: ClusterView,
  {
    log,
    group,
    now,
  }: { readonly log: GroupLog; readonly group: GroupReading; readonly now: OffsetsSnapshot },
  { fromMs, signal }: { readonly fromMs: number; readonly signal: AbortSignal },
): Promise<PastGroup> {
  const commitLists = listCommits(log.stretches, group.groupId)
  const currentOffsets = listOffsets(group, now)
  const uncommitted = new Map(group.uncommitted?.map((row) => [partitionKey(row), row]))
  const rows = [
    ...new Map([...group.partitions, ...uncommitted.values()].map((row) => [partitionKey(row), row])),
  ]
    .filter(([key]) => currentOffsets.has(key) || uncommitted.has(key))
    .map(([key, { topic, partition }]) => ({
      key,
      topic,
      partition,
      endOffset: now.endOffsets.get(key) ?? 0,
    }))
  const findCommits = (timeMs: number) =>
    rows.map(({ key }) => {
      const currentOffset = currentOffsets.get(key)
      if (currentOffset === undefined) return { offset: null, doubtCount: 0 }
      return findPastCommit(log, { commits: commitLists.get(key) ?? [], currentOffset }, timeMs)
    })
  const timesMs = chooseTimes(log, { fromMs, nowMs: now.timeMs, maxCount: MAX_LOOKUPS / rows.length })
  const commitsByTime = timesMs.map(findCommits)
  const ends = await readPastEnds(
    client,
    rows.map((row, index) => ({ ...row, offsets: commitsByTime.map((commits) => commits[index]?.offset) })),
    { timesMs, nowMs: now.timeMs, signal },
  )
  const spans = listPastSpans(log, group, now.timeMs)
  // The newer protocols move partitions without a record of the members.
  const assignedAtMs = log.stretches
    .flatMap((stretch) => listEvents(stretch, group.groupId))
    .findLast(
      ({ record }) => record.type === 'consumerMemberCurrent' || record.type === 'streamsMemberCurrent',
    )?.timeMs
  const toSnapshot = (timeMs: number): OffsetsSnapshot => {
    const position = timesMs.findLastIndex((each) => each <= timeMs)
    const commits = findCommits(timeMs)
    const states = rows.map((row, index) => {
      const [commit, end] = [commits[index], ends.get(row.key)?.[position]]
      const endOffset = commit === undefined || end === undefined ? null : Math.max(end, commit.offset ?? 0)
      const lagRecords =
        endOffset === null || commit?.offset === null ? null : endOffset - (commit?.offset ?? 0)
      return { ...row, ...commit, endOffset, lagRecords }
    })
    const isSure = (own: typeof states) =>
      own.reduce((sum, row) => sum + (row.doubtCount ?? 0) - MAX_DOUBT_RATIO * (row.lagRecords ?? 0), 0) <= 0
    const isAllSure = isSure(states)
    const known = states.map((row) =>
      isAllSure || isSure([row]) ? row : { ...row, endOffset: null, lagRecords: null },
    )
    return {
      timeMs,
      endOffsets: new Map(known.map(({ key, endOffset }) => [key, endOffset])),
      ...(now.stableOffsets && { stableOffsets: now.stableOffsets }),
      groups: [
        {
          ...toMembership(group, spans, { timeMs, assignedAtMs }),
          partitions: known.flatMap(({ topic, partition, offset, lagRecords }) =>
            offset === null ? [] : { topic, partition, lagRecords },
          ),
          uncommitted: known.flatMap(({ topic, partition, key, offset, endOffset }) =>
            offset === null ? { topic, partition, startOffset: 0, ...uncommitted.get(key), endOffset } : [],
          ),
        },
      ],
    }
  }
  const replayFromMs = Math.max(
    now.timeMs - REPLAY_MS,
    log.stretches.at(-1)?.fromMs ?? 0,
    findUnbrokenSinceMs(spans),
  )
  const changesMs = spans.slice(-MAX_REPLAYED_CHANGES).map((span) => span.fromMs)
  const positions = rows.map(({ key, endOffset }, index) => [
    ...timesMs.map((timeMs, position) => ({
      timeMs,
      offset: commitsByTime[position]?.[index]?.offset,
      endOffset: ends.get(key)?.[position],
    })),
    { timeMs: now.timeMs, offset: currentOffsets.get(key) ?? null, endOffset },
  ])
  // Members that restart or leave are evidence of their own. Loupe watches the others itself.
  const isDoubtful =
    group.members.length > 0 &&
    changesMs.filter((timeMs) => timeMs > replayFromMs).length <= MAX_QUIET_CHANGES &&
    hasUnprovenWait(positions)
  const replay = [...new Set(isDoubtful ? [] : [...timesMs, ...changesMs])]
    .filter((timeMs) => timeMs >= Math.max(replayFromMs, timesMs[0] ?? Infinity))
    .sort((a, b) => a - b)
    .map(toSnapshot)
  return { snapshots: timesMs.map(toSnapshot), replay, spans, stepCount: findUsualStep(commitLists) }
}

/** The end of a stretch is a good time, because the most commits are known there. */
function chooseTimes(
  { stretches, ...log }: GroupLog,
  { fromMs, nowMs, maxCount }: { readonly fromMs: number; readonly nowMs: number; readonly maxCount: number },
): number[] {
  const startMs = Math.max(fromMs, log.fromMs)
  const regular: number[] = []
  for (let ageMs = SAMPLE_INTERVAL_MS; nowMs - ageMs >= startMs;) {
    regular.push(nowMs - ageMs)
    ageMs += ageMs < REPLAY_MS ? SAMPLE_INTERVAL_MS : Math.min(MAX_STEP_MS, Math.round(ageMs * STEP_RATIO))
  }
  const endsMs = stretches.slice(0, -1).map(({ toMs }) => toMs)
  const tailFromMs = stretches.at(-1)?.fromMs ?? 0
  // Between two stretches, only a standstill is known, and their ends show that as well.
  const all = [...new Set([...endsMs, ...regular.filter((timeMs) => timeMs >= tailFromMs)])]
    .filter((timeMs) => timeMs >= startMs && timeMs < nowMs)
    .sort((a, b) => a - b)
  const recent = all.filter((timeMs) => timeMs >= nowMs - REPLAY_MS)
  const older = all.slice(0, all.length - recent.length)
  const stride = Math.ceil(older.length / Math.max(MIN_OLDER_TIMES, maxCount - recent.length))
  return [...older.filter((_, index) => index % stride === 0), ...recent]
}

function findUnbrokenSinceMs(spans: readonly PastSpan[]): number {
  return spans.findLast(({ fromMs }, index) => spans[index - 1]?.toMs !== fromMs)?.fromMs ?? Infinity
}

/** The partitions of each member are known only since the last change. Before it, the group counts as rebalancing. */
function toMembership(
  group: GroupReading,
  spans: readonly PastSpan[],
  { timeMs, assignedAtMs = 0 }: { readonly timeMs: number; readonly assignedAtMs: number | undefined },
): Omit<GroupReading, 'partitions'> {
  const span = spans.findLast(({ fromMs }) => fromMs <= timeMs)
  const members = span?.members ?? []
  const { groupId, isSimpleGroup = false, memberIds = [] } = group
  const isCurrent =
    span === spans.at(-1) &&
    timeMs >= assignedAtMs &&
    haveSameIds(
      members,
      memberIds.map((memberId) => ({ memberId })),
    )
  if (isCurrent && group.state === 'Stable') return group
  const subscriptions = members.flatMap(({ topics }) => (topics === undefined ? [] : [topics]))
  return {
    groupId,
    isSimpleGroup,
    state: members.length === 0 ? 'Empty' : 'Reconciling',
    members,
    memberIds: members.map(({ memberId }) => memberId),
    ...(members.length > 0 && subscriptions.length === members.length && { subscriptions }),
  }
}

/** The median leaves out the short steps of a consumer that commits when it stops. */
function findUsualStep(commitLists: CommitLists): number | null {
  const counts = [...commitLists.values()]
    .flatMap((commits) =>
      commits.flatMap(({ offset, stretchIndex }, index) => {
        const before = commits[index - 1]
        const count = (offset ?? Number.NaN) - (before?.offset ?? Number.NaN)
        return count > 0 && before?.stretchIndex === stretchIndex ? count : []
      }),
    )
    .sort((a, b) => a - b)
  return counts[Math.floor(counts.length / 2)] ?? null
}
