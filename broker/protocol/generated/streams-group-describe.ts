// Generated from broker/protocol/schema/89-streams-group-describe.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { Int64 } from '../values/int64.ts'
import type { ApiCodec } from '../codec.ts'
import { unsupportedField, checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Describes Streams groups (KIP-1071). */
export const streamsGroupDescribe: ApiCodec<StreamsGroupDescribeRequest, StreamsGroupDescribeRequestInput, StreamsGroupDescribeResponse, StreamsGroupDescribeResponseInput> = {
  key: 89,
  name: 'StreamsGroupDescribe',
  minVersion: 0,
  maxVersion: 1,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('StreamsGroupDescribeRequest', version, { min: 0, max: 1 })
      encodeStreamsGroupDescribeRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('StreamsGroupDescribeRequest', version, { min: 0, max: 1 })
      return decodeStreamsGroupDescribeRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('StreamsGroupDescribeResponse', version, { min: 0, max: 1 })
      encodeStreamsGroupDescribeResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('StreamsGroupDescribeResponse', version, { min: 0, max: 1 })
      return decodeStreamsGroupDescribeResponse(reader, version)
    },
  },
}

/** Describes Streams groups (KIP-1071). */
export interface StreamsGroupDescribeRequest {
  /** The groups. (v0+) */
  readonly groupIds: readonly string[]
  /** Whether to return the authorized operations. (v0+) */
  readonly includeAuthorizedOperations: boolean
  /** Whether to return the steps of the topology. (v1+) */
  readonly includeTopologyDescription: boolean
}

/** Input of encode for StreamsGroupDescribeRequest. */
export interface StreamsGroupDescribeRequestInput {
  readonly groupIds: readonly string[]
  readonly includeAuthorizedOperations: boolean
  readonly includeTopologyDescription?: boolean | undefined
}

function encodeStreamsGroupDescribeRequest(writer: Writer, message: StreamsGroupDescribeRequestInput, version: number): void {
  const groupIds = message.groupIds
  writer.compactArrayLength(groupIds.length)
  for (const item of groupIds) writer.compactString(item)
  const includeAuthorizedOperations = message.includeAuthorizedOperations
  writer.boolean(includeAuthorizedOperations)
  if (version === 1) {
    const includeTopologyDescription: boolean = message.includeTopologyDescription ?? false
    writer.boolean(includeTopologyDescription)
  }
  writer.unsignedVarint(0)
}

function decodeStreamsGroupDescribeRequest(reader: Reader, version: number): StreamsGroupDescribeRequest {
  let groupIds: readonly string[]
  {
    const count = reader.compactArrayLength(1)
    const items: string[] = []
    for (let index = 0; index < count; index++) items.push(reader.compactString())
    groupIds = items
  }
  const includeAuthorizedOperations = reader.boolean()
  const includeTopologyDescription: boolean = version === 1 ? reader.boolean() : false
  reader.skipTaggedFields()
  return { groupIds, includeAuthorizedOperations, includeTopologyDescription }
}

/** The response to StreamsGroupDescribe. */
export interface StreamsGroupDescribeResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** The result for each group. (v0+) */
  readonly groups: readonly StreamsGroupDescribeResponseGroup[]
}

/** Input of encode for StreamsGroupDescribeResponse. */
export interface StreamsGroupDescribeResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly groups: readonly StreamsGroupDescribeResponseGroupInput[]
}

/** The result for each group. */
export interface StreamsGroupDescribeResponseGroup {
  /** Error code for the group; 0 means success. (v0+) */
  readonly errorCode: number
  /** The error message, or null. (v0+) */
  readonly errorMessage: string | null
  /** The group id. (v0+) */
  readonly groupId: string
  /** State of the group. (v0+) */
  readonly groupState: string
  /** The group epoch. (v0+) */
  readonly groupEpoch: number
  /** The group epoch for which the target assignment was calculated. (v0+) */
  readonly assignmentEpoch: number
  /** The topology of the application, or null if an error occurred. (v0+) */
  readonly topology: StreamsGroupDescribeResponseTopology | null
  /** The members. (v0+) */
  readonly members: readonly StreamsGroupDescribeResponseMember[]
  /** The authorized operations as a bit field. (v0+) */
  readonly authorizedOperations: number
  /** The steps of the topology, or null. (v1+) */
  readonly topologyDescription: StreamsGroupDescribeResponseTopologyDescription | null
  /** 0 if not requested, 1 if not stored, 2 after an error, 3 if returned. (v1+) */
  readonly topologyDescriptionStatus: number
  /** The task assignor, or null. (v1+) */
  readonly assignorName: string | null
}

