import { type PayloadPreview, PREVIEW_CHARACTERS, type RecordPreview } from '#contract/kafka/messages'
import type { PayloadInput, ProducedRecord } from '#contract/kafka/producing'
import { looksLikeJson } from './json-problem.ts'
import type { PreparedRecord } from './prepare-record.ts'

/**
 * Creates a temporary table row for a record that was just produced. The record table shows it until the record is
 * fetched from the broker.
 */
export function createSentRow(
  { key, value, headers }: PreparedRecord,
  producedRecord: ProducedRecord,
): RecordPreview {
  const { partition, offset, timestampMs, sizeBytes } = producedRecord
  return {
    topicId: null,
    partition,
    offset,
    timestampMs,
    timestampType: 'createTime',
    key: toPayloadPreview(key),
    value: toPayloadPreview(value),
    headerCount: headers.length,
    sizeBytes,
  }
}

function toPayloadPreview(input: PayloadInput): PayloadPreview {
  switch (input.type) {
    case 'null':
      return { kind: 'null', sizeBytes: -1, text: '', isTruncated: false }
    case 'empty':
      return { kind: 'empty', sizeBytes: 0, text: '', isTruncated: false }
    case 'base64':
      return {
        kind: 'binary',
        sizeBytes: Math.floor((input.base64.length * 3) / 4),
        text: '',
        isTruncated: true,
      }
    case 'text':
      return {
        kind: looksLikeJson(input.text) ? 'json' : 'text',
        sizeBytes: input.text.length,
        text: input.text.slice(0, PREVIEW_CHARACTERS),
        isTruncated: input.text.length > PREVIEW_CHARACTERS,
      }
  }
}
