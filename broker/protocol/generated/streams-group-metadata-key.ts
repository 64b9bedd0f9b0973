// Generated from broker/protocol/schema/records/streams-group-metadata-key.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Key of the record that stores the epoch of a Streams group. */
export const streamsGroupMetadataKey: RecordCodec<StreamsGroupMetadataKey, StreamsGroupMetadataKeyInput> = {
  recordType: null,
  name: 'StreamsGroupMetadataKey',
  minVersion: 17,
  maxVersion: 17,
  firstFlexibleVersion: Number.POSITIVE_INFINITY,
  encode(writer, message, version) {
    checkVersion('StreamsGroupMetadataKey', version, { min: 17, max: 17 })
    encodeStreamsGroupMetadataKey(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('StreamsGroupMetadataKey', version, { min: 17, max: 17 })
    return decodeStreamsGroupMetadataKey(reader, version)
  },
}

/** Key of the record that stores the epoch of a Streams group. */
export interface StreamsGroupMetadataKey {
  /** The group id. (v0+) */
  readonly groupId: string
}

/** Input of encode for StreamsGroupMetadataKey. */
export interface StreamsGroupMetadataKeyInput {
  readonly groupId: string
}

function encodeStreamsGroupMetadataKey(writer: Writer, message: StreamsGroupMetadataKeyInput, _version: number): void {
  const groupId = message.groupId
  writer.string(groupId)
}

function decodeStreamsGroupMetadataKey(reader: Reader, _version: number): StreamsGroupMetadataKey {
  const groupId = reader.string()
  return { groupId }
}