/** Input of encode for StreamsGroupDescribeResponseGroup. */
export interface StreamsGroupDescribeResponseGroupInput {
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
  readonly groupId: string
  readonly groupState: string
  readonly groupEpoch: number
  readonly assignmentEpoch: number
  readonly topology?: StreamsGroupDescribeResponseTopologyInput | null | undefined
  readonly members: readonly StreamsGroupDescribeResponseMemberInput[]
  readonly authorizedOperations?: number | undefined
  readonly topologyDescription?: StreamsGroupDescribeResponseTopologyDescriptionInput | null | undefined
  readonly topologyDescriptionStatus?: number | undefined
  readonly assignorName?: string | null | undefined
}

/** The topology of the application, or null if an error occurred. */
export interface StreamsGroupDescribeResponseTopology {
  /** The topology epoch. (v0+) */
  readonly epoch: number
  /** The subtopologies, or null if the topology is not initialized. (v0+) */
  readonly subtopologies: readonly StreamsGroupDescribeResponseSubtopology[] | null
}

/** Input of encode for StreamsGroupDescribeResponseTopology. */
export interface StreamsGroupDescribeResponseTopologyInput {
  readonly epoch: number
  readonly subtopologies?: readonly StreamsGroupDescribeResponseSubtopologyInput[] | null | undefined
}

/** The subtopologies, or null if the topology is not initialized. */
export interface StreamsGroupDescribeResponseSubtopology {
  /** The subtopology id. (v0+) */
  readonly subtopologyId: string
  /** Names of the source topics. (v0+) */
  readonly sourceTopics: readonly string[]
  /** Names of the repartition topics that the subtopology writes to. (v0+) */
  readonly repartitionSinkTopics: readonly string[]
  /** Changelog topics of the state stores. (v0+) */
  readonly stateChangelogTopics: readonly StreamsGroupDescribeResponseTopicInfo[]
  /** Repartition topics that the subtopology reads. (v0+) */
  readonly repartitionSourceTopics: readonly StreamsGroupDescribeResponseTopicInfo[]
}

/** Input of encode for StreamsGroupDescribeResponseSubtopology. */
export interface StreamsGroupDescribeResponseSubtopologyInput {
  readonly subtopologyId: string
  readonly sourceTopics: readonly string[]
  readonly repartitionSinkTopics: readonly string[]
  readonly stateChangelogTopics: readonly StreamsGroupDescribeResponseTopicInfoInput[]
  readonly repartitionSourceTopics: readonly StreamsGroupDescribeResponseTopicInfoInput[]
}

/** Changelog topics of the state stores. */
export interface StreamsGroupDescribeResponseTopicInfo {
  /** The topic name. (v0+) */
  readonly name: string
  /** Number of partitions, or 0 if the coordinator chooses the number. (v0+) */
  readonly partitions: number
  /** Replication factor, or 0 for the broker's default. (v0+) */
  readonly replicationFactor: number
  /** Configs of the topic. (v0+) */
  readonly topicConfigs: readonly StreamsGroupDescribeResponseKeyValue[]
}

/** Input of encode for StreamsGroupDescribeResponseTopicInfo. */
export interface StreamsGroupDescribeResponseTopicInfoInput {
  readonly name: string
  readonly partitions: number
  readonly replicationFactor: number
  readonly topicConfigs: readonly StreamsGroupDescribeResponseKeyValueInput[]
}

/** Configs of the topic. */
export interface StreamsGroupDescribeResponseKeyValue {
  /** The key. (v0+) */
  readonly key: string
  /** The value. (v0+) */
  readonly value: string
}

/** Input of encode for StreamsGroupDescribeResponseKeyValue. */
export interface StreamsGroupDescribeResponseKeyValueInput {
  readonly key: string
  readonly value: string
}

/** The members. */
export interface StreamsGroupDescribeResponseMember {
  /** The member id. (v0+) */
  readonly memberId: string
  /** The member epoch. (v0+) */
  readonly memberEpoch: number
  /** The static member id, or null. (v0+) */
  readonly instanceId: string | null
  /** Rack of the member, or null. (v0+) */
  readonly rackId: string | null
  /** The client id. (v0+) */
  readonly clientId: string
  /** Network address of the member. (v0+) */
  readonly clientHost: string
  /** Topology epoch of the member. (v0+) */
  readonly topologyEpoch: number
  /** Id of the process, which can contain several members. (v0+) */
  readonly processId: string
  /** The member's address for interactive queries, or null. (v0+) */
  readonly userEndpoint: StreamsGroupDescribeResponseUserEndpoint | null
  /** Client tags, which control the placement of standby tasks. (v0+) */
  readonly clientTags: readonly StreamsGroupDescribeResponseKeyValue[]
  /** Changelog offsets of the tasks. (v0+) */
  readonly taskOffsets: readonly StreamsGroupDescribeResponseTaskOffset[]
  /** Changelog end offsets of the tasks. (v0+) */
  readonly taskEndOffsets: readonly StreamsGroupDescribeResponseTaskOffset[]
  /** The current assignment. (v0+) */
  readonly assignment: StreamsGroupDescribeResponseAssignment
  /** The target assignment. (v0+) */
  readonly targetAssignment: StreamsGroupDescribeResponseAssignment
  /** Whether the member uses the classic protocol. (v0+) */
  readonly isClassic: boolean
}

