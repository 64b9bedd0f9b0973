// Generated from broker/protocol/schema/02-list-offsets.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { Int64 } from '../values/int64.ts'
import type { ApiCodec } from '../codec.ts'
import { unsupportedField, checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Returns offsets for timestamps, or the start or end offset of a partition. */
export const listOffsets: ApiCodec<ListOffsetsRequest, ListOffsetsRequestInput, ListOffsetsResponse, ListOffsetsResponseInput> = {
  key: 2,
  name: 'ListOffsets',
  minVersion: 1,
  maxVersion: 11,
  firstFlexibleVersion: 6,
  hasRemovedVersions: true,
  request: {
    encode(writer, message, version) {
      checkVersion('ListOffsetsRequest', version, { min: 0, max: 11 })
      encodeListOffsetsRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('ListOffsetsRequest', version, { min: 0, max: 11 })
      return decodeListOffsetsRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('ListOffsetsResponse', version, { min: 0, max: 11 })
      encodeListOffsetsResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('ListOffsetsResponse', version, { min: 0, max: 11 })
      return decodeListOffsetsResponse(reader, version)
    },
  },
}

/** Returns offsets for timestamps, or the start or end offset of a partition. */
export interface ListOffsetsRequest {
  /** Broker id of the follower, or -1 for a client. (v0+) */
  readonly replicaId: number
  /** The isolation level. With 0 (read_uncommitted), the latest offset is the high watermark. With 1 (read_committed), it is the last stable offset. (v2+) */
  readonly isolationLevel: number
  /** The requested topics. (v0+) */
  readonly topics: readonly ListOffsetsRequestTopic[]
  /** Maximum time for a lookup in remote storage, in ms. (v10+) */
  readonly timeoutMs: number
}

/** Input of encode for ListOffsetsRequest. */
export interface ListOffsetsRequestInput {
  readonly replicaId: number
  readonly isolationLevel?: number | undefined
  readonly topics: readonly ListOffsetsRequestTopicInput[]
  readonly timeoutMs?: number | undefined
}

/** The requested topics. */
export interface ListOffsetsRequestTopic {
  /** The topic name. (v0+) */
  readonly name: string
  /** The partitions. (v0+) */
  readonly partitions: readonly ListOffsetsRequestPartition[]
}

/** Input of encode for ListOffsetsRequestTopic. */
export interface ListOffsetsRequestTopicInput {
  readonly name: string
  readonly partitions: readonly ListOffsetsRequestPartitionInput[]
}

/** The partitions. */
export interface ListOffsetsRequestPartition {
  /** The partition index. (v0+) */
  readonly partitionIndex: number
  /** The leader epoch that the client knows, or -1. (v4+) */
  readonly currentLeaderEpoch: number
  /** The timestamp to search for, in ms since 1970. Special values: -1 latest offset, -2 earliest offset, -3 largest timestamp. (v0+) */
  readonly timestamp: Int64
  /** The most offsets to return. (v0) */
  readonly maxNumOffsets: number
}

/** Input of encode for ListOffsetsRequestPartition. */
export interface ListOffsetsRequestPartitionInput {
  readonly partitionIndex: number
  readonly currentLeaderEpoch?: number | undefined
  readonly timestamp: Int64
  readonly maxNumOffsets?: number | undefined
}

function encodeListOffsetsRequestPartition(writer: Writer, message: ListOffsetsRequestPartitionInput, version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  if (version >= 4) {
    const currentLeaderEpoch: number = message.currentLeaderEpoch ?? -1
    writer.int32(currentLeaderEpoch)
  }
  const timestamp = message.timestamp
  writer.int64(timestamp)
  if (version === 0) {
    const maxNumOffsets: number = message.maxNumOffsets ?? 1
    writer.int32(maxNumOffsets)
  }
  if (version >= 6) writer.unsignedVarint(0)
}

function decodeListOffsetsRequestPartition(reader: Reader, version: number): ListOffsetsRequestPartition {
  const partitionIndex = reader.int32()
  const currentLeaderEpoch: number = version >= 4 ? reader.int32() : -1
  const timestamp = reader.int64()
  const maxNumOffsets: number = version === 0 ? reader.int32() : 1
  if (version >= 6) reader.skipTaggedFields()
  return { partitionIndex, currentLeaderEpoch, timestamp, maxNumOffsets }
}

function encodeListOffsetsRequestTopic(writer: Writer, message: ListOffsetsRequestTopicInput, version: number): void {
  const name = message.name
  if (version >= 6) writer.compactString(name)
  else writer.string(name)
  const partitions = message.partitions
  if (version >= 6) writer.compactArrayLength(partitions.length)
  else writer.arrayLength(partitions.length)
  for (const item of partitions) encodeListOffsetsRequestPartition(writer, item, version)
  if (version >= 6) writer.unsignedVarint(0)
}

function decodeListOffsetsRequestTopic(reader: Reader, version: number): ListOffsetsRequestTopic {
  const name = (version >= 6 ? reader.compactString() : reader.string())
  let partitions: readonly ListOffsetsRequestPartition[]
  {
    const count = version >= 6 ? reader.compactArrayLength(12) : reader.arrayLength(12)
    const items: ListOffsetsRequestPartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeListOffsetsRequestPartition(reader, version))
    partitions = items
  }
  if (version >= 6) reader.skipTaggedFields()
  return { name, partitions }
}

