// Generated from broker/protocol/schema/records/metadata/register-broker-record.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { unsupportedField, checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** A broker was registered. */
export const registerBrokerRecord: RecordCodec<RegisterBrokerRecord, RegisterBrokerRecordInput> = {
  recordType: 0,
  name: 'RegisterBrokerRecord',
  minVersion: 0,
  maxVersion: 4,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('RegisterBrokerRecord', version, { min: 0, max: 4 })
    encodeRegisterBrokerRecord(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('RegisterBrokerRecord', version, { min: 0, max: 4 })
    return decodeRegisterBrokerRecord(reader, version)
  },
}

/** A broker was registered. */
export interface RegisterBrokerRecord {
  /** The broker id. (v0+) */
  readonly brokerId: number
  /** Whether the broker is migrating from ZooKeeper. Always false. (v2+) */
  readonly isMigratingZkBroker: boolean
  /** Random id that the broker generates at each start. (v0+) */
  readonly incarnationId: Uuid
  /** The broker epoch, which is the offset of this record. (v0+) */
  readonly brokerEpoch: number
  /** Listeners of the broker. (v0+) */
  readonly endPoints: readonly RegisterBrokerRecordEndPoint[]
  /** The features that the broker supports. (v0+) */
  readonly features: readonly RegisterBrokerRecordFeature[]
  /** Rack of the broker, or null. (v0+) */
  readonly rack: string | null
  /** Whether the broker is fenced. (v0+) */
  readonly fenced: boolean
  /** Whether the broker is in a controlled shutdown. (v1+) */
  readonly inControlledShutdown: boolean
  /** Ids of the log directories. (v3+) */
  readonly logDirs: readonly Uuid[]
  /** Ids of the cordoned log directories, or null before the broker reports them. (v4+) */
  readonly cordonedLogDirs: readonly Uuid[] | null
}

/** Input of encode for RegisterBrokerRecord. */
export interface RegisterBrokerRecordInput {
  readonly brokerId: number
  readonly isMigratingZkBroker?: boolean | undefined
  readonly incarnationId: Uuid
  readonly brokerEpoch: number
  readonly endPoints: readonly RegisterBrokerRecordEndPointInput[]
  readonly features: readonly RegisterBrokerRecordFeatureInput[]
  readonly rack: string | null
  readonly fenced?: boolean | undefined
  readonly inControlledShutdown?: boolean | undefined
  readonly logDirs?: readonly Uuid[] | undefined
  readonly cordonedLogDirs?: readonly Uuid[] | null | undefined
}

/** Listeners of the broker. */
export interface RegisterBrokerRecordEndPoint {
  /** The listener name. (v0+) */
  readonly name: string
  /** The host name. (v0+) */
  readonly host: string
  /** The port. (v0+) */
  readonly port: number
  /** Security protocol: 0 PLAINTEXT, 1 SSL, 2 SASL_PLAINTEXT, 3 SASL_SSL. (v0+) */
  readonly securityProtocol: number
}

/** Input of encode for RegisterBrokerRecordEndPoint. */
export interface RegisterBrokerRecordEndPointInput {
  readonly name: string
  readonly host: string
  readonly port: number
  readonly securityProtocol: number
}

/** The features that the broker supports. */
export interface RegisterBrokerRecordFeature {
  /** The feature name. (v0+) */
  readonly name: string
  /** The minimum supported level. (v0+) */
  readonly minSupportedVersion: number
  /** The maximum supported level. (v0+) */
  readonly maxSupportedVersion: number
}

/** Input of encode for RegisterBrokerRecordFeature. */
export interface RegisterBrokerRecordFeatureInput {
  readonly name: string
  readonly minSupportedVersion: number
  readonly maxSupportedVersion: number
}

function encodeRegisterBrokerRecordFeature(writer: Writer, message: RegisterBrokerRecordFeatureInput, _version: number): void {
  const name = message.name
  writer.compactString(name)
  const minSupportedVersion = message.minSupportedVersion
  writer.int16(minSupportedVersion)
  const maxSupportedVersion = message.maxSupportedVersion
  writer.int16(maxSupportedVersion)
  writer.unsignedVarint(0)
}

function decodeRegisterBrokerRecordFeature(reader: Reader, _version: number): RegisterBrokerRecordFeature {
  const name = reader.compactString()
  const minSupportedVersion = reader.int16()
  const maxSupportedVersion = reader.int16()
  reader.skipTaggedFields()
  return { name, minSupportedVersion, maxSupportedVersion }
}

