/** Finds batches of aborted transactions. */
import { type AbortedTransaction, AbortedTransactionFilter, splitBatches } from '../../protocol/index.ts'
import type { BatchSpan } from './ranges.ts'

/**
 * Returns the offset ranges of aborted batches in `records`, in order.
 * @param getAbortedTransactions Returns the aborted transactions that start before the given offset.
 */
export function findAbortedRanges(
  records: Buffer,
  getAbortedTransactions: (endOffset: number) => readonly AbortedTransaction[],
): BatchSpan[] {
  const batches = splitBatches(records, 'tolerant')
  const lastRecordOffset = batches.at(-1)?.lastOffset
  if (lastRecordOffset === undefined) return []
  const filter = new AbortedTransactionFilter(getAbortedTransactions(lastRecordOffset + 1))
  return batches
    .filter((batch) => filter.isAborted(records, batch))
    .map(({ baseOffset, lastOffset }) => ({ first: baseOffset, last: lastOffset }))
}
