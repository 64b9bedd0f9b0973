import type { Reader } from './reader.ts'
import type { Writer } from './writer.ts'

/** The types of the generated codecs, which convert between bytes and plain objects. */

/**
 * Encodes and decodes all versions of one message type. `decode` sets every field; `encode` uses defaults for missing
 * fields.
 */
export interface MessageCodec<Value, Input> {
  /**
   * Encodes a message.
   * @throws KafkaError UNSUPPORTED_VERSION if `version` does not exist, or if `value` has a field that this version
   * does not support.
   */
  encode(writer: Writer, value: Input, version: number): void
  /** Decodes a message. @throws KafkaError UNSUPPORTED_VERSION, INVALID_REQUEST. */
  decode(reader: Reader, version: number): Value
}

/** The codec of a message that is not a request or response, for example a metadata record. */
export interface RecordCodec<Value, Input> extends MessageCodec<Value, Input> {
  readonly name: string
  /** The type id of a metadata record, or null for other messages. */
  readonly recordType: number | null
  readonly minVersion: number
  readonly maxVersion: number
  /**
   * The first flexible version. Flexible versions use compact lengths and tagged fields. Infinity if there is
   * none.
   */
  readonly firstFlexibleVersion: number
}

/** The codecs of the request and the response of one API. */
export interface ApiCodec<Request, RequestInput, Response, ResponseInput> {
  readonly key: number
  /** Kafka's name for the API, for example `FindCoordinator`. */
  readonly name: string
  readonly minVersion: number
  /** True if the codec also has the versions below `minVersion`, which only a cluster that acts as Kafka 3 or 2.8 answers. */
  readonly hasRemovedVersions?: boolean
  readonly maxVersion: number
  /**
   * The first flexible version. Flexible versions use compact lengths and tagged fields. Infinity if there is
   * none.
   */
  readonly firstFlexibleVersion: number
  readonly request: MessageCodec<Request, RequestInput>
  readonly response: MessageCodec<Response, ResponseInput>
}

/** The codec of any API. */
export type AnyApiCodec = ApiCodec<unknown, unknown, unknown, unknown>
