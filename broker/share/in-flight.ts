/**
 * The in-flight records of a share partition: all offsets from the first record that is neither acknowledged
 * nor archived, to the last acquired record. They are stored as ranges with the same state. This class does
 * not access the clock, the log or the network.
 *
 * Invariants: the ranges cover `startOffset` to `endOffset` without gaps or overlaps; at most one member has
 * acquired an offset; the delivery count never exceeds the limit; acknowledged and archived records are never
 * acquired again.
 *
 * A state change stays in the range's `pendingTransition` until the share coordinator has stored it, or until it is
 * rolled back. Source: KIP-932. Kafka stores the acquired batches, and splits a batch into single offsets if their
 * states differ. This class stores ranges instead, and merges adjacent ranges with the same state.
 */
import { assert } from '../base/assert.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import { type AcknowledgementBatch, acknowledgementsOf } from './acknowledgements.ts'
import { MAX_RANGES } from './limits.ts'
import {
  type AcquiredRange,
  addAcquired,
  type BatchSpan,
  canMerge,
  isAvailable,
  isFinal,
  newRange,
  type PendingTransition,
  type Range,
  type RecordState,
  sizeOf,
  stateOf,
  toStateBatch,
} from './ranges.ts'
import type { StateBatch } from './state-batches.ts'

/** A request to acquire records. */
export interface AcquireOptions {
  readonly memberId: string
  /**
   * Maximum number of records. Unless `isRecordLimitMode` is set, more records may be acquired, so that the last batch is
   * complete.
   */
  readonly maxRecords: number
  /** True for the `record_limit` acquire mode (KIP-1206). */
  readonly isRecordLimitMode: boolean
  /** Maximum number of records in an acquired range of the response. */
  readonly batchSize: number
  readonly lockUntilMs: number
  /** The offset ranges of the fetched batches, in order and without gaps. */
  readonly spans: readonly BatchSpan[]
}

/** Limits that can change at runtime. */
export interface InFlightLimits {
  readonly maxDeliveryCount: number
  readonly maxRecordLocks: number
}

/** A change to store. Call `commit` or `rollBack` with its id afterwards. */
export interface Transition {
  readonly id: number
  /** The states to store; may be empty. */
  readonly changes: readonly StateBatch[]
}

/** The in-flight records of one share partition. */
export class InFlight {
  #ranges: Range[] = []
  #startOffset: number
  #lastTransition = 0
  readonly #limits: () => InFlightLimits

