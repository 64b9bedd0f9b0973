/** Where a topology uses a serde. */
export interface SerdeUse {
  readonly topic: string
  readonly isKey: boolean
  readonly isWritten: boolean
}

/** Reads keys or values. It is not called for null, which stays null. */
export interface Deserializer<T> {
  /** `bytes` is a slice of a large buffer. Copy what you keep. Throw if the bytes are invalid. */
  deserialize(bytes: Buffer): T
  /** Awaited once for each use before the first record, for example to register a schema. */
  open?(use: SerdeUse): Promise<void>
  /** Awaited before a batch of a source topic is read, for example to fetch unknown schemas. A rejection stops the application. */
  prepare?(batch: readonly Buffer[]): Promise<void> | undefined
}

/** Writes keys or values. It is not called for null, which stays null. */
export interface Serializer<T> {
  /** Two keys are equal if their bytes are equal. A key without bytes counts as a null key. */
  serialize(value: T): Buffer | null
  open?(use: SerdeUse): Promise<void>
  /** Returns the part of a serialized key that selects the partition. Default: all of it. */
  partitionBytes?(bytes: Buffer): Buffer
}

/** Converts between values and bytes, synchronously. */
export interface Serde<T> extends Serializer<T>, Deserializer<T> {}

/** Which schema a registry serde writes with. Reading needs none of these options. */
export interface RegistrySchemaOptions {
  /** The text of the schema, which is registered at the start. Default: the latest version of the subject. */
  readonly schema?: string
  /** The type of `schema`. Default: `AVRO`. */
  readonly type?: 'AVRO' | 'JSON' | 'PROTOBUF'
  readonly references?: readonly {
    readonly name: string
    readonly subject: string
    readonly version: number
  }[]
  /** Default: `TOPIC-key` or `TOPIC-value`. */
  readonly subject?: string
  /** The full name of the Protobuf message. Default: the first. */
  readonly message?: string
  /** The names of write rules, such as an ENCRYPT rule, without which records may be written. The serde executes none. */
  readonly ignoreRules?: readonly string[]
}
