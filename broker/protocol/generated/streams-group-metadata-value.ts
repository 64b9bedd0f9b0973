// Generated from broker/protocol/schema/records/streams-group-metadata-value.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { Int64 } from '../values/int64.ts'
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Value of the record that stores the epoch of a Streams group. */
export const streamsGroupMetadataValue: RecordCodec<StreamsGroupMetadataValue, StreamsGroupMetadataValueInput> = {
  recordType: null,
  name: 'StreamsGroupMetadataValue',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('StreamsGroupMetadataValue', version, { min: 0, max: 0 })
    encodeStreamsGroupMetadataValue(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('StreamsGroupMetadataValue', version, { min: 0, max: 0 })
    return decodeStreamsGroupMetadataValue(reader, version)
  },
}

/** Value of the record that stores the epoch of a Streams group. */
export interface StreamsGroupMetadataValue {
  /** The group epoch. (v0+) */
  readonly epoch: number
  /** Hash of the topics of the topology. (v0+) */
  readonly metadataHash: Int64
  /** The topology epoch if all its topics are ready, or -1. (v0+) */
  readonly validatedTopologyEpoch: number
  /** The configs of the assignor. (v0+) */
  readonly lastAssignmentConfigs: readonly StreamsGroupMetadataValueLastAssignmentConfig[] | null
}

/** Input of encode for StreamsGroupMetadataValue. */
export interface StreamsGroupMetadataValueInput {
  readonly epoch: number
  readonly metadataHash: Int64
  readonly validatedTopologyEpoch?: number | undefined
  readonly lastAssignmentConfigs?: readonly StreamsGroupMetadataValueLastAssignmentConfigInput[] | null | undefined
}

/** The configs of the assignor. */
export interface StreamsGroupMetadataValueLastAssignmentConfig {
  /** The key. (v0+) */
  readonly key: string
  /** The value. (v0+) */
  readonly value: string
}

/** Input of encode for StreamsGroupMetadataValueLastAssignmentConfig. */
export interface StreamsGroupMetadataValueLastAssignmentConfigInput {
  readonly key: string
  readonly value: string
}

function encodeStreamsGroupMetadataValueLastAssignmentConfig(writer: Writer, message: StreamsGroupMetadataValueLastAssignmentConfigInput, _version: number): void {
  const key = message.key
  writer.compactString(key)
  const value = message.value
  writer.compactString(value)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupMetadataValueLastAssignmentConfig(reader: Reader, _version: number): StreamsGroupMetadataValueLastAssignmentConfig {
  const key = reader.compactString()
  const value = reader.compactString()
  reader.skipTaggedFields()
  return { key, value }
}

function encodeStreamsGroupMetadataValue(writer: Writer, message: StreamsGroupMetadataValueInput, version: number): void {
  const epoch = message.epoch
  writer.int32(epoch)
  const metadataHash = message.metadataHash
  writer.int64(metadataHash)
  const validatedTopologyEpoch: number = message.validatedTopologyEpoch ?? -1
  const validatedTopologyEpochIsSet = validatedTopologyEpoch !== -1
  const lastAssignmentConfigs: readonly StreamsGroupMetadataValueLastAssignmentConfigInput[] | null = message.lastAssignmentConfigs === undefined ? null : message.lastAssignmentConfigs
  const lastAssignmentConfigsIsSet = lastAssignmentConfigs !== null
  writer.unsignedVarint((validatedTopologyEpochIsSet ? 1 : 0) + (lastAssignmentConfigsIsSet ? 1 : 0))
  if (validatedTopologyEpochIsSet) {
    writer.taggedField(0, (inner) => {
      inner.int32(validatedTopologyEpoch)
    })
  }
  if (lastAssignmentConfigsIsSet) {
    writer.taggedField(1, (inner) => {
      inner.compactArrayLength(lastAssignmentConfigs === null ? -1 : lastAssignmentConfigs.length)
      if (lastAssignmentConfigs !== null) for (const item of lastAssignmentConfigs) encodeStreamsGroupMetadataValueLastAssignmentConfig(inner, item, version)
    })
  }
}

function decodeStreamsGroupMetadataValue(reader: Reader, version: number): StreamsGroupMetadataValue {
  const epoch = reader.int32()
  const metadataHash = reader.int64()
  let validatedTopologyEpoch: number = -1
  let lastAssignmentConfigs: readonly StreamsGroupMetadataValueLastAssignmentConfig[] | null = null
  for (let rest = reader.taggedFieldCount(); rest > 0; rest--) {
    const tag = reader.unsignedVarint()
    const end = reader.taggedFieldEnd()
    if (tag === 0) {
      validatedTopologyEpoch = reader.int32()
      reader.expectOffset(end)
    } else if (tag === 1) {
      const count = reader.compactNullableArrayLength(3)
      const items: StreamsGroupMetadataValueLastAssignmentConfig[] = []
      for (let index = 0; index < count; index++) items.push(decodeStreamsGroupMetadataValueLastAssignmentConfig(reader, version))
      lastAssignmentConfigs = count < 0 ? null : items
      reader.expectOffset(end)
    } else reader.offset = end
  }
  return { epoch, metadataHash, validatedTopologyEpoch, lastAssignmentConfigs }
}
