// Generated from broker/protocol/schema/88-streams-group-heartbeat.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { Int64 } from '../values/int64.ts'
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Joins or leaves a Streams group, or keeps a member of the group alive (KIP-1071). */
export const streamsGroupHeartbeat: ApiCodec<StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatRequestInput, StreamsGroupHeartbeatResponse, StreamsGroupHeartbeatResponseInput> = {
  key: 88,
  name: 'StreamsGroupHeartbeat',
  minVersion: 0,
  maxVersion: 1,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('StreamsGroupHeartbeatRequest', version, { min: 0, max: 1 })
      encodeStreamsGroupHeartbeatRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('StreamsGroupHeartbeatRequest', version, { min: 0, max: 1 })
      return decodeStreamsGroupHeartbeatRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('StreamsGroupHeartbeatResponse', version, { min: 0, max: 1 })
      encodeStreamsGroupHeartbeatResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('StreamsGroupHeartbeatResponse', version, { min: 0, max: 1 })
      return decodeStreamsGroupHeartbeatResponse(reader, version)
    },
  },
}

/** Joins or leaves a Streams group, or keeps a member of the group alive (KIP-1071). */
export interface StreamsGroupHeartbeatRequest {
  /** The group id. (v0+) */
  readonly groupId: string
  /** The member id, which the client generates. (v0+) */
  readonly memberId: string
  /** The member epoch: 0 to join, -1 to leave, -2 if a static member leaves temporarily. (v0+) */
  readonly memberEpoch: number
  /** The last endpoint information epoch that the member has received. (v0+) */
  readonly endpointInformationEpoch: number
  /** The static member id, or null if it has not changed. (v0+) */
  readonly instanceId: string | null
  /** Rack of the member, or null if it has not changed. (v0+) */
  readonly rackId: string | null
  /** Maximum time for the member to revoke tasks, in ms, or -1 if this timeout has not changed. (v0+) */
  readonly rebalanceTimeoutMs: number
  /** The topology of the application, or null. Members send the topology when they join. (v0+) */
  readonly topology: StreamsGroupHeartbeatRequestTopology | null
  /** The member's active tasks, or null if they have not changed. (v0+) */
  readonly activeTasks: readonly StreamsGroupHeartbeatRequestTaskIds[] | null
  /** The member's standby tasks, or null if they have not changed. (v0+) */
  readonly standbyTasks: readonly StreamsGroupHeartbeatRequestTaskIds[] | null
  /** The member's warm-up tasks, or null if they have not changed. (v0+) */
  readonly warmupTasks: readonly StreamsGroupHeartbeatRequestTaskIds[] | null
  /** Id of the process, or null if the id has not changed. One process can contain several members. (v0+) */
  readonly processId: string | null
  /** The member's address for interactive queries, or null if it has not changed. (v0+) */
  readonly userEndpoint: StreamsGroupHeartbeatRequestUserEndpoint | null
  /** Client tags, which control the placement of standby tasks. Null if they have not changed. (v0+) */
  readonly clientTags: readonly StreamsGroupHeartbeatRequestKeyValue[] | null
  /** Changelog offsets of the tasks, or null if they have not changed. (v0+) */
  readonly taskOffsets: readonly StreamsGroupHeartbeatRequestTaskOffset[] | null
  /** Changelog end offsets of the tasks, or null if they have not changed. (v0+) */
  readonly taskEndOffsets: readonly StreamsGroupHeartbeatRequestTaskOffset[] | null
  /** Whether all members of the group should shut down. (v0+) */
  readonly shutdownApplication: boolean
}

/** Input of encode for StreamsGroupHeartbeatRequest. */
export interface StreamsGroupHeartbeatRequestInput {
  readonly groupId: string
  readonly memberId: string
  readonly memberEpoch: number
  readonly endpointInformationEpoch: number
  readonly instanceId?: string | null | undefined
  readonly rackId?: string | null | undefined
  readonly rebalanceTimeoutMs?: number | undefined
  readonly topology?: StreamsGroupHeartbeatRequestTopologyInput | null | undefined
  readonly activeTasks?: readonly StreamsGroupHeartbeatRequestTaskIdsInput[] | null | undefined
  readonly standbyTasks?: readonly StreamsGroupHeartbeatRequestTaskIdsInput[] | null | undefined
  readonly warmupTasks?: readonly StreamsGroupHeartbeatRequestTaskIdsInput[] | null | undefined
  readonly processId?: string | null | undefined
  readonly userEndpoint?: StreamsGroupHeartbeatRequestUserEndpointInput | null | undefined
  readonly clientTags?: readonly StreamsGroupHeartbeatRequestKeyValueInput[] | null | undefined
  readonly taskOffsets?: readonly StreamsGroupHeartbeatRequestTaskOffsetInput[] | null | undefined
  readonly taskEndOffsets?: readonly StreamsGroupHeartbeatRequestTaskOffsetInput[] | null | undefined
  readonly shutdownApplication?: boolean | undefined
}

/** The topology of the application, or null. Members send the topology when they join. */
export interface StreamsGroupHeartbeatRequestTopology {
  /** The topology epoch. (v0+) */
  readonly epoch: number
  /** The subtopologies. (v0+) */
  readonly subtopologies: readonly StreamsGroupHeartbeatRequestSubtopology[]
}

