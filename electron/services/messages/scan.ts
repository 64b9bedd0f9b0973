/**
 * Scans a topic: reads and filters its records, and yields rows and progress events. Rows of all partitions
 * are merged by timestamp. The scan ends when every readable partition has been read to its end offset, when the row
 * limit is reached, when its budget is spent, or when it is cancelled. At a limit, it returns the remaining ranges, so that another scan can
 * resume without gaps or duplicates. The scan reads only as fast as the caller consumes its events.
 */

import { setImmediate as nextTurn } from 'node:timers/promises'
import { ChangeNotifier } from '#broker/base/change-notifier'
import { groupBy } from '#broker/base/group-by'
import type { RecordPreview, ScanEvent, ScanRange } from '#contract/messages'
import { outlastOutage } from '../shared/cluster/outage.ts'
import { narrowSample } from '../shared/records/narrow-sample.ts'
import { spanAll } from '../shared/records/offset-set.ts'
import { countOffsets, planScan, type ScanPlan } from '../shared/records/scan-ranges.ts'
import { addMargin, MARGIN_BYTES } from '../shared/records/time-range.ts'
import { HeldWatch } from './held-watch.ts'
import { EarlyRows } from './likely/early-rows.ts'
import { LIKELY_SIZES, LikelyPlaces } from './likely/likely-places.ts'
import { addMaxTimestamps } from './newest-partitions.ts'
import { ScanBudget } from './scan-budget.ts'
import { listScanCaveats, type ScanProgress } from './scan-caveats.ts'
import type { PartitionCursor } from './scan-cursor.ts'
import { type MergeOptions, takeMergedRows } from './scan-merge.ts'
import { ScanRun, type ScanRunOptions } from './scan-run.ts'
import { isLongScan, isNewestFirst, isPage } from './scan-shape.ts'

/** Minimum time between two `records` events, and between two `progress` events. */
const ROWS_INTERVAL_MS = 50
const PROGRESS_INTERVAL_MS = 250

/**
 * A live tail first shows a few existing records, called the backlog. The tail waits at most this long for the backlog
 * of all partitions, so that it can sort the records by timestamp.
 */
const MAX_BACKLOG_WAIT_MS = 1_000

/** Maximum number of rows in one event. */
const MAX_ROWS_PER_EVENT = 1_000
/** The first event for a table fills a screen and no more, so that the UI draws it while the others are on their way. */
const FIRST_SCREEN_ROWS = 64

export interface ScanOptions
  extends Pick<
    ScanRunOptions,
    | 'client'
    | 'input'
    | 'clock'
    | 'random'
    | 'toRow'
    | 'masker'
    | 'isAssistant'
    | 'isRemote'
    | 'schemas'
    | 'spareThreads'
  > {
  readonly signal: AbortSignal
  /** Returns the bytes that have come from a remote cluster. */
  readonly countFetchedBytes?: (() => number) | undefined
  /** Default: `LIKELY_SIZES`. */
  readonly likelySizes?: typeof LIKELY_SIZES
}

export async function* scan(options: ScanOptions): AsyncGenerator<ScanEvent> {
  const startedAtMs = options.clock.monotonicMs()
  const { client, input, signal } = options
  const plan = await planRead(options)
  const changeNotifier = new ChangeNotifier()
  const onChange = () => changeNotifier.notify()
  const run = new ScanRun({ ...options, onChange }, plan)
  const sizes = options.likelySizes ?? LIKELY_SIZES
  const likely = LikelyPlaces.start({ client, input, run, plan, signal, sizes, onChange })
  const closeController = new AbortController()
  const heldWatch = new HeldWatch({
    admin: client.admin,
    clock: options.clock,
    signal: AbortSignal.any([signal, closeController.signal]),
  })
  if (input.ignoresTransactions !== true) heldWatch.start(plan.heldRanges)
  const budget =
    (input.budget || likely) && input.from.type !== 'live'
      ? new ScanBudget(input.budget, options.clock)
      : null
  try {
    for await (const event of readRows(options, {
      run,
      plan,
      heldWatch,
      changeNotifier,
      startedAtMs,
      budget,
      likely,
      earlyRows: new EarlyRows(isNewestFirst(input) ? 'backward' : 'forward'),
    })) {
      const sentAtMs = options.clock.monotonicMs()
      yield event
      budget?.refund(options.clock.monotonicMs() - sentAtMs)
    }
    const rest = remainingRanges(run, plan)
    const unfinishedCursors = run.cursors.filter(
      ({ remainingRange, readAhead }) =>
        remainingRange !== null && readAhead.listMissing(remainingRange).length > 0,
    )
    const isAtEnd =
      unfinishedCursors.every(({ hasFailed, rows }) => hasFailed && rows.length === 0) &&
      !(plan.isLimited && rest.length > 0)
    const isSpent = budget?.isSpent || input.likelyFirst?.isBrief
    yield { type: 'done', reason: isAtEnd ? 'end' : isSpent ? 'budget' : 'limit', rest }
  } finally {
    closeController.abort()
    likely?.close()
    await run.close()
  }
}

