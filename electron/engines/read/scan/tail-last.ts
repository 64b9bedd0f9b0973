/**
 * Searches the rest of the log after a time range, its tail, once the range itself is read. A late record can be anywhere in the
 * tail, which is often far larger than the range, so a caller that wants its first rows soon gets the late ones afterwards.
 */
import { incomplete, mergeCaveats } from '#contract/caveat'
import type { ScanEvent, ScanInput, ScanRange, TopicsScan } from '#contract/kafka/messages'
import { SEARCH_BUDGET } from '#contract/types/search-plan'
import { countTailOffsets, describeUnreadTail } from '#logic/records/range'
import { continueScan, toTopicsScan } from '#logic/records/scan-topics'
import { defersTail, isPage, isSample } from './scan-shape.ts'

type Progress = Extract<ScanEvent, { type: 'progress' }>
type Scan = (input: ScanInput | TopicsScan) => AsyncGenerator<ScanEvent>

/** Runs one or two scans, and reports them as one. */
export function scanTailLast(input: ScanInput | TopicsScan, scan: Scan): AsyncGenerator<ScanEvent> {
  return defersTail(input) ? scanBoth(toTopicsScan(input), scan) : scan(input)
}

async function* scanBoth(input: TopicsScan, scan: Scan): AsyncGenerator<ScanEvent> {
  const givenTails = input.ranges?.filter(({ isTail }) => isTail) ?? []
  const ranges = input.ranges?.filter(({ isTail }) => !isTail)
  if (ranges?.length === 0 && givenTails.length > 0) return yield* scanTail(input, scan)
  let progress: Progress | undefined
  let rowCount = 0
  for await (const event of scan({ ...input, ranges })) {
    if (event.type === 'records') {
      rowCount += event.records.length
      yield event
      continue
    }
    const rest = [...event.rest, ...givenTails]
    if (event.type === 'progress') {
      progress = event
      yield withRest(event, rest)
      continue
    }
    const hasOnlyTails = event.reason === 'end' && rest.length > 0 && rest.every(({ isTail }) => isTail)
    const next = hasOnlyTails && progress ? subtractSpent(input, progress, rowCount) : null
    if (next !== null)
      return yield* scanTail(continueScan(next, { ...progress, ranges: rest }), scan, progress)
    yield { ...event, rest, ...(event.reason === 'end' && countTailOffsets(rest) > 0 && { reason: 'limit' }) }
  }
}

/** Reads forward, because most late records are only a little late. */
async function* scanTail(input: TopicsScan, scan: Scan, before?: Progress): AsyncGenerator<ScanEvent> {
  // The limit of a page does not bound a read that finds nothing.
  const budget = input.budget ?? (isPage({ ...input, ranges: undefined }) ? SEARCH_BUDGET : undefined)
  for await (const event of scan({ ...input, order: 'oldest', budget })) {
    if (event.type === 'records') {
      yield event
      continue
    }
    const rest = event.rest.map((range) => ({ ...range, isTail: true }))
    yield event.type === 'done'
      ? { type: 'done', reason: event.reason, rest }
      : withRest(before ? addProgress(before, event) : event, rest)
  }
}

/** Returns null if the first scan has used up a limit. */
function subtractSpent(input: TopicsScan, spent: Progress, rowCount: number): TopicsScan | null {
  const limit = input.limit - rowCount
  const readLimit = input.readLimit === null ? null : input.readLimit - spent.scannedRecords
  if (isSample(input) || limit <= 0 || (readLimit ?? 1) <= 0) return null
  const budget = input.budget && {
    sizeBytes: Math.max(0, input.budget.sizeBytes - spent.scannedBytes),
    durationMs: Math.max(0, input.budget.durationMs - spent.elapsedMs),
  }
  return { ...input, limit, readLimit, budget, isRefresh: false }
}

function withRest(event: Progress, rest: ScanRange[]): Progress {
  const count = countTailOffsets(rest)
  const late = count === 0 ? [] : [incomplete('late', describeUnreadTail(count))]
  return { ...event, rest, caveats: [...event.caveats, ...late] }
}

function addProgress(before: Progress, event: Progress): Progress {
  const placeOf = ({ topic, partition }: Progress['partitions'][number]) => `${partition} ${topic}`
  const earlier = new Map(before.partitions.map((each) => [placeOf(each), each]))
  const partitions = event.partitions.map((each) => {
    const { fromOffset = each.fromOffset, skipped = null } = earlier.get(placeOf(each)) ?? {}
    earlier.delete(placeOf(each))
    const batchCount = (skipped?.batchCount ?? 0) + (each.skipped?.batchCount ?? 0)
    const first = skipped ?? each.skipped
    return { ...each, fromOffset, skipped: first && { ...first, batchCount } }
  })
  const undecoded = before.undecoded ?? event.undecoded
  const { fetchedBytes } = event
  return {
    ...event,
    partitions: [...earlier.values(), ...partitions],
    ...(before.failedTopics && { failedTopics: [...before.failedTopics, ...(event.failedTopics ?? [])] }),
    scannedRecords: before.scannedRecords + event.scannedRecords,
    matchedRecords: before.matchedRecords + event.matchedRecords,
    scannedBytes: before.scannedBytes + event.scannedBytes,
    fetchedBytes: fetchedBytes === undefined ? undefined : (before.fetchedBytes ?? 0) + fetchedBytes,
    elapsedMs: before.elapsedMs + event.elapsedMs,
    undecoded: undecoded && {
      reason: undecoded.reason,
      count: (before.undecoded?.count ?? 0) + (event.undecoded?.count ?? 0),
      restCount: event.undecoded?.restCount ?? 0,
    },
    unreadableTime: before.unreadableTime ?? event.unreadableTime,
    caveats: mergeCaveats([...before.caveats, ...event.caveats]),
  }
}
