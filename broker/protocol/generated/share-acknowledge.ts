// Generated from broker/protocol/schema/79-share-acknowledge.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { unsupportedField, checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Acknowledges records of a share group. */
export const shareAcknowledge: ApiCodec<ShareAcknowledgeRequest, ShareAcknowledgeRequestInput, ShareAcknowledgeResponse, ShareAcknowledgeResponseInput> = {
  key: 79,
  name: 'ShareAcknowledge',
  minVersion: 1,
  maxVersion: 2,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('ShareAcknowledgeRequest', version, { min: 1, max: 2 })
      encodeShareAcknowledgeRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('ShareAcknowledgeRequest', version, { min: 1, max: 2 })
      return decodeShareAcknowledgeRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('ShareAcknowledgeResponse', version, { min: 1, max: 2 })
      encodeShareAcknowledgeResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('ShareAcknowledgeResponse', version, { min: 1, max: 2 })
      return decodeShareAcknowledgeResponse(reader, version)
    },
  },
}

/** Acknowledges records of a share group. */
export interface ShareAcknowledgeRequest {
  /** The group id. (v1+) */
  readonly groupId: string | null
  /** The member id. (v1+) */
  readonly memberId: string | null
  /** The share session epoch, which counts the requests in the session. Epoch 0 opens a session, and epoch -1 closes it. (v1+) */
  readonly shareSessionEpoch: number
  /** Whether the request contains acknowledgements of type 4 (renew). (v2+) */
  readonly isRenewAck: boolean
  /** The topics. (v1+) */
  readonly topics: readonly ShareAcknowledgeRequestAcknowledgeTopic[]
}

/** Input of encode for ShareAcknowledgeRequest. */
export interface ShareAcknowledgeRequestInput {
  readonly groupId?: string | null | undefined
  readonly memberId: string | null
  readonly shareSessionEpoch: number
  readonly isRenewAck?: boolean | undefined
  readonly topics: readonly ShareAcknowledgeRequestAcknowledgeTopicInput[]
}

/** The topics. */
export interface ShareAcknowledgeRequestAcknowledgeTopic {
  /** The topic id. (v1+) */
  readonly topicId: Uuid
  /** The partitions. (v1+) */
  readonly partitions: readonly ShareAcknowledgeRequestAcknowledgePartition[]
}

/** Input of encode for ShareAcknowledgeRequestAcknowledgeTopic. */
export interface ShareAcknowledgeRequestAcknowledgeTopicInput {
  readonly topicId: Uuid
  readonly partitions: readonly ShareAcknowledgeRequestAcknowledgePartitionInput[]
}

/** The partitions. */
export interface ShareAcknowledgeRequestAcknowledgePartition {
  /** The partition index. (v1+) */
  readonly partitionIndex: number
  /** The acknowledged offset ranges. (v1+) */
  readonly acknowledgementBatches: readonly ShareAcknowledgeRequestAcknowledgementBatch[]
}

/** Input of encode for ShareAcknowledgeRequestAcknowledgePartition. */
export interface ShareAcknowledgeRequestAcknowledgePartitionInput {
  readonly partitionIndex: number
  readonly acknowledgementBatches: readonly ShareAcknowledgeRequestAcknowledgementBatchInput[]
}

/** The acknowledged offset ranges. */
export interface ShareAcknowledgeRequestAcknowledgementBatch {
  /** First offset of the range. (v1+) */
  readonly firstOffset: number
  /** Last offset of the range, inclusive. (v1+) */
  readonly lastOffset: number
  /** Acknowledgement type for each offset, or one type for the whole range: 0 gap, 1 accept, 2 release, 3 reject, 4 renew. (v1+) */
  readonly acknowledgeTypes: readonly number[]
}

/** Input of encode for ShareAcknowledgeRequestAcknowledgementBatch. */
export interface ShareAcknowledgeRequestAcknowledgementBatchInput {
  readonly firstOffset: number
  readonly lastOffset: number
  readonly acknowledgeTypes: readonly number[]
}

function encodeShareAcknowledgeRequestAcknowledgementBatch(writer: Writer, message: ShareAcknowledgeRequestAcknowledgementBatchInput, _version: number): void {
  const firstOffset = message.firstOffset
  writer.clampedInt64(firstOffset)
  const lastOffset = message.lastOffset
  writer.clampedInt64(lastOffset)
  const acknowledgeTypes = message.acknowledgeTypes
  writer.compactArrayLength(acknowledgeTypes.length)
  for (const item of acknowledgeTypes) writer.int8(item)
  writer.unsignedVarint(0)
}

