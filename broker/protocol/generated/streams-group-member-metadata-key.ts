// Generated from broker/protocol/schema/records/streams-group-member-metadata-key.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Key of the record that stores the metadata of a member of a Streams group. */
export const streamsGroupMemberMetadataKey: RecordCodec<StreamsGroupMemberMetadataKey, StreamsGroupMemberMetadataKeyInput> = {
  recordType: null,
  name: 'StreamsGroupMemberMetadataKey',
  minVersion: 19,
  maxVersion: 19,
  firstFlexibleVersion: Number.POSITIVE_INFINITY,
  encode(writer, message, version) {
    checkVersion('StreamsGroupMemberMetadataKey', version, { min: 19, max: 19 })
    encodeStreamsGroupMemberMetadataKey(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('StreamsGroupMemberMetadataKey', version, { min: 19, max: 19 })
    return decodeStreamsGroupMemberMetadataKey(reader, version)
  },
}

/** Key of the record that stores the metadata of a member of a Streams group. */
export interface StreamsGroupMemberMetadataKey {
  /** The group id. (v0+) */
  readonly groupId: string
  /** The member id. (v0+) */
  readonly memberId: string
}

/** Input of encode for StreamsGroupMemberMetadataKey. */
export interface StreamsGroupMemberMetadataKeyInput {
  readonly groupId: string
  readonly memberId: string
}

function encodeStreamsGroupMemberMetadataKey(writer: Writer, message: StreamsGroupMemberMetadataKeyInput, _version: number): void {
  const groupId = message.groupId
  writer.string(groupId)
  const memberId = message.memberId
  writer.string(memberId)
}

function decodeStreamsGroupMemberMetadataKey(reader: Reader, _version: number): StreamsGroupMemberMetadataKey {
  const groupId = reader.string()
  const memberId = reader.string()
  return { groupId, memberId }
}
