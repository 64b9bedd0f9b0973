/** Protobuf without a schema. The bytes do not tell a string from a message, so the text is a guess that keeps all bytes of each field. */
import { isUtf8 } from 'node:buffer'
import { getJsonProperty, type JsonNode, parseJsonNode } from '../../json/json-node.ts'
import { PayloadError } from '../../payload-error.ts'
import type { FormatCodec } from './format-codec.ts'

/** Deeper messages are shown as bytes. */
const MAX_DEPTH = 32
const MAX_FIELD_NUMBER = 2 ** 29 - 1
const VARINT = 0
const DELIMITED = 2
const FIXED_TYPES = [
  {
    wireType: 1,
    sizeBytes: 8,
    name: 'fixed64',
    floatName: 'double',
    read: 'readDoubleLE',
    write: 'writeDoubleLE',
  },
  {
    wireType: 5,
    sizeBytes: 4,
    name: 'fixed32',
    floatName: 'float',
    read: 'readFloatLE',
    write: 'writeFloatLE',
  },
] as const

/** JSON whose names are the field numbers. A field that repeats is an array. */
export const rawProtobufCodec: FormatCodec = {
  decode: (bytes) =>
    decodeMessage(bytes, 0) ?? refuse('The bytes are not a complete Protobuf message without groups.'),
  encode: (text) => encodeMessage(parseJsonNode(text)),
}

/** A nested message counts only if encoding its text gives the same bytes, because it can be other data. */
function decodeMessage(bytes: Buffer, depth: number): string | null {
  let position = 0
  const readVarint = () => {
    for (let value = 0n, shift = 0n; shift < 64n && position < bytes.length; shift += 7n) {
      const byte = bytes.readUInt8(position++)
      value |= BigInt(byte & 0x7f) << shift
      if (byte < 0x80) return value >> 64n > 0n || (depth > 0 && shift > 0n && byte === 0) ? null : value
    }
    return null
  }
  const readValue = (wireType: number) => {
    const fixed = FIXED_TYPES.find((type) => type.wireType === wireType)
    const number = fixed?.sizeBytes ?? (wireType === VARINT || wireType === DELIMITED ? readVarint() : null)
    if (number === null) return null
    if (wireType === VARINT) return String(BigInt.asIntN(64, BigInt(number)))
    if (number > bytes.length - position) return null
    const part = bytes.subarray(position, (position += Number(number)))
    if (fixed === undefined) return decodeDelimited(part, depth + 1)
    const float = part[fixed.read]()
    const integer = part.length === 8 ? part.readBigInt64LE() : part.readInt32LE()
    return `{"${fixed.name}":${integer}${Number.isFinite(float) ? `,"${fixed.floatName}":${float}` : ''}}`
  }
  const fields = new Map<number, string[]>()
  for (let lastNumber = 0; position < bytes.length;) {
    const tag = readVarint() ?? 0n
    const number = Number(tag >> 3n)
    const isInterleaved = number !== lastNumber && fields.has(number)
    if (number < 1 || number > MAX_FIELD_NUMBER || (depth > 0 && isInterleaved)) return null
    const value = readValue(Number(tag & 7n))
    if (value === null) return null
    if (fields.get(number)?.push(value) === undefined) fields.set(number, [value])
    lastNumber = number
  }
  return `{${[...fields].map(([number, values]) => `"${number}":${values.length > 1 ? `[${values.join()}]` : values[0]}`).join()}}`
}

function decodeDelimited(bytes: Buffer, depth: number): string {
  const text = isUtf8(bytes) ? bytes.toString() : null
  if (text !== null && !/\p{Cc}/u.test(text)) return JSON.stringify(text)
  const message = depth > MAX_DEPTH ? null : decodeMessage(bytes, depth)
  return (
    message ??
    JSON.stringify(text !== null && !/[^\P{Cc}\t\r\n]/u.test(text) ? text : { hex: bytes.toString('hex') })
  )
}

function encodeMessage(node: JsonNode): Buffer {
  if (node.kind !== 'object') return refuse('A message is an object, such as {"1": 150}.', node)
  return Buffer.concat(
    node.entries.flatMap(({ key, value }) => {
      if (!/^[1-9]\d*$/.test(key) || Number(key) > MAX_FIELD_NUMBER)
        refuse('The name of a field must be its number.', value)
      return (value.kind === 'array' ? value.items : [value]).flatMap((item) => {
        const [wireType, bytes] = encodeValue(item)
        return [
          toVarint(BigInt(Number(key) * 8 + wireType)),
          ...(wireType === DELIMITED ? [toVarint(BigInt(bytes.length))] : []),
          bytes,
        ]
      })
    }),
  )
}

function encodeValue(node: JsonNode): readonly [wireType: number, bytes: Buffer] {
  if (node.kind === 'string') return [DELIMITED, Buffer.from(node.value)]
  if (node.kind !== 'object') return [VARINT, toVarint(readInteger(node, 64))]
  const hasOnly = (...names: string[]) =>
    node.entries.length > 0 && node.entries.every(({ key }) => names.includes(key))
  const hex = getJsonProperty(node, 'hex')
  if (hasOnly('hex') && hex?.kind === 'string') {
    const bytes = Buffer.from(hex.value, 'hex')
    return bytes.length * 2 === hex.value.length
      ? [DELIMITED, bytes]
      : refuse('Hex needs two digits for each byte.', hex)
  }
  const fixed = FIXED_TYPES.find(({ name, floatName }) => hasOnly(name, floatName))
  if (fixed === undefined) return [DELIMITED, encodeMessage(node)]
  const [integer, floatNode] = [getJsonProperty(node, fixed.name), getJsonProperty(node, fixed.floatName)]
  const float =
    floatNode &&
    (floatNode.kind === 'number' ? Number(floatNode.text) : refuse('A number is expected here.', floatNode))
  const bytes = Buffer.alloc(8)
  if (integer === undefined) bytes[fixed.write](float ?? 0)
  else bytes.writeBigUInt64LE(readInteger(integer, fixed.sizeBytes * 8))
  if (integer !== undefined && float !== undefined && bytes[fixed.read]() !== float)
    refuse(
      `${fixed.name} and ${fixed.floatName} are the same bytes. Remove the one that you did not change.`,
      node,
    )
  return [fixed.wireType, bytes.subarray(0, fixed.sizeBytes)]
}

function readInteger(node: JsonNode, bitCount: number): bigint {
  const value = node.kind === 'number' && /^-?\d{1,20}$/.test(node.text) ? BigInt(node.text) : null
  if (
    value === null ||
    value !== (value < 0n ? BigInt.asIntN(bitCount, value) : BigInt.asUintN(bitCount, value))
  )
    return refuse(
      `An integer of ${bitCount} bits is expected here. Write a fraction as {"double": 1.5}.`,
      node,
    )
  return BigInt.asUintN(bitCount, value)
}

function toVarint(value: bigint): Buffer {
  const bytes: number[] = []
  for (let rest = value; rest > 0n || bytes.length === 0; rest >>= 7n)
    bytes.push(Number(rest & 0x7fn) | (rest > 0x7fn ? 0x80 : 0))
  return Buffer.from(bytes)
}

function refuse(message: string, node: JsonNode | null = null): never {
  throw new PayloadError(message, node)
}
