/**
 * Records of `__share_group_state`. A snapshot contains the complete state of a share partition. An update contains one
 * change. Updates are applied in order, on top of the last snapshot. The key starts with an int16 record type. The
 * value starts with an int16 version.
 */
import { shareSnapshotKey } from '../../protocol/generated/share-snapshot-key.ts'
import { shareSnapshotValue } from '../../protocol/generated/share-snapshot-value.ts'
import { shareUpdateKey } from '../../protocol/generated/share-update-key.ts'
import { shareUpdateValue } from '../../protocol/generated/share-update-value.ts'
import { encodeBatch, Reader, Writer } from '../../protocol/index.ts'
import type { StateBatch } from './state-batches.ts'
import type { SharePartitionKey } from './state-store.ts'

/** The complete state of a share partition. */
export interface ShareSnapshot {
  readonly snapshotEpoch: number
  readonly stateEpoch: number
  readonly leaderEpoch: number
  readonly startOffset: number
  readonly deliveryCompleteCount: number
  readonly createTimestamp: number
  readonly writeTimestamp: number
  readonly stateBatches: readonly StateBatch[]
}

/** One change to the state after the last snapshot. An epoch or offset of -1 means that this value has not changed. */
export interface ShareUpdate {
  readonly snapshotEpoch: number
  readonly leaderEpoch: number
  readonly startOffset: number
  readonly deliveryCompleteCount: number
  readonly stateBatches: readonly StateBatch[]
}

/** Any record of `__share_group_state`. `removal` is the tombstone of a share partition. */
export type ShareStateRecord =
  | { readonly type: 'snapshot'; readonly key: SharePartitionKey; readonly snapshot: ShareSnapshot }
  | { readonly type: 'update'; readonly key: SharePartitionKey; readonly update: ShareUpdate }
  | { readonly type: 'removal'; readonly key: SharePartitionKey }

/** Record types. Source: the share coordinator's CoordinatorRecordType. */
const SNAPSHOT_RECORD_TYPE = 0
const UPDATE_RECORD_TYPE = 1

const VERSION = 0
const CHUNK_BYTES = 256

/** Encodes a state record as a record batch that contains only this record. */
export function encodeShareStateRecord(record: ShareStateRecord, timestampMs: number): Buffer {
  const keyWriter = new Writer(CHUNK_BYTES)
  keyWriter.int16(record.type === 'update' ? UPDATE_RECORD_TYPE : SNAPSHOT_RECORD_TYPE)
  keyCodecForType(record.type).encode(keyWriter, record.key, VERSION)
  return encodeBatch({ records: [{ timestampMs, key: keyWriter.toBuffer(), value: encodeValue(record) }] })
}

/** Decodes a record. Returns null for an unknown record type. @throws KafkaError for a malformed record. */
export function decodeShareStateRecord(key: Buffer, value: Buffer | null): ShareStateRecord | null {
  const keyReader = new Reader(key)
  const type = keyReader.int16()
  if (type !== SNAPSHOT_RECORD_TYPE && type !== UPDATE_RECORD_TYPE) return null
  const decodedKey = keyCodecForType(type === UPDATE_RECORD_TYPE ? 'update' : 'snapshot').decode(
    keyReader,
    VERSION,
  )
  if (value === null) return { type: 'removal', key: decodedKey }
  const valueReader = new Reader(value)
  const version = valueReader.int16()
  return type === SNAPSHOT_RECORD_TYPE
    ? { type: 'snapshot', key: decodedKey, snapshot: shareSnapshotValue.decode(valueReader, version) }
    : { type: 'update', key: decodedKey, update: shareUpdateValue.decode(valueReader, version) }
}

/** Returns the codec for the key of a record type. A tombstone uses the same key as a snapshot. */
function keyCodecForType(type: ShareStateRecord['type']) {
  return type === 'update' ? shareUpdateKey : shareSnapshotKey
}

function encodeValue(record: ShareStateRecord): Buffer | null {
  if (record.type === 'removal') return null
  const writer = new Writer(CHUNK_BYTES)
  writer.int16(VERSION)
  if (record.type === 'snapshot') shareSnapshotValue.encode(writer, record.snapshot, VERSION)
  else shareUpdateValue.encode(writer, record.update, VERSION)
  return writer.toBuffer()
}
