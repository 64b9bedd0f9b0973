/** The text of a schema, as a schema registry stores it. */

/** The names of the schema types in Confluent's REST API. */
export type SchemaType = 'AVRO' | 'JSON' | 'PROTOBUF'

/** A schema that another schema uses, by the name in the text (Avro: full name, JSON: `$ref`, Protobuf: import path). */
export interface ReferencedSchema {
  readonly name: string
  readonly text: string
}

/** The schema text is invalid. The message describes the problem and its location. */
export class InvalidSchemaError extends Error {
  override readonly name = 'InvalidSchemaError'
}
