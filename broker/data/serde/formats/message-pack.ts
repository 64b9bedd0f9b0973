/**
 * Converts MessagePack to JSON text and back. The library converts only scalars. In its JavaScript values, the float 1.0
 * would become an integer and numeric keys would be sorted. It also allocates an array before it reads the items.
 */

import {
  Decoder,
  decodeTimestampToTimeSpec,
  Encoder,
  EXT_TIMESTAMP,
  ExtData,
  ExtensionCodec,
  encodeTimeSpecToTimestamp,
} from '@msgpack/msgpack'
import { describeError } from '../../../base/index.ts'
import { divideInt64 } from '../../../protocol/index.ts'
import { type JsonNode, parseJsonNode } from '../../json/json-node.ts'
import { PayloadError } from '../../payload-error.ts'
import { parseLogicalTime } from '../avro/logical-time.ts'
import type { FormatCodec } from './format-codec.ts'
import { formatFloat, isFloat, MAX_VALUE_DEPTH, parseNumber, toJsonText } from './json-values.ts'
import { type BinaryFormat, readBase64, rewriteValue } from './rewrite-value.ts'

/** The codec of MessagePack. */
export const messagePackCodec: FormatCodec = {
  decode: (bytes) => {
    const cursor = { bytes, position: 0 }
    const text = readValue(cursor, 0)
    if (cursor.position === bytes.length) return text
    throw incompleteError()
  },
  encode: (text) => Buffer.concat(encodeValue(parseJsonNode(text), 0)),
  rewrite: (bytes, text) => rewriteValue(bytes, text, FORMAT),
}

const NANOS_PER_SECOND = 1_000_000_000

const FORMAT: BinaryFormat = {
  read(bytes) {
    const cursor = { bytes, position: 0 }
    return { text: readValue(cursor, 0), sizeBytes: cursor.position }
  },
  countTagBytes: () => 0,
  open: ([type = 0]) =>
    isMapType(type) || isListType(type)
      ? { isMap: isMapType(type), headBytes: 1 + (LENGTH_BYTES[type - 0xc0] ?? 0) }
      : null,
  encodeHead: (isMap, count) => (isMap ? encodeLength(count, 0x80, 0xde) : encodeLength(count, 0x90, 0xdc)),
  encode: (text) => messagePackCodec.encode(text),
  encodeLike(bytes, node) {
    const [type = 0] = bytes
    if (type >= 0xc4 && type <= 0xc6) return readBase64(node) && encoder.encode(readBase64(node))
    if (type === 0xca || type === 0xcb)
      return node.kind === 'number' && !isFloat(node) && Number.isSafeInteger(Number(node.text))
        ? floatEncoder.encode(Number(node.text))
        : null
    const isTime = (type === 0xd6 || type === 0xd7 || type === 0xc7) && readScalar(bytes).startsWith('"')
    const time =
      isTime && node.kind === 'string'
        ? parseLogicalTime(node.value, { kind: 'timestamp', fractionDigits: 9 })
        : null
    if (time === null) return null
    const [sec, nsec] = divideInt64(time, NANOS_PER_SECOND)
    return encoder.encode(new ExtData(EXT_TIMESTAMP, encodeTimeSpecToTimestamp({ sec, nsec })))
  },
}

const isMapType = (type: number) => type >> 4 === 0x8 || type === 0xde || type === 0xdf
const isListType = (type: number) => type >> 4 === 0x9 || type === 0xdc || type === 0xdd

/** The library converts a timestamp to a `Date`, which would lose the nanoseconds. */
const extensionCodec = new ExtensionCodec()
extensionCodec.register({
  type: EXT_TIMESTAMP,
  encode: () => null,
  decode: (data) => {
    const { sec, nsec } = decodeTimestampToTimeSpec(data)
    // Pattern cost: the nanoseconds have at most 10 digits.
    const fraction = `.${String(nsec).padStart(9, '0')}`.replace(/\.?(?:000)+$/, '')
    return new Date(sec * 1_000).toISOString().replace('.000', fraction)
  },
})

