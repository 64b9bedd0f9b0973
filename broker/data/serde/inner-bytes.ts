/**
 * What a field of bytes contains, in Avro and Protobuf: a text, which includes JSON, a UUID, or binary data (ADR 43).
 *
 * `readBytes` is the inverse of `showBytes` for all bytes. It also reads the notation of the format, Base64 or one character
 * for each byte, so a string that could be both gets a mark (`byte-marks.ts`).
 */
import { isUtf8 } from 'node:buffer'
import { isObject } from '../../base/index.ts'
import { type JsonNode, parseJsonNode } from '../json/json-node.ts'
import { BYTE_MARKS, type ByteMark } from '../paths/byte-marks.ts'
import { PayloadError } from '../payload-error.ts'
import type { AnyType } from './protobuf/any-types.ts'
import type { Notation } from './schema-codec.ts'
import { isJson, readText } from './text-decoder.ts'

/** What the schema says about a field of bytes. */
export interface BytesField {
  readonly name: string
  readonly notation: Notation
  /** False if the text of a UUID is also valid in the notation, as in Avro's `bytes`. */
  readonly takesPlainUuid: boolean
  /** True for a hash, a trace id or a number. Its bytes are no UUID, and they are text only by chance. */
  readonly isNumeric: boolean
  /** The name of Avro's `fixed`. */
  readonly typeName?: string | undefined
}

/** One way in which a field has been shown. `kind` is what the bytes were, and `reading` is what their string means without a mark. */
export interface ByteForm {
  readonly field: BytesField
  readonly kind: ByteMark
  readonly reading: ByteMark
}

/** What a decoder has found in the bytes and in the `Any` fields of one payload. */
export interface InnerParts {
  /** What the text does not show in a readable form. `text` is the string that stands for the bytes, if there is one. */
  readonly binary: { readonly bytes: Buffer; readonly text?: string; readonly isAny?: boolean }[]
  readonly forms: ByteForm[]
  /** The types of the messages in `Any` fields. */
  readonly anyTypes: AnyType[]
  /** Why an `Any` is not decoded. */
  problem?: string
}

/** The size of a UUID. */
export const UUID_BYTES = 16
/** That of SHA-512. */
const MAX_NUMERIC_BYTES = 64
/** Fewer random bytes are too often a valid text. */
const MIN_CERTAIN_TEXT_BYTES = 12

const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i
const HASH_NAME = /(?:trace|span)_?id|hash|digest|checksum|md5|sha_?\d/i
const ADDRESS_NAME = /^ip(?:$|_|v\d|addr)|_ip$/i
/** Random bytes rarely contain so many printable characters in a row. */
const EMBEDDED_TEXT = /[ -~]{10}/
/** One of 50 checksums of four bytes is a valid text. */
const MIN_MASKED_TEXT_BYTES = 5
/** A person can type these for bytes (`hex-bytes.ts`). */
const HEX_DIGITS = /^(?:0x[\da-f]*|[\da-f]{2}[\da-f ]*)$/i

/** Decoding is synchronous, so the readers of all formats and depths report to one place. */
let observer: { parts?: InnerParts; readonly marksAll: boolean } | null = null

/** Runs a decoder, and returns its text with what it has found inside. With `marksAll`, every text in bytes has its mark. */
export function observeParts<Text>(
  decode: () => Text,
  marksAll = false,
): { readonly text: Text; readonly innerParts: InnerParts | undefined } {
  const outer = observer
  const own: NonNullable<typeof observer> = { marksAll }
  observer = own
  try {
    return { text: decode(), innerParts: own.parts }
  } finally {
    observer = outer
  }
}

let sourceForms: readonly ByteForm[] = []

/** Runs an encoder whose text has lost its marks, as the rows of a query have. `readBytes` then reads a string as its source showed it. */
export function withSourceForms<Result>(forms: readonly ByteForm[], encode: () => Result): Result {
  sourceForms = forms
  try {
    return encode()
  } finally {
    sourceForms = []
  }
}

/**
 * Returns the bytes that the source field with this name shows as `text`, or null if it has no such form. See `withSourceForms`.
 * @throws PayloadError if the field has several such forms, or if the string can be from a field with another name, where it meant other bytes.
 */
