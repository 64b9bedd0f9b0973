// Generated from broker/protocol/schema/03-metadata.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { unsupportedNull, unsupportedField, checkVersion } from '../codec-support.ts'
import { type Reader, type Uuid, ZERO_UUID } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Returns the brokers, the topics and the leader of each partition. */
export const metadata: ApiCodec<MetadataRequest, MetadataRequestInput, MetadataResponse, MetadataResponseInput> = {
  key: 3,
  name: 'Metadata',
  minVersion: 0,
  maxVersion: 13,
  firstFlexibleVersion: 9,
  request: {
    encode(writer, message, version) {
      checkVersion('MetadataRequest', version, { min: 0, max: 13 })
      encodeMetadataRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('MetadataRequest', version, { min: 0, max: 13 })
      return decodeMetadataRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('MetadataResponse', version, { min: 0, max: 13 })
      encodeMetadataResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('MetadataResponse', version, { min: 0, max: 13 })
      return decodeMetadataResponse(reader, version)
    },
  },
}

/** Returns the brokers, the topics and the leader of each partition. */
export interface MetadataRequest {
  /** The requested topics, or null for all topics. (v0+) */
  readonly topics: readonly MetadataRequestTopic[] | null
  /** Whether the broker may create missing topics. (v4+) */
  readonly allowAutoTopicCreation: boolean
  /** Whether to return the authorized operations of the cluster. (v8-10) */
  readonly includeClusterAuthorizedOperations: boolean
  /** Whether to return the authorized operations of each topic. (v8+) */
  readonly includeTopicAuthorizedOperations: boolean
}

/** Input of encode for MetadataRequest. */
export interface MetadataRequestInput {
  readonly topics: readonly MetadataRequestTopicInput[] | null
  readonly allowAutoTopicCreation?: boolean | undefined
  readonly includeClusterAuthorizedOperations?: boolean | undefined
  readonly includeTopicAuthorizedOperations?: boolean | undefined
}

/** The requested topics, or null for all topics. */
export interface MetadataRequestTopic {
  /** The topic id, or the zero UUID to request the topic by name. (v10+) */
  readonly topicId: Uuid
  /** The topic name, or null to request the topic by id. (v0+) */
  readonly name: string | null
}

/** Input of encode for MetadataRequestTopic. */
export interface MetadataRequestTopicInput {
  readonly topicId?: Uuid | undefined
  readonly name: string | null
}

function encodeMetadataRequestTopic(writer: Writer, message: MetadataRequestTopicInput, version: number): void {
  if (version >= 10) {
    const topicId: Uuid = message.topicId ?? ZERO_UUID
    writer.uuid(topicId)
  }
  const name = message.name
  if (name === null && !(version >= 10)) throw unsupportedNull('name', version)
  if (version >= 9) writer.compactNullableString(name)
  else writer.nullableString(name)
  if (version >= 9) writer.unsignedVarint(0)
}

function decodeMetadataRequestTopic(reader: Reader, version: number): MetadataRequestTopic {
  const topicId: Uuid = version >= 10 ? reader.uuid() : ZERO_UUID
  const name = (version >= 10 ? reader.compactNullableString() : version >= 9 ? reader.compactString() : reader.string())
  if (version >= 9) reader.skipTaggedFields()
  return { topicId, name }
}

function encodeMetadataRequest(writer: Writer, message: MetadataRequestInput, version: number): void {
  const topics = message.topics
  if (topics === null && !(version >= 1)) throw unsupportedNull('topics', version)
  if (version >= 9) writer.compactArrayLength(topics === null ? -1 : topics.length)
  else writer.arrayLength(topics === null ? -1 : topics.length)
  if (topics !== null) for (const item of topics) encodeMetadataRequestTopic(writer, item, version)
  if (version >= 4) {
    const allowAutoTopicCreation: boolean = message.allowAutoTopicCreation ?? true
    writer.boolean(allowAutoTopicCreation)
  }
  const includeClusterAuthorizedOperations: boolean = message.includeClusterAuthorizedOperations ?? false
  if (version >= 8 && version <= 10) {
    writer.boolean(includeClusterAuthorizedOperations)
  } else if (includeClusterAuthorizedOperations !== false) throw unsupportedField('includeClusterAuthorizedOperations', version)
  const includeTopicAuthorizedOperations: boolean = message.includeTopicAuthorizedOperations ?? false
  if (version >= 8) {
    writer.boolean(includeTopicAuthorizedOperations)
  } else if (includeTopicAuthorizedOperations !== false) throw unsupportedField('includeTopicAuthorizedOperations', version)
  if (version >= 9) writer.unsignedVarint(0)
}

