// Generated from broker/protocol/schema/47-offset-delete.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Deletes committed offsets of a group. */
export const offsetDelete: ApiCodec<OffsetDeleteRequest, OffsetDeleteRequestInput, OffsetDeleteResponse, OffsetDeleteResponseInput> = {
  key: 47,
  name: 'OffsetDelete',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: Number.POSITIVE_INFINITY,
  request: {
    encode(writer, message, version) {
      checkVersion('OffsetDeleteRequest', version, { min: 0, max: 0 })
      encodeOffsetDeleteRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('OffsetDeleteRequest', version, { min: 0, max: 0 })
      return decodeOffsetDeleteRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('OffsetDeleteResponse', version, { min: 0, max: 0 })
      encodeOffsetDeleteResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('OffsetDeleteResponse', version, { min: 0, max: 0 })
      return decodeOffsetDeleteResponse(reader, version)
    },
  },
}

/** Deletes committed offsets of a group. */
export interface OffsetDeleteRequest {
  /** The group id. (v0+) */
  readonly groupId: string
  /** The partitions of each topic. (v0+) */
  readonly topics: readonly OffsetDeleteRequestTopic[]
}

/** Input of encode for OffsetDeleteRequest. */
export interface OffsetDeleteRequestInput {
  readonly groupId: string
  readonly topics: readonly OffsetDeleteRequestTopicInput[]
}

/** The partitions of each topic. */
export interface OffsetDeleteRequestTopic {
  /** The topic name. (v0+) */
  readonly name: string
  /** The partitions. (v0+) */
  readonly partitions: readonly OffsetDeleteRequestPartition[]
}

/** Input of encode for OffsetDeleteRequestTopic. */
export interface OffsetDeleteRequestTopicInput {
  readonly name: string
  readonly partitions: readonly OffsetDeleteRequestPartitionInput[]
}

/** The partitions. */
export interface OffsetDeleteRequestPartition {
  /** The partition index. (v0+) */
  readonly partitionIndex: number
}

/** Input of encode for OffsetDeleteRequestPartition. */
export interface OffsetDeleteRequestPartitionInput {
  readonly partitionIndex: number
}

function encodeOffsetDeleteRequestPartition(writer: Writer, message: OffsetDeleteRequestPartitionInput, _version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
}

function decodeOffsetDeleteRequestPartition(reader: Reader, _version: number): OffsetDeleteRequestPartition {
  const partitionIndex = reader.int32()
  return { partitionIndex }
}

function encodeOffsetDeleteRequestTopic(writer: Writer, message: OffsetDeleteRequestTopicInput, version: number): void {
  const name = message.name
  writer.string(name)
  const partitions = message.partitions
  writer.arrayLength(partitions.length)
  for (const item of partitions) encodeOffsetDeleteRequestPartition(writer, item, version)
}

function decodeOffsetDeleteRequestTopic(reader: Reader, version: number): OffsetDeleteRequestTopic {
  const name = reader.string()
  let partitions: readonly OffsetDeleteRequestPartition[]
  {
    const count = reader.arrayLength(4)
    const items: OffsetDeleteRequestPartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeOffsetDeleteRequestPartition(reader, version))
    partitions = items
  }
  return { name, partitions }
}

function encodeOffsetDeleteRequest(writer: Writer, message: OffsetDeleteRequestInput, version: number): void {
  const groupId = message.groupId
  writer.string(groupId)
  const topics = message.topics
  writer.arrayLength(topics.length)
  for (const item of topics) encodeOffsetDeleteRequestTopic(writer, item, version)
}

function decodeOffsetDeleteRequest(reader: Reader, version: number): OffsetDeleteRequest {
  const groupId = reader.string()
  let topics: readonly OffsetDeleteRequestTopic[]
  {
    const count = reader.arrayLength(6)
    const items: OffsetDeleteRequestTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeOffsetDeleteRequestTopic(reader, version))
    topics = items
  }
  return { groupId, topics }
}

/** The response to OffsetDelete. */
export interface OffsetDeleteResponse {
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** The result for each topic. (v0+) */
  readonly topics: readonly OffsetDeleteResponseTopic[]
}

/** Input of encode for OffsetDeleteResponse. */
export interface OffsetDeleteResponseInput {
  readonly errorCode: number
  readonly throttleTimeMs?: number | undefined
  readonly topics: readonly OffsetDeleteResponseTopicInput[]
}

/** The result for each topic. */
export interface OffsetDeleteResponseTopic {
  /** The topic name. (v0+) */
  readonly name: string
  /** The partitions. (v0+) */
  readonly partitions: readonly OffsetDeleteResponsePartition[]
}

/** Input of encode for OffsetDeleteResponseTopic. */
export interface OffsetDeleteResponseTopicInput {
  readonly name: string
  readonly partitions: readonly OffsetDeleteResponsePartitionInput[]
}

/** The partitions. */
export interface OffsetDeleteResponsePartition {
  /** The partition index. (v0+) */
  readonly partitionIndex: number
  /** Error code for the partition; 0 means success. (v0+) */
  readonly errorCode: number
}

/** Input of encode for OffsetDeleteResponsePartition. */
export interface OffsetDeleteResponsePartitionInput {
  readonly partitionIndex: number
  readonly errorCode: number
}

function encodeOffsetDeleteResponsePartition(writer: Writer, message: OffsetDeleteResponsePartitionInput, _version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  const errorCode = message.errorCode
  writer.int16(errorCode)
}

function decodeOffsetDeleteResponsePartition(reader: Reader, _version: number): OffsetDeleteResponsePartition {
  const partitionIndex = reader.int32()
  const errorCode = reader.int16()
  return { partitionIndex, errorCode }
}

function encodeOffsetDeleteResponseTopic(writer: Writer, message: OffsetDeleteResponseTopicInput, version: number): void {
  const name = message.name
  writer.string(name)
  const partitions = message.partitions
  writer.arrayLength(partitions.length)
  for (const item of partitions) encodeOffsetDeleteResponsePartition(writer, item, version)
}

function decodeOffsetDeleteResponseTopic(reader: Reader, version: number): OffsetDeleteResponseTopic {
  const name = reader.string()
  let partitions: readonly OffsetDeleteResponsePartition[]
  {
    const count = reader.arrayLength(6)
    const items: OffsetDeleteResponsePartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeOffsetDeleteResponsePartition(reader, version))
    partitions = items
  }
  return { name, partitions }
}

function encodeOffsetDeleteResponse(writer: Writer, message: OffsetDeleteResponseInput, version: number): void {
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const topics = message.topics
  writer.arrayLength(topics.length)
  for (const item of topics) encodeOffsetDeleteResponseTopic(writer, item, version)
}

function decodeOffsetDeleteResponse(reader: Reader, version: number): OffsetDeleteResponse {
  const errorCode = reader.int16()
  const throttleTimeMs = reader.int32()
  let topics: readonly OffsetDeleteResponseTopic[]
  {
    const count = reader.arrayLength(6)
    const items: OffsetDeleteResponseTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeOffsetDeleteResponseTopic(reader, version))
    topics = items
  }
  return { errorCode, throttleTimeMs, topics }
}