function decodeShareAcknowledgeRequestAcknowledgementBatch(reader: Reader, _version: number): ShareAcknowledgeRequestAcknowledgementBatch {
  const firstOffset = reader.clampedInt64()
  const lastOffset = reader.clampedInt64()
  let acknowledgeTypes: readonly number[]
  {
    const count = reader.compactArrayLength(1)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int8())
    acknowledgeTypes = items
  }
  reader.skipTaggedFields()
  return { firstOffset, lastOffset, acknowledgeTypes }
}

function encodeShareAcknowledgeRequestAcknowledgePartition(writer: Writer, message: ShareAcknowledgeRequestAcknowledgePartitionInput, version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  const acknowledgementBatches = message.acknowledgementBatches
  writer.compactArrayLength(acknowledgementBatches.length)
  for (const item of acknowledgementBatches) encodeShareAcknowledgeRequestAcknowledgementBatch(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeShareAcknowledgeRequestAcknowledgePartition(reader: Reader, version: number): ShareAcknowledgeRequestAcknowledgePartition {
  const partitionIndex = reader.int32()
  let acknowledgementBatches: readonly ShareAcknowledgeRequestAcknowledgementBatch[]
  {
    const count = reader.compactArrayLength(18)
    const items: ShareAcknowledgeRequestAcknowledgementBatch[] = []
    for (let index = 0; index < count; index++) items.push(decodeShareAcknowledgeRequestAcknowledgementBatch(reader, version))
    acknowledgementBatches = items
  }
  reader.skipTaggedFields()
  return { partitionIndex, acknowledgementBatches }
}

function encodeShareAcknowledgeRequestAcknowledgeTopic(writer: Writer, message: ShareAcknowledgeRequestAcknowledgeTopicInput, version: number): void {
  const topicId = message.topicId
  writer.uuid(topicId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) encodeShareAcknowledgeRequestAcknowledgePartition(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeShareAcknowledgeRequestAcknowledgeTopic(reader: Reader, version: number): ShareAcknowledgeRequestAcknowledgeTopic {
  const topicId = reader.uuid()
  let partitions: readonly ShareAcknowledgeRequestAcknowledgePartition[]
  {
    const count = reader.compactArrayLength(6)
    const items: ShareAcknowledgeRequestAcknowledgePartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeShareAcknowledgeRequestAcknowledgePartition(reader, version))
    partitions = items
  }
  reader.skipTaggedFields()
  return { topicId, partitions }
}

function encodeShareAcknowledgeRequest(writer: Writer, message: ShareAcknowledgeRequestInput, version: number): void {
  const groupId: string | null = message.groupId === undefined ? null : message.groupId
  writer.compactNullableString(groupId)
  const memberId = message.memberId
  writer.compactNullableString(memberId)
  const shareSessionEpoch = message.shareSessionEpoch
  writer.int32(shareSessionEpoch)
  const isRenewAck: boolean = message.isRenewAck ?? false
  if (version === 2) {
    writer.boolean(isRenewAck)
  } else if (isRenewAck !== false) throw unsupportedField('isRenewAck', version)
  const topics = message.topics
  writer.compactArrayLength(topics.length)
  for (const item of topics) encodeShareAcknowledgeRequestAcknowledgeTopic(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeShareAcknowledgeRequest(reader: Reader, version: number): ShareAcknowledgeRequest {
  const groupId = reader.compactNullableString()
  const memberId = reader.compactNullableString()
  const shareSessionEpoch = reader.int32()
  const isRenewAck: boolean = version === 2 ? reader.boolean() : false
  let topics: readonly ShareAcknowledgeRequestAcknowledgeTopic[]
  {
    const count = reader.compactArrayLength(18)
    const items: ShareAcknowledgeRequestAcknowledgeTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeShareAcknowledgeRequestAcknowledgeTopic(reader, version))
    topics = items
  }
  reader.skipTaggedFields()
  return { groupId, memberId, shareSessionEpoch, isRenewAck, topics }
}

/** The response to ShareAcknowledge. */
export interface ShareAcknowledgeResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v1+) */
  readonly throttleTimeMs: number
  /** Error code for this item; 0 means success. (v1+) */
  readonly errorCode: number
  /** The error message, or null. (v1+) */
  readonly errorMessage: string | null
  /** Duration of the acquisition lock, in ms. (v2+) */
  readonly acquisitionLockTimeoutMs: number
  /** The result for each topic. (v1+) */
  readonly responses: readonly ShareAcknowledgeResponseShareAcknowledgeTopicResponse[]
  /** Addresses of the leaders in this response. (v1+) */
  readonly nodeEndpoints: readonly ShareAcknowledgeResponseNodeEndpoint[]
}

/** Input of encode for ShareAcknowledgeResponse. */
export interface ShareAcknowledgeResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
  readonly acquisitionLockTimeoutMs?: number | undefined
  readonly responses: readonly ShareAcknowledgeResponseShareAcknowledgeTopicResponseInput[]
  readonly nodeEndpoints: readonly ShareAcknowledgeResponseNodeEndpointInput[]
}

/** The result for each topic. */
export interface ShareAcknowledgeResponseShareAcknowledgeTopicResponse {
  /** The topic id. (v1+) */
  readonly topicId: Uuid
  /** The partitions. (v1+) */
  readonly partitions: readonly ShareAcknowledgeResponsePartitionData[]
}

/** Input of encode for ShareAcknowledgeResponseShareAcknowledgeTopicResponse. */
export interface ShareAcknowledgeResponseShareAcknowledgeTopicResponseInput {
  readonly topicId: Uuid
  readonly partitions: readonly ShareAcknowledgeResponsePartitionDataInput[]
}

/** The partitions. */
export interface ShareAcknowledgeResponsePartitionData {
  /** The partition index. (v1+) */
  readonly partitionIndex: number
  /** Error code for this item; 0 means success. (v1+) */
  readonly errorCode: number
  /** The error message, or null. (v1+) */
  readonly errorMessage: string | null
  /** The current leader, if the leader has changed. (v1+) */
  readonly currentLeader: ShareAcknowledgeResponseLeaderIdAndEpoch
}

/** Input of encode for ShareAcknowledgeResponsePartitionData. */
export interface ShareAcknowledgeResponsePartitionDataInput {
  readonly partitionIndex: number
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
  readonly currentLeader: ShareAcknowledgeResponseLeaderIdAndEpochInput
}

/** The current leader, if the leader has changed. */
export interface ShareAcknowledgeResponseLeaderIdAndEpoch {
  /** Node id of the leader, or -1 if it is unknown. (v1+) */
  readonly leaderId: number
  /** Leader epoch of the partition. (v1+) */
  readonly leaderEpoch: number
}

/** Input of encode for ShareAcknowledgeResponseLeaderIdAndEpoch. */
export interface ShareAcknowledgeResponseLeaderIdAndEpochInput {
  readonly leaderId: number
  readonly leaderEpoch: number
}

/** Addresses of the leaders in this response. */
export interface ShareAcknowledgeResponseNodeEndpoint {
  /** The broker id. (v1+) */
  readonly nodeId: number
  /** The host name. (v1+) */
  readonly host: string
  /** The port. (v1+) */
  readonly port: number
  /** Rack of the broker, or null. (v1+) */
  readonly rack: string | null
}

/** Input of encode for ShareAcknowledgeResponseNodeEndpoint. */
export interface ShareAcknowledgeResponseNodeEndpointInput {
  readonly nodeId: number
  readonly host: string
  readonly port: number
  readonly rack?: string | null | undefined
}

function encodeShareAcknowledgeResponseNodeEndpoint(writer: Writer, message: ShareAcknowledgeResponseNodeEndpointInput, _version: number): void {
  const nodeId = message.nodeId
  writer.int32(nodeId)
  const host = message.host
  writer.compactString(host)
  const port = message.port
  writer.int32(port)
  const rack: string | null = message.rack === undefined ? null : message.rack
  writer.compactNullableString(rack)
  writer.unsignedVarint(0)
}

function decodeShareAcknowledgeResponseNodeEndpoint(reader: Reader, _version: number): ShareAcknowledgeResponseNodeEndpoint {
  const nodeId = reader.int32()
  const host = reader.compactString()
  const port = reader.int32()
  const rack = reader.compactNullableString()
  reader.skipTaggedFields()
  return { nodeId, host, port, rack }
}

function encodeShareAcknowledgeResponseLeaderIdAndEpoch(writer: Writer, message: ShareAcknowledgeResponseLeaderIdAndEpochInput, _version: number): void {
  const leaderId = message.leaderId
  writer.int32(leaderId)
  const leaderEpoch = message.leaderEpoch
  writer.int32(leaderEpoch)
  writer.unsignedVarint(0)
}

function decodeShareAcknowledgeResponseLeaderIdAndEpoch(reader: Reader, _version: number): ShareAcknowledgeResponseLeaderIdAndEpoch {
  const leaderId = reader.int32()
  const leaderEpoch = reader.int32()
  reader.skipTaggedFields()
  return { leaderId, leaderEpoch }
}

function encodeShareAcknowledgeResponsePartitionData(writer: Writer, message: ShareAcknowledgeResponsePartitionDataInput, version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  writer.compactNullableString(errorMessage)
  const currentLeader = message.currentLeader
  encodeShareAcknowledgeResponseLeaderIdAndEpoch(writer, currentLeader, version)
  writer.unsignedVarint(0)
}

function decodeShareAcknowledgeResponsePartitionData(reader: Reader, version: number): ShareAcknowledgeResponsePartitionData {
  const partitionIndex = reader.int32()
  const errorCode = reader.int16()
  const errorMessage = reader.compactNullableString()
  const currentLeader = decodeShareAcknowledgeResponseLeaderIdAndEpoch(reader, version)
  reader.skipTaggedFields()
  return { partitionIndex, errorCode, errorMessage, currentLeader }
}

function encodeShareAcknowledgeResponseShareAcknowledgeTopicResponse(writer: Writer, message: ShareAcknowledgeResponseShareAcknowledgeTopicResponseInput, version: number): void {
  const topicId = message.topicId
  writer.uuid(topicId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) encodeShareAcknowledgeResponsePartitionData(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeShareAcknowledgeResponseShareAcknowledgeTopicResponse(reader: Reader, version: number): ShareAcknowledgeResponseShareAcknowledgeTopicResponse {
  const topicId = reader.uuid()
  let partitions: readonly ShareAcknowledgeResponsePartitionData[]
  {
    const count = reader.compactArrayLength(17)
    const items: ShareAcknowledgeResponsePartitionData[] = []
    for (let index = 0; index < count; index++) items.push(decodeShareAcknowledgeResponsePartitionData(reader, version))
    partitions = items
  }
  reader.skipTaggedFields()
  return { topicId, partitions }
}

function encodeShareAcknowledgeResponse(writer: Writer, message: ShareAcknowledgeResponseInput, version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  writer.compactNullableString(errorMessage)
  if (version === 2) {
    const acquisitionLockTimeoutMs: number = message.acquisitionLockTimeoutMs ?? 0
    writer.int32(acquisitionLockTimeoutMs)
  }
  const responses = message.responses
  writer.compactArrayLength(responses.length)
  for (const item of responses) encodeShareAcknowledgeResponseShareAcknowledgeTopicResponse(writer, item, version)
  const nodeEndpoints = message.nodeEndpoints
  writer.compactArrayLength(nodeEndpoints.length)
  for (const item of nodeEndpoints) encodeShareAcknowledgeResponseNodeEndpoint(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeShareAcknowledgeResponse(reader: Reader, version: number): ShareAcknowledgeResponse {
  const throttleTimeMs = reader.int32()
  const errorCode = reader.int16()
  const errorMessage = reader.compactNullableString()
  const acquisitionLockTimeoutMs: number = version === 2 ? reader.int32() : 0
  let responses: readonly ShareAcknowledgeResponseShareAcknowledgeTopicResponse[]
  {
    const count = reader.compactArrayLength(18)
    const items: ShareAcknowledgeResponseShareAcknowledgeTopicResponse[] = []
    for (let index = 0; index < count; index++) items.push(decodeShareAcknowledgeResponseShareAcknowledgeTopicResponse(reader, version))
    responses = items
  }
  let nodeEndpoints: readonly ShareAcknowledgeResponseNodeEndpoint[]
  {
    const count = reader.compactArrayLength(11)
    const items: ShareAcknowledgeResponseNodeEndpoint[] = []
    for (let index = 0; index < count; index++) items.push(decodeShareAcknowledgeResponseNodeEndpoint(reader, version))
    nodeEndpoints = items
  }
  reader.skipTaggedFields()
  return { throttleTimeMs, errorCode, errorMessage, acquisitionLockTimeoutMs, responses, nodeEndpoints }
}
