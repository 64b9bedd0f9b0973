/**
 * Encodes JSON text as an Avro payload. Accepts both the output of Loupe's Avro decoder and Avro's standard JSON
 * encoding. A missing field is filled with its default.
 */

import { type Int64, toInt64 } from '../../../protocol/index.ts'
import { type JsonNode, parseJsonNode } from '../../json/json-node.ts'
import { PayloadError } from '../../payload-error.ts'
import { quoteValue } from '../../text/quoted-text.ts'
import { parseUuid, readBytes, readMarked } from '../inner-bytes.ts'
import { type JsonValue, stringifyExactly, toJsonValue } from '../json-text/exact-json.ts'
import { Decimal, type DecimalType, MAX_DECIMAL_DIGITS, powerOfTen } from '../values/decimal.ts'
import { findBytesField } from './avro-bytes.ts'
import { AvroCursor } from './avro-cursor.ts'
import {
  type AvroType,
  type EnumType,
  type FixedType,
  nameOfType,
  type PrimitiveType,
  type RecordType,
  type UnionType,
} from './avro-type.ts'
import { AvroWriter } from './avro-writer.ts'
import { parseLogicalTime } from './logical-time.ts'
import { hasWrappers, possibleJsonTypes } from './union-text.ts'

const MAX_INT = 2_147_483_647n
const MAX_LONG = 2n ** 63n - 1n

/** Encodes parsed JSON as Avro binary data. @throws PayloadError with the location of an invalid value. */
export function encodeAvro(type: AvroType, node: JsonNode, isAvroJson = false): Buffer {
  const encoder = new Encoder(isAvroJson ? 'avro-json' : 'text')
  encoder.write(type, node)
  return encoder.writtenBytes
}

/**
 * Encodes a default value, and returns a cursor at its start. Logical types are ignored, because defaults in a schema
 * are values of the underlying type.
 */
export function encodeDefault(type: AvroType, value: JsonValue): AvroCursor {
  const encoder = new Encoder('default')
  encoder.write(type, parseJsonNode(stringifyExactly(value)))
  return new AvroCursor(encoder.writtenBytes, 0, encoder.writtenBytes.length)
}

/** Which reading wins where the JSON has two: that of Loupe's text, of Avro's JSON encoding, or of a default in a schema. */
type Notation = 'text' | 'avro-json' | 'default'

class Encoder extends AvroWriter {
  readonly #notation: Notation

  constructor(notation: Notation) {
    super()
    this.#notation = notation
  }

