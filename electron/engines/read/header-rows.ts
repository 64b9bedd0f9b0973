/** The types with which services read records together with their headers from the reader thread. */
import type { PayloadPreview, RecordPreview, ScanEvent } from '#contract/kafka/messages'

/**
 * What the `text` of each payload contains: its beginning, its whole decoded text, or its bytes as base64. Bytes are
 * never masked, so they must not leave the back end.
 */
export type RowContent = 'preview' | 'whole' | 'bytes'

export type RowPayload = Pick<PayloadPreview, 'kind' | 'text'>

export interface HeaderRow extends RecordPreview {
  readonly headers: readonly { readonly key: string; readonly value: RowPayload }[]
}

export type HeaderRowEvent =
  | { readonly type: 'records'; readonly records: readonly HeaderRow[] }
  | Exclude<ScanEvent, { type: 'records' }>
