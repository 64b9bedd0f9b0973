import type { BatchHeader, Int64, TransactionMarker } from '../../../protocol/index.ts'
import type { AbortedTransaction } from '../segments/transaction-index.ts'

/**
 * Tracks the transactions of a log while compaction reads its batches in order. It detects records of aborted
 * transactions. It also detects markers whose transactions have no remaining records. Source: Kafka's
 * CleanedTransactionMetadata.
 */
export class CleanerTransactionTracker {
  /**
   * The aborted transactions that compaction has not reached yet, in descending order of first offset. The last element
   * is the next transaction.
   */
  readonly #upcomingTransactions: AbortedTransaction[]
  readonly #abortedByProducer = new Map<
    Int64,
    { readonly transaction: AbortedTransaction; hasRecords: boolean }
  >()
  readonly #producersWithCommittedRecords = new Set<Int64>()
  #retainedTransactions: AbortedTransaction[] = []

  /** @param transactions All aborted transactions that overlap the offset range to compact. */
  constructor(transactions: readonly AbortedTransaction[]) {
    this.#upcomingTransactions = transactions.toSorted((a, b) => b.firstOffset - a.firstOffset)
  }

  /** Processes a data batch. Returns true when its transaction was aborted. */
  trackBatchAndCheckAborted(header: BatchHeader): boolean {
    this.#trackAbortedTransactionsUpTo(header.lastOffset)
    if (!header.isTransactional) return false
    const ongoingAbortedTransaction = this.#abortedByProducer.get(header.producerId)
    if (ongoingAbortedTransaction === undefined) {
      this.#producersWithCommittedRecords.add(header.producerId)
      return false
    }
    ongoingAbortedTransaction.hasRecords = true
    return true
  }

  /**
   * Processes a control batch. Returns true if its transaction has no records left, so that the marker can be removed.
   */
  trackMarkerAndCheckRemovable(header: BatchHeader, marker: TransactionMarker | null): boolean {
    this.#trackAbortedTransactionsUpTo(header.lastOffset)
    // `marker` is null if the control record is not a transaction marker, or if an earlier compaction emptied the
    // batch. Only an empty batch can be removed.
    if (marker === null) return header.recordCount === 0
    if (marker.isCommit) return !this.#producersWithCommittedRecords.delete(header.producerId)
    const ongoingAbortedTransaction = this.#abortedByProducer.get(header.producerId)
    this.#abortedByProducer.delete(header.producerId)
    if (ongoingAbortedTransaction?.hasRecords !== true) return true
    this.#retainedTransactions.push(ongoingAbortedTransaction.transaction)
    return false
  }

  /** Returns the aborted transactions that ended since the last call and must stay in the transaction index. */
  takeRetainedTransactions(): AbortedTransaction[] {
    const retainedTransactions = this.#retainedTransactions
    this.#retainedTransactions = []
    return retainedTransactions
  }

  #trackAbortedTransactionsUpTo(offset: number): void {
    for (
      let nextTransaction = this.#upcomingTransactions.at(-1);
      nextTransaction !== undefined;
      nextTransaction = this.#upcomingTransactions.at(-1)
    ) {
      if (nextTransaction.firstOffset > offset) return
      this.#upcomingTransactions.pop()
      if (!this.#abortedByProducer.has(nextTransaction.producerId)) {
        this.#abortedByProducer.set(nextTransaction.producerId, {
          transaction: nextTransaction,
          hasRecords: false,
        })
      }
    }
  }
}
