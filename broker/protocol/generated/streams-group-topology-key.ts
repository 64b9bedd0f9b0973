// Generated from broker/protocol/schema/records/streams-group-topology-key.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Key of the record that stores the topology of a Streams group. */
export const streamsGroupTopologyKey: RecordCodec<StreamsGroupTopologyKey, StreamsGroupTopologyKeyInput> = {
  recordType: null,
  name: 'StreamsGroupTopologyKey',
  minVersion: 23,
  maxVersion: 23,
  firstFlexibleVersion: Number.POSITIVE_INFINITY,
  encode(writer, message, version) {
    checkVersion('StreamsGroupTopologyKey', version, { min: 23, max: 23 })
    encodeStreamsGroupTopologyKey(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('StreamsGroupTopologyKey', version, { min: 23, max: 23 })
    return decodeStreamsGroupTopologyKey(reader, version)
  },
}

/** Key of the record that stores the topology of a Streams group. */
export interface StreamsGroupTopologyKey {
  /** The group id. (v0+) */
  readonly groupId: string
}

/** Input of encode for StreamsGroupTopologyKey. */
export interface StreamsGroupTopologyKeyInput {
  readonly groupId: string
}

function encodeStreamsGroupTopologyKey(writer: Writer, message: StreamsGroupTopologyKeyInput, _version: number): void {
  const groupId = message.groupId
  writer.string(groupId)
}

function decodeStreamsGroupTopologyKey(reader: Reader, _version: number): StreamsGroupTopologyKey {
  const groupId = reader.string()
  return { groupId }
}