/** Input of encode for StreamsGroupDescribeResponseMember. */
export interface StreamsGroupDescribeResponseMemberInput {
  readonly memberId: string
  readonly memberEpoch: number
  readonly instanceId?: string | null | undefined
  readonly rackId?: string | null | undefined
  readonly clientId: string
  readonly clientHost: string
  readonly topologyEpoch: number
  readonly processId: string
  readonly userEndpoint?: StreamsGroupDescribeResponseUserEndpointInput | null | undefined
  readonly clientTags: readonly StreamsGroupDescribeResponseKeyValueInput[]
  readonly taskOffsets: readonly StreamsGroupDescribeResponseTaskOffsetInput[]
  readonly taskEndOffsets: readonly StreamsGroupDescribeResponseTaskOffsetInput[]
  readonly assignment: StreamsGroupDescribeResponseAssignmentInput
  readonly targetAssignment: StreamsGroupDescribeResponseAssignmentInput
  readonly isClassic: boolean
}

/** The member's address for interactive queries, or null. */
export interface StreamsGroupDescribeResponseUserEndpoint {
  /** The host. (v0+) */
  readonly host: string
  /** The port. (v0+) */
  readonly port: number
}

/** Input of encode for StreamsGroupDescribeResponseUserEndpoint. */
export interface StreamsGroupDescribeResponseUserEndpointInput {
  readonly host: string
  readonly port: number
}

/** Changelog offsets of the tasks. */
export interface StreamsGroupDescribeResponseTaskOffset {
  /** The subtopology id. (v0+) */
  readonly subtopologyId: string
  /** The partition index. (v0+) */
  readonly partition: number
  /** Sum of the changelog offsets. (v0+) */
  readonly offset: Int64
}

/** Input of encode for StreamsGroupDescribeResponseTaskOffset. */
export interface StreamsGroupDescribeResponseTaskOffsetInput {
  readonly subtopologyId: string
  readonly partition: number
  readonly offset: Int64
}

/** The current assignment. */
export interface StreamsGroupDescribeResponseAssignment {
  /** Active tasks. (v0+) */
  readonly activeTasks: readonly StreamsGroupDescribeResponseTaskIds[]
  /** Standby tasks. (v0+) */
  readonly standbyTasks: readonly StreamsGroupDescribeResponseTaskIds[]
  /** Warm-up tasks. (v0+) */
  readonly warmupTasks: readonly StreamsGroupDescribeResponseTaskIds[]
}

/** Input of encode for StreamsGroupDescribeResponseAssignment. */
export interface StreamsGroupDescribeResponseAssignmentInput {
  readonly activeTasks: readonly StreamsGroupDescribeResponseTaskIdsInput[]
  readonly standbyTasks: readonly StreamsGroupDescribeResponseTaskIdsInput[]
  readonly warmupTasks: readonly StreamsGroupDescribeResponseTaskIdsInput[]
}

/** Active tasks. */
export interface StreamsGroupDescribeResponseTaskIds {
  /** The subtopology id. (v0+) */
  readonly subtopologyId: string
  /** Partitions of the source topics. (v0+) */
  readonly partitions: readonly number[]
}

/** Input of encode for StreamsGroupDescribeResponseTaskIds. */
export interface StreamsGroupDescribeResponseTaskIdsInput {
  readonly subtopologyId: string
  readonly partitions: readonly number[]
}

/** The steps of the topology, or null. */
export interface StreamsGroupDescribeResponseTopologyDescription {
  /** The subtopologies. (v0+) */
  readonly subtopologies: readonly StreamsGroupDescribeResponseDescribedSubtopology[]
  /** The global stores. (v0+) */
  readonly globalStores: readonly StreamsGroupDescribeResponseGlobalStore[]
}