function encodeRegisterBrokerRecordEndPoint(writer: Writer, message: RegisterBrokerRecordEndPointInput, _version: number): void {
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

function decodeRegisterBrokerRecordEndPoint(reader: Reader, _version: number): RegisterBrokerRecordEndPoint {
  const name = reader.compactString()
  const host = reader.compactString()
  const port = reader.uint16()
  const securityProtocol = reader.int16()
  reader.skipTaggedFields()
  return { name, host, port, securityProtocol }
}

function encodeRegisterBrokerRecord(writer: Writer, message: RegisterBrokerRecordInput, version: number): void {
  const brokerId = message.brokerId
  writer.int32(brokerId)
  const isMigratingZkBroker: boolean = message.isMigratingZkBroker ?? false
  if (version >= 2) {
    writer.boolean(isMigratingZkBroker)
  } else if (isMigratingZkBroker !== false) throw unsupportedField('isMigratingZkBroker', version)
  const incarnationId = message.incarnationId
  writer.uuid(incarnationId)
  const brokerEpoch = message.brokerEpoch
  writer.clampedInt64(brokerEpoch)
  const endPoints = message.endPoints
  writer.compactArrayLength(endPoints.length)
  for (const item of endPoints) encodeRegisterBrokerRecordEndPoint(writer, item, version)
  const features = message.features
  writer.compactArrayLength(features.length)
  for (const item of features) encodeRegisterBrokerRecordFeature(writer, item, version)
  const rack = message.rack
  writer.compactNullableString(rack)
  const fenced: boolean = message.fenced ?? true
  writer.boolean(fenced)
  const inControlledShutdown: boolean = message.inControlledShutdown ?? false
  if (version >= 1) {
    writer.boolean(inControlledShutdown)
  } else if (inControlledShutdown !== false) throw unsupportedField('inControlledShutdown', version)
  const logDirs: readonly Uuid[] = message.logDirs ?? []
  const logDirsIsSet = version >= 3 && logDirs.length > 0
  if (!(version >= 3) && logDirs.length > 0) throw unsupportedField('logDirs', version)
  const cordonedLogDirs: readonly Uuid[] | null = message.cordonedLogDirs === undefined ? null : message.cordonedLogDirs
  const cordonedLogDirsIsSet = version === 4 && cordonedLogDirs !== null
  if (!(version === 4) && cordonedLogDirs !== null) throw unsupportedField('cordonedLogDirs', version)
  writer.unsignedVarint((logDirsIsSet ? 1 : 0) + (cordonedLogDirsIsSet ? 1 : 0))
  if (logDirsIsSet) {
    writer.taggedField(0, (inner) => {
      inner.compactArrayLength(logDirs.length)
      for (const item of logDirs) inner.uuid(item)
    })
  }
  if (cordonedLogDirsIsSet) {
    writer.taggedField(1, (inner) => {
      inner.compactArrayLength(cordonedLogDirs === null ? -1 : cordonedLogDirs.length)
      if (cordonedLogDirs !== null) for (const item of cordonedLogDirs) inner.uuid(item)
    })
  }
}

function decodeRegisterBrokerRecord(reader: Reader, version: number): RegisterBrokerRecord {
  const brokerId = reader.int32()
  const isMigratingZkBroker: boolean = version >= 2 ? reader.boolean() : false
  const incarnationId = reader.uuid()
  const brokerEpoch = reader.clampedInt64()
  let endPoints: readonly RegisterBrokerRecordEndPoint[]
  {
    const count = reader.compactArrayLength(7)
    const items: RegisterBrokerRecordEndPoint[] = []
    for (let index = 0; index < count; index++) items.push(decodeRegisterBrokerRecordEndPoint(reader, version))
    endPoints = items
  }
  let features: readonly RegisterBrokerRecordFeature[]
  {
    const count = reader.compactArrayLength(6)
    const items: RegisterBrokerRecordFeature[] = []
    for (let index = 0; index < count; index++) items.push(decodeRegisterBrokerRecordFeature(reader, version))
    features = items
  }
  const rack = reader.compactNullableString()
  const fenced = reader.boolean()
  const inControlledShutdown: boolean = version >= 1 ? reader.boolean() : false
  let logDirs: readonly Uuid[] = []
  let cordonedLogDirs: readonly Uuid[] | null = null
  for (let rest = reader.taggedFieldCount(); rest > 0; rest--) {
    const tag = reader.unsignedVarint()
    const end = reader.taggedFieldEnd()
    if (tag === 0 && version >= 3) {
      const count = reader.compactArrayLength(16)
      const items: Uuid[] = []
      for (let index = 0; index < count; index++) items.push(reader.uuid())
      logDirs = items
      reader.expectOffset(end)
    } else if (tag === 1 && version === 4) {
      const count = reader.compactNullableArrayLength(16)
      const items: Uuid[] = []
      for (let index = 0; index < count; index++) items.push(reader.uuid())
      cordonedLogDirs = count < 0 ? null : items
      reader.expectOffset(end)
    } else reader.offset = end
  }
  return { brokerId, isMigratingZkBroker, incarnationId, brokerEpoch, endPoints, features, rack, fenced, inControlledShutdown, logDirs, cordonedLogDirs }
}
