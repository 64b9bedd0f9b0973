// Generated from broker/protocol/schema/records/streams-group-target-assignment-metadata-value.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Value of the record that stores the assignment epoch of a Streams group. */
export const streamsGroupTargetAssignmentMetadataValue: RecordCodec<StreamsGroupTargetAssignmentMetadataValue, StreamsGroupTargetAssignmentMetadataValueInput> = {
  recordType: null,
  name: 'StreamsGroupTargetAssignmentMetadataValue',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('StreamsGroupTargetAssignmentMetadataValue', version, { min: 0, max: 0 })
    encodeStreamsGroupTargetAssignmentMetadataValue(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('StreamsGroupTargetAssignmentMetadataValue', version, { min: 0, max: 0 })
    return decodeStreamsGroupTargetAssignmentMetadataValue(reader, version)
  },
}

/** Value of the record that stores the assignment epoch of a Streams group. */
export interface StreamsGroupTargetAssignmentMetadataValue {
  /** The group epoch for which the target assignment was calculated. (v0+) */
  readonly assignmentEpoch: number
}

/** Input of encode for StreamsGroupTargetAssignmentMetadataValue. */
export interface StreamsGroupTargetAssignmentMetadataValueInput {
  readonly assignmentEpoch: number
}

function encodeStreamsGroupTargetAssignmentMetadataValue(writer: Writer, message: StreamsGroupTargetAssignmentMetadataValueInput, _version: number): void {
  const assignmentEpoch = message.assignmentEpoch
  writer.int32(assignmentEpoch)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupTargetAssignmentMetadataValue(reader: Reader, _version: number): StreamsGroupTargetAssignmentMetadataValue {
  const assignmentEpoch = reader.int32()
  reader.skipTaggedFields()
  return { assignmentEpoch }
}