/** Input of encode for StreamsGroupDescribeResponseTopologyDescription. */
export interface StreamsGroupDescribeResponseTopologyDescriptionInput {
  readonly subtopologies: readonly StreamsGroupDescribeResponseDescribedSubtopologyInput[]
  readonly globalStores: readonly StreamsGroupDescribeResponseGlobalStoreInput[]
}

/** The subtopologies. */
export interface StreamsGroupDescribeResponseDescribedSubtopology {
  /** The subtopology id. (v0+) */
  readonly subtopologyId: string
  /** The steps. (v0+) */
  readonly nodes: readonly StreamsGroupDescribeResponseNode[]
}

/** Input of encode for StreamsGroupDescribeResponseDescribedSubtopology. */
export interface StreamsGroupDescribeResponseDescribedSubtopologyInput {
  readonly subtopologyId: string
  readonly nodes: readonly StreamsGroupDescribeResponseNodeInput[]
}

/** The steps. */
export interface StreamsGroupDescribeResponseNode {
  /** The name of the step. (v0+) */
  readonly name: string
  /** 1 for a source, 2 for a processor, 3 for a sink. (v0+) */
  readonly nodeType: number
  /** The topics that a source reads. (v0+) */
  readonly sourceTopics: readonly string[]
  /** The topic that a sink writes, or null if it is chosen for each record. (v0+) */
  readonly sinkTopic: string | null
  /** The state stores of a processor. (v0+) */
  readonly stores: readonly string[]
  /** Names of the next steps. (v0+) */
  readonly successors: readonly string[]
}

/** Input of encode for StreamsGroupDescribeResponseNode. */
export interface StreamsGroupDescribeResponseNodeInput {
  readonly name: string
  readonly nodeType: number
  readonly sourceTopics: readonly string[]
  readonly sinkTopic?: string | null | undefined
  readonly stores: readonly string[]
  readonly successors: readonly string[]
}

/** The global stores. */
export interface StreamsGroupDescribeResponseGlobalStore {
  /** The step that reads the topic. (v0+) */
  readonly source: StreamsGroupDescribeResponseNode
  /** The step that fills the store. (v0+) */
  readonly processor: StreamsGroupDescribeResponseNode
}

/** Input of encode for StreamsGroupDescribeResponseGlobalStore. */
export interface StreamsGroupDescribeResponseGlobalStoreInput {
  readonly source: StreamsGroupDescribeResponseNodeInput
  readonly processor: StreamsGroupDescribeResponseNodeInput
}

