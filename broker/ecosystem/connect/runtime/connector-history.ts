/** The log and the last hour of each connector. They outlast changes of its config, but not the worker. */
import type { Clock } from '../../../base/index.ts'
import { type TaskCounts } from '../tasks/task-messages.ts'

const MAX_LOG_ENTRIES = 500
const SAMPLE_INTERVAL_MS = 5_000
const MAX_SAMPLES = 720

interface LogEntry {
  readonly level: 'ERROR' | 'WARN' | 'INFO'
  readonly text: string
  readonly taskId?: number
}

type Counts = Pick<TaskCounts, 'writtenCount' | 'skippedCount'>

interface History {
  readonly log: (LogEntry & { readonly timeMs: number })[]
  /** By the number of the interval since 1970. */
  readonly counts: Map<number, Counts>
}

/** It needs no timer: an interval without a report had no records. */
export class ConnectorHistory {
  readonly #clock: Clock
  readonly #histories = new Map<string, History>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  add(name: string, entry: LogEntry): void {
    const { log } = this.#open(name)
    log.push({ ...entry, timeMs: Math.round(this.#clock.nowMs()) })
    if (log.length > MAX_LOG_ENTRIES) log.shift()
  }

  /** Adds the records since the last report of a task. */
  count(name: string, added: Counts): void {
    const { counts } = this.#open(name)
    const interval = this.#interval
    const { writtenCount = 0, skippedCount = 0 } = counts.get(interval) ?? {}
    counts.set(interval, {
      writtenCount: writtenCount + added.writtenCount,
      skippedCount: skippedCount + added.skippedCount,
    })
    const [oldest = 0] = counts.keys()
    if (counts.size > MAX_SAMPLES + 1) counts.delete(oldest)
  }

  read(name: string) {
    const { log, counts } = this.#open(name)
    const end = this.#interval
    const [oldest = end] = counts.keys()
    const start = Math.max(oldest, end - MAX_SAMPLES)
    const toRate = (count = 0) => (Math.max(0, count) * 1_000) / SAMPLE_INTERVAL_MS
    const samples = Array.from({ length: end - start }, (_, index) => ({
      timeMs: (start + index + 1) * SAMPLE_INTERVAL_MS,
      writtenPerSec: toRate(counts.get(start + index)?.writtenCount),
      skippedPerSec: toRate(counts.get(start + index)?.skippedCount),
    }))
    return { log, samples }
  }

  forget(name: string): void {
    this.#histories.delete(name)
  }

  get #interval(): number {
    return Math.floor(this.#clock.nowMs() / SAMPLE_INTERVAL_MS)
  }

  #open(name: string): History {
    const history = this.#histories.get(name) ?? { log: [], counts: new Map() }
    this.#histories.set(name, history)
    return history
  }
}
