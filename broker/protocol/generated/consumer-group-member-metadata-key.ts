// Generated from broker/protocol/schema/records/consumer-group-member-metadata-key.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Key of the record that stores the metadata of a group member (KIP-848). */
export const consumerGroupMemberMetadataKey: RecordCodec<ConsumerGroupMemberMetadataKey, ConsumerGroupMemberMetadataKeyInput> = {
  recordType: null,
  name: 'ConsumerGroupMemberMetadataKey',
  minVersion: 5,
  maxVersion: 5,
  firstFlexibleVersion: Number.POSITIVE_INFINITY,
  encode(writer, message, version) {
    checkVersion('ConsumerGroupMemberMetadataKey', version, { min: 5, max: 5 })
    encodeConsumerGroupMemberMetadataKey(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('ConsumerGroupMemberMetadataKey', version, { min: 5, max: 5 })
    return decodeConsumerGroupMemberMetadataKey(reader, version)
  },
}

/** Key of the record that stores the metadata of a group member (KIP-848). */
export interface ConsumerGroupMemberMetadataKey {
  /** The group id. (v5) */
  readonly groupId: string
  /** The member id. (v5) */
  readonly memberId: string
}

/** Input of encode for ConsumerGroupMemberMetadataKey. */
export interface ConsumerGroupMemberMetadataKeyInput {
  readonly groupId: string
  readonly memberId: string
}

function encodeConsumerGroupMemberMetadataKey(writer: Writer, message: ConsumerGroupMemberMetadataKeyInput, _version: number): void {
  const groupId = message.groupId
  writer.string(groupId)
  const memberId = message.memberId
  writer.string(memberId)
}

function decodeConsumerGroupMemberMetadataKey(reader: Reader, _version: number): ConsumerGroupMemberMetadataKey {
  const groupId = reader.string()
  const memberId = reader.string()
  return { groupId, memberId }
}
