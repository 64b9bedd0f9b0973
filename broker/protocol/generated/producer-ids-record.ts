// Generated from broker/protocol/schema/records/metadata/producer-ids-record.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** A block of producer ids was allocated. */
export const producerIdsRecord: RecordCodec<ProducerIdsRecord, ProducerIdsRecordInput> = {
  recordType: 15,
  name: 'ProducerIdsRecord',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('ProducerIdsRecord', version, { min: 0, max: 0 })
    encodeProducerIdsRecord(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('ProducerIdsRecord', version, { min: 0, max: 0 })
    return decodeProducerIdsRecord(reader, version)
  },
}

/** A block of producer ids was allocated. */
export interface ProducerIdsRecord {
  /** Id of the broker that received the block. (v0+) */
  readonly brokerId: number
  /** The broker epoch. (v0+) */
  readonly brokerEpoch: number
  /** First producer id after the block. (v0+) */
  readonly nextProducerId: number
}

/** Input of encode for ProducerIdsRecord. */
export interface ProducerIdsRecordInput {
  readonly brokerId: number
  readonly brokerEpoch: number
  readonly nextProducerId: number
}

function encodeProducerIdsRecord(writer: Writer, message: ProducerIdsRecordInput, _version: number): void {
  const brokerId = message.brokerId
  writer.int32(brokerId)
  const brokerEpoch = message.brokerEpoch
  writer.clampedInt64(brokerEpoch)
  const nextProducerId = message.nextProducerId
  writer.clampedInt64(nextProducerId)
  writer.unsignedVarint(0)
}

function decodeProducerIdsRecord(reader: Reader, _version: number): ProducerIdsRecord {
  const brokerId = reader.int32()
  const brokerEpoch = reader.clampedInt64()
  const nextProducerId = reader.clampedInt64()
  reader.skipTaggedFields()
  return { brokerId, brokerEpoch, nextProducerId }
}
