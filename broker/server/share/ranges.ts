/** Ranges of offsets with the same delivery state. */
import type { StateBatch } from './state-batches.ts'

/** Delivery state of a record. */
export type RecordState = 'available' | 'acquired' | 'acknowledged' | 'archived'

/** The numeric ids under which the states are stored. Source: KIP-932, RecordState. */
export const RECORD_STATE_IDS = { available: 0, acquired: 1, acknowledged: 2, archived: 4 } as const

/** A state change that the share coordinator has not confirmed yet. */
export interface PendingTransition {
  readonly transitionId: number
  readonly state: RecordState
}

/** Offsets with the same state; both ends are inclusive. */
export interface InFlightRange {
  readonly first: number
  readonly last: number
  readonly state: RecordState
  readonly deliveryCount: number
  /** The member that has acquired the range, or null. */
  readonly memberId: string | null
  /** Time on the monotonic clock at which the acquisition lock expires, or 0 if the range is not acquired. */
  readonly lockUntilMs: number
  readonly pendingTransition: PendingTransition | null
}

/** A range that a member has acquired. */
export interface AcquiredRange {
  readonly first: number
  readonly last: number
  readonly deliveryCount: number
}

/** Records that are archived without having been processed: a member has rejected them, or they have no delivery left. */
export interface FailedRange extends AcquiredRange {
  readonly isRejected: boolean
}

/** The offset range of a batch in the log, including any gap that compaction has left before it. */
export interface BatchSpan {
  readonly first: number
  readonly last: number
}

/** Creates an available range whose records have never been delivered. */
export function newRange(first: number, last: number): InFlightRange {
  return {
    first,
    last,
    state: 'available',
    deliveryCount: 0,
    memberId: null,
    lockUntilMs: 0,
    pendingTransition: null,
  }
}

/** True when members can acquire the range. */
export function isAvailable(range: InFlightRange): boolean {
  return range.state === 'available' && range.pendingTransition === null
}

/** True if records in this state are never delivered again. */
export function isFinal(state: RecordState): boolean {
  return state === 'acknowledged' || state === 'archived'
}

/** Number of offsets in a range. */
export function offsetCount(range: { readonly first: number; readonly last: number }): number {
  return range.last - range.first + 1
}

/** True when two adjacent ranges can be merged. */
export function canMerge(a: InFlightRange, b: InFlightRange): boolean {
  return (
    a.state === b.state &&
    a.deliveryCount === b.deliveryCount &&
    a.memberId === b.memberId &&
    a.lockUntilMs === b.lockUntilMs &&
    a.pendingTransition?.transitionId === b.pendingTransition?.transitionId &&
    a.pendingTransition?.state === b.pendingTransition?.state
  )
}

/** Converts a range to a `StateBatch`, the form in which the share coordinator stores it. */
export function toStateBatch(
  range: Pick<InFlightRange, 'first' | 'last' | 'state' | 'deliveryCount'>,
): StateBatch {
  return {
    firstOffset: range.first,
    lastOffset: range.last,
    deliveryState: RECORD_STATE_IDS[range.state],
    deliveryCount: range.deliveryCount,
  }
}

/**
 * Converts a stored state id to a state. `acquired` is never stored. An unknown id is treated as `available`.
 */
export function recordStateFromId(id: number): RecordState {
  if (id === RECORD_STATE_IDS.acknowledged) return 'acknowledged'
  return id === RECORD_STATE_IDS.archived ? 'archived' : 'available'
}
