/** Makes rows of the table from records that a service gives as text, such as the rows of SQL or of a preview. */
import type { PayloadPreview, RecordPreview } from '#contract/kafka/messages'
import { hasFields } from '../view/list-changes.ts'

type TextRow = Pick<RecordPreview, 'partition' | 'offset' | 'timestampMs' | 'key' | 'value'> &
  Partial<RecordPreview>

export function toRow(row: TextRow): RecordPreview {
  return { topicId: null, timestampType: 'createTime', headerCount: 0, sizeBytes: 0, ...row }
}

/** Bytes are `0x` and their hex digits, as in SQL. */
export function toPayload(text: string | null): PayloadPreview {
  const payload = { text: text ?? '', sizeBytes: text?.length ?? 0, isTruncated: false }
  if (!text) return { ...payload, kind: text === null ? 'null' : 'empty' }
  // Text never starts with a zero byte, and a Long or an Integer mostly does.
  if (/^0x(?:00|ff)(?:[\da-f]{2})+$/.test(text)) {
    const pairs = text.slice(2).match(/../g) ?? []
    return { ...payload, kind: 'binary', text: pairs.join(' '), sizeBytes: pairs.length }
  }
  return { ...payload, kind: hasFields(text) ? 'json' : 'text' }
}
