import type { Int64 } from '../base/int64.ts'
import type { TransactionMarker } from '../wire/control-record.ts'
import type { BatchHeader } from '../wire/record-batch.ts'
import type { AbortedTransaction } from './transaction-index.ts'

/**
 * Tracks the transactions of a log while compaction reads its batches in order. It finds aborted records, and markers
 * whose transactions have no records left. Source: Kafka's CleanedTransactionMetadata.
 */
export class CleanedTransactions {
  /** Ordered by first offset, descending: the last element is the next transaction. */
  readonly #notStarted: AbortedTransaction[]
  readonly #abortedByProducer = new Map<
    Int64,
    { readonly transaction: AbortedTransaction; hasRecords: boolean }
  >()
  readonly #committedProducers = new Set<Int64>()
  #retained: AbortedTransaction[] = []

  /** @param transactions all aborted transactions with records in the batches that will be read. */
  constructor(transactions: readonly AbortedTransaction[]) {
    this.#notStarted = transactions.toSorted((a, b) => b.firstOffset - a.firstOffset)
  }

  /** Processes a data batch. Returns true when its transaction was aborted. */
  onRecords(header: BatchHeader): boolean {
    this.#openTransactionsUpTo(header.lastOffset)
    if (!header.isTransactional) return false
    const entry = this.#abortedByProducer.get(header.producerId)
    if (entry === undefined) {
      this.#committedProducers.add(header.producerId)
      return false
    }
    entry.hasRecords = true
    return true
  }

  /** Processes a control batch. Returns true when its transaction has no records left. */
  onMarker(header: BatchHeader, marker: TransactionMarker | null): boolean {
    this.#openTransactionsUpTo(header.lastOffset)
    // An earlier pass has removed the only record of the batch, or the record is not a transaction marker.
    if (marker === null) return header.recordCount === 0
    if (marker.isCommit) return !this.#committedProducers.delete(header.producerId)
    const entry = this.#abortedByProducer.get(header.producerId)
    this.#abortedByProducer.delete(header.producerId)
    if (entry?.hasRecords !== true) return true
    this.#retained.push(entry.transaction)
    return false
  }

  /** Returns the aborted transactions that ended since the last call and must stay in the transaction index. */
  takeRetained(): AbortedTransaction[] {
    const retained = this.#retained
    this.#retained = []
    return retained
  }

  #openTransactionsUpTo(offset: number): void {
    for (let next = this.#notStarted.at(-1); next !== undefined; next = this.#notStarted.at(-1)) {
      if (next.firstOffset > offset) return
      this.#notStarted.pop()
      if (!this.#abortedByProducer.has(next.producerId)) {
        this.#abortedByProducer.set(next.producerId, { transaction: next, hasRecords: false })
      }
    }
  }
}
