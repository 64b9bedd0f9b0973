// Generated from broker/protocol/schema/73-assign-replicas-to-dirs.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Reports to the controller which log directories contain the replicas of a broker. */
export const assignReplicasToDirs: ApiCodec<AssignReplicasToDirsRequest, AssignReplicasToDirsRequestInput, AssignReplicasToDirsResponse, AssignReplicasToDirsResponseInput> = {
  key: 73,
  name: 'AssignReplicasToDirs',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('AssignReplicasToDirsRequest', version, { min: 0, max: 0 })
      encodeAssignReplicasToDirsRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('AssignReplicasToDirsRequest', version, { min: 0, max: 0 })
      return decodeAssignReplicasToDirsRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('AssignReplicasToDirsResponse', version, { min: 0, max: 0 })
      encodeAssignReplicasToDirsResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('AssignReplicasToDirsResponse', version, { min: 0, max: 0 })
      return decodeAssignReplicasToDirsResponse(reader, version)
    },
  },
}

/** Reports to the controller which log directories contain the replicas of a broker. */
export interface AssignReplicasToDirsRequest {
  /** The broker id. (v0+) */
  readonly brokerId: number
  /** The broker epoch. (v0+) */
  readonly brokerEpoch: number
  /** The log directories. (v0+) */
  readonly directories: readonly AssignReplicasToDirsRequestDirectory[]
}

/** Input of encode for AssignReplicasToDirsRequest. */
export interface AssignReplicasToDirsRequestInput {
  readonly brokerId: number
  readonly brokerEpoch?: number | undefined
  readonly directories: readonly AssignReplicasToDirsRequestDirectoryInput[]
}

/** The log directories. */
export interface AssignReplicasToDirsRequestDirectory {
  /** The directory id. (v0+) */
  readonly id: Uuid
  /** The replicas in this directory. (v0+) */
  readonly topics: readonly AssignReplicasToDirsRequestTopic[]
}

/** Input of encode for AssignReplicasToDirsRequestDirectory. */
export interface AssignReplicasToDirsRequestDirectoryInput {
  readonly id: Uuid
  readonly topics: readonly AssignReplicasToDirsRequestTopicInput[]
}

/** The replicas in this directory. */
export interface AssignReplicasToDirsRequestTopic {
  /** The topic id. (v0+) */
  readonly topicId: Uuid
  /** The partitions. (v0+) */
  readonly partitions: readonly AssignReplicasToDirsRequestPartition[]
}

/** Input of encode for AssignReplicasToDirsRequestTopic. */
export interface AssignReplicasToDirsRequestTopicInput {
  readonly topicId: Uuid
  readonly partitions: readonly AssignReplicasToDirsRequestPartitionInput[]
}

/** The partitions. */
export interface AssignReplicasToDirsRequestPartition {
  /** The partition index. (v0+) */
  readonly partitionIndex: number
}

/** Input of encode for AssignReplicasToDirsRequestPartition. */
export interface AssignReplicasToDirsRequestPartitionInput {
  readonly partitionIndex: number
}

function encodeAssignReplicasToDirsRequestPartition(writer: Writer, message: AssignReplicasToDirsRequestPartitionInput, _version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  writer.unsignedVarint(0)
}

function decodeAssignReplicasToDirsRequestPartition(reader: Reader, _version: number): AssignReplicasToDirsRequestPartition {
  const partitionIndex = reader.int32()
  reader.skipTaggedFields()
  return { partitionIndex }
}

