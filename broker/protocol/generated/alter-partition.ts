// Generated from broker/protocol/schema/56-alter-partition.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { unsupportedField, checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Changes the in-sync replicas of partitions. The leader of the partitions sends this request. */
export const alterPartition: ApiCodec<AlterPartitionRequest, AlterPartitionRequestInput, AlterPartitionResponse, AlterPartitionResponseInput> = {
  key: 56,
  name: 'AlterPartition',
  minVersion: 2,
  maxVersion: 3,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('AlterPartitionRequest', version, { min: 2, max: 3 })
      encodeAlterPartitionRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('AlterPartitionRequest', version, { min: 2, max: 3 })
      return decodeAlterPartitionRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('AlterPartitionResponse', version, { min: 2, max: 3 })
      encodeAlterPartitionResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('AlterPartitionResponse', version, { min: 2, max: 3 })
      return decodeAlterPartitionResponse(reader, version)
    },
  },
}

/** Changes the in-sync replicas of partitions. The leader of the partitions sends this request. */
export interface AlterPartitionRequest {
  /** Node id of the leader. (v0+) */
  readonly brokerId: number
  /** The broker epoch. (v0+) */
  readonly brokerEpoch: number
  /** The changes for each topic. (v0+) */
  readonly topics: readonly AlterPartitionRequestTopic[]
}

/** Input of encode for AlterPartitionRequest. */
export interface AlterPartitionRequestInput {
  readonly brokerId: number
  readonly brokerEpoch?: number | undefined
  readonly topics: readonly AlterPartitionRequestTopicInput[]
}

/** The changes for each topic. */
export interface AlterPartitionRequestTopic {
  /** The topic id. (v2+) */
  readonly topicId: Uuid
  /** The partitions. (v0+) */
  readonly partitions: readonly AlterPartitionRequestPartition[]
}

/** Input of encode for AlterPartitionRequestTopic. */
export interface AlterPartitionRequestTopicInput {
  readonly topicId: Uuid
  readonly partitions: readonly AlterPartitionRequestPartitionInput[]
}

/** The partitions. */
export interface AlterPartitionRequestPartition {
  /** The partition index. (v0+) */
  readonly partitionIndex: number
  /** The leader epoch. (v0+) */
  readonly leaderEpoch: number
  /** Broker ids of the new in-sync replicas. (v0-2) */
  readonly newIsr: readonly number[]
  /** The new in-sync replicas with their broker epochs. (v3+) */
  readonly newIsrWithEpochs: readonly AlterPartitionRequestBrokerState[]
  /** 1 if the leader is recovering from an unclean election, otherwise 0. (v1+) */
  readonly leaderRecoveryState: number
  /** The partition epoch that this change is based on. (v0+) */
  readonly partitionEpoch: number
}

/** Input of encode for AlterPartitionRequestPartition. */
export interface AlterPartitionRequestPartitionInput {
  readonly partitionIndex: number
  readonly leaderEpoch: number
  readonly newIsr?: readonly number[] | undefined
  readonly newIsrWithEpochs?: readonly AlterPartitionRequestBrokerStateInput[] | undefined
  readonly leaderRecoveryState?: number | undefined
  readonly partitionEpoch: number
}

/** The new in-sync replicas with their broker epochs. */
export interface AlterPartitionRequestBrokerState {
  /** The broker id. (v3+) */
  readonly brokerId: number
  /** The broker epoch, or -1 if it is unknown. (v3+) */
  readonly brokerEpoch: number
}

/** Input of encode for AlterPartitionRequestBrokerState. */
export interface AlterPartitionRequestBrokerStateInput {
  readonly brokerId: number
  readonly brokerEpoch?: number | undefined
}

function encodeAlterPartitionRequestBrokerState(writer: Writer, message: AlterPartitionRequestBrokerStateInput, _version: number): void {
  const brokerId = message.brokerId
  writer.int32(brokerId)
  const brokerEpoch: number = message.brokerEpoch ?? -1
  writer.clampedInt64(brokerEpoch)
  writer.unsignedVarint(0)
}

function decodeAlterPartitionRequestBrokerState(reader: Reader, _version: number): AlterPartitionRequestBrokerState {
  const brokerId = reader.int32()
  const brokerEpoch = reader.clampedInt64()
  reader.skipTaggedFields()
  return { brokerId, brokerEpoch }
}

