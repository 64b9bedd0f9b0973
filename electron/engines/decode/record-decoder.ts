/**
 * Decodes the keys and values of one topic. The message grid, the inspector, filters, exports and SQL all use this
 * class, so they show the same text.
 */

import { BoundedCache, LONG_BYTES } from '#broker/base'
import {
  ConnectEnvelopeCodec,
  decodeInternalRecord,
  decodeWindowedKey,
  detectWindowFormat,
  type InternalFormat,
  internalFormatOfTopic,
  isAvroContainer,
  isInternalFormat,
  isWindowFormat,
  readMessageName,
  type SchemaCodec,
  type SchemaText,
  type WindowFormat,
  windowSizeBytes,
} from '#broker/data/serde'
import type { RecordView, SchemaIdOrGuid } from '#broker/protocol'
import type { PayloadFormat, PayloadFormats } from '#contract/payload-formats'
import { type DecoderContext, isDecoder } from './decoder-plugin.ts'
import {
  decodeAs,
  decodeDetectedKey,
  decodeDetectedValue,
  isUtf8,
  openSchemaFiles,
  tryDecode,
} from './payload-format.ts'
import type { SchemaDecoder } from './schema-decoders.ts'
import {
  type MatcherOptions,
  type PayloadWithDecoder,
  SchemaMatcher,
  type Schemas,
} from './schema-matcher.ts'
import { type DecodedPayload, decodeWithSchema, hasSchemaHeader, type PayloadPart } from './schema-payload.ts'

/** The selected formats, and the name of the topic. Automatic detection needs the name to be exact. */
export interface TopicFormats extends PayloadFormats {
  readonly topic?: string
}

/**
 * How the text of a payload comes from its bytes. `plain`: the bytes are the text. `envelope`: they are too, except for the
 * decimals and times of Connect's envelope. Otherwise, the codec decodes the bytes after a schema id.
 */
export type Storage = 'plain' | 'envelope' | SchemaCodec

/** A schema that has decoded a payload of the topic. */
interface ProvenSchema {
  readonly decoder: Extract<SchemaDecoder, { readonly codec: SchemaCodec }>
  readonly isCertain: boolean
}

/** Maximum number of proven schemas of the keys, and of the values. */
const MAX_PROVEN_SCHEMAS = 1_000
/** A magic byte and an id. */
const FRAME_BYTES = 5

/** The key or the value of the current record. */
interface PartState {
  readonly matcher: SchemaMatcher | null
  /** By id. A payload with one of these skips the tests that tell an id from other bytes. */
  readonly provenSchemas: BoundedCache<number, ProvenSchema>
  format: PayloadFormat
  bytes: Buffer | null
  window: WindowFormat | null
  schema: PayloadWithDecoder | null
  /** Undefined until the payload is decoded. */
  decoded: DecodedPayload | null | undefined
  /** Only for a decoder plug-in. */
  context?: DecoderContext
}

const NO_BYTES = Buffer.alloc(0)

export class RecordDecoder {
  /** True if the key and the value of the current record are shown as they are. */
  isPlain = true
  readonly #formats: PayloadFormats
  readonly #topic: string
  readonly #topicFormat: InternalFormat | null
  /** True if only records that `mayBeEncoded` accepts need decoding. */
  readonly #isAutomatic: boolean
  readonly #parts: Readonly<Record<PayloadPart, PartState>>
  /** A read asks at most once for the types that were registered since the last read. */
  #hasFreshAnySchemas = false
  readonly envelopes = new ConnectEnvelopeCodec()
  /** What a decoder in another thread needs to read the topic as this one does. It only grows, in the order of first use. */
  readonly usedSchemas = new Map<SchemaIdOrGuid, SchemaText>()

  constructor({ topic, ...formats }: TopicFormats, schemas: Schemas | null, options: MatcherOptions = {}) {
    this.#formats = formats
    this.#topic = topic ?? ''
    this.#topicFormat = topic === undefined ? null : internalFormatOfTopic(topic)
    this.#isAutomatic = this.#topicFormat === null && isUtf8(formats.key) && isUtf8(formats.value)
    const createPart = (part: PayloadPart): PartState => {
      const format = formats[part]
      const matcher =
        schemas &&
        new SchemaMatcher(schemas, part, {
          ...options,
          topic: format === 'registry' ? null : (topic ?? null),
        })
      const provenSchemas = new BoundedCache<number, ProvenSchema>(MAX_PROVEN_SCHEMAS)
      return { matcher, provenSchemas, format, bytes: null, window: null, schema: null, decoded: null }
    }
    this.#parts = { key: createPart('key'), value: createPart('value') }
  }

