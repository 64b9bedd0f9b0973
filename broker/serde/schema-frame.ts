/**
 * The frame is the prefix that Confluent's serializers add to a payload: the magic byte 0 and the id of the schema, or
 * the magic byte 1 and the GUID of the schema. The same bytes can be in a header instead.
 */

/** The id of a schema in its registry, or its GUID. */
export type SchemaKey = number | string

export interface SchemaFrame {
  readonly key: SchemaKey
  /** Number of bytes before the payload. */
  readonly sizeBytes: number
}

/** The headers that contain the frame if the key or value does not start with it. */
export const SCHEMA_HEADERS = { key: '__key_schema_id', value: '__value_schema_id' } as const

/** Size of the magic byte and the id. */
export const SCHEMA_ID_BYTES = 5
const GUID_FRAME_BYTES = 17

/** Returns null if the bytes do not start with a frame. Ids start at 1. */
export function readSchemaFrame(bytes: Buffer): SchemaFrame | null {
  if (bytes[0] === 0 && bytes.length >= SCHEMA_ID_BYTES) {
    const id = bytes.readInt32BE(1)
    return id > 0 ? { key: id, sizeBytes: SCHEMA_ID_BYTES } : null
  }
  if (bytes[0] !== 1 || bytes.length < GUID_FRAME_BYTES) return null
  const hex = bytes.toString('hex', 1, GUID_FRAME_BYTES)
  const guid = hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
  return { key: guid, sizeBytes: GUID_FRAME_BYTES }
}

/** Adds the frame to an encoded payload. */
export function withSchemaFrame(id: number, payload: Uint8Array): Buffer {
  const bytes = Buffer.alloc(SCHEMA_ID_BYTES + payload.length)
  bytes.writeInt32BE(id, 1)
  bytes.set(payload, SCHEMA_ID_BYTES)
  return bytes
}
