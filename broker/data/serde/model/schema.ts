/** Connect's data model. Schemas are immutable, so converters and transforms cache their work by identity. */

import type { Decimal } from '../values/decimal.ts'
import { DECIMAL_NAME } from './connect-types.ts'
import { DataError } from './data-error.ts'

/** The types without parts. */
export type PrimitiveType =
  'int8' | 'int16' | 'int32' | 'int64' | 'float32' | 'float64' | 'boolean' | 'string' | 'bytes'

/** What all schemas have. */
export interface SchemaProperties {
  readonly optional?: boolean | undefined
  readonly name?: string | undefined
  /** A logical type of Avro that the name does not tell. No converter writes it. */
  readonly avroLogicalType?: string
  readonly version?: number | undefined
  readonly doc?: string | undefined
  readonly parameters?: Readonly<Record<string, string>> | undefined
  readonly defaultValue?: Value | undefined
}

/** One field of a struct. */
export interface Field {
  readonly name: string
  readonly schema: Schema
}

/** The schema of a `Struct`. */
export interface StructSchema extends SchemaProperties {
  readonly type: 'struct'
  readonly fields: readonly Field[]
}

/** Describes a value. Data without a schema has the schema null. */
export type Schema =
  | StructSchema
  | (SchemaProperties &
      (
        | { readonly type: PrimitiveType }
        | { readonly type: 'array'; readonly items: Schema }
        | { readonly type: 'map'; readonly keys: Schema; readonly values: Schema }
      ))

/**
 * An int64 is a `number` if it is a safe integer, and otherwise a `bigint`. Dates and times are their integers, never a
 * `Date`. An object without a schema is a `Map`.
 */
export type Value =
  | null
  | boolean
  | number
  | bigint
  | string
  | Buffer
  | Decimal
  | Struct
  | readonly Value[]
  | ReadonlyMap<Value, Value>

/** A value together with its schema. */
export interface Data {
  readonly schema: Schema | null
  readonly value: Value
}

/** A missing key or value, as in a tombstone. */
export const NULL_DATA: Data = { schema: null, value: null }

/** The names of Connect's logical types. */
export const LOGICAL_NAMES = {
  decimal: DECIMAL_NAME,
  date: 'org.apache.kafka.connect.data.Date',
  time: 'org.apache.kafka.connect.data.Time',
  timestamp: 'org.apache.kafka.connect.data.Timestamp',
} as const

/** The schema of a required string. */
export const STRING_SCHEMA: Schema = { type: 'string' }
/** The schema of an optional string. */
export const OPTIONAL_STRING_SCHEMA: Schema = { type: 'string', optional: true }

const PROTOBUF_TYPE = 'io.confluent.connect.protobuf.Type'
/** Connect has no unsigned type. As in Java, the value keeps its bits, so it is negative from 2^63 on. */
export const UINT64_SCHEMA: Schema = { type: 'int64', parameters: { [PROTOBUF_TYPE]: 'uint64' } }

/** True for a schema like `UINT64_SCHEMA`. */
export function isUint64({ type, parameters }: Schema): boolean {
  return type === 'int64' && parameters?.[PROTOBUF_TYPE] === 'uint64'
}

/** Returns the number that a value of `UINT64_SCHEMA` stands for. */
export function toUnsigned(value: number | bigint): bigint {
  return BigInt.asUintN(64, BigInt(value))
}

const fieldIndexes = new WeakMap<StructSchema, ReadonlyMap<string, number>>()

/** Returns the position of a field, or -1. */
export function findField(schema: StructSchema, name: string): number {
  let indexes = fieldIndexes.get(schema)
  if (indexes === undefined) {
    indexes = new Map(schema.fields.map((field, index) => [field.name, index]))
    fieldIndexes.set(schema, indexes)
  }
  return indexes.get(name) ?? -1
}

/** The values of the fields of a schema, in their order. */
export class Struct {
  readonly schema: StructSchema
  readonly values: readonly Value[]

  constructor(schema: StructSchema, values: readonly Value[]) {
    this.schema = schema
    this.values = values
  }

  /** Returns the value of a field, or its default. @throws DataError if the field does not exist. */
  get(name: string): Value {
    const index = findField(this.schema, name)
    if (index < 0) throw new DataError(`The record has no field ${name}.`)
    return this.values[index] ?? this.schema.fields[index]?.schema.defaultValue ?? null
  }
}

/** Narrows a value to a map. */
export function isMap(value: Value | undefined): value is ReadonlyMap<Value, Value> {
  return value instanceof Map
}

/** Narrows a value to an array. */
export function isArray(value: Value | undefined): value is readonly Value[] {
  return Array.isArray(value)
}

/** Returns a function that calls `derive` once for each schema. */
export function cacheBySchema<Key extends object, Result>(
  derive: (schema: Key) => Result,
): (schema: Key) => Result {
  const results = new WeakMap<Key, Result>()
  return (schema) => {
    const result = results.get(schema) ?? derive(schema)
    results.set(schema, result)
    return result
  }
}