/** Input of encode for StreamsGroupHeartbeatRequestTopology. */
export interface StreamsGroupHeartbeatRequestTopologyInput {
  readonly epoch: number
  readonly subtopologies: readonly StreamsGroupHeartbeatRequestSubtopologyInput[]
}

/** The subtopologies. */
export interface StreamsGroupHeartbeatRequestSubtopology {
  /** The subtopology id. (v0+) */
  readonly subtopologyId: string
  /** Names of the source topics. (v0+) */
  readonly sourceTopics: readonly string[]
  /** Regular expressions for source topics. (v0+) */
  readonly sourceTopicRegex: readonly string[]
  /** Changelog topics of the state stores. (v0+) */
  readonly stateChangelogTopics: readonly StreamsGroupHeartbeatRequestTopicInfo[]
  /** Names of the repartition topics that the subtopology writes to. (v0+) */
  readonly repartitionSinkTopics: readonly string[]
  /** Repartition topics that the subtopology reads. (v0+) */
  readonly repartitionSourceTopics: readonly StreamsGroupHeartbeatRequestTopicInfo[]
  /** Groups of topics that must have the same number of partitions. (v0+) */
  readonly copartitionGroups: readonly StreamsGroupHeartbeatRequestCopartitionGroup[]
}

/** Input of encode for StreamsGroupHeartbeatRequestSubtopology. */
export interface StreamsGroupHeartbeatRequestSubtopologyInput {
  readonly subtopologyId: string
  readonly sourceTopics: readonly string[]
  readonly sourceTopicRegex: readonly string[]
  readonly stateChangelogTopics: readonly StreamsGroupHeartbeatRequestTopicInfoInput[]
  readonly repartitionSinkTopics: readonly string[]
  readonly repartitionSourceTopics: readonly StreamsGroupHeartbeatRequestTopicInfoInput[]
  readonly copartitionGroups: readonly StreamsGroupHeartbeatRequestCopartitionGroupInput[]
}

/** Changelog topics of the state stores. */
export interface StreamsGroupHeartbeatRequestTopicInfo {
  /** The topic name. (v0+) */
  readonly name: string
  /** Number of partitions, or 0 if the coordinator chooses the number. (v0+) */
  readonly partitions: number
  /** Replication factor, or 0 for the broker's default. (v0+) */
  readonly replicationFactor: number
  /** Configs of the topic. (v0+) */
  readonly topicConfigs: readonly StreamsGroupHeartbeatRequestKeyValue[]
}

/** Input of encode for StreamsGroupHeartbeatRequestTopicInfo. */
export interface StreamsGroupHeartbeatRequestTopicInfoInput {
  readonly name: string
  readonly partitions: number
  readonly replicationFactor: number
  readonly topicConfigs: readonly StreamsGroupHeartbeatRequestKeyValueInput[]
}

/** Configs of the topic. */
export interface StreamsGroupHeartbeatRequestKeyValue {
  /** The key. (v0+) */
  readonly key: string
  /** The value. (v0+) */
  readonly value: string
}

/** Input of encode for StreamsGroupHeartbeatRequestKeyValue. */
export interface StreamsGroupHeartbeatRequestKeyValueInput {
  readonly key: string
  readonly value: string
}

/** Groups of topics that must have the same number of partitions. */
export interface StreamsGroupHeartbeatRequestCopartitionGroup {
  /** Indexes in the list of source topics. (v0+) */
  readonly sourceTopics: readonly number[]
  /** Indexes in the list of regular expressions. (v0+) */
  readonly sourceTopicRegex: readonly number[]
  /** Indexes in the list of repartition source topics. (v0+) */
  readonly repartitionSourceTopics: readonly number[]
}

/** Input of encode for StreamsGroupHeartbeatRequestCopartitionGroup. */
export interface StreamsGroupHeartbeatRequestCopartitionGroupInput {
  readonly sourceTopics: readonly number[]
  readonly sourceTopicRegex: readonly number[]
  readonly repartitionSourceTopics: readonly number[]
}

/** The member's active tasks, or null if they have not changed. */
export interface StreamsGroupHeartbeatRequestTaskIds {
  /** The subtopology id. (v0+) */
  readonly subtopologyId: string
  /** Partitions of the source topics. (v0+) */
  readonly partitions: readonly number[]
}

/** Input of encode for StreamsGroupHeartbeatRequestTaskIds. */
export interface StreamsGroupHeartbeatRequestTaskIdsInput {
  readonly subtopologyId: string
  readonly partitions: readonly number[]
}

/** The member's address for interactive queries, or null if it has not changed. */
export interface StreamsGroupHeartbeatRequestUserEndpoint {
  /** The host. (v0+) */
  readonly host: string
  /** The port. (v0+) */
  readonly port: number
}

/** Input of encode for StreamsGroupHeartbeatRequestUserEndpoint. */
export interface StreamsGroupHeartbeatRequestUserEndpointInput {
  readonly host: string
  readonly port: number
}

/** Changelog offsets of the tasks, or null if they have not changed. */
export interface StreamsGroupHeartbeatRequestTaskOffset {
  /** The subtopology id. (v0+) */
  readonly subtopologyId: string
  /** The partition index. (v0+) */
  readonly partition: number
  /** Sum of the changelog offsets. (v0+) */
  readonly offset: Int64
}

/** Input of encode for StreamsGroupHeartbeatRequestTaskOffset. */
export interface StreamsGroupHeartbeatRequestTaskOffsetInput {
  readonly subtopologyId: string
  readonly partition: number
  readonly offset: Int64
}

