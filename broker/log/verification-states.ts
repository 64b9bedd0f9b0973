import type { Int64 } from '../base/int64.ts'
import type { BatchHeader } from '../wire/record-batch.ts'

/**
 * Transaction verification (KIP-890): before the leader appends a transaction's first batch, it asks the transaction
 * coordinator whether the partition belongs to the transaction. Each verification has a guard (a token) that is valid
 * until a batch or a marker of the producer is written, so a late response cannot reopen an ended transaction. The
 * state exists only in memory. Source: Kafka's VerificationStateEntry.
 */

/**
 * Maximum number of pending verifications per partition. Above this number, the oldest verification is
 * removed, and the producer must start another verification.
 */
export const MAX_VERIFICATIONS = 10_000

/** Identifies one verification. Guards are compared by identity. */
export interface VerificationGuard {
  readonly producerId: Int64
}

/** The fields of a batch that the verification depends on. */
export type UnverifiedBatch = Pick<BatchHeader, 'producerId' | 'producerEpoch' | 'baseSequence'>

interface Verification {
  readonly guard: VerificationGuard
  /**
   * Whether the client increases the producer epoch with every transaction. The first sequence number of each
   * transaction is then 0.
   */
  readonly increasesEpoch: boolean
  readonly startedMs: number
  epoch: number
  lowestSequence: number
}

/** The pending transaction verifications of one partition. */
export class VerificationStates {
  readonly #verifications = new Map<Int64, Verification>()

  /** Starts a verification, or returns the pending one of the producer. */
  begin(
    batch: UnverifiedBatch,
    options: { readonly increasesEpoch: boolean; readonly nowMs: number },
  ): VerificationGuard {
    const { producerId, producerEpoch, baseSequence } = batch
    const existing = this.#verifications.get(producerId)
    if (existing !== undefined) {
      if (producerEpoch > existing.epoch) {
        existing.epoch = producerEpoch
        existing.lowestSequence = baseSequence
      } else if (producerEpoch === existing.epoch) {
        existing.lowestSequence = Math.min(existing.lowestSequence, baseSequence)
      }
      return existing.guard
    }
    if (this.#verifications.size >= MAX_VERIFICATIONS) {
      for (const oldestId of this.#verifications.keys()) {
        this.#verifications.delete(oldestId)
        break
      }
    }
    const guard = { producerId }
    this.#verifications.set(producerId, {
      guard,
      increasesEpoch: options.increasesEpoch,
      startedMs: options.nowMs,
      epoch: producerEpoch,
      lowestSequence: baseSequence,
    })
    return guard
  }

  isValid(guard: VerificationGuard): boolean {
    return this.#verifications.get(guard.producerId)?.guard === guard
  }

  /**
   * Returns the required first sequence number, or null if any number is allowed. This prevents reordering: when a
   * batch was rejected with a retriable error, later batches must wait for it. `isKnown` is true if the partition has
   * batches of the producer.
   */
  requiredSequence(batch: UnverifiedBatch, isKnown: boolean): number | null {
    const verification = this.#verifications.get(batch.producerId)
    if (verification === undefined) return null
    if (verification.increasesEpoch && !isKnown) return 0
    return batch.baseSequence > verification.lowestSequence ? verification.lowestSequence : null
  }

  /** Removes the verification when a batch or marker of the producer was written. */
  removeFor(header: BatchHeader): void {
    if (!header.isTransactional) return
    const verification = this.#verifications.get(header.producerId)
    if (verification === undefined) return
    // With epoch bumps, the previous transaction's marker already carries the next transaction's epoch. It must not
    // cancel the verification of that next transaction.
    const isForNextTransaction = verification.increasesEpoch && verification.epoch === header.producerEpoch
    if (header.isControl && isForNextTransaction) return
    this.#verifications.delete(header.producerId)
  }

  /** Removes verifications that began before `nowMs - expirationMs`. */
  expire(nowMs: number, expirationMs: number): void {
    for (const [producerId, { startedMs }] of this.#verifications) {
      if (nowMs - startedMs >= expirationMs) this.#verifications.delete(producerId)
    }
  }
}