  write(type: AvroType, node: JsonNode): void {
    switch (type.kind) {
      case 'union':
        return this.#writeUnion(type, node)
      case 'record':
        return this.#writeRecord(type, node)
      case 'array':
        if (node.kind !== 'array') return throwTypeMismatch(type, node)
        return this.#writeBlock(node.items, (item) => this.write(type.items, item))
      case 'map':
        if (node.kind !== 'object') return throwTypeMismatch(type, node)
        return this.#writeBlock(node.entries, ({ key, value }) => {
          this.writeBytes(Buffer.from(key))
          this.write(type.values, value)
        })
      case 'enum':
        return this.writeLong(symbolIndex(type, node))
      default:
        return this.#writeScalar(type, node)
    }
  }

  #writeBlock<Item>(items: readonly Item[], write: (item: Item) => void): void {
    if (items.length > 0) this.writeLong(items.length)
    for (const item of items) write(item)
    this.writeLong(0)
  }

  #writeRecord(type: RecordType, node: JsonNode): void {
    if (type.isVariableDecimal && node.kind === 'number') return this.#writeVariableDecimal(node)
    if (node.kind !== 'object') return throwTypeMismatch(type, node)
    const unknownField = node.entries.find(({ key }) => !type.fields.some(({ name }) => name === key))
    if (unknownField !== undefined)
      throw new PayloadError(
        `The record ${type.fullName} has no field ${unknownField.key}.`,
        unknownField.value,
      )
    const values = new Map(node.entries.map(({ key, value }) => [key, value]))
    for (const field of type.fields) {
      const value = values.get(field.name)
      if (value !== undefined) this.write(field.type, value)
      else if (field.defaultValue !== undefined)
        this.writeFixed(encodeDefault(field.type, field.defaultValue).bytes)
      else throw new PayloadError(`The record ${type.fullName} requires the field ${field.name}.`, node)
    }
  }

  #writeVariableDecimal(node: Extract<JsonNode, { kind: 'number' }>): void {
    const scale = Math.min(MAX_DECIMAL_DIGITS, Math.max(0, parseDecimal(node).scale))
    const bytes = encodeDecimal(node, { precision: MAX_DECIMAL_DIGITS, scale })
    this.writeLong(scale)
    this.writeBytes(bytes)
  }

  #writeUnion(type: UnionType, node: JsonNode): void {
    const unwrappedBranch = findBranch(type, node)
    const wrapperContent = unwrapUnionValue(type, node)
    const isWrapper =
      wrapperContent !== undefined &&
      (hasWrappers(type) ||
        (this.#notation === 'avro-json' &&
          (wrapperContent.node.kind === 'object' ||
            !['map', 'record'].includes(wrapperContent.branch.kind))) ||
        unwrappedBranch === undefined ||
        !mayFitType(unwrappedBranch, node))
    const branch = isWrapper ? wrapperContent.branch : unwrappedBranch
    if (branch === undefined) return throwTypeMismatch(type, node)
    this.writeLong(type.branches.indexOf(branch))
    this.write(branch, isWrapper ? wrapperContent.node : node)
  }

  #writeScalar(type: PrimitiveType | FixedType, node: JsonNode): void {
    switch (type.kind) {
      case 'null':
        return node.kind === 'null' ? undefined : throwTypeMismatch(type, node)
      case 'boolean':
        return node.kind === 'boolean' ? this.writeBoolean(node.value) : throwTypeMismatch(type, node)
      case 'int':
      case 'long':
        return this.writeLong(parseInteger(type, node))
      case 'float':
        return this.writeFloat(parseFloatingPoint(type, node))
      case 'double':
        return this.writeDouble(parseFloatingPoint(type, node))
      case 'string':
        return node.kind === 'string'
          ? this.writeBytes(Buffer.from(node.value))
          : throwTypeMismatch(type, node)
      case 'bytes':
        return this.writeBytes(this.#parseBytes(type, node))
      case 'fixed':
        return this.writeFixed(this.#parseBytes(type, node))
    }
  }

  #parseBytes(type: PrimitiveType | FixedType, node: JsonNode): Uint8Array {
    const logical = this.#notation !== 'default' ? type.logical : undefined
    const sizeBytes = type.kind === 'fixed' ? type.sizeBytes : null
    if (
      logical?.name === 'decimal' &&
      node.kind === 'string' &&
      this.#notation === 'avro-json' &&
      isDecimalBytes(node, logical, sizeBytes)
    )
      return Buffer.from(node.value, 'latin1')
    if (logical?.name === 'decimal' && (node.kind === 'number' || node.kind === 'string')) {
      const bytes = encodeDecimal(node, logical)
      return sizeBytes === null ? bytes : padDecimal(bytes, sizeBytes, node)
    }
    const field = this.#notation === 'text' ? findBytesField(type) : undefined
    if (field !== undefined) {
      const content = readBytes(toJsonValue(node, Number), field)
      return content !== null && content.length === (sizeBytes ?? content.length)
        ? content
        : throwTypeMismatch(type, node)
    }
    if (node.kind !== 'string') return throwTypeMismatch(type, node)
    const bytes =
      (logical?.name === 'uuid' && parseUuid(node.value)) ||
      (logical?.name === 'duration' && durationBytes(node.value)) ||
      Buffer.from(node.value, 'latin1')
    // oxlint-disable-next-line no-control-regex -- bytes include control characters
    const isValid = logical?.name === 'uuid' || /^[\u0000-\u00ff]*$/.test(node.value)
    if (isValid && (sizeBytes === null || bytes.length === sizeBytes)) return bytes
    return throwTypeMismatch(type, node)
  }
}

