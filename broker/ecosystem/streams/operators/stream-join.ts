/** Joins two streams within a window of time, with the results and the order of Kafka Streams. */

import { createMinHeap, type MinHeap } from '../../../base/index.ts'
import type { Joiner } from '../dsl/dsl-types.ts'
import { type Entry, isEarlier } from '../state/entry.ts'
import { fromLatin1, type StateStore, type StoreSpec, toId } from '../state/state-store.ts'
import { NO_INPUT } from '../task/input-record.ts'
import type { Receiver, Step, StepRecord } from '../task/step.ts'
import { storeRecord } from './table-writer.ts'

/** One side of a join. */
export interface JoinSideSpec {
  readonly store: StoreSpec
  /** True if a record without a partner is emitted. */
  readonly isOuter: boolean
  /** Holds such records until their window closes. Without it, they are emitted at once. */
  readonly unmatchedStore: StoreSpec | null
  /** How far before and after a record its partners can be. */
  readonly beforeMs: number
  readonly afterMs: number
}

/** The options of `joinStreams`. */
export interface StreamJoinSpec {
  readonly left: JoinSideSpec
  readonly right: JoinSideSpec
  readonly graceMs: number
  readonly joiner: Joiner<unknown, unknown, unknown, unknown>
}

interface Side extends Omit<JoinSideSpec, 'store' | 'unmatchedStore'> {
  readonly isLeft: boolean
  readonly store: StateStore
  readonly unmatchedStore: StateStore | null
  /** The records of an inner side that had no partner when they came. */
  readonly waiting: MinHeap<Entry>
}

interface Unmatched {
  readonly side: Side
  readonly store: StateStore
  readonly entry: Entry
}

/** Returns the receivers of the left and the right stream. */
export function joinStreams(step: Step, spec: StreamJoinSpec): readonly Receiver[] {
  const openSide = (side: JoinSideSpec): Side => ({
    ...side,
    isLeft: side === spec.left,
    store: step.store(side.store),
    unmatchedStore: side.unmatchedStore === null ? null : step.store(side.unmatchedStore),
    waiting: createMinHeap(isEarlier),
  })
  const left = openSide(spec.left)
  const right = openSide(spec.right)
  const join = new StreamJoin(step, spec, [left, right])
  return [
    (key, value, timestampMs) => join.receive(left, right, { key, value, timestampMs }),
    (key, value, timestampMs) => join.receive(right, left, { key, value, timestampMs }),
  ]
}

class StreamJoin {
  readonly #step: Step
  readonly #spec: StreamJoinSpec
  readonly #followsJava: boolean
  #highestMs: number
  /** Sorted by `compareUnmatched`, from `#firstIndex`. An entry that has found a partner stays until a scan passes it. */
  #unmatched: Unmatched[] = []
  #firstIndex = 0
  /**
   * In Kafka Streams, the next scan waits until the window of this time has closed. It is the time of the last entry that
   * a scan has seen, so earlier entries can wait for up to one more window.
   */
  #scanAfterMs: number | null = null

  constructor(step: Step, spec: StreamJoinSpec, sides: readonly Side[]) {
    this.#step = step
    this.#spec = spec
    this.#followsJava = step.context.host.followsJava ?? false
    this.#highestMs = Math.max(...sides.map(({ store }) => store.maxTimestampMs))
    for (const side of sides) {
      const store = side.unmatchedStore
      if (store !== null) for (const entry of store.entries()) this.#unmatched.push({ side, store, entry })
    }
    this.#unmatched.sort(compareUnmatched)
    for (const side of sides) side.store.onCommit = () => this.#dropExpired(side)
    step.advance = (timeMs) => {
      this.#highestMs = Math.max(this.#highestMs, timeMs)
      this.#scanAfterMs = null
      if (sides[0] !== undefined) this.#emitClosed(sides[0])
    }
  }

  get #streamTimeMs(): number {
    return Math.min(this.#highestMs, this.#step.context.clock.limitMs)
  }

