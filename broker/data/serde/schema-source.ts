/** The text of a schema, as a schema registry stores it. */

/** The names of the schema types in Confluent's REST API. */
export type SchemaType = 'AVRO' | 'JSON' | 'PROTOBUF'

/**
 * A schema that another schema refers to. `name` is the full name (Avro), the `$ref` (JSON) or the import path
 * (Protobuf).
 */
export interface ReferencedSchema {
  readonly name: string
  readonly text: string
}

/** Thrown if the schema text is invalid. The message describes the problem and its location. */
export class InvalidSchemaError extends Error {
  override readonly name = 'InvalidSchemaError'
}