async function planRead(options: ScanOptions): Promise<ScanPlan> {
  const { client, input, signal, isRemote } = options
  const { topic } = input
  const source = isLongScan(input) ? outlastOutage(client, { signal, runtime: options }) : client
  let plan = await planScan(source, input, signal)
  if (isRemote && input.ignoresTransactions && plan.isLimited && input.ranges === undefined) {
    const sampled = await narrowSample(client, plan.ranges, { topic, runtime: options, signal })
    const partitions = sampled.map(({ partition }) => partition)
    if (sampled !== plan.ranges) {
      const narrowed = await planScan(source, { ...input, partitions }, signal)
      const others = [...plan.ranges, ...plan.deferredRanges].filter(
        ({ partition, from, to }) => from < to && !partitions.includes(partition),
      )
      plan = { ...narrowed, isLimited: true, deferredRanges: [...narrowed.deferredRanges, ...others] }
    }
  }
  const remoteMarginBytes = isLongScan(input) ? MARGIN_BYTES.remote : MARGIN_BYTES.remotePage
  const marginBytes = isRemote ? remoteMarginBytes : MARGIN_BYTES.local
  plan = await addMargin(client, plan, { input, marginBytes, runtime: options, signal })
  // A search that continues has left the newest records behind.
  const startsAtNewest = isNewestFirst(input) && (isPage(input) || input.ranges === undefined)
  return isRemote && startsAtNewest ? addMaxTimestamps(client, plan, { topic, signal }) : plan
}

/** Returns the offset ranges that a later scan must read to continue this one. */
function remainingRanges(run: ScanRun, plan: ScanPlan): ScanRange[] {
  const { cursors } = run
  // A partition that recovered during a live tail has a cursor, which replaces its deferred range.
  const openPartitions = new Map(cursors.map((cursor) => [cursor.partition, cursor]))
  const ranges = [
    ...cursors.flatMap(({ remainingRange }) => remainingRange ?? []),
    ...plan.deferredRanges.filter(({ partition }) => !openPartitions.has(partition) || plan.isLimited),
  ]
  // The unread part of a cursor and the part beyond `readLimit` are adjacent.
  return [...groupBy(ranges, ({ partition }) => partition)].flatMap(
    ([partition, parts]) =>
      openPartitions.get(partition)?.readAhead.listMissing({ partition, ...spanAll(parts) }) ?? parts,
  )
}

interface ScanState {
  readonly run: ScanRun
  readonly plan: ScanPlan
  readonly heldWatch: HeldWatch
  readonly changeNotifier: ChangeNotifier
  readonly startedAtMs: number
  readonly budget: ScanBudget | null
  readonly likely: LikelyPlaces | null
  readonly earlyRows: EarlyRows
}

