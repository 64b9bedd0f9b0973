import { decodeMarker } from './control-record.ts'
import type { BatchHeader } from './record-batch.ts'
import type { Int64 } from './values/int64.ts'

/** An aborted transaction in one partition. It extends from `firstOffset` to the producer's next abort marker. */
export interface AbortedTransaction {
  readonly producerId: Int64
  readonly firstOffset: number
}

/**
 * Finds the batches of aborted transactions in a partition. The caller passes all batches in log order,
 * including control batches, because an abort marker ends the transaction of the producer. Source: KIP-98,
 * "Aborted transactions".
 */
export class AbortedTransactionFilter {
  /**
   * The aborted transactions, ordered by first offset. Those from `#nextIndex` onward start after the current batch.
   */
  readonly #transactions: readonly AbortedTransaction[]
  readonly #abortedProducerIds = new Set<Int64>()
  #nextIndex = 0

  constructor(transactions: readonly AbortedTransaction[]) {
    this.#transactions = transactions.toSorted((a, b) => a.firstOffset - b.firstOffset)
  }

  /**
   * Returns true if the batch contains records of an aborted transaction.
   * @throws KafkaError CORRUPT_MESSAGE for a malformed marker.
   */
  isAborted(records: Buffer, batch: BatchHeader): boolean {
    for (; this.#nextIndex < this.#transactions.length; this.#nextIndex += 1) {
      const transaction = this.#transactions[this.#nextIndex]
      if (transaction === undefined || transaction.firstOffset > batch.lastOffset) break
      this.#abortedProducerIds.add(transaction.producerId)
    }
    if (this.#abortedProducerIds.size === 0) return false
    if (!batch.isControl) return batch.isTransactional && this.#abortedProducerIds.has(batch.producerId)
    if (decodeMarker(records, batch)?.isCommit === false) this.#abortedProducerIds.delete(batch.producerId)
    return false
  }
}
