/** The rows of a SELECT or PRINT, on their way to a client. */
import type { ResultColumn, RowInfo } from '../engine/index.ts'
import type { Row } from '../types/sql-type.ts'
import type { ErrorTally } from './processing-log.ts'

/** A row. Only the rows of a topology have `info`. */
export interface ResultRow {
  readonly values: Row
  readonly info: RowInfo | null
}

/** A statement that has started. The caller must read `batches`, or abort the signal that it passed. */
export interface RowSource {
  readonly id: string
  readonly kind: 'push' | 'pull-stream' | 'pull-table' | 'print'
  readonly columns: readonly ResultColumn[]
  /** True if a row replaces an earlier one with the same key. */
  readonly isTable: boolean
  readonly limit: number | null
  /** Has an empty batch each second in which no row came. The query waits while the caller does not read. */
  readonly batches: AsyncIterable<readonly ResultRow[]>
  readonly errors: ErrorTally
  readonly readCount: () => number
  /** The stages and open windows of a query that has no row yet. */
  readonly describeSilence?: () => object
  /** Why the result may be incomplete. */
  readonly warnings: () => readonly string[]
}

/** Keeps each message to a client small. */
export const MAX_BATCH_ROWS = 500
/** The longest time without a batch. */
export const HEARTBEAT_MS = 1_000
