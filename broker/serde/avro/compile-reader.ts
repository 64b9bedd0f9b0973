/**
 * Compiles an Avro schema to a function that converts payloads to JSON text. Numbers keep all digits, and map entries
 * keep their order. An optional reader schema is applied as described under "Schema Resolution" in the Avro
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
import { wrapperOf } from './union-text.ts'

/** Reads one value and returns its JSON text. @throws PayloadError; KafkaError for an incomplete payload. */
export type AvroReader = (cursor: AvroCursor) => string

/** `reader` is the reader schema. It defaults to the writer schema. */
export function compileReader(writer: AvroType, reader: AvroType = writer): AvroReader {
  return new Compiler().compile(writer, reader)
}

const NUMERIC_PROMOTION_ORDER = ['int', 'long', 'float', 'double']

class Compiler {
  /** Caches the read function for each pair of writer and reader types, because records can be recursive. */
  readonly #records = new Map<RecordType, Map<RecordType, AvroReader>>()

  compile(writer: AvroType, reader: AvroType): AvroReader {
    if (writer.kind === 'union') {
      const branches = writer.branches.map((branch) => this.compile(branch, reader))
      return (cursor) => {
        const read = branches[cursor.readIndex(branches.length)] as AvroReader // the index was checked
        return read(cursor)
      }
    }
    if (reader.kind === 'union') return this.#compileForUnion(writer, reader)
    if (!canRead(reader, writer)) return mismatch(writer, reader)
    switch (writer.kind) {
      case 'record':
        return reader.kind === 'record' ? this.#compileRecord(writer, reader) : mismatch(writer, reader)
      case 'array':
        return readItems(this.compile(writer.items, reader.kind === 'array' ? reader.items : writer.items))
      case 'map':
        return readEntries(this.compile(writer.values, reader.kind === 'map' ? reader.values : writer.values))
      case 'enum':
        return readSymbol(writer, reader.kind === 'enum' ? reader : writer)
      default:
        return readScalar(writer, reader as PrimitiveType | FixedType) // `canRead` allows only these types
    }
  }

  #compileForUnion(writer: AvroType, reader: UnionType): AvroReader {
    // Types in different namespaces can have the same short name, so prefer an exact match.
    const branch =
      reader.branches.find((one) => one === writer) ??
      reader.branches.find((one) => one.kind === writer.kind && canRead(one, writer)) ??
      reader.branches.find((one) => canRead(one, writer))
    if (branch === undefined) return mismatch(writer, reader)
    const read = this.compile(writer, branch)
    const wrapper = wrapperOf(reader, branch)
    return wrapper === null ? read : (cursor) => `${wrapper}${read(cursor)}}`
  }

  #compileRecord(writer: RecordType, reader: RecordType): AvroReader {
    const byReader = this.#records.get(writer) ?? new Map<RecordType, AvroReader>()
    this.#records.set(writer, byReader)
    const cachedReader = byReader.get(reader)
    if (cachedReader !== undefined) return cachedReader
    const fields: { readonly prefix: string | null; readonly read: AvroReader }[] = []
    const read: AvroReader = (cursor) => {
      cursor.enter()
      let text = '{'
      for (const field of fields) {
        const value = field.read(cursor)
        if (field.prefix !== null) text += (text === '{' ? '' : ',') + field.prefix + value
      }
      cursor.leave()
      return `${text}}`
    }
    byReader.set(reader, read)
    const missing = new Set(reader.fields)
    for (const { name, type } of writer.fields) {
      const target = findReaderField(reader, name)
      if (target !== undefined) missing.delete(target)
      const prefix = target === undefined ? null : prefixOf(target)
      fields.push({ prefix, read: this.compile(type, target?.type ?? type) })
    }
    for (const field of missing) fields.push({ prefix: prefixOf(field), read: readDefault(field) })
    return read
  }
}

function prefixOf({ name }: RecordField): string {
  return `${JSON.stringify(name)}:`
}

function findReaderField({ fields }: RecordType, name: string): RecordField | undefined {
  return fields.find((field) => field.name === name) ?? fields.find(({ aliases }) => aliases.includes(name))
}

/** The field is not in the payload, so the text contains its default. */
function readDefault(field: RecordField): AvroReader {
  let text: string | null = null
  return () => {
    text ??= defaultText(field)
    return text
  }
}