function encodeStreamsGroupHeartbeatRequestTaskOffset(writer: Writer, message: StreamsGroupHeartbeatRequestTaskOffsetInput, _version: number): void {
  const subtopologyId = message.subtopologyId
  writer.compactString(subtopologyId)
  const partition = message.partition
  writer.int32(partition)
  const offset = message.offset
  writer.int64(offset)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupHeartbeatRequestTaskOffset(reader: Reader, _version: number): StreamsGroupHeartbeatRequestTaskOffset {
  const subtopologyId = reader.compactString()
  const partition = reader.int32()
  const offset = reader.int64()
  reader.skipTaggedFields()
  return { subtopologyId, partition, offset }
}

function encodeStreamsGroupHeartbeatRequestUserEndpoint(writer: Writer, message: StreamsGroupHeartbeatRequestUserEndpointInput, _version: number): void {
  const host = message.host
  writer.compactString(host)
  const port = message.port
  writer.uint16(port)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupHeartbeatRequestUserEndpoint(reader: Reader, _version: number): StreamsGroupHeartbeatRequestUserEndpoint {
  const host = reader.compactString()
  const port = reader.uint16()
  reader.skipTaggedFields()
  return { host, port }
}

function encodeStreamsGroupHeartbeatRequestTaskIds(writer: Writer, message: StreamsGroupHeartbeatRequestTaskIdsInput, _version: number): void {
  const subtopologyId = message.subtopologyId
  writer.compactString(subtopologyId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) writer.int32(item)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupHeartbeatRequestTaskIds(reader: Reader, _version: number): StreamsGroupHeartbeatRequestTaskIds {
  const subtopologyId = reader.compactString()
  let partitions: readonly number[]
  {
    const count = reader.compactArrayLength(4)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int32())
    partitions = items
  }
  reader.skipTaggedFields()
  return { subtopologyId, partitions }
}

function encodeStreamsGroupHeartbeatRequestCopartitionGroup(writer: Writer, message: StreamsGroupHeartbeatRequestCopartitionGroupInput, _version: number): void {
  const sourceTopics = message.sourceTopics
  writer.compactArrayLength(sourceTopics.length)
  for (const item of sourceTopics) writer.int16(item)
  const sourceTopicRegex = message.sourceTopicRegex
  writer.compactArrayLength(sourceTopicRegex.length)
  for (const item of sourceTopicRegex) writer.int16(item)
  const repartitionSourceTopics = message.repartitionSourceTopics
  writer.compactArrayLength(repartitionSourceTopics.length)
  for (const item of repartitionSourceTopics) writer.int16(item)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupHeartbeatRequestCopartitionGroup(reader: Reader, _version: number): StreamsGroupHeartbeatRequestCopartitionGroup {
  let sourceTopics: readonly number[]
  {
    const count = reader.compactArrayLength(2)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int16())
    sourceTopics = items
  }
  let sourceTopicRegex: readonly number[]
  {
    const count = reader.compactArrayLength(2)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int16())
    sourceTopicRegex = items
  }
  let repartitionSourceTopics: readonly number[]
  {
    const count = reader.compactArrayLength(2)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int16())
    repartitionSourceTopics = items
  }
  reader.skipTaggedFields()
  return { sourceTopics, sourceTopicRegex, repartitionSourceTopics }
}

