/**
 * What all formats have in common. Readers and writers are synchronous: the caller fetches and registers schemas.
 * The entry points are in `formats.ts`:
 * - `FORMATS[name]`: `{ schemaType, canWrap, canUnwrap }`. `schemaType` is null for a format without a registry.
 * - `checkFormat(spec)` refuses columns and options that the format cannot hold.
 * - `createRowReader(spec, readerOptions)`, and `createRowWriter(spec, registeredSchema?)`, which writes by the given schema.
 * - `createSchema(spec)` returns the `SchemaText` to register, and `inferColumns(schemaText, spec)` the columns of one.
 */
import type { SchemaText } from '../../../data/serde/index.ts'
import type { SchemaIdOrGuid } from '../../../protocol/index.ts'
import type { Row, SqlField } from '../types/sql-type.ts'

/** The formats of keys and values. */
export const FORMAT_NAMES = [
  'KAFKA',
  'JSON',
  'JSON_SR',
  'CONNECT_JSON',
  'AVRO',
  'PROTOBUF',
  'PROTOBUF_NOSR',
  'DELIMITED',
  'NONE',
] as const

/** The name of a format. */
export type FormatName = (typeof FORMAT_NAMES)[number]

/** How the key or the value of a topic is encoded. Plain JSON data. */
export interface FormatSpec {
  readonly format: FormatName
  readonly columns: readonly SqlField[]
  readonly isKey: boolean
  /** The only column is written without an object around it. Formats that have no choice ignore this. */
  readonly isUnwrapped: boolean
  /** For DELIMITED: one character, `SPACE` or `TAB`. */
  readonly delimiter?: string | undefined
  /** The full name of the Avro record or Protobuf message. */
  readonly schemaFullName?: string | undefined
  /** For Protobuf: how null is told apart from a default. */
  readonly nullableRepresentation?: 'OPTIONAL' | 'WRAPPER' | undefined
}

/** A schema and its id in the registry. */
export interface RegisteredSchema {
  readonly id: number
  readonly schema: SchemaText
}

/** What a reader needs besides the format. */
export interface ReaderOptions {
  /** Returns a schema that was fetched before. `readSchemaFrame` in `broker/data/serde` tells which one a record needs. */
  readonly findSchema?: ((id: SchemaIdOrGuid) => SchemaText | undefined) | undefined
  /** For each column, whether the query uses it. The others may be read as null. Default: all. */
  readonly neededColumns?: readonly boolean[] | undefined
}

/** Returns one value for each column, or null if the bytes stand for null. @throws KsqlError. */
export type RowReader = (bytes: Buffer) => Row | null

/** Returns null if the row is written as null, like an unwrapped null column. @throws KsqlError. */
export type RowWriter = (row: Row) => Buffer | null
