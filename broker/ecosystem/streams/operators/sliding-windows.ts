/**
 * Sliding windows (KIP-450). A record at time t defines two windows: the one that ends at t, and the one that starts at
 * t + 1. The second exists only once it contains a record. No window starts before 0. An entry's timestamp is that of its
 * newest record, which tells where the neighbours of a new record are.
 */
import type { Aggregator } from '../dsl/dsl-types.ts'
import type { Entry } from '../state/entry.ts'
import { toId } from '../state/state-store.ts'
import type { Receiver, Step, StepRecord } from '../task/step.ts'
import type { WindowState } from './window-state.ts'

interface SlidingOptions {
  readonly differenceMs: number
  readonly aggregator: Aggregator<unknown, unknown, unknown>
}

/** Aggregates in sliding windows. The updates have the order of Kafka Streams. */
export function aggregateSlidingWindows(step: Step, state: WindowState, options: SlidingOptions): Receiver {
  return (key, value, timestampMs) => {
    const record = { key, value, timestampMs }
    const id = toId(state.store.spec.key, key)
    if (id === null || value === null)
      return step.drop({ type: id === null ? 'null-key' : 'null-value' }, record)
    state.advance(timestampMs)
    if (state.isClosed(timestampMs)) return state.dropLate(timestampMs + options.differenceMs, record)
    const insertion = new Insertion(state, options, { id, ...record })
    if (timestampMs < options.differenceMs) return insertion.insertNearZero()
    insertion.insert()
    state.emitClosed()
  }
}

/** Adds one record to the windows around it. */
class Insertion {
  readonly #state: WindowState
  readonly #options: SlidingOptions
  readonly #record: StepRecord & { readonly id: string }
  readonly #neighbours: readonly Entry[]

  constructor(state: WindowState, options: SlidingOptions, record: StepRecord & { readonly id: string }) {
    this.#state = state
    this.#options = options
    this.#record = record
    const { id, timestampMs } = record
    this.#neighbours = state.store.range(id, timestampMs - 2 * options.differenceMs, timestampMs + 1)
  }

  insert(): void {
    const { timestampMs } = this.#record
    const ownStartMs = timestampMs - this.#options.differenceMs
    const covering = this.#neighbours.filter(({ timeMs }) => timeMs > ownStartMs && timeMs <= timestampMs)
    const own = this.#neighbours.find(({ timeMs }) => timeMs === ownStartMs)
    const earlier = this.#neighbours.findLast(({ timeMs }) => timeMs < ownStartMs)
    const later = this.#copyLaterRecords(covering.at(-1))
    const isRepeatedTime = own !== undefined && own.timestampMs >= timestampMs
    const previousMs = (earlier ?? own)?.timestampMs ?? null
    for (const window of covering.toReversed()) this.#addTo(window)
    if (own !== undefined) this.#addTo(own)
    if (isRepeatedTime) return
    if (previousMs !== null && previousMs + 1 >= ownStartMs) this.#openAfter(previousMs)
    if (own === undefined) {
      const hasEarlierRecords = earlier !== undefined && earlier.timestampMs >= ownStartMs
      this.#addToNew(ownStartMs, hasEarlierRecords ? this.#state.store.readCopy(earlier) : null)
    }
    if (later !== null) this.#put(this.#locate(timestampMs + 1), later)
  }

  /** All records before `differenceMs` share the window that starts at 0. */
  insertNearZero(): void {
    const { timestampMs } = this.#record
    const first = this.#neighbours.find(({ timeMs }) => timeMs === 0)
    const covering = this.#neighbours.filter(({ timeMs }) => timeMs > 0 && timeMs <= timestampMs)
    const later = this.#copyLaterRecords(covering.at(-1) ?? first)
    for (const window of covering) this.#addTo(window)
    if (later !== null) this.#put(this.#locate(timestampMs + 1), later)
    if (first === undefined) return this.#addToNew(0, null)
    if (first.timestampMs < timestampMs) this.#openAfter(first.timestampMs)
    this.#addTo(first)
  }

  /** Returns the content of the window after the record, if it is missing and not empty. */
  #copyLaterRecords(window: Entry | undefined): Omit<StepRecord, 'key'> | null {
    const { timestampMs } = this.#record
    if (window === undefined || window.timestampMs <= timestampMs || this.#exists(timestampMs + 1))
      return null
    return { value: this.#state.store.readCopy(window), timestampMs: window.timestampMs }
  }

  #openAfter(previousMs: number): void {
    if (!this.#exists(previousMs + 1)) this.#addToNew(previousMs + 1, null)
  }

  #exists(startMs: number): boolean {
    return this.#neighbours.some(({ timeMs }) => timeMs === startMs)
  }

  #addTo(window: Entry): void {
    const timestampMs = Math.max(window.timestampMs, this.#record.timestampMs)
    this.#add(window, { value: this.#state.store.readForUpdate(window), timestampMs })
  }

  #addToNew(startMs: number, aggregate: unknown): void {
    this.#add(this.#locate(startMs), { value: aggregate, timestampMs: this.#record.timestampMs })
  }

  #add(window: Entry, content: Omit<StepRecord, 'key'>): void {
    const { aggregator, differenceMs } = this.#options
    if (this.#state.isClosed(window.timeMs))
      return this.#state.dropLate(window.timeMs + differenceMs, this.#record)
    const value = aggregator.add(content.value ?? aggregator.initial(), this.#record.value, this.#record.key)
    this.#put(window, { value, timestampMs: content.timestampMs })
  }

  #locate(startMs: number): Entry {
    return this.#state.store.locate(this.#record.id, startMs)
  }

  #put(window: Entry, { value, timestampMs }: Omit<StepRecord, 'key'>): void {
    const key = {
      key: this.#record.key,
      startMs: window.timeMs,
      endMs: window.timeMs + this.#options.differenceMs,
    }
    this.#state.put(window, { key, value, timestampMs })
  }
}
