/** Collects the log lines of all nodes in the order in which they arrive. Keeps only the newest lines. */
import type { LogRecord } from '../base/logger.ts'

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
  readonly #listeners = new Set<(line: ClusterLogLine) => void>()
  #lines: ClusterLogLine[] = []
  #nextSequence = 1

  add(nodeId: number, record: LogRecord): void {
    const line = { sequence: this.#nextSequence++, nodeId, record }
    this.#lines.push(line)
    if (this.#lines.length >= MAX_KEPT_LOG_LINES * 2) this.#lines = this.#lines.slice(-MAX_KEPT_LOG_LINES)
    for (const listener of this.#listeners) listener(line)
  }

  /** Calls `listener` for every new line. Returns a function that removes the listener. */
  onLine(listener: (line: ClusterLogLine) => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  /** Returns the newest lines, oldest first. */
  newestLines(limit: number, nodeId?: number): readonly ClusterLogLine[] {
    const lines = nodeId === undefined ? this.#lines : this.#lines.filter((line) => line.nodeId === nodeId)
    return lines.slice(-limit)
  }
}
