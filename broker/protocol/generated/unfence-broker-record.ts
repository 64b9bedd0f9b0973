// Generated from broker/protocol/schema/records/metadata/unfence-broker-record.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** A broker was unfenced. */
export const unfenceBrokerRecord: RecordCodec<UnfenceBrokerRecord, UnfenceBrokerRecordInput> = {
  recordType: 8,
  name: 'UnfenceBrokerRecord',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('UnfenceBrokerRecord', version, { min: 0, max: 0 })
    encodeUnfenceBrokerRecord(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('UnfenceBrokerRecord', version, { min: 0, max: 0 })
    return decodeUnfenceBrokerRecord(reader, version)
  },
}

/** A broker was unfenced. */
export interface UnfenceBrokerRecord {
  /** The broker id. (v0+) */
  readonly id: number
  /** The broker epoch. (v0+) */
  readonly epoch: number
}

/** Input of encode for UnfenceBrokerRecord. */
export interface UnfenceBrokerRecordInput {
  readonly id: number
  readonly epoch: number
}

function encodeUnfenceBrokerRecord(writer: Writer, message: UnfenceBrokerRecordInput, _version: number): void {
  const id = message.id
  writer.int32(id)
  const epoch = message.epoch
  writer.clampedInt64(epoch)
  writer.unsignedVarint(0)
}

function decodeUnfenceBrokerRecord(reader: Reader, _version: number): UnfenceBrokerRecord {
  const id = reader.int32()
  const epoch = reader.clampedInt64()
  reader.skipTaggedFields()
  return { id, epoch }
}
