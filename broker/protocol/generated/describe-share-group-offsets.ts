// Generated from broker/protocol/schema/90-describe-share-group-offsets.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Returns the start offsets of share groups. */
export const describeShareGroupOffsets: ApiCodec<DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsRequestInput, DescribeShareGroupOffsetsResponse, DescribeShareGroupOffsetsResponseInput> = {
  key: 90,
  name: 'DescribeShareGroupOffsets',
  minVersion: 0,
  maxVersion: 1,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('DescribeShareGroupOffsetsRequest', version, { min: 0, max: 1 })
      encodeDescribeShareGroupOffsetsRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('DescribeShareGroupOffsetsRequest', version, { min: 0, max: 1 })
      return decodeDescribeShareGroupOffsetsRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('DescribeShareGroupOffsetsResponse', version, { min: 0, max: 1 })
      encodeDescribeShareGroupOffsetsResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('DescribeShareGroupOffsetsResponse', version, { min: 0, max: 1 })
      return decodeDescribeShareGroupOffsetsResponse(reader, version)
    },
  },
}

/** Returns the start offsets of share groups. */
export interface DescribeShareGroupOffsetsRequest {
  /** The requested groups. (v0+) */
  readonly groups: readonly DescribeShareGroupOffsetsRequestGroup[]
}

/** Input of encode for DescribeShareGroupOffsetsRequest. */
export interface DescribeShareGroupOffsetsRequestInput {
  readonly groups: readonly DescribeShareGroupOffsetsRequestGroupInput[]
}

/** The requested groups. */
export interface DescribeShareGroupOffsetsRequestGroup {
  /** The group id. (v0+) */
  readonly groupId: string
  /** The topics. (v0+) */
  readonly topics: readonly DescribeShareGroupOffsetsRequestTopic[] | null
}

/** Input of encode for DescribeShareGroupOffsetsRequestGroup. */
export interface DescribeShareGroupOffsetsRequestGroupInput {
  readonly groupId: string
  readonly topics: readonly DescribeShareGroupOffsetsRequestTopicInput[] | null
}

/** The topics. */
export interface DescribeShareGroupOffsetsRequestTopic {
  /** The topic name. (v0+) */
  readonly topicName: string
  /** The partitions. (v0+) */
  readonly partitions: readonly number[]
}

/** Input of encode for DescribeShareGroupOffsetsRequestTopic. */
export interface DescribeShareGroupOffsetsRequestTopicInput {
  readonly topicName: string
  readonly partitions: readonly number[]
}

function encodeDescribeShareGroupOffsetsRequestTopic(writer: Writer, message: DescribeShareGroupOffsetsRequestTopicInput, _version: number): void {
  const topicName = message.topicName
  writer.compactString(topicName)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) writer.int32(item)
  writer.unsignedVarint(0)
}

function decodeDescribeShareGroupOffsetsRequestTopic(reader: Reader, _version: number): DescribeShareGroupOffsetsRequestTopic {
  const topicName = reader.compactString()
  let partitions: readonly number[]
  {
    const count = reader.compactArrayLength(4)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int32())
    partitions = items
  }
  reader.skipTaggedFields()
  return { topicName, partitions }
}

