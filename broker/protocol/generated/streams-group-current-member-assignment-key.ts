// Generated from broker/protocol/schema/records/streams-group-current-member-assignment-key.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Key of the record that stores the current tasks of a member of a Streams group. */
export const streamsGroupCurrentMemberAssignmentKey: RecordCodec<StreamsGroupCurrentMemberAssignmentKey, StreamsGroupCurrentMemberAssignmentKeyInput> = {
  recordType: null,
  name: 'StreamsGroupCurrentMemberAssignmentKey',
  minVersion: 22,
  maxVersion: 22,
  firstFlexibleVersion: Number.POSITIVE_INFINITY,
  encode(writer, message, version) {
    checkVersion('StreamsGroupCurrentMemberAssignmentKey', version, { min: 22, max: 22 })
    encodeStreamsGroupCurrentMemberAssignmentKey(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('StreamsGroupCurrentMemberAssignmentKey', version, { min: 22, max: 22 })
    return decodeStreamsGroupCurrentMemberAssignmentKey(reader, version)
  },
}

/** Key of the record that stores the current tasks of a member of a Streams group. */
export interface StreamsGroupCurrentMemberAssignmentKey {
  /** The group id. (v0+) */
  readonly groupId: string
  /** The member id. (v0+) */
  readonly memberId: string
}

/** Input of encode for StreamsGroupCurrentMemberAssignmentKey. */
export interface StreamsGroupCurrentMemberAssignmentKeyInput {
  readonly groupId: string
  readonly memberId: string
}

function encodeStreamsGroupCurrentMemberAssignmentKey(writer: Writer, message: StreamsGroupCurrentMemberAssignmentKeyInput, _version: number): void {
  const groupId = message.groupId
  writer.string(groupId)
  const memberId = message.memberId
  writer.string(memberId)
}

function decodeStreamsGroupCurrentMemberAssignmentKey(reader: Reader, _version: number): StreamsGroupCurrentMemberAssignmentKey {
  const groupId = reader.string()
  const memberId = reader.string()
  return { groupId, memberId }
}