function parseDecimal(node: Extract<JsonNode, { kind: 'number' | 'string' }>): Decimal {
  try {
    return Decimal.parse(node.kind === 'number' ? node.text : node.value)
  } catch {
    throw new PayloadError('A decimal number is expected here.', node)
  }
}

function encodeDecimal(
  node: Extract<JsonNode, { kind: 'number' | 'string' }>,
  { precision, scale }: DecimalType,
): Buffer {
  const given = parseDecimal(node)
  if (given.scale > scale && given.unscaled % powerOfTen(given.scale - scale) !== 0n)
    throw new PayloadError(`The number must have at most ${scale} digits after the decimal point.`, node)
  const decimal = given.withScale(scale)
  if (decimal.hasAtMostDigits(precision)) return decimal.toBytes()
  throw new PayloadError(`The number must have at most ${precision} digits.`, node)
}

/** In Avro's JSON encoding, a string has the bytes of a decimal. People also write "19.99", which is read as a number if it cannot be bytes. */
function isDecimalBytes(
  node: Extract<JsonNode, { kind: 'string' }>,
  { precision, scale }: DecimalType,
  sizeBytes: number | null,
): boolean {
  const bytes = Buffer.from(node.value, 'latin1')
  if (
    bytes.length === 0 ||
    bytes.length !== (sizeBytes ?? bytes.length) ||
    bytes.toString('latin1') !== node.value
  )
    return false
  const decimal = Decimal.fromBytes(bytes, scale)
  if (!decimal.hasAtMostDigits(precision)) return false
  if (!/^-?\d+\.\d+$/.test(node.value)) return true
  throw new PayloadError(
    `In Avro's JSON encoding, ${quoteValue(node.text)} is the bytes of ${quoteValue(decimal.toString())}. Write the number that you mean without quotes.`,
    node,
  )
}

/** Sign-extends the value to the fixed size. */
function padDecimal(bytes: Buffer, sizeBytes: number, node: JsonNode): Buffer {
  if (bytes.length > sizeBytes)
    throw new PayloadError(`The number does not fit into ${sizeBytes} bytes.`, node)
  const signByte = (bytes[0] ?? 0) >= 0x80 ? 0xff : 0
  return Buffer.concat([Buffer.alloc(sizeBytes - bytes.length, signByte), bytes])
}

function durationBytes(text: string): Buffer | null {
  const durationMatch = /^P(\d+)M(\d+)DT(\d+(?:\.\d{1,3})?)S$/.exec(text)
  if (durationMatch === null) return null
  const values = [
    Number(durationMatch[1]),
    Number(durationMatch[2]),
    Math.round(Number(durationMatch[3]) * 1_000),
  ]
  if (values.some((value) => value > 0xffff_ffff)) return null
  const bytes = Buffer.alloc(12)
  for (const [index, value] of values.entries()) bytes.writeUInt32LE(value, index * 4)
  return bytes
}

function symbolIndex(type: EnumType, node: JsonNode): number {
  const index = node.kind === 'string' ? type.symbols.indexOf(node.value) : -1
  if (index >= 0) return index
  throw new PayloadError(`The enum ${type.fullName} must be one of ${type.symbols.join(', ')}.`, node)
}

function parseInteger(type: PrimitiveType, node: JsonNode): Int64 {
  const time =
    node.kind === 'string' && type.logical?.name === 'time'
      ? parseLogicalTime(node.value, type.logical)
      : null
  const value = BigInt(
    time ?? (node.kind === 'number' && /^-?\d+$/.test(node.text) ? node.text : throwTypeMismatch(type, node)),
  )
  const max = type.kind === 'int' ? MAX_INT : MAX_LONG
  if (value > max || value < -max - 1n)
    throw new PayloadError(`The number is outside of the range of ${type.kind}.`, node)
  return toInt64(value)
}