  receive(side: Side, other: Side, record: StepRecord): void {
    const step = this.#step
    const { key, value, timestampMs } = record
    const id = toId(side.store.spec.key, key)
    // Only a record that is stored moves the time, so that a restart finds the same time.
    if (timestampMs > this.#highestMs && (this.#followsJava || (id !== null && value !== null)))
      this.#highestMs = timestampMs
    if (value === null) return step.drop({ type: 'null-value' }, record)
    if (id === null)
      return side.isOuter ? this.#emit(side, record, null) : step.drop({ type: 'null-key' }, record)
    if (timestampMs === this.#streamTimeMs) this.#emitClosed(side)
    const toMs = Math.max(0, timestampMs + side.afterMs)
    const partners = other.store.range(id, timestampMs - side.beforeMs, toMs)
    // The rows of the other side expire by its own time.
    let isLate = Math.max(0, timestampMs - side.beforeMs) < other.store.minLiveTimeMs - other.store.edgeMs
    for (const partner of partners) {
      const { unmatchedStore } = other
      // Its window has closed, so it can have been emitted as a record without a partner.
      isLate ||=
        unmatchedStore !== null && partner.timeMs + other.afterMs + this.#spec.graceMs < this.#streamTimeMs
      partner.isWaiting = false
      for (const entry of unmatchedStore?.range(id, partner.timeMs, partner.timeMs) ?? [])
        unmatchedStore?.set(entry, null, entry.timestampMs)
      const resultTimestampMs = Math.max(timestampMs, partner.timeMs)
      this.#emit(side, { key, value, timestampMs: resultTimestampMs }, other.store.read(partner))
    }
    const isExpired = timestampMs < side.store.minLiveTimeMs - side.store.edgeMs
    if (partners.length === 0 && side.isOuter) {
      // Kafka Streams ignores the grace period here. Loupe does not, because a partner can still come.
      const closeMs = this.#followsJava ? toMs : toMs + this.#spec.graceMs
      isLate ||= side.unmatchedStore !== null && closeMs < this.#streamTimeMs
      if (side.unmatchedStore === null || closeMs < this.#streamTimeMs) this.#emit(side, record, null)
      else
        this.#hold(
          { side, store: side.unmatchedStore, entry: side.unmatchedStore.locateDuplicate(id, timestampMs) },
          record,
        )
    } else if (partners.length === 0 && isExpired)
      return step.drop(
        { type: 'late', windowEndMs: toMs, graceMs: this.#spec.graceMs, streamTimeMs: this.#streamTimeMs },
        record,
      )
    if (isLate) step.counts.lateJoinCount += 1
    if (isExpired) return
    const entry = side.store.locateDuplicate(id, timestampMs)
    entry.isWaiting = partners.length === 0 && !side.isOuter
    storeRecord(step, { store: side.store, entry }, record)
    if (entry.isWaiting) side.waiting.push(entry)
  }

  #dropExpired({ store, waiting }: Side): void {
    const beforeMs = store.minCommittedTimeMs - 1
    for (let entry = waiting.peek(); entry !== undefined && entry.timeMs < beforeMs; entry = waiting.peek()) {
      waiting.pop()
      if (entry.isWaiting && entry.bytes !== null) this.#dropUnmatched(store, entry)
    }
  }

  #dropUnmatched(store: StateStore, entry: Entry): void {
    const step = this.#step
    const isSeen = step.isTraced || step.context.host.onDrop !== undefined
    step.context.enter(NO_INPUT)
    step.drop(
      { type: 'no-match', store: store.spec.name },
      {
        key: isSeen ? fromLatin1(store.spec.key, entry.id) : null,
        value: isSeen ? store.readCopy(entry) : null,
        timestampMs: entry.timeMs,
      },
    )
  }

  #emit(side: Side, { key, value, timestampMs }: StepRecord, otherValue: unknown): void {
    const { joiner } = this.#spec
    this.#step.at(timestampMs)
    const result = side.isLeft ? joiner(value, otherValue, key) : joiner(otherValue, value, key)
    this.#step.forward(key, result, timestampMs, null)
  }

  #hold(item: Unmatched, record: StepRecord): void {
    storeRecord(this.#step, item, record)
    const items = this.#unmatched
    this.#scanAfterMs = Math.min(this.#scanAfterMs ?? record.timestampMs, record.timestampMs)
    let low = this.#firstIndex
    let high = items.length
    while (low < high) {
      const middle = (low + high) >>> 1
      if (compareUnmatched(items[middle] ?? item, item) <= 0) low = middle + 1
      else high = middle
    }
    items.splice(low, 0, item)
  }

  /** Emits the records without a partner whose window has closed. */
  #emitClosed(receivingSide: Side): void {
    const closeMs = this.#streamTimeMs - this.#spec.graceMs
    if (
      this.#followsJava &&
      this.#scanAfterMs !== null &&
      this.#scanAfterMs + receivingSide.afterMs >= closeMs
    )
      return
    this.#scanAfterMs = null
    const items = this.#unmatched
    if (items.length === 0) return
    const { left, right } = this.#spec
    const minAfterMs = right.isOuter ? Math.min(left.afterMs, right.afterMs) : left.afterMs
    const openItems: Unmatched[] = []
    const openSides = new Set<Side>()
    const closedItems: Unmatched[] = []
    let index = this.#firstIndex
    for (; index < items.length; index += 1) {
      const item = items[index]
      if (item === undefined || item.entry.value === null) continue
      this.#scanAfterMs = item.entry.timeMs
      if (openSides.size === 2 || (!this.#followsJava && item.entry.timeMs + minAfterMs >= closeMs)) break
      if (item.entry.timeMs + item.side.afterMs < closeMs) closedItems.push(item)
      else {
        openItems.push(item)
        openSides.add(item.side)
      }
    }
    this.#firstIndex = index - openItems.length
    for (const [offset, item] of openItems.entries()) items[this.#firstIndex + offset] = item
    if (2 * this.#firstIndex > items.length) {
      this.#unmatched = items.slice(this.#firstIndex)
      this.#firstIndex = 0
    }
    for (const { side, store, entry } of closedItems) {
      const record = {
        key: fromLatin1(store.spec.key, entry.id),
        value: store.readCopy(entry),
        timestampMs: entry.timeMs,
      }
      store.set(entry, null, entry.timeMs)
      try {
        this.#emit(side, record, null)
      } catch (error) {
        this.#step.fail({ stage: 'process', error, part: null }, record)
      }
    }
  }
}

/** By time, then right before left, then by key and arrival. */
function compareUnmatched({ side, entry }: Unmatched, other: Unmatched): number {
  if (entry.timeMs !== other.entry.timeMs) return entry.timeMs - other.entry.timeMs
  if (side !== other.side) return side.isLeft ? 1 : -1
  if (entry.id !== other.entry.id) return entry.id < other.entry.id ? -1 : 1
  return entry.suffix - other.entry.suffix
}
