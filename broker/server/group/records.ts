/** The records of `__consumer_offsets`. */

import type { GroupMetadataValue } from '../../protocol/generated/group-metadata-value.ts'
import { type OffsetCommitValue, offsetCommitValue } from '../../protocol/generated/offset-commit-value.ts'
import {
  decodeCoordinatorKey,
  decodeGroupMetadataValue,
  decodeOffsetCommitValue,
  encodeBatch,
  encodeCoordinatorKey,
  encodeGroupMetadataValue,
  encodeOffsetCommitValue,
  encodeVersioned,
  type Int64,
  Reader,
  type RecordInput,
} from '../../protocol/index.ts'
import { type ConsumerRecord, consumerRecordTypes } from './consumer/consumer-records.ts'
import { TARGET_BATCH_BYTES } from './limits.ts'
import {
  type AnyGroupRecord,
  decodeGroupRecord,
  encodeGroupRecord,
  type RecordType,
  type RecordTypes,
} from './record-type.ts'
import { type ShareRecord, shareRecordTypes } from './share/share-records.ts'
import { type StreamsRecord, streamsRecordTypes } from './streams/streams-records.ts'

/** The stored form of a classic group: its last completed generation. */
export type StoredGroup = GroupMetadataValue

/** The stored form of a committed offset. */
export type StoredOffset = OffsetCommitValue

/** Records of consumer, share and Streams groups. A new group type must be added here and to `RECORD_TYPES`. */
export type ModernGroupRecord = ConsumerRecord | ShareRecord | StreamsRecord

const RECORD_TYPES: RecordTypes<ModernGroupRecord> = {
  ...consumerRecordTypes,
  ...shareRecordTypes,
  ...streamsRecordTypes,
}

/** Any record of `__consumer_offsets`. A null value is a tombstone. */
export type CoordinatorRecord = ClassicGroupOrOffsetRecord | ModernGroupRecord

/** A GroupMetadata record or an OffsetCommit record. */
export type ClassicGroupOrOffsetRecord =
  | { readonly type: 'group'; readonly group: string; readonly value: StoredGroup | null }
  | {
      readonly type: 'offset'
      readonly group: string
      readonly topic: string
      readonly partition: number
      readonly value: StoredOffset | null
    }

/**
 * The `expireTimestamp` of an offset that has no expiry time of its own. Such an offset expires according to the
 * broker's `offsets.retention.minutes`.
 */
export const NO_EXPIRY = -1

/** The only offset record version that has an expiry time field. This version has no leader epoch field. */
const OFFSET_VERSION_WITH_EXPIRY = 1

/** The producer of a transaction that commits offsets. */
export interface TransactionalProducer {
  readonly producerId: Int64
  readonly producerEpoch: number
}

/**
 * Encodes records into one or more batches. If `producer` is set, the batches are part of its transaction.
 */
export function encodeRecords(
  records: readonly CoordinatorRecord[],
  timestampMs: number,
  producer?: TransactionalProducer,
): Buffer {
  const producerFields = producer === undefined ? {} : { ...producer, isTransactional: true }
  const batches: Buffer[] = []
  let batch: RecordInput[] = []
  let batchSizeBytes = 0
  for (const record of records) {
    const { key, value } = encodeRecord(record)
    const recordBytes = key.length + (value?.length ?? 0)
    if (batch.length > 0 && batchSizeBytes + recordBytes > TARGET_BATCH_BYTES) {
      batches.push(encodeBatch({ records: batch, ...producerFields }))
      batch = []
      batchSizeBytes = 0
    }
    batch.push({ timestampMs, key, value })
    batchSizeBytes += recordBytes
  }
  batches.push(encodeBatch({ records: batch, ...producerFields }))
  return Buffer.concat(batches)
}

/**
 * Decodes a record. Returns null for an unknown type. The result shares no memory with `key` and `value`. @throws
 * KafkaError INVALID_REQUEST, UNSUPPORTED_VERSION.
 */
export function decodeRecord(key: Buffer, value: Buffer | null): CoordinatorRecord | null {
  const decodedKey = decodeCoordinatorKey(key)
  if (decodedKey === null) return decodeModernGroupRecord(key, value)
  if (decodedKey.type === 'offset')
    return { ...decodedKey, value: value === null ? null : decodeOffsetCommitValue(value) }
  return { ...decodedKey, value: value === null ? null : copyBuffers(decodeGroupMetadataValue(value)) }
}

/** True for records of classic groups and committed offsets. */
export function isClassicGroupOrOffsetRecord(
  record: CoordinatorRecord,
): record is ClassicGroupOrOffsetRecord {
  return record.type === 'offset' || record.type === 'group'
}

function encodeRecord(record: CoordinatorRecord): { readonly key: Buffer; readonly value: Buffer | null } {
  if (isClassicGroupOrOffsetRecord(record))
    return { key: encodeCoordinatorKey(record), value: encodeValue(record) }
  return encodeGroupRecord(recordCodecsOf(record.type), record)
}

function decodeModernGroupRecord(key: Buffer, value: Buffer | null): ModernGroupRecord | null {
  const type = TYPE_BY_KEY_VERSION.get(new Reader(key).int16())
  if (type === undefined) return null
  // The cast is safe, because the codecs of this type have decoded the key and the value.
  return { type, ...decodeGroupRecord(recordCodecsOf(type), { key, value }) } as ModernGroupRecord
}

/**
 * Returns the codecs of a record type. The cast is safe, because the compiler checks each entry where `RECORD_TYPES` is
 * declared.
 */
function recordCodecsOf(type: ModernGroupRecord['type']): RecordType<AnyGroupRecord['key'], unknown> {
  return RECORD_TYPES[type] as RecordType<AnyGroupRecord['key'], unknown>
}

const TYPE_BY_KEY_VERSION: ReadonlyMap<number, ModernGroupRecord['type']> = new Map(
  // The cast is safe, because every key of `RECORD_TYPES` is a record type.
  (Object.keys(RECORD_TYPES) as ModernGroupRecord['type'][]).map((type) => [
    RECORD_TYPES[type].keyVersion,
    type,
  ]),
)

function encodeValue(record: ClassicGroupOrOffsetRecord): Buffer | null {
  if (record.value === null) return null
  if (record.type === 'group') return encodeGroupMetadataValue(record.value)
  return record.value.expireTimestamp === NO_EXPIRY
    ? encodeOffsetCommitValue(record.value)
    : encodeVersioned(offsetCommitValue, record.value, OFFSET_VERSION_WITH_EXPIRY)
}

/**
 * Copies the subscription and assignment of each member. They are slices of a large buffer from the log, and would
 * otherwise keep that buffer in memory.
 */
function copyBuffers(group: StoredGroup): StoredGroup {
  return {
    ...group,
    members: group.members.map((member) => ({
      ...member,
      subscription: Buffer.from(member.subscription),
      assignment: Buffer.from(member.assignment),
    })),
  }
}
