// Generated from broker/protocol/schema/59-fetch-snapshot.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import { type Reader, type Uuid, ZERO_UUID } from '../reader.ts'
import type { RecordsInput, Writer } from '../writer.ts'

/** Reads part of a snapshot of the metadata log. */
export const fetchSnapshot: ApiCodec<FetchSnapshotRequest, FetchSnapshotRequestInput, FetchSnapshotResponse, FetchSnapshotResponseInput> = {
  key: 59,
  name: 'FetchSnapshot',
  minVersion: 0,
  maxVersion: 1,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('FetchSnapshotRequest', version, { min: 0, max: 1 })
      encodeFetchSnapshotRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('FetchSnapshotRequest', version, { min: 0, max: 1 })
      return decodeFetchSnapshotRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('FetchSnapshotResponse', version, { min: 0, max: 1 })
      encodeFetchSnapshotResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('FetchSnapshotResponse', version, { min: 0, max: 1 })
      return decodeFetchSnapshotResponse(reader, version)
    },
  },
}

/** Reads part of a snapshot of the metadata log. */
export interface FetchSnapshotRequest {
  /** Node id of the replica that sends the request. (v0+) */
  readonly replicaId: number
  /** Maximum size of the response, in bytes. (v0+) */
  readonly maxBytes: number
  /** The partitions of each topic. (v0+) */
  readonly topics: readonly FetchSnapshotRequestTopic[]
  /** The cluster id of the fetching replica, or null. (v0+) */
  readonly clusterId: string | null
}

/** Input of encode for FetchSnapshotRequest. */
export interface FetchSnapshotRequestInput {
  readonly replicaId?: number | undefined
  readonly maxBytes?: number | undefined
  readonly topics: readonly FetchSnapshotRequestTopicInput[]
  readonly clusterId?: string | null | undefined
}

/** The partitions of each topic. */
export interface FetchSnapshotRequestTopic {
  /** The topic name, always __cluster_metadata. (v0+) */
  readonly name: string
  /** The partitions. (v0+) */
  readonly partitions: readonly FetchSnapshotRequestPartition[]
}

/** Input of encode for FetchSnapshotRequestTopic. */
export interface FetchSnapshotRequestTopicInput {
  readonly name: string
  readonly partitions: readonly FetchSnapshotRequestPartitionInput[]
}

/** The partitions. */
export interface FetchSnapshotRequestPartition {
  /** The partition index, always 0. (v0+) */
  readonly partition: number
  /** The leader epoch that the replica knows, or -1. (v0+) */
  readonly currentLeaderEpoch: number
  /** The requested snapshot. (v0+) */
  readonly snapshotId: FetchSnapshotRequestSnapshotId
  /** Position of the first requested byte in the snapshot. (v0+) */
  readonly position: number
  /** Log directory id of the fetching replica. (v1+) */
  readonly replicaDirectoryId: Uuid
}

/** Input of encode for FetchSnapshotRequestPartition. */
export interface FetchSnapshotRequestPartitionInput {
  readonly partition: number
  readonly currentLeaderEpoch: number
  readonly snapshotId: FetchSnapshotRequestSnapshotIdInput
  readonly position: number
  readonly replicaDirectoryId?: Uuid | undefined
}

/** The requested snapshot. */
export interface FetchSnapshotRequestSnapshotId {
  /** End offset of the snapshot. (v0+) */
  readonly endOffset: number
  /** Leader epoch of this offset. (v0+) */
  readonly epoch: number
}

/** Input of encode for FetchSnapshotRequestSnapshotId. */
export interface FetchSnapshotRequestSnapshotIdInput {
  readonly endOffset: number
  readonly epoch: number
}

function encodeFetchSnapshotRequestSnapshotId(writer: Writer, message: FetchSnapshotRequestSnapshotIdInput, _version: number): void {
  const endOffset = message.endOffset
  writer.clampedInt64(endOffset)
  const epoch = message.epoch
  writer.int32(epoch)
  writer.unsignedVarint(0)
}

function decodeFetchSnapshotRequestSnapshotId(reader: Reader, _version: number): FetchSnapshotRequestSnapshotId {
  const endOffset = reader.clampedInt64()
  const epoch = reader.int32()
  reader.skipTaggedFields()
  return { endOffset, epoch }
}

function encodeFetchSnapshotRequestPartition(writer: Writer, message: FetchSnapshotRequestPartitionInput, version: number): void {
  const partition = message.partition
  writer.int32(partition)
  const currentLeaderEpoch = message.currentLeaderEpoch
  writer.int32(currentLeaderEpoch)
  const snapshotId = message.snapshotId
  encodeFetchSnapshotRequestSnapshotId(writer, snapshotId, version)
  const position = message.position
  writer.clampedInt64(position)
  const replicaDirectoryId: Uuid = message.replicaDirectoryId ?? ZERO_UUID
  const replicaDirectoryIdIsSet = version === 1 && replicaDirectoryId !== ZERO_UUID
  writer.unsignedVarint((replicaDirectoryIdIsSet ? 1 : 0))
  if (replicaDirectoryIdIsSet) {
    writer.taggedField(0, (inner) => {
      inner.uuid(replicaDirectoryId)
    })
  }
}

