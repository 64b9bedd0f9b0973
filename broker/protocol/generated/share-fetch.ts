// Generated from broker/protocol/schema/78-share-fetch.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { unsupportedField, checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { RecordsInput, Writer } from '../writer.ts'

/** Acquires records for a member of a share group. The request can also acknowledge records. */
export const shareFetch: ApiCodec<ShareFetchRequest, ShareFetchRequestInput, ShareFetchResponse, ShareFetchResponseInput> = {
  key: 78,
  name: 'ShareFetch',
  minVersion: 1,
  maxVersion: 2,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('ShareFetchRequest', version, { min: 1, max: 2 })
      encodeShareFetchRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('ShareFetchRequest', version, { min: 1, max: 2 })
      return decodeShareFetchRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('ShareFetchResponse', version, { min: 1, max: 2 })
      encodeShareFetchResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('ShareFetchResponse', version, { min: 1, max: 2 })
      return decodeShareFetchResponse(reader, version)
    },
  },
}

/** Acquires records for a member of a share group. The request can also acknowledge records. */
export interface ShareFetchRequest {
  /** The group id. (v1+) */
  readonly groupId: string | null
  /** The member id. (v1+) */
  readonly memberId: string | null
  /** The share session epoch, which counts the requests in the session. Epoch 0 opens a session, and epoch -1 closes it. (v1+) */
  readonly shareSessionEpoch: number
  /** Maximum time to wait for records, in ms. (v1+) */
  readonly maxWaitMs: number
  /** Minimum size of the response, in bytes. (v1+) */
  readonly minBytes: number
  /** Maximum size of the records, in bytes. (v1+) */
  readonly maxBytes: number
  /** Maximum number of records to acquire. The broker may acquire more records, so that the last batch is complete. (v1+) */
  readonly maxRecords: number
  /** Preferred number of records in an acquired batch. (v1+) */
  readonly batchSize: number
  /** The acquire mode. With 0 (batch_optimized), the broker acquires whole batches. With 1 (record_limit), it acquires at most maxRecords records. (v2+) */
  readonly shareAcquireMode: number
  /** Whether the request contains acknowledgements of type 4 (renew). (v2+) */
  readonly isRenewAck: boolean
  /** The topics. (v1+) */
  readonly topics: readonly ShareFetchRequestFetchTopic[]
  /** The topics to remove from the share session. (v1+) */
  readonly forgottenTopicsData: readonly ShareFetchRequestForgottenTopic[]
}

/** Input of encode for ShareFetchRequest. */
export interface ShareFetchRequestInput {
  readonly groupId?: string | null | undefined
  readonly memberId: string | null
  readonly shareSessionEpoch: number
  readonly maxWaitMs: number
  readonly minBytes: number
  readonly maxBytes?: number | undefined
  readonly maxRecords: number
  readonly batchSize: number
  readonly shareAcquireMode?: number | undefined
  readonly isRenewAck?: boolean | undefined
  readonly topics: readonly ShareFetchRequestFetchTopicInput[]
  readonly forgottenTopicsData: readonly ShareFetchRequestForgottenTopicInput[]
}

/** The topics. */
export interface ShareFetchRequestFetchTopic {
  /** The topic id. (v1+) */
  readonly topicId: Uuid
  /** The partitions. (v1+) */
  readonly partitions: readonly ShareFetchRequestFetchPartition[]
}

/** Input of encode for ShareFetchRequestFetchTopic. */
export interface ShareFetchRequestFetchTopicInput {
  readonly topicId: Uuid
  readonly partitions: readonly ShareFetchRequestFetchPartitionInput[]
}

/** The partitions. */
export interface ShareFetchRequestFetchPartition {
  /** The partition index. (v1+) */
  readonly partitionIndex: number
  /** The acknowledged offset ranges. (v1+) */
  readonly acknowledgementBatches: readonly ShareFetchRequestAcknowledgementBatch[]
}

/** Input of encode for ShareFetchRequestFetchPartition. */
export interface ShareFetchRequestFetchPartitionInput {
  readonly partitionIndex: number
  readonly acknowledgementBatches: readonly ShareFetchRequestAcknowledgementBatchInput[]
}

/** The acknowledged offset ranges. */
export interface ShareFetchRequestAcknowledgementBatch {
  /** First offset of the range. (v1+) */
  readonly firstOffset: number
  /** Last offset of the range, inclusive. (v1+) */
  readonly lastOffset: number
  /** Acknowledgement type for each offset, or one type for the whole range: 0 gap, 1 accept, 2 release, 3 reject, 4 renew. (v1+) */
  readonly acknowledgeTypes: readonly number[]
}

