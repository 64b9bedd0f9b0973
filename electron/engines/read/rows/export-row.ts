/** A row of an export: a record with its complete payloads. */

import { isJson } from '#broker/data/serde'
import type { BatchHeader, RecordView } from '#broker/protocol'
import type { PayloadPreview, RecordPreview } from '#contract/kafka/messages'
import type { PayloadFormat } from '#contract/payload-formats'
import type { TextRecord } from '#logic/records/record-text'
import type { DecodedPayload, PayloadPart } from '../../decode/index.ts'
import { addDefaults, readPlainText } from './payload.ts'
import { type RowSource, toRecordRow } from './record-rows.ts'

export interface ExportRow extends RecordPreview {
  readonly headers: TextRecord['headers']
}

export function toExportRow(record: RecordView, batch: BatchHeader, source: RowSource): ExportRow {
  const row = toRecordRow(record, batch, source)
  const decodedValue = source.getDecodedPayload('value')
  const value = toFullPayload(record.value(), source.formats.value, decodedValue)
  return {
    ...row,
    key: toFullPayload(record.key(), source.formats.key, source.getDecodedPayload('key')),
    value: source.readsWideValues ? addDefaults({ ...row.value, ...value }, decodedValue) : value,
    headers: record
      .headers()
      .map((header) => ({ key: header.key, value: toFullPayload(header.value, 'auto', null) })),
  }
}

/** Like `toExportRow`, but a decoded payload has `decodedFrom`. */
export function createRowWithBytes(isMasked: boolean): typeof toExportRow {
  return (record, batch, source) => {
    const row = toExportRow(record, batch, source)
    const withBytes = (part: PayloadPart) => {
      const payload = row[part]
      const bytes = record[part]()
      if (bytes === null || payload.kind === 'binary') return payload
      const decoded = source.getDecodedPayload(part)
      // The text of invalid UTF-8 has replacement characters.
      if (decoded === null && !payload.text.includes('\ufffd')) return payload
      const schemaId = decoded !== null && 'text' in decoded ? decoded.key : undefined
      return { ...payload, decodedFrom: { base64: isMasked ? null : bytes.toString('base64'), schemaId } }
    }
    return { ...row, key: withBytes('key'), value: withBytes('value') }
  }
}

export function isExportRow(row: RecordPreview): row is ExportRow {
  return 'headers' in row
}

export function toFullPayload(
  bytes: Buffer | null,
  format: PayloadFormat,
  decodedText: DecodedPayload | null,
): PayloadPreview {
  if (bytes === null) return { kind: 'null', sizeBytes: -1, text: '', isTruncated: false }
  const sizeFields = { sizeBytes: bytes.length, isTruncated: false }
  if (bytes.length === 0) return { ...sizeFields, kind: 'empty', text: '' }
  if (decodedText !== null && 'text' in decodedText)
    return { ...sizeFields, kind: decodedText.kind, text: decodedText.text }
  const text = readPlainText(bytes, format, bytes.length)
  if (text === null) return { ...sizeFields, kind: 'binary', text: bytes.toString('base64') }
  return {
    ...sizeFields,
    kind: format !== 'text' && isJson(text) ? 'json' : 'text',
    text,
  }
}
