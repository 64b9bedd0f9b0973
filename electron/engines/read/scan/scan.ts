/**
 * Scans one or several topics: reads and filters their records, and yields rows and progress events. Rows of all partitions
 * are merged by timestamp. The scan ends when every readable partition has been read to its end offset, when the row
 * limit is reached, when its budget is spent, or when it is cancelled. At a limit, it returns the remaining ranges, so that another scan can
 * resume without gaps or duplicates. The scan reads only as fast as the caller consumes its events.
 */

import { setImmediate as nextTurn } from 'node:timers/promises'
import { ChangeNotifier } from '#broker/base'
import type { Caveat } from '#contract/caveat'
import type { ScanEvent, ScanInput, TopicsScan } from '#contract/kafka/messages'
import { toTopicsScan } from '#logic/records/scan-topics'
import { EarlyRows } from '../likely/early-rows.ts'
import { LIKELY_SIZES, LikelyPlaces, MAX_ID_MATCHES } from '../likely/likely-places.ts'
import { countOffsets, type ScanPlan } from '../scan-ranges.ts'
import { HeldWatch } from './held-watch.ts'
import { ScanBudget } from './scan-budget.ts'
import { type MergeOptions, takeMergedRows } from './scan-merge.ts'
import { findGapsFrom, listTails, measureScan, remainingRanges } from './scan-progress.ts'
import type { ScanRunOptions } from './scan-run-options.ts'
import { ScanRuns } from './scan-runs.ts'
import { isNewestFirst } from './scan-shape.ts'
import { planTopics } from './topic-plans.ts'

/** Minimum time between two `records` events, and between two `progress` events. */
const ROWS_INTERVAL_MS = 50
const PROGRESS_INTERVAL_MS = 250
/** An event lists all partitions, so a scan with more than this many sends fewer. */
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
/** Guessing costs a few fetches in each topic, so a search guesses only in so many of its largest topics. */
const MAX_GUESSED_TOPICS = 12

export interface ScanOptions
  extends Pick<
    ScanRunOptions,
    | 'client'
    | 'clock'
    | 'random'
    | 'toRow'
    | 'masker'
    | 'isAssistant'
    | 'untaggedMasker'
    | 'isRemote'
    | 'schemas'
    | 'spareThreads'
  > {
  readonly input: ScanInput | TopicsScan
  readonly signal: AbortSignal
  /** Returns the bytes that have come from a remote cluster. */
  readonly countFetchedBytes?: (() => number) | undefined
  /** Returns the note about the leaders for which followers have answered. */
  readonly listBypassCaveats?: () => readonly Caveat[]
  /** Default: `LIKELY_SIZES`. */
  readonly likelySizes?: typeof LIKELY_SIZES
}

type ListOptions = Omit<ScanOptions, 'input'> & { readonly input: TopicsScan }

