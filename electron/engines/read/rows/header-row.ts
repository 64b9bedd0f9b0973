/** Creates the rows of `readRows`. */

import type { PayloadPreview } from '#contract/kafka/messages'
import { cutToRootCause, isStackTraceHeader } from '#logic/records/stack-trace'
import type { RowContent } from '../header-rows.ts'
import { toExportRow } from './export-row.ts'
import { toPayloadPreview } from './payload.ts'
import { toRecordRow } from './record-rows.ts'

export const HEADER_ROW_CREATORS: Readonly<Record<RowContent, typeof toExportRow>> = {
  preview: (record, batch, source) => ({
    ...toRecordRow(record, batch, source),
    headers: record.headers().map(({ key, value }) => ({
      key,
      // The root cause is at the end of a stack trace, which a preview would cut off.
      value: toPayloadPreview(
        value && isStackTraceHeader(key) ? Buffer.from(cutToRootCause(value.toString())) : value,
      ),
    })),
  }),
  whole: (record, batch, source) => {
    const preview = toRecordRow(record, batch, source)
    const row = toExportRow(record, batch, source)
    return {
      ...row,
      key: preview.key,
      value: row.value.kind === 'binary' ? preview.value : { ...preview.value, ...row.value },
    }
  },
  bytes: (record, batch, source) => ({
    ...toRecordRow(record, batch, source),
    key: toBase64Payload(record.key()),
    value: toBase64Payload(record.value()),
    headers: record.headers().map(({ key, value }) => ({ key, value: toBase64Payload(value) })),
  }),
}

function toBase64Payload(bytes: Buffer | null): PayloadPreview {
  return bytes === null
    ? toPayloadPreview(null)
    : { kind: 'binary', sizeBytes: bytes.length, text: bytes.toString('base64'), isTruncated: false }
}
