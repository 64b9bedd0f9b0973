/** Converts record keys and values for display, and classifies each as null, empty, JSON, text or binary. */

import { decodeTextPrefix, isJson, readText } from '#broker/data/serde'
import {
  type Payload,
  type PayloadPreview,
  PREVIEW_CHARACTERS,
  VALUE_CHUNK_BYTES,
  type ValueChunk,
  WIDE_PREVIEW_CHARACTERS,
} from '#contract/kafka/messages'
import type { PayloadFormat } from '#contract/payload-formats'
import { type DecodedPayload, formatHex, isUtf8 } from '../../decode/index.ts'

/** Number of bytes that are decoded for a preview. A character has at most four bytes. */
const PREVIEW_BYTES = PREVIEW_CHARACTERS * 4

/** Number of bytes in a binary preview. Each byte is shown as two digits and a space. */
const BINARY_PREVIEW_BYTES = Math.floor(PREVIEW_CHARACTERS / 3)

/** Returns a longer preview of a JSON payload that `toPayloadPreview` has cut. */
export function widenPreview(
  preview: PayloadPreview,
  bytes: Buffer | null,
  decoded: DecodedPayload | null,
): PayloadPreview {
  if (
    !preview.isTruncated ||
    preview.kind !== 'json' ||
    bytes === null ||
    preview.undecodedReason !== undefined
  )
    return preview
  const maxBytes = WIDE_PREVIEW_CHARACTERS * 4
  const isDecoded = decoded !== null && 'text' in decoded
  const text = isDecoded ? decoded.text : decodeTextPrefix(bytes, maxBytes)
  if (text === null) return preview
  const isTruncated = text.length > WIDE_PREVIEW_CHARACTERS || (!isDecoded && bytes.length > maxBytes)
  return { ...preview, text: text.slice(0, WIDE_PREVIEW_CHARACTERS), isTruncated }
}

/** Adds `textWithDefaults`. A preview that is cut gets none, because its size would have no limit. */
export function addDefaults(preview: PayloadPreview, decoded: DecodedPayload | null): PayloadPreview {
  const text = preview.isTruncated ? undefined : decoded?.decodeWithDefaults?.()
  return text === undefined || text === preview.text ? preview : { ...preview, textWithDefaults: text }
}

/**
 * Returns the short form of a payload that the message grid shows. For plain text or binary data, decodes only the
 * first bytes.
 */
export function toPayloadPreview(
  bytes: Buffer | null,
  format: PayloadFormat = 'auto',
  decoded: DecodedPayload | null = null,
): PayloadPreview {
  if (bytes === null) return { kind: 'null', sizeBytes: -1, text: '', isTruncated: false }
  if (bytes.length === 0) return { kind: 'empty', sizeBytes: 0, text: '', isTruncated: false }
  if (decoded === null) return createPlainPreview(bytes, format)
  const source = {
    ...(decoded.key === undefined ? {} : { schemaKey: decoded.key }),
    ...(decoded.format === undefined ? {} : { format: decoded.format }),
  }
  if ('reason' in decoded)
    return { ...createPlainPreview(bytes, format), undecodedReason: decoded.reason, ...source }
  return {
    kind: decoded.kind,
    sizeBytes: bytes.length,
    text: decoded.text.slice(0, PREVIEW_CHARACTERS),
    isTruncated: decoded.text.length > PREVIEW_CHARACTERS,
    ...source,
  }
}

/** Returns the first `maxBytes` of a payload that needs no decoding as text, or null if it is shown as bytes. */
export function readPlainText(bytes: Buffer, format: PayloadFormat, maxBytes: number): string | null {
  if (format === 'text') return bytes.toString('utf8', 0, maxBytes)
  return isUtf8(format) ? decodeTextPrefix(bytes, maxBytes) : null
}

