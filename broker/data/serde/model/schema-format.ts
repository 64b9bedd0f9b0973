import type { SchemaText } from '../schema-codec.ts'
import { DataError } from './data-error.ts'
import type { Data, Schema, Value } from './schema.ts'

/** Maps Connect's data to one of the registry's schema types, and back. All functions throw DataError. */
export interface SchemaFormat {
  /** Returns the schema to register, and the function that encodes a value without the frame. */
  createWriter(schema: Schema): { readonly text: string; readonly write: (value: Value) => Uint8Array }
  createReader(schema: SchemaText): (payload: Buffer) => Data
}

/** Returns a name that Avro and Protobuf accept. @throws DataError, because a changed name could meet another one. */
export function checkFieldName(name: string): string {
  if (/^[A-Za-z_]\w*$/.test(name)) return name
  throw new DataError(
    `The field name "${name}" may contain only letters, digits and underscores. Rename it with ReplaceField, or use JSON.`,
  )
}

/** Replaces what the name of a type cannot contain. The name of a topic, for example, can have dashes. */
export function toTypeName(name: string): string {
  return name
    .split('.')
    .map((part) => part.replace(/\W/g, '_').replace(/^(?=\d|$)/, '_'))
    .join('.')
}

/** Throws the error for a value that does not fit its schema. */
export function refuseValue(schema: Schema, value: Value): never {
  throw new DataError(
    value === null
      ? 'A required value is null, and has no default.'
      : `A value of the type ${schema.type} was expected, not ${value.constructor.name}.`,
  )
}
