/** The formats of keys and values. `docs/reference/payloads.md` describes them, and `CONTRIBUTING.md` how to add one. */
import { z } from 'zod'
import { AvroSchema } from './types/avro-schema.ts'
import { DecoderPlugin } from './types/direct-schema.ts'
import { ProtoSchema } from './types/proto-schema.ts'

/** What the UI and the services know about a format. */
export interface FormatRow {
  /**
   * Three kinds have a `FormatCodec`, whose text is a `scalar` such as a number, any `text`, or always `json`. The others are the
   * `raw` bytes, an Avro `container`, the `window` keys of Kafka Streams, and the `internal` records of Kafka and MirrorMaker 2.
   */
  readonly kind: 'scalar' | 'text' | 'json' | 'raw' | 'container' | 'window' | 'internal'
  /** In menus. */
  readonly label: string
  /** After "as" in a sentence. Default: the name in capitals. */
  readonly phrase?: string
  /** Tells the user why Automatic has chosen the format from the bytes. */
  readonly detectedBy?: string
}

const ROWS = {
  /** Detects schema ids, JSON, text, and the formats that the topic name or the bytes identify. */
  auto: { kind: 'raw', label: 'Automatic', phrase: 'UTF-8 text' },
  /** Takes every payload that starts like a schema id for one, whatever the subject of the schema. */
  registry: { kind: 'raw', label: 'Schema registry', phrase: 'UTF-8 text' },
  text: { kind: 'raw', label: 'Text (UTF-8)', phrase: 'UTF-8 text' },
  hex: { kind: 'raw', label: 'Hexadecimal', phrase: 'hex digits' },
  int16: { kind: 'scalar', label: 'Short (16 bits)', phrase: 'Short' },
  int32: { kind: 'scalar', label: 'Integer (32 bits)', phrase: 'Integer' },
  int64: { kind: 'scalar', label: 'Long (64 bits)', phrase: 'Long' },
  float32: { kind: 'scalar', label: 'Float (32 bits)', phrase: 'Float' },
  float64: { kind: 'scalar', label: 'Double (64 bits)', phrase: 'Double' },
  uuid: { kind: 'scalar', label: 'UUID (16 bytes)' },
  'avro-container': {
    kind: 'container',
    label: 'Avro object container',
    phrase: 'an Avro container',
    detectedBy: 'The bytes start with the Avro container signature and include their own schema.',
  },
  messagepack: {
    kind: 'json',
    label: 'MessagePack',
    phrase: 'MessagePack',
    detectedBy: 'The bytes are one complete MessagePack value.',
  },
  cbor: { kind: 'json', label: 'CBOR', detectedBy: 'The bytes are one complete CBOR value.' },
  /** Its text is JSON when it is read, and XML when it is written. */
  xml: { kind: 'text', label: 'XML' },
  'protobuf-raw': { kind: 'json', label: 'Protobuf without a schema', phrase: 'Protobuf without a schema' },
  gzip: {
    kind: 'text',
    label: 'Text in gzip',
    phrase: 'text in gzip',
    detectedBy: 'The bytes start with the gzip signature.',
  },
  'time-window': { kind: 'window', label: 'Time window', phrase: 'a time window' },
  'session-window': { kind: 'window', label: 'Session window', phrase: 'a session window' },
  'window-store': { kind: 'window', label: 'Window store changelog', phrase: 'a window store key' },
  'consumer-offsets': { kind: 'internal', label: 'Consumer offsets' },
  'transaction-state': { kind: 'internal', label: 'Transaction state' },
  'mirror-heartbeat': { kind: 'internal', label: 'MirrorMaker heartbeat' },
  'mirror-checkpoint': { kind: 'internal', label: 'MirrorMaker checkpoint' },
  'mirror-offset-sync': { kind: 'internal', label: 'MirrorMaker offset sync' },
  'utf-16': {
    kind: 'text',
    label: 'Text (UTF-16)',
    detectedBy: 'The bytes start with a UTF-16 byte order mark.',
  },
  'utf-16le': { kind: 'text', label: 'Text (UTF-16LE)' },
  'utf-16be': { kind: 'text', label: 'Text (UTF-16BE)' },
  'iso-8859-1': { kind: 'text', label: 'Text (ISO-8859-1)' },
  'iso-8859-2': { kind: 'text', label: 'Text (ISO-8859-2)' },
  'iso-8859-15': { kind: 'text', label: 'Text (ISO-8859-15)' },
  'windows-1250': { kind: 'text', label: 'Text (Windows-1250)' },
  'windows-1251': { kind: 'text', label: 'Text (Windows-1251)' },
  'windows-1252': { kind: 'text', label: 'Text (Windows-1252)' },
  shift_jis: { kind: 'text', label: 'Text (Shift JIS)' },
  'euc-kr': { kind: 'text', label: 'Text (EUC-KR)' },
  gbk: { kind: 'text', label: 'Text (GBK)' },
  big5: { kind: 'text', label: 'Text (Big5)' },
} as const satisfies Record<string, FormatRow>

/** The formats by name, in the order of the menus. */
export const FORMATS: Readonly<Record<FormatName, FormatRow>> = ROWS

/** The name of a format. */
export const FormatName = z.enum(Object.keys(ROWS) as FormatName[]) // the keys of `ROWS`
export type FormatName = keyof typeof ROWS

/** The formats that need a `FormatCodec`. */
export type CodecFormat = {
  [Name in FormatName]: (typeof ROWS)[Name]['kind'] extends 'scalar' | 'text' | 'json' ? Name : never
}[FormatName]

/** How the bytes of a key or value are decoded and encoded: a named format, `.proto` files, an Avro schema, or a decoder. */
export const PayloadFormat = z.union([FormatName, ProtoSchema, AvroSchema, DecoderPlugin])
export type PayloadFormat = z.infer<typeof PayloadFormat>

/** Returns the words for a format after "as" in a sentence. */
export function describeFormat(format: PayloadFormat): string {
  if (typeof format === 'string') return FORMATS[format].phrase ?? format.toUpperCase()
  if ('source' in format) return `the decoder ${format.name}`
  if ('files' in format) return `Protobuf ${format.message ?? 'message'} of the .proto files`
  const name = format.message ?? format.avroFiles[0]?.name
  return `Avro ${name}, ${format.container === undefined ? 'without a schema id' : 'in a container'}`
}

/** The formats in which keys and values are decoded. */
export const PayloadFormats = z.object({ key: PayloadFormat, value: PayloadFormat })
export type PayloadFormats = z.infer<typeof PayloadFormats>

/** The default formats: automatic detection for both keys and values. */
export const AUTOMATIC_FORMATS: PayloadFormats = { key: 'auto', value: 'auto' }

/** Returns the key under which the `workspace` service stores the `PayloadFormats` of a topic. */
export function getFormatsStorageKey(connectionId: string, topic: string): string {
  return `formats.${connectionId}.${topic}`
}

/** The format that produced the text of a payload. `connect` is the JSON envelope of Kafka Connect. */
export const DecodedFormat = FormatName.or(z.literal('connect'))
export type DecodedFormat = z.infer<typeof DecodedFormat>
