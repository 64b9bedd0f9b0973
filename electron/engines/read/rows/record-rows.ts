/** Creates the row that the message grid shows for a record. */

import { type BatchHeader, int64ToJson, type RecordView } from '#broker/protocol'
import type { RecordPreview } from '#contract/kafka/messages'
import type { PayloadFormats } from '#contract/payload-formats'
import type { DecodedPayload, PayloadPart } from '../../decode/index.ts'
import { addDefaults, toPayloadPreview, widenPreview } from './payload.ts'

export interface RowSource extends Pick<RecordPreview, 'topicId' | 'partition'> {
  readonly formats: PayloadFormats
  readonly readsWideValues?: boolean | undefined
  /** Returns the decoded payload, or null if its bytes are shown as they are. */
  readonly getDecodedPayload: (part: PayloadPart) => DecodedPayload | null
}

export function toRecordRow(record: RecordView, batch: BatchHeader, source: RowSource): RecordPreview {
  const key = record.key()
  const value = record.value()
  const decodedValue = source.getDecodedPayload('value')
  const valuePreview = toPayloadPreview(value, source.formats.value, decodedValue)
  return {
    topicId: source.topicId,
    partition: source.partition,
    offset: record.offset,
    timestampMs: int64ToJson(record.timestampMs),
    timestampType: batch.timestampType === 'LogAppendTime' ? 'logAppendTime' : 'createTime',
    key: toPayloadPreview(key, source.formats.key, source.getDecodedPayload('key')),
    value: source.readsWideValues
      ? addDefaults(widenPreview(valuePreview, value, decodedValue), decodedValue)
      : valuePreview,
    headerCount: record.headerCount,
    sizeBytes: (key?.length ?? 0) + (value?.length ?? 0) + headersSizeBytes(record),
  }
}

/** Returns the encoded size of the headers of a record. */
export function headersSizeBytes(record: RecordView): number {
  return record.headerCount === 0 ? 0 : record.end - record.headersStart
}
