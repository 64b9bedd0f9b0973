// Generated from broker/protocol/schema/08-offset-commit.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { Int64 } from '../values/int64.ts'
import type { ApiCodec } from '../codec.ts'
import { unsupportedField, checkVersion } from '../codec-support.ts'
import { type Reader, type Uuid, ZERO_UUID } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Commits offsets of a group. */
export const offsetCommit: ApiCodec<OffsetCommitRequest, OffsetCommitRequestInput, OffsetCommitResponse, OffsetCommitResponseInput> = {
  key: 8,
  name: 'OffsetCommit',
  minVersion: 2,
  maxVersion: 10,
  firstFlexibleVersion: 8,
  hasRemovedVersions: true,
  request: {
    encode(writer, message, version) {
      checkVersion('OffsetCommitRequest', version, { min: 0, max: 10 })
      encodeOffsetCommitRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('OffsetCommitRequest', version, { min: 0, max: 10 })
      return decodeOffsetCommitRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('OffsetCommitResponse', version, { min: 0, max: 10 })
      encodeOffsetCommitResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('OffsetCommitResponse', version, { min: 0, max: 10 })
      return decodeOffsetCommitResponse(reader, version)
    },
  },
}

/** Commits offsets of a group. */
export interface OffsetCommitRequest {
  /** The group id. (v0+) */
  readonly groupId: string
  /** The generation of a classic group, or the member epoch in the consumer protocol. -1 if the client is not a member. (v1+) */
  readonly generationIdOrMemberEpoch: number
  /** The member id, or an empty string if the client is not a member. (v1+) */
  readonly memberId: string
  /** The static member id (group.instance.id), or null. (v7+) */
  readonly groupInstanceId: string | null
  /** Retention time of the offsets, in ms, or -1 for the broker's default. (v2-4) */
  readonly retentionTimeMs: number
  /** The offsets to commit for each topic. (v0+) */
  readonly topics: readonly OffsetCommitRequestTopic[]
}

/** Input of encode for OffsetCommitRequest. */
export interface OffsetCommitRequestInput {
  readonly groupId: string
  readonly generationIdOrMemberEpoch?: number | undefined
  readonly memberId?: string | undefined
  readonly groupInstanceId?: string | null | undefined
  readonly retentionTimeMs?: number | undefined
  readonly topics: readonly OffsetCommitRequestTopicInput[]
}

/** The offsets to commit for each topic. */
export interface OffsetCommitRequestTopic {
  /** The topic name. (v0-9) */
  readonly name: string
  /** The topic id. (v10+) */
  readonly topicId: Uuid
  /** The partitions. (v0+) */
  readonly partitions: readonly OffsetCommitRequestPartition[]
}

/** Input of encode for OffsetCommitRequestTopic. */
export interface OffsetCommitRequestTopicInput {
  readonly name?: string | undefined
  readonly topicId?: Uuid | undefined
  readonly partitions: readonly OffsetCommitRequestPartitionInput[]
}

/** The partitions. */
export interface OffsetCommitRequestPartition {
  /** The partition index. (v0+) */
  readonly partitionIndex: number
  /** The committed offset: the next offset to read. (v0+) */
  readonly committedOffset: Int64
  /** Leader epoch of the last consumed record, or -1 if it is unknown. (v6+) */
  readonly committedLeaderEpoch: number
  /** The time of the commit, in ms since 1970, or -1 for the current time. (v1) */
  readonly commitTimestamp: Int64
  /** Metadata that the client stores with the offset. (v0+) */
  readonly committedMetadata: string | null
}

/** Input of encode for OffsetCommitRequestPartition. */
export interface OffsetCommitRequestPartitionInput {
  readonly partitionIndex: number
  readonly committedOffset: Int64
  readonly committedLeaderEpoch?: number | undefined
  readonly commitTimestamp?: Int64 | undefined
  readonly committedMetadata: string | null
}

function encodeOffsetCommitRequestPartition(writer: Writer, message: OffsetCommitRequestPartitionInput, version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  const committedOffset = message.committedOffset
  writer.int64(committedOffset)
  if (version >= 6) {
    const committedLeaderEpoch: number = message.committedLeaderEpoch ?? -1
    writer.int32(committedLeaderEpoch)
  }
  if (version === 1) {
    const commitTimestamp: Int64 = message.commitTimestamp ?? -1
    writer.int64(commitTimestamp)
  }
  const committedMetadata = message.committedMetadata
  if (version >= 8) writer.compactNullableString(committedMetadata)
  else writer.nullableString(committedMetadata)
  if (version >= 8) writer.unsignedVarint(0)
}

