/**
 * Compiles an Avro schema to a function that converts payloads to JSON text. Numbers do not lose precision, and map
 * entries keep their order. An optional reader schema is applied as described under "Schema Resolution" in the Avro
 * specification.
 */

import type { Int64 } from '../../base/int64.ts'
import { PayloadError } from '../payload-error.ts'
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
import { wrapperPrefixOf } from './union-text.ts'

/**
 * Reads one value and returns its JSON text. @throws PayloadError if the payload is invalid, or KafkaError if it is
 * truncated.
 */
export type AvroReader = (cursor: AvroCursor) => string

/** Compiles a decoder for payloads of the `writer` schema. The `reader` schema defaults to the writer schema. */
export function compileReader(writer: AvroType, reader: AvroType = writer): AvroReader {
  return new Compiler().compile(writer, reader)
}

const NUMERIC_PROMOTION_ORDER = ['int', 'long', 'float', 'double']

class Compiler {
  /** Caches the read function for each pair of writer and reader types, because records can be recursive. */
  readonly #recordReaders = new Map<RecordType, Map<RecordType, AvroReader>>()

  compile(writer: AvroType, reader: AvroType): AvroReader {
    if (writer.kind === 'union') {
      const branches = writer.branches.map((branch) => this.compile(branch, reader))
      return (cursor) => {
        const readValue = branches[cursor.readIndex(branches.length)] as AvroReader // `readIndex` checks the bounds
        return readValue(cursor)
      }
    }
    if (reader.kind === 'union') return this.#compileForUnion(writer, reader)
    if (!canRead(reader, writer)) return mismatchReader(writer, reader)
    switch (writer.kind) {
      case 'record':
        return reader.kind === 'record' ? this.#compileRecord(writer, reader) : mismatchReader(writer, reader)
      case 'array':
        return arrayReader(this.compile(writer.items, reader.kind === 'array' ? reader.items : writer.items))
      case 'map':
        return mapReader(this.compile(writer.values, reader.kind === 'map' ? reader.values : writer.values))
      case 'enum':
        return enumReader(writer, reader.kind === 'enum' ? reader : writer)
      default:
        return scalarReader(writer, reader as PrimitiveType | FixedType) // `canRead` allows only these types
    }
  }

  #compileForUnion(writer: AvroType, reader: UnionType): AvroReader {
    // Types in different namespaces can have the same short name, so prefer an exact match.
    const branch =
      reader.branches.find((candidate) => candidate === writer) ??
      reader.branches.find((candidate) => candidate.kind === writer.kind && canRead(candidate, writer)) ??
      reader.branches.find((candidate) => canRead(candidate, writer))
    if (branch === undefined) return mismatchReader(writer, reader)
    const readValue = this.compile(writer, branch)
    const wrapperPrefix = wrapperPrefixOf(reader, branch)
    return wrapperPrefix === null ? readValue : (cursor) => `${wrapperPrefix}${readValue(cursor)}}`
  }

  #compileRecord(writer: RecordType, reader: RecordType): AvroReader {
    const cacheByReaderType = this.#recordReaders.get(writer) ?? new Map<RecordType, AvroReader>()
    this.#recordReaders.set(writer, cacheByReaderType)
    const cachedReader = cacheByReaderType.get(reader)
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
    cacheByReaderType.set(reader, readValue)
    const fieldsMissingInWriter = new Set(reader.fields)
    for (const { name, type } of writer.fields) {
      const readerField = findReaderField(reader, name)
      if (readerField !== undefined) fieldsMissingInWriter.delete(readerField)
      const prefix = readerField === undefined ? null : jsonKeyPrefix(readerField)
      fields.push({ prefix, readValue: this.compile(type, readerField?.type ?? type) })
    }
    for (const field of fieldsMissingInWriter)
      fields.push({ prefix: jsonKeyPrefix(field), readValue: defaultValueReader(field) })
    return readValue
  }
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
export function defaultText({ name, type, defaultValue }: RecordField): string {
  if (defaultValue === undefined)
    throw new PayloadError(`The payload has no field ${name}, and the field has no default.`)
  return compileReader(type)(encodeDefault(type, defaultValue))
}

/**
 * Returns true if the `reader` type can read values of the `writer` type. Compares only kinds, names and sizes, not
 * fields or items.
 */
function canRead(reader: AvroType, writer: AvroType): boolean {
  if (reader === writer) return true
  if ('fullName' in reader && 'fullName' in writer) {
    const hasSameName = reader.name === writer.name || reader.aliases.includes(writer.fullName)
    const hasSameSize =
      reader.kind !== 'fixed' || writer.kind !== 'fixed' || reader.sizeBytes === writer.sizeBytes
    return reader.kind === writer.kind && hasSameName && hasSameSize
  }
  if (reader.kind === writer.kind) return true
  const isText = (kind: string) => kind === 'string' || kind === 'bytes'
  if (isText(reader.kind) && isText(writer.kind)) return true
  const writerRank = NUMERIC_PROMOTION_ORDER.indexOf(writer.kind)
  return writerRank >= 0 && writerRank < NUMERIC_PROMOTION_ORDER.indexOf(reader.kind)
}

function mismatchReader(writer: AvroType, reader: AvroType): AvroReader {
  return () => {
    throw new PayloadError(
      `The payload has a value of type ${nameOfType(writer)}, which cannot be read as ${nameOfType(reader)}.`,
    )
  }
}

function enumReader(writer: EnumType, reader: EnumType): AvroReader {
  const symbolJsonByIndex = writer.symbols.map((symbol) => {
    const readerSymbol = reader.symbols.includes(symbol) ? symbol : reader.defaultSymbol
    return readerSymbol === null ? null : JSON.stringify(readerSymbol)
  })
  return (cursor) => {
    const index = cursor.readIndex(symbolJsonByIndex.length)
    const text = symbolJsonByIndex[index]
    if (typeof text === 'string') return text
    throw new PayloadError(`${reader.fullName} has no symbol ${writer.symbols[index]} and no default.`)
  }
}

function arrayReader(readValue: AvroReader): AvroReader {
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
    : JSON.stringify(bytes.toString('utf8', start, end))
}

function scalarReader(writer: PrimitiveType | FixedType, reader: PrimitiveType | FixedType): AvroReader {
  switch (writer.kind) {
    case 'null':
      return () => 'null'
    case 'boolean':
      return (cursor) => String(cursor.readBoolean())
    case 'int':
    case 'long': {
      const readValue: (cursor: AvroCursor) => Int64 =
        writer.kind === 'int' ? (cursor) => cursor.readInt() : (cursor) => cursor.readLong()
      if (reader.kind === 'float' || reader.kind === 'double')
        return (cursor) => floatJson(Number(readValue(cursor)), reader.kind === 'double')
      const integerType = reader as PrimitiveType // `canRead` allows only int and long here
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
      if (reader.kind === 'string') return readString
      return (cursor) =>
        bytesJson(cursor.bytes.subarray(cursor.skipLengthPrefixed(), cursor.position), reader)
    case 'fixed':
      return (cursor) => {
        const start = cursor.skip(writer.sizeBytes)
        return bytesJson(cursor.bytes.subarray(start, cursor.position), reader)
      }
  }
}
