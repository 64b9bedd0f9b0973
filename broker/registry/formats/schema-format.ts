/** The interface of the schema formats of the registry: Avro, JSON Schema and Protobuf. */
import type { ReferencedSchema, SchemaType } from '../../serde/schema-source.ts'

/** A valid schema. */
export interface ParsedSchema {
  /**
   * The text that the registry stores and returns, without unnecessary white space. Numbers keep all their
   * digits.
   */
  readonly text: string
  /** Equal for schemas that differ only in white space. Two schemas with the same identity have the same id. */
  readonly identity: string
  /** Like `identity`, but also ignores differences in ordering (`normalize=true`). */
  readonly normalizedIdentity: string
  /** The text for clients that request `format=serialized`. Undefined if it equals `text`. */
  readonly serialized?: string
  /** The text for clients that request `format=resolved`. Undefined if it equals `text`. */
  readonly resolved?: string
}

/** A reason why data written with the old schema cannot be read with the new schema. */
export interface Incompatibility {
  /** The kind of the difference, as Confluent's registry names it, for example `READER_FIELD_MISSING_DEFAULT_VALUE`. */
  readonly type: string
  /** The location in the new schema, for example `/fields/2`. */
  readonly path: string
  /** A sentence with the old and the new value. */
  readonly message: string
}

/** STRICT is the default. LENIENT accepts more changes of JSON Schemas with additional properties. */
export type CompatibilityPolicy = 'STRICT' | 'LENIENT'

/** A format with its rules. `Schema` is its parsed form. */
export interface SchemaFormat<Schema extends ParsedSchema = ParsedSchema> {
  readonly type: SchemaType
  /**
   * Parses a schema. `references` contains all schemas that it uses directly or indirectly. They are in dependency
   * order.
   * @throws InvalidSchemaError.
   */
  parse(text: string, references: readonly ReferencedSchema[]): Schema
  /**
   * Returns the reasons why data that was written with `previous` cannot be read with `next`. Empty if it can
   * be read.
   */
  findIncompatibilities(
    previous: Schema,
    next: Schema,
    policy?: CompatibilityPolicy,
  ): readonly Incompatibility[]
}
