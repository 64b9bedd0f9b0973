// Generated from broker/protocol/schema/93-streams-group-topology-description-update.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Sends the processing steps of a Streams application to its coordinator (KIP-1331). */
export const streamsGroupTopologyDescriptionUpdate: ApiCodec<StreamsGroupTopologyDescriptionUpdateRequest, StreamsGroupTopologyDescriptionUpdateRequestInput, StreamsGroupTopologyDescriptionUpdateResponse, StreamsGroupTopologyDescriptionUpdateResponseInput> = {
  key: 93,
  name: 'StreamsGroupTopologyDescriptionUpdate',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('StreamsGroupTopologyDescriptionUpdateRequest', version, { min: 0, max: 0 })
      encodeStreamsGroupTopologyDescriptionUpdateRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('StreamsGroupTopologyDescriptionUpdateRequest', version, { min: 0, max: 0 })
      return decodeStreamsGroupTopologyDescriptionUpdateRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('StreamsGroupTopologyDescriptionUpdateResponse', version, { min: 0, max: 0 })
      encodeStreamsGroupTopologyDescriptionUpdateResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('StreamsGroupTopologyDescriptionUpdateResponse', version, { min: 0, max: 0 })
      return decodeStreamsGroupTopologyDescriptionUpdateResponse(reader, version)
    },
  },
}

/** Sends the processing steps of a Streams application to its coordinator (KIP-1331). */
export interface StreamsGroupTopologyDescriptionUpdateRequest {
  /** The group id. (v0+) */
  readonly groupId: string
  /** The member id. (v0+) */
  readonly memberId: string
  /** The topology epoch. (v0+) */
  readonly topologyEpoch: number
  /** The steps of the topology. (v0+) */
  readonly topologyDescription: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescription
}

/** Input of encode for StreamsGroupTopologyDescriptionUpdateRequest. */
export interface StreamsGroupTopologyDescriptionUpdateRequestInput {
  readonly groupId: string
  readonly memberId: string
  readonly topologyEpoch: number
  readonly topologyDescription: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionInput
}

/** The steps of the topology. */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescription {
  /** The subtopologies. (v0+) */
  readonly subtopologies: readonly StreamsGroupTopologyDescriptionUpdateRequestDescribedSubtopology[]
  /** The global stores. (v0+) */
  readonly globalStores: readonly StreamsGroupTopologyDescriptionUpdateRequestGlobalStore[]
}

/** Input of encode for StreamsGroupTopologyDescriptionUpdateRequestTopologyDescription. */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionInput {
  readonly subtopologies: readonly StreamsGroupTopologyDescriptionUpdateRequestDescribedSubtopologyInput[]
  readonly globalStores: readonly StreamsGroupTopologyDescriptionUpdateRequestGlobalStoreInput[]
}

/** The subtopologies. */
export interface StreamsGroupTopologyDescriptionUpdateRequestDescribedSubtopology {
  /** The subtopology id. (v0+) */
  readonly subtopologyId: string
  /** The steps. (v0+) */
  readonly nodes: readonly StreamsGroupTopologyDescriptionUpdateRequestNode[]
}

/** Input of encode for StreamsGroupTopologyDescriptionUpdateRequestDescribedSubtopology. */
export interface StreamsGroupTopologyDescriptionUpdateRequestDescribedSubtopologyInput {
  readonly subtopologyId: string
  readonly nodes: readonly StreamsGroupTopologyDescriptionUpdateRequestNodeInput[]
}

