/** The interface that each schema format (Avro, JSON Schema, Protobuf) implements for the registry. */
import type { ReferencedSchema, SchemaType } from '../../../data/serde/index.ts'

/** A valid schema. */
export interface ParsedSchema {
  /**
   * The text that the registry stores and returns, without unnecessary white space. Large numbers do not lose
   * precision.
   */
  readonly text: string
  /**
   * Identifies the schema's content. Schemas that differ only in white space have the same key. The registry assigns
   * the same schema id to schemas with the same key.
   */
  readonly canonicalKey: string
  /** Like `canonicalKey`, but also ignores differences in ordering (`normalize=true`). */
  readonly normalizedKey: string
  /** Sentences about what a registry accepts only without `normalize`, and what many libraries refuse. */
  readonly flaws?: readonly string[]
  /** Sentences about what every registry accepts, but the compiler of the format refuses. */
  readonly compilerErrors?: readonly string[]
  /** Set if the schema arrived as a Protobuf descriptor. `reducedText` is what Loupe 0.1.0 stored for it. */
  readonly descriptor?: { readonly reducedText: string }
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
  /**
   * A description for users. A forward check swaps the schemas, so it does not say what was added or removed. It names
   * `the writer schema` and `the reader schema`, which `checkCompatibility` replaces with the old and the new schema.
   */
  readonly message: string
  /** For a risk: true if it is usual in valid changes, so that it only warns. Any other risk fails `schemas check`. */
  readonly isMild?: boolean
  /** For a risk: the change to the reader schema that removes it, as an imperative without a full stop. */
  readonly remedy?: string
  /** For a union: the problems inside its changed branch, which explain more. */
  readonly causes?: readonly Incompatibility[]
}

/** Returns a sentence about something that differs between the two schemas. */
export function describeDifference<Value extends string | number | bigint>(
  subject: string,
  writerValue: Value,
  readerValue: Value,
): string {
  return `${subject} is ${writerValue} in the writer schema and ${readerValue} in the reader schema.`
}

/** Schemas of different types are never compatible. */
export function describeTypeChange(writerType: string, readerType: string): Incompatibility {
  const message = describeDifference('The type', writerType, readerType)
  return { type: 'SCHEMA_TYPE_CHANGED', path: '/', message }
}

/** The `type` of the results of `findRisks`. */
export const RISK = 'RISK'

/** STRICT is the default. LENIENT also accepts some JSON Schema changes that affect additional properties. */
export type CompatibilityPolicy = 'STRICT' | 'LENIENT'

/** The parser and the compatibility rules of a schema format. `Schema` is the type of a parsed schema. */
export interface SchemaFormat<Schema extends ParsedSchema = ParsedSchema> {
  readonly type: SchemaType
  /**
   * Parses a schema. `references` contains all directly and indirectly referenced schemas, in dependency order.
   * @throws InvalidSchemaError.
   */
  parse(text: string, references: readonly ReferencedSchema[]): Schema
  /**
   * Returns the reasons why `next` cannot read data that was written with `previous`. Empty if the schemas are
   * compatible.
   */
  findIncompatibilities(
    previous: Schema,
    next: Schema,
    policy?: CompatibilityPolicy,
  ): readonly Incompatibility[]
  /**
   * Returns the harmful and the unchecked changes that `findIncompatibilities` accepts. The registry ignores them,
   * because it must not refuse a schema that production registries accept.
   */
  findRisks(previous: Schema, next: Schema): readonly Incompatibility[]
  /** Returns the numbers that `newer` adds to `latest`, although `older` reserves them or gives them another meaning. Only for Protobuf. */
  findReusedNumbers?(older: Schema, latest: Schema, newer: Schema): readonly Incompatibility[]
}
