/** Tells the kinds of scans apart, and sizes the buffers of their partitions. */
import type { ScanInput } from '#contract/kafka/messages'
import { FIRST_BUDGET_WINDOW_OFFSETS } from './scan-budget.ts'
import type { CursorOptions } from './scan-cursor.ts'

/** Maximum total memory of the buffered rows of all partitions. */
const MAX_BUFFERED_BYTES = 64 * 1024 * 1024

/** Maximum total number of buffered rows of all partitions. */
export const MAX_BUFFERED_ROWS = 100_000

/**
 * The capacity of a partition's buffer is (row limit / partition count) times this factor, but at least
 * `MIN_PARTITION_BUFFER_ROWS` rows.
 */
const PARTITION_BUFFER_FACTOR = 4
const MIN_PARTITION_BUFFER_ROWS = 16

/**
 * A newest-first scan reads backward in windows of offsets. The first window includes this many extra offsets, so that
 * one window is usually enough.
 */
const FIRST_WINDOW_EXTRA_OFFSETS = 10

/** A bulk read buffers fetched bytes and few rows, which are then still in the processor's cache when they are sent. */
const BULK_BUFFER_ROWS = 256
/** Limits the memory of a bulk read, because each partition can buffer two fetches. */
export const MAX_BULK_PARTITIONS = 32

/** An unfiltered read of up to this many rows is a page. */
const MAX_PAGE_ROWS = 5_000

type Kind = Pick<ScanInput, 'from' | 'filters' | 'predicate' | 'limit' | 'ranges'>

/** Returns true for a search, or a read of more than a page. A page rather shows at once which partitions it lacks. */
export function isLongScan({ from, filters, predicate, limit, ranges }: Kind): boolean {
  const isSearch = filters.length > 0 || predicate !== '' || ranges?.[0]?.isTail === true
  return from.type !== 'live' && (isSearch || limit > MAX_PAGE_ROWS)
}

/** Returns true for a few records without a filter. */
export function isPage(input: Kind): boolean {
  return input.from.type !== 'live' && !isLongScan(input)
}

/** Returns true if the scan can read many records without a row: a search, or a long read that looks for late records. */
export function dropsRecords(input: Kind & Pick<ScanInput, 'to'>): boolean {
  const { filters, predicate, to } = input
  return filters.length > 0 || predicate.trim() !== '' || (to.type === 'timestamp' && isLongScan(input))
}

/** Returns true for a look at some records, such as that for a hint, which any partitions can serve. */
export function isSample({
  ignoresTransactions,
  readLimit,
}: Pick<ScanInput, 'ignoresTransactions' | 'readLimit'>): boolean {
  return ignoresTransactions === true && readLimit !== null
}

/** Returns true if the scan leaves the search for late records to `scanTailLast`. */
export function defersTail({
  to,
  readsTailLast,
  readLimit,
}: Pick<ScanInput, 'to' | 'readsTailLast' | 'readLimit'>): boolean {
  return (
    to.type === 'timestamp' && to.readsToLogEnd !== true && (readsTailLast === true || readLimit !== null)
  )
}

/** Returns true if the scan reads backward. A live tail always reads forward and ignores `order`. */
export function isNewestFirst({ from, order }: Pick<ScanInput, 'from' | 'order'>): boolean {
  return order === 'newest' && from.type !== 'live'
}

/** Any one of several topics can have all rows of a page, so its buffers may grow to those of the topic alone. */
export function cursorOptionsFor(
  input: ScanInput,
  partitionCounts: { readonly topic: number; readonly all: number },
  isBulk: boolean,
): CursorOptions {
  const rowCount = Math.min(input.limit, MAX_BUFFERED_ROWS)
  const partitionCount = Math.max(1, partitionCounts.all)
  const rowsPerPartition = Math.ceil(rowCount / partitionCount)
  const topicRows = Math.ceil(Math.min(rowCount, MAX_PAGE_ROWS) / Math.max(1, partitionCounts.topic))
  const bufferRows =
    Math.max(rowsPerPartition, isNewestFirst(input) ? topicRows : 0) * PARTITION_BUFFER_FACTOR
  return {
    direction: isNewestFirst(input) ? 'backward' : 'forward',
    bufferLimit: {
      rows: isBulk
        ? BULK_BUFFER_ROWS
        : Math.max(MIN_PARTITION_BUFFER_ROWS, Math.min(input.limit, bufferRows)),
      bytes: Math.floor(MAX_BUFFERED_BYTES / partitionCount),
    },
    fetchesAhead: isBulk,
    isStopped: input.likelyFirst?.isBrief === true,
    windowSize:
      input.budget || input.likelyFirst
        ? FIRST_BUDGET_WINDOW_OFFSETS
        : rowsPerPartition + FIRST_WINDOW_EXTRA_OFFSETS,
  }
}