function decodeMetadataRequest(reader: Reader, version: number): MetadataRequest {
  let topics: readonly MetadataRequestTopic[] | null
  {
    const count = version >= 9 ? reader.compactNullableArrayLength(2) : version >= 1 ? reader.nullableArrayLength(2) : reader.arrayLength(2)
    const items: MetadataRequestTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeMetadataRequestTopic(reader, version))
    topics = count < 0 ? null : items
  }
  const allowAutoTopicCreation: boolean = version >= 4 ? reader.boolean() : true
  const includeClusterAuthorizedOperations: boolean = version >= 8 && version <= 10 ? reader.boolean() : false
  const includeTopicAuthorizedOperations: boolean = version >= 8 ? reader.boolean() : false
  if (version >= 9) reader.skipTaggedFields()
  return { topics, allowAutoTopicCreation, includeClusterAuthorizedOperations, includeTopicAuthorizedOperations }
}

/** The response to Metadata. */
export interface MetadataResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v3+) */
  readonly throttleTimeMs: number
  /** The brokers that are not fenced. (v0+) */
  readonly brokers: readonly MetadataResponseBroker[]
  /** The cluster id. (v2+) */
  readonly clusterId: string | null
  /** Id of the broker that accepts administrative requests, or -1 if it is unknown. (v1+) */
  readonly controllerId: number
  /** The result for each topic. (v0+) */
  readonly topics: readonly MetadataResponseTopic[]
  /** The authorized operations as a bit field, or -2^31 if they were not requested. (v8-10) */
  readonly clusterAuthorizedOperations: number
  /** Error code for the request; 0 means success. (v13+) */
  readonly errorCode: number
}

/** Input of encode for MetadataResponse. */
export interface MetadataResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly brokers: readonly MetadataResponseBrokerInput[]
  readonly clusterId?: string | null | undefined
  readonly controllerId?: number | undefined
  readonly topics: readonly MetadataResponseTopicInput[]
  readonly clusterAuthorizedOperations?: number | undefined
  readonly errorCode?: number | undefined
}

/** The brokers that are not fenced. */
export interface MetadataResponseBroker {
  /** The broker id. (v0+) */
  readonly nodeId: number
  /** The host name. (v0+) */
  readonly host: string
  /** The port. (v0+) */
  readonly port: number
  /** Rack of the broker, or null. (v1+) */
  readonly rack: string | null
}

/** Input of encode for MetadataResponseBroker. */
export interface MetadataResponseBrokerInput {
  readonly nodeId: number
  readonly host: string
  readonly port: number
  readonly rack?: string | null | undefined
}

/** The result for each topic. */
export interface MetadataResponseTopic {
  /** Error code for the topic; 0 means success. (v0+) */
  readonly errorCode: number
  /** The topic name, or null if the requested id is unknown. (v0+) */
  readonly name: string | null
  /** The topic id. (v10+) */
  readonly topicId: Uuid
  /** Whether the topic is internal. (v1+) */
  readonly isInternal: boolean
  /** The partitions of the topic. (v0+) */
  readonly partitions: readonly MetadataResponsePartition[]
  /** The authorized operations as a bit field, or -2^31 if they were not requested. (v8+) */
  readonly topicAuthorizedOperations: number
}

/** Input of encode for MetadataResponseTopic. */
export interface MetadataResponseTopicInput {
  readonly errorCode: number
  readonly name: string | null
  readonly topicId?: Uuid | undefined
  readonly isInternal?: boolean | undefined
  readonly partitions: readonly MetadataResponsePartitionInput[]
  readonly topicAuthorizedOperations?: number | undefined
}

/** The partitions of the topic. */
export interface MetadataResponsePartition {
  /** Error code for the partition; 0 means success. (v0+) */
  readonly errorCode: number
  /** The partition index. (v0+) */
  readonly partitionIndex: number
  /** Broker id of the leader, or -1 if there is none. (v0+) */
  readonly leaderId: number
  /** The leader epoch. (v7+) */
  readonly leaderEpoch: number
  /** Broker ids of the assigned replicas. The first broker is the preferred leader. (v0+) */
  readonly replicaNodes: readonly number[]
  /** Broker ids of the in-sync replicas. (v0+) */
  readonly isrNodes: readonly number[]
  /** Broker ids of the offline replicas. (v5+) */
  readonly offlineReplicas: readonly number[]
}