/** The JSON text of the default value of a field. @throws PayloadError if it has none. */
export function defaultText({ name, type, defaultValue }: RecordField): string {
  if (defaultValue === undefined)
    throw new PayloadError(`The payload has no field ${name}, and the field has no default.`)
  return compileReader(type)(encodeDefault(type, defaultValue))
}

/** A shallow check: compares kinds, names and sizes, but not fields or items. */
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
  const from = NUMERIC_PROMOTION_ORDER.indexOf(writer.kind)
  return from >= 0 && from < NUMERIC_PROMOTION_ORDER.indexOf(reader.kind)
}

function mismatch(writer: AvroType, reader: AvroType): AvroReader {
  return () => {
    throw new PayloadError(
      `The payload has a value of the type ${nameOfType(writer)}, which ${nameOfType(reader)} cannot read.`,
    )
  }
}

function readSymbol(writer: EnumType, reader: EnumType): AvroReader {
  const texts = writer.symbols.map((symbol) => {
    const readerSymbol = reader.symbols.includes(symbol) ? symbol : reader.defaultSymbol
    return readerSymbol === null ? null : JSON.stringify(readerSymbol)
  })
  return (cursor) => {
    const index = cursor.readIndex(texts.length)
    const text = texts[index]
    if (typeof text === 'string') return text
    throw new PayloadError(`${reader.fullName} has no symbol ${writer.symbols[index]} and no default.`)
  }
}

function readItems(read: AvroReader): AvroReader {
  return (cursor) => {
    let text = '['
    for (let count = cursor.readBlockCount(); count > 0; count = cursor.readBlockCount())
      for (let index = 0; index < count; index += 1) text += (text === '[' ? '' : ',') + read(cursor)
    return `${text}]`
  }
}

function readEntries(read: AvroReader): AvroReader {
  return (cursor) => {
    let text = '{'
    for (let count = cursor.readBlockCount(); count > 0; count = cursor.readBlockCount())
      for (let index = 0; index < count; index += 1)
        text += `${text === '{' ? '' : ','}${readString(cursor)}:${read(cursor)}`
    return `${text}}`
  }
}

/** ASCII characters that need no escaping in a JSON string. */
const UNESCAPED_ASCII = Uint8Array.from({ length: 256 }, (_, byte) =>
  byte >= 0x20 && byte < 0x80 && byte !== 0x22 && byte !== 0x5c ? 1 : 0,
)

function readString(cursor: AvroCursor): string {
  const { bytes } = cursor
  const start = cursor.readLength()
  const end = cursor.position
  let at = start
  while (at < end && UNESCAPED_ASCII[bytes[at] as number] === 1) at += 1 // `end` is within the buffer
  return at === end
    ? `"${bytes.toString('latin1', start, end)}"`
    : JSON.stringify(bytes.toString('utf8', start, end))
}

function readScalar(writer: PrimitiveType | FixedType, reader: PrimitiveType | FixedType): AvroReader {
  switch (writer.kind) {
    case 'null':
      return () => 'null'
    case 'boolean':
      return (cursor) => String(cursor.readBoolean())
    case 'int':
    case 'long': {
      const read: (cursor: AvroCursor) => Int64 =
        writer.kind === 'int' ? (cursor) => cursor.readInt() : (cursor) => cursor.readLong()
      if (reader.kind === 'float' || reader.kind === 'double')
        return (cursor) => floatJson(Number(read(cursor)), reader.kind === 'double')
      const integer = reader as PrimitiveType // `canRead` allows only int and long here
      return integer.logical === undefined
        ? (cursor) => String(read(cursor))
        : (cursor) => integerJson(read(cursor), integer)
    }
    case 'float':
      return (cursor) => floatJson(cursor.readFloat(), false)
    case 'double':
      return (cursor) => floatJson(cursor.readDouble(), true)
    case 'string':
    case 'bytes':
      if (reader.kind === 'string') return readString
      return (cursor) => bytesJson(cursor.bytes.subarray(cursor.readLength(), cursor.position), reader)
    case 'fixed':
      return (cursor) => {
        const start = cursor.skip(writer.sizeBytes)
        return bytesJson(cursor.bytes.subarray(start, cursor.position), reader)
      }
  }
}
