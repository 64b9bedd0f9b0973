import { ManualClock } from '../base/clock.ts'
import { silentLogger } from '../base/logger.ts'
import { splitBatches } from '../protocol/record-batch.ts'
import { type BatchInput, decodeRecords, encodeBatch } from '../protocol/record-batch-records.ts'
import type { LogConfig } from '../server/config/log-config.ts'
import type { OpenLogOptions } from '../server/log/log-types.ts'
import { DEFAULT_LOG_CONFIG } from '../server/log/log-types.ts'
import { PartitionLog } from '../server/log/partition-log.ts'
import { MemoryDisk } from './memory-disk.ts'

/** A valid topic id. */
export const TEST_TOPIC_ID = 'AAAAAAAAAAAAAAAAAAAAAA'
/** Directory of the test log. */
export const TEST_LOG_DIRECTORY = '/data/orders-0'

/** Opens a log with an in-memory disk. To simulate a restart, open the log again with the same disk. */
export function openTestLog(
  options: {
    readonly disk?: MemoryDisk
    readonly clock?: ManualClock
    readonly config?: Partial<LogConfig>
  } & Partial<Omit<OpenLogOptions, 'config' | 'runtime'>> = {},
): { log: PartitionLog; disk: MemoryDisk; clock: ManualClock } {
  const { disk = new MemoryDisk(), clock = new ManualClock(), config, ...rest } = options
  disk.makeDirectory(TEST_LOG_DIRECTORY)
  const log = PartitionLog.open({
    directory: TEST_LOG_DIRECTORY,
    topic: 'orders',
    partition: 0,
    topicId: TEST_TOPIC_ID,
    config: { ...DEFAULT_LOG_CONFIG, ...config },
    runtime: { disk, clock },
    logger: silentLogger,
    ...rest,
  })
  return { log, disk, clock }
}

/** Encodes a record batch with the given string values, as a producer would send it. */
export function encodeTestBatch(
  values: readonly string[],
  options: Partial<BatchInput> & { readonly timestampMs?: number; readonly key?: string } = {},
): Buffer {
  const { timestampMs = 1_700_000_000_000, key, ...rest } = options
  const records = values.map((value) => ({
    timestampMs,
    key: key === undefined ? null : Buffer.from(key),
    value: Buffer.from(value),
  }))
  return encodeBatch({ records, ...rest })
}

/** Appends one batch from a client. */
export function append(
  log: PartitionLog,
  values: readonly string[],
  options: Parameters<typeof encodeTestBatch>[1] = {},
) {
  return log.appendAsLeader(encodeTestBatch(values, options), { leaderEpoch: 0, origin: 'client' })
}

/** Reads all records from `fromOffset` to the log end offset. */
export function readAll(
  log: PartitionLog,
  fromOffset = log.logStartOffset,
): { readonly offset: number; readonly value: string }[] {
  const records: { offset: number; value: string }[] = []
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
    for (const header of headers) {
      for (const record of decodeRecords(bytes, header)) {
        if (record.offset >= fetchOffset) records.push({ offset: record.offset, value: String(record.value) })
      }
      fetchOffset = Math.max(fetchOffset, header.lastOffset + 1)
    }
  }
  return records
}