function createPlainPreview(bytes: Buffer, format: PayloadFormat): PayloadPreview {
  const sizeBytes = bytes.length
  const textPrefix = readPlainText(bytes, format, PREVIEW_BYTES)
  if (textPrefix === null) {
    const text = formatHex(bytes.subarray(0, BINARY_PREVIEW_BYTES))
    return { kind: 'binary', sizeBytes, text, isTruncated: bytes.length > BINARY_PREVIEW_BYTES }
  }
  return {
    kind: format !== 'text' && looksLikeJson(textPrefix) ? 'json' : 'text',
    sizeBytes,
    text: textPrefix.slice(0, PREVIEW_CHARACTERS),
    isTruncated: textPrefix.length > PREVIEW_CHARACTERS || bytes.length > PREVIEW_BYTES,
  }
}

/** Returns the complete payload. */
export function toPayload(
  bytes: Buffer | null,
  format: PayloadFormat = 'auto',
  decoded: DecodedPayload | null = null,
): Payload {
  if (bytes === null) return { kind: 'null', sizeBytes: -1, text: null, base64: null, undecodedReason: null }
  if (bytes.length === 0 && decoded?.key === undefined)
    return { kind: 'empty', sizeBytes: 0, text: '', base64: '', undecodedReason: null }
  const result = decoded ?? decodePlain(bytes, format)
  const fields = {
    sizeBytes: bytes.length,
    base64: bytes.toString('base64'),
    ...(result.format === undefined ? {} : { format: result.format }),
  }
  return 'text' in result
    ? { ...fields, kind: result.kind, text: result.text, undecodedReason: null }
    : { ...fields, kind: 'binary', text: null, undecodedReason: result.reason }
}

function decodePlain(bytes: Buffer, format: PayloadFormat): DecodedPayload {
  if (format === 'text') return { kind: 'text', text: bytes.toString() }
  if (!isUtf8(format)) return { reason: 'The selected format shows the raw bytes.' }
  const text = readText(bytes)
  if (typeof text !== 'string') return text
  // Producers in .NET can write a byte order mark before JSON.
  return { kind: isJson(text.replace(/^\ufeff(?=\s*[{[])/, '')) ? 'json' : 'text', text }
}

/** Returns the beginning of a large value that needs no decoding. */
export function decodeValuePrefix(bytes: Buffer, format: PayloadFormat): Payload {
  const firstBytes = bytes.subarray(0, VALUE_CHUNK_BYTES)
  const text = readPlainText(bytes, format, VALUE_CHUNK_BYTES)
  return {
    kind: text === null ? 'binary' : format !== 'text' && looksLikeJson(text) ? 'json' : 'text',
    sizeBytes: bytes.length,
    text,
    base64: firstBytes.toString('base64'),
    undecodedReason: null,
    isPartial: true,
  }
}

/** Splits a payload into chunks that are small enough not to block the UI. */
export function* splitPayload({ kind, text, base64, undecodedReason }: Payload): Generator<ValueChunk> {
  const allBase64 = base64 ?? ''
  const base64CharactersPerChunk = (VALUE_CHUNK_BYTES / 3) * 4
  const chunkCount = Math.max(
    1,
    Math.ceil(allBase64.length / base64CharactersPerChunk),
    Math.ceil((text?.length ?? 0) / VALUE_CHUNK_BYTES),
  )
  for (let index = 0; index < chunkCount; index += 1) {
    yield {
      kind,
      undecodedReason,
      text: text?.slice(index * VALUE_CHUNK_BYTES, (index + 1) * VALUE_CHUNK_BYTES) ?? null,
      base64: allBase64.slice(index * base64CharactersPerChunk, (index + 1) * base64CharactersPerChunk),
    }
  }
}

/**
 * Returns true if the text is probably JSON. A truncated preview cannot be parsed, so any text that starts with `{` or
 * `[` counts as JSON.
 */
function looksLikeJson(text: string): boolean {
  return /^\s*[{[]/.test(text) || (text.length < PREVIEW_CHARACTERS && isJson(text))
}
