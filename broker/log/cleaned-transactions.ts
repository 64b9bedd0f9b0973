import type { Int64 } from '../base/int64.ts'
import type { TransactionMarker } from '../wire/control-record.ts'
import type { BatchHeader } from '../wire/record-batch.ts'
import type { AbortedTransaction } from './transaction-index.ts'

/**
 * Tracks the transactions of a log while compaction reads its batches in order. It finds aborted records, and markers
 * whose transactions have no records left. Source: Kafka's CleanedTransactionMetadata.
 */
export class CleanedTransactions {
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

  /** @param transactions all aborted transactions with records in the batches that will be read. */
  constructor(transactions: readonly AbortedTransaction[]) {
    this.#upcomingTransactions = transactions.toSorted((a, b) => b.firstOffset - a.firstOffset)
  }

  /** Processes a data batch. Returns true when its transaction was aborted. */
  onDataBatch(header: BatchHeader): boolean {
    this.#openTransactionsUpTo(header.lastOffset)
    if (!header.isTransactional) return false
    const ongoingAborted = this.#abortedByProducer.get(header.producerId)
    if (ongoingAborted === undefined) {
      this.#producersWithCommittedRecords.add(header.producerId)
      return false
    }
    ongoingAborted.hasRecords = true
    return true
  }

  /**
   * Processes a control batch. Returns true if its transaction has no records left, so that the marker can be removed.
   */
  onMarker(header: BatchHeader, marker: TransactionMarker | null): boolean {
    this.#openTransactionsUpTo(header.lastOffset)
    // Without a marker, the batch is either empty (an earlier pass removed its record) or another kind of control
    // batch. Only an empty batch can be removed.
    if (marker === null) return header.recordCount === 0
    if (marker.isCommit) return !this.#producersWithCommittedRecords.delete(header.producerId)
    const ongoingAborted = this.#abortedByProducer.get(header.producerId)
    this.#abortedByProducer.delete(header.producerId)
    if (ongoingAborted?.hasRecords !== true) return true
    this.#retainedTransactions.push(ongoingAborted.transaction)
    return false
  }

  /** Returns the aborted transactions that ended since the last call and must stay in the transaction index. */
  takeRetained(): AbortedTransaction[] {
    const retainedTransactions = this.#retainedTransactions
    this.#retainedTransactions = []
    return retainedTransactions
  }

  #openTransactionsUpTo(offset: number): void {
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
