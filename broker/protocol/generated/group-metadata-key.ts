// Generated from broker/protocol/schema/records/group-metadata-key.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Key of the record that stores the metadata of a classic group. */
export const groupMetadataKey: RecordCodec<GroupMetadataKey, GroupMetadataKeyInput> = {
  recordType: null,
  name: 'GroupMetadataKey',
  minVersion: 2,
  maxVersion: 2,
  firstFlexibleVersion: Number.POSITIVE_INFINITY,
  encode(writer, message, version) {
    checkVersion('GroupMetadataKey', version, { min: 2, max: 2 })
    encodeGroupMetadataKey(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('GroupMetadataKey', version, { min: 2, max: 2 })
    return decodeGroupMetadataKey(reader, version)
  },
}

/** Key of the record that stores the metadata of a classic group. */
export interface GroupMetadataKey {
  /** The group id. (v0+) */
  readonly group: string
}

/** Input of encode for GroupMetadataKey. */
export interface GroupMetadataKeyInput {
  readonly group: string
}

function encodeGroupMetadataKey(writer: Writer, message: GroupMetadataKeyInput, _version: number): void {
  const group = message.group
  writer.string(group)
}

function decodeGroupMetadataKey(reader: Reader, _version: number): GroupMetadataKey {
  const group = reader.string()
  return { group }
}