export async function* scan(given: ScanOptions): AsyncGenerator<ScanEvent> {
  const options: ListOptions = { ...given, input: toTopicsScan(given.input) }
  const startedAtMs = options.clock.monotonicMs()
  const { client, input, signal } = options
  const plans = await planTopics(options)
  const changeNotifier = new ChangeNotifier()
  const onChange = () => changeNotifier.notify()
  const checkHeld = () => {
    if (input.ignoresTransactions !== true)
      heldWatch.start(runs.topics.flatMap(({ plan }) => plan.heldRanges))
  }
  const onPlanned = ({ heldRanges }: ScanPlan) => heldRanges.length > 0 && checkHeld()
  const runs: ScanRuns = new ScanRuns({ ...options, onChange, onPlanned }, plans)
  const sizes = options.likelySizes ?? LIKELY_SIZES
  const likely = runs.topics
    .toSorted((left, right) => countOffsets(right.plan.ranges) - countOffsets(left.plan.ranges))
    .slice(0, MAX_GUESSED_TOPICS)
    .flatMap((topic) => LikelyPlaces.start({ ...topic, client, signal, sizes, onChange }) ?? [])
  const closeController = new AbortController()
  const heldWatch = new HeldWatch({
    admin: client.admin,
    clock: options.clock,
    signal: AbortSignal.any([signal, closeController.signal]),
  })
  checkHeld()
  const earlyRows = new EarlyRows(isNewestFirst(input) ? 'backward' : 'forward')
  const budget =
    (input.budget || likely.length > 0) && input.from.type !== 'live'
      ? new ScanBudget(input.budget, options.clock)
      : null
  try {
    for await (const event of readRows(options, {
      runs,
      heldWatch,
      changeNotifier,
      startedAtMs,
      budget,
      likely,
      earlyRows,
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
      !(runs.topics.some(({ plan }) => plan.isLimited) && rest.length > 0)
    const isSpent = budget?.isSpent || input.likelyFirst?.isBrief
    const gapsFromMs = findGapsFrom(runs.topics, earlyRows.count > 0)
    const reason = isAtEnd ? 'end' : isSpent ? 'budget' : 'limit'
    rest.push(...runs.topics.flatMap(listTails))
    yield { type: 'done', reason, rest, ...(gapsFromMs !== undefined && { gapsFromMs }) }
  } finally {
    closeController.abort()
    for (const places of likely) places.close()
    await runs.close()
  }
}

interface ScanState {
  readonly runs: ScanRuns
  readonly heldWatch: HeldWatch
  readonly changeNotifier: ChangeNotifier
  readonly startedAtMs: number
  readonly budget: ScanBudget | null
  readonly likely: readonly LikelyPlaces[]
  readonly earlyRows: EarlyRows
}

/** Yields rows and progress until all records have been read and yielded, or until the row limit is reached. */
async function* readRows(options: ListOptions, state: ScanState): AsyncGenerator<ScanEvent> {
  const { clock, signal, input } = options
  const { runs, heldWatch, changeNotifier, likely, earlyRows } = state
  const mergeOptions = mergeOptionsFor(options)
  let remainingRows = input.from.type === 'live' ? Number.POSITIVE_INFINITY : input.limit
  // Only the UI, a search and a live tail gain from fewer events. Any other read would wait with full buffers.
  const isPaced = options.toRow === undefined || mergeOptions.isFiltered || input.from.type === 'live'
  let maxEventRows =
    input.readsWideValues && input.from.type !== 'live' ? FIRST_SCREEN_ROWS : MAX_ROWS_PER_EVENT
  const progressIntervalMs = PROGRESS_INTERVAL_MS * Math.max(1, runs.cursors.length / PROGRESS_PARTITIONS)
  const sendsEarly =
    input.likelyFirst !== undefined &&
    mergeOptions.isFiltered &&
    input.from.type !== 'live' &&
    input.ignoresTransactions !== true
  let sentCount = 0
  let rowsSentAtMs = Number.NEGATIVE_INFINITY
  let progressSentAtMs = Number.NEGATIVE_INFINITY
  while (!signal.aborted) {
    if (runs.prefetch()) await nextTurn() // yield to the event loop, so that the fetch requests are sent
    while (runs.takeTruncations()) yield createProgressEvent(state, options)
    const hasUndecodedRecords = runs.fetchAndDecode()
    state.budget?.enforce(runs)
    if (state.budget?.isSpent) {
      runs.stopWaiting()
      for (const places of likely) places.stop()
    }
    // Check this before `takeMergedRows`, so that the last rows are not missed.
    let hasReadAll = !runs.isReading
    const nowMs = clock.monotonicMs()
    let isDone = false
    let hasMoreRows = false
    if (hasReadAll || (nowMs >= rowsSentAtMs + ROWS_INTERVAL_MS && !runs.holdsMerge)) {
      remainingRows -= earlyRows.takePassed(runs.cursors)
      const rows = takeMergedRows(runs.cursors, {
        ...mergeOptions,
        maxRows: Math.min(remainingRows, maxEventRows),
      })
      remainingRows -= rows.length
      sentCount += rows.length
      for (const places of likely) places.noteHits(rows)
      if (rows.length > 0) maxEventRows = MAX_ROWS_PER_EVENT
      if (rows.length > 0) yield { type: 'records', records: rows }
      hasMoreRows = isPaced ? rows.length === MAX_ROWS_PER_EVENT : rows.length > 0
      if (rows.length > 0 && !hasMoreRows) rowsSentAtMs = nowMs
      isDone = remainingRows <= 0 || (hasReadAll && rows.length === 0)
    }
    // The few hits of an id are wanted at once, even if other partitions have not come as far.
    const isSeekingId = sendsEarly && !isDone && !hasReadAll && sentCount < MAX_ID_MATCHES
    const earlyCount = yield* sendEarlyRows(state, isSeekingId ? mergeOptions : null)
    sentCount += earlyCount
    if (remainingRows > 0) for (const places of likely) places.advance()
    if (remainingRows > 0 && likely.some(({ isBusy }) => isBusy)) [isDone, hasReadAll] = [false, false]
    if (isDone) {
      runs.stopWaiting()
      for (const places of likely) places.close()
    }
    if (isDone || earlyCount > 0 || nowMs >= progressSentAtMs + progressIntervalMs) {
      progressSentAtMs = nowMs
      // An oldest-first scan that stops at its limit does not get as far as the held records.
      if (isDone && ((remainingRows > 0 && !state.budget?.isSpent) || isNewestFirst(input)))
        await heldWatch.whenChecked()
      else if (input.from.type === 'live') heldWatch.follow(runs.cursors.map(({ reader }) => reader))
      yield* sendEarlyRows(state, null) // the event counts their offsets as read
      yield createProgressEvent(state, options, isDone)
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
 * Sends the rows of likely places. With `mergeOptions`, it also sends the rows that wait for other partitions. Returns their
 * number. No row of a likely place is left when it returns.
 */
function* sendEarlyRows(
  { runs, likely, earlyRows }: ScanState,
  mergeOptions: Omit<MergeOptions, 'maxRows'> | null,
): Generator<ScanEvent, number> {
  const rows =
    mergeOptions === null
      ? []
      : takeMergedRows(runs.cursors, {
          ...mergeOptions,
          maxRows: FIRST_SCREEN_ROWS,
          shouldWaitFor: () => false,
        })
  const take = () => {
    for (const { run } of runs.topics) rows.push(...run.aheadRows.splice(0, MAX_ROWS_PER_EVENT - rows.length))
    return rows.splice(0)
  }
  let count = 0
  for (let records = take(); records.length > 0; records = take()) {
    count += records.length
    earlyRows.add(records)
    for (const places of likely) places.noteHits(records)
    yield { type: 'records', records }
  }
  return count
}

function mergeOptionsFor({ input, clock }: ListOptions): Omit<MergeOptions, 'maxRows'> {
  const waitUntilMs = clock.monotonicMs() + MAX_BACKLOG_WAIT_MS
  return {
    direction: isNewestFirst(input) ? 'backward' : 'forward',
    shouldWaitFor:
      input.from.type === 'live'
        ? (cursor) => cursor.isReadingBacklog && clock.monotonicMs() < waitUntilMs
        : (cursor) => cursor.isAwaitedByMerge,
    isFiltered: input.filters.length > 0 || input.predicate !== '',
  }
}

function createProgressEvent(
  state: ScanState,
  { clock, countFetchedBytes, listBypassCaveats, input }: ListOptions,
  isLast = false,
): ScanEvent {
  // A live tail can continue from any event of a tail, and from the last one of a read of whole records.
  const hasMarks = input.from.type === 'live' || (isLast && input.readsWideValues !== true)
  const progress = measureScan(state.runs.topics, { earlyRowCount: state.earlyRows.count, hasMarks })
  const isDefault = ({ code }: Caveat) => code === 'default'
  return {
    ...progress,
    elapsedMs: Math.round(clock.monotonicMs() - state.startedAtMs),
    ...(countFetchedBytes && { fetchedBytes: countFetchedBytes() }),
    caveats: [
      ...progress.caveats.filter((caveat) => !isDefault(caveat)),
      ...state.heldWatch.caveats,
      ...progress.caveats.filter(isDefault),
      ...(listBypassCaveats?.() ?? []),
    ],
  }
}