  /**
   * Makes `record` the current record. If it needs a schema that is not loaded yet, returns the id of that schema.
   * Otherwise returns null. Without `needsValue`, the value cannot be decoded.
   */
  prepare(record: RecordView, needsValue = true): SchemaIdOrGuid | null {
    this.isPlain = this.#isAutomatic && !mayBeEncoded(record)
    if (this.isPlain) return null
    const topicFormat = this.#topicFormatOf(record)
    return (
      this.#preparePart(record, 'key', topicFormat) ??
      (needsValue ? this.#preparePart(record, 'value', topicFormat) : null)
    )
  }

  /** Returns the key or value of the current record, or null if it is shown as it is. */
  decode(part: PayloadPart): DecodedPayload | null {
    if (this.isPlain) return null
    const state = this.#parts[part]
    if (state.decoded === undefined) state.decoded = state.bytes && this.#decode(state.bytes, part)
    return state.decoded
  }

  isDecoded(part: PayloadPart): boolean {
    return this.#parts[part].decoded !== undefined
  }

  /** Returns the schema that may decode the key or value of the current record, or null. */
  schemaOf(part: PayloadPart): PayloadWithDecoder | null {
    return this.isPlain ? null : this.#parts[part].schema
  }

  /** Returns the bytes of the key or value if decoding changes at most the decimals and times of Connect's envelope. */
  envelopeOf(part: PayloadPart): Buffer | null {
    const { bytes, format, schema } = this.#parts[part]
    if (this.isPlain || bytes === null || format !== 'auto' || schema !== null) return null
    return startsLikeEnvelope(bytes, 0, bytes.length) ? bytes : null
  }

  /** Returns true if the key or value of the current record may end with the times of a window. */
  mayBeWindowed(part: PayloadPart): boolean {
    return !this.isPlain && this.#parts[part].window !== null
  }

  /** Returns the codec whose text `decode` returns for the current record, if the payload is valid, and the bytes for it. */
  codecOf(part: PayloadPart): { readonly codec: SchemaCodec; readonly bytes: Buffer } | null {
    const { schema, window, format, bytes } = this.#parts[part]
    if (this.isPlain || bytes === null || window !== null) return null
    if (schema !== null)
      return 'codec' in schema.decoder ? { codec: schema.decoder.codec, bytes: schema.payload.bytes } : null
    // Files that cannot be parsed throw, but have then not decoded the payload either.
    const hasProtoFiles = typeof format === 'object' && 'files' in format
    return hasProtoFiles && 'text' in (this.decode(part) ?? {})
      ? { codec: openSchemaFiles(format), bytes }
      : null
  }

  /** True if the text of the current key or value can have the marks of `byte-marks.ts`. */
  mayHaveByteMarks(part: PayloadPart): boolean {
    // An envelope has no marks, and decoding all of it to find that out would undo the gain of selecting its fields.
    if (this.envelopeOf(part) !== null) return false
    const codec = this.codecOf(part)?.codec
    return (codec === undefined ? this.decode(part)?.declaredNames : codec.bytesNotation) !== undefined
  }

  /**
   * Says how a key or value is stored, or returns null if only decoding can tell. It needs no `prepare`, and it allocates next
   * to nothing, because a search asks it for every record.
   */
  storageOf(record: RecordView, part: PayloadPart): Storage | null {
    const { bytes } = record
    const start = part === 'key' ? record.keyStart : record.valueStart
    const end = part === 'key' ? record.keyEnd : record.valueEnd
    const format = this.#formats[part]
    if (start < 0 || format === 'text') return 'plain'
    if (this.#topicFormat !== null || !isUtf8(format) || hasSchemaHeader(record)) return null
    if (part === 'key' && detectWindowFormat(bytes, start, end) !== null) return null
    if (!startsLikeEncoded(bytes, start, end)) return 'plain'
    if (startsLikeEnvelope(bytes, start, end)) return 'envelope'
    const state = this.#parts[part]
    if (state.matcher === null) return (bytes[start] ?? 0) <= MAX_FRAME_BYTE ? 'plain' : null
    return (
      findProvenSchema(state, readPlainId(bytes, start, end), bytes[start + FRAME_BYTES])?.decoder.codec ??
      null
    )
  }

  /** Applications have topics such as `heartbeats` too, so a record of MirrorMaker must also have the right key. */
  #topicFormatOf(record: RecordView): InternalFormat | null {
    const format = this.#topicFormat
    if (format === null || !format.startsWith('mirror')) return format
    return 'text' in tryDecode(() => decodeInternalRecord(format, record.key() ?? NO_BYTES)) ? format : null
  }

  #preparePart(
    record: RecordView,
    part: PayloadPart,
    topicFormat: InternalFormat | null,
  ): SchemaIdOrGuid | null {
    const state = this.#parts[part]
    const format = this.#formats[part] === 'auto' ? (topicFormat ?? 'auto') : this.#formats[part]
    const bytes = part === 'key' ? record.key() : record.value()
    state.format = format
    state.bytes = bytes
    state.schema = null
    state.decoded = undefined
    if (isDecoder(format))
      state.context = { topic: this.#topic, isKey: part === 'key', headers: record.headers() }
    state.window = isWindowFormat(format) ? format : null
    if (bytes === null || !(format === 'auto' || format === 'registry' || state.window !== null)) return null
    if (part === 'key') state.window ??= detectWindowFormat(bytes, 0, bytes.length)
    const id = state.window === null && !hasSchemaHeader(record) ? readPlainId(bytes, 0, bytes.length) : NO_ID
    const proven = findProvenSchema(state, id, bytes[FRAME_BYTES])
    if (proven !== undefined) {
      const payload = { key: id, bytes: bytes.subarray(FRAME_BYTES), rawBytes: bytes, isInHeader: false }
      state.schema = { payload, decoder: proven.decoder, isCertain: proven.isCertain }
      return null
    }
    const payload = state.matcher?.findPayload(record, state.window !== null) ?? null
    if (payload === null) return null
    const schema = state.matcher?.match(
      payload,
      bytes.length - (state.window ? windowSizeBytes(state.window) : 0),
    )
    if (schema === undefined) return payload.key
    const anySchemas = schema !== null && 'codec' in schema.decoder ? schema.decoder.anySchemas : undefined
    if (anySchemas !== undefined && !this.#hasFreshAnySchemas) {
      this.#hasFreshAnySchemas = true
      if (anySchemas.isStale) return payload.key
    }
    state.schema = schema
    // If the registry is the wrong one, no payload decodes. A search must then say so, and not just find nothing in the bytes.
    if (schema?.payload.key === id && 'codec' in schema.decoder && this.decode(part)?.key === id) {
      const { decoder, isCertain } = schema
      if ('text' in (state.decoded ?? {})) state.provenSchemas.set(id, { decoder, isCertain })
    }
    // A schema that can be proven is passed on only after that, or the other thread would take away the records that prove it.
    // That thread lacks the types of an `Any`, and has only one schema for an id.
    const isSettled = payload.key !== id || state.provenSchemas.has(id)
    if (
      isSettled &&
      anySchemas === undefined &&
      schema !== null &&
      'codec' in schema.decoder &&
      !schema.decoder.sharesId &&
      this.usedSchemas.size < MAX_PROVEN_SCHEMAS
    )
      this.usedSchemas.set(payload.key, schema.decoder.schema)
    return null
  }

  #decode(bytes: Buffer, part: PayloadPart): DecodedPayload | null {
    const state = this.#parts[part]
    const { format, schema } = state
    if (schema !== null) {
      const result = decodeSchemaPart(schema, state)
      if ('text' in result || schema.isCertain) return result
    }
    if (typeof format === 'object') return decodeAs(bytes, format, state.context)
    if (bytes.length === 0 || format === 'text' || format === 'hex' || format === 'registry') return null
    if (isInternalFormat(format)) {
      const key = this.#parts.key.bytes ?? NO_BYTES
      return {
        format,
        ...tryDecode(() => decodeInternalRecord(format, key, part === 'key' ? undefined : bytes)),
      }
    }
    if (format !== 'auto') return decodeAs(bytes, format)
    if (startsLikeEnvelope(bytes, 0, bytes.length)) return this.#decodeEnvelope(bytes)
    return part === 'key' ? decodeDetectedKey(bytes) : decodeDetectedValue(bytes)
  }

