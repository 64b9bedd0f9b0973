// Generated from broker/protocol/schema/records/metadata/broker-registration-change-record.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { unsupportedField, checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Changes the registration of a broker. Fields that have their default value leave the registration unchanged. */
export const brokerRegistrationChangeRecord: RecordCodec<BrokerRegistrationChangeRecord, BrokerRegistrationChangeRecordInput> = {
  recordType: 17,
  name: 'BrokerRegistrationChangeRecord',
  minVersion: 0,
  maxVersion: 3,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('BrokerRegistrationChangeRecord', version, { min: 0, max: 3 })
    encodeBrokerRegistrationChangeRecord(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('BrokerRegistrationChangeRecord', version, { min: 0, max: 3 })
    return decodeBrokerRegistrationChangeRecord(reader, version)
  },
}

/** Changes the registration of a broker. Fields that have their default value leave the registration unchanged. */
export interface BrokerRegistrationChangeRecord {
  /** The broker id. (v0+) */
  readonly brokerId: number
  /** The broker epoch. (v0+) */
  readonly brokerEpoch: number
  /** 1 if the broker is fenced, -1 if it is unfenced, 0 for no change. (v0+) */
  readonly fenced: number
  /** 1 if the broker starts a controlled shutdown, 0 for no change. (v1+) */
  readonly inControlledShutdown: number
  /** Ids of the log directories, or an empty list for no change. (v2+) */
  readonly logDirs: readonly Uuid[]
  /** Ids of the cordoned log directories, or null for no change. (v3+) */
  readonly cordonedLogDirs: readonly Uuid[] | null
}

/** Input of encode for BrokerRegistrationChangeRecord. */
export interface BrokerRegistrationChangeRecordInput {
  readonly brokerId: number
  readonly brokerEpoch: number
  readonly fenced?: number | undefined
  readonly inControlledShutdown?: number | undefined
  readonly logDirs?: readonly Uuid[] | undefined
  readonly cordonedLogDirs?: readonly Uuid[] | null | undefined
}

function encodeBrokerRegistrationChangeRecord(writer: Writer, message: BrokerRegistrationChangeRecordInput, version: number): void {
  const brokerId = message.brokerId
  writer.int32(brokerId)
  const brokerEpoch = message.brokerEpoch
  writer.clampedInt64(brokerEpoch)
  const fenced: number = message.fenced ?? 0
  const fencedIsSet = fenced !== 0
  const inControlledShutdown: number = message.inControlledShutdown ?? 0
  const inControlledShutdownIsSet = version >= 1 && inControlledShutdown !== 0
  if (!(version >= 1) && inControlledShutdown !== 0) throw unsupportedField('inControlledShutdown', version)
  const logDirs: readonly Uuid[] = message.logDirs ?? []
  const logDirsIsSet = version >= 2 && logDirs.length > 0
  if (!(version >= 2) && logDirs.length > 0) throw unsupportedField('logDirs', version)
  const cordonedLogDirs: readonly Uuid[] | null = message.cordonedLogDirs === undefined ? null : message.cordonedLogDirs
  const cordonedLogDirsIsSet = version === 3 && cordonedLogDirs !== null
  if (!(version === 3) && cordonedLogDirs !== null) throw unsupportedField('cordonedLogDirs', version)
  writer.unsignedVarint((fencedIsSet ? 1 : 0) + (inControlledShutdownIsSet ? 1 : 0) + (logDirsIsSet ? 1 : 0) + (cordonedLogDirsIsSet ? 1 : 0))
  if (fencedIsSet) {
    writer.taggedField(0, (inner) => {
      inner.int8(fenced)
    })
  }
  if (inControlledShutdownIsSet) {
    writer.taggedField(1, (inner) => {
      inner.int8(inControlledShutdown)
    })
  }
  if (logDirsIsSet) {
    writer.taggedField(2, (inner) => {
      inner.compactArrayLength(logDirs.length)
      for (const item of logDirs) inner.uuid(item)
    })
  }
  if (cordonedLogDirsIsSet) {
    writer.taggedField(3, (inner) => {
      inner.compactArrayLength(cordonedLogDirs === null ? -1 : cordonedLogDirs.length)
      if (cordonedLogDirs !== null) for (const item of cordonedLogDirs) inner.uuid(item)
    })
  }
}

function decodeBrokerRegistrationChangeRecord(reader: Reader, version: number): BrokerRegistrationChangeRecord {
  const brokerId = reader.int32()
  const brokerEpoch = reader.clampedInt64()
  let fenced: number = 0
  let inControlledShutdown: number = 0
  let logDirs: readonly Uuid[] = []
  let cordonedLogDirs: readonly Uuid[] | null = null
  for (let rest = reader.taggedFieldCount(); rest > 0; rest--) {
    const tag = reader.unsignedVarint()
    const end = reader.taggedFieldEnd()
    if (tag === 0) {
      fenced = reader.int8()
      reader.expectOffset(end)
    } else if (tag === 1 && version >= 1) {
      inControlledShutdown = reader.int8()
      reader.expectOffset(end)
    } else if (tag === 2 && version >= 2) {
      const count = reader.compactArrayLength(16)
      const items: Uuid[] = []
      for (let index = 0; index < count; index++) items.push(reader.uuid())
      logDirs = items
      reader.expectOffset(end)
    } else if (tag === 3 && version === 3) {
      const count = reader.compactNullableArrayLength(16)
      const items: Uuid[] = []
      for (let index = 0; index < count; index++) items.push(reader.uuid())
      cordonedLogDirs = count < 0 ? null : items
      reader.expectOffset(end)
    } else reader.offset = end
  }
  return { brokerId, brokerEpoch, fenced, inControlledShutdown, logDirs, cordonedLogDirs }
}
