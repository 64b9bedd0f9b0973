/** Answers ListOffsets from the local part of a log. */
import {
  EARLIEST_LOCAL_TIMESTAMP,
  EARLIEST_PENDING_UPLOAD_TIMESTAMP,
  EARLIEST_TIMESTAMP,
  type Int64,
  KafkaError,
  LATEST_TIERED_TIMESTAMP,
  LATEST_TIMESTAMP,
  MAX_TIMESTAMP,
} from '../../protocol/index.ts'
import type { TimestampedOffset } from '../log/log-types.ts'
import type { PartitionLog } from '../log/partition-log.ts'

/** What the replica lets the caller see of its log. */
interface VisibleLog {
  readonly endOffset: number
  /** False after an election, until the high watermark reaches the start offset of the leader epoch. */
  readonly isEndKnown: boolean
  readonly leaderEpoch: number
}

/**
 * Returns null if no record matches `timestampMs`.
 * @throws KafkaError UNSUPPORTED_VERSION for an unknown special timestamp; OFFSET_NOT_AVAILABLE for `LATEST_TIMESTAMP`
 * while the end is not known.
 */
export function findLocalOffset(
  log: PartitionLog,
  timestampMs: Int64,
  { endOffset, isEndKnown, leaderEpoch }: VisibleLog,
): TimestampedOffset | null {
  const toResult = (offset: number) => ({ offset, timestampMs: -1, leaderEpoch: log.leaderEpochOf(offset) })
  switch (timestampMs) {
    case LATEST_TIMESTAMP:
      if (!isEndKnown) throw new KafkaError('OFFSET_NOT_AVAILABLE')
      return { offset: endOffset, timestampMs: -1, leaderEpoch }
    case EARLIEST_TIMESTAMP:
      return toResult(log.logStartOffset)
    case EARLIEST_LOCAL_TIMESTAMP:
      return toResult(log.tiers.localStartOffset)
    case LATEST_TIERED_TIMESTAMP: {
      const offset = log.tiers.copiedEndOffset - 1
      return offset < log.logStartOffset ? null : toResult(offset)
    }
    case EARLIEST_PENDING_UPLOAD_TIMESTAMP: {
      const { isTiered, copiedEndOffset } = log.tiers
      return !isTiered || copiedEndOffset >= endOffset ? null : toResult(copiedEndOffset)
    }
    case MAX_TIMESTAMP: {
      const newestRecord = log.findMaxTimestamp()
      return newestRecord !== null && newestRecord.offset < endOffset ? newestRecord : null
    }
    default: {
      if (timestampMs < 0)
        throw new KafkaError('UNSUPPORTED_VERSION', `Unknown special timestamp ${timestampMs}`)
      return log.findOffsetByTimestamp(timestampMs, endOffset)
    }
  }
}
