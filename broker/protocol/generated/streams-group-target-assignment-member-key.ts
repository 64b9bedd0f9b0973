// Generated from broker/protocol/schema/records/streams-group-target-assignment-member-key.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Key of the record that stores the target tasks of a member of a Streams group. */
export const streamsGroupTargetAssignmentMemberKey: RecordCodec<StreamsGroupTargetAssignmentMemberKey, StreamsGroupTargetAssignmentMemberKeyInput> = {
  recordType: null,
  name: 'StreamsGroupTargetAssignmentMemberKey',
  minVersion: 21,
  maxVersion: 21,
  firstFlexibleVersion: Number.POSITIVE_INFINITY,
  encode(writer, message, version) {
    checkVersion('StreamsGroupTargetAssignmentMemberKey', version, { min: 21, max: 21 })
    encodeStreamsGroupTargetAssignmentMemberKey(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('StreamsGroupTargetAssignmentMemberKey', version, { min: 21, max: 21 })
    return decodeStreamsGroupTargetAssignmentMemberKey(reader, version)
  },
}

/** Key of the record that stores the target tasks of a member of a Streams group. */
export interface StreamsGroupTargetAssignmentMemberKey {
  /** The group id. (v0+) */
  readonly groupId: string
  /** The member id. (v0+) */
  readonly memberId: string
}

/** Input of encode for StreamsGroupTargetAssignmentMemberKey. */
export interface StreamsGroupTargetAssignmentMemberKeyInput {
  readonly groupId: string
  readonly memberId: string
}

function encodeStreamsGroupTargetAssignmentMemberKey(writer: Writer, message: StreamsGroupTargetAssignmentMemberKeyInput, _version: number): void {
  const groupId = message.groupId
  writer.string(groupId)
  const memberId = message.memberId
  writer.string(memberId)
}

function decodeStreamsGroupTargetAssignmentMemberKey(reader: Reader, _version: number): StreamsGroupTargetAssignmentMemberKey {
  const groupId = reader.string()
  const memberId = reader.string()
  return { groupId, memberId }
}
