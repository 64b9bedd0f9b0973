/**
 * The frames of AWS Glue's and Apicurio's serializers. A vendor key takes the place of a schema id. It names the schema and the
 * whole framing, so the key alone is enough to write such a payload again:
 *
 *     glue:UUID[:zlib]                       3, then 0 or 5, then the id of the schema version
 *     apicurio:globalId:ID                   0, then eight bytes (Apicurio 2)
 *     apicurio:contentId:ID                  0, then four bytes, then the name of a Protobuf message (Apicurio 3)
 *     apicurio:KIND:ID:json                  as above, then Avro in its JSON encoding
 *     apicurio:KIND:ID:header[:DETAIL]       no frame; DETAIL is Avro's encoding or the name of a Protobuf message
 *     apicurio:KIND:ID:header:DETAIL:named   the name of the Protobuf message (Apicurio 3)
 *
 * Apicurio 3 frames binary Avro and JSON like Confluent, so these need no vendor key.
 */
import { formatGuid, type RecordHeader, type SchemaIdOrGuid } from '../../protocol/index.ts'
import { PayloadError } from '../payload-error.ts'

const GLUE_VERSION = 3
const GLUE_ZLIB = 5
const GLUE_FRAME_BYTES = 18
const GLUE_KEY = /^glue:([\da-f]{8}-[\da-f]{4}-[1-8][\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12})(:zlib)?$/
const APICURIO_KEY = /^apicurio:(globalId|contentId):(\d{1,19})(?:(:json)|(:header(?::([\w.]+)(:named)?)?))?$/

/** The parts of a vendor key. */
export interface VendorFrame {
  readonly kind: 'glue' | 'globalId' | 'contentId'
  readonly id: string
  /** Empty if the id is in a header. */
  readonly prefix: Buffer
  readonly isCompressed?: boolean
  readonly detail?: string | undefined
  /** True if the name of a Protobuf message comes before it. */
  readonly isNamed?: boolean
}

/** False for Confluent's ids and GUIDs. */
export function isVendorKey(key: SchemaIdOrGuid | undefined): key is `${string}:${string}` {
  return typeof key === 'string' && key.includes(':')
}

/** Returns the vendor key that the start of a payload suggests, or null. */
export function readVendorKey(bytes: Buffer): string | null {
  if (bytes[0] === GLUE_VERSION && (bytes[1] === 0 || bytes[1] === GLUE_ZLIB)) {
    const key = `glue:${formatGuid(bytes.subarray(2, GLUE_FRAME_BYTES))}${bytes[1] === 0 ? '' : ':zlib'}`
    return GLUE_KEY.test(key) ? key : null
  }
  if (bytes[0] !== 0 || bytes.length < 9) return null
  const shortId = bytes.readUInt32BE(1)
  if (shortId === 0) return bytes.readUInt32BE(5) === 0 ? null : `apicurio:globalId:${bytes.readUInt32BE(5)}`
  return readMessageName(bytes, 5) === null ? null : `apicurio:contentId:${shortId}`
}

/** Returns the vendor key in Apicurio's headers, or null. */
export function readHeaderKey(
  headers: readonly RecordHeader[],
  part: 'key' | 'value',
  bytes: Buffer,
): string | null {
  const read = (name: string) => headers.findLast(({ key }) => key === `apicurio.${name}`)?.value
  const kind = ['globalId', 'contentId'].find((name) => read(`${part}.${name}`)?.length === 8)
  if (kind === undefined) return null
  // The key and the value share the header with the message name. The key's serializer runs first.
  const message = headers
    .filter(({ key }) => key === 'apicurio.protobuf.type')
    .at(part === 'key' ? 0 : -1)?.value
  const detail = read(`${part}.encoding`) ?? message
  const key = `apicurio:${kind}:${read(`${part}.${kind}`)?.readBigInt64BE()}:header${detail ? `:${detail.toString()}` : ''}`
  if (!APICURIO_KEY.test(key)) return null
  return message && readMessageName(bytes, 0) === message.toString() ? `${key}:named` : key
}

/** Reads the name that Apicurio puts before a Protobuf message: a length, and a message with one string. */
export function readMessageName(bytes: Buffer, start: number): string | null {
  const length = bytes[start + 2] ?? 0
  if (bytes[start + 1] !== 0x0a || bytes[start] !== length + 2) return null
  const name = bytes.toString('latin1', start + 3, start + 3 + length)
  return name.length === length && /^[A-Za-z_][\w.]*$/.test(name) ? name : null
}

/** Splits a vendor key. @throws PayloadError. */
export function parseVendorKey(key: string): VendorFrame {
  const [, guid, zlib] = GLUE_KEY.exec(key) ?? []
  if (guid !== undefined) {
    const prefix = Buffer.of(
      GLUE_VERSION,
      zlib ? GLUE_ZLIB : 0,
      ...Buffer.from(guid.replaceAll('-', ''), 'hex'),
    )
    return { kind: 'glue', id: guid, prefix, isCompressed: zlib !== undefined }
  }
  const [, kind, id = '', json, header, detail, named] = APICURIO_KEY.exec(key) ?? []
  if (kind !== 'globalId' && kind !== 'contentId')
    throw new PayloadError(`${key} is no schema id of AWS Glue or Apicurio.`)
  const hex = header
    ? ''
    : BigInt(id)
        .toString(16)
        .padStart(kind === 'globalId' ? 18 : 10, '0')
  return {
    kind,
    id,
    detail: json ? 'JSON' : detail,
    isNamed: !header || Boolean(named),
    prefix: Buffer.from(hex, 'hex'),
  }
}
