// Generated from broker/protocol/schema/records/streams-group-target-assignment-metadata-key.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Key of the record that stores the assignment epoch of a Streams group. */
export const streamsGroupTargetAssignmentMetadataKey: RecordCodec<StreamsGroupTargetAssignmentMetadataKey, StreamsGroupTargetAssignmentMetadataKeyInput> = {
  recordType: null,
  name: 'StreamsGroupTargetAssignmentMetadataKey',
  minVersion: 20,
  maxVersion: 20,
  firstFlexibleVersion: Number.POSITIVE_INFINITY,
  encode(writer, message, version) {
    checkVersion('StreamsGroupTargetAssignmentMetadataKey', version, { min: 20, max: 20 })
    encodeStreamsGroupTargetAssignmentMetadataKey(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('StreamsGroupTargetAssignmentMetadataKey', version, { min: 20, max: 20 })
    return decodeStreamsGroupTargetAssignmentMetadataKey(reader, version)
  },
}

/** Key of the record that stores the assignment epoch of a Streams group. */
export interface StreamsGroupTargetAssignmentMetadataKey {
  /** The group id. (v0+) */
  readonly groupId: string
}

/** Input of encode for StreamsGroupTargetAssignmentMetadataKey. */
export interface StreamsGroupTargetAssignmentMetadataKeyInput {
  readonly groupId: string
}

function encodeStreamsGroupTargetAssignmentMetadataKey(writer: Writer, message: StreamsGroupTargetAssignmentMetadataKeyInput, _version: number): void {
  const groupId = message.groupId
  writer.string(groupId)
}

function decodeStreamsGroupTargetAssignmentMetadataKey(reader: Reader, _version: number): StreamsGroupTargetAssignmentMetadataKey {
  const groupId = reader.string()
  return { groupId }
}