function encodeAlterPartitionRequestPartition(writer: Writer, message: AlterPartitionRequestPartitionInput, version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  const leaderEpoch = message.leaderEpoch
  writer.int32(leaderEpoch)
  const newIsr: readonly number[] = message.newIsr ?? []
  if (version === 2) {
    writer.compactArrayLength(newIsr.length)
    for (const item of newIsr) writer.int32(item)
  } else if (newIsr.length > 0) throw unsupportedField('newIsr', version)
  const newIsrWithEpochs: readonly AlterPartitionRequestBrokerStateInput[] = message.newIsrWithEpochs ?? []
  if (version === 3) {
    writer.compactArrayLength(newIsrWithEpochs.length)
    for (const item of newIsrWithEpochs) encodeAlterPartitionRequestBrokerState(writer, item, version)
  } else if (newIsrWithEpochs.length > 0) throw unsupportedField('newIsrWithEpochs', version)
  const leaderRecoveryState: number = message.leaderRecoveryState ?? 0
  writer.int8(leaderRecoveryState)
  const partitionEpoch = message.partitionEpoch
  writer.int32(partitionEpoch)
  writer.unsignedVarint(0)
}

function decodeAlterPartitionRequestPartition(reader: Reader, version: number): AlterPartitionRequestPartition {
  const partitionIndex = reader.int32()
  const leaderEpoch = reader.int32()
  let newIsr: readonly number[] = []
  if (version === 2) {
    const count = reader.compactArrayLength(4)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int32())
    newIsr = items
  }
  let newIsrWithEpochs: readonly AlterPartitionRequestBrokerState[] = []
  if (version === 3) {
    const count = reader.compactArrayLength(13)
    const items: AlterPartitionRequestBrokerState[] = []
    for (let index = 0; index < count; index++) items.push(decodeAlterPartitionRequestBrokerState(reader, version))
    newIsrWithEpochs = items
  }
  const leaderRecoveryState = reader.int8()
  const partitionEpoch = reader.int32()
  reader.skipTaggedFields()
  return { partitionIndex, leaderEpoch, newIsr, newIsrWithEpochs, leaderRecoveryState, partitionEpoch }
}

function encodeAlterPartitionRequestTopic(writer: Writer, message: AlterPartitionRequestTopicInput, version: number): void {
  const topicId = message.topicId
  writer.uuid(topicId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) encodeAlterPartitionRequestPartition(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeAlterPartitionRequestTopic(reader: Reader, version: number): AlterPartitionRequestTopic {
  const topicId = reader.uuid()
  let partitions: readonly AlterPartitionRequestPartition[]
  {
    const count = reader.compactArrayLength(15)
    const items: AlterPartitionRequestPartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeAlterPartitionRequestPartition(reader, version))
    partitions = items
  }
  reader.skipTaggedFields()
  return { topicId, partitions }
}

function encodeAlterPartitionRequest(writer: Writer, message: AlterPartitionRequestInput, version: number): void {
  const brokerId = message.brokerId
  writer.int32(brokerId)
  const brokerEpoch: number = message.brokerEpoch ?? -1
  writer.clampedInt64(brokerEpoch)
  const topics = message.topics
  writer.compactArrayLength(topics.length)
  for (const item of topics) encodeAlterPartitionRequestTopic(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeAlterPartitionRequest(reader: Reader, version: number): AlterPartitionRequest {
  const brokerId = reader.int32()
  const brokerEpoch = reader.clampedInt64()
  let topics: readonly AlterPartitionRequestTopic[]
  {
    const count = reader.compactArrayLength(18)
    const items: AlterPartitionRequestTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeAlterPartitionRequestTopic(reader, version))
    topics = items
  }
  reader.skipTaggedFields()
  return { brokerId, brokerEpoch, topics }
}

/** The response to AlterPartition. */
export interface AlterPartitionResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** The current state of the partitions. (v0+) */
  readonly topics: readonly AlterPartitionResponseTopic[]
}

/** Input of encode for AlterPartitionResponse. */
export interface AlterPartitionResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly errorCode: number
  readonly topics: readonly AlterPartitionResponseTopicInput[]
}

