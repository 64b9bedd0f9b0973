// Generated from broker/protocol/schema/68-consumer-group-heartbeat.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { unsupportedField, checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Joins, stays in or leaves a group that uses the consumer rebalance protocol (KIP-848). */
export const consumerGroupHeartbeat: ApiCodec<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatRequestInput, ConsumerGroupHeartbeatResponse, ConsumerGroupHeartbeatResponseInput> = {
  key: 68,
  name: 'ConsumerGroupHeartbeat',
  minVersion: 0,
  maxVersion: 1,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('ConsumerGroupHeartbeatRequest', version, { min: 0, max: 1 })
      encodeConsumerGroupHeartbeatRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('ConsumerGroupHeartbeatRequest', version, { min: 0, max: 1 })
      return decodeConsumerGroupHeartbeatRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('ConsumerGroupHeartbeatResponse', version, { min: 0, max: 1 })
      encodeConsumerGroupHeartbeatResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('ConsumerGroupHeartbeatResponse', version, { min: 0, max: 1 })
      return decodeConsumerGroupHeartbeatResponse(reader, version)
    },
  },
}

/** Joins, stays in or leaves a group that uses the consumer rebalance protocol (KIP-848). */
export interface ConsumerGroupHeartbeatRequest {
  /** The group id. (v0+) */
  readonly groupId: string
  /** The member id. (v0+) */
  readonly memberId: string
  /** The member epoch: 0 to join, -1 to leave, -2 if a static member leaves temporarily. (v0+) */
  readonly memberEpoch: number
  /** The static member id (group.instance.id), or null. (v0+) */
  readonly instanceId: string | null
  /** Rack of the member, or null if it has no rack or the rack has not changed. (v0+) */
  readonly rackId: string | null
  /** Maximum time for the member to revoke partitions, in ms, or -1 if this timeout has not changed. (v0+) */
  readonly rebalanceTimeoutMs: number
  /** Names of the subscribed topics, or null if they have not changed. (v0+) */
  readonly subscribedTopicNames: readonly string[] | null
  /** Regular expression for the subscribed topics, or null if it has not changed. (v1+) */
  readonly subscribedTopicRegex: string | null
  /** Name of the requested assignor. Null if the member requests none or the assignor has not changed. (v0+) */
  readonly serverAssignor: string | null
  /** The partitions that the member owns, or null if they have not changed. (v0+) */
  readonly topicPartitions: readonly ConsumerGroupHeartbeatRequestTopicPartition[] | null
}

/** Input of encode for ConsumerGroupHeartbeatRequest. */
export interface ConsumerGroupHeartbeatRequestInput {
  readonly groupId: string
  readonly memberId: string
  readonly memberEpoch: number
  readonly instanceId?: string | null | undefined
  readonly rackId?: string | null | undefined
  readonly rebalanceTimeoutMs?: number | undefined
  readonly subscribedTopicNames?: readonly string[] | null | undefined
  readonly subscribedTopicRegex?: string | null | undefined
  readonly serverAssignor?: string | null | undefined
  readonly topicPartitions?: readonly ConsumerGroupHeartbeatRequestTopicPartitionInput[] | null | undefined
}

/** The partitions that the member owns, or null if they have not changed. */
export interface ConsumerGroupHeartbeatRequestTopicPartition {
  /** The topic id. (v0+) */
  readonly topicId: Uuid
  /** The partitions. (v0+) */
  readonly partitions: readonly number[]
}

/** Input of encode for ConsumerGroupHeartbeatRequestTopicPartition. */
export interface ConsumerGroupHeartbeatRequestTopicPartitionInput {
  readonly topicId: Uuid
  readonly partitions: readonly number[]
}

function encodeConsumerGroupHeartbeatRequestTopicPartition(writer: Writer, message: ConsumerGroupHeartbeatRequestTopicPartitionInput, _version: number): void {
  const topicId = message.topicId
  writer.uuid(topicId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) writer.int32(item)
  writer.unsignedVarint(0)
}