function decodeFetchSnapshotRequestPartition(reader: Reader, version: number): FetchSnapshotRequestPartition {
  const partition = reader.int32()
  const currentLeaderEpoch = reader.int32()
  const snapshotId = decodeFetchSnapshotRequestSnapshotId(reader, version)
  const position = reader.clampedInt64()
  let replicaDirectoryId: Uuid = ZERO_UUID
  for (let rest = reader.taggedFieldCount(); rest > 0; rest--) {
    const tag = reader.unsignedVarint()
    const end = reader.taggedFieldEnd()
    if (tag === 0 && version === 1) {
      replicaDirectoryId = reader.uuid()
      reader.expectOffset(end)
    } else reader.offset = end
  }
  return { partition, currentLeaderEpoch, snapshotId, position, replicaDirectoryId }
}

function encodeFetchSnapshotRequestTopic(writer: Writer, message: FetchSnapshotRequestTopicInput, version: number): void {
  const name = message.name
  writer.compactString(name)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) encodeFetchSnapshotRequestPartition(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeFetchSnapshotRequestTopic(reader: Reader, version: number): FetchSnapshotRequestTopic {
  const name = reader.compactString()
  let partitions: readonly FetchSnapshotRequestPartition[]
  {
    const count = reader.compactArrayLength(30)
    const items: FetchSnapshotRequestPartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeFetchSnapshotRequestPartition(reader, version))
    partitions = items
  }
  reader.skipTaggedFields()
  return { name, partitions }
}

function encodeFetchSnapshotRequest(writer: Writer, message: FetchSnapshotRequestInput, version: number): void {
  const replicaId: number = message.replicaId ?? -1
  writer.int32(replicaId)
  const maxBytes: number = message.maxBytes ?? 2147483647
  writer.int32(maxBytes)
  const topics = message.topics
  writer.compactArrayLength(topics.length)
  for (const item of topics) encodeFetchSnapshotRequestTopic(writer, item, version)
  const clusterId: string | null = message.clusterId === undefined ? null : message.clusterId
  const clusterIdIsSet = clusterId !== null
  writer.unsignedVarint((clusterIdIsSet ? 1 : 0))
  if (clusterIdIsSet) {
    writer.taggedField(0, (inner) => {
      inner.compactNullableString(clusterId)
    })
  }
}

function decodeFetchSnapshotRequest(reader: Reader, version: number): FetchSnapshotRequest {
  const replicaId = reader.int32()
  const maxBytes = reader.int32()
  let topics: readonly FetchSnapshotRequestTopic[]
  {
    const count = reader.compactArrayLength(3)
    const items: FetchSnapshotRequestTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeFetchSnapshotRequestTopic(reader, version))
    topics = items
  }
  let clusterId: string | null = null
  for (let rest = reader.taggedFieldCount(); rest > 0; rest--) {
    const tag = reader.unsignedVarint()
    const end = reader.taggedFieldEnd()
    if (tag === 0) {
      clusterId = reader.compactNullableString()
      reader.expectOffset(end)
    } else reader.offset = end
  }
  return { replicaId, maxBytes, topics, clusterId }
}

/** The response to FetchSnapshot. */
export interface FetchSnapshotResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** The snapshots of each topic. (v0+) */
  readonly topics: readonly FetchSnapshotResponseTopic[]
  /** Addresses of the leaders in this response. (v1+) */
  readonly nodeEndpoints: readonly FetchSnapshotResponseNodeEndpoint[]
}

/** Input of encode for FetchSnapshotResponse. */
export interface FetchSnapshotResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly errorCode: number
  readonly topics: readonly FetchSnapshotResponseTopicInput[]
  readonly nodeEndpoints?: readonly FetchSnapshotResponseNodeEndpointInput[] | undefined
}

/** The snapshots of each topic. */
export interface FetchSnapshotResponseTopic {
  /** The topic name. (v0+) */
  readonly name: string
  /** The partitions. (v0+) */
  readonly partitions: readonly FetchSnapshotResponsePartition[]
}

/** Input of encode for FetchSnapshotResponseTopic. */
export interface FetchSnapshotResponseTopicInput {
  readonly name: string
  readonly partitions: readonly FetchSnapshotResponsePartitionInput[]
}