export function restoreBytes(text: string, target: BytesField): Buffer | null {
  if (sourceForms.length === 0) return null
  const ownForms = sourceForms.filter(({ field }) => foldName(field.name) === foldName(target.name))
  const candidates = (ownForms.length > 0 ? ownForms : sourceForms).flatMap(({ field, kind, reading }) => {
    const bytes = readString(text, field) === reading ? readKind(kind, text, field) : null
    const shown = bytes && describeBytes(bytes, field)
    return bytes && shown?.kind === kind && shown.text === text ? [bytes] : []
  })
  const restored = ownForms.length > 0 ? candidates[0] : readKind(readString(text, target), text, target)
  if (candidates.some((bytes) => !restored?.equals(bytes)))
    throw new PayloadError(
      `The string in ${target.name} can stand for different bytes. Select it as {'@utf8': …} for a text, {'@uuid': …} for a UUID of 16 bytes, or {'@bytes': …} for binary data.`,
    )
  return candidates[0] ?? null
}

/** Returns the list that the caller of `observeParts` receives. */
export function reportedParts(): InnerParts | null {
  if (observer === null) return null
  observer.parts ??= { binary: [], forms: [], anyTypes: [] }
  return observer.parts
}

/** True if the name of a field or type says that its bytes are a hash, a trace id or an address. */
export function isNumericName(name: string): boolean {
  return HASH_NAME.test(name) || ADDRESS_NAME.test(name)
}

/** Returns the JSON value that shows the bytes. */
export function showBytes(bytes: Buffer, field: BytesField): string | Partial<Record<ByteMark, string>> {
  if (bytes.length === 0) return ''
  const { kind, text, isNumeric } = describeBytes(bytes, field)
  const reading = kind === '@bytes' && field.notation === 'base64' ? kind : readString(text, field)
  const parts = reportedParts()
  parts?.forms.push({ field, kind, reading })
  if (kind === '@bytes' && (!isNumeric || canBeSensitive(bytes, field))) parts?.binary.push({ bytes, text })
  const isDoubtfulText =
    kind === '@utf8' && (observer?.marksAll || (field.notation === 'base64' && HEX_DIGITS.test(text)))
  return kind === reading && !isDoubtfulText ? text : { [kind]: text }
}

/** Returns the bytes of a string or a marked string, or null for any other value. @throws PayloadError, see `restoreBytes`. */
export function readBytes(value: unknown, field: BytesField): Buffer | null {
  if (typeof value === 'string')
    return restoreBytes(value, field) ?? readKind(readString(value, field), value, field)
  const [[mark, text] = [], other] = isObject(value) ? Object.entries(value) : []
  return typeof text === 'string' && other === undefined ? readKind(mark, text, field) : null
}

/** Returns the mark and the string of a node such as `{"@utf8": "PAID"}`, or null. */
export function readMarked(node: JsonNode): { readonly mark: ByteMark; readonly text: string } | null {
  const [entry, other] = node.kind === 'object' ? node.entries : []
  const mark = BYTE_MARKS.find((each) => each === entry?.key)
  return mark && other === undefined && entry?.value.kind === 'string'
    ? { mark, text: entry.value.value }
    : null
}

/**
 * Adds marks to an edited text, so that a field keeps its kind: if `ORD-1` is changed to `ORD12345`, it stays a text, although
 * that is also Base64. `decodeOriginal` returns the text before the edit.
 */
export function keepByteKinds(text: string, decodeOriginal: () => string, notation: Notation): string {
  const original = observeParts(decodeOriginal, true).text
  if (!original.includes('{"@u')) return text
  const field = { name: '', notation, takesPlainUuid: notation === 'base64', isNumeric: false }
  let result = ''
  let position = 0
  const visit = (node: JsonNode, before: JsonNode | undefined): void => {
    if (node.kind === 'array' && before?.kind === 'array')
      for (const [index, item] of node.items.entries())
        visit(item, before.items[index] ?? before.items.at(-1))
    if (node.kind === 'object' && before?.kind === 'object') {
      const values = new Map(before.entries.map(({ key, value }) => [foldName(key), value]))
      for (const { key, value } of node.entries) visit(value, values.get(foldName(key)))
    }
    const marked = before && readMarked(before)
    if (node.kind !== 'string' || !marked || !keepsKind(node.value, marked, field)) return
    result += `${text.slice(position, node.start)}{"${marked.mark}":${node.text}}`
    position = node.end
  }
  visit(parseJsonNode(text), parseJsonNode(original, { allowsDuplicateKeys: true }))
  return result + text.slice(position)
}

/** Returns the text of a UUID with its dashes. */
export function formatUuid(bytes: Buffer): string {
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
}