function decodeOffsetCommitRequestPartition(reader: Reader, version: number): OffsetCommitRequestPartition {
  const partitionIndex = reader.int32()
  const committedOffset = reader.int64()
  const committedLeaderEpoch: number = version >= 6 ? reader.int32() : -1
  const commitTimestamp: Int64 = version === 1 ? reader.int64() : -1
  const committedMetadata = (version >= 8 ? reader.compactNullableString() : reader.nullableString())
  if (version >= 8) reader.skipTaggedFields()
  return { partitionIndex, committedOffset, committedLeaderEpoch, commitTimestamp, committedMetadata }
}

function encodeOffsetCommitRequestTopic(writer: Writer, message: OffsetCommitRequestTopicInput, version: number): void {
  if (version <= 9) {
    const name: string = message.name ?? ''
    if (version >= 8) writer.compactString(name)
    else writer.string(name)
  }
  if (version === 10) {
    const topicId: Uuid = message.topicId ?? ZERO_UUID
    writer.uuid(topicId)
  }
  const partitions = message.partitions
  if (version >= 8) writer.compactArrayLength(partitions.length)
  else writer.arrayLength(partitions.length)
  for (const item of partitions) encodeOffsetCommitRequestPartition(writer, item, version)
  if (version >= 8) writer.unsignedVarint(0)
}

function decodeOffsetCommitRequestTopic(reader: Reader, version: number): OffsetCommitRequestTopic {
  const name: string = version <= 9 ? (version >= 8 ? reader.compactString() : reader.string()) : ''
  const topicId: Uuid = version === 10 ? reader.uuid() : ZERO_UUID
  let partitions: readonly OffsetCommitRequestPartition[]
  {
    const count = version >= 8 ? reader.compactArrayLength(14) : reader.arrayLength(14)
    const items: OffsetCommitRequestPartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeOffsetCommitRequestPartition(reader, version))
    partitions = items
  }
  if (version >= 8) reader.skipTaggedFields()
  return { name, topicId, partitions }
}

function encodeOffsetCommitRequest(writer: Writer, message: OffsetCommitRequestInput, version: number): void {
  const groupId = message.groupId
  if (version >= 8) writer.compactString(groupId)
  else writer.string(groupId)
  if (version >= 1) {
    const generationIdOrMemberEpoch: number = message.generationIdOrMemberEpoch ?? -1
    writer.int32(generationIdOrMemberEpoch)
  }
  if (version >= 1) {
    const memberId: string = message.memberId ?? ''
    if (version >= 8) writer.compactString(memberId)
    else writer.string(memberId)
  }
  const groupInstanceId: string | null = message.groupInstanceId === undefined ? null : message.groupInstanceId
  if (version >= 7) {
    if (version >= 8) writer.compactNullableString(groupInstanceId)
    else writer.nullableString(groupInstanceId)
  } else if (groupInstanceId !== null) throw unsupportedField('groupInstanceId', version)
  if (version >= 2 && version <= 4) {
    const retentionTimeMs: number = message.retentionTimeMs ?? -1
    writer.clampedInt64(retentionTimeMs)
  }
  const topics = message.topics
  if (version >= 8) writer.compactArrayLength(topics.length)
  else writer.arrayLength(topics.length)
  for (const item of topics) encodeOffsetCommitRequestTopic(writer, item, version)
  if (version >= 8) writer.unsignedVarint(0)
}

function decodeOffsetCommitRequest(reader: Reader, version: number): OffsetCommitRequest {
  const groupId = (version >= 8 ? reader.compactString() : reader.string())
  const generationIdOrMemberEpoch: number = version >= 1 ? reader.int32() : -1
  const memberId: string = version >= 1 ? (version >= 8 ? reader.compactString() : reader.string()) : ''
  const groupInstanceId: string | null = version >= 7 ? (version >= 8 ? reader.compactNullableString() : reader.nullableString()) : null
  const retentionTimeMs: number = version >= 2 && version <= 4 ? reader.clampedInt64() : -1
  let topics: readonly OffsetCommitRequestTopic[]
  {
    const count = version >= 8 ? reader.compactArrayLength(3) : reader.arrayLength(3)
    const items: OffsetCommitRequestTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeOffsetCommitRequestTopic(reader, version))
    topics = items
  }
  if (version >= 8) reader.skipTaggedFields()
  return { groupId, generationIdOrMemberEpoch, memberId, groupInstanceId, retentionTimeMs, topics }
}

