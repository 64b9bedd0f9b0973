import { DiskError } from '../base/runtime/disk.ts'
import { encodeMarkerBatch } from '../protocol/control-record.ts'
import { KafkaError } from '../protocol/kafka-error.ts'
import { type BatchHeader, splitBatches } from '../protocol/record-batch.ts'
import { type BatchInput, decodeRecords, encodeBatch } from '../protocol/record-batch-records.ts'
import type { CompactionResult } from '../server/log/compaction/compaction-pass.ts'
import type { CompactionThrottle } from '../server/log/compaction/log-compaction.ts'
import type { AppendResult } from '../server/log/log-types.ts'
import type { PartitionLog } from '../server/log/partition-log.ts'

/** Settings of a small compacted topic, with about two batches per segment. */
export const COMPACTED_LOG_CONFIG = {
  cleanupPolicy: { isDelete: false, isCompact: true },
  segmentBytes: 300,
  minCleanableDirtyRatio: 0,
} as const

/** Key and value of a record. A null value is a tombstone. */
export type KeyedRecord = readonly [key: string | null, value: string | null]

/** Appends one batch of keyed records and advances the high watermark past it. */
export function appendKeyed(
  log: PartitionLog,
  records: readonly KeyedRecord[],
  options: Partial<BatchInput> & { readonly timestampMs?: number } = {},
): AppendResult {
  const { timestampMs = 1_700_000_000_000, ...rest } = options
  const bytes = encodeBatch({
    records: records.map(([key, value]) => ({
      timestampMs,
      key: key === null ? null : Buffer.from(key),
      value: value === null ? null : Buffer.from(value),
    })),
    ...rest,
  })
  const appendResult = log.appendAsLeader(bytes, { leaderEpoch: 0, origin: 'client' })
  log.advanceHighWatermark(log.logEndOffset)
  return appendResult
}

/** Appends a commit or abort marker for the producer, with producer epoch 0. */
export function endTransaction(log: PartitionLog, producerId: number, isCommit: boolean): void {
  const marker = {
    producerId,
    producerEpoch: 0,
    isCommit,
    coordinatorEpoch: 0,
    timestampMs: 1_700_000_000_000,
  }
  log.appendAsLeader(encodeMarkerBatch(marker), { leaderEpoch: 0, origin: 'coordinator' })
  log.advanceHighWatermark(log.logEndOffset)
}

/** A throttle that never pauses compaction. */
export const NO_THROTTLE: CompactionThrottle = {
  addBytes: () => {},
  mustPause: () => false,
  pause: () => Promise.resolve(),
}

/** Runs one compaction pass. Returns null if the pass was interrupted or there was nothing to compact. */
export async function compactNow(
  log: PartitionLog,
  options: {
    readonly nowMs?: number
    readonly offsetMapBytes?: number
    readonly throttle?: CompactionThrottle
  } = {},
): Promise<CompactionResult | null> {
  const { nowMs = 1_700_000_000_000, offsetMapBytes = 65_536, throttle = NO_THROTTLE } = options
  return log.compaction.run({ nowMs, offsetMapBytes, seed: Buffer.alloc(16, 7), throttle })
}

/** Accepts only the errors with which an operation of a log ends if a test has killed its disk. */
export function ignoreKill(error: unknown): void {
  const isStorageError = error instanceof KafkaError && error.errorName === 'KAFKA_STORAGE_ERROR'
  if (!isStorageError && !(error instanceof DiskError && error.code === 'IO')) throw error
}

/** Reads all batches from `fromOffset` to the log end, as a follower does. */
export function readBatches(
  log: PartitionLog,
  fromOffset = log.logStartOffset,
): { readonly header: BatchHeader; readonly records: ReturnType<typeof decodeRecords> }[] {
  const batches: { header: BatchHeader; records: ReturnType<typeof decodeRecords> }[] = []
  let fetchOffset = fromOffset
  while (fetchOffset < log.logEndOffset) {
    const { records: bytes } = log.read({
      fetchOffset,
      maxBytes: 10_000,
      upperBoundOffset: log.logEndOffset,
      minOneMessage: true,
    })
    const headers = splitBatches(bytes, 'tolerant')
    if (headers.length === 0) break
    for (const header of headers) batches.push({ header, records: decodeRecords(bytes, header) })
    fetchOffset = (headers.at(-1)?.lastOffset ?? fetchOffset) + 1
  }
  return batches
}

/** Returns all records except transaction markers, formatted as `offset:key=value`, or `offset:key` for a tombstone. */
export function readKeyed(log: PartitionLog, fromOffset = log.logStartOffset): string[] {
  return readBatches(log, fromOffset)
    .filter(({ header }) => !header.isControl)
    .flatMap(({ records }) => records)
    .filter(({ offset }) => offset >= fromOffset)
    .map(
      ({ offset, key, value }) =>
        `${offset}:${String(key ?? '')}${value === null ? '' : `=${String(value)}`}`,
    )
}
