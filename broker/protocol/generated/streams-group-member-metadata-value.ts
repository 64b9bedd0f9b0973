// Generated from broker/protocol/schema/records/streams-group-member-metadata-value.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Value of the record that stores the metadata of a member of a Streams group. */
export const streamsGroupMemberMetadataValue: RecordCodec<StreamsGroupMemberMetadataValue, StreamsGroupMemberMetadataValueInput> = {
  recordType: null,
  name: 'StreamsGroupMemberMetadataValue',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('StreamsGroupMemberMetadataValue', version, { min: 0, max: 0 })
    encodeStreamsGroupMemberMetadataValue(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('StreamsGroupMemberMetadataValue', version, { min: 0, max: 0 })
    return decodeStreamsGroupMemberMetadataValue(reader, version)
  },
}

/** Value of the record that stores the metadata of a member of a Streams group. */
export interface StreamsGroupMemberMetadataValue {
  /** The static member id, or null. (v0+) */
  readonly instanceId: string | null
  /** The rack, or null. (v0+) */
  readonly rackId: string | null
  /** The client id. (v0+) */
  readonly clientId: string
  /** Network address of the member. (v0+) */
  readonly clientHost: string
  /** Maximum time to revoke tasks, in ms. (v0+) */
  readonly rebalanceTimeoutMs: number
  /** Topology epoch of the member. (v0+) */
  readonly topologyEpoch: number
  /** Id of the process. (v0+) */
  readonly processId: string
  /** The address for interactive queries, or null. (v0+) */
  readonly userEndpoint: StreamsGroupMemberMetadataValueUserEndpoint | null
  /** The client tags. (v0+) */
  readonly clientTags: readonly StreamsGroupMemberMetadataValueKeyValue[]
}

/** Input of encode for StreamsGroupMemberMetadataValue. */
export interface StreamsGroupMemberMetadataValueInput {
  readonly instanceId?: string | null | undefined
  readonly rackId?: string | null | undefined
  readonly clientId: string
  readonly clientHost: string
  readonly rebalanceTimeoutMs: number
  readonly topologyEpoch: number
  readonly processId: string
  readonly userEndpoint?: StreamsGroupMemberMetadataValueUserEndpointInput | null | undefined
  readonly clientTags: readonly StreamsGroupMemberMetadataValueKeyValueInput[]
}

/** The address for interactive queries, or null. */
export interface StreamsGroupMemberMetadataValueUserEndpoint {
  /** The host. (v0+) */
  readonly host: string
  /** The port. (v0+) */
  readonly port: number
}

/** Input of encode for StreamsGroupMemberMetadataValueUserEndpoint. */
export interface StreamsGroupMemberMetadataValueUserEndpointInput {
  readonly host: string
  readonly port: number
}

/** The client tags. */
export interface StreamsGroupMemberMetadataValueKeyValue {
  /** The key. (v0+) */
  readonly key: string
  /** The value. (v0+) */
  readonly value: string
}

/** Input of encode for StreamsGroupMemberMetadataValueKeyValue. */
export interface StreamsGroupMemberMetadataValueKeyValueInput {
  readonly key: string
  readonly value: string
}

function encodeStreamsGroupMemberMetadataValueKeyValue(writer: Writer, message: StreamsGroupMemberMetadataValueKeyValueInput, _version: number): void {
  const key = message.key
  writer.compactString(key)
  const value = message.value
  writer.compactString(value)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupMemberMetadataValueKeyValue(reader: Reader, _version: number): StreamsGroupMemberMetadataValueKeyValue {
  const key = reader.compactString()
  const value = reader.compactString()
  reader.skipTaggedFields()
  return { key, value }
}

function encodeStreamsGroupMemberMetadataValueUserEndpoint(writer: Writer, message: StreamsGroupMemberMetadataValueUserEndpointInput, _version: number): void {
  const host = message.host
  writer.compactString(host)
  const port = message.port
  writer.uint16(port)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupMemberMetadataValueUserEndpoint(reader: Reader, _version: number): StreamsGroupMemberMetadataValueUserEndpoint {
  const host = reader.compactString()
  const port = reader.uint16()
  reader.skipTaggedFields()
  return { host, port }
}

function encodeStreamsGroupMemberMetadataValue(writer: Writer, message: StreamsGroupMemberMetadataValueInput, version: number): void {
  const instanceId: string | null = message.instanceId === undefined ? null : message.instanceId
  writer.compactNullableString(instanceId)
  const rackId: string | null = message.rackId === undefined ? null : message.rackId
  writer.compactNullableString(rackId)
  const clientId = message.clientId
  writer.compactString(clientId)
  const clientHost = message.clientHost
  writer.compactString(clientHost)
  const rebalanceTimeoutMs = message.rebalanceTimeoutMs
  writer.int32(rebalanceTimeoutMs)
  const topologyEpoch = message.topologyEpoch
  writer.int32(topologyEpoch)
  const processId = message.processId
  writer.compactString(processId)
  const userEndpoint: StreamsGroupMemberMetadataValueUserEndpointInput | null = message.userEndpoint === undefined ? null : message.userEndpoint
  writer.structPresent(userEndpoint !== null)
  if (userEndpoint !== null) encodeStreamsGroupMemberMetadataValueUserEndpoint(writer, userEndpoint, version)
  const clientTags = message.clientTags
  writer.compactArrayLength(clientTags.length)
  for (const item of clientTags) encodeStreamsGroupMemberMetadataValueKeyValue(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupMemberMetadataValue(reader: Reader, version: number): StreamsGroupMemberMetadataValue {
  const instanceId = reader.compactNullableString()
  const rackId = reader.compactNullableString()
  const clientId = reader.compactString()
  const clientHost = reader.compactString()
  const rebalanceTimeoutMs = reader.int32()
  const topologyEpoch = reader.int32()
  const processId = reader.compactString()
  const userEndpoint = (reader.structPresent() ? decodeStreamsGroupMemberMetadataValueUserEndpoint(reader, version) : null)
  let clientTags: readonly StreamsGroupMemberMetadataValueKeyValue[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupMemberMetadataValueKeyValue[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupMemberMetadataValueKeyValue(reader, version))
    clientTags = items
  }
  reader.skipTaggedFields()
  return { instanceId, rackId, clientId, clientHost, rebalanceTimeoutMs, topologyEpoch, processId, userEndpoint, clientTags }
}