const decoder = new Decoder({ useBigInt64: true, extensionCodec })
const encoder = new Encoder({ useBigInt64: true })
const floatEncoder = new Encoder({ forceIntegerToFloat: true })

/** For the type bytes from 0xc0 to 0xdf: the size of the length field, and the number of further fixed bytes. */
const LENGTH_BYTES = [
  0, 0, 0, 0, 1, 2, 4, 1, 2, 4, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 2, 4, 2, 4, 2, 4,
]
const FIXED_BYTES = [0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 4, 8, 1, 2, 4, 8, 1, 2, 4, 8, 2, 3, 5, 9, 17]

function readValue(cursor: { readonly bytes: Buffer; position: number }, depth: number): string {
  const { bytes, position: start } = cursor
  const type = bytes[start]
  if (type === undefined || depth > MAX_VALUE_DEPTH) throw incompleteError()
  const lengthBytes = LENGTH_BYTES[type - 0xc0] ?? 0
  cursor.position += 1 + lengthBytes
  if (cursor.position > bytes.length) throw incompleteError()
  const shortLength = type < 0x80 || type >= 0xc0 ? 0 : type & (type < 0xa0 ? 0x0f : 0x1f)
  const length = lengthBytes > 0 ? bytes.readUIntBE(start + 1, lengthBytes) : shortLength
  const isMap = isMapType(type)
  if (!isMap && !isListType(type)) {
    cursor.position += length + (FIXED_BYTES[type - 0xc0] ?? 0)
    if (cursor.position > bytes.length) throw incompleteError()
    return readScalar(bytes.subarray(start, cursor.position))
  }
  const items: string[] = []
  while (items.length < length) {
    const item = readValue(cursor, depth + 1)
    if (isMap)
      items.push(`${item.startsWith('"') ? item : JSON.stringify(item)}:${readValue(cursor, depth + 1)}`)
    else items.push(item)
  }
  return isMap ? `{${items.join(',')}}` : `[${items.join(',')}]`
}

function readScalar(bytes: Buffer): string {
  try {
    const value = decoder.decode(bytes)
    return bytes[0] === 0xca || bytes[0] === 0xcb ? formatFloat(Number(value)) : toJsonText(value)
  } catch (error) {
    throw new PayloadError(`The value is not valid in MessagePack: ${describeError(error)}.`)
  }
}

function incompleteError(): PayloadError {
  return new PayloadError(
    `The bytes are not one complete MessagePack value of at most ${MAX_VALUE_DEPTH} levels.`,
  )
}

function encodeValue(node: JsonNode, depth: number): Uint8Array[] {
  if (depth > MAX_VALUE_DEPTH)
    throw new PayloadError(`The value is nested more than ${MAX_VALUE_DEPTH} levels deep.`, node)
  switch (node.kind) {
    case 'array':
      return [
        encodeLength(node.items.length, 0x90, 0xdc),
        ...node.items.flatMap((item) => encodeValue(item, depth + 1)),
      ]
    case 'object':
      return [
        encodeLength(node.entries.length, 0x80, 0xde),
        ...node.entries.flatMap(({ key, value }) => [encoder.encode(key), ...encodeValue(value, depth + 1)]),
      ]
    case 'number':
      return [(isFloat(node) ? floatEncoder : encoder).encode(parseNumber(node))]
    default:
      return [encoder.encode(node.kind === 'null' ? null : node.value)]
  }
}

/** `shortType` contains a length below 16. `longType` is followed by 16 bits, and the next type by 32 bits. */
function encodeLength(length: number, shortType: number, longType: number): Uint8Array {
  if (length < 16) return Uint8Array.of(shortType + length)
  const lengthBytes = length < 2 ** 16 ? 2 : 4
  const bytes = Buffer.alloc(1 + lengthBytes, lengthBytes === 2 ? longType : longType + 1)
  bytes.writeUIntBE(length, 1, lengthBytes)
  return bytes
}
