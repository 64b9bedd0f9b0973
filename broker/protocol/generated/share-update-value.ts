// Generated from broker/protocol/schema/records/share/share-update-value.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** A state change of a share partition, relative to the last snapshot. */
export const shareUpdateValue: RecordCodec<ShareUpdateValue, ShareUpdateValueInput> = {
  recordType: null,
  name: 'ShareUpdateValue',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('ShareUpdateValue', version, { min: 0, max: 0 })
    encodeShareUpdateValue(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('ShareUpdateValue', version, { min: 0, max: 0 })
    return decodeShareUpdateValue(reader, version)
  },
}

/** A state change of a share partition, relative to the last snapshot. */
export interface ShareUpdateValue {
  /** Epoch of the snapshot that this update applies to. (v0+) */
  readonly snapshotEpoch: number
  /** Leader epoch of the partition. (v0+) */
  readonly leaderEpoch: number
  /** The new start offset of the share partition, or -1 if it has not changed. (v0+) */
  readonly startOffset: number
  /** The delivery state of each offset range. (v0+) */
  readonly stateBatches: readonly ShareUpdateValueStateBatch[]
  /** Number of acknowledged or archived offsets after the start offset, or -1 if it is unknown. (v0+) */
  readonly deliveryCompleteCount: number
}

/** Input of encode for ShareUpdateValue. */
export interface ShareUpdateValueInput {
  readonly snapshotEpoch: number
  readonly leaderEpoch: number
  readonly startOffset: number
  readonly stateBatches: readonly ShareUpdateValueStateBatchInput[]
  readonly deliveryCompleteCount?: number | undefined
}

/** The delivery state of each offset range. */
export interface ShareUpdateValueStateBatch {
  /** First offset of the range. (v0+) */
  readonly firstOffset: number
  /** Last offset of the range, inclusive. (v0+) */
  readonly lastOffset: number
  /** Delivery state: 0 available, 2 acknowledged, 4 archived. (v0+) */
  readonly deliveryState: number
  /** Number of times that the records were delivered. (v0+) */
  readonly deliveryCount: number
}

/** Input of encode for ShareUpdateValueStateBatch. */
export interface ShareUpdateValueStateBatchInput {
  readonly firstOffset: number
  readonly lastOffset: number
  readonly deliveryState: number
  readonly deliveryCount: number
}

function encodeShareUpdateValueStateBatch(writer: Writer, message: ShareUpdateValueStateBatchInput, _version: number): void {
  const firstOffset = message.firstOffset
  writer.clampedInt64(firstOffset)
  const lastOffset = message.lastOffset
  writer.clampedInt64(lastOffset)
  const deliveryState = message.deliveryState
  writer.int8(deliveryState)
  const deliveryCount = message.deliveryCount
  writer.int16(deliveryCount)
  writer.unsignedVarint(0)
}

function decodeShareUpdateValueStateBatch(reader: Reader, _version: number): ShareUpdateValueStateBatch {
  const firstOffset = reader.clampedInt64()
  const lastOffset = reader.clampedInt64()
  const deliveryState = reader.int8()
  const deliveryCount = reader.int16()
  reader.skipTaggedFields()
  return { firstOffset, lastOffset, deliveryState, deliveryCount }
}

function encodeShareUpdateValue(writer: Writer, message: ShareUpdateValueInput, version: number): void {
  const snapshotEpoch = message.snapshotEpoch
  writer.int32(snapshotEpoch)
  const leaderEpoch = message.leaderEpoch
  writer.int32(leaderEpoch)
  const startOffset = message.startOffset
  writer.clampedInt64(startOffset)
  const stateBatches = message.stateBatches
  writer.compactArrayLength(stateBatches.length)
  for (const item of stateBatches) encodeShareUpdateValueStateBatch(writer, item, version)
  const deliveryCompleteCount: number = message.deliveryCompleteCount ?? -1
  const deliveryCompleteCountIsSet = deliveryCompleteCount !== -1
  writer.unsignedVarint((deliveryCompleteCountIsSet ? 1 : 0))
  if (deliveryCompleteCountIsSet) {
    writer.taggedField(0, (inner) => {
      inner.int32(deliveryCompleteCount)
    })
  }
}

function decodeShareUpdateValue(reader: Reader, version: number): ShareUpdateValue {
  const snapshotEpoch = reader.int32()
  const leaderEpoch = reader.int32()
  const startOffset = reader.clampedInt64()
  let stateBatches: readonly ShareUpdateValueStateBatch[]
  {
    const count = reader.compactArrayLength(20)
    const items: ShareUpdateValueStateBatch[] = []
    for (let index = 0; index < count; index++) items.push(decodeShareUpdateValueStateBatch(reader, version))
    stateBatches = items
  }
  let deliveryCompleteCount: number = -1
  for (let rest = reader.taggedFieldCount(); rest > 0; rest--) {
    const tag = reader.unsignedVarint()
    const end = reader.taggedFieldEnd()
    if (tag === 0) {
      deliveryCompleteCount = reader.int32()
      reader.expectOffset(end)
    } else reader.offset = end
  }
  return { snapshotEpoch, leaderEpoch, startOffset, stateBatches, deliveryCompleteCount }
}
