/** Adds the past of a group to the history, where that has no samples of its own. */
import type { ConnectionId } from '#contract/values'
import type { HistoryStore, StoredMemberSpan } from '../history-store.ts'
import type { OffsetsSnapshot } from '../read-snapshot.ts'
import { SAMPLE_INTERVAL_MS } from '../sample-interval.ts'
import { computeSamplesOfGroup } from '../snapshot-samples.ts'
import type { PastGroup } from './past-group.ts'
import type { PastSpan } from './past-members.ts'

const BUCKET_SECONDS = SAMPLE_INTERVAL_MS / 1_000
const MAX_SPANS = 500

const toSeconds = (timeMs: number) => Math.round(timeMs / 1_000)

/** `nowMs` is the time of a snapshot that the sampler stores itself. */
export async function storePast(
  store: HistoryStore,
  {
    connectionId,
    groupId,
    nowMs,
  }: { readonly connectionId: ConnectionId; readonly groupId: string; readonly nowMs: number },
  { snapshots, spans }: PastGroup,
): Promise<void> {
  const fromSeconds =
    toSeconds(Math.min(snapshots[0]?.timeMs ?? nowMs, spans[0]?.fromMs ?? nowMs)) - BUCKET_SECONDS
  const range = { fromSeconds, toSeconds: toSeconds(nowMs) + 1, bucketSeconds: BUCKET_SECONDS }
  const buckets = await store.readBuckets(connectionId, { groupId, topic: '', partition: -1 }, range)
  const toIndex = (timeMs: number) => Math.floor((toSeconds(timeMs) - fromSeconds) / BUCKET_SECONDS)
  const intervals = snapshots.flatMap((snapshot, index) => {
    const { timeMs, endOffsets } = snapshot
    const previous = snapshots[index - 1] ?? null
    const [firstIndex, lastIndex] = [previous ? toIndex(previous.timeMs) + 1 : 0, toIndex(timeMs)]
    if (
      buckets.some((bucket) => bucket.index >= Math.min(firstIndex, lastIndex) && bucket.index <= lastIndex)
    )
      return []
    // The sum of the known partitions would look like a fall of the lag.
    const isComplete = [...endOffsets.values()].every((endOffset) => endOffset !== null)
    const samples = computeSamplesOfGroup(
      groupId,
      previous,
      addVisitors(snapshot, spans, previous?.timeMs ?? timeMs),
    )
      .filter(({ partition, lagRecords }) => lagRecords !== null && (partition >= 0 || isComplete))
      // A rate is the count by the time of `producedCount`, so neither may stand alone.
      .map((sample) => (sample.producedCount === null ? { ...sample, consumedCount: null } : sample))
    return { timeMs, seconds: previous ? Math.max(1, toSeconds(timeMs - previous.timeMs)) : 0, samples }
  })
  await store.addEarlier(connectionId, intervals)
  const stored = await store.readMemberSpans(connectionId, groupId, range)
  const own = toStoredSpans(spans.slice(-MAX_SPANS))
  await store.addSpans(
    connectionId,
    groupId,
    own.flatMap((span) => subtract(span, stored)),
  )
}

/** The store has whole seconds. A consumer that crashes at once is a member for less, and gets one from the pause after it. */
function toStoredSpans(spans: readonly PastSpan[]): StoredMemberSpan[] {
  let untilSeconds = 0
  return spans.map(({ fromMs, toMs, members }, index) => {
    const sinceSeconds = Math.max(untilSeconds, toSeconds(fromMs))
    const isVisit = members.length > 0 && spans[index + 1]?.members.length === 0
    untilSeconds = Math.max(toSeconds(toMs), isVisit ? toSeconds(fromMs) + 1 : 0, sinceSeconds)
    return { sinceSeconds, untilSeconds, members: members.map(({ clientId, host }) => ({ clientId, host })) }
  })
}

/** A member that came and went between two snapshots has read what the commits show. Without one, a move may be a reset. */
function addVisitors(
  snapshot: OffsetsSnapshot,
  spans: readonly PastSpan[],
  sinceMs: number,
): OffsetsSnapshot {
  const visit = spans.find(
    ({ fromMs, toMs, members }) => members.length > 0 && toMs > sinceMs && fromMs <= snapshot.timeMs,
  )
  if (visit === undefined) return snapshot
  return { ...snapshot, groups: snapshot.groups.map((group) => ({ ...group, members: visit.members })) }
}

/** `others` are sorted. */
function subtract(span: StoredMemberSpan, others: readonly StoredMemberSpan[]): StoredMemberSpan[] {
  const parts: StoredMemberSpan[] = []
  let { sinceSeconds } = span
  for (const other of others) {
    parts.push({ ...span, sinceSeconds, untilSeconds: Math.min(span.untilSeconds, other.sinceSeconds) })
    sinceSeconds = Math.max(sinceSeconds, other.untilSeconds)
  }
  return [...parts, { ...span, sinceSeconds }].filter((part) => part.sinceSeconds < part.untilSeconds)
}
