/** Shortens a record for a list. */
import type { PayloadPreview, RecordPreview } from '#contract/kafka/messages'
import type { HeaderRow } from '../../engines/read/index.ts'

export function toPreview(headerRow: HeaderRow, maxCharacters: number): RecordPreview {
  const { headers: _headers, ...row } = headerRow
  const shorten = (payload: PayloadPreview): PayloadPreview =>
    payload.text.length > maxCharacters
      ? { ...payload, text: payload.text.slice(0, maxCharacters), isTruncated: true }
      : payload
  return { ...row, key: shorten(row.key), value: shorten(row.value) }
}
