/**
 * Compiles an Avro schema to a function that converts payloads to JSON text. Numbers do not lose precision, and map
 * entries keep their order. An optional reader schema is applied as described under "Schema Resolution" in the Avro
 * specification.
 */

import type { Int64 } from '../../../protocol/index.ts'
import { PayloadError } from '../../payload-error.ts'
import { Decimal } from '../values/decimal.ts'
import type { AvroCursor } from './avro-cursor.ts'
import {
  type AvroType,
  type EnumType,
  type FixedType,
  nameOfType,
  type PrimitiveType,
  type RecordField,
  type RecordType,
  type UnionType,
} from './avro-type.ts'
import { encodeDefault } from './encode-avro.ts'
import { bytesJson, floatJson, integerJson } from './scalar-text.ts'
import { unionWrapperPrefix } from './union-text.ts'

/**
 * Reads one value and returns its JSON text. @throws PayloadError if the payload is invalid, or KafkaError if it is
 * truncated.
 */
export type AvroReader = (cursor: AvroCursor) => string

/** Compiles a read function for payloads that were written with `writerType`. `readerType` defaults to `writerType`. */
export function compileReader(
  writerType: AvroType,
  readerType: AvroType = writerType,
  isAvroJson = false,
): AvroReader {
  return new Compiler(isAvroJson).compile(writerType, readerType)
}

const NUMERIC_PROMOTION_ORDER = ['int', 'long', 'float', 'double']

class Compiler {
  /** Caches the read function for each pair of writer and reader types, because records can be recursive. */
  readonly #recordReaders = new Map<RecordType, Map<RecordType, AvroReader>>()
  readonly #isAvroJson: boolean

  constructor(isAvroJson: boolean) {
    this.#isAvroJson = isAvroJson
  }

  compile(writerType: AvroType, readerType: AvroType): AvroReader {
    if (writerType.kind === 'union') {
      const branchReaders = writerType.branches.map((branch) => this.compile(branch, readerType))
      return (cursor) => {
        const readValue = branchReaders[cursor.readIndex(branchReaders.length)] as AvroReader // `readIndex` checks the bounds
        return readValue(cursor)
      }
    }
    if (readerType.kind === 'union') return this.#compileForReaderUnion(writerType, readerType)
    if (!canRead(readerType, writerType)) return mismatchReader(writerType, readerType)
    switch (writerType.kind) {
      case 'record':
        return readerType.kind === 'record'
          ? this.#compileRecord(writerType, readerType)
          : mismatchReader(writerType, readerType)
      case 'array':
        return arrayReader(
          this.compile(writerType.items, readerType.kind === 'array' ? readerType.items : writerType.items),
        )
      case 'map':
        return mapReader(
          this.compile(writerType.values, readerType.kind === 'map' ? readerType.values : writerType.values),
        )
      case 'enum':
        return enumReader(writerType, readerType.kind === 'enum' ? readerType : writerType)
      default: {
        const scalarType = readerType as PrimitiveType | FixedType // `canRead` allows only these types
        const { logical: _, ...plainType } = scalarType
        return scalarReader(writerType, this.#isAvroJson ? plainType : scalarType)
      }
    }
  }

  #compileForReaderUnion(writerType: AvroType, readerType: UnionType): AvroReader {
    // Types in different namespaces can have the same short name, so prefer an exact match.
    const branch =
      readerType.branches.find((candidate) => candidate === writerType) ??
      readerType.branches.find(
        (candidate) => candidate.kind === writerType.kind && canRead(candidate, writerType),
      ) ??
      readerType.branches.find((candidate) => canRead(candidate, writerType))
    if (branch === undefined) return mismatchReader(writerType, readerType)
    const readValue = this.compile(writerType, branch)
    const wrapperPrefix =
      this.#isAvroJson && branch.kind !== 'null'
        ? `{${JSON.stringify(nameOfType(branch))}:`
        : unionWrapperPrefix(readerType, branch)
    return wrapperPrefix === null ? readValue : (cursor) => `${wrapperPrefix}${readValue(cursor)}}`
  }

