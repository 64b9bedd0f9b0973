// Generated from broker/protocol/schema/21-delete-records.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Deletes all records before an offset. */
export const deleteRecords: ApiCodec<DeleteRecordsRequest, DeleteRecordsRequestInput, DeleteRecordsResponse, DeleteRecordsResponseInput> = {
  key: 21,
  name: 'DeleteRecords',
  minVersion: 0,
  maxVersion: 2,
  firstFlexibleVersion: 2,
  request: {
    encode(writer, message, version) {
      checkVersion('DeleteRecordsRequest', version, { min: 0, max: 2 })
      encodeDeleteRecordsRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('DeleteRecordsRequest', version, { min: 0, max: 2 })
      return decodeDeleteRecordsRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('DeleteRecordsResponse', version, { min: 0, max: 2 })
      encodeDeleteRecordsResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('DeleteRecordsResponse', version, { min: 0, max: 2 })
      return decodeDeleteRecordsResponse(reader, version)
    },
  },
}

/** Deletes all records before an offset. */
export interface DeleteRecordsRequest {
  /** The topics. (v0+) */
  readonly topics: readonly DeleteRecordsRequestTopic[]
  /** Maximum time to wait until all replicas have deleted the records, in ms. (v0+) */
  readonly timeoutMs: number
}

/** Input of encode for DeleteRecordsRequest. */
export interface DeleteRecordsRequestInput {
  readonly topics: readonly DeleteRecordsRequestTopicInput[]
  readonly timeoutMs: number
}

/** The topics. */
export interface DeleteRecordsRequestTopic {
  /** The topic name. (v0+) */
  readonly name: string
  /** The partitions. (v0+) */
  readonly partitions: readonly DeleteRecordsRequestPartition[]
}

/** Input of encode for DeleteRecordsRequestTopic. */
export interface DeleteRecordsRequestTopicInput {
  readonly name: string
  readonly partitions: readonly DeleteRecordsRequestPartitionInput[]
}

/** The partitions. */
export interface DeleteRecordsRequestPartition {
  /** The partition index. (v0+) */
  readonly partitionIndex: number
  /** The new log start offset, or -1 to delete all records below the high watermark. (v0+) */
  readonly offset: number
}

/** Input of encode for DeleteRecordsRequestPartition. */
export interface DeleteRecordsRequestPartitionInput {
  readonly partitionIndex: number
  readonly offset: number
}

function encodeDeleteRecordsRequestPartition(writer: Writer, message: DeleteRecordsRequestPartitionInput, version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  const offset = message.offset
  writer.clampedInt64(offset)
  if (version === 2) writer.unsignedVarint(0)
}

function decodeDeleteRecordsRequestPartition(reader: Reader, version: number): DeleteRecordsRequestPartition {
  const partitionIndex = reader.int32()
  const offset = reader.clampedInt64()
  if (version === 2) reader.skipTaggedFields()
  return { partitionIndex, offset }
}

function encodeDeleteRecordsRequestTopic(writer: Writer, message: DeleteRecordsRequestTopicInput, version: number): void {
  const name = message.name
  if (version === 2) writer.compactString(name)
  else writer.string(name)
  const partitions = message.partitions
  if (version === 2) writer.compactArrayLength(partitions.length)
  else writer.arrayLength(partitions.length)
  for (const item of partitions) encodeDeleteRecordsRequestPartition(writer, item, version)
  if (version === 2) writer.unsignedVarint(0)
}

function decodeDeleteRecordsRequestTopic(reader: Reader, version: number): DeleteRecordsRequestTopic {
  const name = (version >= 2 ? reader.compactString() : reader.string())
  let partitions: readonly DeleteRecordsRequestPartition[]
  {
    const count = version >= 2 ? reader.compactArrayLength(12) : reader.arrayLength(12)
    const items: DeleteRecordsRequestPartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeDeleteRecordsRequestPartition(reader, version))
    partitions = items
  }
  if (version === 2) reader.skipTaggedFields()
  return { name, partitions }
}

function encodeDeleteRecordsRequest(writer: Writer, message: DeleteRecordsRequestInput, version: number): void {
  const topics = message.topics
  if (version === 2) writer.compactArrayLength(topics.length)
  else writer.arrayLength(topics.length)
  for (const item of topics) encodeDeleteRecordsRequestTopic(writer, item, version)
  const timeoutMs = message.timeoutMs
  writer.int32(timeoutMs)
  if (version === 2) writer.unsignedVarint(0)
}