/** The response to OffsetCommit. */
export interface OffsetCommitResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v3+) */
  readonly throttleTimeMs: number
  /** The result for each topic. (v0+) */
  readonly topics: readonly OffsetCommitResponseTopic[]
}

/** Input of encode for OffsetCommitResponse. */
export interface OffsetCommitResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly topics: readonly OffsetCommitResponseTopicInput[]
}

/** The result for each topic. */
export interface OffsetCommitResponseTopic {
  /** The topic name. (v0-9) */
  readonly name: string
  /** The topic id. (v10+) */
  readonly topicId: Uuid
  /** The partitions. (v0+) */
  readonly partitions: readonly OffsetCommitResponsePartition[]
}

/** Input of encode for OffsetCommitResponseTopic. */
export interface OffsetCommitResponseTopicInput {
  readonly name?: string | undefined
  readonly topicId?: Uuid | undefined
  readonly partitions: readonly OffsetCommitResponsePartitionInput[]
}

/** The partitions. */
export interface OffsetCommitResponsePartition {
  /** The partition index. (v0+) */
  readonly partitionIndex: number
  /** Error code for the partition; 0 means success. (v0+) */
  readonly errorCode: number
}

/** Input of encode for OffsetCommitResponsePartition. */
export interface OffsetCommitResponsePartitionInput {
  readonly partitionIndex: number
  readonly errorCode: number
}

function encodeOffsetCommitResponsePartition(writer: Writer, message: OffsetCommitResponsePartitionInput, version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  if (version >= 8) writer.unsignedVarint(0)
}

function decodeOffsetCommitResponsePartition(reader: Reader, version: number): OffsetCommitResponsePartition {
  const partitionIndex = reader.int32()
  const errorCode = reader.int16()
  if (version >= 8) reader.skipTaggedFields()
  return { partitionIndex, errorCode }
}

function encodeOffsetCommitResponseTopic(writer: Writer, message: OffsetCommitResponseTopicInput, version: number): void {
  if (version <= 9) {
    const name: string = message.name ?? ''
    if (version >= 8) writer.compactString(name)
    else writer.string(name)
  }
  if (version === 10) {
    const topicId: Uuid = message.topicId ?? ZERO_UUID
    writer.uuid(topicId)
  }
  const partitions = message.partitions
  if (version >= 8) writer.compactArrayLength(partitions.length)
  else writer.arrayLength(partitions.length)
  for (const item of partitions) encodeOffsetCommitResponsePartition(writer, item, version)
  if (version >= 8) writer.unsignedVarint(0)
}

function decodeOffsetCommitResponseTopic(reader: Reader, version: number): OffsetCommitResponseTopic {
  const name: string = version <= 9 ? (version >= 8 ? reader.compactString() : reader.string()) : ''
  const topicId: Uuid = version === 10 ? reader.uuid() : ZERO_UUID
  let partitions: readonly OffsetCommitResponsePartition[]
  {
    const count = version >= 8 ? reader.compactArrayLength(6) : reader.arrayLength(6)
    const items: OffsetCommitResponsePartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeOffsetCommitResponsePartition(reader, version))
    partitions = items
  }
  if (version >= 8) reader.skipTaggedFields()
  return { name, topicId, partitions }
}

function encodeOffsetCommitResponse(writer: Writer, message: OffsetCommitResponseInput, version: number): void {
  if (version >= 3) {
    const throttleTimeMs: number = message.throttleTimeMs ?? 0
    writer.int32(throttleTimeMs)
  }
  const topics = message.topics
  if (version >= 8) writer.compactArrayLength(topics.length)
  else writer.arrayLength(topics.length)
  for (const item of topics) encodeOffsetCommitResponseTopic(writer, item, version)
  if (version >= 8) writer.unsignedVarint(0)
}

function decodeOffsetCommitResponse(reader: Reader, version: number): OffsetCommitResponse {
  const throttleTimeMs: number = version >= 3 ? reader.int32() : 0
  let topics: readonly OffsetCommitResponseTopic[]
  {
    const count = version >= 8 ? reader.compactArrayLength(3) : reader.arrayLength(3)
    const items: OffsetCommitResponseTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeOffsetCommitResponseTopic(reader, version))
    topics = items
  }
  if (version >= 8) reader.skipTaggedFields()
  return { throttleTimeMs, topics }
}
