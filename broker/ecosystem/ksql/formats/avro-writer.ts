/** Writes SQL values by an Avro schema, which may come from another program. */

import { parseJsonNode } from '../../../data/index.ts'
import {
  type AvroType,
  type AvroWriter,
  Decimal,
  encodeAvro,
  encodeDefault,
  type RecordField,
  writeBlock,
} from '../../../data/serde/index.ts'
import type { Int64 } from '../../../protocol/index.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { formatType, type SqlField, type SqlType, type SqlValue } from '../types/sql-type.ts'
import { isTimeKind } from '../types/time-text.ts'
import { createTimeWriter } from '../types/time-units.ts'
import { type Entries, type List, untyped } from '../types/value-parts.ts'
import { findName } from './connect-data.ts'

type Write<Value = SqlValue> = (writer: AvroWriter, value: Value) => void

/** The returned function throws KsqlError for a value that the schema cannot hold. */
export function compileAvroWriter(type: SqlType, avro: AvroType): Write {
  const branches = avro.kind === 'union' ? avro.branches : [avro]
  const nullIndex = branches.findIndex(({ kind }) => kind === 'null')
  const writers = branches.map((branch) => compile(type, branch))
  const index = writers.findIndex((write) => write !== undefined)
  const write = untyped(writers[index] ?? (() => {}))
  return (writer, value) => {
    const chosen = value === null ? nullIndex : index
    if (chosen < 0)
      throw new KsqlError(
        `The Avro schema has no place for ${value === null ? 'null' : formatType(type)} here.`,
      )
    if (avro.kind === 'union') writer.writeLong(chosen)
    if (value !== null) write(writer, value)
  }
}

function compile(type: SqlType, avro: AvroType): Write<never> | undefined {
  if (isTimeKind(type.kind) && 'logical' in avro && avro.logical?.name === 'time') {
    const convert = createTimeWriter(type.kind, avro.logical)
    return convert === null ? undefined : (writer, value: Int64) => writer.writeLong(convert(value))
  }
  const writeText: Write<string> = (writer, value) =>
    writer.writeFixed(encodeAvro(avro, parseJsonNode(JSON.stringify(value))))
  switch (`${type.kind} ${avro.kind}`) {
    case 'BOOLEAN boolean':
      return (writer, value: boolean) => writer.writeBoolean(value)
    case 'INTEGER int':
    case 'INTEGER long':
    case 'BIGINT long':
    case 'DATE int':
    case 'TIME int':
    case 'TIMESTAMP long':
      return (writer, value: Int64) => writer.writeLong(value)
    case 'DOUBLE double':
      return (writer, value: number) => writer.writeDouble(value)
    case 'DOUBLE float':
      return (writer, value: number) => writer.writeFloat(value)
    case 'STRING string':
      return (writer, value: string) => writer.writeBytes(Buffer.from(value))
    case 'BYTES bytes':
      return (writer, value: Buffer) => writer.writeBytes(value)
    case 'STRING enum':
      return writeText
    case 'STRING fixed':
      return avro.kind === 'fixed' && avro.logical?.name === 'uuid' ? writeText : undefined
    default:
      return compileComposite(type, avro)
  }
}

function compileComposite(type: SqlType, avro: AvroType): Write<never> | undefined {
  if (
    type.kind === 'DECIMAL' &&
    (avro.kind === 'bytes' || avro.kind === 'fixed') &&
    avro.logical?.name === 'decimal'
  )
    return (writer, value: bigint) =>
      writer.writeFixed(encodeAvro(avro, parseJsonNode(new Decimal(value, type.scale).toString())))
  if (type.kind === 'BYTES' && avro.kind === 'fixed')
    return (writer, value: Buffer) => {
      if (value.length !== avro.sizeBytes)
        throw new KsqlError(`${avro.name} needs exactly ${avro.sizeBytes} bytes.`)
      writer.writeFixed(value)
    }
  if (type.kind === 'ARRAY' && avro.kind === 'array') {
    const write = compileAvroWriter(type.item, avro.items)
    return (writer, items: List) => writeBlock(writer, items, (item) => write(writer, item))
  }
  if (type.kind === 'MAP' && (avro.kind === 'map' || avro.kind === 'array')) {
    const [key, value] = avro.kind === 'array' && avro.items.kind === 'record' ? avro.items.fields : []
    const writeKey = compileAvroWriter(type.key, key?.type ?? { kind: 'string' })
    const writeValue = compileAvroWriter(
      type.value,
      avro.kind === 'map' ? avro.values : (value?.type ?? { kind: 'null' }),
    )
    return (writer, map: Entries) =>
      writeBlock(writer, [...map], (entry) => {
        writeKey(writer, entry[0])
        writeValue(writer, entry[1])
      })
  }
  if (type.kind !== 'STRUCT' || avro.kind !== 'record') return undefined
  const writers = avro.fields.map((field) => compileField(type.fields, field))
  return (writer, values: List) => {
    for (const write of writers) write(writer, values)
  }
}

/** A field that has no value gets its default, unless it can be null. */
function compileField(fields: readonly SqlField[], { name, type, defaultValue }: RecordField): Write<List> {
  const index = findName(fields, name)
  const write = compileAvroWriter(fields[index]?.type ?? { kind: 'NULL' }, type)
  const isNullable = type.kind === 'union' && type.branches.some(({ kind }) => kind === 'null')
  const usesDefault = defaultValue !== undefined && defaultValue !== null && (index < 0 || !isNullable)
  return (writer, values) => {
    const value = values[index] ?? null
    try {
      if (value === null && usesDefault) writer.writeFixed(encodeDefault(type, defaultValue).bytes)
      else write(writer, value)
    } catch (error) {
      throw error instanceof KsqlError ? new KsqlError(`${name}: ${error.message}`) : error
    }
  }
}
