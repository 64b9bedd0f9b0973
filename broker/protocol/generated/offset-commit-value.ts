// Generated from broker/protocol/schema/records/offset-commit-value.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { Int64 } from '../values/int64.ts'
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import { type Reader, type Uuid, ZERO_UUID } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** A committed offset. */
export const offsetCommitValue: RecordCodec<OffsetCommitValue, OffsetCommitValueInput> = {
  recordType: null,
  name: 'OffsetCommitValue',
  minVersion: 0,
  maxVersion: 4,
  firstFlexibleVersion: 4,
  encode(writer, message, version) {
    checkVersion('OffsetCommitValue', version, { min: 0, max: 4 })
    encodeOffsetCommitValue(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('OffsetCommitValue', version, { min: 0, max: 4 })
    return decodeOffsetCommitValue(reader, version)
  },
}

/** A committed offset. */
export interface OffsetCommitValue {
  /** The committed offset: the next offset to read. (v0+) */
  readonly offset: Int64
  /** Leader epoch of the last consumed record, or -1 if it is unknown. (v3+) */
  readonly leaderEpoch: number
  /** Metadata that the client stores with the offset. (v0+) */
  readonly metadata: string
  /** Time of the commit, in ms since 1970. (v0+) */
  readonly commitTimestamp: number
  /** Expiry time of the offset, in ms since 1970, or -1 for the broker's default. (v1) */
  readonly expireTimestamp: number
  /** The topic id, or the zero UUID if it is unknown. (v4+) */
  readonly topicId: Uuid
}

/** Input of encode for OffsetCommitValue. */
export interface OffsetCommitValueInput {
  readonly offset: Int64
  readonly leaderEpoch?: number | undefined
  readonly metadata: string
  readonly commitTimestamp: number
  readonly expireTimestamp?: number | undefined
  readonly topicId?: Uuid | undefined
}

function encodeOffsetCommitValue(writer: Writer, message: OffsetCommitValueInput, version: number): void {
  const offset = message.offset
  writer.int64(offset)
  if (version >= 3) {
    const leaderEpoch: number = message.leaderEpoch ?? -1
    writer.int32(leaderEpoch)
  }
  const metadata = message.metadata
  if (version === 4) writer.compactString(metadata)
  else writer.string(metadata)
  const commitTimestamp = message.commitTimestamp
  writer.clampedInt64(commitTimestamp)
  if (version === 1) {
    const expireTimestamp: number = message.expireTimestamp ?? -1
    writer.clampedInt64(expireTimestamp)
  }
  const topicId: Uuid = message.topicId ?? ZERO_UUID
  const topicIdIsSet = version === 4 && topicId !== ZERO_UUID
  if (version === 4) {
    writer.unsignedVarint((topicIdIsSet ? 1 : 0))
    if (topicIdIsSet) {
      writer.taggedField(0, (inner) => {
        inner.uuid(topicId)
      })
    }
  }
}

function decodeOffsetCommitValue(reader: Reader, version: number): OffsetCommitValue {
  const offset = reader.int64()
  const leaderEpoch: number = version >= 3 ? reader.int32() : -1
  const metadata = (version >= 4 ? reader.compactString() : reader.string())
  const commitTimestamp = reader.clampedInt64()
  const expireTimestamp: number = version === 1 ? reader.clampedInt64() : -1
  let topicId: Uuid = ZERO_UUID
  if (version === 4) {
    for (let rest = reader.taggedFieldCount(); rest > 0; rest--) {
      const tag = reader.unsignedVarint()
      const end = reader.taggedFieldEnd()
      if (tag === 0) {
        topicId = reader.uuid()
        reader.expectOffset(end)
      } else reader.offset = end
    }
  }
  return { offset, leaderEpoch, metadata, commitTimestamp, expireTimestamp, topicId }
}
