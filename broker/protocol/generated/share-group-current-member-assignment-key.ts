// Generated from broker/protocol/schema/records/share/share-group-current-member-assignment-key.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Key of the record that stores the current assignment of a share group member. */
export const shareGroupCurrentMemberAssignmentKey: RecordCodec<ShareGroupCurrentMemberAssignmentKey, ShareGroupCurrentMemberAssignmentKeyInput> = {
  recordType: null,
  name: 'ShareGroupCurrentMemberAssignmentKey',
  minVersion: 14,
  maxVersion: 14,
  firstFlexibleVersion: Number.POSITIVE_INFINITY,
  encode(writer, message, version) {
    checkVersion('ShareGroupCurrentMemberAssignmentKey', version, { min: 14, max: 14 })
    encodeShareGroupCurrentMemberAssignmentKey(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('ShareGroupCurrentMemberAssignmentKey', version, { min: 14, max: 14 })
    return decodeShareGroupCurrentMemberAssignmentKey(reader, version)
  },
}

/** Key of the record that stores the current assignment of a share group member. */
export interface ShareGroupCurrentMemberAssignmentKey {
  /** The group id. (v0+) */
  readonly groupId: string
  /** The member id. (v0+) */
  readonly memberId: string
}

/** Input of encode for ShareGroupCurrentMemberAssignmentKey. */
export interface ShareGroupCurrentMemberAssignmentKeyInput {
  readonly groupId: string
  readonly memberId: string
}

function encodeShareGroupCurrentMemberAssignmentKey(writer: Writer, message: ShareGroupCurrentMemberAssignmentKeyInput, _version: number): void {
  const groupId = message.groupId
  writer.string(groupId)
  const memberId = message.memberId
  writer.string(memberId)
}

function decodeShareGroupCurrentMemberAssignmentKey(reader: Reader, _version: number): ShareGroupCurrentMemberAssignmentKey {
  const groupId = reader.string()
  const memberId = reader.string()
  return { groupId, memberId }
}
