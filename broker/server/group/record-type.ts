/**
 * Encoding and decoding of the records of consumer and share groups. Each group type has a table of its record types.
 * The shard uses this table to encode, decode and replay records. A record's key starts with an int16 that identifies
 * the record type.
 */
import { encodeVersioned, Reader, type RecordCodec } from '../../protocol/index.ts'

/** A record of one type. A null value is a tombstone. */
export interface GroupRecord<Type extends string, Key extends { readonly groupId: string }, Value> {
  readonly type: Type
  readonly key: Key
  readonly value: Value | null
}

/** Any record of a consumer group or share group. */
export type AnyGroupRecord = GroupRecord<string, { readonly groupId: string }, unknown>

/** The format of one record type. */
export interface RecordType<Key, Value> {
  /** The int16 at the start of the key. Kafka calls it the key version, but it identifies the record type. */
  readonly keyVersion: number
  readonly key: RecordCodec<Key, Key>
  readonly value: RecordCodec<Value, Value>
  /**
   * Copies the buffers of a decoded value. They are slices of a large buffer from the log, and would otherwise keep
   * that buffer in memory.
   */
  readonly detach?: (value: Value) => Value
}

/** The record types of one group type. */
export type RecordTypes<Record extends AnyGroupRecord> = {
  readonly [Type in Record['type']]: RecordType<
    Extract<Record, { readonly type: Type }>['key'],
    NonNullable<Extract<Record, { readonly type: Type }>['value']>
  >
}

/** Any record of the types in a table. */
export type RecordOf<
  Types extends Record<string, Omit<RecordType<{ readonly groupId: string }, unknown>, 'detach'>>,
> = {
  [Type in keyof Types & string]: GroupRecord<
    Type,
    ReturnType<Types[Type]['key']['decode']>,
    ReturnType<Types[Type]['value']['decode']>
  >
}[keyof Types & string]

/** The only version of record values. */
const VALUE_VERSION = 0

/** Encodes a record. */
export function encodeGroupRecord<Key, Value>(
  { keyVersion, key, value }: RecordType<Key, Value>,
  record: { readonly key: Key; readonly value: Value | null },
): { readonly key: Buffer; readonly value: Buffer | null } {
  return {
    key: encodeVersioned(key, record.key, keyVersion),
    value: record.value === null ? null : encodeVersioned(value, record.value, VALUE_VERSION),
  }
}

/**
 * Decodes a record. `bytes.key` must start with the int16 key version. @throws KafkaError INVALID_REQUEST,
 * UNSUPPORTED_VERSION.
 */
export function decodeGroupRecord<Key, Value>(
  { keyVersion, key, value, detach }: RecordType<Key, Value>,
  bytes: { readonly key: Buffer; readonly value: Buffer | null },
): { readonly key: Key; readonly value: Value | null } {
  const keyReader = new Reader(bytes.key)
  keyReader.int16()
  const decodedKey = key.decode(keyReader, keyVersion)
  if (bytes.value === null) return { key: decodedKey, value: null }
  const valueReader = new Reader(bytes.value)
  const decodedValue = value.decode(valueReader, valueReader.int16())
  return { key: decodedKey, value: detach === undefined ? decodedValue : detach(decodedValue) }
}