function encodeStreamsGroupDescribeResponseGlobalStore(writer: Writer, message: StreamsGroupDescribeResponseGlobalStoreInput, version: number): void {
  const source = message.source
  encodeStreamsGroupDescribeResponseNode(writer, source, version)
  const processor = message.processor
  encodeStreamsGroupDescribeResponseNode(writer, processor, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupDescribeResponseGlobalStore(reader: Reader, version: number): StreamsGroupDescribeResponseGlobalStore {
  const source = decodeStreamsGroupDescribeResponseNode(reader, version)
  const processor = decodeStreamsGroupDescribeResponseNode(reader, version)
  reader.skipTaggedFields()
  return { source, processor }
}

function encodeStreamsGroupDescribeResponseNode(writer: Writer, message: StreamsGroupDescribeResponseNodeInput, _version: number): void {
  const name = message.name
  writer.compactString(name)
  const nodeType = message.nodeType
  writer.int8(nodeType)
  const sourceTopics = message.sourceTopics
  writer.compactArrayLength(sourceTopics.length)
  for (const item of sourceTopics) writer.compactString(item)
  const sinkTopic: string | null = message.sinkTopic === undefined ? null : message.sinkTopic
  writer.compactNullableString(sinkTopic)
  const stores = message.stores
  writer.compactArrayLength(stores.length)
  for (const item of stores) writer.compactString(item)
  const successors = message.successors
  writer.compactArrayLength(successors.length)
  for (const item of successors) writer.compactString(item)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupDescribeResponseNode(reader: Reader, _version: number): StreamsGroupDescribeResponseNode {
  const name = reader.compactString()
  const nodeType = reader.int8()
  let sourceTopics: readonly string[]
  {
    const count = reader.compactArrayLength(1)
    const items: string[] = []
    for (let index = 0; index < count; index++) items.push(reader.compactString())
    sourceTopics = items
  }
  const sinkTopic = reader.compactNullableString()
  let stores: readonly string[]
  {
    const count = reader.compactArrayLength(1)
    const items: string[] = []
    for (let index = 0; index < count; index++) items.push(reader.compactString())
    stores = items
  }
  let successors: readonly string[]
  {
    const count = reader.compactArrayLength(1)
    const items: string[] = []
    for (let index = 0; index < count; index++) items.push(reader.compactString())
    successors = items
  }
  reader.skipTaggedFields()
  return { name, nodeType, sourceTopics, sinkTopic, stores, successors }
}

function encodeStreamsGroupDescribeResponseDescribedSubtopology(writer: Writer, message: StreamsGroupDescribeResponseDescribedSubtopologyInput, version: number): void {
  const subtopologyId = message.subtopologyId
  writer.compactString(subtopologyId)
  const nodes = message.nodes
  writer.compactArrayLength(nodes.length)
  for (const item of nodes) encodeStreamsGroupDescribeResponseNode(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupDescribeResponseDescribedSubtopology(reader: Reader, version: number): StreamsGroupDescribeResponseDescribedSubtopology {
  const subtopologyId = reader.compactString()
  let nodes: readonly StreamsGroupDescribeResponseNode[]
  {
    const count = reader.compactArrayLength(7)
    const items: StreamsGroupDescribeResponseNode[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupDescribeResponseNode(reader, version))
    nodes = items
  }
  reader.skipTaggedFields()
  return { subtopologyId, nodes }
}

function encodeStreamsGroupDescribeResponseTopologyDescription(writer: Writer, message: StreamsGroupDescribeResponseTopologyDescriptionInput, version: number): void {
  const subtopologies = message.subtopologies
  writer.compactArrayLength(subtopologies.length)
  for (const item of subtopologies) encodeStreamsGroupDescribeResponseDescribedSubtopology(writer, item, version)
  const globalStores = message.globalStores
  writer.compactArrayLength(globalStores.length)
  for (const item of globalStores) encodeStreamsGroupDescribeResponseGlobalStore(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupDescribeResponseTopologyDescription(reader: Reader, version: number): StreamsGroupDescribeResponseTopologyDescription {
  let subtopologies: readonly StreamsGroupDescribeResponseDescribedSubtopology[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupDescribeResponseDescribedSubtopology[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupDescribeResponseDescribedSubtopology(reader, version))
    subtopologies = items
  }
  let globalStores: readonly StreamsGroupDescribeResponseGlobalStore[]
  {
    const count = reader.compactArrayLength(15)
    const items: StreamsGroupDescribeResponseGlobalStore[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupDescribeResponseGlobalStore(reader, version))
    globalStores = items
  }
  reader.skipTaggedFields()
  return { subtopologies, globalStores }
}

function encodeStreamsGroupDescribeResponseTaskIds(writer: Writer, message: StreamsGroupDescribeResponseTaskIdsInput, _version: number): void {
  const subtopologyId = message.subtopologyId
  writer.compactString(subtopologyId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) writer.int32(item)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupDescribeResponseTaskIds(reader: Reader, _version: number): StreamsGroupDescribeResponseTaskIds {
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

function encodeStreamsGroupDescribeResponseAssignment(writer: Writer, message: StreamsGroupDescribeResponseAssignmentInput, version: number): void {
  const activeTasks = message.activeTasks
  writer.compactArrayLength(activeTasks.length)
  for (const item of activeTasks) encodeStreamsGroupDescribeResponseTaskIds(writer, item, version)
  const standbyTasks = message.standbyTasks
  writer.compactArrayLength(standbyTasks.length)
  for (const item of standbyTasks) encodeStreamsGroupDescribeResponseTaskIds(writer, item, version)
  const warmupTasks = message.warmupTasks
  writer.compactArrayLength(warmupTasks.length)
  for (const item of warmupTasks) encodeStreamsGroupDescribeResponseTaskIds(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupDescribeResponseAssignment(reader: Reader, version: number): StreamsGroupDescribeResponseAssignment {
  let activeTasks: readonly StreamsGroupDescribeResponseTaskIds[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupDescribeResponseTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupDescribeResponseTaskIds(reader, version))
    activeTasks = items
  }
  let standbyTasks: readonly StreamsGroupDescribeResponseTaskIds[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupDescribeResponseTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupDescribeResponseTaskIds(reader, version))
    standbyTasks = items
  }
  let warmupTasks: readonly StreamsGroupDescribeResponseTaskIds[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupDescribeResponseTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupDescribeResponseTaskIds(reader, version))
    warmupTasks = items
  }
  reader.skipTaggedFields()
  return { activeTasks, standbyTasks, warmupTasks }
}

function encodeStreamsGroupDescribeResponseTaskOffset(writer: Writer, message: StreamsGroupDescribeResponseTaskOffsetInput, _version: number): void {
  const subtopologyId = message.subtopologyId
  writer.compactString(subtopologyId)
  const partition = message.partition
  writer.int32(partition)
  const offset = message.offset
  writer.int64(offset)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupDescribeResponseTaskOffset(reader: Reader, _version: number): StreamsGroupDescribeResponseTaskOffset {
  const subtopologyId = reader.compactString()
  const partition = reader.int32()
  const offset = reader.int64()
  reader.skipTaggedFields()
  return { subtopologyId, partition, offset }
}

function encodeStreamsGroupDescribeResponseUserEndpoint(writer: Writer, message: StreamsGroupDescribeResponseUserEndpointInput, _version: number): void {
  const host = message.host
  writer.compactString(host)
  const port = message.port
  writer.uint16(port)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupDescribeResponseUserEndpoint(reader: Reader, _version: number): StreamsGroupDescribeResponseUserEndpoint {
  const host = reader.compactString()
  const port = reader.uint16()
  reader.skipTaggedFields()
  return { host, port }
}

function encodeStreamsGroupDescribeResponseMember(writer: Writer, message: StreamsGroupDescribeResponseMemberInput, version: number): void {
  const memberId = message.memberId
  writer.compactString(memberId)
  const memberEpoch = message.memberEpoch
  writer.int32(memberEpoch)
  const instanceId: string | null = message.instanceId === undefined ? null : message.instanceId
  writer.compactNullableString(instanceId)
  const rackId: string | null = message.rackId === undefined ? null : message.rackId
  writer.compactNullableString(rackId)
  const clientId = message.clientId
  writer.compactString(clientId)
  const clientHost = message.clientHost
  writer.compactString(clientHost)
  const topologyEpoch = message.topologyEpoch
  writer.int32(topologyEpoch)
  const processId = message.processId
  writer.compactString(processId)
  const userEndpoint: StreamsGroupDescribeResponseUserEndpointInput | null = message.userEndpoint === undefined ? null : message.userEndpoint
  writer.structPresent(userEndpoint !== null)
  if (userEndpoint !== null) encodeStreamsGroupDescribeResponseUserEndpoint(writer, userEndpoint, version)
  const clientTags = message.clientTags
  writer.compactArrayLength(clientTags.length)
  for (const item of clientTags) encodeStreamsGroupDescribeResponseKeyValue(writer, item, version)
  const taskOffsets = message.taskOffsets
  writer.compactArrayLength(taskOffsets.length)
  for (const item of taskOffsets) encodeStreamsGroupDescribeResponseTaskOffset(writer, item, version)
  const taskEndOffsets = message.taskEndOffsets
  writer.compactArrayLength(taskEndOffsets.length)
  for (const item of taskEndOffsets) encodeStreamsGroupDescribeResponseTaskOffset(writer, item, version)
  const assignment = message.assignment
  encodeStreamsGroupDescribeResponseAssignment(writer, assignment, version)
  const targetAssignment = message.targetAssignment
  encodeStreamsGroupDescribeResponseAssignment(writer, targetAssignment, version)
  const isClassic = message.isClassic
  writer.boolean(isClassic)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupDescribeResponseMember(reader: Reader, version: number): StreamsGroupDescribeResponseMember {
  const memberId = reader.compactString()
  const memberEpoch = reader.int32()
  const instanceId = reader.compactNullableString()
  const rackId = reader.compactNullableString()
  const clientId = reader.compactString()
  const clientHost = reader.compactString()
  const topologyEpoch = reader.int32()
  const processId = reader.compactString()
  const userEndpoint = (reader.structPresent() ? decodeStreamsGroupDescribeResponseUserEndpoint(reader, version) : null)
  let clientTags: readonly StreamsGroupDescribeResponseKeyValue[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupDescribeResponseKeyValue[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupDescribeResponseKeyValue(reader, version))
    clientTags = items
  }
  let taskOffsets: readonly StreamsGroupDescribeResponseTaskOffset[]
  {
    const count = reader.compactArrayLength(14)
    const items: StreamsGroupDescribeResponseTaskOffset[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupDescribeResponseTaskOffset(reader, version))
    taskOffsets = items
  }
  let taskEndOffsets: readonly StreamsGroupDescribeResponseTaskOffset[]
  {
    const count = reader.compactArrayLength(14)
    const items: StreamsGroupDescribeResponseTaskOffset[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupDescribeResponseTaskOffset(reader, version))
    taskEndOffsets = items
  }
  const assignment = decodeStreamsGroupDescribeResponseAssignment(reader, version)
  const targetAssignment = decodeStreamsGroupDescribeResponseAssignment(reader, version)
  const isClassic = reader.boolean()
  reader.skipTaggedFields()
  return { memberId, memberEpoch, instanceId, rackId, clientId, clientHost, topologyEpoch, processId, userEndpoint, clientTags, taskOffsets, taskEndOffsets, assignment, targetAssignment, isClassic }
}

function encodeStreamsGroupDescribeResponseKeyValue(writer: Writer, message: StreamsGroupDescribeResponseKeyValueInput, _version: number): void {
  const key = message.key
  writer.compactString(key)
  const value = message.value
  writer.compactString(value)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupDescribeResponseKeyValue(reader: Reader, _version: number): StreamsGroupDescribeResponseKeyValue {
  const key = reader.compactString()
  const value = reader.compactString()
  reader.skipTaggedFields()
  return { key, value }
}

function encodeStreamsGroupDescribeResponseTopicInfo(writer: Writer, message: StreamsGroupDescribeResponseTopicInfoInput, version: number): void {
  const name = message.name
  writer.compactString(name)
  const partitions = message.partitions
  writer.int32(partitions)
  const replicationFactor = message.replicationFactor
  writer.int16(replicationFactor)
  const topicConfigs = message.topicConfigs
  writer.compactArrayLength(topicConfigs.length)
  for (const item of topicConfigs) encodeStreamsGroupDescribeResponseKeyValue(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupDescribeResponseTopicInfo(reader: Reader, version: number): StreamsGroupDescribeResponseTopicInfo {
  const name = reader.compactString()
  const partitions = reader.int32()
  const replicationFactor = reader.int16()
  let topicConfigs: readonly StreamsGroupDescribeResponseKeyValue[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupDescribeResponseKeyValue[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupDescribeResponseKeyValue(reader, version))
    topicConfigs = items
  }
  reader.skipTaggedFields()
  return { name, partitions, replicationFactor, topicConfigs }
}

function encodeStreamsGroupDescribeResponseSubtopology(writer: Writer, message: StreamsGroupDescribeResponseSubtopologyInput, version: number): void {
  const subtopologyId = message.subtopologyId
  writer.compactString(subtopologyId)
  const sourceTopics = message.sourceTopics
  writer.compactArrayLength(sourceTopics.length)
  for (const item of sourceTopics) writer.compactString(item)
  const repartitionSinkTopics = message.repartitionSinkTopics
  writer.compactArrayLength(repartitionSinkTopics.length)
  for (const item of repartitionSinkTopics) writer.compactString(item)
  const stateChangelogTopics = message.stateChangelogTopics
  writer.compactArrayLength(stateChangelogTopics.length)
  for (const item of stateChangelogTopics) encodeStreamsGroupDescribeResponseTopicInfo(writer, item, version)
  const repartitionSourceTopics = message.repartitionSourceTopics
  writer.compactArrayLength(repartitionSourceTopics.length)
  for (const item of repartitionSourceTopics) encodeStreamsGroupDescribeResponseTopicInfo(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupDescribeResponseSubtopology(reader: Reader, version: number): StreamsGroupDescribeResponseSubtopology {
  const subtopologyId = reader.compactString()
  let sourceTopics: readonly string[]
  {
    const count = reader.compactArrayLength(1)
    const items: string[] = []
    for (let index = 0; index < count; index++) items.push(reader.compactString())
    sourceTopics = items
  }
  let repartitionSinkTopics: readonly string[]
  {
    const count = reader.compactArrayLength(1)
    const items: string[] = []
    for (let index = 0; index < count; index++) items.push(reader.compactString())
    repartitionSinkTopics = items
  }
  let stateChangelogTopics: readonly StreamsGroupDescribeResponseTopicInfo[]
  {
    const count = reader.compactArrayLength(9)
    const items: StreamsGroupDescribeResponseTopicInfo[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupDescribeResponseTopicInfo(reader, version))
    stateChangelogTopics = items
  }
  let repartitionSourceTopics: readonly StreamsGroupDescribeResponseTopicInfo[]
  {
    const count = reader.compactArrayLength(9)
    const items: StreamsGroupDescribeResponseTopicInfo[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupDescribeResponseTopicInfo(reader, version))
    repartitionSourceTopics = items
  }
  reader.skipTaggedFields()
  return { subtopologyId, sourceTopics, repartitionSinkTopics, stateChangelogTopics, repartitionSourceTopics }
}

function encodeStreamsGroupDescribeResponseTopology(writer: Writer, message: StreamsGroupDescribeResponseTopologyInput, version: number): void {
  const epoch = message.epoch
  writer.int32(epoch)
  const subtopologies: readonly StreamsGroupDescribeResponseSubtopologyInput[] | null = message.subtopologies === undefined ? null : message.subtopologies
  writer.compactArrayLength(subtopologies === null ? -1 : subtopologies.length)
  if (subtopologies !== null) for (const item of subtopologies) encodeStreamsGroupDescribeResponseSubtopology(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupDescribeResponseTopology(reader: Reader, version: number): StreamsGroupDescribeResponseTopology {
  const epoch = reader.int32()
  let subtopologies: readonly StreamsGroupDescribeResponseSubtopology[] | null
  {
    const count = reader.compactNullableArrayLength(6)
    const items: StreamsGroupDescribeResponseSubtopology[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupDescribeResponseSubtopology(reader, version))
    subtopologies = count < 0 ? null : items
  }
  reader.skipTaggedFields()
  return { epoch, subtopologies }
}

function encodeStreamsGroupDescribeResponseGroup(writer: Writer, message: StreamsGroupDescribeResponseGroupInput, version: number): void {
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  writer.compactNullableString(errorMessage)
  const groupId = message.groupId
  writer.compactString(groupId)
  const groupState = message.groupState
  writer.compactString(groupState)
  const groupEpoch = message.groupEpoch
  writer.int32(groupEpoch)
  const assignmentEpoch = message.assignmentEpoch
  writer.int32(assignmentEpoch)
  const topology: StreamsGroupDescribeResponseTopologyInput | null = message.topology === undefined ? null : message.topology
  writer.structPresent(topology !== null)
  if (topology !== null) encodeStreamsGroupDescribeResponseTopology(writer, topology, version)
  const members = message.members
  writer.compactArrayLength(members.length)
  for (const item of members) encodeStreamsGroupDescribeResponseMember(writer, item, version)
  const authorizedOperations: number = message.authorizedOperations ?? -2147483648
  writer.int32(authorizedOperations)
  const topologyDescription: StreamsGroupDescribeResponseTopologyDescriptionInput | null = message.topologyDescription === undefined ? null : message.topologyDescription
  if (version === 1) {
    writer.structPresent(topologyDescription !== null)
    if (topologyDescription !== null) encodeStreamsGroupDescribeResponseTopologyDescription(writer, topologyDescription, version)
  } else if (topologyDescription !== null) throw unsupportedField('topologyDescription', version)
  const topologyDescriptionStatus: number = message.topologyDescriptionStatus ?? 0
  if (version === 1) {
    writer.int8(topologyDescriptionStatus)
  } else if (topologyDescriptionStatus !== 0) throw unsupportedField('topologyDescriptionStatus', version)
  if (version === 1) {
    const assignorName: string | null = message.assignorName === undefined ? null : message.assignorName
    writer.compactNullableString(assignorName)
  }
  writer.unsignedVarint(0)
}

function decodeStreamsGroupDescribeResponseGroup(reader: Reader, version: number): StreamsGroupDescribeResponseGroup {
  const errorCode = reader.int16()
  const errorMessage = reader.compactNullableString()
  const groupId = reader.compactString()
  const groupState = reader.compactString()
  const groupEpoch = reader.int32()
  const assignmentEpoch = reader.int32()
  const topology = (reader.structPresent() ? decodeStreamsGroupDescribeResponseTopology(reader, version) : null)
  let members: readonly StreamsGroupDescribeResponseMember[]
  {
    const count = reader.compactArrayLength(28)
    const items: StreamsGroupDescribeResponseMember[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupDescribeResponseMember(reader, version))
    members = items
  }
  const authorizedOperations = reader.int32()
  const topologyDescription: StreamsGroupDescribeResponseTopologyDescription | null = version === 1 ? (reader.structPresent() ? decodeStreamsGroupDescribeResponseTopologyDescription(reader, version) : null) : null
  const topologyDescriptionStatus: number = version === 1 ? reader.int8() : 0
  const assignorName: string | null = version === 1 ? reader.compactNullableString() : null
  reader.skipTaggedFields()
  return { errorCode, errorMessage, groupId, groupState, groupEpoch, assignmentEpoch, topology, members, authorizedOperations, topologyDescription, topologyDescriptionStatus, assignorName }
}

function encodeStreamsGroupDescribeResponse(writer: Writer, message: StreamsGroupDescribeResponseInput, version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const groups = message.groups
  writer.compactArrayLength(groups.length)
  for (const item of groups) encodeStreamsGroupDescribeResponseGroup(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupDescribeResponse(reader: Reader, version: number): StreamsGroupDescribeResponse {
  const throttleTimeMs = reader.int32()
  let groups: readonly StreamsGroupDescribeResponseGroup[]
  {
    const count = reader.compactArrayLength(20)
    const items: StreamsGroupDescribeResponseGroup[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupDescribeResponseGroup(reader, version))
    groups = items
  }
  reader.skipTaggedFields()
  return { throttleTimeMs, groups }
}
