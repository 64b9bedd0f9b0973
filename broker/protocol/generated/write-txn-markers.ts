// Generated from broker/protocol/schema/27-write-txn-markers.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { Int64 } from '../values/int64.ts'
import type { ApiCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Writes transaction markers to partitions. */
export const writeTxnMarkers: ApiCodec<WriteTxnMarkersRequest, WriteTxnMarkersRequestInput, WriteTxnMarkersResponse, WriteTxnMarkersResponseInput> = {
  key: 27,
  name: 'WriteTxnMarkers',
  minVersion: 1,
  maxVersion: 2,
  firstFlexibleVersion: 1,
  hasRemovedVersions: true,
  request: {
    encode(writer, message, version) {
      checkVersion('WriteTxnMarkersRequest', version, { min: 0, max: 2 })
      encodeWriteTxnMarkersRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('WriteTxnMarkersRequest', version, { min: 0, max: 2 })
      return decodeWriteTxnMarkersRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('WriteTxnMarkersResponse', version, { min: 0, max: 2 })
      encodeWriteTxnMarkersResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('WriteTxnMarkersResponse', version, { min: 0, max: 2 })
      return decodeWriteTxnMarkersResponse(reader, version)
    },
  },
}

/** Writes transaction markers to partitions. */
export interface WriteTxnMarkersRequest {
  /** The transaction markers to write. (v0+) */
  readonly markers: readonly WriteTxnMarkersRequestMarker[]
}

/** Input of encode for WriteTxnMarkersRequest. */
export interface WriteTxnMarkersRequestInput {
  readonly markers: readonly WriteTxnMarkersRequestMarkerInput[]
}

/** The transaction markers to write. */
export interface WriteTxnMarkersRequestMarker {
  /** The producer id. (v0+) */
  readonly producerId: Int64
  /** The producer epoch. (v0+) */
  readonly producerEpoch: number
  /** True if the transaction is committed, false if it is aborted. (v0+) */
  readonly transactionResult: boolean
  /** The partitions of each topic. (v0+) */
  readonly topics: readonly WriteTxnMarkersRequestTopic[]
  /** Epoch of the transaction coordinator. (v0+) */
  readonly coordinatorEpoch: number
  /** Version of the transaction protocol. (v2+) */
  readonly transactionVersion: number
}

/** Input of encode for WriteTxnMarkersRequestMarker. */
export interface WriteTxnMarkersRequestMarkerInput {
  readonly producerId: Int64
  readonly producerEpoch: number
  readonly transactionResult: boolean
  readonly topics: readonly WriteTxnMarkersRequestTopicInput[]
  readonly coordinatorEpoch: number
  readonly transactionVersion?: number | undefined
}

/** The partitions of each topic. */
export interface WriteTxnMarkersRequestTopic {
  /** The topic name. (v0+) */
  readonly name: string
  /** The partitions. (v0+) */
  readonly partitionIndexes: readonly number[]
}

/** Input of encode for WriteTxnMarkersRequestTopic. */
export interface WriteTxnMarkersRequestTopicInput {
  readonly name: string
  readonly partitionIndexes: readonly number[]
}

function encodeWriteTxnMarkersRequestTopic(writer: Writer, message: WriteTxnMarkersRequestTopicInput, version: number): void {
  const name = message.name
  if (version >= 1) writer.compactString(name)
  else writer.string(name)
  const partitionIndexes = message.partitionIndexes
  if (version >= 1) writer.compactArrayLength(partitionIndexes.length)
  else writer.arrayLength(partitionIndexes.length)
  for (const item of partitionIndexes) writer.int32(item)
  if (version >= 1) writer.unsignedVarint(0)
}

function decodeWriteTxnMarkersRequestTopic(reader: Reader, version: number): WriteTxnMarkersRequestTopic {
  const name = (version >= 1 ? reader.compactString() : reader.string())
  let partitionIndexes: readonly number[]
  {
    const count = version >= 1 ? reader.compactArrayLength(4) : reader.arrayLength(4)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int32())
    partitionIndexes = items
  }
  if (version >= 1) reader.skipTaggedFields()
  return { name, partitionIndexes }
}

