// Generated from broker/protocol/schema/60-describe-cluster.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { unsupportedField, checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Returns the brokers or the controllers of the cluster. */
export const describeCluster: ApiCodec<DescribeClusterRequest, DescribeClusterRequestInput, DescribeClusterResponse, DescribeClusterResponseInput> = {
  key: 60,
  name: 'DescribeCluster',
  minVersion: 0,
  maxVersion: 2,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('DescribeClusterRequest', version, { min: 0, max: 2 })
      encodeDescribeClusterRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('DescribeClusterRequest', version, { min: 0, max: 2 })
      return decodeDescribeClusterRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('DescribeClusterResponse', version, { min: 0, max: 2 })
      encodeDescribeClusterResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('DescribeClusterResponse', version, { min: 0, max: 2 })
      return decodeDescribeClusterResponse(reader, version)
    },
  },
}

/** Returns the brokers or the controllers of the cluster. */
export interface DescribeClusterRequest {
  /** Whether to return the authorized operations of the cluster. (v0+) */
  readonly includeClusterAuthorizedOperations: boolean
  /** The requested endpoint type: 1 for brokers, 2 for controllers. (v1+) */
  readonly endpointType: number
  /** Whether to include fenced brokers. (v2+) */
  readonly includeFencedBrokers: boolean
}

/** Input of encode for DescribeClusterRequest. */
export interface DescribeClusterRequestInput {
  readonly includeClusterAuthorizedOperations: boolean
  readonly endpointType?: number | undefined
  readonly includeFencedBrokers?: boolean | undefined
}

function encodeDescribeClusterRequest(writer: Writer, message: DescribeClusterRequestInput, version: number): void {
  const includeClusterAuthorizedOperations = message.includeClusterAuthorizedOperations
  writer.boolean(includeClusterAuthorizedOperations)
  const endpointType: number = message.endpointType ?? 1
  if (version >= 1) {
    writer.int8(endpointType)
  } else if (endpointType !== 1) throw unsupportedField('endpointType', version)
  const includeFencedBrokers: boolean = message.includeFencedBrokers ?? false
  if (version === 2) {
    writer.boolean(includeFencedBrokers)
  } else if (includeFencedBrokers !== false) throw unsupportedField('includeFencedBrokers', version)
  writer.unsignedVarint(0)
}

function decodeDescribeClusterRequest(reader: Reader, version: number): DescribeClusterRequest {
  const includeClusterAuthorizedOperations = reader.boolean()
  const endpointType: number = version >= 1 ? reader.int8() : 1
  const includeFencedBrokers: boolean = version === 2 ? reader.boolean() : false
  reader.skipTaggedFields()
  return { includeClusterAuthorizedOperations, endpointType, includeFencedBrokers }
}

/** The response to DescribeCluster. */
export interface DescribeClusterResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** The error message, or null. (v0+) */
  readonly errorMessage: string | null
  /** The endpoint type: 1 for brokers, 2 for controllers. (v1+) */
  readonly endpointType: number
  /** The cluster id. (v0+) */
  readonly clusterId: string
  /** Id of the node that accepts administrative requests, or -1 if it is unknown. (v0+) */
  readonly controllerId: number
  /** The brokers or controllers. (v0+) */
  readonly brokers: readonly DescribeClusterResponseBroker[]
  /** The authorized operations as a bit field, or -2^31 if they were not requested. (v0+) */
  readonly clusterAuthorizedOperations: number
}

/** Input of encode for DescribeClusterResponse. */
export interface DescribeClusterResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly errorCode: number
  readonly errorMessage?: string | null | undefined
  readonly endpointType?: number | undefined
  readonly clusterId: string
  readonly controllerId?: number | undefined
  readonly brokers: readonly DescribeClusterResponseBrokerInput[]
  readonly clusterAuthorizedOperations?: number | undefined
}

/** The brokers or controllers. */
export interface DescribeClusterResponseBroker {
  /** The node id. (v0+) */
  readonly brokerId: number
  /** The host name. (v0+) */
  readonly host: string
  /** The port. (v0+) */
  readonly port: number
  /** Rack of the node, or null. (v0+) */
  readonly rack: string | null
  /** Whether the broker is fenced. (v2+) */
  readonly isFenced: boolean
}

/** Input of encode for DescribeClusterResponseBroker. */
export interface DescribeClusterResponseBrokerInput {
  readonly brokerId: number
  readonly host: string
  readonly port: number
  readonly rack?: string | null | undefined
  readonly isFenced?: boolean | undefined
}

function encodeDescribeClusterResponseBroker(writer: Writer, message: DescribeClusterResponseBrokerInput, version: number): void {
  const brokerId = message.brokerId
  writer.int32(brokerId)
  const host = message.host
  writer.compactString(host)
  const port = message.port
  writer.int32(port)
  const rack: string | null = message.rack === undefined ? null : message.rack
  writer.compactNullableString(rack)
  if (version === 2) {
    const isFenced: boolean = message.isFenced ?? false
    writer.boolean(isFenced)
  }
  writer.unsignedVarint(0)
}

function decodeDescribeClusterResponseBroker(reader: Reader, version: number): DescribeClusterResponseBroker {
  const brokerId = reader.int32()
  const host = reader.compactString()
  const port = reader.int32()
  const rack = reader.compactNullableString()
  const isFenced: boolean = version === 2 ? reader.boolean() : false
  reader.skipTaggedFields()
  return { brokerId, host, port, rack, isFenced }
}

function encodeDescribeClusterResponse(writer: Writer, message: DescribeClusterResponseInput, version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const errorMessage: string | null = message.errorMessage === undefined ? null : message.errorMessage
  writer.compactNullableString(errorMessage)
  if (version >= 1) {
    const endpointType: number = message.endpointType ?? 1
    writer.int8(endpointType)
  }
  const clusterId = message.clusterId
  writer.compactString(clusterId)
  const controllerId: number = message.controllerId ?? -1
  writer.int32(controllerId)
  const brokers = message.brokers
  writer.compactArrayLength(brokers.length)
  for (const item of brokers) encodeDescribeClusterResponseBroker(writer, item, version)
  const clusterAuthorizedOperations: number = message.clusterAuthorizedOperations ?? -2147483648
  writer.int32(clusterAuthorizedOperations)
  writer.unsignedVarint(0)
}

function decodeDescribeClusterResponse(reader: Reader, version: number): DescribeClusterResponse {
  const throttleTimeMs = reader.int32()
  const errorCode = reader.int16()
  const errorMessage = reader.compactNullableString()
  const endpointType: number = version >= 1 ? reader.int8() : 1
  const clusterId = reader.compactString()
  const controllerId = reader.int32()
  let brokers: readonly DescribeClusterResponseBroker[]
  {
    const count = reader.compactArrayLength(11)
    const items: DescribeClusterResponseBroker[] = []
    for (let index = 0; index < count; index++) items.push(decodeDescribeClusterResponseBroker(reader, version))
    brokers = items
  }
  const clusterAuthorizedOperations = reader.int32()
  reader.skipTaggedFields()
  return { throttleTimeMs, errorCode, errorMessage, endpointType, clusterId, controllerId, brokers, clusterAuthorizedOperations }
}