/** Input of encode for MetadataResponsePartition. */
export interface MetadataResponsePartitionInput {
  readonly errorCode: number
  readonly partitionIndex: number
  readonly leaderId: number
  readonly leaderEpoch?: number | undefined
  readonly replicaNodes: readonly number[]
  readonly isrNodes: readonly number[]
  readonly offlineReplicas?: readonly number[] | undefined
}

function encodeMetadataResponsePartition(writer: Writer, message: MetadataResponsePartitionInput, version: number): void {
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  const leaderId = message.leaderId
  writer.int32(leaderId)
  if (version >= 7) {
    const leaderEpoch: number = message.leaderEpoch ?? -1
    writer.int32(leaderEpoch)
  }
  const replicaNodes = message.replicaNodes
  if (version >= 9) writer.compactArrayLength(replicaNodes.length)
  else writer.arrayLength(replicaNodes.length)
  for (const item of replicaNodes) writer.int32(item)
  const isrNodes = message.isrNodes
  if (version >= 9) writer.compactArrayLength(isrNodes.length)
  else writer.arrayLength(isrNodes.length)
  for (const item of isrNodes) writer.int32(item)
  if (version >= 5) {
    const offlineReplicas: readonly number[] = message.offlineReplicas ?? []
    if (version >= 9) writer.compactArrayLength(offlineReplicas.length)
    else writer.arrayLength(offlineReplicas.length)
    for (const item of offlineReplicas) writer.int32(item)
  }
  if (version >= 9) writer.unsignedVarint(0)
}

function decodeMetadataResponsePartition(reader: Reader, version: number): MetadataResponsePartition {
  const errorCode = reader.int16()
  const partitionIndex = reader.int32()
  const leaderId = reader.int32()
  const leaderEpoch: number = version >= 7 ? reader.int32() : -1
  let replicaNodes: readonly number[]
  {
    const count = version >= 9 ? reader.compactArrayLength(4) : reader.arrayLength(4)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int32())
    replicaNodes = items
  }
  let isrNodes: readonly number[]
  {
    const count = version >= 9 ? reader.compactArrayLength(4) : reader.arrayLength(4)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int32())
    isrNodes = items
  }
  let offlineReplicas: readonly number[] = []
  if (version >= 5) {
    const count = version >= 9 ? reader.compactArrayLength(4) : reader.arrayLength(4)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int32())
    offlineReplicas = items
  }
  if (version >= 9) reader.skipTaggedFields()
  return { errorCode, partitionIndex, leaderId, leaderEpoch, replicaNodes, isrNodes, offlineReplicas }
}

function encodeMetadataResponseTopic(writer: Writer, message: MetadataResponseTopicInput, version: number): void {
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const name = message.name
  if (name === null && !(version >= 12)) throw unsupportedNull('name', version)
  if (version >= 9) writer.compactNullableString(name)
  else writer.nullableString(name)
  if (version >= 10) {
    const topicId: Uuid = message.topicId ?? ZERO_UUID
    writer.uuid(topicId)
  }
  if (version >= 1) {
    const isInternal: boolean = message.isInternal ?? false
    writer.boolean(isInternal)
  }
  const partitions = message.partitions
  if (version >= 9) writer.compactArrayLength(partitions.length)
  else writer.arrayLength(partitions.length)
  for (const item of partitions) encodeMetadataResponsePartition(writer, item, version)
  if (version >= 8) {
    const topicAuthorizedOperations: number = message.topicAuthorizedOperations ?? -2147483648
    writer.int32(topicAuthorizedOperations)
  }
  if (version >= 9) writer.unsignedVarint(0)
}

