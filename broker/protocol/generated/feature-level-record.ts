// Generated from broker/protocol/schema/records/metadata/feature-level-record.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** The finalized level of a feature has changed. */
export const featureLevelRecord: RecordCodec<FeatureLevelRecord, FeatureLevelRecordInput> = {
  recordType: 12,
  name: 'FeatureLevelRecord',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('FeatureLevelRecord', version, { min: 0, max: 0 })
    encodeFeatureLevelRecord(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('FeatureLevelRecord', version, { min: 0, max: 0 })
    return decodeFeatureLevelRecord(reader, version)
  },
}

/** The finalized level of a feature has changed. */
export interface FeatureLevelRecord {
  /** The feature name. (v0+) */
  readonly name: string
  /** The finalized level, or 0 if the feature is disabled. (v0+) */
  readonly featureLevel: number
}

/** Input of encode for FeatureLevelRecord. */
export interface FeatureLevelRecordInput {
  readonly name: string
  readonly featureLevel: number
}

function encodeFeatureLevelRecord(writer: Writer, message: FeatureLevelRecordInput, _version: number): void {
  const name = message.name
  writer.compactString(name)
  const featureLevel = message.featureLevel
  writer.int16(featureLevel)
  writer.unsignedVarint(0)
}

function decodeFeatureLevelRecord(reader: Reader, _version: number): FeatureLevelRecord {
  const name = reader.compactString()
  const featureLevel = reader.int16()
  reader.skipTaggedFields()
  return { name, featureLevel }
}
