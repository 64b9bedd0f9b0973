// Generated from broker/protocol/schema/records/metadata/unregister-broker-record.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** The registration of a broker was removed. */
export const unregisterBrokerRecord: RecordCodec<UnregisterBrokerRecord, UnregisterBrokerRecordInput> = {
  recordType: 1,
  name: 'UnregisterBrokerRecord',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('UnregisterBrokerRecord', version, { min: 0, max: 0 })
    encodeUnregisterBrokerRecord(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('UnregisterBrokerRecord', version, { min: 0, max: 0 })
    return decodeUnregisterBrokerRecord(reader, version)
  },
}

/** The registration of a broker was removed. */
export interface UnregisterBrokerRecord {
  /** The broker id. (v0+) */
  readonly brokerId: number
  /** The broker epoch. (v0+) */
  readonly brokerEpoch: number
}

/** Input of encode for UnregisterBrokerRecord. */
export interface UnregisterBrokerRecordInput {
  readonly brokerId: number
  readonly brokerEpoch: number
}

function encodeUnregisterBrokerRecord(writer: Writer, message: UnregisterBrokerRecordInput, _version: number): void {
  const brokerId = message.brokerId
  writer.int32(brokerId)
  const brokerEpoch = message.brokerEpoch
  writer.clampedInt64(brokerEpoch)
  writer.unsignedVarint(0)
}

function decodeUnregisterBrokerRecord(reader: Reader, _version: number): UnregisterBrokerRecord {
  const brokerId = reader.int32()
  const brokerEpoch = reader.clampedInt64()
  reader.skipTaggedFields()
  return { brokerId, brokerEpoch }
}