/** Yields rows and progress until all records have been read and yielded, or until the row limit is reached. */
async function* readRows(options: ScanOptions, state: ScanState): AsyncGenerator<ScanEvent> {
  const { clock, signal, input } = options
  const { run, heldWatch, changeNotifier, likely, earlyRows } = state
  const mergeOptions = mergeOptionsFor(options)
  let remainingRows = input.from.type === 'live' ? Number.POSITIVE_INFINITY : input.limit
  // Only the UI, a search and a live tail gain from fewer events. Any other read would wait with full buffers.
  const isPaced = options.toRow === undefined || mergeOptions.isFiltered || input.from.type === 'live'
  let maxEventRows =
    input.readsWideValues && input.from.type !== 'live' ? FIRST_SCREEN_ROWS : MAX_ROWS_PER_EVENT
  let rowsSentAtMs = Number.NEGATIVE_INFINITY
  let progressSentAtMs = Number.NEGATIVE_INFINITY
  while (!signal.aborted) {
    if (run.prefetch()) await nextTurn() // yield to the event loop, so that the fetch requests are sent
    const hasUndecodedRecords = run.fetchAndDecode()
    state.budget?.enforce(run)
    if (state.budget?.isSpent) likely?.stop()
    // Check this before `takeMergedRows`, so that the last rows are not missed.
    let hasReadAll = !run.isReading
    const nowMs = clock.monotonicMs()
    let isDone = false
    let hasMoreRows = false
    if (hasReadAll || nowMs >= rowsSentAtMs + ROWS_INTERVAL_MS) {
      remainingRows -= earlyRows.takePassed(run.cursors)
      const rows = takeMergedRows(run.cursors, {
        ...mergeOptions,
        maxRows: Math.min(remainingRows, maxEventRows),
      })
      remainingRows -= rows.length
      likely?.noteHits(rows)
      if (rows.length > 0) maxEventRows = MAX_ROWS_PER_EVENT
      if (rows.length > 0) yield { type: 'records', records: rows }
      hasMoreRows = isPaced ? rows.length === MAX_ROWS_PER_EVENT : rows.length > 0
      if (rows.length > 0 && !hasMoreRows) rowsSentAtMs = nowMs
      isDone = remainingRows <= 0 || (hasReadAll && rows.length === 0)
    }
    const hasEarlyRows = yield* sendEarlyRows(state, isDone ? null : mergeOptions)
    if (remainingRows > 0) likely?.advance()
    if (remainingRows > 0 && likely?.isBusy) [isDone, hasReadAll] = [false, false]
    if (isDone) likely?.close()
    if (isDone || hasEarlyRows || nowMs >= progressSentAtMs + PROGRESS_INTERVAL_MS) {
      progressSentAtMs = nowMs
      // An oldest-first scan that stops at its limit does not get as far as the held records.
      if (isDone && ((remainingRows > 0 && !state.budget?.isSpent) || isNewestFirst(input)))
        await heldWatch.whenChecked()
      else if (input.from.type === 'live') heldWatch.follow(run.cursors.map(({ reader }) => reader))
      if (isDone) await run.defaultsWatch?.whenChecked()
      yield* sendEarlyRows(state, null) // the event counts their offsets as read
      yield createProgressEvent(state, options)
    }
    if (isDone) return
    if (hasUndecodedRecords || hasMoreRows || hasReadAll) await nextTurn()
    else {
      const rowsDueMs = rowsSentAtMs + ROWS_INTERVAL_MS
      const nextEventDueMs = Math.min(
        rowsDueMs > nowMs ? rowsDueMs : Number.POSITIVE_INFINITY,
        progressSentAtMs + PROGRESS_INTERVAL_MS,
      )
      await changeNotifier.wait(clock, Math.max(1, nextEventDueMs - nowMs), signal).catch(() => {}) // an abort is handled by the loop condition
    }
  }
}

/**
 * Sends the rows of likely places. With `mergeOptions`, it also sends the hits of an id that wait for other partitions. Returns
 * true if there were any. None are left when it returns.
 */
