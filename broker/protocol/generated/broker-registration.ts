// Generated from broker/protocol/schema/62-broker-registration.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { ApiCodec } from '../codec.ts'
import { unsupportedField, checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Registers a broker with the controller. */
export const brokerRegistration: ApiCodec<BrokerRegistrationRequest, BrokerRegistrationRequestInput, BrokerRegistrationResponse, BrokerRegistrationResponseInput> = {
  key: 62,
  name: 'BrokerRegistration',
  minVersion: 0,
  maxVersion: 4,
  firstFlexibleVersion: 0,
  request: {
    encode(writer, message, version) {
      checkVersion('BrokerRegistrationRequest', version, { min: 0, max: 4 })
      encodeBrokerRegistrationRequest(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('BrokerRegistrationRequest', version, { min: 0, max: 4 })
      return decodeBrokerRegistrationRequest(reader, version)
    },
  },
  response: {
    encode(writer, message, version) {
      checkVersion('BrokerRegistrationResponse', version, { min: 0, max: 4 })
      encodeBrokerRegistrationResponse(writer, message, version)
    },
    decode(reader, version) {
      checkVersion('BrokerRegistrationResponse', version, { min: 0, max: 4 })
      return decodeBrokerRegistrationResponse(reader, version)
    },
  },
}

/** Registers a broker with the controller. */
export interface BrokerRegistrationRequest {
  /** The broker id. (v0+) */
  readonly brokerId: number
  /** The cluster id of the broker. (v0+) */
  readonly clusterId: string
  /** Random id that the broker generates at each start. (v0+) */
  readonly incarnationId: Uuid
  /** Listeners of the broker. (v0+) */
  readonly listeners: readonly BrokerRegistrationRequestListener[]
  /** The features that the broker supports. (v0+) */
  readonly features: readonly BrokerRegistrationRequestFeature[]
  /** Rack of the broker, or null. (v0+) */
  readonly rack: string | null
  /** Whether the broker is migrating from ZooKeeper. Always false. (v1+) */
  readonly isMigratingZkBroker: boolean
  /** Ids of the online log directories. (v2+) */
  readonly logDirs: readonly Uuid[]
  /** Broker epoch before the last clean shutdown, or -1 if the shutdown was not clean. (v3+) */
  readonly previousBrokerEpoch: number
}

/** Input of encode for BrokerRegistrationRequest. */
export interface BrokerRegistrationRequestInput {
  readonly brokerId: number
  readonly clusterId: string
  readonly incarnationId: Uuid
  readonly listeners: readonly BrokerRegistrationRequestListenerInput[]
  readonly features: readonly BrokerRegistrationRequestFeatureInput[]
  readonly rack: string | null
  readonly isMigratingZkBroker?: boolean | undefined
  readonly logDirs?: readonly Uuid[] | undefined
  readonly previousBrokerEpoch?: number | undefined
}

/** Listeners of the broker. */
export interface BrokerRegistrationRequestListener {
  /** The listener name. (v0+) */
  readonly name: string
  /** The host name. (v0+) */
  readonly host: string
  /** The port. (v0+) */
  readonly port: number
  /** Security protocol: 0 PLAINTEXT, 1 SSL, 2 SASL_PLAINTEXT, 3 SASL_SSL. (v0+) */
  readonly securityProtocol: number
}

/** Input of encode for BrokerRegistrationRequestListener. */
export interface BrokerRegistrationRequestListenerInput {
  readonly name: string
  readonly host: string
  readonly port: number
  readonly securityProtocol: number
}

/** The features that the broker supports. */
export interface BrokerRegistrationRequestFeature {
  /** The feature name. (v0+) */
  readonly name: string
  /** The minimum supported level. (v0+) */
  readonly minSupportedVersion: number
  /** The maximum supported level. (v0+) */
  readonly maxSupportedVersion: number
}

/** Input of encode for BrokerRegistrationRequestFeature. */
export interface BrokerRegistrationRequestFeatureInput {
  readonly name: string
  readonly minSupportedVersion: number
  readonly maxSupportedVersion: number
}

function encodeBrokerRegistrationRequestFeature(writer: Writer, message: BrokerRegistrationRequestFeatureInput, _version: number): void {
  const name = message.name
  writer.compactString(name)
  const minSupportedVersion = message.minSupportedVersion
  writer.int16(minSupportedVersion)
  const maxSupportedVersion = message.maxSupportedVersion
  writer.int16(maxSupportedVersion)
  writer.unsignedVarint(0)
}

function decodeBrokerRegistrationRequestFeature(reader: Reader, _version: number): BrokerRegistrationRequestFeature {
  const name = reader.compactString()
  const minSupportedVersion = reader.int16()
  const maxSupportedVersion = reader.int16()
  reader.skipTaggedFields()
  return { name, minSupportedVersion, maxSupportedVersion }
}

function encodeBrokerRegistrationRequestListener(writer: Writer, message: BrokerRegistrationRequestListenerInput, _version: number): void {
  const name = message.name
  writer.compactString(name)
  const host = message.host
  writer.compactString(host)
  const port = message.port
  writer.uint16(port)
  const securityProtocol = message.securityProtocol
  writer.int16(securityProtocol)
  writer.unsignedVarint(0)
}

function decodeBrokerRegistrationRequestListener(reader: Reader, _version: number): BrokerRegistrationRequestListener {
  const name = reader.compactString()
  const host = reader.compactString()
  const port = reader.uint16()
  const securityProtocol = reader.int16()
  reader.skipTaggedFields()
  return { name, host, port, securityProtocol }
}

function encodeBrokerRegistrationRequest(writer: Writer, message: BrokerRegistrationRequestInput, version: number): void {
  const brokerId = message.brokerId
  writer.int32(brokerId)
  const clusterId = message.clusterId
  writer.compactString(clusterId)
  const incarnationId = message.incarnationId
  writer.uuid(incarnationId)
  const listeners = message.listeners
  writer.compactArrayLength(listeners.length)
  for (const item of listeners) encodeBrokerRegistrationRequestListener(writer, item, version)
  const features = message.features
  writer.compactArrayLength(features.length)
  for (const item of features) encodeBrokerRegistrationRequestFeature(writer, item, version)
  const rack = message.rack
  writer.compactNullableString(rack)
  const isMigratingZkBroker: boolean = message.isMigratingZkBroker ?? false
  if (version >= 1) {
    writer.boolean(isMigratingZkBroker)
  } else if (isMigratingZkBroker !== false) throw unsupportedField('isMigratingZkBroker', version)
  if (version >= 2) {
    const logDirs: readonly Uuid[] = message.logDirs ?? []
    writer.compactArrayLength(logDirs.length)
    for (const item of logDirs) writer.uuid(item)
  }
  if (version >= 3) {
    const previousBrokerEpoch: number = message.previousBrokerEpoch ?? -1
    writer.clampedInt64(previousBrokerEpoch)
  }
  writer.unsignedVarint(0)
}

function decodeBrokerRegistrationRequest(reader: Reader, version: number): BrokerRegistrationRequest {
  const brokerId = reader.int32()
  const clusterId = reader.compactString()
  const incarnationId = reader.uuid()
  let listeners: readonly BrokerRegistrationRequestListener[]
  {
    const count = reader.compactArrayLength(7)
    const items: BrokerRegistrationRequestListener[] = []
    for (let index = 0; index < count; index++) items.push(decodeBrokerRegistrationRequestListener(reader, version))
    listeners = items
  }
  let features: readonly BrokerRegistrationRequestFeature[]
  {
    const count = reader.compactArrayLength(6)
    const items: BrokerRegistrationRequestFeature[] = []
    for (let index = 0; index < count; index++) items.push(decodeBrokerRegistrationRequestFeature(reader, version))
    features = items
  }
  const rack = reader.compactNullableString()
  const isMigratingZkBroker: boolean = version >= 1 ? reader.boolean() : false
  let logDirs: readonly Uuid[] = []
  if (version >= 2) {
    const count = reader.compactArrayLength(16)
    const items: Uuid[] = []
    for (let index = 0; index < count; index++) items.push(reader.uuid())
    logDirs = items
  }
  const previousBrokerEpoch: number = version >= 3 ? reader.clampedInt64() : -1
  reader.skipTaggedFields()
  return { brokerId, clusterId, incarnationId, listeners, features, rack, isMigratingZkBroker, logDirs, previousBrokerEpoch }
}

/** The response to BrokerRegistration. */
export interface BrokerRegistrationResponse {
  /** Time for which the broker throttles the client because of a quota, in ms. (v0+) */
  readonly throttleTimeMs: number
  /** Error code for the request; 0 means success. (v0+) */
  readonly errorCode: number
  /** The broker epoch, or -1 if an error occurred. (v0+) */
  readonly brokerEpoch: number
}

/** Input of encode for BrokerRegistrationResponse. */
export interface BrokerRegistrationResponseInput {
  readonly throttleTimeMs?: number | undefined
  readonly errorCode: number
  readonly brokerEpoch?: number | undefined
}

function encodeBrokerRegistrationResponse(writer: Writer, message: BrokerRegistrationResponseInput, _version: number): void {
  const throttleTimeMs: number = message.throttleTimeMs ?? 0
  writer.int32(throttleTimeMs)
  const errorCode = message.errorCode
  writer.int16(errorCode)
  const brokerEpoch: number = message.brokerEpoch ?? -1
  writer.clampedInt64(brokerEpoch)
  writer.unsignedVarint(0)
}

function decodeBrokerRegistrationResponse(reader: Reader, _version: number): BrokerRegistrationResponse {
  const throttleTimeMs = reader.int32()
  const errorCode = reader.int16()
  const brokerEpoch = reader.clampedInt64()
  reader.skipTaggedFields()
  return { throttleTimeMs, errorCode, brokerEpoch }
}
