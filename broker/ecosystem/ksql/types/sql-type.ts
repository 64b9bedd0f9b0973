/** The types of the language, and how a value of each type is held at run time. Types are plain JSON data. */

import type { PrimitiveTypeName } from '../language/ast.ts'

/** The types without parameters. */
export type PrimitiveKind = PrimitiveTypeName

/** A field of a struct, or a column. */
export interface SqlField {
  readonly name: string
  readonly type: SqlType
}

/** A type. `NULL` is the type of the literal NULL only: no column has it. */
export type SqlType =
  | { readonly kind: PrimitiveKind | 'NULL' }
  | { readonly kind: 'DECIMAL'; readonly precision: number; readonly scale: number }
  | { readonly kind: 'ARRAY'; readonly item: SqlType }
  | { readonly kind: 'MAP'; readonly key: SqlType; readonly value: SqlType }
  | { readonly kind: 'STRUCT'; readonly fields: readonly SqlField[] }

/**
 * A value is never changed, and means something only together with its type:
 * - INTEGER and DOUBLE are a `number`, and BIGINT is an `Int64`.
 * - DECIMAL is the unscaled `bigint`; the scale is in the type.
 * - DATE counts days since 1970, TIME milliseconds of the day, and TIMESTAMP milliseconds since 1970.
 * - ARRAY is an array, MAP a `Map`, and STRUCT an array with the values of its fields in their order.
 */
export type SqlValue =
  null | boolean | number | bigint | string | Buffer | readonly SqlValue[] | ReadonlyMap<SqlValue, SqlValue>

/** The values of columns, in their order. */
export type Row = readonly SqlValue[]

/** The type BOOLEAN. */
export const BOOLEAN: SqlType = { kind: 'BOOLEAN' }
/** The type INTEGER. */
export const INTEGER: SqlType = { kind: 'INTEGER' }
/** The type BIGINT. */
export const BIGINT: SqlType = { kind: 'BIGINT' }
/** The type DOUBLE. */
export const DOUBLE: SqlType = { kind: 'DOUBLE' }
/** The type STRING, also called VARCHAR. */
export const STRING: SqlType = { kind: 'STRING' }
/** The type BYTES. */
export const BYTES: SqlType = { kind: 'BYTES' }
/** The type DATE. */
export const DATE: SqlType = { kind: 'DATE' }
/** The type TIME. */
export const TIME: SqlType = { kind: 'TIME' }
/** The type TIMESTAMP. */
export const TIMESTAMP: SqlType = { kind: 'TIMESTAMP' }
/** The type of the literal NULL. */
export const NULL_TYPE: SqlType = { kind: 'NULL' }

/** Returns the type DECIMAL(precision, scale). */
export function decimalOf(precision: number, scale: number): SqlType {
  return { kind: 'DECIMAL', precision, scale }
}

/** Returns the type ARRAY<item>. */
export function arrayOf(item: SqlType): SqlType {
  return { kind: 'ARRAY', item }
}

/** Returns the type MAP<key, value>. */
export function mapOf(key: SqlType, value: SqlType): SqlType {
  return { kind: 'MAP', key, value }
}

/** Returns the type STRUCT<fields>. */
export function structOf(fields: readonly SqlField[]): SqlType {
  return { kind: 'STRUCT', fields }
}

/** Writes a type as SQL. Different types have different texts. */
export function formatType(type: SqlType): string {
  switch (type.kind) {
    case 'DECIMAL':
      return `DECIMAL(${type.precision}, ${type.scale})`
    case 'ARRAY':
      return `ARRAY<${formatType(type.item)}>`
    case 'MAP':
      return `MAP<${formatType(type.key)}, ${formatType(type.value)}>`
    case 'STRUCT':
      return `STRUCT<${type.fields.map((field) => `\`${field.name.replaceAll('`', '``')}\` ${formatType(field.type)}`).join(', ')}>`
    default:
      return type.kind
  }
}

/** Compares two types, including the names and the order of fields. */
export function isSameType(left: SqlType, right: SqlType): boolean {
  return left.kind === right.kind && formatType(left) === formatType(right)
}

/** True if the type, or any of its parts, passes the test. */
export function containsType(type: SqlType, test: (part: SqlType) => boolean): boolean {
  if (test(type)) return true
  if (type.kind === 'ARRAY') return containsType(type.item, test)
  if (type.kind === 'MAP') return containsType(type.key, test) || containsType(type.value, test)
  return type.kind === 'STRUCT' && type.fields.some((field) => containsType(field.type, test))
}

/** True for INTEGER, BIGINT, DECIMAL and DOUBLE. */
export function isNumeric({ kind }: SqlType): boolean {
  return kind === 'INTEGER' || kind === 'BIGINT' || kind === 'DECIMAL' || kind === 'DOUBLE'
}