function* sendEarlyRows(
  { run, likely, earlyRows }: ScanState,
  mergeOptions: Omit<MergeOptions, 'maxRows'> | null,
): Generator<ScanEvent, boolean> {
  const take = (): RecordPreview[] => run.aheadRows.splice(0, MAX_ROWS_PER_EVENT)
  const maxRows = FIRST_SCREEN_ROWS
  if (mergeOptions !== null && likely?.isSeekingId)
    run.aheadRows.push(
      ...takeMergedRows(run.cursors, { ...mergeOptions, maxRows, shouldWaitFor: () => false }),
    )
  const hasRows = run.aheadRows.length > 0
  for (let records = take(); records.length > 0; records = take()) {
    earlyRows.add(records)
    likely?.noteHits(records)
    yield { type: 'records', records }
  }
  return hasRows
}

function mergeOptionsFor({ input, clock }: ScanOptions): Omit<MergeOptions, 'maxRows'> {
  const waitUntilMs = clock.monotonicMs() + MAX_BACKLOG_WAIT_MS
  return {
    direction: isNewestFirst(input) ? 'backward' : 'forward',
    shouldWaitFor:
      input.from.type === 'live'
        ? (cursor) => cursor.isReadingBacklog && clock.monotonicMs() < waitUntilMs
        : (cursor) => cursor.isReading,
    isFiltered: input.filters.length > 0 || input.predicate !== '',
  }
}

function createProgressEvent(state: ScanState, options: ScanOptions): ScanEvent {
  const progress = measureProgress(state, options)
  const caveats = listScanCaveats(options.input, progress, state.run)
  return {
    ...progress,
    ...(options.countFetchedBytes && { fetchedBytes: options.countFetchedBytes() }),
    caveats: [...caveats, ...state.heldWatch.caveats, ...(state.run.defaultsWatch?.caveats ?? [])],
  }
}

function measureProgress(
  { run, plan, startedAtMs, earlyRows }: ScanState,
  { clock, input }: ScanOptions,
): ScanProgress {
  const isLive = input.from.type === 'live'
  const sumOf = (countOf: (cursor: PartitionCursor) => number) =>
    run.cursors.reduce((sum, cursor) => sum + countOf(cursor), 0)
  const ahead = run.aheadCounts
  const undecodedCount = ahead.undecoded + sumOf(({ undecodedRecords }) => undecodedRecords)
  return {
    type: 'progress',
    topicId: run.topicId,
    partitions: [
      ...run.cursors.map((cursor) => ({
        partition: cursor.partition,
        fromOffset: cursor.from,
        toOffset: isLive ? cursor.liveEndOffset : cursor.to,
        // Rows that wait in the buffer are not on the screen yet, so a live tail counts them as lag.
        position:
          (isLive ? cursor.rows.first?.row.offset : undefined) ?? cursor.from + cursor.readOffsetCount,
        // A live tail continues to read a partition after an error.
        error: isLive && cursor.reader.failingSinceMs === null ? null : cursor.error,
        skipped: cursor.reportSkipped(),
      })),
      ...plan.unreadable
        .filter(({ partition }) => run.isStillUnreadable(partition))
        .map(({ partition, error }) => ({
          partition,
          fromOffset: 0,
          toOffset: 0,
          position: 0,
          error,
          skipped: null,
        })),
    ].map((progress) => (run.hasPartition(progress.partition) ? progress : { ...progress, error: null })),
    scannedRecords: ahead.scanned + sumOf(({ scannedRecords }) => scannedRecords),
    matchedRecords: ahead.matched + sumOf(({ matchedRecords }) => matchedRecords),
    restScannedRecords: sumOf(({ restCounts }) => restCounts.scanned),
    ...(ahead.scanned > 0 && { ahead: { scannedRecords: ahead.scanned, rowCount: earlyRows.count } }),
    undecoded:
      undecodedCount === 0
        ? null
        : {
            count: undecodedCount,
            restCount: sumOf(({ restCounts }) => restCounts.undecoded),
            reason: run.undecodedReason,
          },
    ...(run.unreadableTime !== null && { unreadableTime: run.unreadableTime }),
    ...(run.waitingFor !== null && { waitingFor: run.waitingFor }),
    ...(plan.tails.length > 0 && { unreadTailOffsets: countOffsets(plan.tails) }),
    scannedBytes: run.scannedBytes,
    elapsedMs: Math.round(clock.monotonicMs() - startedAtMs),
    rest: remainingRanges(run, plan),
  }
}
