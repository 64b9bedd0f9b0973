/**
 * The in-flight records of a share partition: all offsets from the first record that is neither acknowledged
 * nor archived, to the last acquired record. They are stored as offset ranges, and all records in a range have the same
 * state. This class does not access the clock, the log or the network.
 *
 * Invariants: the ranges cover `startOffset` to `endOffset` without gaps or overlaps; each offset is acquired by at
 * most one member at a time; the delivery count never exceeds the limit; acknowledged and archived records are never
 * acquired again.
 *
 * A state change stays in the range's `pendingTransition` until the caller commits the change or rolls it back. The
 * caller commits after the share coordinator has stored the change. Source: KIP-932. Kafka stores the acquired batches,
 * and splits a batch into single offsets if their states differ. This class stores ranges instead, and merges adjacent
 * ranges with the same state.
 */

import { assert } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import { type AcknowledgementBatch, toAcknowledgementRanges } from './acknowledgements.ts'
import { Deliveries, planFirstDeliveries, selectRedelivery } from './deliveries.ts'
import { MAX_IN_FLIGHT_RANGES } from './limits.ts'
import {
  type AcquiredRange,
  type BatchSpan,
  canMerge,
  type FailedRange,
  type InFlightRange,
  isAvailable,
  isFinal,
  newRange,
  offsetCount,
  type PendingTransition,
  type RecordState,
  recordStateFromId,
  toStateBatch,
} from './ranges.ts'
import type { StateBatch } from './state-batches.ts'

/** A request to acquire records. */
export interface AcquireOptions {
  readonly memberId: string
  /**
   * Maximum number of records to acquire. Unless `isRecordLimitMode` is set, more records may be acquired, so that the
   * last batch is complete.
   */
  readonly maxRecords: number
  /** True for the `record_limit` acquire mode (KIP-1206). */
  readonly isRecordLimitMode: boolean
  /**
   * Preferred number of records per acquired range in the response. A range that has reached this size is not extended.
   */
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

/** A state change that the share coordinator must store. Call `commit` or `rollBack` with its id afterwards. */
export interface Transition {
  readonly id: number
  /** The states to store; may be empty. */
  readonly changes: readonly StateBatch[]
  readonly failures: readonly FailedRange[]
}

/** The in-flight records of one share partition. */
export class InFlightRecords {
  #ranges: InFlightRange[] = []
  readonly #deliveries = new Deliveries()
  #startOffset: number
  #lastTransitionId = 0
  readonly #limits: () => InFlightLimits

