import { assertNever } from '../base/index.ts'
import { groupMetadataKey } from './generated/group-metadata-key.ts'
import {
  type GroupMetadataValue,
  type GroupMetadataValueInput,
  groupMetadataValue,
} from './generated/group-metadata-value.ts'
import { offsetCommitKey } from './generated/offset-commit-key.ts'
import {
  type OffsetCommitValue,
  type OffsetCommitValueInput,
  offsetCommitValue,
} from './generated/offset-commit-value.ts'
import { Reader } from './reader.ts'
import { encodeVersioned } from './versioned-value.ts'

/**
 * Records of `__consumer_offsets` in Kafka's format. The key and the value start with an int16 version. The
 * version of the key determines the type of the record: versions 0 and 1 are for committed offsets, and version 2 is
 * for classic group metadata. Decoding a key of any other type returns null.
 */

/** The decoded key of a record. */
export type CoordinatorKey =
  | { readonly type: 'offset'; readonly group: string; readonly topic: string; readonly partition: number }
  | { readonly type: 'group'; readonly group: string }

const OFFSET_KEY_VERSION = 1
const GROUP_KEY_VERSION = 2
/**
 * The schema version in which values are written. All supported Kafka releases can read this version. Compared with
 * later versions, it lacks only the topic id.
 */
const VALUE_VERSION = 3

/** Encodes the key of a record. */
export function encodeCoordinatorKey(key: CoordinatorKey): Buffer {
  switch (key.type) {
    case 'offset':
      return encodeVersioned(offsetCommitKey, key, OFFSET_KEY_VERSION)
    case 'group':
      return encodeVersioned(groupMetadataKey, key, GROUP_KEY_VERSION)
    default:
      return assertNever(key)
  }
}

/** Decodes the key of a record. Returns null for unknown types. @throws KafkaError INVALID_REQUEST. */
export function decodeCoordinatorKey(bytes: Buffer): CoordinatorKey | null {
  const reader = new Reader(bytes)
  const version = reader.int16()
  if (version < 0 || version > GROUP_KEY_VERSION) return null
  if (version === GROUP_KEY_VERSION) {
    return { type: 'group', group: groupMetadataKey.decode(reader, version).group }
  }
  const { group, topic, partition } = offsetCommitKey.decode(reader, version)
  return { type: 'offset', group, topic, partition }
}

/** Encodes a committed offset. */
export function encodeOffsetCommitValue(value: OffsetCommitValueInput): Buffer {
  return encodeVersioned(offsetCommitValue, value, VALUE_VERSION)
}

/** Decodes a committed offset. @throws KafkaError INVALID_REQUEST, UNSUPPORTED_VERSION. */
export function decodeOffsetCommitValue(bytes: Buffer): OffsetCommitValue {
  const reader = new Reader(bytes)
  return offsetCommitValue.decode(reader, reader.int16())
}

/** Encodes the metadata of a classic group. */
export function encodeGroupMetadataValue(value: GroupMetadataValueInput): Buffer {
  return encodeVersioned(groupMetadataValue, value, VALUE_VERSION)
}

/** Decodes the metadata of a classic group. @throws KafkaError INVALID_REQUEST, UNSUPPORTED_VERSION. */
export function decodeGroupMetadataValue(bytes: Buffer): GroupMetadataValue {
  const reader = new Reader(bytes)
  return groupMetadataValue.decode(reader, reader.int16())
}
