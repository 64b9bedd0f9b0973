/**
 * The type model of a parsed Avro schema. References to named types are resolved, so a recursive schema is a cyclic
 * object graph.
 */
import type { JsonValue } from '../json-text/exact-json.ts'
import { type JsonObject } from '../json-text/exact-json.ts'
import type { DecimalType } from '../values/decimal.ts'
import type { AvroCursor } from './avro-cursor.ts'
import type { TimeType } from './logical-time.ts'

/** The names of Avro's primitive types. */
export const PRIMITIVES = ['null', 'boolean', 'int', 'long', 'float', 'double', 'bytes', 'string'] as const
/** The name of a primitive Avro type. */
export type Primitive = (typeof PRIMITIVES)[number]

/** An Avro logical type. It determines how a value is displayed and entered. */
export type LogicalType =
  | ({ readonly name: 'decimal' } & DecimalType)
  | ({ readonly name: 'time' } & TimeType)
  | { readonly name: 'uuid' }
  /** A duration has 12 bytes, which hold months, days and milliseconds. */
  | { readonly name: 'duration' }

interface Annotated {
  /** The object that declares the type, with properties such as `connect.name`. */
  readonly properties?: JsonObject
}

/** A primitive Avro type, with its logical type if it has one. */
export interface PrimitiveType extends Annotated {
  readonly kind: Primitive
  readonly logical?: LogicalType
  /** For a field that only a later version has (`added-fields.ts`). It takes no bytes, like `null`, and has this JSON text. */
  readonly readAdded?: (cursor: AvroCursor) => string
}

/** An Avro array. */
export interface ArrayType extends Annotated {
  readonly kind: 'array'
  readonly items: AvroType
}

/** An Avro map. Its keys are always strings. */
export interface MapType extends Annotated {
  readonly kind: 'map'
  readonly values: AvroType
}

/** An Avro union. The binary encoding identifies a branch by its index. */
export interface UnionType {
  readonly kind: 'union'
  readonly branches: readonly AvroType[]
}

interface NamedType extends Annotated {
  /** The name without its namespace. */
  readonly name: string
  readonly fullName: string
  /** Alternative names of the type, including their namespace. */
  readonly aliases: readonly string[]
}

/** An Avro type whose values have a fixed number of bytes. */
export interface FixedType extends NamedType {
  readonly kind: 'fixed'
  readonly sizeBytes: number
  readonly logical?: LogicalType
}

/** An Avro enum. */
export interface EnumType extends NamedType {
  readonly kind: 'enum'
  readonly symbols: readonly string[]
  /** The symbol that a reader uses in place of an unknown symbol. Null if the enum has no default. */
  readonly defaultSymbol: string | null
}

/** A field of an Avro record. */
export interface RecordField {
  readonly name: string
  readonly aliases: readonly string[]
  readonly type: AvroType
  /** Undefined if the field has no default that fits its type. `null` is a valid default value. */
  readonly defaultValue: JsonValue | undefined
  /** A sentence, if the schema has a default that does not fit. Registries accept such schemas, and their records are valid. */
  readonly defaultProblem?: string
  readonly doc?: string
}

/** An Avro record. Its fields are encoded in the order of `fields`. */
export interface RecordType extends NamedType {
  readonly kind: 'record'
  /**
   * The parser adds the fields after it has created the record type, because a field can refer to the record type
   * itself.
   */
  readonly fields: readonly RecordField[]
  /** True for Debezium's VariableScaleDecimal, whose text is a number. */
  readonly isVariableDecimal?: boolean
}

/** Any Avro type. */
export type AvroType = PrimitiveType | ArrayType | MapType | UnionType | FixedType | EnumType | RecordType

/** Returns the full name of a named type, or the kind (such as `int`) of any other type. */
export function nameOfType(type: AvroType): string {
  return 'fullName' in type ? type.fullName : type.kind
}