function encodeListOffsetsRequest(writer: Writer, message: ListOffsetsRequestInput, version: number): void {
  const replicaId = message.replicaId
  writer.int32(replicaId)
  const isolationLevel: number = message.isolationLevel ?? 0
  if (version >= 2) {
    writer.int8(isolationLevel)
  } else if (isolationLevel !== 0) throw unsupportedField('isolationLevel', version)
  const topics = message.topics
  if (version >= 6) writer.compactArrayLength(topics.length)
  else writer.arrayLength(topics.length)
  for (const item of topics) encodeListOffsetsRequestTopic(writer, item, version)
  if (version >= 10) {
    const timeoutMs: number = message.timeoutMs ?? 0
    writer.int32(timeoutMs)
  }
  if (version >= 6) writer.unsignedVarint(0)
}

function decodeListOffsetsRequest(reader: Reader, version: number): ListOffsetsRequest {
  const replicaId = reader.int32()
  const isolationLevel: number = version >= 2 ? reader.int8() : 0
  let topics: readonly ListOffsetsRequestTopic[]
  {
    const count = version >= 6 ? reader.compactArrayLength(3) : reader.arrayLength(3)
    const items: ListOffsetsRequestTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeListOffsetsRequestTopic(reader, version))
    topics = items
  }
  const timeoutMs: number = version >= 10 ? reader.int32() : 0
  if (version >= 6) reader.skipTaggedFields()
  return { replicaId, isolationLevel, topics, timeoutMs }
}

/** The response to ListOffsets. */
export interface ListOffsetsResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v2+) */
  readonly throttleTimeMs: number
  /** The result for each topic. (v0+) */
  readonly topics: readonly ListOffsetsResponseTopic[]
}

/** Input of encode for ListOffsetsResponse. */
export interface ListOffsetsResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly topics: readonly ListOffsetsResponseTopicInput[]
}

/** The result for each topic. */
export interface ListOffsetsResponseTopic {
  /** The topic name. (v0+) */
  readonly name: string
  /** The partitions. (v0+) */
  readonly partitions: readonly ListOffsetsResponsePartition[]
}

/** Input of encode for ListOffsetsResponseTopic. */
export interface ListOffsetsResponseTopicInput {
  readonly name: string
  readonly partitions: readonly ListOffsetsResponsePartitionInput[]
}

/** The partitions. */
export interface ListOffsetsResponsePartition {
  /** The partition index. (v0+) */
  readonly partitionIndex: number
  /** Error code for the partition; 0 means success. (v0+) */
  readonly errorCode: number
  /** The offsets that were found. (v0) */
  readonly oldStyleOffsets: readonly Int64[]
  /** Timestamp of the record, in ms since 1970, or -1 if no record was found. (v1+) */
  readonly timestamp: Int64
  /** Offset of the record, or -1 if no record was found. (v1+) */
  readonly offset: number
  /** Leader epoch of the record, or -1 if it is unknown. (v4+) */
  readonly leaderEpoch: number
}