function encodeWriteTxnMarkersRequestMarker(writer: Writer, message: WriteTxnMarkersRequestMarkerInput, version: number): void {
  const producerId = message.producerId
  writer.int64(producerId)
  const producerEpoch = message.producerEpoch
  writer.int16(producerEpoch)
  const transactionResult = message.transactionResult
  writer.boolean(transactionResult)
  const topics = message.topics
  if (version >= 1) writer.compactArrayLength(topics.length)
  else writer.arrayLength(topics.length)
  for (const item of topics) encodeWriteTxnMarkersRequestTopic(writer, item, version)
  const coordinatorEpoch = message.coordinatorEpoch
  writer.int32(coordinatorEpoch)
  if (version === 2) {
    const transactionVersion: number = message.transactionVersion ?? 0
    writer.int8(transactionVersion)
  }
  if (version >= 1) writer.unsignedVarint(0)
}

function decodeWriteTxnMarkersRequestMarker(reader: Reader, version: number): WriteTxnMarkersRequestMarker {
  const producerId = reader.int64()
  const producerEpoch = reader.int16()
  const transactionResult = reader.boolean()
  let topics: readonly WriteTxnMarkersRequestTopic[]
  {
    const count = version >= 1 ? reader.compactArrayLength(3) : reader.arrayLength(3)
    const items: WriteTxnMarkersRequestTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeWriteTxnMarkersRequestTopic(reader, version))
    topics = items
  }
  const coordinatorEpoch = reader.int32()
  const transactionVersion: number = version === 2 ? reader.int8() : 0
  if (version >= 1) reader.skipTaggedFields()
  return { producerId, producerEpoch, transactionResult, topics, coordinatorEpoch, transactionVersion }
}

function encodeWriteTxnMarkersRequest(writer: Writer, message: WriteTxnMarkersRequestInput, version: number): void {
  const markers = message.markers
  if (version >= 1) writer.compactArrayLength(markers.length)
  else writer.arrayLength(markers.length)
  for (const item of markers) encodeWriteTxnMarkersRequestMarker(writer, item, version)
  if (version >= 1) writer.unsignedVarint(0)
}

function decodeWriteTxnMarkersRequest(reader: Reader, version: number): WriteTxnMarkersRequest {
  let markers: readonly WriteTxnMarkersRequestMarker[]
  {
    const count = version >= 1 ? reader.compactArrayLength(17) : reader.arrayLength(17)
    const items: WriteTxnMarkersRequestMarker[] = []
    for (let index = 0; index < count; index++) items.push(decodeWriteTxnMarkersRequestMarker(reader, version))
    markers = items
  }
  if (version >= 1) reader.skipTaggedFields()
  return { markers }
}

/** The response to WriteTxnMarkers. */
export interface WriteTxnMarkersResponse {
  /** The result for each marker. (v0+) */
  readonly markers: readonly WriteTxnMarkersResponseMarker[]
}

/** Input of encode for WriteTxnMarkersResponse. */
export interface WriteTxnMarkersResponseInput {
  readonly markers: readonly WriteTxnMarkersResponseMarkerInput[]
}

/** The result for each marker. */
export interface WriteTxnMarkersResponseMarker {
  /** The producer id. (v0+) */
  readonly producerId: Int64
  /** The result for each topic. (v0+) */
  readonly topics: readonly WriteTxnMarkersResponseTopic[]
}

/** Input of encode for WriteTxnMarkersResponseMarker. */
export interface WriteTxnMarkersResponseMarkerInput {
  readonly producerId: Int64
  readonly topics: readonly WriteTxnMarkersResponseTopicInput[]
}

/** The result for each topic. */
export interface WriteTxnMarkersResponseTopic {
  /** The topic name. (v0+) */
  readonly name: string
  /** The result for each partition. (v0+) */
  readonly partitions: readonly WriteTxnMarkersResponsePartition[]
}

/** Input of encode for WriteTxnMarkersResponseTopic. */
export interface WriteTxnMarkersResponseTopicInput {
  readonly name: string
  readonly partitions: readonly WriteTxnMarkersResponsePartitionInput[]
}