function decodeMetadataResponseTopic(reader: Reader, version: number): MetadataResponseTopic {
  const errorCode = reader.int16()
  const name = (version >= 12 ? reader.compactNullableString() : version >= 9 ? reader.compactString() : reader.string())
  const topicId: Uuid = version >= 10 ? reader.uuid() : ZERO_UUID
  const isInternal: boolean = version >= 1 ? reader.boolean() : false
  let partitions: readonly MetadataResponsePartition[]
  {
    const count = version >= 9 ? reader.compactArrayLength(18) : reader.arrayLength(18)
    const items: MetadataResponsePartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeMetadataResponsePartition(reader, version))
    partitions = items
  }
  const topicAuthorizedOperations: number = version >= 8 ? reader.int32() : -2147483648
  if (version >= 9) reader.skipTaggedFields()
  return { errorCode, name, topicId, isInternal, partitions, topicAuthorizedOperations }
}

function encodeMetadataResponseBroker(writer: Writer, message: MetadataResponseBrokerInput, version: number): void {
  const nodeId = message.nodeId
  writer.int32(nodeId)
  const host = message.host
  if (version >= 9) writer.compactString(host)
  else writer.string(host)
  const port = message.port
  writer.int32(port)
  if (version >= 1) {
    const rack: string | null = message.rack === undefined ? null : message.rack
    if (version >= 9) writer.compactNullableString(rack)
    else writer.nullableString(rack)
  }
  if (version >= 9) writer.unsignedVarint(0)
}

function decodeMetadataResponseBroker(reader: Reader, version: number): MetadataResponseBroker {
  const nodeId = reader.int32()
  const host = (version >= 9 ? reader.compactString() : reader.string())
  const port = reader.int32()
  const rack: string | null = version >= 1 ? (version >= 9 ? reader.compactNullableString() : reader.nullableString()) : null
  if (version >= 9) reader.skipTaggedFields()
  return { nodeId, host, port, rack }
}

function encodeMetadataResponse(writer: Writer, message: MetadataResponseInput, version: number): void {
  if (version >= 3) {
    const throttleTimeMs: number = message.throttleTimeMs ?? 0
    writer.int32(throttleTimeMs)
  }
  const brokers = message.brokers
  if (version >= 9) writer.compactArrayLength(brokers.length)
  else writer.arrayLength(brokers.length)
  for (const item of brokers) encodeMetadataResponseBroker(writer, item, version)
  if (version >= 2) {
    const clusterId: string | null = message.clusterId === undefined ? null : message.clusterId
    if (version >= 9) writer.compactNullableString(clusterId)
    else writer.nullableString(clusterId)
  }
  if (version >= 1) {
    const controllerId: number = message.controllerId ?? -1
    writer.int32(controllerId)
  }
  const topics = message.topics
  if (version >= 9) writer.compactArrayLength(topics.length)
  else writer.arrayLength(topics.length)
  for (const item of topics) encodeMetadataResponseTopic(writer, item, version)
  if (version >= 8 && version <= 10) {
    const clusterAuthorizedOperations: number = message.clusterAuthorizedOperations ?? -2147483648
    writer.int32(clusterAuthorizedOperations)
  }
  if (version === 13) {
    const errorCode: number = message.errorCode ?? 0
    writer.int16(errorCode)
  }
  if (version >= 9) writer.unsignedVarint(0)
}

function decodeMetadataResponse(reader: Reader, version: number): MetadataResponse {
  const throttleTimeMs: number = version >= 3 ? reader.int32() : 0
  let brokers: readonly MetadataResponseBroker[]
  {
    const count = version >= 9 ? reader.compactArrayLength(10) : reader.arrayLength(10)
    const items: MetadataResponseBroker[] = []
    for (let index = 0; index < count; index++) items.push(decodeMetadataResponseBroker(reader, version))
    brokers = items
  }
  const clusterId: string | null = version >= 2 ? (version >= 9 ? reader.compactNullableString() : reader.nullableString()) : null
  const controllerId: number = version >= 1 ? reader.int32() : -1
  let topics: readonly MetadataResponseTopic[]
  {
    const count = version >= 9 ? reader.compactArrayLength(8) : reader.arrayLength(8)
    const items: MetadataResponseTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeMetadataResponseTopic(reader, version))
    topics = items
  }
  const clusterAuthorizedOperations: number = version >= 8 && version <= 10 ? reader.int32() : -2147483648
  const errorCode: number = version === 13 ? reader.int16() : 0
  if (version >= 9) reader.skipTaggedFields()
  return { throttleTimeMs, brokers, clusterId, controllerId, topics, clusterAuthorizedOperations, errorCode }
}
