/** Finds and decodes payloads that use a registered schema. */

import { describeError } from '#broker/base'
import type { DeclaredNames } from '#broker/data'
import {
  type ConnectType,
  hasTextAt,
  type InnerParts,
  observeParts,
  readHeaderKey,
  readVendorKey,
  type SchemaCodec,
} from '#broker/data/serde'
import {
  KafkaError,
  RecordCursor,
  type RecordView,
  readSchemaFrame,
  SCHEMA_HEADERS,
  type SchemaIdOrGuid,
} from '#broker/protocol'
import type { DecodedFormat } from '#contract/payload-formats'
import type { AvroSchema } from '#contract/types/avro-schema'
import type { SchemaDecoder } from './schema-decoders.ts'

export type PayloadPart = 'key' | 'value'

/**
 * A key or value that uses a registered schema: the schema id or GUID, and the encoded bytes without the schema id
 * prefix.
 */
export interface SchemaPayload {
  readonly key: SchemaIdOrGuid
  readonly bytes: Buffer
  /** The whole key or value. The UI shows these bytes if they cannot be decoded. */
  readonly rawBytes: Buffer
  /** True if the id is in a header and not in the payload. */
  readonly isInHeader: boolean
}

/** The text of a decoded payload, or the reason why it cannot be decoded. */
export type DecodedPayload = {
  /** Set if the payload has a schema. */
  readonly key?: SchemaIdOrGuid
  readonly format?: DecodedFormat
  /** Set if the payload is Avro without a schema id, and was decoded. Equal schemas are mostly the same object. */
  readonly avroSchema?: AvroSchema
  /** Set if the schema declares defaults. See `SchemaCodec.decodeWithDefaults`. */
  readonly decodeWithDefaults?: (() => string) | undefined
  /** For masking, which goes by every name of a field. */
  readonly declaredNames?: DeclaredNames | undefined
  /** Set if the payload has binary data in a field of bytes, or an `Any`. */
  readonly innerParts?: InnerParts | undefined
} & (
  | { readonly kind: 'json' | 'text'; readonly text: string; readonly connectType?: ConnectType }
  | { readonly reason: string }
)

/** The name suffix of the headers that contain a schema id. */
const SCHEMA_HEADER_SUFFIX = '_schema_id'
const APICURIO_HEADER_PREFIX = 'apicurio.'

/**
 * Splits a key or value into its schema id and its encoded bytes. Returns null if the payload has no schema id. As in
 * Confluent's deserializers, an id in a header takes precedence over an id in the payload. This matters because Avro
 * data without a prefix often starts with 0 or 1, which looks like a magic byte.
 */
export function findSchemaPayload(record: RecordView, part: PayloadPart): SchemaPayload | null {
  const bytes = part === 'key' ? record.key() : record.value()
  if (bytes === null) return null
  const payloadFromHeader = hasSchemaHeader(record) ? findByHeader(record, part, bytes) : null
  if (payloadFromHeader !== null) return payloadFromHeader
  const frame = (bytes[0] ?? 0) > 1 ? null : readSchemaFrame(bytes)
  if (frame === null) return null
  return { key: frame.key, bytes: bytes.subarray(frame.sizeBytes), rawBytes: bytes, isInHeader: false }
}

/** Finds the id of AWS Glue or Apicurio. The codecs of these take the payload with its frame. */
export function findVendorPayload(record: RecordView, part: PayloadPart): SchemaPayload | null {
  const bytes = part === 'key' ? record.key() : record.value()
  if (bytes === null) return null
  const headerKey = hasSchemaHeader(record) ? readHeaderKey(record.headers(), part, bytes) : null
  const key = headerKey ?? readVendorKey(bytes)
  return key === null ? null : { key, bytes, rawBytes: bytes, isInHeader: headerKey !== null }
}

function findByHeader(record: RecordView, part: PayloadPart, bytes: Buffer): SchemaPayload | null {
  const header = record.headers().findLast(({ key }) => key === SCHEMA_HEADERS[part])?.value ?? null
  const headerFrame = header === null ? null : readSchemaFrame(header)
  if (header === null || headerFrame === null) return null
  // For Protobuf, the header also contains the message indexes.
  const messageIndexBytes = header.subarray(headerFrame.sizeBytes)
  return {
    key: headerFrame.key,
    bytes: messageIndexBytes.length === 0 ? bytes : Buffer.concat([messageIndexBytes, bytes]),
    rawBytes: bytes,
    isInHeader: true,
  }
}

/** Returns true if a header of the record may contain a schema id. */
export function hasSchemaHeader({ headerCount, bytes, headersStart, end }: RecordView): boolean {
  if (headerCount === 0) return false
  // A scan asks this for every record, so the names are compared where they are.
  const cursor = new RecordCursor(bytes, headersStart, end)
  try {
    for (let index = 0; index < headerCount; index += 1) {
      const start = cursor.skip(Math.max(0, cursor.readVarint()))
      const suffixStart = Math.max(start, cursor.position - SCHEMA_HEADER_SUFFIX.length)
      if (
        hasTextAt(bytes, start, APICURIO_HEADER_PREFIX) ||
        hasTextAt(bytes, suffixStart, SCHEMA_HEADER_SUFFIX)
      )
        return true
      cursor.skip(Math.max(0, cursor.readVarint()))
    }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error // whoever reads damaged headers reports them
  }
  return false
}

/**
 * Decodes a payload to text. Returns errors instead of throwing them, so that one invalid record does not stop a scan.
 */
export function decodeWithSchema({ key, bytes }: SchemaPayload, decoder: SchemaDecoder): DecodedPayload {
  if ('reason' in decoder) return { key, reason: decoder.reason }
  try {
    return { key, ...decodeWithCodec(bytes, decoder.codec) }
  } catch (error) {
    return { key, reason: `Schema ${key} cannot decode the bytes. ${describeError(error)}` }
  }
}

/** @throws PayloadError. */
export function decodeWithCodec(bytes: Buffer, codec: SchemaCodec): DecodedPayload {
  const { decodeWithDefaults } = codec
  const { text, innerParts } = observeParts(() => codec.decode(bytes))
  return {
    kind: 'json',
    text,
    innerParts,
    declaredNames: codec.declaredNames?.(),
    ...(decodeWithDefaults && { decodeWithDefaults: () => decodeWithDefaults(bytes) }),
  }
}
