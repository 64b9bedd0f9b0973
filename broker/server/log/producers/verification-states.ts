import { BoundedCache } from '../../../base/index.ts'
import type { BatchHeader, Int64 } from '../../../protocol/index.ts'

/**
 * Transaction verification (KIP-890): before the leader appends a transaction's first batch, it asks the transaction
 * coordinator whether the partition belongs to the transaction. Each verification has a token, called a guard. The
 * guard becomes invalid when a batch or a marker of the producer is written. A late response from the coordinator
 * therefore cannot reopen an ended transaction. The state exists only in memory. Source: Kafka's
 * VerificationStateEntry.
 */

/**
 * Maximum number of pending verifications per partition. If this limit is exceeded, the oldest verification is evicted,
 * and its producer must start another verification.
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
   * Whether the producer epoch is bumped with every transaction (transaction version 2). The first sequence number of
   * each transaction is then 0.
   */
  readonly bumpsEpoch: boolean
  readonly startedAtMs: number
  epoch: number
  lowestSequence: number
}

/** The pending transaction verifications of one partition. */
export class VerificationStates {
  readonly #verifications = new BoundedCache<Int64, Verification>(MAX_VERIFICATIONS)

  /**
   * Starts a verification and returns its guard. If the producer already has a pending verification, returns the
   * existing guard.
   */
  begin(
    batch: UnverifiedBatch,
    options: { readonly bumpsEpoch: boolean; readonly nowMs: number },
  ): VerificationGuard {
    const { producerId, producerEpoch, baseSequence } = batch
    const pendingVerification = this.#verifications.get(producerId)
    if (pendingVerification !== undefined) {
      if (producerEpoch > pendingVerification.epoch) {
        pendingVerification.epoch = producerEpoch
        pendingVerification.lowestSequence = baseSequence
      } else if (producerEpoch === pendingVerification.epoch) {
        pendingVerification.lowestSequence = Math.min(pendingVerification.lowestSequence, baseSequence)
      }
      return pendingVerification.guard
    }
    const guard = { producerId }
    this.#verifications.set(producerId, {
      guard,
      bumpsEpoch: options.bumpsEpoch,
      startedAtMs: options.nowMs,
      epoch: producerEpoch,
      lowestSequence: baseSequence,
    })
    return guard
  }

  isValid(guard: VerificationGuard): boolean {
    return this.#verifications.get(guard.producerId)?.guard === guard
  }

  /**
   * Returns the base sequence that the pending verification requires for `batch`, or null if it adds no requirement.
   * This prevents reordering: when a batch was rejected with a retriable error, later batches are rejected until the
   * retry of that batch succeeds. `isKnownProducer` is true if the partition contains batches from the producer.
   */
  requiredSequence(batch: UnverifiedBatch, isKnownProducer: boolean): number | null {
    const verification = this.#verifications.get(batch.producerId)
    if (verification === undefined) return null
    if (verification.bumpsEpoch && !isKnownProducer) return 0
    return batch.baseSequence > verification.lowestSequence ? verification.lowestSequence : null
  }

  /** Removes the producer's verification after a transactional batch or a marker was written. */
  removeAfterAppend(header: BatchHeader): void {
    if (!header.isTransactional) return
    const verification = this.#verifications.get(header.producerId)
    if (verification === undefined) return
    // With epoch bumps, the previous transaction's marker already carries the next transaction's epoch. That marker
    // must not cancel the verification of that next transaction.
    const isForNextTransaction = verification.bumpsEpoch && verification.epoch === header.producerEpoch
    if (header.isControl && isForNextTransaction) return
    this.#verifications.delete(header.producerId)
  }

  /** Removes verifications that began before `nowMs - expirationMs`. */
  expire(nowMs: number, expirationMs: number): void {
    for (const [producerId, { startedAtMs }] of this.#verifications) {
      if (nowMs - startedAtMs >= expirationMs) this.#verifications.delete(producerId)
    }
  }
}
