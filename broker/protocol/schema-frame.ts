/**
 * The frame is the prefix that Confluent's serializers add to a payload. It is either the magic byte 0 and the schema
 * id, or the magic byte 1 and the schema GUID. A serializer can also put the frame into a record header instead.
 */

/** The id of a schema in its registry, or its GUID. */
export type SchemaIdOrGuid = number | string

/** A parsed frame: the id or GUID of the schema, and the size of the frame in bytes. */
export interface SchemaFrame {
  readonly key: SchemaIdOrGuid
  /** Number of bytes before the payload. */
  readonly sizeBytes: number
}

/** The names of the record headers that hold the frame when it is not a prefix of the key or value. */
export const SCHEMA_HEADERS = { key: '__key_schema_id', value: '__value_schema_id' } as const

/** Size of the magic byte and the id. */
const ID_FRAME_BYTES = 5
const GUID_FRAME_BYTES = 17

/**
 * Reads the frame at the start of `bytes`. Returns null if there is no frame, or if the schema id is below 1.
 */
export function readSchemaFrame(bytes: Buffer): SchemaFrame | null {
  if (bytes[0] === 0 && bytes.length >= ID_FRAME_BYTES) {
    const id = bytes.readInt32BE(1)
    return id > 0 ? { key: id, sizeBytes: ID_FRAME_BYTES } : null
  }
  if (bytes[0] !== 1 || bytes.length < GUID_FRAME_BYTES) return null
  return { key: formatGuid(bytes.subarray(1, GUID_FRAME_BYTES)), sizeBytes: GUID_FRAME_BYTES }
}

/** Returns 16 bytes as the text of a UUID. */
export function formatGuid(bytes: Buffer): string {
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
}

/** Adds the frame to an encoded payload. */
export function withSchemaFrame(id: number, payload: Uint8Array): Buffer {
  const bytes = Buffer.alloc(ID_FRAME_BYTES + payload.length)
  bytes.writeInt32BE(id, 1)
  bytes.set(payload, ID_FRAME_BYTES)
  return bytes
}