/** Input of encode for ShareFetchRequestAcknowledgementBatch. */
export interface ShareFetchRequestAcknowledgementBatchInput {
  readonly firstOffset: number
  readonly lastOffset: number
  readonly acknowledgeTypes: readonly number[]
}

/** The topics to remove from the share session. */
export interface ShareFetchRequestForgottenTopic {
  /** The topic id. (v1+) */
  readonly topicId: Uuid
  /** The partitions. (v1+) */
  readonly partitions: readonly number[]
}

/** Input of encode for ShareFetchRequestForgottenTopic. */
export interface ShareFetchRequestForgottenTopicInput {
  readonly topicId: Uuid
  readonly partitions: readonly number[]
}

function encodeShareFetchRequestForgottenTopic(writer: Writer, message: ShareFetchRequestForgottenTopicInput, _version: number): void {
  const topicId = message.topicId
  writer.uuid(topicId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) writer.int32(item)
  writer.unsignedVarint(0)
}

function decodeShareFetchRequestForgottenTopic(reader: Reader, _version: number): ShareFetchRequestForgottenTopic {
  const topicId = reader.uuid()
  let partitions: readonly number[]
  {
    const count = reader.compactArrayLength(4)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int32())
    partitions = items
  }
  reader.skipTaggedFields()
  return { topicId, partitions }
}

function encodeShareFetchRequestAcknowledgementBatch(writer: Writer, message: ShareFetchRequestAcknowledgementBatchInput, _version: number): void {
  const firstOffset = message.firstOffset
  writer.clampedInt64(firstOffset)
  const lastOffset = message.lastOffset
  writer.clampedInt64(lastOffset)
  const acknowledgeTypes = message.acknowledgeTypes
  writer.compactArrayLength(acknowledgeTypes.length)
  for (const item of acknowledgeTypes) writer.int8(item)
  writer.unsignedVarint(0)
}

