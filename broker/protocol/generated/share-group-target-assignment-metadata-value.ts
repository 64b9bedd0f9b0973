// Generated from broker/protocol/schema/records/share/share-group-target-assignment-metadata-value.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** The epoch of a target assignment (share groups). */
export const shareGroupTargetAssignmentMetadataValue: RecordCodec<ShareGroupTargetAssignmentMetadataValue, ShareGroupTargetAssignmentMetadataValueInput> = {
  recordType: null,
  name: 'ShareGroupTargetAssignmentMetadataValue',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('ShareGroupTargetAssignmentMetadataValue', version, { min: 0, max: 0 })
    encodeShareGroupTargetAssignmentMetadataValue(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('ShareGroupTargetAssignmentMetadataValue', version, { min: 0, max: 0 })
    return decodeShareGroupTargetAssignmentMetadataValue(reader, version)
  },
}

/** The epoch of a target assignment (share groups). */
export interface ShareGroupTargetAssignmentMetadataValue {
  /** The group epoch for which the target assignment was calculated. (v0+) */
  readonly assignmentEpoch: number
}

/** Input of encode for ShareGroupTargetAssignmentMetadataValue. */
export interface ShareGroupTargetAssignmentMetadataValueInput {
  readonly assignmentEpoch: number
}

function encodeShareGroupTargetAssignmentMetadataValue(writer: Writer, message: ShareGroupTargetAssignmentMetadataValueInput, _version: number): void {
  const assignmentEpoch = message.assignmentEpoch
  writer.int32(assignmentEpoch)
  writer.unsignedVarint(0)
}

function decodeShareGroupTargetAssignmentMetadataValue(reader: Reader, _version: number): ShareGroupTargetAssignmentMetadataValue {
  const assignmentEpoch = reader.int32()
  reader.skipTaggedFields()
  return { assignmentEpoch }
}
