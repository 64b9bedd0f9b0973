// Generated from broker/protocol/schema/records/consumer-group-metadata-key.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Key of the record that stores the metadata of a consumer group (KIP-848). */
export const consumerGroupMetadataKey: RecordCodec<ConsumerGroupMetadataKey, ConsumerGroupMetadataKeyInput> = {
  recordType: null,
  name: 'ConsumerGroupMetadataKey',
  minVersion: 3,
  maxVersion: 3,
  firstFlexibleVersion: Number.POSITIVE_INFINITY,
  encode(writer, message, version) {
    checkVersion('ConsumerGroupMetadataKey', version, { min: 3, max: 3 })
    encodeConsumerGroupMetadataKey(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('ConsumerGroupMetadataKey', version, { min: 3, max: 3 })
    return decodeConsumerGroupMetadataKey(reader, version)
  },
}

/** Key of the record that stores the metadata of a consumer group (KIP-848). */
export interface ConsumerGroupMetadataKey {
  /** The group id. (v3) */
  readonly groupId: string
}

/** Input of encode for ConsumerGroupMetadataKey. */
export interface ConsumerGroupMetadataKeyInput {
  readonly groupId: string
}

function encodeConsumerGroupMetadataKey(writer: Writer, message: ConsumerGroupMetadataKeyInput, _version: number): void {
  const groupId = message.groupId
  writer.string(groupId)
}

function decodeConsumerGroupMetadataKey(reader: Reader, _version: number): ConsumerGroupMetadataKey {
  const groupId = reader.string()
  return { groupId }
}