  /**
   * @param storedBatches the stored states of the records at and after `startOffset`. Offsets without a state were
   * never delivered.
   */
  constructor(startOffset: number, storedBatches: readonly StateBatch[], limits: () => InFlightLimits) {
    this.#startOffset = startOffset
    this.#limits = limits
    let nextOffset = startOffset
    for (const batch of storedBatches) {
      const first = Math.max(batch.firstOffset, nextOffset)
      if (batch.lastOffset < first) continue
      if (first > nextOffset) this.#ranges.push(newRange(nextOffset, first - 1))
      this.#ranges.push({
        ...newRange(first, batch.lastOffset),
        state: recordStateFromId(batch.deliveryState),
        deliveryCount: batch.deliveryCount,
      })
      this.#deliveries.add({ first, last: batch.lastOffset })
      nextOffset = batch.lastOffset + 1
    }
    this.#advanceStartOffset()
  }

  /** The first offset that is not acknowledged or archived. */
  get startOffset(): number {
    return this.#startOffset
  }

  /** The last in-flight offset, or `startOffset - 1` if no records are in flight. */
  get endOffset(): number {
    return this.#ranges.at(-1)?.last ?? this.#startOffset - 1
  }

  /** All ranges, in order. */
  get ranges(): readonly InFlightRange[] {
    return this.#ranges
  }

  /** Number of acknowledged or archived offsets after `startOffset`, including pending changes. */
  get deliveryCompleteCount(): number {
    let count = 0
    for (const range of this.#ranges) {
      if (isFinal(range.pendingTransition?.state ?? range.state)) count += offsetCount(range)
    }
    return count
  }

  /** The offset at which the next log read starts, or null while no more records can be acquired. */
  nextFetchOffset(): number | null {
    const availableRange = this.#ranges.find(isAvailable)
    if (availableRange !== undefined) return availableRange.first
    return this.#canAddRecords ? this.endOffset + 1 : null
  }

  /** Acquires the available records in the fetched batches for the member. */
  acquire(options: AcquireOptions): AcquiredRange[] {
    const freeLockCount = this.#limits().maxRecordLocks - (this.endOffset - this.#startOffset + 1)
    const lastFetchedOffset = options.spans.at(-1)?.last ?? -1
    const lastOffset = this.#canAddRecords ? lastFetchedOffset : Math.min(lastFetchedOffset, this.endOffset)
    let remainingCount = freeLockCount > 0 ? Math.min(options.maxRecords, freeLockCount) : options.maxRecords
    const acquiredRanges: AcquiredRange[] = []
    let first = Math.max(this.#startOffset, options.spans[0]?.first ?? 0)
    while (remainingCount > 0 && first <= Math.min(lastOffset, this.endOffset + 1)) {
      const delivery = this.#deliveries.findFrom(first)
      const isRedelivery = delivery !== undefined && delivery.first <= first
      const last = Math.min(lastOffset, isRedelivery ? delivery.last : (delivery?.first ?? Infinity) - 1)
      const selection = isRedelivery
        ? selectRedelivery(this.#rangesBetween(first, last).filter(isAvailable), {
            delivery,
            maxCount: options.isRecordLimitMode ? remainingCount : Infinity,
            maxDeliveryCount: this.#limits().maxDeliveryCount,
          })
        : {
            ranges: this.#addDeliveries({ first, last }, { ...options, maxRecords: remainingCount }),
            isThrottled: false,
          }
      // Records that have failed repeatedly are delivered in a separate response, so that a poison record does not
      // cause other records to fail too.
      if (selection.isThrottled && acquiredRanges.length > 0) break
      const { memberId, lockUntilMs } = options
      for (const range of selection.ranges) {
        this.#replaceRange({
          ...newRange(range.first, range.last),
          ...range,
          state: 'acquired',
          memberId,
          lockUntilMs,
        })
        remainingCount -= offsetCount(range)
        acquiredRanges.push(range)
      }
      if (selection.isThrottled) break
      first = last + 1
    }
    this.#mergeAdjacentRanges()
    return acquiredRanges
  }

  /** Adds the first deliveries of records in `span`, and returns the records to acquire. */
  #addDeliveries(span: BatchSpan, options: AcquireOptions): AcquiredRange[] {
    const deliveries = planFirstDeliveries(span, options)
    for (const delivery of deliveries) {
      this.#deliveries.add(delivery)
      if (delivery.last > this.endOffset) this.#replaceRange(newRange(this.endOffset + 1, delivery.last))
    }
    const lastAllowedOffset = options.isRecordLimitMode ? span.first + options.maxRecords - 1 : Infinity
    return deliveries
      .flatMap(({ first, last }) =>
        this.#rangesBetween(first, Math.min(last, lastAllowedOffset)).filter(isAvailable),
      )
      .map(({ first, last, deliveryCount }) => ({ first, last, deliveryCount: deliveryCount + 1 }))
  }

  /**
   * Validates all acknowledgements of a member, then marks them as pending. Renewed locks take effect immediately.
   * @throws KafkaError INVALID_REQUEST, INVALID_RECORD_STATE.
   */
  acknowledge(
    memberId: string,
    batches: readonly AcknowledgementBatch[],
    renewedLockUntilMs: number,
  ): Transition {
    const changes: { readonly range: InFlightRange; readonly state: RecordState | 'renewed' }[] = []
    const failures: FailedRange[] = []
    for (const batch of batches.filter(({ lastOffset }) => lastOffset >= this.#startOffset)) {
      if (this.#ranges.length === 0) throw new KafkaError('INVALID_RECORD_STATE', 'No records are acquired.')
      if (batch.lastOffset > this.endOffset)
        throw new KafkaError('INVALID_REQUEST', 'The last offset is after the acquired records.')
      const previousChange = changes.at(-1)
      if (previousChange?.range.last === batch.firstOffset && previousChange.state !== 'renewed')
        throw new KafkaError('INVALID_RECORD_STATE', 'The record is acknowledged twice.')
      const typedRanges = toAcknowledgementRanges([batch]).flatMap(({ first, last, type }) =>
        this.#acquiredRangesBetween(first, last, memberId).map((range) => ({ range, type })),
      )
      for (const { range, type } of typedRanges) {
        const state = type === 'renew' ? 'renewed' : this.#stateAfterAcknowledgement(type, range)
        changes.push({ range, state })
        if (state === 'archived' && type !== 'gap') failures.push({ ...range, isRejected: type === 'reject' })
      }
    }
    const id = this.#nextTransitionId()
    for (const { range, state } of changes) {
      if (state === 'renewed') this.#replaceRange({ ...range, lockUntilMs: renewedLockUntilMs })
      else this.#replaceRange({ ...range, pendingTransition: { transitionId: id, state } })
    }
    this.#mergeAdjacentRanges()
    return this.#buildTransition(id, failures)
  }

  /** Releases all records of a member that has left the group. As in Kafka, this counts as a delivery attempt. */
  releaseMemberRecords(memberId: string): Transition {
    return this.#release((range) => range.memberId === memberId)
  }

  /** Starts to archive the records whose last lock has expired. Unlike `expireLocks`, it leaves time for dead letters. */
  expireLastLocks(nowMs: number): Transition {
    return this.#release(
      ({ state, lockUntilMs, deliveryCount }) =>
        state === 'acquired' &&
        lockUntilMs <= nowMs &&
        this.#availableOrArchived(deliveryCount) === 'archived',
    )
  }

  #release(isSelected: (range: InFlightRange) => boolean): Transition {
    const failures: FailedRange[] = []
    const id = this.#nextTransitionId()
    for (const range of this.#ranges.slice()) {
      if (!isSelected(range) || range.pendingTransition !== null) continue
      const state = this.#availableOrArchived(range.deliveryCount)
      if (state === 'archived') failures.push({ ...range, isRejected: false })
      this.#replaceRange({ ...range, pendingTransition: { transitionId: id, state } })
    }
    this.#mergeAdjacentRanges()
    return this.#buildTransition(id, failures)
  }

  /** Applies a pending change after the share coordinator has stored it. */
  commit(id: number): void {
    this.#finishTransition(id, (range, transition) => ({
      ...newRange(range.first, range.last),
      state: transition.state,
      deliveryCount: range.deliveryCount,
    }))
    this.#advanceStartOffset()
  }

  /** Reverts a change that could not be stored. The records remain acquired by the same member. */
  rollBack(id: number): void {
    this.#finishTransition(id, (range) => ({ ...range, pendingTransition: null }))
    this.#mergeAdjacentRanges()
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
      this.#replaceRange(releasedRange)
      changes.push(toStateBatch(releasedRange))
    }
    this.#advanceStartOffset()
    return changes
  }

  /** Time when the next acquisition lock expires, or null if no records are locked. */
  nextLockExpiryMs(): number | null {
    let earliestMs: number | null = null
    for (const range of this.#ranges) {
      if (range.state !== 'acquired' || range.pendingTransition !== null) continue
      if (earliestMs === null || range.lockUntilMs < earliestMs) earliestMs = range.lockUntilMs
    }
    return earliestMs
  }

  /** Archives the offsets from `first` to `last`. This is used for the records of aborted transactions. */
  archive(first: number, last: number): void {
    for (const range of this.#rangesBetween(first, last)) {
      if (isFinal(range.state) || range.pendingTransition !== null) continue
      this.#replaceRange({
        ...newRange(range.first, range.last),
        state: 'archived',
        deliveryCount: range.deliveryCount,
      })
    }
    this.#advanceStartOffset()
  }

  /** Removes the offsets before a new log start offset, even if they are acquired. */
  advanceToLogStartOffset(logStartOffset: number): void {
    if (logStartOffset <= this.#startOffset) return
    this.#ranges = this.#ranges.flatMap((range) => {
      if (range.last < logStartOffset) return []
      return range.first < logStartOffset ? [{ ...range, first: logStartOffset }] : [range]
    })
    this.#startOffset = logStartOffset
    this.#advanceStartOffset()
  }

  get #canAddRecords(): boolean {
    if (this.#ranges.length >= MAX_IN_FLIGHT_RANGES) return false
    return this.endOffset - this.#startOffset + 1 < this.#limits().maxRecordLocks
  }

  #nextTransitionId(): number {
    this.#lastTransitionId += 1
    return this.#lastTransitionId
  }

  #stateAfterAcknowledgement(
    type: 'gap' | 'accept' | 'release' | 'reject',
    range: InFlightRange,
  ): RecordState {
    if (type === 'accept') return 'acknowledged'
    return type === 'release' ? this.#availableOrArchived(range.deliveryCount) : 'archived'
  }

  #availableOrArchived(deliveryCount: number): RecordState {
    return deliveryCount >= this.#limits().maxDeliveryCount ? 'archived' : 'available'
  }

  /**
   * Returns the ranges from `first` to `last`. Throws a KafkaError unless the member has acquired all of these offsets
   * and none has a pending change.
   */
  #acquiredRangesBetween(first: number, last: number, memberId: string): readonly InFlightRange[] {
    const clippedRanges = this.#rangesBetween(first, last)
    for (const range of clippedRanges) {
      if (range.state !== 'acquired' || range.pendingTransition !== null) {
        throw new KafkaError('INVALID_RECORD_STATE', 'The record is not acquired.')
      }
      if (range.memberId !== memberId) {
        throw new KafkaError('INVALID_RECORD_STATE', 'Member is not the owner of offset')
      }
    }
    return clippedRanges
  }

  /** Returns the ranges that overlap the offsets from `first` to `last`, clipped to these bounds. */
  #rangesBetween(first: number, last: number): InFlightRange[] {
    const clippedRanges: InFlightRange[] = []
    for (let index = this.#findRangeIndex(first); index < this.#ranges.length; index += 1) {
      const range = this.#ranges[index]
      if (range === undefined || range.first > last) break
      if (range.last < first) continue
      clippedRanges.push({ ...range, first: Math.max(range.first, first), last: Math.min(range.last, last) })
    }
    return clippedRanges
  }

  #buildTransition(id: number, failures: readonly FailedRange[]): Transition {
    const changes: StateBatch[] = []
    for (const range of this.#ranges) {
      if (range.pendingTransition?.transitionId !== id) continue
      changes.push(toStateBatch({ ...range, state: range.pendingTransition.state }))
    }
    return { id, changes, failures }
  }

  #finishTransition(
    id: number,
    change: (range: InFlightRange, pending: PendingTransition) => InFlightRange,
  ): void {
    this.#ranges = this.#ranges.map((range) =>
      range.pendingTransition?.transitionId === id ? change(range, range.pendingTransition) : range,
    )
  }

  /** Inserts a range, replacing the parts of existing ranges that it overlaps. */
  #replaceRange(range: InFlightRange): void {
    assert(range.first <= range.last, 'a range is not empty')
    assert(range.first <= this.endOffset + 1, 'ranges leave no gap')
    assert((range.state === 'acquired') === (range.memberId !== null), 'an acquired range has a member')
    const firstIndex = this.#findRangeIndex(range.first)
    const newRanges: InFlightRange[] = []
    let endIndex = firstIndex
    for (; endIndex < this.#ranges.length; endIndex += 1) {
      const existingRange = this.#ranges[endIndex]
      if (existingRange === undefined || existingRange.first > range.last) break
      if (existingRange.first < range.first) newRanges.push({ ...existingRange, last: range.first - 1 })
    }
    newRanges.push(range)
    const lastOverlap = this.#ranges[endIndex - 1]
    if (endIndex > firstIndex && lastOverlap !== undefined && lastOverlap.last > range.last) {
      newRanges.push({ ...lastOverlap, first: range.last + 1 })
    }
    this.#ranges.splice(firstIndex, endIndex - firstIndex, ...newRanges)
  }

  /** Index of the range that contains `offset`, or of the next range. */
  #findRangeIndex(offset: number): number {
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
  #advanceStartOffset(): void {
    let completeRangeCount = 0
    for (const range of this.#ranges) {
      if (!isFinal(range.state)) break
      completeRangeCount += 1
    }
    const lastCompleteRange = this.#ranges[completeRangeCount - 1]
    if (lastCompleteRange !== undefined) {
      this.#startOffset = lastCompleteRange.last + 1
      this.#ranges.splice(0, completeRangeCount)
    }
    this.#deliveries.removeBefore(this.#startOffset)
    this.#mergeAdjacentRanges()
  }

  #mergeAdjacentRanges(): void {
    const mergedRanges: InFlightRange[] = []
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