/** The current state of the partitions. */
export interface AlterPartitionResponseTopic {
  /** The topic id. (v2+) */
  readonly topicId: Uuid
  /** The partitions. (v0+) */
  readonly partitions: readonly AlterPartitionResponsePartition[]
}

/** Input of encode for AlterPartitionResponseTopic. */
export interface AlterPartitionResponseTopicInput {
  readonly topicId: Uuid
  readonly partitions: readonly AlterPartitionResponsePartitionInput[]
}

/** The partitions. */
export interface AlterPartitionResponsePartition {
  /** The partition index. (v0+) */
  readonly partitionIndex: number
  /** Error code for the partition; 0 means success. (v0+) */
  readonly errorCode: number
  /** Node id of the leader. (v0+) */
  readonly leaderId: number
  /** The leader epoch. (v0+) */
  readonly leaderEpoch: number
  /** Broker ids of the in-sync replicas. (v0+) */
  readonly isr: readonly number[]
  /** 1 if the leader is recovering from an unclean election, otherwise 0. (v1+) */
  readonly leaderRecoveryState: number
  /** The partition epoch. (v0+) */
  readonly partitionEpoch: number
}

/** Input of encode for AlterPartitionResponsePartition. */
export interface AlterPartitionResponsePartitionInput {
  readonly partitionIndex: number
  readonly errorCode: number
  readonly leaderId: number
  readonly leaderEpoch: number
  readonly isr: readonly number[]
  readonly leaderRecoveryState?: number | undefined
  readonly partitionEpoch: number
}

function encodeAlterPartitionResponsePartition(writer: Writer, message: AlterPartitionResponsePartitionInput, _version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const leaderId = message.leaderId
  writer.int32(leaderId)
  const leaderEpoch = message.leaderEpoch
  writer.int32(leaderEpoch)
  const isr = message.isr
  writer.compactArrayLength(isr.length)
  for (const item of isr) writer.int32(item)
  const leaderRecoveryState: number = message.leaderRecoveryState ?? 0
  writer.int8(leaderRecoveryState)
  const partitionEpoch = message.partitionEpoch
  writer.int32(partitionEpoch)
  writer.unsignedVarint(0)
}

function decodeAlterPartitionResponsePartition(reader: Reader, _version: number): AlterPartitionResponsePartition {
  const partitionIndex = reader.int32()
  const errorCode = reader.int16()
  const leaderId = reader.int32()
  const leaderEpoch = reader.int32()
  let isr: readonly number[]
  {
    const count = reader.compactArrayLength(4)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int32())
    isr = items
  }
  const leaderRecoveryState = reader.int8()
  const partitionEpoch = reader.int32()
  reader.skipTaggedFields()
  return { partitionIndex, errorCode, leaderId, leaderEpoch, isr, leaderRecoveryState, partitionEpoch }
}

function encodeAlterPartitionResponseTopic(writer: Writer, message: AlterPartitionResponseTopicInput, version: number): void {
  const topicId = message.topicId
  writer.uuid(topicId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) encodeAlterPartitionResponsePartition(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeAlterPartitionResponseTopic(reader: Reader, version: number): AlterPartitionResponseTopic {
  const topicId = reader.uuid()
  let partitions: readonly AlterPartitionResponsePartition[]
  {
    const count = reader.compactArrayLength(21)
    const items: AlterPartitionResponsePartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeAlterPartitionResponsePartition(reader, version))
    partitions = items
  }
  reader.skipTaggedFields()
  return { topicId, partitions }
}

function encodeAlterPartitionResponse(writer: Writer, message: AlterPartitionResponseInput, version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const topics = message.topics
  writer.compactArrayLength(topics.length)
  for (const item of topics) encodeAlterPartitionResponseTopic(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeAlterPartitionResponse(reader: Reader, version: number): AlterPartitionResponse {
  const throttleTimeMs = reader.int32()
  const errorCode = reader.int16()
  let topics: readonly AlterPartitionResponseTopic[]
  {
    const count = reader.compactArrayLength(18)
    const items: AlterPartitionResponseTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeAlterPartitionResponseTopic(reader, version))
    topics = items
  }
  reader.skipTaggedFields()
  return { throttleTimeMs, errorCode, topics }
}
