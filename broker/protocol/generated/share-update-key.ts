// Generated from broker/protocol/schema/records/share/share-update-key.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Key of the record that stores a state change of a share partition. */
export const shareUpdateKey: RecordCodec<ShareUpdateKey, ShareUpdateKeyInput> = {
  recordType: null,
  name: 'ShareUpdateKey',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: Number.POSITIVE_INFINITY,
  encode(writer, message, version) {
    checkVersion('ShareUpdateKey', version, { min: 0, max: 0 })
    encodeShareUpdateKey(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('ShareUpdateKey', version, { min: 0, max: 0 })
    return decodeShareUpdateKey(reader, version)
  },
}

/** Key of the record that stores a state change of a share partition. */
export interface ShareUpdateKey {
  /** The group id. (v0+) */
  readonly groupId: string
  /** The topic id. (v0+) */
  readonly topicId: Uuid
  /** The partition index. (v0+) */
  readonly partition: number
}

/** Input of encode for ShareUpdateKey. */
export interface ShareUpdateKeyInput {
  readonly groupId: string
  readonly topicId: Uuid
  readonly partition: number
}

function encodeShareUpdateKey(writer: Writer, message: ShareUpdateKeyInput, _version: number): void {
  const groupId = message.groupId
  writer.string(groupId)
  const topicId = message.topicId
  writer.uuid(topicId)
  const partition = message.partition
  writer.int32(partition)
}

function decodeShareUpdateKey(reader: Reader, _version: number): ShareUpdateKey {
  const groupId = reader.string()
  const topicId = reader.uuid()
  const partition = reader.int32()
  return { groupId, topicId, partition }
}