/** The partitions. */
export interface FetchSnapshotResponsePartition {
  /** The partition index. (v0+) */
  readonly index: number
  /** Error code for the partition; 0 means success. (v0+) */
  readonly errorCode: number
  /** The requested snapshot. (v0+) */
  readonly snapshotId: FetchSnapshotResponseSnapshotId
  /** Size of the snapshot, in bytes. (v0+) */
  readonly size: number
  /** Position of the first returned byte in the snapshot. (v0+) */
  readonly position: number
  /** Part of the snapshot. It can start and end in the middle of a batch. (v0+) */
  readonly unalignedRecords: Buffer
  /** The current leader. (v0+) */
  readonly currentLeader: FetchSnapshotResponseCurrentLeader
}

/** Input of encode for FetchSnapshotResponsePartition. */
export interface FetchSnapshotResponsePartitionInput {
  readonly index: number
  readonly errorCode: number
  readonly snapshotId: FetchSnapshotResponseSnapshotIdInput
  readonly size: number
  readonly position: number
  readonly unalignedRecords: RecordsInput
  readonly currentLeader?: FetchSnapshotResponseCurrentLeaderInput | undefined
}

/** The requested snapshot. */
export interface FetchSnapshotResponseSnapshotId {
  /** End offset of the snapshot. (v0+) */
  readonly endOffset: number
  /** Leader epoch of this offset. (v0+) */
  readonly epoch: number
}

/** Input of encode for FetchSnapshotResponseSnapshotId. */
export interface FetchSnapshotResponseSnapshotIdInput {
  readonly endOffset: number
  readonly epoch: number
}

/** The current leader. */
export interface FetchSnapshotResponseCurrentLeader {
  /** Node id of the leader, or -1 if it is unknown. (v0+) */
  readonly leaderId: number
  /** The leader epoch. (v0+) */
  readonly leaderEpoch: number
}

/** Input of encode for FetchSnapshotResponseCurrentLeader. */
export interface FetchSnapshotResponseCurrentLeaderInput {
  readonly leaderId?: number | undefined
  readonly leaderEpoch?: number | undefined
}

/** Addresses of the leaders in this response. */
export interface FetchSnapshotResponseNodeEndpoint {
  /** The node id. (v1+) */
  readonly nodeId: number
  /** The host name. (v1+) */
  readonly host: string
  /** The port. (v1+) */
  readonly port: number
}

/** Input of encode for FetchSnapshotResponseNodeEndpoint. */
export interface FetchSnapshotResponseNodeEndpointInput {
  readonly nodeId: number
  readonly host: string
  readonly port: number
}

function encodeFetchSnapshotResponseNodeEndpoint(writer: Writer, message: FetchSnapshotResponseNodeEndpointInput, _version: number): void {
  const nodeId = message.nodeId
  writer.int32(nodeId)
  const host = message.host
  writer.compactString(host)
  const port = message.port
  writer.uint16(port)
  writer.unsignedVarint(0)
}

function decodeFetchSnapshotResponseNodeEndpoint(reader: Reader, _version: number): FetchSnapshotResponseNodeEndpoint {
  const nodeId = reader.int32()
  const host = reader.compactString()
  const port = reader.uint16()
  reader.skipTaggedFields()
  return { nodeId, host, port }
}

function encodeFetchSnapshotResponseCurrentLeader(writer: Writer, message: FetchSnapshotResponseCurrentLeaderInput, _version: number): void {
  const leaderId: number = message.leaderId ?? -1
  writer.int32(leaderId)
  const leaderEpoch: number = message.leaderEpoch ?? -1
  writer.int32(leaderEpoch)
  writer.unsignedVarint(0)
}

function decodeFetchSnapshotResponseCurrentLeader(reader: Reader, _version: number): FetchSnapshotResponseCurrentLeader {
  const leaderId = reader.int32()
  const leaderEpoch = reader.int32()
  reader.skipTaggedFields()
  return { leaderId, leaderEpoch }
}

const defaultFetchSnapshotResponseCurrentLeader: FetchSnapshotResponseCurrentLeader = {
  leaderId: -1,
  leaderEpoch: -1,
}

function isDefaultFetchSnapshotResponseCurrentLeader(message: FetchSnapshotResponseCurrentLeaderInput): boolean {
  return (message.leaderId === undefined || !(message.leaderId !== -1)) && (message.leaderEpoch === undefined || !(message.leaderEpoch !== -1))
}

function encodeFetchSnapshotResponseSnapshotId(writer: Writer, message: FetchSnapshotResponseSnapshotIdInput, _version: number): void {
  const endOffset = message.endOffset
  writer.clampedInt64(endOffset)
  const epoch = message.epoch
  writer.int32(epoch)
  writer.unsignedVarint(0)
}

function decodeFetchSnapshotResponseSnapshotId(reader: Reader, _version: number): FetchSnapshotResponseSnapshotId {
  const endOffset = reader.clampedInt64()
  const epoch = reader.int32()
  reader.skipTaggedFields()
  return { endOffset, epoch }
}