  /**
   * @param storedBatches the stored states of the records at and after `startOffset`. Offsets without a state were
   * never delivered.
   */
  constructor(startOffset: number, storedBatches: readonly StateBatch[], limits: () => InFlightLimits) {
    this.#startOffset = startOffset
    this.#limits = limits
    let next = startOffset
    for (const batch of storedBatches) {
      const first = Math.max(batch.firstOffset, next)
      if (batch.lastOffset < first) continue
      if (first > next) this.#ranges.push(newRange(next, first - 1))
      this.#ranges.push({
        ...newRange(first, batch.lastOffset),
        state: stateOf(batch.deliveryState),
        deliveryCount: batch.deliveryCount,
      })
      next = batch.lastOffset + 1
    }
    this.#advanceStart()
  }

  /** The first offset that is not acknowledged or archived. */
  get startOffset(): number {
    return this.#startOffset
  }

  /** The last acquired offset, or `startOffset - 1`. */
  get endOffset(): number {
    return this.#ranges.at(-1)?.last ?? this.#startOffset - 1
  }

  /** All ranges, in order. */
  get ranges(): readonly Range[] {
    return this.#ranges
  }

  /** Number of acknowledged or archived offsets after `startOffset`, including pending changes. */
  get deliveryCompleteCount(): number {
    let count = 0
    for (const range of this.#ranges) {
      if (isFinal(range.pendingTransition?.state ?? range.state)) count += sizeOf(range)
    }
    return count
  }

  /** The offset of the next read, or null while no more records can be acquired. */
  nextFetchOffset(): number | null {
    const availableRange = this.#ranges.find(isAvailable)
    if (availableRange !== undefined) return availableRange.first
    return this.#canGrow ? this.endOffset + 1 : null
  }

  /** Acquires the available records in the fetched batches for the member. */
  acquire(options: AcquireOptions): AcquiredRange[] {
    const acquiredRanges: AcquiredRange[] = []
    let remainingCount = options.maxRecords
    for (const span of options.spans) {
      // The maximum number of in-flight records was reached, so later batches must wait.
      if (remainingCount <= 0 || span.first > this.endOffset + 1) break
      for (const piece of this.#availablePieces(Math.max(this.#startOffset, span.first), span.last)) {
        if (options.isRecordLimitMode && remainingCount <= 0) break
        const maxAfterFailures = limitAfterFailures(piece, sizeOf(span), this.#limits().maxDeliveryCount)
        // Records that have failed repeatedly are delivered on their own, so that a poison record does not make others
        // fail with it.
        if (maxAfterFailures !== null && acquiredRanges.length > 0)
          return this.#mergeAfterAcquire(acquiredRanges)
        const maxCount = Math.min(
          options.isRecordLimitMode ? remainingCount : Infinity,
          maxAfterFailures ?? Infinity,
        )
        const last = Math.min(piece.last, piece.first + maxCount - 1)
        const deliveryCount = piece.deliveryCount + 1
        const { memberId, lockUntilMs } = options
        this.#replace({
          ...newRange(piece.first, last),
          state: 'acquired',
          deliveryCount,
          memberId,
          lockUntilMs,
        })
        remainingCount -= last - piece.first + 1
        addAcquired(acquiredRanges, { first: piece.first, last, deliveryCount }, options.batchSize)
        if (maxAfterFailures !== null) return this.#mergeAfterAcquire(acquiredRanges)
      }
    }
    return this.#mergeAfterAcquire(acquiredRanges)
  }

  /**
   * Validates all acknowledgements of a member, then marks them as pending. Renewed locks take effect immediately.
   * @throws KafkaError INVALID_REQUEST, INVALID_RECORD_STATE.
   */
  acknowledge(memberId: string, batches: readonly AcknowledgementBatch[], renewUntilMs: number): Transition {
    const changes: { readonly range: Range; readonly state: RecordState | 'renewed' }[] = []
    for (const { first, last, type } of acknowledgementsOf(batches)) {
      if (last < this.#startOffset) continue
      for (const range of this.#acquiredPieces(Math.max(first, this.#startOffset), last, memberId)) {
        changes.push({ range, state: type === 'renew' ? 'renewed' : this.#stateAfter(type, range) })
      }
    }
    const id = this.#newTransition()
    for (const { range, state } of changes) {
      if (state === 'renewed') this.#replace({ ...range, lockUntilMs: renewUntilMs })
      else this.#replace({ ...range, pendingTransition: { transitionId: id, state } })
    }
    this.#merge()
    return this.#transitionOf(id)
  }

  /** Releases all records of a member that has left. As in Kafka, this counts as a delivery attempt. */
  release(memberId: string): Transition {
    const id = this.#newTransition()
    for (const range of this.#ranges.slice()) {
      if (range.memberId !== memberId || range.pendingTransition !== null) continue
      const state = this.#availableOrArchived(range.deliveryCount)
      this.#replace({ ...range, pendingTransition: { transitionId: id, state } })
    }
    this.#merge()
    return this.#transitionOf(id)
  }

  /** Applies a stored change. */
  commit(id: number): void {
    this.#finish(id, (range, transition) => ({
      ...newRange(range.first, range.last),
      state: transition.state,
      deliveryCount: range.deliveryCount,
    }))
    this.#advanceStart()
  }

  /** Reverts a change that could not be stored. The records remain acquired by the same member. */
  rollBack(id: number): void {
    this.#finish(id, (range) => ({ ...range, pendingTransition: null }))
    this.#merge()
  }

  /** Releases records with expired locks. @returns the states to store. */
  expireLocks(nowMs: number): StateBatch[] {
    const changes: StateBatch[] = []
    for (const range of this.#ranges.slice()) {
      if (range.state !== 'acquired' || range.pendingTransition !== null || range.lockUntilMs > nowMs)
        continue
      const state = this.#availableOrArchived(range.deliveryCount)
      const releasedRange = {
        ...newRange(range.first, range.last),
        state,
        deliveryCount: range.deliveryCount,
      }
      this.#replace(releasedRange)
      changes.push(toStateBatch(releasedRange))
    }
    this.#advanceStart()
    return changes
  }

  /** Time when the next lock expires; null without locks. */
  nextLockExpiryMs(): number | null {
    let earliestMs: number | null = null
    for (const range of this.#ranges) {
      if (range.state !== 'acquired' || range.pendingTransition !== null) continue
      if (earliestMs === null || range.lockUntilMs < earliestMs) earliestMs = range.lockUntilMs
    }
    return earliestMs
  }

  /** Archives the records of aborted transactions. */
  archive(first: number, last: number): void {
    for (const range of this.#pieces(first, last)) {
      if (isFinal(range.state) || range.pendingTransition !== null) continue
      this.#replace({
        ...newRange(range.first, range.last),
        state: 'archived',
        deliveryCount: range.deliveryCount,
      })
    }
    this.#advanceStart()
  }

  /** Removes the offsets before a new log start offset, even if they are acquired. */
  advanceTo(logStartOffset: number): void {
    if (logStartOffset <= this.#startOffset) return
    this.#ranges = this.#ranges.flatMap((range) => {
      if (range.last < logStartOffset) return []
      return range.first < logStartOffset ? [{ ...range, first: logStartOffset }] : [range]
    })
    this.#startOffset = logStartOffset
    this.#advanceStart()
  }

  get #canGrow(): boolean {
    if (this.#ranges.length >= MAX_RANGES) return false
    return this.endOffset - this.#startOffset + 1 < this.#limits().maxRecordLocks
  }

  #newTransition(): number {
    this.#lastTransition += 1
    return this.#lastTransition
  }

  #mergeAfterAcquire(acquiredRanges: AcquiredRange[]): AcquiredRange[] {
    this.#merge()
    return acquiredRanges
  }

  #stateAfter(type: 'gap' | 'accept' | 'release' | 'reject', range: Range): RecordState {
    if (type === 'accept') return 'acknowledged'
    return type === 'release' ? this.#availableOrArchived(range.deliveryCount) : 'archived'
  }

  #availableOrArchived(deliveryCount: number): RecordState {
    return deliveryCount >= this.#limits().maxDeliveryCount ? 'archived' : 'available'
  }

  /**
   * Returns the ranges, clipped to `first` and `last`. @throws KafkaError if the member has not acquired all
   * of them.
   */
  #acquiredPieces(first: number, last: number, memberId: string): readonly Range[] {
    if (first > this.endOffset) {
      throw new KafkaError(
        'INVALID_REQUEST',
        'Batch record not found. The first offset in request is past acquired records.',
      )
    }
    if (last > this.endOffset) {
      throw new KafkaError(
        'INVALID_REQUEST',
        'Batch record not found. The last offset in request is past acquired records.',
      )
    }
    const pieces = this.#pieces(first, last)
    for (const range of pieces) {
      if (range.state !== 'acquired' || range.pendingTransition !== null) {
        throw new KafkaError('INVALID_RECORD_STATE', 'The record is not acquired.')
      }
      if (range.memberId !== memberId) {
        throw new KafkaError('INVALID_RECORD_STATE', 'Member is not the owner of offset')
      }
    }
    return pieces
  }

  /** Returns the ranges, clipped to `first` and `last`. */
  #pieces(first: number, last: number): Range[] {
    const pieces: Range[] = []
    for (let index = this.#indexOf(first); index < this.#ranges.length; index += 1) {
      const range = this.#ranges[index]
      if (range === undefined || range.first > last) break
      if (range.last < first) continue
      pieces.push({ ...range, first: Math.max(range.first, first), last: Math.min(range.last, last) })
    }
    return pieces
  }

  /** Returns the parts that can be acquired: available ranges, and offsets after the last range. */
  #availablePieces(first: number, last: number): Range[] {
    const availableRanges = this.#pieces(first, last).filter(isAvailable)
    const next = this.endOffset + 1
    if (last >= next && this.#canGrow) availableRanges.push(newRange(Math.max(first, next), last))
    return availableRanges
  }

  #transitionOf(id: number): Transition {
    const changes: StateBatch[] = []
    for (const range of this.#ranges) {
      if (range.pendingTransition?.transitionId !== id) continue
      changes.push(toStateBatch({ ...range, state: range.pendingTransition.state }))
    }
    return { id, changes }
  }

  #finish(id: number, change: (range: Range, pending: PendingTransition) => Range): void {
    this.#ranges = this.#ranges.map((range) =>
      range.pendingTransition?.transitionId === id ? change(range, range.pendingTransition) : range,
    )
  }

  /** Inserts a range, replacing the parts of existing ranges that it overlaps. */
  #replace(range: Range): void {
    assert(range.first <= range.last, 'a range has offsets')
    assert(range.first <= this.endOffset + 1, 'ranges leave no gap')
    assert((range.state === 'acquired') === (range.memberId !== null), 'an acquired range has a member')
    const firstIndex = this.#indexOf(range.first)
    const newRanges: Range[] = []
    let endIndex = firstIndex
    for (; endIndex < this.#ranges.length; endIndex += 1) {
      const existing = this.#ranges[endIndex]
      if (existing === undefined || existing.first > range.last) break
      if (existing.first < range.first) newRanges.push({ ...existing, last: range.first - 1 })
    }
    newRanges.push(range)
    const lastOverlap = this.#ranges[endIndex - 1]
    if (endIndex > firstIndex && lastOverlap !== undefined && lastOverlap.last > range.last) {
      newRanges.push({ ...lastOverlap, first: range.last + 1 })
    }
    this.#ranges.splice(firstIndex, endIndex - firstIndex, ...newRanges)
  }

  /** Index of the range that contains `offset`, or of the next range. */
  #indexOf(offset: number): number {
    let low = 0
    let high = this.#ranges.length
    while (low < high) {
      const middle = (low + high) >>> 1
      if ((this.#ranges[middle]?.last ?? 0) < offset) low = middle + 1
      else high = middle
    }
    return low
  }

  /** Advances `startOffset` past ranges that are acknowledged or archived. */
  #advanceStart(): void {
    let completeCount = 0
    for (const range of this.#ranges) {
      if (!isFinal(range.state)) break
      completeCount += 1
    }
    const lastComplete = this.#ranges[completeCount - 1]
    if (lastComplete !== undefined) {
      this.#startOffset = lastComplete.last + 1
      this.#ranges.splice(0, completeCount)
    }
    this.#merge()
  }

  #merge(): void {
    const mergedRanges: Range[] = []
    for (const range of this.#ranges) {
      const previous = mergedRanges.at(-1)
      if (previous !== undefined && canMerge(previous, range)) {
        assert(previous.last + 1 === range.first, 'ranges have no gaps')
        mergedRanges[mergedRanges.length - 1] = { ...previous, last: range.last }
      } else mergedRanges.push(range)
    }
    this.#ranges = mergedRanges
    assert(
      (mergedRanges[0]?.first ?? this.#startOffset) === this.#startOffset,
      'the first range begins at the start offset',
    )
  }
}

/**
 * Maximum number of records that are delivered together after repeated failures. It is halved with each
 * delivery, and is 1 for the last delivery. Null if there were no repeated failures. Source: SharePartition,
 * throttleRecordsDeliveryLimit.
 */
function limitAfterFailures(piece: Range, batchSize: number, maxDeliveryCount: number): number | null {
  const throttleThreshold = Math.max(2, Math.ceil(maxDeliveryCount / 2))
  const { deliveryCount } = piece
  if (maxDeliveryCount > 2 && deliveryCount === maxDeliveryCount - 1) return 1
  if (deliveryCount < throttleThreshold) return null
  return Math.max(1, Math.floor(batchSize / 2 ** (deliveryCount - throttleThreshold + 1)))
}
