/** Converts payloads for the UI: null, empty, JSON, text or binary. */

import type { Decoder, PayloadSource } from '#broker/serde/decoder'
import { decodeStart, isJson } from '#broker/serde/text-decoder'
import {
  type Payload,
  type PayloadFormat,
  type PayloadPreview,
  PREVIEW_CHARACTERS,
  VALUE_PART_BYTES,
  type ValuePart,
} from '#contract/messages'
import { decodeProtobuf } from '../decode-protobuf.ts'
import { decodeAs, hexText } from '../payload-format.ts'
import type { SchemaText } from '../schema-payload.ts'

/** Number of bytes that are decoded for a preview. A character has at most four bytes. */
const PREVIEW_BYTES = PREVIEW_CHARACTERS * 4

/** Number of bytes in a binary preview. Each byte is shown as two digits and a space. */
const BINARY_PREVIEW_BYTES = Math.floor(PREVIEW_CHARACTERS / 3)

/** Returns the preview for a row. Without a schema, decodes only the first bytes. */
export function previewOf(
  bytes: Buffer | null,
  format: PayloadFormat = 'auto',
  decoded: SchemaText | null = null,
): PayloadPreview {
  if (bytes === null) return { kind: 'null', sizeBytes: -1, text: '', isTruncated: false }
  if (bytes.length === 0) return { kind: 'empty', sizeBytes: 0, text: '', isTruncated: false }
  if (decoded !== null) return { ...decodedPreview(bytes, decoded), schemaKey: decoded.key }
  return typeof format === 'object'
    ? decodedPreview(bytes, decodeProtobuf(bytes, format))
    : plainPreview(bytes, format)
}

function decodedPreview(
  bytes: Buffer,
  decoded: { readonly text: string } | { readonly reason: string },
): PayloadPreview {
  if ('reason' in decoded) return { ...plainPreview(bytes, 'auto'), undecodedReason: decoded.reason }
  return {
    kind: 'json',
    sizeBytes: bytes.length,
    text: decoded.text.slice(0, PREVIEW_CHARACTERS),
    isTruncated: decoded.text.length > PREVIEW_CHARACTERS,
  }
}

function plainPreview(bytes: Buffer, format: PayloadFormat): PayloadPreview {
  const sizeBytes = bytes.length
  const head =
    format === 'auto'
      ? decodeStart(bytes, PREVIEW_BYTES)
      : decodeAs(format === 'text' ? bytes.subarray(0, PREVIEW_BYTES) : bytes, format)
  if (head === null) {
    const text = hexText(bytes.subarray(0, BINARY_PREVIEW_BYTES))
    return { kind: 'binary', sizeBytes, text, isTruncated: bytes.length > BINARY_PREVIEW_BYTES }
  }
  return {
    kind: format === 'auto' && looksLikeJson(head) ? 'json' : 'text',
    sizeBytes,
    text: head.slice(0, PREVIEW_CHARACTERS),
    isTruncated: head.length > PREVIEW_CHARACTERS || bytes.length > PREVIEW_BYTES,
  }
}

/** Returns the complete payload. */
export async function payloadOf(
  bytes: Buffer | null,
  decoder: Decoder,
  source: PayloadSource,
): Promise<Payload> {
  if (bytes === null) return { kind: 'null', sizeBytes: -1, text: null, base64: null, undecodedReason: null }
  if (bytes.length === 0) return { kind: 'empty', sizeBytes: 0, text: '', base64: '', undecodedReason: null }
  const result = await decoder.decode(bytes, source)
  const rawFields = { sizeBytes: bytes.length, base64: bytes.toString('base64') }
  return result.isDecoded
    ? { ...rawFields, kind: result.kind, text: result.text, undecodedReason: null }
    : { ...rawFields, kind: 'binary', text: null, undecodedReason: result.reason }
}

/** Returns the beginning of a large value. Decodes only this part. */
export function startOfValue(bytes: Buffer, format: PayloadFormat): Payload {
  const start = bytes.subarray(0, VALUE_PART_BYTES)
  const text =
    format === 'auto'
      ? decodeStart(bytes, VALUE_PART_BYTES)
      : format === 'text'
        ? start.toString('utf8')
        : null
  return {
    kind: text === null ? 'binary' : format === 'auto' && looksLikeJson(text) ? 'json' : 'text',
    sizeBytes: bytes.length,
    text,
    base64: start.toString('base64'),
    undecodedReason: null,
    isPartial: true,
  }
}

/** Splits a payload into chunks that are small enough not to block the UI. */
export function* splitPayload({ kind, text, base64, undecodedReason }: Payload): Generator<ValuePart> {
  const allBase64 = base64 ?? ''
  const base64Characters = (VALUE_PART_BYTES / 3) * 4
  const partCount = Math.max(
    1,
    Math.ceil(allBase64.length / base64Characters),
    Math.ceil((text?.length ?? 0) / VALUE_PART_BYTES),
  )
  for (let index = 0; index < partCount; index += 1) {
    yield {
      kind,
      undecodedReason,
      text: text?.slice(index * VALUE_PART_BYTES, (index + 1) * VALUE_PART_BYTES) ?? null,
      base64: allBase64.slice(index * base64Characters, (index + 1) * base64Characters),
    }
  }
}

/** A truncated preview cannot be parsed, so any text that starts with `{` or `[` counts as JSON. */
function looksLikeJson(text: string): boolean {
  return /^\s*[{[]/.test(text) || (text.length < PREVIEW_CHARACTERS && isJson(text))
}
