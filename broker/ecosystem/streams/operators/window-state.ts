import { createMinHeap, type MinHeap } from '../../../base/index.ts'
import { type Entry, isEarlier } from '../state/entry.ts'
import { fromLatin1, type StateStore } from '../state/state-store.ts'
import { windowOf } from '../state/store-reader.ts'
import type { Step, StepRecord } from '../task/step.ts'
import { TableWriter, type TableWriterOptions } from './table-writer.ts'

/** Merged sessions stay in the queue of open windows until it has this many more entries than twice the live ones. */
const MAX_STALE_WINDOWS = 10_000

/** The options of a `WindowState`. */
export interface WindowStateOptions extends TableWriterOptions {
  readonly graceMs: number
  /** A window is closed when stream time is at least this much after `Entry.timeMs`. */
  readonly lifetimeMs: number
}

/**
 * What the windowed aggregations share: their stream time, late records, and final results.
 *
 * Kafka Streams forgets an operator's stream time at a restart, and then accepts late records. Loupe restores it from
 * the store, so that a crash does not change the results.
 */
export class WindowState {
  readonly store: StateStore
  /** The highest timestamp, as far as the task's clock lets it close windows. */
  streamTimeMs: number
  #highestMs: number
  readonly #step: Step
  readonly #options: WindowStateOptions
  readonly #writer: TableWriter
  /** Null unless only final results are emitted. */
  #openWindows: MinHeap<Entry> | null
  #maxQueueSize = MAX_STALE_WINDOWS

  constructor(step: Step, options: WindowStateOptions) {
    this.#step = step
    this.#options = options
    this.#writer = new TableWriter(step, options)
    this.store = this.#writer.store
    this.#highestMs = this.store.maxTimestampMs
    this.streamTimeMs = Math.min(this.#highestMs, step.context.clock.limitMs)
    this.#openWindows = options.isSilent ? createMinHeap(isEarlier) : null
    step.advance = (timeMs) => {
      this.advance(timeMs)
      this.emitClosed()
    }
    if (this.#openWindows === null) return
    for (const entry of this.store.entries()) if (!this.isClosed(entry.timeMs)) this.#openWindows.push(entry)
  }

  advance(timestampMs: number): void {
    if (timestampMs > this.#highestMs) this.#highestMs = timestampMs
    this.streamTimeMs = Math.max(
      this.streamTimeMs,
      Math.min(this.#highestMs, this.#step.context.clock.limitMs),
    )
    this.#step.at(timestampMs)
  }

  isClosed(timeMs: number): boolean {
    const closeMs = timeMs + this.#options.lifetimeMs
    const { ownMs, expiryMs } = this.#step.context.clock
    return closeMs <= this.streamTimeMs && closeMs <= Math.max(ownMs, expiryMs)
  }

  dropLate(windowEndMs: number, record: StepRecord): void {
    const { graceMs } = this.#options
    this.#step.drop({ type: 'late', windowEndMs, graceMs, streamTimeMs: this.streamTimeMs }, record)
  }

  /** The key of `record` is a windowed key. */
  put(entry: Entry, record: StepRecord): void {
    if (entry.value === null && record.value !== null) this.#openWindows?.push(entry)
    this.#writer.put(entry, record)
  }

  /** Emits the windows that have closed, if only final results are emitted. */
  emitClosed(): void {
    const queue = this.#openWindows
    if (queue === null) return
    const { store } = this
    let previous: Entry | null = null
    for (let entry = queue.peek(); entry !== undefined && this.isClosed(entry.timeMs); entry = queue.peek()) {
      queue.pop()
      // A window that was deleted and filled again is in the queue twice.
      if (entry.value === null || entry === previous) continue
      previous = entry
      const key = { key: fromLatin1(store.spec.key, entry.id), ...windowOf(store, entry) }
      this.#step.forward(key, store.readForUpdate(entry), entry.timestampMs, null)
    }
    if (queue.length <= this.#maxQueueSize) return
    this.#openWindows = createMinHeap(
      isEarlier,
      queue.data.filter((entry) => entry.value !== null),
    )
    this.#maxQueueSize = 2 * this.#openWindows.length + MAX_STALE_WINDOWS
  }
}