/** The steps. */
export interface StreamsGroupTopologyDescriptionUpdateRequestNode {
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

/** Input of encode for StreamsGroupTopologyDescriptionUpdateRequestNode. */
export interface StreamsGroupTopologyDescriptionUpdateRequestNodeInput {
  readonly name: string
  readonly nodeType: number
  readonly sourceTopics: readonly string[]
  readonly sinkTopic?: string | null | undefined
  readonly stores: readonly string[]
  readonly successors: readonly string[]
}

/** The global stores. */
export interface StreamsGroupTopologyDescriptionUpdateRequestGlobalStore {
  /** The step that reads the topic. (v0+) */
  readonly source: StreamsGroupTopologyDescriptionUpdateRequestNode
  /** The step that fills the store. (v0+) */
  readonly processor: StreamsGroupTopologyDescriptionUpdateRequestNode
}

/** Input of encode for StreamsGroupTopologyDescriptionUpdateRequestGlobalStore. */
export interface StreamsGroupTopologyDescriptionUpdateRequestGlobalStoreInput {
  readonly source: StreamsGroupTopologyDescriptionUpdateRequestNodeInput
  readonly processor: StreamsGroupTopologyDescriptionUpdateRequestNodeInput
}

function encodeStreamsGroupTopologyDescriptionUpdateRequestGlobalStore(writer: Writer, message: StreamsGroupTopologyDescriptionUpdateRequestGlobalStoreInput, version: number): void {
  const source = message.source
  encodeStreamsGroupTopologyDescriptionUpdateRequestNode(writer, source, version)
  const processor = message.processor
  encodeStreamsGroupTopologyDescriptionUpdateRequestNode(writer, processor, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupTopologyDescriptionUpdateRequestGlobalStore(reader: Reader, version: number): StreamsGroupTopologyDescriptionUpdateRequestGlobalStore {
  const source = decodeStreamsGroupTopologyDescriptionUpdateRequestNode(reader, version)
  const processor = decodeStreamsGroupTopologyDescriptionUpdateRequestNode(reader, version)
  reader.skipTaggedFields()
  return { source, processor }
}

function encodeStreamsGroupTopologyDescriptionUpdateRequestNode(writer: Writer, message: StreamsGroupTopologyDescriptionUpdateRequestNodeInput, _version: number): void {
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

function decodeStreamsGroupTopologyDescriptionUpdateRequestNode(reader: Reader, _version: number): StreamsGroupTopologyDescriptionUpdateRequestNode {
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

function encodeStreamsGroupTopologyDescriptionUpdateRequestDescribedSubtopology(writer: Writer, message: StreamsGroupTopologyDescriptionUpdateRequestDescribedSubtopologyInput, version: number): void {
  const subtopologyId = message.subtopologyId
  writer.compactString(subtopologyId)
  const nodes = message.nodes
  writer.compactArrayLength(nodes.length)
  for (const item of nodes) encodeStreamsGroupTopologyDescriptionUpdateRequestNode(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupTopologyDescriptionUpdateRequestDescribedSubtopology(reader: Reader, version: number): StreamsGroupTopologyDescriptionUpdateRequestDescribedSubtopology {
  const subtopologyId = reader.compactString()
  let nodes: readonly StreamsGroupTopologyDescriptionUpdateRequestNode[]
  {
    const count = reader.compactArrayLength(7)
    const items: StreamsGroupTopologyDescriptionUpdateRequestNode[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupTopologyDescriptionUpdateRequestNode(reader, version))
    nodes = items
  }
  reader.skipTaggedFields()
  return { subtopologyId, nodes }
}

function encodeStreamsGroupTopologyDescriptionUpdateRequestTopologyDescription(writer: Writer, message: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionInput, version: number): void {
  const subtopologies = message.subtopologies
  writer.compactArrayLength(subtopologies.length)
  for (const item of subtopologies) encodeStreamsGroupTopologyDescriptionUpdateRequestDescribedSubtopology(writer, item, version)
  const globalStores = message.globalStores
  writer.compactArrayLength(globalStores.length)
  for (const item of globalStores) encodeStreamsGroupTopologyDescriptionUpdateRequestGlobalStore(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupTopologyDescriptionUpdateRequestTopologyDescription(reader: Reader, version: number): StreamsGroupTopologyDescriptionUpdateRequestTopologyDescription {
  let subtopologies: readonly StreamsGroupTopologyDescriptionUpdateRequestDescribedSubtopology[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupTopologyDescriptionUpdateRequestDescribedSubtopology[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupTopologyDescriptionUpdateRequestDescribedSubtopology(reader, version))
    subtopologies = items
  }
  let globalStores: readonly StreamsGroupTopologyDescriptionUpdateRequestGlobalStore[]
  {
    const count = reader.compactArrayLength(15)
    const items: StreamsGroupTopologyDescriptionUpdateRequestGlobalStore[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupTopologyDescriptionUpdateRequestGlobalStore(reader, version))
    globalStores = items
  }
  reader.skipTaggedFields()
  return { subtopologies, globalStores }
}

function encodeStreamsGroupTopologyDescriptionUpdateRequest(writer: Writer, message: StreamsGroupTopologyDescriptionUpdateRequestInput, version: number): void {
  const groupId = message.groupId
  writer.compactString(groupId)
  const memberId = message.memberId
  writer.compactString(memberId)
  const topologyEpoch = message.topologyEpoch
  writer.int32(topologyEpoch)
  const topologyDescription = message.topologyDescription
  encodeStreamsGroupTopologyDescriptionUpdateRequestTopologyDescription(writer, topologyDescription, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupTopologyDescriptionUpdateRequest(reader: Reader, version: number): StreamsGroupTopologyDescriptionUpdateRequest {
  const groupId = reader.compactString()
  const memberId = reader.compactString()
  const topologyEpoch = reader.int32()
  const topologyDescription = decodeStreamsGroupTopologyDescriptionUpdateRequestTopologyDescription(reader, version)
  reader.skipTaggedFields()
  return { groupId, memberId, topologyEpoch, topologyDescription }
}

/** The response to StreamsGroupTopologyDescriptionUpdate. */
export interface StreamsGroupTopologyDescriptionUpdateResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** The error message, or null. (v0+) */
  readonly errorMessage: string | null
}

/** Input of encode for StreamsGroupTopologyDescriptionUpdateResponse. */
export interface StreamsGroupTopologyDescriptionUpdateResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
}

function encodeStreamsGroupTopologyDescriptionUpdateResponse(writer: Writer, message: StreamsGroupTopologyDescriptionUpdateResponseInput, _version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  writer.compactNullableString(errorMessage)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupTopologyDescriptionUpdateResponse(reader: Reader, _version: number): StreamsGroupTopologyDescriptionUpdateResponse {
  const throttleTimeMs = reader.int32()
  const errorCode = reader.int16()
  const errorMessage = reader.compactNullableString()
  reader.skipTaggedFields()
  return { throttleTimeMs, errorCode, errorMessage }
}