function decodeShareFetchRequestAcknowledgementBatch(reader: Reader, _version: number): ShareFetchRequestAcknowledgementBatch {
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

function encodeShareFetchRequestFetchPartition(writer: Writer, message: ShareFetchRequestFetchPartitionInput, version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  const acknowledgementBatches = message.acknowledgementBatches
  writer.compactArrayLength(acknowledgementBatches.length)
  for (const item of acknowledgementBatches) encodeShareFetchRequestAcknowledgementBatch(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeShareFetchRequestFetchPartition(reader: Reader, version: number): ShareFetchRequestFetchPartition {
  const partitionIndex = reader.int32()
  let acknowledgementBatches: readonly ShareFetchRequestAcknowledgementBatch[]
  {
    const count = reader.compactArrayLength(18)
    const items: ShareFetchRequestAcknowledgementBatch[] = []
    for (let index = 0; index < count; index++) items.push(decodeShareFetchRequestAcknowledgementBatch(reader, version))
    acknowledgementBatches = items
  }
  reader.skipTaggedFields()
  return { partitionIndex, acknowledgementBatches }
}

function encodeShareFetchRequestFetchTopic(writer: Writer, message: ShareFetchRequestFetchTopicInput, version: number): void {
  const topicId = message.topicId
  writer.uuid(topicId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) encodeShareFetchRequestFetchPartition(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeShareFetchRequestFetchTopic(reader: Reader, version: number): ShareFetchRequestFetchTopic {
  const topicId = reader.uuid()
  let partitions: readonly ShareFetchRequestFetchPartition[]
  {
    const count = reader.compactArrayLength(6)
    const items: ShareFetchRequestFetchPartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeShareFetchRequestFetchPartition(reader, version))
    partitions = items
  }
  reader.skipTaggedFields()
  return { topicId, partitions }
}

function encodeShareFetchRequest(writer: Writer, message: ShareFetchRequestInput, version: number): void {
  const groupId: string | null = message.groupId === undefined ? null : message.groupId
  writer.compactNullableString(groupId)
  const memberId = message.memberId
  writer.compactNullableString(memberId)
  const shareSessionEpoch = message.shareSessionEpoch
  writer.int32(shareSessionEpoch)
  const maxWaitMs = message.maxWaitMs
  writer.int32(maxWaitMs)
  const minBytes = message.minBytes
  writer.int32(minBytes)
  const maxBytes: number = message.maxBytes ?? 2147483647
  writer.int32(maxBytes)
  const maxRecords = message.maxRecords
  writer.int32(maxRecords)
  const batchSize = message.batchSize
  writer.int32(batchSize)
  if (version === 2) {
    const shareAcquireMode: number = message.shareAcquireMode ?? 0
    writer.int8(shareAcquireMode)
  }
  const isRenewAck: boolean = message.isRenewAck ?? false
  if (version === 2) {
    writer.boolean(isRenewAck)
  } else if (isRenewAck !== false) throw unsupportedField('isRenewAck', version)
  const topics = message.topics
  writer.compactArrayLength(topics.length)
  for (const item of topics) encodeShareFetchRequestFetchTopic(writer, item, version)
  const forgottenTopicsData = message.forgottenTopicsData
  writer.compactArrayLength(forgottenTopicsData.length)
  for (const item of forgottenTopicsData) encodeShareFetchRequestForgottenTopic(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeShareFetchRequest(reader: Reader, version: number): ShareFetchRequest {
  const groupId = reader.compactNullableString()
  const memberId = reader.compactNullableString()
  const shareSessionEpoch = reader.int32()
  const maxWaitMs = reader.int32()
  const minBytes = reader.int32()
  const maxBytes = reader.int32()
  const maxRecords = reader.int32()
  const batchSize = reader.int32()
  const shareAcquireMode: number = version === 2 ? reader.int8() : 0
  const isRenewAck: boolean = version === 2 ? reader.boolean() : false
  let topics: readonly ShareFetchRequestFetchTopic[]
  {
    const count = reader.compactArrayLength(18)
    const items: ShareFetchRequestFetchTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeShareFetchRequestFetchTopic(reader, version))
    topics = items
  }
  let forgottenTopicsData: readonly ShareFetchRequestForgottenTopic[]
  {
    const count = reader.compactArrayLength(18)
    const items: ShareFetchRequestForgottenTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeShareFetchRequestForgottenTopic(reader, version))
    forgottenTopicsData = items
  }
  reader.skipTaggedFields()
  return { groupId, memberId, shareSessionEpoch, maxWaitMs, minBytes, maxBytes, maxRecords, batchSize, shareAcquireMode, isRenewAck, topics, forgottenTopicsData }
}

/** The response to ShareFetch. */
export interface ShareFetchResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v1+) */
  readonly throttleTimeMs: number
  /** Error code for this item; 0 means success. (v1+) */
  readonly errorCode: number
  /** The error message, or null. (v1+) */
  readonly errorMessage: string | null
  /** Duration of the acquisition lock, in ms. (v1+) */
  readonly acquisitionLockTimeoutMs: number
  /** The result for each topic. (v1+) */
  readonly responses: readonly ShareFetchResponseShareFetchableTopicResponse[]
  /** Addresses of the leaders in this response. (v1+) */
  readonly nodeEndpoints: readonly ShareFetchResponseNodeEndpoint[]
}

/** Input of encode for ShareFetchResponse. */
export interface ShareFetchResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
  readonly acquisitionLockTimeoutMs: number
  readonly responses: readonly ShareFetchResponseShareFetchableTopicResponseInput[]
  readonly nodeEndpoints: readonly ShareFetchResponseNodeEndpointInput[]
}

/** The result for each topic. */
export interface ShareFetchResponseShareFetchableTopicResponse {
  /** The topic id. (v1+) */
  readonly topicId: Uuid
  /** The partitions. (v1+) */
  readonly partitions: readonly ShareFetchResponsePartitionData[]
}

/** Input of encode for ShareFetchResponseShareFetchableTopicResponse. */
export interface ShareFetchResponseShareFetchableTopicResponseInput {
  readonly topicId: Uuid
  readonly partitions: readonly ShareFetchResponsePartitionDataInput[]
}

/** The partitions. */
export interface ShareFetchResponsePartitionData {
  /** The partition index. (v1+) */
  readonly partitionIndex: number
  /** Error code for this item; 0 means success. (v1+) */
  readonly errorCode: number
  /** The error message, or null. (v1+) */
  readonly errorMessage: string | null
  /** Error code for the acknowledgements; 0 means success. (v1+) */
  readonly acknowledgeErrorCode: number
  /** Error message for the acknowledgements, or null. (v1+) */
  readonly acknowledgeErrorMessage: string | null
  /** The current leader, if the leader has changed. (v1+) */
  readonly currentLeader: ShareFetchResponseLeaderIdAndEpoch
  /** The record batches. (v1+) */
  readonly records: Buffer
  /** The acquired offset ranges. (v1+) */
  readonly acquiredRecords: readonly ShareFetchResponseAcquiredRecords[]
}

/** Input of encode for ShareFetchResponsePartitionData. */
export interface ShareFetchResponsePartitionDataInput {
  readonly partitionIndex: number
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
  readonly acknowledgeErrorCode: number
  readonly acknowledgeErrorMessage?: string | null | undefined
  readonly currentLeader: ShareFetchResponseLeaderIdAndEpochInput
  readonly records: RecordsInput
  readonly acquiredRecords: readonly ShareFetchResponseAcquiredRecordsInput[]
}

/** The current leader, if the leader has changed. */
export interface ShareFetchResponseLeaderIdAndEpoch {
  /** Node id of the leader, or -1 if it is unknown. (v1+) */
  readonly leaderId: number
  /** Leader epoch of the partition. (v1+) */
  readonly leaderEpoch: number
}

/** Input of encode for ShareFetchResponseLeaderIdAndEpoch. */
export interface ShareFetchResponseLeaderIdAndEpochInput {
  readonly leaderId: number
  readonly leaderEpoch: number
}

/** The acquired offset ranges. */
export interface ShareFetchResponseAcquiredRecords {
  /** First offset of the range. (v1+) */
  readonly firstOffset: number
  /** Last offset of the range, inclusive. (v1+) */
  readonly lastOffset: number
  /** Number of times that the records were delivered. (v1+) */
  readonly deliveryCount: number
}

/** Input of encode for ShareFetchResponseAcquiredRecords. */
export interface ShareFetchResponseAcquiredRecordsInput {
  readonly firstOffset: number
  readonly lastOffset: number
  readonly deliveryCount: number
}

/** Addresses of the leaders in this response. */
export interface ShareFetchResponseNodeEndpoint {
  /** The broker id. (v1+) */
  readonly nodeId: number
  /** The host name. (v1+) */
  readonly host: string
  /** The port. (v1+) */
  readonly port: number
  /** Rack of the broker, or null. (v1+) */
  readonly rack: string | null
}

/** Input of encode for ShareFetchResponseNodeEndpoint. */
export interface ShareFetchResponseNodeEndpointInput {
  readonly nodeId: number
  readonly host: string
  readonly port: number
  readonly rack?: string | null | undefined
}

function encodeShareFetchResponseNodeEndpoint(writer: Writer, message: ShareFetchResponseNodeEndpointInput, _version: number): void {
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

function decodeShareFetchResponseNodeEndpoint(reader: Reader, _version: number): ShareFetchResponseNodeEndpoint {
  const nodeId = reader.int32()
  const host = reader.compactString()
  const port = reader.int32()
  const rack = reader.compactNullableString()
  reader.skipTaggedFields()
  return { nodeId, host, port, rack }
}

function encodeShareFetchResponseAcquiredRecords(writer: Writer, message: ShareFetchResponseAcquiredRecordsInput, _version: number): void {
  const firstOffset = message.firstOffset
  writer.clampedInt64(firstOffset)
  const lastOffset = message.lastOffset
  writer.clampedInt64(lastOffset)
  const deliveryCount = message.deliveryCount
  writer.int16(deliveryCount)
  writer.unsignedVarint(0)
}

function decodeShareFetchResponseAcquiredRecords(reader: Reader, _version: number): ShareFetchResponseAcquiredRecords {
  const firstOffset = reader.clampedInt64()
  const lastOffset = reader.clampedInt64()
  const deliveryCount = reader.int16()
  reader.skipTaggedFields()
  return { firstOffset, lastOffset, deliveryCount }
}

function encodeShareFetchResponseLeaderIdAndEpoch(writer: Writer, message: ShareFetchResponseLeaderIdAndEpochInput, _version: number): void {
  const leaderId = message.leaderId
  writer.int32(leaderId)
  const leaderEpoch = message.leaderEpoch
  writer.int32(leaderEpoch)
  writer.unsignedVarint(0)
}

function decodeShareFetchResponseLeaderIdAndEpoch(reader: Reader, _version: number): ShareFetchResponseLeaderIdAndEpoch {
  const leaderId = reader.int32()
  const leaderEpoch = reader.int32()
  reader.skipTaggedFields()
  return { leaderId, leaderEpoch }
}

function encodeShareFetchResponsePartitionData(writer: Writer, message: ShareFetchResponsePartitionDataInput, version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  writer.compactNullableString(errorMessage)
  const acknowledgeErrorCode = message.acknowledgeErrorCode
  writer.int16(acknowledgeErrorCode)
  const acknowledgeErrorMessage: string | null = message.acknowledgeErrorMessage === undefined ? null : message.acknowledgeErrorMessage
  writer.compactNullableString(acknowledgeErrorMessage)
  const currentLeader = message.currentLeader
  encodeShareFetchResponseLeaderIdAndEpoch(writer, currentLeader, version)
  const records = message.records
  writer.compactRecords(records)
  const acquiredRecords = message.acquiredRecords
  writer.compactArrayLength(acquiredRecords.length)
  for (const item of acquiredRecords) encodeShareFetchResponseAcquiredRecords(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeShareFetchResponsePartitionData(reader: Reader, version: number): ShareFetchResponsePartitionData {
  const partitionIndex = reader.int32()
  const errorCode = reader.int16()
  const errorMessage = reader.compactNullableString()
  const acknowledgeErrorCode = reader.int16()
  const acknowledgeErrorMessage = reader.compactNullableString()
  const currentLeader = decodeShareFetchResponseLeaderIdAndEpoch(reader, version)
  const records = reader.compactRecords()
  let acquiredRecords: readonly ShareFetchResponseAcquiredRecords[]
  {
    const count = reader.compactArrayLength(19)
    const items: ShareFetchResponseAcquiredRecords[] = []
    for (let index = 0; index < count; index++) items.push(decodeShareFetchResponseAcquiredRecords(reader, version))
    acquiredRecords = items
  }
  reader.skipTaggedFields()
  return { partitionIndex, errorCode, errorMessage, acknowledgeErrorCode, acknowledgeErrorMessage, currentLeader, records, acquiredRecords }
}

function encodeShareFetchResponseShareFetchableTopicResponse(writer: Writer, message: ShareFetchResponseShareFetchableTopicResponseInput, version: number): void {
  const topicId = message.topicId
  writer.uuid(topicId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) encodeShareFetchResponsePartitionData(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeShareFetchResponseShareFetchableTopicResponse(reader: Reader, version: number): ShareFetchResponseShareFetchableTopicResponse {
  const topicId = reader.uuid()
  let partitions: readonly ShareFetchResponsePartitionData[]
  {
    const count = reader.compactArrayLength(22)
    const items: ShareFetchResponsePartitionData[] = []
    for (let index = 0; index < count; index++) items.push(decodeShareFetchResponsePartitionData(reader, version))
    partitions = items
  }
  reader.skipTaggedFields()
  return { topicId, partitions }
}

function encodeShareFetchResponse(writer: Writer, message: ShareFetchResponseInput, version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  writer.compactNullableString(errorMessage)
  const acquisitionLockTimeoutMs = message.acquisitionLockTimeoutMs
  writer.int32(acquisitionLockTimeoutMs)
  const responses = message.responses
  writer.compactArrayLength(responses.length)
  for (const item of responses) encodeShareFetchResponseShareFetchableTopicResponse(writer, item, version)
  const nodeEndpoints = message.nodeEndpoints
  writer.compactArrayLength(nodeEndpoints.length)
  for (const item of nodeEndpoints) encodeShareFetchResponseNodeEndpoint(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeShareFetchResponse(reader: Reader, version: number): ShareFetchResponse {
  const throttleTimeMs = reader.int32()
  const errorCode = reader.int16()
  const errorMessage = reader.compactNullableString()
  const acquisitionLockTimeoutMs = reader.int32()
  let responses: readonly ShareFetchResponseShareFetchableTopicResponse[]
  {
    const count = reader.compactArrayLength(18)
    const items: ShareFetchResponseShareFetchableTopicResponse[] = []
    for (let index = 0; index < count; index++) items.push(decodeShareFetchResponseShareFetchableTopicResponse(reader, version))
    responses = items
  }
  let nodeEndpoints: readonly ShareFetchResponseNodeEndpoint[]
  {
    const count = reader.compactArrayLength(11)
    const items: ShareFetchResponseNodeEndpoint[] = []
    for (let index = 0; index < count; index++) items.push(decodeShareFetchResponseNodeEndpoint(reader, version))
    nodeEndpoints = items
  }
  reader.skipTaggedFields()
  return { throttleTimeMs, errorCode, errorMessage, acquisitionLockTimeoutMs, responses, nodeEndpoints }
}