function encodeStreamsGroupHeartbeatRequestKeyValue(writer: Writer, message: StreamsGroupHeartbeatRequestKeyValueInput, _version: number): void {
  const key = message.key
  writer.compactString(key)
  const value = message.value
  writer.compactString(value)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupHeartbeatRequestKeyValue(reader: Reader, _version: number): StreamsGroupHeartbeatRequestKeyValue {
  const key = reader.compactString()
  const value = reader.compactString()
  reader.skipTaggedFields()
  return { key, value }
}

function encodeStreamsGroupHeartbeatRequestTopicInfo(writer: Writer, message: StreamsGroupHeartbeatRequestTopicInfoInput, version: number): void {
  const name = message.name
  writer.compactString(name)
  const partitions = message.partitions
  writer.int32(partitions)
  const replicationFactor = message.replicationFactor
  writer.int16(replicationFactor)
  const topicConfigs = message.topicConfigs
  writer.compactArrayLength(topicConfigs.length)
  for (const item of topicConfigs) encodeStreamsGroupHeartbeatRequestKeyValue(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupHeartbeatRequestTopicInfo(reader: Reader, version: number): StreamsGroupHeartbeatRequestTopicInfo {
  const name = reader.compactString()
  const partitions = reader.int32()
  const replicationFactor = reader.int16()
  let topicConfigs: readonly StreamsGroupHeartbeatRequestKeyValue[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupHeartbeatRequestKeyValue[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatRequestKeyValue(reader, version))
    topicConfigs = items
  }
  reader.skipTaggedFields()
  return { name, partitions, replicationFactor, topicConfigs }
}

function encodeStreamsGroupHeartbeatRequestSubtopology(writer: Writer, message: StreamsGroupHeartbeatRequestSubtopologyInput, version: number): void {
  const subtopologyId = message.subtopologyId
  writer.compactString(subtopologyId)
  const sourceTopics = message.sourceTopics
  writer.compactArrayLength(sourceTopics.length)
  for (const item of sourceTopics) writer.compactString(item)
  const sourceTopicRegex = message.sourceTopicRegex
  writer.compactArrayLength(sourceTopicRegex.length)
  for (const item of sourceTopicRegex) writer.compactString(item)
  const stateChangelogTopics = message.stateChangelogTopics
  writer.compactArrayLength(stateChangelogTopics.length)
  for (const item of stateChangelogTopics) encodeStreamsGroupHeartbeatRequestTopicInfo(writer, item, version)
  const repartitionSinkTopics = message.repartitionSinkTopics
  writer.compactArrayLength(repartitionSinkTopics.length)
  for (const item of repartitionSinkTopics) writer.compactString(item)
  const repartitionSourceTopics = message.repartitionSourceTopics
  writer.compactArrayLength(repartitionSourceTopics.length)
  for (const item of repartitionSourceTopics) encodeStreamsGroupHeartbeatRequestTopicInfo(writer, item, version)
  const copartitionGroups = message.copartitionGroups
  writer.compactArrayLength(copartitionGroups.length)
  for (const item of copartitionGroups) encodeStreamsGroupHeartbeatRequestCopartitionGroup(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupHeartbeatRequestSubtopology(reader: Reader, version: number): StreamsGroupHeartbeatRequestSubtopology {
  const subtopologyId = reader.compactString()
  let sourceTopics: readonly string[]
  {
    const count = reader.compactArrayLength(1)
    const items: string[] = []
    for (let index = 0; index < count; index++) items.push(reader.compactString())
    sourceTopics = items
  }
  let sourceTopicRegex: readonly string[]
  {
    const count = reader.compactArrayLength(1)
    const items: string[] = []
    for (let index = 0; index < count; index++) items.push(reader.compactString())
    sourceTopicRegex = items
  }
  let stateChangelogTopics: readonly StreamsGroupHeartbeatRequestTopicInfo[]
  {
    const count = reader.compactArrayLength(9)
    const items: StreamsGroupHeartbeatRequestTopicInfo[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatRequestTopicInfo(reader, version))
    stateChangelogTopics = items
  }
  let repartitionSinkTopics: readonly string[]
  {
    const count = reader.compactArrayLength(1)
    const items: string[] = []
    for (let index = 0; index < count; index++) items.push(reader.compactString())
    repartitionSinkTopics = items
  }
  let repartitionSourceTopics: readonly StreamsGroupHeartbeatRequestTopicInfo[]
  {
    const count = reader.compactArrayLength(9)
    const items: StreamsGroupHeartbeatRequestTopicInfo[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatRequestTopicInfo(reader, version))
    repartitionSourceTopics = items
  }
  let copartitionGroups: readonly StreamsGroupHeartbeatRequestCopartitionGroup[]
  {
    const count = reader.compactArrayLength(4)
    const items: StreamsGroupHeartbeatRequestCopartitionGroup[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatRequestCopartitionGroup(reader, version))
    copartitionGroups = items
  }
  reader.skipTaggedFields()
  return { subtopologyId, sourceTopics, sourceTopicRegex, stateChangelogTopics, repartitionSinkTopics, repartitionSourceTopics, copartitionGroups }
}

function encodeStreamsGroupHeartbeatRequestTopology(writer: Writer, message: StreamsGroupHeartbeatRequestTopologyInput, version: number): void {
  const epoch = message.epoch
  writer.int32(epoch)
  const subtopologies = message.subtopologies
  writer.compactArrayLength(subtopologies.length)
  for (const item of subtopologies) encodeStreamsGroupHeartbeatRequestSubtopology(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupHeartbeatRequestTopology(reader: Reader, version: number): StreamsGroupHeartbeatRequestTopology {
  const epoch = reader.int32()
  let subtopologies: readonly StreamsGroupHeartbeatRequestSubtopology[]
  {
    const count = reader.compactArrayLength(8)
    const items: StreamsGroupHeartbeatRequestSubtopology[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatRequestSubtopology(reader, version))
    subtopologies = items
  }
  reader.skipTaggedFields()
  return { epoch, subtopologies }
}

function encodeStreamsGroupHeartbeatRequest(writer: Writer, message: StreamsGroupHeartbeatRequestInput, version: number): void {
  const groupId = message.groupId
  writer.compactString(groupId)
  const memberId = message.memberId
  writer.compactString(memberId)
  const memberEpoch = message.memberEpoch
  writer.int32(memberEpoch)
  const endpointInformationEpoch = message.endpointInformationEpoch
  writer.int32(endpointInformationEpoch)
  const instanceId: string | null = message.instanceId === undefined ? null : message.instanceId
  writer.compactNullableString(instanceId)
  const rackId: string | null = message.rackId === undefined ? null : message.rackId
  writer.compactNullableString(rackId)
  const rebalanceTimeoutMs: number = message.rebalanceTimeoutMs ?? -1
  writer.int32(rebalanceTimeoutMs)
  const topology: StreamsGroupHeartbeatRequestTopologyInput | null = message.topology === undefined ? null : message.topology
  writer.structPresent(topology !== null)
  if (topology !== null) encodeStreamsGroupHeartbeatRequestTopology(writer, topology, version)
  const activeTasks: readonly StreamsGroupHeartbeatRequestTaskIdsInput[] | null = message.activeTasks === undefined ? null : message.activeTasks
  writer.compactArrayLength(activeTasks === null ? -1 : activeTasks.length)
  if (activeTasks !== null) for (const item of activeTasks) encodeStreamsGroupHeartbeatRequestTaskIds(writer, item, version)
  const standbyTasks: readonly StreamsGroupHeartbeatRequestTaskIdsInput[] | null = message.standbyTasks === undefined ? null : message.standbyTasks
  writer.compactArrayLength(standbyTasks === null ? -1 : standbyTasks.length)
  if (standbyTasks !== null) for (const item of standbyTasks) encodeStreamsGroupHeartbeatRequestTaskIds(writer, item, version)
  const warmupTasks: readonly StreamsGroupHeartbeatRequestTaskIdsInput[] | null = message.warmupTasks === undefined ? null : message.warmupTasks
  writer.compactArrayLength(warmupTasks === null ? -1 : warmupTasks.length)
  if (warmupTasks !== null) for (const item of warmupTasks) encodeStreamsGroupHeartbeatRequestTaskIds(writer, item, version)
  const processId: string | null = message.processId === undefined ? null : message.processId
  writer.compactNullableString(processId)
  const userEndpoint: StreamsGroupHeartbeatRequestUserEndpointInput | null = message.userEndpoint === undefined ? null : message.userEndpoint
  writer.structPresent(userEndpoint !== null)
  if (userEndpoint !== null) encodeStreamsGroupHeartbeatRequestUserEndpoint(writer, userEndpoint, version)
  const clientTags: readonly StreamsGroupHeartbeatRequestKeyValueInput[] | null = message.clientTags === undefined ? null : message.clientTags
  writer.compactArrayLength(clientTags === null ? -1 : clientTags.length)
  if (clientTags !== null) for (const item of clientTags) encodeStreamsGroupHeartbeatRequestKeyValue(writer, item, version)
  const taskOffsets: readonly StreamsGroupHeartbeatRequestTaskOffsetInput[] | null = message.taskOffsets === undefined ? null : message.taskOffsets
  writer.compactArrayLength(taskOffsets === null ? -1 : taskOffsets.length)
  if (taskOffsets !== null) for (const item of taskOffsets) encodeStreamsGroupHeartbeatRequestTaskOffset(writer, item, version)
  const taskEndOffsets: readonly StreamsGroupHeartbeatRequestTaskOffsetInput[] | null = message.taskEndOffsets === undefined ? null : message.taskEndOffsets
  writer.compactArrayLength(taskEndOffsets === null ? -1 : taskEndOffsets.length)
  if (taskEndOffsets !== null) for (const item of taskEndOffsets) encodeStreamsGroupHeartbeatRequestTaskOffset(writer, item, version)
  const shutdownApplication: boolean = message.shutdownApplication ?? false
  writer.boolean(shutdownApplication)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupHeartbeatRequest(reader: Reader, version: number): StreamsGroupHeartbeatRequest {
  const groupId = reader.compactString()
  const memberId = reader.compactString()
  const memberEpoch = reader.int32()
  const endpointInformationEpoch = reader.int32()
  const instanceId = reader.compactNullableString()
  const rackId = reader.compactNullableString()
  const rebalanceTimeoutMs = reader.int32()
  const topology = (reader.structPresent() ? decodeStreamsGroupHeartbeatRequestTopology(reader, version) : null)
  let activeTasks: readonly StreamsGroupHeartbeatRequestTaskIds[] | null
  {
    const count = reader.compactNullableArrayLength(3)
    const items: StreamsGroupHeartbeatRequestTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatRequestTaskIds(reader, version))
    activeTasks = count < 0 ? null : items
  }
  let standbyTasks: readonly StreamsGroupHeartbeatRequestTaskIds[] | null
  {
    const count = reader.compactNullableArrayLength(3)
    const items: StreamsGroupHeartbeatRequestTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatRequestTaskIds(reader, version))
    standbyTasks = count < 0 ? null : items
  }
  let warmupTasks: readonly StreamsGroupHeartbeatRequestTaskIds[] | null
  {
    const count = reader.compactNullableArrayLength(3)
    const items: StreamsGroupHeartbeatRequestTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatRequestTaskIds(reader, version))
    warmupTasks = count < 0 ? null : items
  }
  const processId = reader.compactNullableString()
  const userEndpoint = (reader.structPresent() ? decodeStreamsGroupHeartbeatRequestUserEndpoint(reader, version) : null)
  let clientTags: readonly StreamsGroupHeartbeatRequestKeyValue[] | null
  {
    const count = reader.compactNullableArrayLength(3)
    const items: StreamsGroupHeartbeatRequestKeyValue[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatRequestKeyValue(reader, version))
    clientTags = count < 0 ? null : items
  }
  let taskOffsets: readonly StreamsGroupHeartbeatRequestTaskOffset[] | null
  {
    const count = reader.compactNullableArrayLength(14)
    const items: StreamsGroupHeartbeatRequestTaskOffset[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatRequestTaskOffset(reader, version))
    taskOffsets = count < 0 ? null : items
  }
  let taskEndOffsets: readonly StreamsGroupHeartbeatRequestTaskOffset[] | null
  {
    const count = reader.compactNullableArrayLength(14)
    const items: StreamsGroupHeartbeatRequestTaskOffset[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatRequestTaskOffset(reader, version))
    taskEndOffsets = count < 0 ? null : items
  }
  const shutdownApplication = reader.boolean()
  reader.skipTaggedFields()
  return { groupId, memberId, memberEpoch, endpointInformationEpoch, instanceId, rackId, rebalanceTimeoutMs, topology, activeTasks, standbyTasks, warmupTasks, processId, userEndpoint, clientTags, taskOffsets, taskEndOffsets, shutdownApplication }
}

/** The response to StreamsGroupHeartbeat. */
export interface StreamsGroupHeartbeatResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** The error message, or null. (v0+) */
  readonly errorMessage: string | null
  /** The member id. (v0+) */
  readonly memberId: string
  /** The member epoch. (v0+) */
  readonly memberEpoch: number
  /** Interval between heartbeats, in ms. (v0+) */
  readonly heartbeatIntervalMs: number
  /** The acceptable recovery lag in 32 bits. (v0) */
  readonly acceptableRecoveryLagLegacy: number
  /** Interval between reports of task offsets, in ms. (v0+) */
  readonly taskOffsetIntervalMs: number
  /** A warm-up task has caught up when its lag is at most this number of records. (v1+) */
  readonly acceptableRecoveryLag: Int64
  /** Conditions that affect the group, such as missing source topics, or null if they have not changed. (v0+) */
  readonly status: readonly StreamsGroupHeartbeatResponseStatus[] | null
  /** The active tasks that the member must run, or null if they have not changed. (v0+) */
  readonly activeTasks: readonly StreamsGroupHeartbeatResponseTaskIds[] | null
  /** The standby tasks that the member must run, or null if they have not changed. (v0+) */
  readonly standbyTasks: readonly StreamsGroupHeartbeatResponseTaskIds[] | null
  /** The warm-up tasks that the member must run, or null if they have not changed. (v0+) */
  readonly warmupTasks: readonly StreamsGroupHeartbeatResponseTaskIds[] | null
  /** Whether the member should send the description of its topology. (v1+) */
  readonly topologyDescriptionRequired: boolean
  /** The endpoint information epoch, which increases when the endpoints change. (v0+) */
  readonly endpointInformationEpoch: number
  /** The partitions that can be queried at each endpoint, or null if they have not changed. (v0+) */
  readonly partitionsByUserEndpoint: readonly StreamsGroupHeartbeatResponseEndpointToPartitions[] | null
}

/** Input of encode for StreamsGroupHeartbeatResponse. */
export interface StreamsGroupHeartbeatResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
  readonly memberId: string
  readonly memberEpoch: number
  readonly heartbeatIntervalMs: number
  readonly acceptableRecoveryLagLegacy?: number | undefined
  readonly taskOffsetIntervalMs: number
  readonly acceptableRecoveryLag?: Int64 | undefined
  readonly status?: readonly StreamsGroupHeartbeatResponseStatusInput[] | null | undefined
  readonly activeTasks?: readonly StreamsGroupHeartbeatResponseTaskIdsInput[] | null | undefined
  readonly standbyTasks?: readonly StreamsGroupHeartbeatResponseTaskIdsInput[] | null | undefined
  readonly warmupTasks?: readonly StreamsGroupHeartbeatResponseTaskIdsInput[] | null | undefined
  readonly topologyDescriptionRequired?: boolean | undefined
  readonly endpointInformationEpoch: number
  readonly partitionsByUserEndpoint?: readonly StreamsGroupHeartbeatResponseEndpointToPartitionsInput[] | null | undefined
}

/** Conditions that affect the group, such as missing source topics, or null if they have not changed. */
export interface StreamsGroupHeartbeatResponseStatus {
  /** The status code. (v0+) */
  readonly statusCode: number
  /** Description of the status. (v0+) */
  readonly statusDetail: string
}

/** Input of encode for StreamsGroupHeartbeatResponseStatus. */
export interface StreamsGroupHeartbeatResponseStatusInput {
  readonly statusCode: number
  readonly statusDetail: string
}

/** The active tasks that the member must run, or null if they have not changed. */
export interface StreamsGroupHeartbeatResponseTaskIds {
  /** The subtopology id. (v0+) */
  readonly subtopologyId: string
  /** Partitions of the source topics. (v0+) */
  readonly partitions: readonly number[]
}

/** Input of encode for StreamsGroupHeartbeatResponseTaskIds. */
export interface StreamsGroupHeartbeatResponseTaskIdsInput {
  readonly subtopologyId: string
  readonly partitions: readonly number[]
}

/** The partitions that can be queried at each endpoint, or null if they have not changed. */
export interface StreamsGroupHeartbeatResponseEndpointToPartitions {
  /** Address of the member. (v0+) */
  readonly userEndpoint: StreamsGroupHeartbeatResponseUserEndpoint
  /** The partitions that are processed by the tasks at this endpoint. (v0+) */
  readonly activePartitions: readonly StreamsGroupHeartbeatResponseTopicPartition[]
  /** The partitions that are processed by the tasks at this endpoint. (v0+) */
  readonly standbyPartitions: readonly StreamsGroupHeartbeatResponseTopicPartition[]
}

/** Input of encode for StreamsGroupHeartbeatResponseEndpointToPartitions. */
export interface StreamsGroupHeartbeatResponseEndpointToPartitionsInput {
  readonly userEndpoint: StreamsGroupHeartbeatResponseUserEndpointInput
  readonly activePartitions: readonly StreamsGroupHeartbeatResponseTopicPartitionInput[]
  readonly standbyPartitions: readonly StreamsGroupHeartbeatResponseTopicPartitionInput[]
}

/** Address of the member. */
export interface StreamsGroupHeartbeatResponseUserEndpoint {
  /** The host. (v0+) */
  readonly host: string
  /** The port. (v0+) */
  readonly port: number
}

/** Input of encode for StreamsGroupHeartbeatResponseUserEndpoint. */
export interface StreamsGroupHeartbeatResponseUserEndpointInput {
  readonly host: string
  readonly port: number
}

/** The partitions that are processed by the tasks at this endpoint. */
export interface StreamsGroupHeartbeatResponseTopicPartition {
  /** The topic name. (v0+) */
  readonly topic: string
  /** The partitions. (v0+) */
  readonly partitions: readonly number[]
}

/** Input of encode for StreamsGroupHeartbeatResponseTopicPartition. */
export interface StreamsGroupHeartbeatResponseTopicPartitionInput {
  readonly topic: string
  readonly partitions: readonly number[]
}

function encodeStreamsGroupHeartbeatResponseTopicPartition(writer: Writer, message: StreamsGroupHeartbeatResponseTopicPartitionInput, _version: number): void {
  const topic = message.topic
  writer.compactString(topic)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) writer.int32(item)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupHeartbeatResponseTopicPartition(reader: Reader, _version: number): StreamsGroupHeartbeatResponseTopicPartition {
  const topic = reader.compactString()
  let partitions: readonly number[]
  {
    const count = reader.compactArrayLength(4)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int32())
    partitions = items
  }
  reader.skipTaggedFields()
  return { topic, partitions }
}

function encodeStreamsGroupHeartbeatResponseUserEndpoint(writer: Writer, message: StreamsGroupHeartbeatResponseUserEndpointInput, _version: number): void {
  const host = message.host
  writer.compactString(host)
  const port = message.port
  writer.uint16(port)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupHeartbeatResponseUserEndpoint(reader: Reader, _version: number): StreamsGroupHeartbeatResponseUserEndpoint {
  const host = reader.compactString()
  const port = reader.uint16()
  reader.skipTaggedFields()
  return { host, port }
}

function encodeStreamsGroupHeartbeatResponseEndpointToPartitions(writer: Writer, message: StreamsGroupHeartbeatResponseEndpointToPartitionsInput, version: number): void {
  const userEndpoint = message.userEndpoint
  encodeStreamsGroupHeartbeatResponseUserEndpoint(writer, userEndpoint, version)
  const activePartitions = message.activePartitions
  writer.compactArrayLength(activePartitions.length)
  for (const item of activePartitions) encodeStreamsGroupHeartbeatResponseTopicPartition(writer, item, version)
  const standbyPartitions = message.standbyPartitions
  writer.compactArrayLength(standbyPartitions.length)
  for (const item of standbyPartitions) encodeStreamsGroupHeartbeatResponseTopicPartition(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupHeartbeatResponseEndpointToPartitions(reader: Reader, version: number): StreamsGroupHeartbeatResponseEndpointToPartitions {
  const userEndpoint = decodeStreamsGroupHeartbeatResponseUserEndpoint(reader, version)
  let activePartitions: readonly StreamsGroupHeartbeatResponseTopicPartition[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupHeartbeatResponseTopicPartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatResponseTopicPartition(reader, version))
    activePartitions = items
  }
  let standbyPartitions: readonly StreamsGroupHeartbeatResponseTopicPartition[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupHeartbeatResponseTopicPartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatResponseTopicPartition(reader, version))
    standbyPartitions = items
  }
  reader.skipTaggedFields()
  return { userEndpoint, activePartitions, standbyPartitions }
}

function encodeStreamsGroupHeartbeatResponseTaskIds(writer: Writer, message: StreamsGroupHeartbeatResponseTaskIdsInput, _version: number): void {
  const subtopologyId = message.subtopologyId
  writer.compactString(subtopologyId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) writer.int32(item)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupHeartbeatResponseTaskIds(reader: Reader, _version: number): StreamsGroupHeartbeatResponseTaskIds {
  const subtopologyId = reader.compactString()
  let partitions: readonly number[]
  {
    const count = reader.compactArrayLength(4)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int32())
    partitions = items
  }
  reader.skipTaggedFields()
  return { subtopologyId, partitions }
}

function encodeStreamsGroupHeartbeatResponseStatus(writer: Writer, message: StreamsGroupHeartbeatResponseStatusInput, _version: number): void {
  const statusCode = message.statusCode
  writer.int8(statusCode)
  const statusDetail = message.statusDetail
  writer.compactString(statusDetail)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupHeartbeatResponseStatus(reader: Reader, _version: number): StreamsGroupHeartbeatResponseStatus {
  const statusCode = reader.int8()
  const statusDetail = reader.compactString()
  reader.skipTaggedFields()
  return { statusCode, statusDetail }
}

function encodeStreamsGroupHeartbeatResponse(writer: Writer, message: StreamsGroupHeartbeatResponseInput, version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  writer.compactNullableString(errorMessage)
  const memberId = message.memberId
  writer.compactString(memberId)
  const memberEpoch = message.memberEpoch
  writer.int32(memberEpoch)
  const heartbeatIntervalMs = message.heartbeatIntervalMs
  writer.int32(heartbeatIntervalMs)
  if (version === 0) {
    const acceptableRecoveryLagLegacy: number = message.acceptableRecoveryLagLegacy ?? 0
    writer.int32(acceptableRecoveryLagLegacy)
  }
  const taskOffsetIntervalMs = message.taskOffsetIntervalMs
  writer.int32(taskOffsetIntervalMs)
  if (version === 1) {
    const acceptableRecoveryLag: Int64 = message.acceptableRecoveryLag ?? -1
    writer.int64(acceptableRecoveryLag)
  }
  const status: readonly StreamsGroupHeartbeatResponseStatusInput[] | null = message.status === undefined ? null : message.status
  writer.compactArrayLength(status === null ? -1 : status.length)
  if (status !== null) for (const item of status) encodeStreamsGroupHeartbeatResponseStatus(writer, item, version)
  const activeTasks: readonly StreamsGroupHeartbeatResponseTaskIdsInput[] | null = message.activeTasks === undefined ? null : message.activeTasks
  writer.compactArrayLength(activeTasks === null ? -1 : activeTasks.length)
  if (activeTasks !== null) for (const item of activeTasks) encodeStreamsGroupHeartbeatResponseTaskIds(writer, item, version)
  const standbyTasks: readonly StreamsGroupHeartbeatResponseTaskIdsInput[] | null = message.standbyTasks === undefined ? null : message.standbyTasks
  writer.compactArrayLength(standbyTasks === null ? -1 : standbyTasks.length)
  if (standbyTasks !== null) for (const item of standbyTasks) encodeStreamsGroupHeartbeatResponseTaskIds(writer, item, version)
  const warmupTasks: readonly StreamsGroupHeartbeatResponseTaskIdsInput[] | null = message.warmupTasks === undefined ? null : message.warmupTasks
  writer.compactArrayLength(warmupTasks === null ? -1 : warmupTasks.length)
  if (warmupTasks !== null) for (const item of warmupTasks) encodeStreamsGroupHeartbeatResponseTaskIds(writer, item, version)
  if (version === 1) {
    const topologyDescriptionRequired: boolean = message.topologyDescriptionRequired ?? false
    writer.boolean(topologyDescriptionRequired)
  }
  const endpointInformationEpoch = message.endpointInformationEpoch
  writer.int32(endpointInformationEpoch)
  const partitionsByUserEndpoint: readonly StreamsGroupHeartbeatResponseEndpointToPartitionsInput[] | null = message.partitionsByUserEndpoint === undefined ? null : message.partitionsByUserEndpoint
  writer.compactArrayLength(partitionsByUserEndpoint === null ? -1 : partitionsByUserEndpoint.length)
  if (partitionsByUserEndpoint !== null) for (const item of partitionsByUserEndpoint) encodeStreamsGroupHeartbeatResponseEndpointToPartitions(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupHeartbeatResponse(reader: Reader, version: number): StreamsGroupHeartbeatResponse {
  const throttleTimeMs = reader.int32()
  const errorCode = reader.int16()
  const errorMessage = reader.compactNullableString()
  const memberId = reader.compactString()
  const memberEpoch = reader.int32()
  const heartbeatIntervalMs = reader.int32()
  const acceptableRecoveryLagLegacy: number = version === 0 ? reader.int32() : 0
  const taskOffsetIntervalMs = reader.int32()
  const acceptableRecoveryLag: Int64 = version === 1 ? reader.int64() : -1
  let status: readonly StreamsGroupHeartbeatResponseStatus[] | null
  {
    const count = reader.compactNullableArrayLength(3)
    const items: StreamsGroupHeartbeatResponseStatus[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatResponseStatus(reader, version))
    status = count < 0 ? null : items
  }
  let activeTasks: readonly StreamsGroupHeartbeatResponseTaskIds[] | null
  {
    const count = reader.compactNullableArrayLength(3)
    const items: StreamsGroupHeartbeatResponseTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatResponseTaskIds(reader, version))
    activeTasks = count < 0 ? null : items
  }
  let standbyTasks: readonly StreamsGroupHeartbeatResponseTaskIds[] | null
  {
    const count = reader.compactNullableArrayLength(3)
    const items: StreamsGroupHeartbeatResponseTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatResponseTaskIds(reader, version))
    standbyTasks = count < 0 ? null : items
  }
  let warmupTasks: readonly StreamsGroupHeartbeatResponseTaskIds[] | null
  {
    const count = reader.compactNullableArrayLength(3)
    const items: StreamsGroupHeartbeatResponseTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatResponseTaskIds(reader, version))
    warmupTasks = count < 0 ? null : items
  }
  const topologyDescriptionRequired: boolean = version === 1 ? reader.boolean() : false
  const endpointInformationEpoch = reader.int32()
  let partitionsByUserEndpoint: readonly StreamsGroupHeartbeatResponseEndpointToPartitions[] | null
  {
    const count = reader.compactNullableArrayLength(7)
    const items: StreamsGroupHeartbeatResponseEndpointToPartitions[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupHeartbeatResponseEndpointToPartitions(reader, version))
    partitionsByUserEndpoint = count < 0 ? null : items
  }
  reader.skipTaggedFields()
  return { throttleTimeMs, errorCode, errorMessage, memberId, memberEpoch, heartbeatIntervalMs, acceptableRecoveryLagLegacy, taskOffsetIntervalMs, acceptableRecoveryLag, status, activeTasks, standbyTasks, warmupTasks, topologyDescriptionRequired, endpointInformationEpoch, partitionsByUserEndpoint }
}
