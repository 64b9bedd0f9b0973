/** Collects the log lines of all nodes in the order in which they arrive. Keeps only the newest lines. */

import type { LogRecord } from '../../base/index.ts'
import { Listeners } from '../../model/index.ts'

/** Maximum number of stored log lines, for all nodes together. */
export const MAX_KEPT_LOG_LINES = 2_000

/** A log line with its sequence number. */
export interface ClusterLogLine {
  readonly sequence: number
  readonly nodeId: number
  readonly record: LogRecord
}

/** Stores the newest `MAX_KEPT_LOG_LINES` lines and notifies listeners about new lines. */
export class ClusterLog {
  readonly #listeners = new Listeners<[line: ClusterLogLine]>()
  #lines: ClusterLogLine[] = []
  #nextSequence = 1

  add(nodeId: number, record: LogRecord): void {
    const line = { sequence: this.#nextSequence++, nodeId, record }
    this.#lines.push(line)
    if (this.#lines.length >= MAX_KEPT_LOG_LINES * 2) this.#lines = this.#lines.slice(-MAX_KEPT_LOG_LINES)
    this.#listeners.emit(line)
  }

  /** Calls `listener` for every new line. Returns a function that removes the listener. */
  readonly onLine = this.#listeners.add

  /** Returns the newest lines, oldest first. */
  newestLines(limit: number, nodeId?: number): readonly ClusterLogLine[] {
    const lines = nodeId === undefined ? this.#lines : this.#lines.filter((line) => line.nodeId === nodeId)
    return lines.slice(-limit)
  }
}
