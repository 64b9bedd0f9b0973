// Generated from broker/protocol/schema/records/consumer-group-target-assignment-metadata-value.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** The epoch of a target assignment (consumer protocol). */
export const consumerGroupTargetAssignmentMetadataValue: RecordCodec<ConsumerGroupTargetAssignmentMetadataValue, ConsumerGroupTargetAssignmentMetadataValueInput> = {
  recordType: null,
  name: 'ConsumerGroupTargetAssignmentMetadataValue',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('ConsumerGroupTargetAssignmentMetadataValue', version, { min: 0, max: 0 })
    encodeConsumerGroupTargetAssignmentMetadataValue(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('ConsumerGroupTargetAssignmentMetadataValue', version, { min: 0, max: 0 })
    return decodeConsumerGroupTargetAssignmentMetadataValue(reader, version)
  },
}

/** The epoch of a target assignment (consumer protocol). */
export interface ConsumerGroupTargetAssignmentMetadataValue {
  /** The group epoch for which the target assignment was calculated. (v0+) */
  readonly assignmentEpoch: number
}

/** Input of encode for ConsumerGroupTargetAssignmentMetadataValue. */
export interface ConsumerGroupTargetAssignmentMetadataValueInput {
  readonly assignmentEpoch: number
}

function encodeConsumerGroupTargetAssignmentMetadataValue(writer: Writer, message: ConsumerGroupTargetAssignmentMetadataValueInput, _version: number): void {
  const assignmentEpoch = message.assignmentEpoch
  writer.int32(assignmentEpoch)
  writer.unsignedVarint(0)
}

function decodeConsumerGroupTargetAssignmentMetadataValue(reader: Reader, _version: number): ConsumerGroupTargetAssignmentMetadataValue {
  const assignmentEpoch = reader.int32()
  reader.skipTaggedFields()
  return { assignmentEpoch }
}