  #decodeEnvelope(bytes: Buffer): DecodedPayload | null {
    const envelope = this.envelopes.decode(bytes)
    return envelope && { format: 'connect', kind: 'json', text: envelope.text, connectType: envelope.type }
  }
}

/** Decodes a payload with its schema. A window that was only detected counts if the whole payload does not decode. */
function decodeSchemaPart(
  { payload, decoder }: PayloadWithDecoder,
  { format, window }: PartState,
): DecodedPayload {
  const wholeResult = isWindowFormat(format) ? null : decodeWithSchema(payload, decoder)
  if (wholeResult !== null && (window === null || 'text' in wholeResult)) return wholeResult
  const windowFormat = window ?? 'time-window'
  const bytes = payload.bytes.subarray(0, Math.max(0, payload.bytes.length - windowSizeBytes(windowFormat)))
  const key = decodeWithSchema({ ...payload, bytes }, decoder)
  if ('reason' in key) return wholeResult ?? key
  const result = tryDecode(() => decodeWindowedKey(payload.rawBytes, windowFormat, key.text))
  return {
    ...result,
    key: payload.key,
    format: windowFormat,
    declaredNames: key.declaredNames,
    innerParts: key.innerParts,
  }
}

/** Apicurio can write Avro as JSON, which only the first byte after the id shows. */
function findProvenSchema({ provenSchemas }: PartState, id: number, firstByte = 0): ProvenSchema | undefined {
  const schema = id === NO_ID ? undefined : provenSchemas.get(id)
  return firstByte === 0x7b && schema?.decoder.schema.type === 'AVRO' ? undefined : schema
}