function parseFloatingPoint(type: PrimitiveType, node: JsonNode): number {
  if (node.kind === 'number') {
    const value = Number(node.text)
    if (Number.isFinite(type.kind === 'float' ? Math.fround(value) : value)) return value
    throw new PayloadError(`The number is outside of the range of ${type.kind}.`, node)
  }
  if (node.kind === 'string' && ['NaN', 'Infinity', '-Infinity'].includes(node.value))
    return Number(node.value)
  return throwTypeMismatch(type, node)
}

/** Returns the branch and the inner value of a union wrapper such as `{"long": 5}`. */
function unwrapUnionValue(
  { branches }: UnionType,
  node: JsonNode,
): { readonly branch: AvroType; readonly node: JsonNode } | undefined {
  if (node.kind !== 'object') return undefined
  // In SQL, a wrapper is a struct in which the other branches are null.
  const entries =
    node.entries.length === 1
      ? node.entries
      : node.entries.filter(
          ({ key, value }) => value.kind !== 'null' || !branches.some((other) => nameOfType(other) === key),
        )
  const entry = entries.length === 1 ? entries[0] : undefined
  const branch = branches.find((candidate) => entry !== undefined && nameOfType(candidate) === entry.key)
  return entry === undefined || branch === undefined ? undefined : { branch, node: entry.value }
}

/**
 * Selects the union branch for a JSON value. If several branches have the value's JSON type, prefers the first branch
 * that the value fits.
 */
function findBranch(union: UnionType, node: JsonNode): AvroType | undefined {
  const bytesBranches = readMarked(node) === null ? [] : union.branches.filter(findBytesField)
  if (bytesBranches.length > 0)
    return bytesBranches.find((branch) => mayFitType(branch, node)) ?? bytesBranches[0]
  const candidates = union.branches.filter(
    (branch) =>
      (possibleJsonTypes(branch) as string[]).includes(node.kind) ||
      (branch.kind === 'record' && node.kind === 'object'), // a variable decimal can also be given as a record
  )
  // A decimal that a double would round comes as a string from the library.
  if (candidates.length === 0 && node.kind === 'string')
    return union.branches.find((branch) => 'logical' in branch && branch.logical?.name === 'decimal')
  return candidates.length === 1
    ? candidates[0]
    : (candidates.find((branch) => mayFitType(branch, node)) ?? candidates[0])
}

/**
 * Returns true if the value might fit the type. Checks the field names of a record, and the value of a scalar. Does not
 * check the items of arrays and maps.
 */
function mayFitType(type: AvroType, node: JsonNode): boolean {
  if (type.kind === 'array' || type.kind === 'map' || type.kind === 'union')
    return (possibleJsonTypes(type) as string[]).includes(node.kind)
  if (type.kind === 'record') {
    if (node.kind !== 'object') return type.isVariableDecimal === true && node.kind === 'number'
    const keys = new Set(node.entries.map(({ key }) => key))
    const isComplete = type.fields.every(
      ({ name, defaultValue }) => defaultValue !== undefined || keys.has(name),
    )
    return isComplete && type.fields.filter(({ name }) => keys.has(name)).length === keys.size
  }
  try {
    encodeAvro(type, node)
    return true
  } catch (error) {
    if (error instanceof PayloadError) return false
    throw error
  }
}

const EXPECTED_FORMATS: Readonly<Record<string, string>> = {
  date: 'a date such as "2026-12-24"',
  time: 'a time such as "18:30:00"',
  timestamp: 'a timestamp such as "2026-12-24T18:30:00Z"',
  local: 'a timestamp without a time zone, such as "2026-12-24T18:30:00"',
}

function throwTypeMismatch(type: AvroType, node: JsonNode): never {
  throw new PayloadError(`The schema expects ${describeType(type)} here.`, node)
}

function describeType(type: AvroType): string {
  if (type.kind === 'union') return type.branches.map(describeType).join(' or ')
  const logical = 'logical' in type ? type.logical : undefined
  if (logical?.name === 'time') return EXPECTED_FORMATS[logical.kind] ?? type.kind
  if (logical !== undefined) return `a ${logical.name}`
  if (type.kind === 'fixed') return `${type.fullName} with ${type.sizeBytes} bytes`
  return 'fullName' in type ? `${type.kind} ${type.fullName}` : type.kind
}