function decodeDeleteRecordsRequest(reader: Reader, version: number): DeleteRecordsRequest {
  let topics: readonly DeleteRecordsRequestTopic[]
  {
    const count = version >= 2 ? reader.compactArrayLength(3) : reader.arrayLength(3)
    const items: DeleteRecordsRequestTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeDeleteRecordsRequestTopic(reader, version))
    topics = items
  }
  const timeoutMs = reader.int32()
  if (version === 2) reader.skipTaggedFields()
  return { topics, timeoutMs }
}

/** The response to DeleteRecords. */
export interface DeleteRecordsResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** The result for each topic. (v0+) */
  readonly topics: readonly DeleteRecordsResponseTopic[]
}

/** Input of encode for DeleteRecordsResponse. */
export interface DeleteRecordsResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly topics: readonly DeleteRecordsResponseTopicInput[]
}

/** The result for each topic. */
export interface DeleteRecordsResponseTopic {
  /** The topic name. (v0+) */
  readonly name: string
  /** The partitions. (v0+) */
  readonly partitions: readonly DeleteRecordsResponsePartition[]
}

/** Input of encode for DeleteRecordsResponseTopic. */
export interface DeleteRecordsResponseTopicInput {
  readonly name: string
  readonly partitions: readonly DeleteRecordsResponsePartitionInput[]
}

/** The partitions. */
export interface DeleteRecordsResponsePartition {
  /** The partition index. (v0+) */
  readonly partitionIndex: number
  /** The lowest log start offset of all replicas, or -1 if an error occurred. (v0+) */
  readonly lowWatermark: number
  /** Error code for the partition; 0 means success. (v0+) */
  readonly errorCode: number
}

/** Input of encode for DeleteRecordsResponsePartition. */
export interface DeleteRecordsResponsePartitionInput {
  readonly partitionIndex: number
  readonly lowWatermark: number
  readonly errorCode: number
}

function encodeDeleteRecordsResponsePartition(writer: Writer, message: DeleteRecordsResponsePartitionInput, version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  const lowWatermark = message.lowWatermark
  writer.clampedInt64(lowWatermark)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  if (version === 2) writer.unsignedVarint(0)
}

function decodeDeleteRecordsResponsePartition(reader: Reader, version: number): DeleteRecordsResponsePartition {
  const partitionIndex = reader.int32()
  const lowWatermark = reader.clampedInt64()
  const errorCode = reader.int16()
  if (version === 2) reader.skipTaggedFields()
  return { partitionIndex, lowWatermark, errorCode }
}

function encodeDeleteRecordsResponseTopic(writer: Writer, message: DeleteRecordsResponseTopicInput, version: number): void {
  const name = message.name
  if (version === 2) writer.compactString(name)
  else writer.string(name)
  const partitions = message.partitions
  if (version === 2) writer.compactArrayLength(partitions.length)
  else writer.arrayLength(partitions.length)
  for (const item of partitions) encodeDeleteRecordsResponsePartition(writer, item, version)
  if (version === 2) writer.unsignedVarint(0)
}

function decodeDeleteRecordsResponseTopic(reader: Reader, version: number): DeleteRecordsResponseTopic {
  const name = (version >= 2 ? reader.compactString() : reader.string())
  let partitions: readonly DeleteRecordsResponsePartition[]
  {
    const count = version >= 2 ? reader.compactArrayLength(14) : reader.arrayLength(14)
    const items: DeleteRecordsResponsePartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeDeleteRecordsResponsePartition(reader, version))
    partitions = items
  }
  if (version === 2) reader.skipTaggedFields()
  return { name, partitions }
}

function encodeDeleteRecordsResponse(writer: Writer, message: DeleteRecordsResponseInput, version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const topics = message.topics
  if (version === 2) writer.compactArrayLength(topics.length)
  else writer.arrayLength(topics.length)
  for (const item of topics) encodeDeleteRecordsResponseTopic(writer, item, version)
  if (version === 2) writer.unsignedVarint(0)
}

function decodeDeleteRecordsResponse(reader: Reader, version: number): DeleteRecordsResponse {
  const throttleTimeMs = reader.int32()
  let topics: readonly DeleteRecordsResponseTopic[]
  {
    const count = version >= 2 ? reader.compactArrayLength(3) : reader.arrayLength(3)
    const items: DeleteRecordsResponseTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeDeleteRecordsResponseTopic(reader, version))
    topics = items
  }
  if (version === 2) reader.skipTaggedFields()
  return { throttleTimeMs, topics }
}