const NO_ID = -1
/** The frames of schema ids start with 0, 1 or 3. */
const MAX_FRAME_BYTE = 3

/**
 * Returns the id of a payload that can only have Confluent's frame, or `NO_ID`. Eight bytes can also be a Long. After the id,
 * Apicurio's serializers can write the name of a message.
 */
function readPlainId(bytes: Buffer, start: number, end: number): number {
  if (bytes[start] !== 0 || end - start <= FRAME_BYTES || end - start === LONG_BYTES) return NO_ID
  if (readMessageName(bytes, start + FRAME_BYTES) !== null) return NO_ID
  return bytes.readInt32BE(start + 1) || NO_ID
}

/** Returns false for nearly all text and JSON. It runs for every record, so it allocates nothing. */
function mayBeEncoded(record: RecordView): boolean {
  const { bytes, keyStart, keyEnd } = record
  return (
    startsLikeEncoded(bytes, record.valueStart, record.valueEnd) ||
    startsLikeEncoded(bytes, keyStart, keyEnd) ||
    (keyStart >= 0 && detectWindowFormat(bytes, keyStart, keyEnd) !== null) ||
    hasSchemaHeader(record)
  )
}

function startsLikeEncoded(bytes: Buffer, start: number, end: number): boolean {
  if (start < 0 || start >= end) return false
  const first = bytes[start] ?? 0
  // gzip starts with 0x1f.
  return (
    first <= MAX_FRAME_BYTE ||
    first === 0x1f ||
    first > 0x80 ||
    startsLikeEnvelope(bytes, start, end) ||
    isAvroContainer(bytes, start, end)
  )
}

const ENVELOPE_KEYS = [Buffer.from('"schema"'), Buffer.from('"payload"')]

/** Returns true for a JSON object whose first key is `schema` or `payload`. */
function startsLikeEnvelope(bytes: Buffer, start: number, end: number): boolean {
  if (bytes[start] !== 0x7b) return false
  let position = start + 1
  while (position < end && (bytes[position] ?? 0) <= 0x20) position += 1
  for (const key of ENVELOPE_KEYS) {
    let index = 0
    while (index < key.length && bytes[position + index] === key[index]) index += 1
    if (index === key.length) return true
  }
  return false
}