function encodeAssignReplicasToDirsRequestTopic(writer: Writer, message: AssignReplicasToDirsRequestTopicInput, version: number): void {
  const topicId = message.topicId
  writer.uuid(topicId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) encodeAssignReplicasToDirsRequestPartition(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeAssignReplicasToDirsRequestTopic(reader: Reader, version: number): AssignReplicasToDirsRequestTopic {
  const topicId = reader.uuid()
  let partitions: readonly AssignReplicasToDirsRequestPartition[]
  {
    const count = reader.compactArrayLength(5)
    const items: AssignReplicasToDirsRequestPartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeAssignReplicasToDirsRequestPartition(reader, version))
    partitions = items
  }
  reader.skipTaggedFields()
  return { topicId, partitions }
}

function encodeAssignReplicasToDirsRequestDirectory(writer: Writer, message: AssignReplicasToDirsRequestDirectoryInput, version: number): void {
  const id = message.id
  writer.uuid(id)
  const topics = message.topics
  writer.compactArrayLength(topics.length)
  for (const item of topics) encodeAssignReplicasToDirsRequestTopic(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeAssignReplicasToDirsRequestDirectory(reader: Reader, version: number): AssignReplicasToDirsRequestDirectory {
  const id = reader.uuid()
  let topics: readonly AssignReplicasToDirsRequestTopic[]
  {
    const count = reader.compactArrayLength(18)
    const items: AssignReplicasToDirsRequestTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeAssignReplicasToDirsRequestTopic(reader, version))
    topics = items
  }
  reader.skipTaggedFields()
  return { id, topics }
}

function encodeAssignReplicasToDirsRequest(writer: Writer, message: AssignReplicasToDirsRequestInput, version: number): void {
  const brokerId = message.brokerId
  writer.int32(brokerId)
  const brokerEpoch: number = message.brokerEpoch ?? -1
  writer.clampedInt64(brokerEpoch)
  const directories = message.directories
  writer.compactArrayLength(directories.length)
  for (const item of directories) encodeAssignReplicasToDirsRequestDirectory(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeAssignReplicasToDirsRequest(reader: Reader, version: number): AssignReplicasToDirsRequest {
  const brokerId = reader.int32()
  const brokerEpoch = reader.clampedInt64()
  let directories: readonly AssignReplicasToDirsRequestDirectory[]
  {
    const count = reader.compactArrayLength(18)
    const items: AssignReplicasToDirsRequestDirectory[] = []
    for (let index = 0; index < count; index++) items.push(decodeAssignReplicasToDirsRequestDirectory(reader, version))
    directories = items
  }
  reader.skipTaggedFields()
  return { brokerId, brokerEpoch, directories }
}

/** The response to AssignReplicasToDirs. */
export interface AssignReplicasToDirsResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** The log directories. (v0+) */
  readonly directories: readonly AssignReplicasToDirsResponseDirectory[]
}

/** Input of encode for AssignReplicasToDirsResponse. */
export interface AssignReplicasToDirsResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly errorCode: number
  readonly directories: readonly AssignReplicasToDirsResponseDirectoryInput[]
}

/** The log directories. */
export interface AssignReplicasToDirsResponseDirectory {
  /** The directory id. (v0+) */
  readonly id: Uuid
  /** The replicas of each topic. (v0+) */
  readonly topics: readonly AssignReplicasToDirsResponseTopic[]
}

/** Input of encode for AssignReplicasToDirsResponseDirectory. */
export interface AssignReplicasToDirsResponseDirectoryInput {
  readonly id: Uuid
  readonly topics: readonly AssignReplicasToDirsResponseTopicInput[]
}

/** The replicas of each topic. */
export interface AssignReplicasToDirsResponseTopic {
  /** The topic id. (v0+) */
  readonly topicId: Uuid
  /** The partitions. (v0+) */
  readonly partitions: readonly AssignReplicasToDirsResponsePartition[]
}

/** Input of encode for AssignReplicasToDirsResponseTopic. */
export interface AssignReplicasToDirsResponseTopicInput {
  readonly topicId: Uuid
  readonly partitions: readonly AssignReplicasToDirsResponsePartitionInput[]
}

/** The partitions. */
export interface AssignReplicasToDirsResponsePartition {
  /** The partition index. (v0+) */
  readonly partitionIndex: number
  /** Error code for the partition; 0 means success. (v0+) */
  readonly errorCode: number
}

/** Input of encode for AssignReplicasToDirsResponsePartition. */
export interface AssignReplicasToDirsResponsePartitionInput {
  readonly partitionIndex: number
  readonly errorCode: number
}

function encodeAssignReplicasToDirsResponsePartition(writer: Writer, message: AssignReplicasToDirsResponsePartitionInput, _version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  writer.unsignedVarint(0)
}

function decodeAssignReplicasToDirsResponsePartition(reader: Reader, _version: number): AssignReplicasToDirsResponsePartition {
  const partitionIndex = reader.int32()
  const errorCode = reader.int16()
  reader.skipTaggedFields()
  return { partitionIndex, errorCode }
}

function encodeAssignReplicasToDirsResponseTopic(writer: Writer, message: AssignReplicasToDirsResponseTopicInput, version: number): void {
  const topicId = message.topicId
  writer.uuid(topicId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) encodeAssignReplicasToDirsResponsePartition(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeAssignReplicasToDirsResponseTopic(reader: Reader, version: number): AssignReplicasToDirsResponseTopic {
  const topicId = reader.uuid()
  let partitions: readonly AssignReplicasToDirsResponsePartition[]
  {
    const count = reader.compactArrayLength(7)
    const items: AssignReplicasToDirsResponsePartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeAssignReplicasToDirsResponsePartition(reader, version))
    partitions = items
  }
  reader.skipTaggedFields()
  return { topicId, partitions }
}

function encodeAssignReplicasToDirsResponseDirectory(writer: Writer, message: AssignReplicasToDirsResponseDirectoryInput, version: number): void {
  const id = message.id
  writer.uuid(id)
  const topics = message.topics
  writer.compactArrayLength(topics.length)
  for (const item of topics) encodeAssignReplicasToDirsResponseTopic(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeAssignReplicasToDirsResponseDirectory(reader: Reader, version: number): AssignReplicasToDirsResponseDirectory {
  const id = reader.uuid()
  let topics: readonly AssignReplicasToDirsResponseTopic[]
  {
    const count = reader.compactArrayLength(18)
    const items: AssignReplicasToDirsResponseTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeAssignReplicasToDirsResponseTopic(reader, version))
    topics = items
  }
  reader.skipTaggedFields()
  return { id, topics }
}

function encodeAssignReplicasToDirsResponse(writer: Writer, message: AssignReplicasToDirsResponseInput, version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const directories = message.directories
  writer.compactArrayLength(directories.length)
  for (const item of directories) encodeAssignReplicasToDirsResponseDirectory(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeAssignReplicasToDirsResponse(reader: Reader, version: number): AssignReplicasToDirsResponse {
  const throttleTimeMs = reader.int32()
  const errorCode = reader.int16()
  let directories: readonly AssignReplicasToDirsResponseDirectory[]
  {
    const count = reader.compactArrayLength(18)
    const items: AssignReplicasToDirsResponseDirectory[] = []
    for (let index = 0; index < count; index++) items.push(decodeAssignReplicasToDirsResponseDirectory(reader, version))
    directories = items
  }
  reader.skipTaggedFields()
  return { throttleTimeMs, errorCode, directories }
}