/** The result for each partition. */
export interface WriteTxnMarkersResponsePartition {
  /** The partition index. (v0+) */
  readonly partitionIndex: number
  /** Error code for the partition; 0 means success. (v0+) */
  readonly errorCode: number
}

/** Input of encode for WriteTxnMarkersResponsePartition. */
export interface WriteTxnMarkersResponsePartitionInput {
  readonly partitionIndex: number
  readonly errorCode: number
}

function encodeWriteTxnMarkersResponsePartition(writer: Writer, message: WriteTxnMarkersResponsePartitionInput, version: number): void {
  const partitionIndex = message.partitionIndex
  writer.int32(partitionIndex)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  if (version >= 1) writer.unsignedVarint(0)
}

function decodeWriteTxnMarkersResponsePartition(reader: Reader, version: number): WriteTxnMarkersResponsePartition {
  const partitionIndex = reader.int32()
  const errorCode = reader.int16()
  if (version >= 1) reader.skipTaggedFields()
  return { partitionIndex, errorCode }
}

function encodeWriteTxnMarkersResponseTopic(writer: Writer, message: WriteTxnMarkersResponseTopicInput, version: number): void {
  const name = message.name
  if (version >= 1) writer.compactString(name)
  else writer.string(name)
  const partitions = message.partitions
  if (version >= 1) writer.compactArrayLength(partitions.length)
  else writer.arrayLength(partitions.length)
  for (const item of partitions) encodeWriteTxnMarkersResponsePartition(writer, item, version)
  if (version >= 1) writer.unsignedVarint(0)
}

function decodeWriteTxnMarkersResponseTopic(reader: Reader, version: number): WriteTxnMarkersResponseTopic {
  const name = (version >= 1 ? reader.compactString() : reader.string())
  let partitions: readonly WriteTxnMarkersResponsePartition[]
  {
    const count = version >= 1 ? reader.compactArrayLength(6) : reader.arrayLength(6)
    const items: WriteTxnMarkersResponsePartition[] = []
    for (let index = 0; index < count; index++) items.push(decodeWriteTxnMarkersResponsePartition(reader, version))
    partitions = items
  }
  if (version >= 1) reader.skipTaggedFields()
  return { name, partitions }
}

function encodeWriteTxnMarkersResponseMarker(writer: Writer, message: WriteTxnMarkersResponseMarkerInput, version: number): void {
  const producerId = message.producerId
  writer.int64(producerId)
  const topics = message.topics
  if (version >= 1) writer.compactArrayLength(topics.length)
  else writer.arrayLength(topics.length)
  for (const item of topics) encodeWriteTxnMarkersResponseTopic(writer, item, version)
  if (version >= 1) writer.unsignedVarint(0)
}

function decodeWriteTxnMarkersResponseMarker(reader: Reader, version: number): WriteTxnMarkersResponseMarker {
  const producerId = reader.int64()
  let topics: readonly WriteTxnMarkersResponseTopic[]
  {
    const count = version >= 1 ? reader.compactArrayLength(3) : reader.arrayLength(3)
    const items: WriteTxnMarkersResponseTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeWriteTxnMarkersResponseTopic(reader, version))
    topics = items
  }
  if (version >= 1) reader.skipTaggedFields()
  return { producerId, topics }
}

function encodeWriteTxnMarkersResponse(writer: Writer, message: WriteTxnMarkersResponseInput, version: number): void {
  const markers = message.markers
  if (version >= 1) writer.compactArrayLength(markers.length)
  else writer.arrayLength(markers.length)
  for (const item of markers) encodeWriteTxnMarkersResponseMarker(writer, item, version)
  if (version >= 1) writer.unsignedVarint(0)
}

function decodeWriteTxnMarkersResponse(reader: Reader, version: number): WriteTxnMarkersResponse {
  let markers: readonly WriteTxnMarkersResponseMarker[]
  {
    const count = version >= 1 ? reader.compactArrayLength(10) : reader.arrayLength(10)
    const items: WriteTxnMarkersResponseMarker[] = []
    for (let index = 0; index < count; index++) items.push(decodeWriteTxnMarkersResponseMarker(reader, version))
    markers = items
  }
  if (version >= 1) reader.skipTaggedFields()
  return { markers }
}