  #compileRecord(writerType: RecordType, readerType: RecordType): AvroReader {
    if (writerType.isVariableDecimal && readerType.isVariableDecimal && !this.#isAvroJson)
      return readVariableDecimal
    const cacheByReaderType = this.#recordReaders.get(writerType) ?? new Map<RecordType, AvroReader>()
    this.#recordReaders.set(writerType, cacheByReaderType)
    const cachedReader = cacheByReaderType.get(readerType)
    if (cachedReader !== undefined) return cachedReader
    const fields: { readonly prefix: string | null; readonly readValue: AvroReader }[] = []
    const readValue: AvroReader = (cursor) => {
      cursor.enterRecord()
      let text = '{'
      for (const field of fields) {
        const value = field.readValue(cursor)
        if (field.prefix !== null) text += (text === '{' ? '' : ',') + field.prefix + value
      }
      cursor.leaveRecord()
      return `${text}}`
    }
    cacheByReaderType.set(readerType, readValue)
    const fieldsMissingInWriter = new Set(readerType.fields)
    for (const { name, type } of writerType.fields) {
      const readerField = findReaderField(readerType, name)
      if (readerField !== undefined) fieldsMissingInWriter.delete(readerField)
      const prefix = readerField === undefined ? null : jsonKeyPrefix(readerField)
      fields.push({ prefix, readValue: this.compile(type, readerField?.type ?? type) })
    }
    for (const field of fieldsMissingInWriter)
      fields.push({ prefix: jsonKeyPrefix(field), readValue: defaultValueReader(field) })
    return readValue
  }
}

function readVariableDecimal(cursor: AvroCursor): string {
  const scale = cursor.readInt()
  return Decimal.fromBytes(
    cursor.bytes.subarray(cursor.skipLengthPrefixed(), cursor.position),
    scale,
  ).toJsonText()
}

function jsonKeyPrefix({ name }: RecordField): string {
  return `${JSON.stringify(name)}:`
}

function findReaderField({ fields }: RecordType, name: string): RecordField | undefined {
  return fields.find((field) => field.name === name) ?? fields.find(({ aliases }) => aliases.includes(name))
}

/**
 * Returns the read function for a field that the writer schema lacks. The function consumes no bytes and returns the
 * field's default.
 */
function defaultValueReader(field: RecordField): AvroReader {
  let text: string | null = null
  return () => {
    text ??= defaultText(field)
    return text
  }
}

/** Returns a field's default value as JSON text. @throws PayloadError if the field has no default. */
export function defaultText({ name, type, defaultValue, defaultProblem }: RecordField): string {
  if (defaultValue === undefined)
    throw new PayloadError(
      `The payload has no field ${name}${defaultProblem ? `. ${defaultProblem}` : ', and the field has no default.'}`,
    )
  return compileReader(type)(encodeDefault(type, defaultValue))
}

/**
 * Returns true if `readerType` can read values of `writerType`. Compares only kinds, names and sizes, not
 * fields or items.
 */
function canRead(readerType: AvroType, writerType: AvroType): boolean {
  if (readerType === writerType) return true
  if ('fullName' in readerType && 'fullName' in writerType) {
    const hasSameName =
      readerType.name === writerType.name || readerType.aliases.includes(writerType.fullName)
    const hasSameSize =
      readerType.kind !== 'fixed' ||
      writerType.kind !== 'fixed' ||
      readerType.sizeBytes === writerType.sizeBytes
    return readerType.kind === writerType.kind && hasSameName && hasSameSize
  }
  if (readerType.kind === writerType.kind) return true
  const isText = (kind: string) => kind === 'string' || kind === 'bytes'
  if (isText(readerType.kind) && isText(writerType.kind)) return true
  const writerRank = NUMERIC_PROMOTION_ORDER.indexOf(writerType.kind)
  return writerRank >= 0 && writerRank < NUMERIC_PROMOTION_ORDER.indexOf(readerType.kind)
}

