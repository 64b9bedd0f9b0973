/** Records with content inside bytes and `Any`, written from the specifications and without Loupe's codecs. */

export const ENVELOPE_PROTO = `syntax = "proto3"; import "google/protobuf/any.proto";
  message Event { string id = 1; bytes data = 2; google.protobuf.Any proto_data = 3; repeated bytes parts = 4; }`

export const SHIPMENT_PROTO = `syntax = "proto3"; package acme;
  message Shipment { string order_id = 1; bytes label = 2; int64 grams = 3; string email = 4; }`

export const ENVELOPE_AVRO = JSON.stringify({
  type: 'record',
  name: 'Event',
  fields: [
    { name: 'id', type: 'string' },
    { name: 'data', type: ['null', 'bytes'] },
    { name: 'parcel', type: { type: 'fixed', name: 'Parcel', size: 16 } },
  ],
})

type Content = string | Buffer

export function varint(value: number): Buffer {
  return value < 0x80
    ? Buffer.of(value)
    : Buffer.concat([Buffer.of((value & 0x7f) | 0x80), varint(value >>> 7)])
}

/** Returns a length-delimited field of Protobuf. */
export function protoField(number: number, ...parts: readonly Content[]): Buffer {
  const bytes = Buffer.concat(parts.map((part) => Buffer.from(part)))
  return Buffer.concat([varint(number * 8 + 2), varint(bytes.length), bytes])
}

/** Returns the field `proto_data`. */
export function anyField(typeName: string, ...fields: readonly Buffer[]): Buffer {
  return protoField(3, protoField(1, `type.googleapis.com/${typeName}`), protoField(2, ...fields))
}

/** Returns an `Event` of Protobuf, after its message index. */
export function protoEvent(id: string, ...fields: readonly Buffer[]): Buffer {
  return Buffer.concat([Buffer.of(0), protoField(1, id), ...fields])
}

export function avroEvent(id: string, data: Content, parcel: Buffer): Buffer {
  const withLength = (content: Content) => [varint(2 * Buffer.byteLength(content)), Buffer.from(content)]
  return Buffer.concat([...withLength(id), Buffer.of(2), ...withLength(data), parcel])
}

export function uuidBytes(uuid: string): Buffer {
  return Buffer.from(uuid.replaceAll('-', ''), 'hex')
}
