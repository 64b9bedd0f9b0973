// Generated from broker/protocol/schema/83-initialize-share-group-state.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Initializes the state of share partitions. */
export const initializeShareGroupState: ApiCodec<InitializeShareGroupStateRequest, InitializeShareGroupStateRequestInput, InitializeShareGroupStateResponse, InitializeShareGroupStateResponseInput> = {
  key: 83,
  name: 'InitializeShareGroupState',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('InitializeShareGroupStateRequest', version, { min: 0, max: 0 })
      encodeInitializeShareGroupStateRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('InitializeShareGroupStateRequest', version, { min: 0, max: 0 })
      return decodeInitializeShareGroupStateRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('InitializeShareGroupStateResponse', version, { min: 0, max: 0 })
      encodeInitializeShareGroupStateResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('InitializeShareGroupStateResponse', version, { min: 0, max: 0 })
      return decodeInitializeShareGroupStateResponse(reader, version)
    },
  },
}

/** Initializes the state of share partitions. */
export interface InitializeShareGroupStateRequest {
  /** The group id. (v0+) */
  readonly groupId: string
  /** The topics. (v0+) */
  readonly topics: readonly InitializeShareGroupStateRequestInitializeStateData[]
}

/** Input of encode for InitializeShareGroupStateRequest. */
export interface InitializeShareGroupStateRequestInput {
  readonly groupId: string
  readonly topics: readonly InitializeShareGroupStateRequestInitializeStateDataInput[]
}

/** The topics. */
export interface InitializeShareGroupStateRequestInitializeStateData {
  /** The topic id. (v0+) */
  readonly topicId: Uuid
  /** The partitions. (v0+) */
  readonly partitions: readonly InitializeShareGroupStateRequestPartitionData[]
}

/** Input of encode for InitializeShareGroupStateRequestInitializeStateData. */
export interface InitializeShareGroupStateRequestInitializeStateDataInput {
  readonly topicId: Uuid
  readonly partitions: readonly InitializeShareGroupStateRequestPartitionDataInput[]
}

/** The partitions. */
export interface InitializeShareGroupStateRequestPartitionData {
  /** The partition index. (v0+) */
  readonly partition: number
  /** The state epoch, which increases when the state is reset. (v0+) */
  readonly stateEpoch: number
  /** Start offset of the share partition, or -1 if there is none. (v0+) */
  readonly startOffset: number
}

/** Input of encode for InitializeShareGroupStateRequestPartitionData. */
export interface InitializeShareGroupStateRequestPartitionDataInput {
  readonly partition: number
  readonly stateEpoch: number
  readonly startOffset: number
}

function encodeInitializeShareGroupStateRequestPartitionData(writer: Writer, message: InitializeShareGroupStateRequestPartitionDataInput, _version: number): void {
  const partition = message.partition
  writer.int32(partition)
  const stateEpoch = message.stateEpoch
  writer.int32(stateEpoch)
  const startOffset = message.startOffset
  writer.clampedInt64(startOffset)
  writer.unsignedVarint(0)
}

function decodeInitializeShareGroupStateRequestPartitionData(reader: Reader, _version: number): InitializeShareGroupStateRequestPartitionData {
  const partition = reader.int32()
  const stateEpoch = reader.int32()
  const startOffset = reader.clampedInt64()
  reader.skipTaggedFields()
  return { partition, stateEpoch, startOffset }
}