function encodeDescribeShareGroupOffsetsRequestGroup(writer: Writer, message: DescribeShareGroupOffsetsRequestGroupInput, version: number): void {
  const groupId = message.groupId
  writer.compactString(groupId)
  const topics = message.topics
  writer.compactArrayLength(topics === null ? -1 : topics.length)
  if (topics !== null) for (const item of topics) encodeDescribeShareGroupOffsetsRequestTopic(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeDescribeShareGroupOffsetsRequestGroup(reader: Reader, version: number): DescribeShareGroupOffsetsRequestGroup {
  const groupId = reader.compactString()
  let topics: readonly DescribeShareGroupOffsetsRequestTopic[] | null
  {
    const count = reader.compactNullableArrayLength(3)
    const items: DescribeShareGroupOffsetsRequestTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeDescribeShareGroupOffsetsRequestTopic(reader, version))
    topics = count < 0 ? null : items
  }
  reader.skipTaggedFields()
  return { groupId, topics }
}

function encodeDescribeShareGroupOffsetsRequest(writer: Writer, message: DescribeShareGroupOffsetsRequestInput, version: number): void {
  const groups = message.groups
  writer.compactArrayLength(groups.length)
  for (const item of groups) encodeDescribeShareGroupOffsetsRequestGroup(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeDescribeShareGroupOffsetsRequest(reader: Reader, version: number): DescribeShareGroupOffsetsRequest {
  let groups: readonly DescribeShareGroupOffsetsRequestGroup[]
  {
    const count = reader.compactArrayLength(3)
    const items: DescribeShareGroupOffsetsRequestGroup[] = []
    for (let index = 0; index < count; index++) items.push(decodeDescribeShareGroupOffsetsRequestGroup(reader, version))
    groups = items
  }
  reader.skipTaggedFields()
  return { groups }
}

/** The response to DescribeShareGroupOffsets. */
export interface DescribeShareGroupOffsetsResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** The result for each group. (v0+) */
  readonly groups: readonly DescribeShareGroupOffsetsResponseGroup[]
}

/** Input of encode for DescribeShareGroupOffsetsResponse. */
export interface DescribeShareGroupOffsetsResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly groups: readonly DescribeShareGroupOffsetsResponseGroupInput[]
}

/** The result for each group. */
export interface DescribeShareGroupOffsetsResponseGroup {
  /** The group id. (v0+) */
  readonly groupId: string
  /** The topics. (v0+) */
  readonly topics: readonly DescribeShareGroupOffsetsResponseTopic[]
  /** Error code for this item; 0 means success. (v0+) */
  readonly errorCode: number
  /** The error message, or null. (v0+) */
  readonly errorMessage: string | null
}

/** Input of encode for DescribeShareGroupOffsetsResponseGroup. */
export interface DescribeShareGroupOffsetsResponseGroupInput {
  readonly groupId: string
  readonly topics: readonly DescribeShareGroupOffsetsResponseTopicInput[]
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
}

/** The topics. */
export interface DescribeShareGroupOffsetsResponseTopic {
  /** The topic name. (v0+) */
  readonly topicName: string
  /** The topic id. (v0+) */
  readonly topicId: Uuid
  /** The partitions. (v0+) */
  readonly partitions: readonly DescribeShareGroupOffsetsResponsePartition[]
}

/** Input of encode for DescribeShareGroupOffsetsResponseTopic. */
export interface DescribeShareGroupOffsetsResponseTopicInput {
  readonly topicName: string
  readonly topicId: Uuid
  readonly partitions: readonly DescribeShareGroupOffsetsResponsePartitionInput[]
}

/** The partitions. */
export interface DescribeShareGroupOffsetsResponsePartition {
  /** The partition index. (v0+) */
  readonly partitionIndex: number
  /** Start offset of the share partition, or -1 if there is none. (v0+) */
  readonly startOffset: number
  /** Leader epoch of the partition. (v0+) */
  readonly leaderEpoch: number
  /** Number of records that are not acknowledged or archived yet, or -1 if the number is unknown. (v1+) */
  readonly lag: number
  /** Error code for this item; 0 means success. (v0+) */
  readonly errorCode: number
  /** The error message, or null. (v0+) */
  readonly errorMessage: string | null
}

/** Input of encode for DescribeShareGroupOffsetsResponsePartition. */
export interface DescribeShareGroupOffsetsResponsePartitionInput {
  readonly partitionIndex: number
  readonly startOffset: number
  readonly leaderEpoch: number
  readonly lag?: number | undefined
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
}

function encodeDescribeShareGroupOffsetsResponsePartition(writer: Writer, message: DescribeShareGroupOffsetsResponsePartitionInput, version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  const startOffset = message.startOffset
  writer.clampedInt64(startOffset)
  const leaderEpoch = message.leaderEpoch
  writer.int32(leaderEpoch)
  if (version === 1) {
    const lag: number = message.lag ?? -1
    writer.clampedInt64(lag)
  }
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  writer.compactNullableString(errorMessage)
  writer.unsignedVarint(0)
}

function decodeDescribeShareGroupOffsetsResponsePartition(reader: Reader, version: number): DescribeShareGroupOffsetsResponsePartition {
  const partitionIndex = reader.int32()
  const startOffset = reader.clampedInt64()
  const leaderEpoch = reader.int32()
  const lag: number = version === 1 ? reader.clampedInt64() : -1
  const errorCode = reader.int16()
  const errorMessage = reader.compactNullableString()
  reader.skipTaggedFields()
  return { partitionIndex, startOffset, leaderEpoch, lag, errorCode, errorMessage }
}

function encodeDescribeShareGroupOffsetsResponseTopic(writer: Writer, message: DescribeShareGroupOffsetsResponseTopicInput, version: number): void {
  const topicName = message.topicName
  writer.compactString(topicName)
  const topicId = message.topicId
  writer.uuid(topicId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) encodeDescribeShareGroupOffsetsResponsePartition(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeDescribeShareGroupOffsetsResponseTopic(reader: Reader, version: number): DescribeShareGroupOffsetsResponseTopic {
  const topicName = reader.compactString()
  const topicId = reader.uuid()
  let partitions: readonly DescribeShareGroupOffsetsResponsePartition[]
  {
    const count = reader.compactArrayLength(20)
    const items: DescribeShareGroupOffsetsResponsePartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeDescribeShareGroupOffsetsResponsePartition(reader, version))
    partitions = items
  }
  reader.skipTaggedFields()
  return { topicName, topicId, partitions }
}

function encodeDescribeShareGroupOffsetsResponseGroup(writer: Writer, message: DescribeShareGroupOffsetsResponseGroupInput, version: number): void {
  const groupId = message.groupId
  writer.compactString(groupId)
  const topics = message.topics
  writer.compactArrayLength(topics.length)
  for (const item of topics) encodeDescribeShareGroupOffsetsResponseTopic(writer, item, version)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  writer.compactNullableString(errorMessage)
  writer.unsignedVarint(0)
}

function decodeDescribeShareGroupOffsetsResponseGroup(reader: Reader, version: number): DescribeShareGroupOffsetsResponseGroup {
  const groupId = reader.compactString()
  let topics: readonly DescribeShareGroupOffsetsResponseTopic[]
  {
    const count = reader.compactArrayLength(19)
    const items: DescribeShareGroupOffsetsResponseTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeDescribeShareGroupOffsetsResponseTopic(reader, version))
    topics = items
  }
  const errorCode = reader.int16()
  const errorMessage = reader.compactNullableString()
  reader.skipTaggedFields()
  return { groupId, topics, errorCode, errorMessage }
}

function encodeDescribeShareGroupOffsetsResponse(writer: Writer, message: DescribeShareGroupOffsetsResponseInput, version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const groups = message.groups
  writer.compactArrayLength(groups.length)
  for (const item of groups) encodeDescribeShareGroupOffsetsResponseGroup(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeDescribeShareGroupOffsetsResponse(reader: Reader, version: number): DescribeShareGroupOffsetsResponse {
  const throttleTimeMs = reader.int32()
  let groups: readonly DescribeShareGroupOffsetsResponseGroup[]
  {
    const count = reader.compactArrayLength(6)
    const items: DescribeShareGroupOffsetsResponseGroup[] = []
    for (let index = 0; index < count; index++) items.push(decodeDescribeShareGroupOffsetsResponseGroup(reader, version))
    groups = items
  }
  reader.skipTaggedFields()
  return { throttleTimeMs, groups }
}
