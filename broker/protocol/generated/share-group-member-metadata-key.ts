// Generated from broker/protocol/schema/records/share/share-group-member-metadata-key.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Key of the record that stores the metadata of a share group member. */
export const shareGroupMemberMetadataKey: RecordCodec<ShareGroupMemberMetadataKey, ShareGroupMemberMetadataKeyInput> = {
  recordType: null,
  name: 'ShareGroupMemberMetadataKey',
  minVersion: 10,
  maxVersion: 10,
  firstFlexibleVersion: Number.POSITIVE_INFINITY,
  encode(writer, message, version) {
    checkVersion('ShareGroupMemberMetadataKey', version, { min: 10, max: 10 })
    encodeShareGroupMemberMetadataKey(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('ShareGroupMemberMetadataKey', version, { min: 10, max: 10 })
    return decodeShareGroupMemberMetadataKey(reader, version)
  },
}

/** Key of the record that stores the metadata of a share group member. */
export interface ShareGroupMemberMetadataKey {
  /** The group id. (v0+) */
  readonly groupId: string
  /** The member id. (v0+) */
  readonly memberId: string
}

/** Input of encode for ShareGroupMemberMetadataKey. */
export interface ShareGroupMemberMetadataKeyInput {
  readonly groupId: string
  readonly memberId: string
}

function encodeShareGroupMemberMetadataKey(writer: Writer, message: ShareGroupMemberMetadataKeyInput, _version: number): void {
  const groupId = message.groupId
  writer.string(groupId)
  const memberId = message.memberId
  writer.string(memberId)
}

function decodeShareGroupMemberMetadataKey(reader: Reader, _version: number): ShareGroupMemberMetadataKey {
  const groupId = reader.string()
  const memberId = reader.string()
  return { groupId, memberId }
}
