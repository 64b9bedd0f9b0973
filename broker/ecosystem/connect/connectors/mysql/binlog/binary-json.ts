/** Turns MySQL's binary JSON into the text that a query returns. No number passes through a double unless it is one. */
import { DataError } from '../../../../../data/serde/index.ts'
import { ByteReader } from './byte-reader.ts'
import { formatPackedDateTime, formatPackedTime, packedDecimal } from './packed-values.ts'

/** A scalar is its JSON text. */
type Json = string | Json[] | Map<string, Json>

/** The server allows 100 levels. */
const MAX_DEPTH = 200
const TYPES = {
  largeObject: 1,
  largeArray: 3,
  literal: 4,
  int16: 5,
  uint16: 6,
  int32: 7,
  uint32: 8,
  int64: 9,
  uint64: 10,
  double: 11,
  string: 12,
  opaque: 15,
}
const OPAQUE_TYPES = { timestamp: 7, date: 10, time: 11, dateTime: 12, decimal: 246 }
const OPERATIONS = { insert: 1, remove: 2 }
const PATH_STEP = /\[(last)?\s*(?:-\s*)?(\d*)\]|\.("(?:[^"\\]|\\.)*"|[^.[]+)/g

/** `diffs` are the changes that a session with `binlog_row_value_options=PARTIAL_JSON` logs. @throws DataError. */
export function formatBinaryJson(bytes: Buffer, diffs?: Buffer): string {
  const root = [readDocument(bytes)]
  if (diffs !== undefined) new ByteReader(diffs).list((reader) => applyDiff(root, reader))
  return format(root[0] ?? 'null')
}

function readDocument(bytes: Buffer): Json {
  return bytes.length === 0 ? 'null' : readValue(bytes.readUInt8(0), bytes.subarray(1), 0)
}

function readValue(type: number, bytes: Buffer, depth: number): Json {
  if (type <= TYPES.largeArray && depth < MAX_DEPTH) return readContainer(type, bytes, depth)
  switch (type) {
    case TYPES.literal:
      return bytes[0] === 0 ? 'null' : String(bytes[0] === 1)
    case TYPES.int16:
    case TYPES.int32:
      return String(bytes.readIntLE(0, type === TYPES.int16 ? 2 : 4))
    case TYPES.uint16:
    case TYPES.uint32:
      return String(bytes.readUIntLE(0, type === TYPES.uint16 ? 2 : 4))
    case TYPES.int64:
      return String(bytes.readBigInt64LE())
    case TYPES.uint64:
      return String(bytes.readBigUInt64LE())
    case TYPES.double:
      return formatDouble(bytes.readDoubleLE())
    case TYPES.string:
      return JSON.stringify(String(readSized(new ByteReader(bytes))))
    case TYPES.opaque:
      return formatOpaque(bytes.readUInt8(0), readSized(new ByteReader(bytes, 1)))
    default:
      throw new DataError(`A JSON value has the unknown type ${type}, or too many levels.`)
  }
}

function readContainer(type: number, bytes: Buffer, depth: number): Json {
  const width = type % 2 === 0 ? 2 : 4
  const isObject = type <= TYPES.largeObject
  const reader = new ByteReader(bytes)
  const length = reader.uint(width)
  reader.skip(width)
  const keys = Array.from({ length: isObject ? length : 0 }, () =>
    String(new ByteReader(bytes, reader.uint(width)).bytes(reader.uint(2))),
  )
  const items = Array.from({ length }, () => {
    const itemType = reader.uint(1)
    const isInline = itemType >= TYPES.literal && itemType <= (width === 2 ? TYPES.uint16 : TYPES.uint32)
    return readValue(itemType, isInline ? reader.bytes(width) : bytes.subarray(reader.uint(width)), depth + 1)
  })
  return isObject ? new Map(items.map((item, index) => [keys[index] ?? '', item])) : items
}

function readSized(reader: ByteReader): Buffer {
  let sizeBytes = 0
  for (let factor = 1, byte = 0x80; byte >= 0x80; factor *= 0x80) {
    byte = reader.uint(1)
    sizeBytes += (byte & 0x7f) * factor
  }
  return reader.bytes(sizeBytes)
}

function formatDouble(value: number): string {
  if (Object.is(value, -0)) return '-0.0'
  if (!Number.isInteger(value)) return String(value)
  return Math.abs(value) < 1e15 ? `${value}.0` : value.toExponential().replace('+', '')
}

function formatOpaque(type: number, bytes: Buffer): string {
  switch (type) {
    case OPAQUE_TYPES.decimal:
      return packedDecimal(bytes.readUInt8(0), bytes.readUInt8(1)).format(bytes.subarray(2))
    case OPAQUE_TYPES.time:
      return `"${formatPackedTime(bytes.readBigInt64LE())}"`
    case OPAQUE_TYPES.date:
      return `"${formatPackedDateTime(bytes.readBigInt64LE()).slice(0, 10)}"`
    case OPAQUE_TYPES.timestamp:
    case OPAQUE_TYPES.dateTime:
      return `"${formatPackedDateTime(bytes.readBigInt64LE())}"`
    default:
      return `"base64:type${type}:${bytes.toString('base64')}"`
  }
}

function applyDiff(root: Json[], reader: ByteReader): void {
  const operation = reader.uint(1)
  let parent: Json | undefined = root
  let index = 0
  let key = ''
  for (const [, last, digits, name = ''] of String(reader.field()).matchAll(PATH_STEP)) {
    const child: Json | undefined = parent instanceof Map ? parent.get(key) : parent?.[index]
    if (digits !== undefined && !Array.isArray(child)) continue // in a path, any value is its own first item
    parent = child
    key = name.startsWith('"') ? JSON.parse(name) : name
    index =
      last !== undefined && Array.isArray(child)
        ? Math.max(0, child.length - 1 - Number(digits))
        : Number(digits)
  }
  if (typeof parent !== 'object')
    throw new DataError('A partial update of JSON names a path that its value lacks.')
  const value = operation === OPERATIONS.remove ? null : readDocument(reader.field())
  if (Array.isArray(parent))
    parent.splice(index, Number(operation !== OPERATIONS.insert), ...(value === null ? [] : [value]))
  else if (value === null) parent.delete(key)
  else parent.set(key, value)
}

function format(json: Json): string {
  if (typeof json === 'string') return json
  if (Array.isArray(json)) return `[${json.map(format).join(', ')}]`
  return `{${[...json].map(([key, value]) => `${JSON.stringify(key)}: ${format(value)}`).join(', ')}}`
}
