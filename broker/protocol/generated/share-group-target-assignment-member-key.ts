// Generated from broker/protocol/schema/records/share/share-group-target-assignment-member-key.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Key of the record that stores the target assignment of a share group member. */
export const shareGroupTargetAssignmentMemberKey: RecordCodec<ShareGroupTargetAssignmentMemberKey, ShareGroupTargetAssignmentMemberKeyInput> = {
  recordType: null,
  name: 'ShareGroupTargetAssignmentMemberKey',
  minVersion: 13,
  maxVersion: 13,
  firstFlexibleVersion: Number.POSITIVE_INFINITY,
  encode(writer, message, version) {
    checkVersion('ShareGroupTargetAssignmentMemberKey', version, { min: 13, max: 13 })
    encodeShareGroupTargetAssignmentMemberKey(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('ShareGroupTargetAssignmentMemberKey', version, { min: 13, max: 13 })
    return decodeShareGroupTargetAssignmentMemberKey(reader, version)
  },
}

/** Key of the record that stores the target assignment of a share group member. */
export interface ShareGroupTargetAssignmentMemberKey {
  /** The group id. (v0+) */
  readonly groupId: string
  /** The member id. (v0+) */
  readonly memberId: string
}

/** Input of encode for ShareGroupTargetAssignmentMemberKey. */
export interface ShareGroupTargetAssignmentMemberKeyInput {
  readonly groupId: string
  readonly memberId: string
}

function encodeShareGroupTargetAssignmentMemberKey(writer: Writer, message: ShareGroupTargetAssignmentMemberKeyInput, _version: number): void {
  const groupId = message.groupId
  writer.string(groupId)
  const memberId = message.memberId
  writer.string(memberId)
}

function decodeShareGroupTargetAssignmentMemberKey(reader: Reader, _version: number): ShareGroupTargetAssignmentMemberKey {
  const groupId = reader.string()
  const memberId = reader.string()
  return { groupId, memberId }
}
