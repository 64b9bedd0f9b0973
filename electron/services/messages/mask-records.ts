/**
 * Masks records before they leave the reader thread. Binary payloads are hidden completely, because masking rules apply
 * only to text.
 */

import { MASK } from '#broker/base/mask'
import type { Masker } from '#broker/serde/masker'
import type { Payload, PayloadPreview, RecordDetail, RecordPreview } from '#contract/messages'
import { type ExportRow, isExportRow } from './export-row.ts'

/** Masks a record row for the message grid or for an export. */
export function maskRow(row: RecordPreview, masker: Masker): RecordPreview | ExportRow {
  const maskedRow = { ...row, key: maskPreview(row.key, masker), value: maskPreview(row.value, masker) }
  if (!isExportRow(row)) return maskedRow
  const headers = row.headers.map(({ key, value }) => ({
    key,
    value: masker.hidesHeader(key) ? HIDDEN_PAYLOAD : maskPreview(value, masker),
  }))
  return { ...maskedRow, headers }
}

export function maskDetail(record: RecordDetail, masker: Masker): RecordDetail {
  return {
    ...record,
    key: maskPayload(record.key, masker),
    value: maskPayload(record.value, masker),
    headers: record.headers.map(({ key, value }) => ({
      key,
      value: masker.hidesHeader(key)
        ? withBytesFromText({ ...value, ...HIDDEN_PAYLOAD })
        : maskPayload(value, masker),
    })),
  }
}

/** Masks the text of a payload. The raw bytes are replaced too, because the UI can show and save them. */
export function maskPayload(payload: Payload, masker: Masker): Payload {
  if (payload.kind === 'null') return payload
  if (payload.text === null) return withBytesFromText({ ...payload, ...HIDDEN_PAYLOAD, isPartial: false })
  const text = maskText(payload.text, masker, payload.isPartial)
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
>(preview: Preview, masker: Masker): Preview {
  if (preview.kind === 'binary') return { ...preview, ...HIDDEN_PAYLOAD }
  const { text, textWithDefaults, isTruncated } = preview
  return {
    ...preview,
    text: maskText(text, masker, isTruncated),
    ...(textWithDefaults !== undefined && { textWithDefaults: masker.mask(textWithDefaults) }),
  }
}

/**
 * Truncation can split a sensitive value so that no pattern matches it. To prevent such a leak, up to this many
 * characters are removed from the end of a truncated text.
 */
const MAX_TRIMMED_CHARACTERS = 256

function maskText(text: string, masker: Masker, isTruncated = false): string {
  const maskedText = masker.mask(text)
  if (!isTruncated) return maskedText
  return maskedText.slice(
    0,
    Math.max(maskedText.lastIndexOf('"') + 1, maskedText.length - MAX_TRIMMED_CHARACTERS),
  )
}
