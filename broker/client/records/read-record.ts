import type { BatchHeader, RecordView } from '../../protocol/index.ts'
import type { CallOptions, TopicPartition } from '../client-types.ts'
import { pollRanges } from './poll-ranges.ts'
import type { RecordReaderOptions, RecordSource } from './reader-options.ts'

/** Default time limit to read a record. It is long enough for the election of a new leader. */
const DEFAULT_TIMEOUT_MS = 10_000
const FETCH_WAIT_MS = 500
/**
 * Maximum time to wait if the requested offset is beyond the end of the partition. Waiting is necessary because the
 * high watermark of a new leader can lag for a short time. After this time, `readRecord` returns null.
 */
const HIGH_WATERMARK_WAIT_MS = 1_000

/** Topic, partition and offset of a record. */
export interface RecordAddress extends TopicPartition {
  readonly offset: number
  /** The expected topic id; null accepts any topic with this name. */
  readonly topicId: string | null
}

/** A record with the header of its batch and the id of its topic. */
export interface FoundRecord {
  readonly record: RecordView
  readonly batch: BatchHeader
  readonly topicId: string | null
}

/**
 * Reads the record at an offset, including records of open and aborted transactions. Returns null if the record was
 * removed by compaction, is a control record or does not exist yet. If the leader changes, retries with the new leader.
 * On failure, rejects with OFFSET_OUT_OF_RANGE, TopicReplacedError or the KafkaError of the last attempt.
 */
export async function readRecord(
  source: RecordSource,
  address: RecordAddress,
  options: CallOptions & Pick<RecordReaderOptions, 'runtime'>,
): Promise<FoundRecord | null> {
  const { runtime, signal, timeoutMs = DEFAULT_TIMEOUT_MS } = options
  const range = { ...address, from: address.offset, to: address.offset + 1 }
  const polls = pollRanges(source, [range], {
    runtime,
    signal,
    isolation: 'readUncommitted',
    maxWaitMs: FETCH_WAIT_MS,
    maxFailureMs: timeoutMs,
    outOfRange: 'report',
    onFailure: (_partition, { error, failingForMs, isPermanent }) => {
      if (error.errorName === 'OFFSET_NOT_AVAILABLE')
        return failingForMs >= HIGH_WATERMARK_WAIT_MS ? 'skip' : 'retry'
      return isPermanent ? error : 'retry'
    },
  })
  let foundRecord: FoundRecord | null = null
  for await (const [partition] of polls) {
    partition?.read((record, batch) => {
      foundRecord = { record, batch, topicId: partition.topicId }
      return false
    })
    if (foundRecord !== null) break
  }
  return foundRecord
}
