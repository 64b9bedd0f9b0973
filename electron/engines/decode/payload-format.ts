/** Decodes and encodes keys and values in the formats that need no schema registry, such as Long or MessagePack. */

import { PayloadError } from '#broker/data'
import {
  CHARACTER_SET_CODECS,
  cborCodec,
  decodeWindowedKey,
  detectWindowFormat,
  encodeWindowedKey,
  FIXED_SIZE_CODECS,
  type FormatCodec,
  gzipCodec,
  type InternalFormat,
  InvalidSchemaError,
  isAvroContainer,
  isInternalFormat,
  isJson,
  isWindowFormat,
  messagePackCodec,
  openPlainProtobufCodec,
  rawProtobufCodec,
  readText,
  type SchemaCodec,
  startsWithUtf16Mark,
  windowSizeBytes,
  xmlCodec,
} from '#broker/data/serde'
import { type CodecFormat, FORMATS, type FormatName, type PayloadFormat } from '#contract/payload-formats'
import type { AvroSchema } from '#contract/types/avro-schema'
import type { ProtoSchema } from '#contract/types/proto-schema'
import { openAvroSchema, readContainer } from './avro-payload.ts'
import { type DecoderContext, isDecoder, openDecoder } from './decoder-plugin.ts'
import { type DecodedPayload, decodeWithCodec } from './schema-payload.ts'

const CODECS: Readonly<Record<CodecFormat, FormatCodec>> = {
  ...FIXED_SIZE_CODECS,
  ...CHARACTER_SET_CODECS,
  gzip: gzipCodec,
  messagepack: messagePackCodec,
  cbor: cborCodec,
  xml: xmlCodec,
  'protobuf-raw': rawProtobufCodec,
}

/** The formats that show the bytes as they are, unless they detect something else. */
type RawFormat = 'auto' | 'registry' | 'text' | 'hex'

/** Returns true if the UI shows payloads of this format as UTF-8, unless they have a schema or a detected format. */
export function isUtf8(format: PayloadFormat): format is Exclude<RawFormat, 'hex'> {
  return format === 'auto' || format === 'registry' || format === 'text'
}

/** Decodes a payload. If the bytes do not match the format, the result contains the reason. */
export function decodeAs(
  bytes: Buffer,
  format: Exclude<PayloadFormat, RawFormat | InternalFormat>,
  context?: DecoderContext,
): DecodedPayload {
  if (isDecoder(format)) {
    const decoded = tryDecode(() => openDecoder(format).decode(bytes, context))
    return 'text' in decoded && !isJson(decoded.text) ? { ...decoded, kind: 'text' } : decoded
  }
  if (format === 'avro-container') return decodeContainerPayload(bytes)
  if (typeof format === 'object') {
    if ('container' in format && format.container !== undefined) return decodeContainerPayload(bytes)
    try {
      const decoded = decodeWithCodec(bytes, openSchemaFiles(format))
      return 'avroFiles' in format ? { ...decoded, avroSchema: format } : decoded
    } catch (error) {
      return toFailure(error)
    }
  }
  if (isWindowFormat(format)) return { format, ...tryDecode(() => decodeWindowedKey(bytes, format, null)) }
  const { kind } = FORMATS[format]
  const result = tryDecode(() => CODECS[format].decode(bytes))
  if ('reason' in result || kind === 'json') return { format, ...result }
  return { ...result, format, kind: kind === 'text' && isJson(result.text) ? 'json' : 'text' }
}

/** Runs a function that returns JSON text. If the payload or its schema is invalid, the result contains the reason. */
export function tryDecode(decode: () => string): DecodedPayload {
  try {
    return { kind: 'json', text: decode() }
  } catch (error) {
    return toFailure(error)
  }
}

function decodeContainerPayload(bytes: Buffer): DecodedPayload {
  try {
    return { format: 'avro-container', kind: 'json', ...readContainer(bytes) }
  } catch (error) {
    return { format: 'avro-container', ...toFailure(error) }
  }
}

function toFailure(error: unknown): { readonly reason: string } {
  if (error instanceof PayloadError || error instanceof InvalidSchemaError) return { reason: error.message }
  throw error
}

/** Decodes a key whose bytes leave no doubt about its format. Returns null for any other key. */
export function decodeDetectedKey(bytes: Buffer): DecodedPayload | null {
  const format = detectWindowFormat(bytes, 0, bytes.length)
  if (format === null) return decodeMarkedText(bytes)
  const key = bytes.subarray(0, bytes.length - windowSizeBytes(format))
  return key.length === 8 || typeof readText(key) === 'string' ? ifDecoded(decodeAs(bytes, format)) : null
}

