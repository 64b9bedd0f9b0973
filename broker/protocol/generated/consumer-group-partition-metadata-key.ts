// Generated from broker/protocol/schema/records/consumer-group-partition-metadata-key.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Key of the record that stores a group’s subscribed topics (KIP-848). Only brokers before Kafka 4.1 write this record. */
export const consumerGroupPartitionMetadataKey: RecordCodec<ConsumerGroupPartitionMetadataKey, ConsumerGroupPartitionMetadataKeyInput> = {
  recordType: null,
  name: 'ConsumerGroupPartitionMetadataKey',
  minVersion: 4,
  maxVersion: 4,
  firstFlexibleVersion: Number.POSITIVE_INFINITY,
  encode(writer, message, version) {
    checkVersion('ConsumerGroupPartitionMetadataKey', version, { min: 4, max: 4 })
    encodeConsumerGroupPartitionMetadataKey(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('ConsumerGroupPartitionMetadataKey', version, { min: 4, max: 4 })
    return decodeConsumerGroupPartitionMetadataKey(reader, version)
  },
}

/** Key of the record that stores a group’s subscribed topics (KIP-848). Only brokers before Kafka 4.1 write this record. */
export interface ConsumerGroupPartitionMetadataKey {
  /** The group id. (v4) */
  readonly groupId: string
}

/** Input of encode for ConsumerGroupPartitionMetadataKey. */
export interface ConsumerGroupPartitionMetadataKeyInput {
  readonly groupId: string
}

function encodeConsumerGroupPartitionMetadataKey(writer: Writer, message: ConsumerGroupPartitionMetadataKeyInput, _version: number): void {
  const groupId = message.groupId
  writer.string(groupId)
}

function decodeConsumerGroupPartitionMetadataKey(reader: Reader, _version: number): ConsumerGroupPartitionMetadataKey {
  const groupId = reader.string()
  return { groupId }
}
