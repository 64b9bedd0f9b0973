/**
 * Masks records before they leave the reader thread. Binary payloads are hidden completely, because masking rules apply
 * only to text.
 */

import { MASK } from '#broker/data'
import type { MaskContext, Masker } from '#broker/data/masking'
import type { RecordView } from '#broker/protocol'
import type { Payload, PayloadPreview, RecordPreview } from '#contract/kafka/messages'
import { findDecoded, showsNumberKey } from '../filters/masked-view.ts'
import { type ExportRow, isExportRow } from './export-row.ts'

/** Masks a row for the message grid or for an export. `record` is the view of it that filters test. */
export function maskRow(row: RecordPreview, masker: Masker, record: RecordView): RecordPreview | ExportRow {
  const decodedKey = findDecoded(record, 'key')
  const isNumber = row.key.kind === 'binary' && decodedKey === null && showsNumberKey(record.key(), masker)
  const key = isNumber ? row.key : maskPreview(row.key, masker, decodedKey)
  const maskedRow = { ...row, key, value: maskPreview(row.value, masker, findDecoded(record, 'value')) }
  if (!isExportRow(row)) return maskedRow
  const headers = row.headers.map(({ key, value }) => ({
    key,
    value: masker.hidesHeader(key)
      ? { ...HIDDEN_PAYLOAD, text: masker.hideText(value.text) }
      : maskPreview(value, masker),
  }))
  return { ...maskedRow, headers }
}

export function maskHeader(name: string, value: Payload, masker: Masker | null): Payload {
  if (masker === null) return value
  return masker.hidesHeader(name)
    ? withBytesFromText({ ...value, ...HIDDEN_PAYLOAD })
    : maskPayload(value, masker)
}

/** Masks the text of a payload. The raw bytes are replaced too, because the UI can show and save them. */
export function maskPayload(payload: Payload, masker: Masker, decoded: MaskContext | null = null): Payload {
  if (payload.kind === 'null') return payload
  if (payload.text === null) return withBytesFromText({ ...payload, ...HIDDEN_PAYLOAD, isPartial: false })
  const text = trimCutText(masker.mask(payload.text, decoded), payload.isPartial)
  return text === payload.text ? payload : withBytesFromText({ ...payload, text })
}

const HIDDEN_PAYLOAD = { kind: 'text', text: MASK } as const

function withBytesFromText(payload: Payload & { readonly text: string }): Payload {
  const bytes = Buffer.from(payload.text)
  return {
    ...payload,
    base64: bytes.toString('base64'),
    sizeBytes: payload.isPartial === true ? payload.sizeBytes : bytes.length,
  }
}

function maskPreview<
  Preview extends Pick<PayloadPreview, 'kind' | 'text'> &
    Partial<Pick<PayloadPreview, 'isTruncated' | 'textWithDefaults'>>,
>(preview: Preview, masker: Masker, decoded: MaskContext | null = null): Preview {
  if (preview.kind === 'binary') return { ...preview, ...HIDDEN_PAYLOAD, text: masker.hideText(preview.text) }
  const { text, textWithDefaults, isTruncated } = preview
  return {
    ...preview,
    text: trimCutText(masker.mask(text, decoded), isTruncated),
    ...(textWithDefaults !== undefined && { textWithDefaults: masker.mask(textWithDefaults, decoded) }),
  }
}

/**
 * Truncation can split a sensitive value so that no pattern matches it. To prevent such a leak, up to this many
 * characters are removed from the end of a truncated text.
 */
const MAX_TRIMMED_CHARACTERS = 256

function trimCutText(maskedText: string, isTruncated = false): string {
  if (!isTruncated) return maskedText
  return maskedText.slice(
    0,
    Math.max(maskedText.lastIndexOf('"') + 1, maskedText.length - MAX_TRIMMED_CHARACTERS),
  )
}