function decodeConsumerGroupHeartbeatRequestTopicPartition(reader: Reader, _version: number): ConsumerGroupHeartbeatRequestTopicPartition {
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

function encodeConsumerGroupHeartbeatRequest(writer: Writer, message: ConsumerGroupHeartbeatRequestInput, version: number): void {
  const groupId = message.groupId
  writer.compactString(groupId)
  const memberId = message.memberId
  writer.compactString(memberId)
  const memberEpoch = message.memberEpoch
  writer.int32(memberEpoch)
  const instanceId: string | null = message.instanceId === undefined ? null : message.instanceId
  writer.compactNullableString(instanceId)
  const rackId: string | null = message.rackId === undefined ? null : message.rackId
  writer.compactNullableString(rackId)
  const rebalanceTimeoutMs: number = message.rebalanceTimeoutMs ?? -1
  writer.int32(rebalanceTimeoutMs)
  const subscribedTopicNames: readonly string[] | null = message.subscribedTopicNames === undefined ? null : message.subscribedTopicNames
  writer.compactArrayLength(subscribedTopicNames === null ? -1 : subscribedTopicNames.length)
  if (subscribedTopicNames !== null) for (const item of subscribedTopicNames) writer.compactString(item)
  const subscribedTopicRegex: string | null = message.subscribedTopicRegex === undefined ? null : message.subscribedTopicRegex
  if (version === 1) {
    writer.compactNullableString(subscribedTopicRegex)
  } else if (subscribedTopicRegex !== null) throw unsupportedField('subscribedTopicRegex', version)
  const serverAssignor: string | null = message.serverAssignor === undefined ? null : message.serverAssignor
  writer.compactNullableString(serverAssignor)
  const topicPartitions: readonly ConsumerGroupHeartbeatRequestTopicPartitionInput[] | null = message.topicPartitions === undefined ? null : message.topicPartitions
  writer.compactArrayLength(topicPartitions === null ? -1 : topicPartitions.length)
  if (topicPartitions !== null) for (const item of topicPartitions) encodeConsumerGroupHeartbeatRequestTopicPartition(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeConsumerGroupHeartbeatRequest(reader: Reader, version: number): ConsumerGroupHeartbeatRequest {
  const groupId = reader.compactString()
  const memberId = reader.compactString()
  const memberEpoch = reader.int32()
  const instanceId = reader.compactNullableString()
  const rackId = reader.compactNullableString()
  const rebalanceTimeoutMs = reader.int32()
  let subscribedTopicNames: readonly string[] | null
  {
    const count = reader.compactNullableArrayLength(1)
    const items: string[] = []
    for (let index = 0; index < count; index++) items.push(reader.compactString())
    subscribedTopicNames = count < 0 ? null : items
  }
  const subscribedTopicRegex: string | null = version === 1 ? reader.compactNullableString() : null
  const serverAssignor = reader.compactNullableString()
  let topicPartitions: readonly ConsumerGroupHeartbeatRequestTopicPartition[] | null
  {
    const count = reader.compactNullableArrayLength(18)
    const items: ConsumerGroupHeartbeatRequestTopicPartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeConsumerGroupHeartbeatRequestTopicPartition(reader, version))
    topicPartitions = count < 0 ? null : items
  }
  reader.skipTaggedFields()
  return { groupId, memberId, memberEpoch, instanceId, rackId, rebalanceTimeoutMs, subscribedTopicNames, subscribedTopicRegex, serverAssignor, topicPartitions }
}

/** The response to ConsumerGroupHeartbeat. */
export interface ConsumerGroupHeartbeatResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** The error message, or null. (v0+) */
  readonly errorMessage: string | null
  /** The member id that the coordinator generated, or null. (v0+) */
  readonly memberId: string | null
  /** The member epoch. (v0+) */
  readonly memberEpoch: number
  /** Interval between heartbeats, in ms. (v0+) */
  readonly heartbeatIntervalMs: number
  /** The assigned partitions, or null if they have not changed. (v0+) */
  readonly assignment: ConsumerGroupHeartbeatResponseAssignment | null
}

/** Input of encode for ConsumerGroupHeartbeatResponse. */
export interface ConsumerGroupHeartbeatResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
  readonly memberId?: string | null | undefined
  readonly memberEpoch: number
  readonly heartbeatIntervalMs: number
  readonly assignment?: ConsumerGroupHeartbeatResponseAssignmentInput | null | undefined
}