/** Input of encode for ListOffsetsResponsePartition. */
export interface ListOffsetsResponsePartitionInput {
  readonly partitionIndex: number
  readonly errorCode: number
  readonly oldStyleOffsets?: readonly Int64[] | undefined
  readonly timestamp?: Int64 | undefined
  readonly offset?: number | undefined
  readonly leaderEpoch?: number | undefined
}

function encodeListOffsetsResponsePartition(writer: Writer, message: ListOffsetsResponsePartitionInput, version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  if (version === 0) {
    const oldStyleOffsets: readonly Int64[] = message.oldStyleOffsets ?? []
    writer.arrayLength(oldStyleOffsets.length)
    for (const item of oldStyleOffsets) writer.int64(item)
  }
  if (version >= 1) {
    const timestamp: Int64 = message.timestamp ?? -1
    writer.int64(timestamp)
  }
  if (version >= 1) {
    const offset: number = message.offset ?? -1
    writer.clampedInt64(offset)
  }
  if (version >= 4) {
    const leaderEpoch: number = message.leaderEpoch ?? -1
    writer.int32(leaderEpoch)
  }
  if (version >= 6) writer.unsignedVarint(0)
}

function decodeListOffsetsResponsePartition(reader: Reader, version: number): ListOffsetsResponsePartition {
  const partitionIndex = reader.int32()
  const errorCode = reader.int16()
  let oldStyleOffsets: readonly Int64[] = []
  if (version === 0) {
    const count = reader.arrayLength(8)
    const items: Int64[] = []
    for (let index = 0; index < count; index++) items.push(reader.int64())
    oldStyleOffsets = items
  }
  const timestamp: Int64 = version >= 1 ? reader.int64() : -1
  const offset: number = version >= 1 ? reader.clampedInt64() : -1
  const leaderEpoch: number = version >= 4 ? reader.int32() : -1
  if (version >= 6) reader.skipTaggedFields()
  return { partitionIndex, errorCode, oldStyleOffsets, timestamp, offset, leaderEpoch }
}

function encodeListOffsetsResponseTopic(writer: Writer, message: ListOffsetsResponseTopicInput, version: number): void {
  const name = message.name
  if (version >= 6) writer.compactString(name)
  else writer.string(name)
  const partitions = message.partitions
  if (version >= 6) writer.compactArrayLength(partitions.length)
  else writer.arrayLength(partitions.length)
  for (const item of partitions) encodeListOffsetsResponsePartition(writer, item, version)
  if (version >= 6) writer.unsignedVarint(0)
}

function decodeListOffsetsResponseTopic(reader: Reader, version: number): ListOffsetsResponseTopic {
  const name = (version >= 6 ? reader.compactString() : reader.string())
  let partitions: readonly ListOffsetsResponsePartition[]
  {
    const count = version >= 6 ? reader.compactArrayLength(10) : reader.arrayLength(10)
    const items: ListOffsetsResponsePartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeListOffsetsResponsePartition(reader, version))
    partitions = items
  }
  if (version >= 6) reader.skipTaggedFields()
  return { name, partitions }
}

function encodeListOffsetsResponse(writer: Writer, message: ListOffsetsResponseInput, version: number): void {
  if (version >= 2) {
    const throttleTimeMs: number = message.throttleTimeMs ?? 0
    writer.int32(throttleTimeMs)
  }
  const topics = message.topics
  if (version >= 6) writer.compactArrayLength(topics.length)
  else writer.arrayLength(topics.length)
  for (const item of topics) encodeListOffsetsResponseTopic(writer, item, version)
  if (version >= 6) writer.unsignedVarint(0)
}

function decodeListOffsetsResponse(reader: Reader, version: number): ListOffsetsResponse {
  const throttleTimeMs: number = version >= 2 ? reader.int32() : 0
  let topics: readonly ListOffsetsResponseTopic[]
  {
    const count = version >= 6 ? reader.compactArrayLength(3) : reader.arrayLength(3)
    const items: ListOffsetsResponseTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeListOffsetsResponseTopic(reader, version))
    topics = items
  }
  if (version >= 6) reader.skipTaggedFields()
  return { throttleTimeMs, topics }
}