/** Returns the 16 bytes of a UUID, or null for another text. */
export function parseUuid(text: string): Buffer | null {
  return UUID.test(text) ? Buffer.from(text.replaceAll('-', ''), 'hex') : null
}

function describeBytes(bytes: Buffer, field: BytesField) {
  const isNumeric = field.isNumeric && bytes.length <= MAX_NUMERIC_BYTES
  const text = isNumeric && bytes.length <= UUID_BYTES ? null : findText(bytes)
  if (text !== null) return { kind: '@utf8', text, isNumeric } as const
  if (!isNumeric && isUuid(bytes)) return { kind: '@uuid', text: formatUuid(bytes), isNumeric } as const
  return { kind: '@bytes', text: bytes.toString(field.notation), isNumeric } as const
}

/** A name does not prove that bytes are a hash, and no masking pattern can find a text or an address in their notation. */
function canBeSensitive(bytes: Buffer, { name, typeName = '' }: BytesField): boolean {
  return (
    ADDRESS_NAME.test(name) ||
    ADDRESS_NAME.test(typeName) ||
    EMBEDDED_TEXT.test(bytes.toString('latin1')) ||
    (bytes.length >= MIN_MASKED_TEXT_BYTES && findText(bytes) !== null)
  )
}

function readKind(mark: string | undefined, text: string, { notation }: BytesField): Buffer | null {
  if (/\p{Cs}/u.test(text)) return null
  if (mark === '@utf8') return Buffer.from(text)
  if (mark === '@uuid') return parseUuid(text)
  return mark === '@bytes' && fitsNotation(text, notation) ? Buffer.from(text, notation) : null
}

/** A field of Protobuf has two names. */
function foldName(name: string): string {
  return name.replaceAll('_', '').toLowerCase()
}

/** False if the string needs no mark, or if it is plainly in the notation of the format, as in an export of version 0.9.0. */
function keepsKind(
  text: string,
  before: NonNullable<ReturnType<typeof readMarked>>,
  field: BytesField,
): boolean {
  if (before.mark !== '@utf8') return before.mark === '@uuid' && UUID.test(text)
  const kind = readString(text, field)
  if (kind !== '@bytes') return kind === '@uuid'
  const raw = Buffer.from(text, field.notation)
  if (raw.equals(Buffer.from(before.text)) || findText(Buffer.from(text)) === null) return false
  if (field.notation === 'latin1') return !isUtf8(raw)
  if (text.endsWith('=') || text.startsWith('0x')) return false
  return raw.length < MIN_CERTAIN_TEXT_BYTES || findText(raw) === null
}

/** Returns what a string without a mark means. */
function readString(text: string, { notation, takesPlainUuid }: BytesField): ByteMark {
  if (takesPlainUuid && UUID.test(text)) return '@uuid'
  if (!fitsNotation(text, notation)) return '@utf8'
  if (notation === 'base64') return '@bytes'
  // oxlint-disable-next-line no-control-regex -- ASCII has the same bytes in both readings
  if (!/[^\t\n\r -\u007f]/.test(text)) return '@utf8'
  // JSON is UTF-8. Avro's own notation of such JSON has two or more characters for a letter beyond ASCII.
  return /^\s*[[{]/.test(text) && !isUtf8(Buffer.from(text, 'latin1')) && isJson(text) ? '@utf8' : '@bytes'
}

/** ProtoJSON also takes Base64 for URLs, and without padding. No encoder sets the spare bits of the last character. */
function fitsNotation(text: string, notation: Notation): boolean {
  if (notation === 'latin1') return !/[\u0100-\uffff]/.test(text)
  if (!/^[\w+/-]*={0,2}$/.test(text)) return false
  const digits = text.replace(/={1,2}$/, '')
  if (digits !== text) return digits.length % 4 > 1
  const lastGroup = digits.slice(digits.length - (digits.length % 4))
  const encoded = Buffer.from(lastGroup, 'base64').toString('base64url')
  return encoded === lastGroup.replaceAll('+', '-').replaceAll('/', '_')
}

function findText(bytes: Buffer): string | null {
  const text = isUtf8(bytes) ? readText(bytes) : null
  return typeof text === 'string' ? text : null
}

/** Any 16 bytes can be one, as in .NET's order. A short message with a string inside is none, unless it has the variant of RFC 9562. */
function isUuid(bytes: Buffer): boolean {
  if (bytes.length !== UUID_BYTES) return false
  return (bytes.readUInt8(8) & 0xc0) === 0x80 || !EMBEDDED_TEXT.test(bytes.toString('latin1'))
}
