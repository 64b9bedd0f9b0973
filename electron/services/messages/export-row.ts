/** A row of an export: a record with its complete payloads. */
import type { BatchHeader, RecordView } from '#broker'
import { decodeStart, isJson } from '#broker/serde/text-decoder'
import type { PayloadFormat, PayloadPreview, RecordPreview } from '#contract/messages'
import type { TextRecord } from '#contract/record-text'
import { decodeAs } from '../payload-format.ts'
import type { SchemaText } from '../schema-payload.ts'
import { type RowSource, rowOf } from './record-rows.ts'

export interface ExportRow extends RecordPreview {
  readonly headers: TextRecord['headers']
}

export function exportRowOf(record: RecordView, batch: BatchHeader, source: RowSource): ExportRow {
  return {
    ...rowOf(record, batch, source),
    key: wholePayload(record.key(), source.formats.key, source.textOf('key')),
    value: wholePayload(record.value(), source.formats.value, source.textOf('value')),
    headers: record
      .headers()
      .map((header) => ({ key: header.key, value: wholePayload(header.value, 'auto', null) })),
  }
}

export function isExportRow(row: RecordPreview): row is ExportRow {
  return 'headers' in row
}

function wholePayload(
  bytes: Buffer | null,
  format: PayloadFormat,
  decoded: SchemaText | null,
): PayloadPreview {
  if (bytes === null) return { kind: 'null', sizeBytes: -1, text: '', isTruncated: false }
  const sizeFields = { sizeBytes: bytes.length, isTruncated: false }
  if (bytes.length === 0) return { ...sizeFields, kind: 'empty', text: '' }
  if (decoded !== null && 'text' in decoded) return { ...sizeFields, kind: 'json', text: decoded.text }
  const text = format === 'auto' ? decodeStart(bytes, bytes.length) : decodeAs(bytes, format)
  if (text === null) return { ...sizeFields, kind: 'binary', text: bytes.toString('base64') }
  return {
    ...sizeFields,
    kind: typeof format === 'object' || (format === 'auto' && isJson(text)) ? 'json' : 'text',
    text,
  }
}
