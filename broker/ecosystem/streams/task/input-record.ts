import type { Header, RecordOrigin } from '../records.ts'

/** A record as a task receives it. */
export interface InputRecord extends RecordOrigin {
  readonly key: Buffer | null
  readonly value: Buffer | null
  readonly timestampMs: number
  readonly headers: readonly Header[]
  /** For a repartitioned record, its `OrderStamp`. */
  readonly orderMs?: number
  readonly ownMs?: number
}

/** Shared by all records without headers. */
export const NO_HEADERS: readonly Header[] = []

/** The current record while a timer runs. */
export const NO_INPUT: InputRecord = {
  topic: '',
  partition: -1,
  offset: -1,
  key: null,
  value: null,
  timestampMs: -1,
  headers: NO_HEADERS,
}
