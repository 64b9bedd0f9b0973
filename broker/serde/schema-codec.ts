/** Converts payloads of a registered schema to JSON text, and JSON text to payloads. */
import type { ReferencedSchema, SchemaType } from './schema-source.ts'
import type { TextSchema } from './text-schema.ts'

export interface SchemaText {
  readonly type: SchemaType
  readonly text: string
  /** All schemas that this schema uses. Each schema comes after the schemas that it uses. */
  readonly references: readonly ReferencedSchema[]
}

export interface SchemaCodec {
  /** Decodes the bytes after the magic byte and schema id. Numbers keep all digits. @throws PayloadError. */
  decode(bytes: Buffer): string
  /**
   * Compiles a path of keys and indexes in the decoded text. The compiled function returns the JSON text of the value
   * at this path, or null if the path does not exist. It is faster than `decode`, and fails for the same payloads. Some
   * formats do not have this method.
   * @throws PayloadError from the returned function.
   */
  compileField?(path: readonly string[]): (bytes: Buffer) => string | null
  /**
   * Returns the payload without the magic byte and schema id.
   * @throws PayloadError with the location of the invalid value.
   */
  encode(text: string): Buffer
  /** Describes the JSON text, for editors. */
  describeText(): TextSchema
  /**
   * Returns the names that the decoded text can contain, such as fields and enum symbols. All other strings appear
   * literally in the payload (for ASCII characters, apart from JSON escapes). Returns null if the schema cannot
   * guarantee this.
   */
  names(): readonly string[] | null
  /** The full names of the Protobuf messages in the schema. Empty for other formats. */
  readonly messages: readonly string[]
  /** Returns the full name of the Protobuf message in a payload. Other formats do not have this method. */
  messageOf?(bytes: Buffer): string
}

export interface CodecOptions {
  /**
   * The full name of the Protobuf message to encode. By default, the first message. Payloads contain the position of
   * their message, so the decoder does not need it.
   */
  readonly message?: string | undefined
  /**
   * The reader schema, if it differs from the writer schema. Both must have the same schema type. Shows how a consumer
   * with this schema reads the payload.
   */
  readonly reader?: SchemaText
}