function encodeInitializeShareGroupStateRequestInitializeStateData(writer: Writer, message: InitializeShareGroupStateRequestInitializeStateDataInput, version: number): void {
  const topicId = message.topicId
  writer.uuid(topicId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) encodeInitializeShareGroupStateRequestPartitionData(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeInitializeShareGroupStateRequestInitializeStateData(reader: Reader, version: number): InitializeShareGroupStateRequestInitializeStateData {
  const topicId = reader.uuid()
  let partitions: readonly InitializeShareGroupStateRequestPartitionData[]
  {
    const count = reader.compactArrayLength(17)
    const items: InitializeShareGroupStateRequestPartitionData[] = []
    for (let index = 0; index < count; index++) items.push(decodeInitializeShareGroupStateRequestPartitionData(reader, version))
    partitions = items
  }
  reader.skipTaggedFields()
  return { topicId, partitions }
}

function encodeInitializeShareGroupStateRequest(writer: Writer, message: InitializeShareGroupStateRequestInput, version: number): void {
  const groupId = message.groupId
  writer.compactString(groupId)
  const topics = message.topics
  writer.compactArrayLength(topics.length)
  for (const item of topics) encodeInitializeShareGroupStateRequestInitializeStateData(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeInitializeShareGroupStateRequest(reader: Reader, version: number): InitializeShareGroupStateRequest {
  const groupId = reader.compactString()
  let topics: readonly InitializeShareGroupStateRequestInitializeStateData[]
  {
    const count = reader.compactArrayLength(18)
    const items: InitializeShareGroupStateRequestInitializeStateData[] = []
    for (let index = 0; index < count; index++) items.push(decodeInitializeShareGroupStateRequestInitializeStateData(reader, version))
    topics = items
  }
  reader.skipTaggedFields()
  return { groupId, topics }
}

/** The response to InitializeShareGroupState. */
export interface InitializeShareGroupStateResponse {
  /** The result for each topic. (v0+) */
  readonly results: readonly InitializeShareGroupStateResponseInitializeStateResult[]
}

/** Input of encode for InitializeShareGroupStateResponse. */
export interface InitializeShareGroupStateResponseInput {
  readonly results: readonly InitializeShareGroupStateResponseInitializeStateResultInput[]
}

/** The result for each topic. */
export interface InitializeShareGroupStateResponseInitializeStateResult {
  /** The topic id. (v0+) */
  readonly topicId: Uuid
  /** The partitions. (v0+) */
  readonly partitions: readonly InitializeShareGroupStateResponsePartitionResult[]
}

/** Input of encode for InitializeShareGroupStateResponseInitializeStateResult. */
export interface InitializeShareGroupStateResponseInitializeStateResultInput {
  readonly topicId: Uuid
  readonly partitions: readonly InitializeShareGroupStateResponsePartitionResultInput[]
}

/** The partitions. */
export interface InitializeShareGroupStateResponsePartitionResult {
  /** The partition index. (v0+) */
  readonly partition: number
  /** Error code for this item; 0 means success. (v0+) */
  readonly errorCode: number
  /** The error message, or null. (v0+) */
  readonly errorMessage: string | null
}

/** Input of encode for InitializeShareGroupStateResponsePartitionResult. */
export interface InitializeShareGroupStateResponsePartitionResultInput {
  readonly partition: number
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
}

function encodeInitializeShareGroupStateResponsePartitionResult(writer: Writer, message: InitializeShareGroupStateResponsePartitionResultInput, _version: number): void {
  const partition = message.partition
  writer.int32(partition)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  writer.compactNullableString(errorMessage)
  writer.unsignedVarint(0)
}

function decodeInitializeShareGroupStateResponsePartitionResult(reader: Reader, _version: number): InitializeShareGroupStateResponsePartitionResult {
  const partition = reader.int32()
  const errorCode = reader.int16()
  const errorMessage = reader.compactNullableString()
  reader.skipTaggedFields()
  return { partition, errorCode, errorMessage }
}

function encodeInitializeShareGroupStateResponseInitializeStateResult(writer: Writer, message: InitializeShareGroupStateResponseInitializeStateResultInput, version: number): void {
  const topicId = message.topicId
  writer.uuid(topicId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) encodeInitializeShareGroupStateResponsePartitionResult(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeInitializeShareGroupStateResponseInitializeStateResult(reader: Reader, version: number): InitializeShareGroupStateResponseInitializeStateResult {
  const topicId = reader.uuid()
  let partitions: readonly InitializeShareGroupStateResponsePartitionResult[]
  {
    const count = reader.compactArrayLength(8)
    const items: InitializeShareGroupStateResponsePartitionResult[] = []
    for (let index = 0; index < count; index++) items.push(decodeInitializeShareGroupStateResponsePartitionResult(reader, version))
    partitions = items
  }
  reader.skipTaggedFields()
  return { topicId, partitions }
}

function encodeInitializeShareGroupStateResponse(writer: Writer, message: InitializeShareGroupStateResponseInput, version: number): void {
  const results = message.results
  writer.compactArrayLength(results.length)
  for (const item of results) encodeInitializeShareGroupStateResponseInitializeStateResult(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeInitializeShareGroupStateResponse(reader: Reader, version: number): InitializeShareGroupStateResponse {
  let results: readonly InitializeShareGroupStateResponseInitializeStateResult[]
  {
    const count = reader.compactArrayLength(18)
    const items: InitializeShareGroupStateResponseInitializeStateResult[] = []
    for (let index = 0; index < count; index++) items.push(decodeInitializeShareGroupStateResponseInitializeStateResult(reader, version))
    results = items
  }
  reader.skipTaggedFields()
  return { results }
}