/** The assigned partitions, or null if they have not changed. */
export interface ConsumerGroupHeartbeatResponseAssignment {
  /** The assigned partitions. (v0+) */
  readonly topicPartitions: readonly ConsumerGroupHeartbeatResponseTopicPartition[]
}

/** Input of encode for ConsumerGroupHeartbeatResponseAssignment. */
export interface ConsumerGroupHeartbeatResponseAssignmentInput {
  readonly topicPartitions: readonly ConsumerGroupHeartbeatResponseTopicPartitionInput[]
}

/** The assigned partitions. */
export interface ConsumerGroupHeartbeatResponseTopicPartition {
  /** The topic id. (v0+) */
  readonly topicId: Uuid
  /** The partitions. (v0+) */
  readonly partitions: readonly number[]
}

/** Input of encode for ConsumerGroupHeartbeatResponseTopicPartition. */
export interface ConsumerGroupHeartbeatResponseTopicPartitionInput {
  readonly topicId: Uuid
  readonly partitions: readonly number[]
}

function encodeConsumerGroupHeartbeatResponseTopicPartition(writer: Writer, message: ConsumerGroupHeartbeatResponseTopicPartitionInput, _version: number): void {
  const topicId = message.topicId
  writer.uuid(topicId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) writer.int32(item)
  writer.unsignedVarint(0)
}

function decodeConsumerGroupHeartbeatResponseTopicPartition(reader: Reader, _version: number): ConsumerGroupHeartbeatResponseTopicPartition {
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

function encodeConsumerGroupHeartbeatResponseAssignment(writer: Writer, message: ConsumerGroupHeartbeatResponseAssignmentInput, version: number): void {
  const topicPartitions = message.topicPartitions
  writer.compactArrayLength(topicPartitions.length)
  for (const item of topicPartitions) encodeConsumerGroupHeartbeatResponseTopicPartition(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeConsumerGroupHeartbeatResponseAssignment(reader: Reader, version: number): ConsumerGroupHeartbeatResponseAssignment {
  let topicPartitions: readonly ConsumerGroupHeartbeatResponseTopicPartition[]
  {
    const count = reader.compactArrayLength(18)
    const items: ConsumerGroupHeartbeatResponseTopicPartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeConsumerGroupHeartbeatResponseTopicPartition(reader, version))
    topicPartitions = items
  }
  reader.skipTaggedFields()
  return { topicPartitions }
}

function encodeConsumerGroupHeartbeatResponse(writer: Writer, message: ConsumerGroupHeartbeatResponseInput, version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  writer.compactNullableString(errorMessage)
  const memberId: string | null = message.memberId === undefined ? null : message.memberId
  writer.compactNullableString(memberId)
  const memberEpoch = message.memberEpoch
  writer.int32(memberEpoch)
  const heartbeatIntervalMs = message.heartbeatIntervalMs
  writer.int32(heartbeatIntervalMs)
  const assignment: ConsumerGroupHeartbeatResponseAssignmentInput | null = message.assignment === undefined ? null : message.assignment
  writer.structPresent(assignment !== null)
  if (assignment !== null) encodeConsumerGroupHeartbeatResponseAssignment(writer, assignment, version)
  writer.unsignedVarint(0)
}

function decodeConsumerGroupHeartbeatResponse(reader: Reader, version: number): ConsumerGroupHeartbeatResponse {
  const throttleTimeMs = reader.int32()
  const errorCode = reader.int16()
  const errorMessage = reader.compactNullableString()
  const memberId = reader.compactNullableString()
  const memberEpoch = reader.int32()
  const heartbeatIntervalMs = reader.int32()
  const assignment = (reader.structPresent() ? decodeConsumerGroupHeartbeatResponseAssignment(reader, version) : null)
  reader.skipTaggedFields()
  return { throttleTimeMs, errorCode, errorMessage, memberId, memberEpoch, heartbeatIntervalMs, assignment }
}
