/**
 * The interface of schema codecs. A codec converts the payloads of one schema to JSON text, and JSON text to payloads.
 */

import type { DeclaredNames } from '../paths/value-view.ts'
import type { FieldSelection } from './field-selection.ts'
import type { ReferencedSchema, SchemaType } from './schema-source.ts'
import type { TextSchema } from './text-schema.ts'

/** The source text of a schema and of the schemas that it references. */
export interface SchemaText {
  readonly type: SchemaType
  readonly text: string
  /** All schemas that this schema refers to, directly or indirectly. Each schema comes after its dependencies. */
  readonly references: readonly ReferencedSchema[]
  /** The rules of the data contract, as the registry has them. A writer checks them with `findRuleRefusal`. */
  readonly ruleSet?: unknown
  /** A later version that adds fields. `openCodecOfKey` gives conditions their defaults (`latest-fields.ts`). */
  readonly latest?: SchemaText & { readonly id: number | string }
}

/**
 * What a decoded text can contain that is not in the payload, besides the marks of JSON, numbers, literals, times and
 * durations. All other ASCII characters are in the payload as they are, so a search can rule it out by its bytes.
 */
export interface GeneratedText {
  /** Such as the names of fields, the symbols of enums, and defaults. */
  readonly names: readonly string[]
  /** True if a UUID can be stored as its 16 bytes. */
  readonly hasBinaryUuids: boolean
  /** True if the text can contain Base64, or identifiers that `names` lacks. */
  readonly hasAnyWord: boolean
}

/** How a format writes binary data in JSON. */
export type Notation = 'base64' | 'latin1'

/** The schemas of the messages that Protobuf's `Any` can name without importing them. */
export interface AnySchemas {
  /** Returns the same object for the same schema, or null if none declares the message. */
  find(fullName: string): SchemaText | null
  /** Returns the texts of all schemas. */
  listTexts(): readonly string[]
}

/** Decodes and encodes the payloads of one schema. */
export interface SchemaCodec {
  /** Decodes the bytes after the magic byte and schema id. Numbers are not rounded. @throws PayloadError. */
  decode(bytes: Buffer): string
  /**
   * Like `decode`, but a field that is not set has the default that the schema declares for it, as an application reads it.
   * Only a schema with such defaults, or with `latest`, has this method. Its text is for reading: encoding it would set the fields.
   */
  readonly decodeWithDefaults?: ((bytes: Buffer) => string) | undefined
  /** Like `decode`, with the fields that `SchemaText.latest` has added, but without proto2's declared defaults. */
  readonly decodeWithAddedFields?: (bytes: Buffer) => string
  /**
   * Returns a function like `decodeWithAddedFields`, or with `hasDefaults` like `decodeWithDefaults`, that is faster because it can leave
   * out the fields that are not selected. Some formats do not have this method. @throws PayloadError from the function.
   */
  compileSelection?(selection: FieldSelection, hasDefaults: boolean): (bytes: Buffer) => string
  /** Says what `decode` writes of its own. Without this method, or with null, a search must decode each payload. */
  describeGeneratedText?(): GeneratedText | null
  /**
   * Encodes JSON text. The result does not include the magic byte and schema id.
   * @throws PayloadError with the location of the invalid value.
   */
  encode(text: string): Buffer
  /** True if the schema can make `encode` take very long, so that the caller must limit the time. */
  readonly needsTimeLimit?: boolean
  /** Returns a JSON Schema for the text that `encode` accepts. The message editor uses this schema for completion. */
  describeText(): TextSchema
  /**
   * Returns the names that the decoded text can contain, such as field names and enum symbols. Any other ASCII string
   * in the decoded text also appears literally in the payload, apart from JSON escapes. Returns null if the schema
   * cannot guarantee this.
   */
  possibleNames(): readonly string[] | null
  /** For each name of a field in the decoded text, its names in the `.proto` files. Other formats do not have this method. */
  fieldNames?(): ReadonlyMap<string, readonly string[]>
  /** All names of the fields and of the types in unions, for the rules that hide a field. Only Avro and Protobuf have this method. */
  declaredNames?(): DeclaredNames
  /** The full names of the Protobuf messages in the schema. Empty for other formats. */
  readonly messageNames: readonly string[]
  /** Returns the full name of the Protobuf message type of a payload. Other formats do not have this method. */
  messageNameOf?(bytes: Buffer): string
  /** True if a payload that decodes has fields which the schema lacks. Only Protobuf has this method. */
  hasUnknownFields?(bytes: Buffer): boolean
  /** Adds such fields of `original`, or the own entries of an Avro container's header, to a result of `encode`. @throws PayloadError. */
  keepUnknownFields?(edited: Buffer, original: Buffer): Buffer
  /**
   * Converts the hex digits that a person has written for bytes, unless the text of the original payload has them too.
   * Only Protobuf has this method. @throws PayloadError.
   */
  readHexBytes?(text: string, decodeOriginal: () => string): string
  /** Set if the text shows what fields of bytes contain, and the schema has such a field. */
  readonly bytesNotation?: Notation | undefined
  /** True after a payload had an `Any` that could not be decoded. Only Protobuf has this method. */
  hasFailedAny?(): boolean
}

/** Selects the Protobuf message type, and a reader schema that differs from the writer schema. */
export interface CodecOptions {
  /**
   * The full name of the Protobuf message type to encode. The default is the first message type in the schema. Decoding
   * does not need this option, because each payload identifies its message type with message indexes.
   */
  readonly message?: string | undefined
  /**
   * The reader schema, if it differs from the writer schema. Both must have the same schema type. Use this option to
   * see how a consumer with the reader schema would decode the payload.
   */
  readonly reader?: SchemaText
  /** If true, Avro reads and writes its standard JSON encoding: unions name their branch, and logical types are not formatted. */
  readonly decodesToAvroJson?: boolean
  /** If true, the text shows what bytes and `Any` contain, as the app does (`inner-bytes.ts`). It does not apply with `reader`. */
  readonly looksInside?: boolean
  /** For `looksInside`. */
  readonly anySchemas?: AnySchemas | undefined
}
