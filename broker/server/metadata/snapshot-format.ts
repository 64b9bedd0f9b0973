/**
 * Encodes and decodes snapshots of the metadata log. A snapshot has a header batch, the records of the image
 * and a footer batch. This is the format of Kafka's `.checkpoint` files (KIP-630), so Kafka's tools can read
 * them.
 */
import { MIB } from '../../base/index.ts'
import {
  decodeMetadataRecord,
  decodeRecords,
  decodeSnapshotControlType,
  encodeBatch,
  encodeMetadataRecord,
  encodeSnapshotFooter,
  encodeSnapshotHeader,
  isCrcValid,
  KafkaError,
  type MetadataRecord,
  splitBatches,
} from '../../protocol/index.ts'

/**
 * Identifies a snapshot. The snapshot contains the state after all log records below `endOffset`. `epoch` is the epoch
 * of the last of these records.
 */
export interface SnapshotId {
  readonly endOffset: number
  readonly epoch: number
}

/** Maximum size in bytes of a snapshot that can be read or downloaded. */
export const MAX_SNAPSHOT_BYTES = 256 * MIB

/** Records per batch. */
const RECORDS_PER_BATCH = 1_000

/** Encodes a snapshot. */
export function encodeSnapshot(
  id: SnapshotId,
  content: {
    readonly records: readonly MetadataRecord[]
    readonly nowMs: number
    /** Timestamp of the last log record that the snapshot covers. */
    readonly lastContainedLogTimestampMs: number
  },
): Buffer {
  const { records, nowMs } = content
  const batchFieldsAt = (baseOffset: number) => ({ baseOffset, epoch: id.epoch, timestampMs: nowMs })
  const { lastContainedLogTimestampMs } = content
  const chunks = [encodeSnapshotHeader({ ...batchFieldsAt(0), lastContainedLogTimestampMs })]
  for (let index = 0; index < records.length; index += RECORDS_PER_BATCH) {
    chunks.push(
      encodeBatch({
        records: records.slice(index, index + RECORDS_PER_BATCH).map((record) => ({
          timestampMs: nowMs,
          key: null,
          value: encodeMetadataRecord(record),
        })),
        baseOffset: index + 1,
        partitionLeaderEpoch: id.epoch,
      }),
    )
  }
  chunks.push(encodeSnapshotFooter(batchFieldsAt(records.length + 1)))
  return Buffer.concat(chunks)
}

/**
 * Decodes the records of a snapshot. @throws KafkaError CORRUPT_MESSAGE if the snapshot is corrupt or
 * incomplete.
 */
export function decodeSnapshot(bytes: Buffer): MetadataRecord[] {
  const headers = splitBatches(bytes, 'strict')
  const [firstHeader, lastHeader] = [headers[0], headers.at(-1)]
  const isComplete =
    firstHeader?.isControl === true &&
    lastHeader?.isControl === true &&
    decodeSnapshotControlType(bytes, firstHeader) === 'header' &&
    decodeSnapshotControlType(bytes, lastHeader) === 'footer'
  if (!isComplete) throw new KafkaError('CORRUPT_MESSAGE', 'The snapshot is incomplete')
  const records: MetadataRecord[] = []
  for (const header of headers) {
    if (!isCrcValid(bytes, header)) throw new KafkaError('CORRUPT_MESSAGE', 'The snapshot is corrupt')
    if (header.isControl) continue
    for (const { value } of decodeRecords(bytes, header)) {
      if (value !== null) records.push(decodeMetadataRecord(value))
    }
  }
  return records
}