/** The start of a map whose first key is a word. Other bytes rarely are both this and a complete value. */
const MAP_WITH_NAMES = /^\{"[A-Za-z_@$][\w.@$-]*":/

/** Decodes a value whose bytes leave no doubt about its format. Returns null for any other value. */
export function decodeDetectedValue(bytes: Buffer): DecodedPayload | null {
  const [first = 0, second, third] = bytes
  if (first === 0xd9 && second === 0xd9 && third === 0xf7) return ifDecoded(decodeAs(bytes, 'cbor')) // CBOR's own mark
  const isMessagePackMap = (first > 0x80 && first <= 0x8f) || first === 0xde || first === 0xdf
  const isCborMap = (first > 0xa0 && first <= 0xba) || first === 0xbf
  if (!isMessagePackMap && !isCborMap) return decodeMarkedText(bytes)
  const result = decodeAs(bytes, isCborMap ? 'cbor' : 'messagepack')
  return 'text' in result && MAP_WITH_NAMES.test(result.text) ? result : null
}

function decodeMarkedText(bytes: Buffer): DecodedPayload | null {
  if (bytes[0] === 0x1f && bytes[1] === 0x8b && bytes[2] === 8) return decodeAs(bytes, 'gzip')
  if (isAvroContainer(bytes)) return decodeContainerPayload(bytes)
  const result = startsWithUtf16Mark(bytes) ? decodeAs(bytes, 'utf-16') : null
  // One random payload in 32,768 starts like the mark. Unlike most text, it rarely contains an ASCII letter or digit.
  return result !== null &&
    'text' in result &&
    /^[^\p{Cn}\p{Co}\ufffd]*$/u.test(result.text) &&
    /\w/.test(result.text)
    ? result
    : null
}

function ifDecoded(result: DecodedPayload): DecodedPayload | null {
  return 'text' in result ? result : null
}

interface EncodeOptions {
  /** Encodes the whole text, or the inner key of a windowed key. */
  readonly encodeWithSchema?: ((json: string) => Buffer) | null
  /** See `FormatCodec.rewrite`. */
  readonly original?: Buffer | undefined
}

/** Returns the bytes that `format` shows as `text`. @throws PayloadError. */
export function encodeAs(
  text: string,
  format: FormatName,
  { encodeWithSchema = null, original }: EncodeOptions = {},
): Buffer {
  if (isWindowFormat(format)) return encodeWindowedKey(text, format, encodeWithSchema)
  if (encodeWithSchema !== null) return encodeWithSchema(text)
  if (isUtf8(format)) return Buffer.from(text)
  if (isInternalFormat(format))
    throw new PayloadError('Loupe reads this format but does not write it. Enter the bytes as hex digits.')
  if (format === 'avro-container')
    throw new PayloadError(
      'An Avro container needs a schema, and Loupe has none for these records. Choose an .avsc file for the topic.',
    )
  if (format !== 'hex')
    return (original && CODECS[format].rewrite?.(original, text)) ?? CODECS[format].encode(text)
  const digits = text.replace(/^0x|\s+/g, '')
  if (digits.length % 2 === 0 && /^[\da-f]*$/i.test(digits)) return Buffer.from(digits, 'hex')
  throw new PayloadError('Hex needs two digits, 0 to 9 or a to f, for each byte.')
}

/** Formats bytes as lower-case hex pairs, separated by spaces. */
export function formatHex(bytes: Buffer): string {
  return bytes.toString('hex').replace(/(..)(?=.)/g, '$1 ')
}

/** Returns the codec of the user's schema or decoder. @throws PayloadError; InvalidSchemaError. */
export function openOwnCodec(format: Exclude<PayloadFormat, string>): SchemaCodec {
  return isDecoder(format) ? openDecoder(format) : openSchemaFiles(format)
}

/** Caches the codec or the error by the instance of the schema, so that a scan parses its files once. */
const fileCodecs = new WeakMap<ProtoSchema | AvroSchema, SchemaCodec | PayloadError | InvalidSchemaError>()

/** @throws PayloadError or InvalidSchemaError. */
export function openSchemaFiles(schema: ProtoSchema | AvroSchema): SchemaCodec {
  const cached = fileCodecs.get(schema)
  if (cached instanceof Error) throw cached
  try {
    const codec =
      cached ??
      ('files' in schema ? openPlainProtobufCodec(schema.files, schema.message) : openAvroSchema(schema))
    fileCodecs.set(schema, codec)
    return codec
  } catch (error) {
    if (error instanceof PayloadError || error instanceof InvalidSchemaError) fileCodecs.set(schema, error)
    throw error
  }
}
