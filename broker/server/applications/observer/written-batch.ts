import { crc32 } from 'node:zlib'
import type { RecordPlace } from '../../../model/index.ts'
import {
  type BatchHeader,
  crc32c,
  forEachRecord,
  KafkaError,
  type RecordView,
} from '../../../protocol/index.ts'

/** A batch of a Produce request. */
export interface WrittenBatch extends RecordPlace {
  readonly bytes: Buffer
  /** Set if the batch was appended in this epoch, but has failed before its commit. */
  readonly leaderEpoch?: number
  readonly header: BatchHeader
}

/** Visits the first `maxCount` records. */
export function visitRecords(
  { bytes, header }: WrittenBatch,
  maxCount: number,
  visit: (view: RecordView, index: number) => void,
): void {
  let index = 0
  try {
    forEachRecord(bytes, header, (view) => {
      visit(view, index)
      index += 1
      return index < maxCount
    })
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error // records that cannot be read are no evidence
  }
}

/** Returns a digest of 53 bits. */
export function digestOf(bytes: Buffer): number {
  return crc32(bytes) * 2 ** 21 + (crc32c(bytes, 0, bytes.length) >>> 11)
}

/** Returns the timestamps of the first `maxCount` records. */
export function listTimestamps(batch: WrittenBatch, maxCount: number): number[] {
  const timestampsMs: number[] = []
  visitRecords(batch, maxCount, ({ timestampMs }) => void timestampsMs.push(Number(timestampMs)))
  return timestampsMs
}

/** Returns a digest of the key and value of each of the first `maxCount` records. */
export function listDigests(batch: WrittenBatch, maxCount: number): number[] {
  const digests: number[] = []
  visitRecords(batch, maxCount, ({ bytes, keyStart, keyEnd, valueEnd }) => {
    digests.push(digestOf(bytes.subarray(keyStart < 0 ? keyEnd : keyStart, valueEnd)))
  })
  return digests
}