function mismatchReader(writerType: AvroType, readerType: AvroType): AvroReader {
  return () => {
    throw new PayloadError(
      `The payload has a value of type ${nameOfType(writerType)}, which cannot be read as ${nameOfType(readerType)}.`,
    )
  }
}

function enumReader(writerType: EnumType, readerType: EnumType): AvroReader {
  const symbolJsonByIndex = writerType.symbols.map((symbol) => {
    const readerSymbol = readerType.symbols.includes(symbol) ? symbol : readerType.defaultSymbol
    return readerSymbol === null ? null : JSON.stringify(readerSymbol)
  })
  return (cursor) => {
    const index = cursor.readIndex(symbolJsonByIndex.length)
    const text = symbolJsonByIndex[index]
    if (typeof text === 'string') return text
    throw new PayloadError(
      `The enum ${readerType.fullName} has no symbol ${writerType.symbols[index]} and no default.`,
    )
  }
}

/** Returns the read function of an array with these items. */
export function arrayReader(readValue: AvroReader): AvroReader {
  return (cursor) => {
    let text = '['
    for (let count = cursor.readBlockCount(); count > 0; count = cursor.readBlockCount())
      for (let index = 0; index < count; index += 1) text += (text === '[' ? '' : ',') + readValue(cursor)
    return `${text}]`
  }
}

function mapReader(readValue: AvroReader): AvroReader {
  return (cursor) => {
    let text = '{'
    for (let count = cursor.readBlockCount(); count > 0; count = cursor.readBlockCount())
      for (let index = 0; index < count; index += 1)
        text += `${text === '{' ? '' : ','}${readString(cursor)}:${readValue(cursor)}`
    return `${text}}`
  }
}

/** A lookup table by byte value: 1 for ASCII characters that need no escaping in a JSON string, and 0 otherwise. */
const UNESCAPED_ASCII = Uint8Array.from({ length: 256 }, (_, byte) =>
  byte >= 0x20 && byte < 0x80 && byte !== 0x22 && byte !== 0x5c ? 1 : 0,
)

function readString(cursor: AvroCursor): string {
  const { bytes } = cursor
  const start = cursor.skipLengthPrefixed()
  const end = cursor.position
  let position = start
  while (position < end && UNESCAPED_ASCII[bytes[position] as number] === 1) position += 1 // `end` is within the buffer
  return position === end
    ? `"${bytes.toString('latin1', start, end)}"`
    : JSON.stringify(cursor.decodeText(start, end))
}

function scalarReader(
  writerType: PrimitiveType | FixedType,
  readerType: PrimitiveType | FixedType,
): AvroReader {
  switch (writerType.kind) {
    case 'null':
      return writerType.readAdded ?? (() => 'null')
    case 'boolean':
      return (cursor) => String(cursor.readBoolean())
    case 'int':
    case 'long': {
      const readValue: (cursor: AvroCursor) => Int64 =
        writerType.kind === 'int' ? (cursor) => cursor.readInt() : (cursor) => cursor.readLong()
      if (readerType.kind === 'float' || readerType.kind === 'double')
        return (cursor) => floatJson(Number(readValue(cursor)), readerType.kind === 'double')
      const integerType = readerType as PrimitiveType // `canRead` allows only int and long here
      return integerType.logical === undefined
        ? (cursor) => String(readValue(cursor))
        : (cursor) => integerJson(readValue(cursor), integerType)
    }
    case 'float':
      return (cursor) => floatJson(cursor.readFloat(), false)
    case 'double':
      return (cursor) => floatJson(cursor.readDouble(), true)
    case 'string':
    case 'bytes':
      if (readerType.kind === 'string') return readString
      return (cursor) =>
        bytesJson(cursor.bytes.subarray(cursor.skipLengthPrefixed(), cursor.position), readerType)
    case 'fixed':
      return (cursor) => {
        const start = cursor.skip(writerType.sizeBytes)
        return bytesJson(cursor.bytes.subarray(start, cursor.position), readerType)
      }
  }
}
