/**
 * Scans one or several topics: reads and filters their records, and yields rows and progress events. Rows of all partitions
 * are merged by timestamp. The scan ends when every readable partition has been read to its end offset, when the row
 * limit is reached, when its budget is spent, or when it is cancelled. At a limit, it returns the remaining ranges, so that another scan can
 * resume without gaps or duplicates. The scan reads only as fast as the caller consumes its events.
 */

import { setImmediate as nextTurn } from 'node:timers/promises'
import { ChangeNotifier } from '#broker/base/change-notifier'
import type { Caveat } from '#contract/caveat'
import type { RecordPreview, ScanEvent } from '#contract/messages'
import { HeldWatch } from './held-watch.ts'
import { EarlyRows } from './likely/early-rows.ts'
import { LIKELY_SIZES, LikelyPlaces } from './likely/likely-places.ts'
import { ScanBudget } from './scan-budget.ts'
import { type MergeOptions, takeMergedRows } from './scan-merge.ts'
import { measureScan, remainingRanges } from './scan-progress.ts'
import type { ScanRunOptions } from './scan-run.ts'
import { ScanRuns } from './scan-runs.ts'
import { isNewestFirst } from './scan-shape.ts'
import { planTopics } from './topic-plans.ts'

/** Minimum time between two `records` events, and between two `progress` events. */
const ROWS_INTERVAL_MS = 50
const PROGRESS_INTERVAL_MS = 250
/** An event lists all partitions, so a scan of several topics with more than this many sends fewer. */
const PROGRESS_PARTITIONS = 500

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
  const plans = await planTopics(options)
  const changeNotifier = new ChangeNotifier()
  const onChange = () => changeNotifier.notify()
  const runs = new ScanRuns({ ...options, onChange }, plans)
  const onlyTopic = input.topics === undefined ? runs.topics[0] : undefined
  const sizes = options.likelySizes ?? LIKELY_SIZES
  const likely = onlyTopic ? LikelyPlaces.start({ ...onlyTopic, client, signal, sizes, onChange }) : null
  const closeController = new AbortController()
  const heldWatch = new HeldWatch({
    admin: client.admin,
    clock: options.clock,
    signal: AbortSignal.any([signal, closeController.signal]),
  })
  if (input.ignoresTransactions !== true) heldWatch.start(plans.flatMap(({ plan }) => plan.heldRanges))
  const budget =
    (input.budget || likely) && input.from.type !== 'live'
      ? new ScanBudget(input.budget, options.clock)
      : null
  try {
    for await (const event of readRows(options, {
      runs,
      aheadRows: onlyTopic?.run.aheadRows ?? [],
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
    const rest = runs.topics.flatMap(remainingRanges)
    const unfinishedCursors = runs.cursors.filter(
      ({ remainingRange, readAhead }) =>
        remainingRange !== null && readAhead.listMissing(remainingRange).length > 0,
    )
    const isAtEnd =
      unfinishedCursors.every(({ hasFailed, rows }) => hasFailed && rows.length === 0) &&
      !(plans.some(({ plan }) => plan.isLimited) && rest.length > 0)
    const isSpent = budget?.isSpent || input.likelyFirst?.isBrief
    yield { type: 'done', reason: isAtEnd ? 'end' : isSpent ? 'budget' : 'limit', rest }
  } finally {
    closeController.abort()
    likely?.close()
    await runs.close()
  }
}

interface ScanState {
  readonly runs: ScanRuns
  readonly aheadRows: RecordPreview[]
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
  const { runs, heldWatch, changeNotifier, likely, earlyRows } = state
  const mergeOptions = mergeOptionsFor(options)
  let remainingRows = input.from.type === 'live' ? Number.POSITIVE_INFINITY : input.limit
  // Only the UI, a search and a live tail gain from fewer events. Any other read would wait with full buffers.
  const isPaced = options.toRow === undefined || mergeOptions.isFiltered || input.from.type === 'live'
  let maxEventRows =
    input.readsWideValues && input.from.type !== 'live' ? FIRST_SCREEN_ROWS : MAX_ROWS_PER_EVENT
  const progressIntervalMs =
    PROGRESS_INTERVAL_MS * (input.topics ? Math.max(1, runs.cursors.length / PROGRESS_PARTITIONS) : 1)
  let rowsSentAtMs = Number.NEGATIVE_INFINITY
  let progressSentAtMs = Number.NEGATIVE_INFINITY
  while (!signal.aborted) {
    if (runs.prefetch()) await nextTurn() // yield to the event loop, so that the fetch requests are sent
    const hasUndecodedRecords = runs.fetchAndDecode()
    state.budget?.enforce(runs)
    if (state.budget?.isSpent) likely?.stop()
    // Check this before `takeMergedRows`, so that the last rows are not missed.
    let hasReadAll = !runs.cursors.some(({ isReading }) => isReading)
    const nowMs = clock.monotonicMs()
    let isDone = false
    let hasMoreRows = false
    if (hasReadAll || nowMs >= rowsSentAtMs + ROWS_INTERVAL_MS) {
      remainingRows -= earlyRows.takePassed(runs.cursors)
      const rows = takeMergedRows(runs.cursors, {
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
    if (isDone || hasEarlyRows || nowMs >= progressSentAtMs + progressIntervalMs) {
      progressSentAtMs = nowMs
      // An oldest-first scan that stops at its limit does not get as far as the held records.
      if (isDone && ((remainingRows > 0 && !state.budget?.isSpent) || isNewestFirst(input)))
        await heldWatch.whenChecked()
      else if (input.from.type === 'live') heldWatch.follow(runs.cursors.map(({ reader }) => reader))
      if (isDone) await Promise.all(runs.topics.flatMap(({ run }) => run.defaultsWatch?.whenChecked() ?? []))
      yield* sendEarlyRows(state, null) // the event counts their offsets as read
      yield createProgressEvent(state, options)
    }
    if (isDone) return
    if (hasUndecodedRecords || hasMoreRows || hasReadAll) await nextTurn()
    else {
      const rowsDueMs = rowsSentAtMs + ROWS_INTERVAL_MS
      const nextEventDueMs = Math.min(
        rowsDueMs > nowMs ? rowsDueMs : Number.POSITIVE_INFINITY,
        progressSentAtMs + progressIntervalMs,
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
  { runs, aheadRows, likely, earlyRows }: ScanState,
  mergeOptions: Omit<MergeOptions, 'maxRows'> | null,
): Generator<ScanEvent, boolean> {
  const take = (): RecordPreview[] => aheadRows.splice(0, MAX_ROWS_PER_EVENT)
  const maxRows = FIRST_SCREEN_ROWS
  if (mergeOptions !== null && likely?.isSeekingId)
    aheadRows.push(...takeMergedRows(runs.cursors, { ...mergeOptions, maxRows, shouldWaitFor: () => false }))
  const hasRows = aheadRows.length > 0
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

function createProgressEvent(state: ScanState, { clock, countFetchedBytes }: ScanOptions): ScanEvent {
  const progress = measureScan(state.runs.topics, state.earlyRows.count)
  const isDefault = ({ code }: Caveat) => code === 'default'
  return {
    ...progress,
    elapsedMs: Math.round(clock.monotonicMs() - state.startedAtMs),
    ...(countFetchedBytes && { fetchedBytes: countFetchedBytes() }),
    caveats: [
      ...progress.caveats.filter((caveat) => !isDefault(caveat)),
      ...state.heldWatch.caveats,
      ...progress.caveats.filter(isDefault),
    ],
  }
}