function encodeFetchSnapshotResponsePartition(writer: Writer, message: FetchSnapshotResponsePartitionInput, version: number): void {
  const indexField = message.index
  writer.int32(indexField)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const snapshotId = message.snapshotId
  encodeFetchSnapshotResponseSnapshotId(writer, snapshotId, version)
  const size = message.size
  writer.clampedInt64(size)
  const position = message.position
  writer.clampedInt64(position)
  const unalignedRecords = message.unalignedRecords
  writer.compactRecords(unalignedRecords)
  const currentLeader: FetchSnapshotResponseCurrentLeaderInput = message.currentLeader ?? defaultFetchSnapshotResponseCurrentLeader
  const currentLeaderIsSet = !isDefaultFetchSnapshotResponseCurrentLeader(currentLeader)
  writer.unsignedVarint((currentLeaderIsSet ? 1 : 0))
  if (currentLeaderIsSet) {
    writer.taggedField(0, (inner) => {
      encodeFetchSnapshotResponseCurrentLeader(inner, currentLeader, version)
    })
  }
}

function decodeFetchSnapshotResponsePartition(reader: Reader, version: number): FetchSnapshotResponsePartition {
  const indexField = reader.int32()
  const errorCode = reader.int16()
  const snapshotId = decodeFetchSnapshotResponseSnapshotId(reader, version)
  const size = reader.clampedInt64()
  const position = reader.clampedInt64()
  const unalignedRecords = reader.compactRecords()
  let currentLeader: FetchSnapshotResponseCurrentLeader = defaultFetchSnapshotResponseCurrentLeader
  for (let rest = reader.taggedFieldCount(); rest > 0; rest--) {
    const tag = reader.unsignedVarint()
    const end = reader.taggedFieldEnd()
    if (tag === 0) {
      currentLeader = decodeFetchSnapshotResponseCurrentLeader(reader, version)
      reader.expectOffset(end)
    } else reader.offset = end
  }
  return { index: indexField, errorCode, snapshotId, size, position, unalignedRecords, currentLeader }
}

function encodeFetchSnapshotResponseTopic(writer: Writer, message: FetchSnapshotResponseTopicInput, version: number): void {
  const name = message.name
  writer.compactString(name)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) encodeFetchSnapshotResponsePartition(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeFetchSnapshotResponseTopic(reader: Reader, version: number): FetchSnapshotResponseTopic {
  const name = reader.compactString()
  let partitions: readonly FetchSnapshotResponsePartition[]
  {
    const count = reader.compactArrayLength(37)
    const items: FetchSnapshotResponsePartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeFetchSnapshotResponsePartition(reader, version))
    partitions = items
  }
  reader.skipTaggedFields()
  return { name, partitions }
}

function encodeFetchSnapshotResponse(writer: Writer, message: FetchSnapshotResponseInput, version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const topics = message.topics
  writer.compactArrayLength(topics.length)
  for (const item of topics) encodeFetchSnapshotResponseTopic(writer, item, version)
  const nodeEndpoints: readonly FetchSnapshotResponseNodeEndpointInput[] = message.nodeEndpoints ?? []
  const nodeEndpointsIsSet = version === 1 && nodeEndpoints.length > 0
  writer.unsignedVarint((nodeEndpointsIsSet ? 1 : 0))
  if (nodeEndpointsIsSet) {
    writer.taggedField(0, (inner) => {
      inner.compactArrayLength(nodeEndpoints.length)
      for (const item of nodeEndpoints) encodeFetchSnapshotResponseNodeEndpoint(inner, item, version)
    })
  }
}

function decodeFetchSnapshotResponse(reader: Reader, version: number): FetchSnapshotResponse {
  const throttleTimeMs = reader.int32()
  const errorCode = reader.int16()
  let topics: readonly FetchSnapshotResponseTopic[]
  {
    const count = reader.compactArrayLength(3)
    const items: FetchSnapshotResponseTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeFetchSnapshotResponseTopic(reader, version))
    topics = items
  }
  let nodeEndpoints: readonly FetchSnapshotResponseNodeEndpoint[] = []
  for (let rest = reader.taggedFieldCount(); rest > 0; rest--) {
    const tag = reader.unsignedVarint()
    const end = reader.taggedFieldEnd()
    if (tag === 0 && version === 1) {
      const count = reader.compactArrayLength(8)
      const items: FetchSnapshotResponseNodeEndpoint[] = []
      for (let index = 0; index < count; index++) items.push(decodeFetchSnapshotResponseNodeEndpoint(reader, version))
      nodeEndpoints = items
      reader.expectOffset(end)
    } else reader.offset = end
  }
  return { throttleTimeMs, errorCode, topics, nodeEndpoints }
}
