import { EARLIEST_TIMESTAMP, type Int64, LATEST_TIMESTAMP } from '../../protocol/index.ts'
import type { CallOptions, Isolation, TopicMetadata } from '../client-types.ts'
import type { RecordSource } from './reader-options.ts'

/** The start position for all partitions. Timestamps are in ms since 1970. */
export type RangeStart =
  | { readonly type: 'earliest' }
  | { readonly type: 'latest' }
  | { readonly type: 'offset'; readonly offset: number }
  | { readonly type: 'timestamp'; readonly timestampMs: Int64 }

/**
 * The end position: an offset (exclusive), the first record at or after a timestamp, or the current end of
 * the log.
 */
export type RangeEnd = Exclude<RangeStart, { readonly type: 'earliest' }>

/** The offsets of one partition from `from` (inclusive) to `to` (exclusive). */
export interface OffsetRange {
  readonly partition: number
  readonly from: number
  readonly to: number
}

/** The offsets to read. Each partition is either in `ranges` or in `unreadable`. */
export interface RangePlan {
  readonly ranges: readonly OffsetRange[]
  /** The end of the log, for each partition in `ranges`. */
  readonly logEndOffsets: ReadonlyMap<number, number>
  /** The wanted offsets behind an open transaction, which a committed read does not get. `planRanges` always sets it. */
  readonly heldRanges?: readonly (OffsetRange & { readonly topic: string })[]
  readonly unreadable: readonly { readonly partition: number; readonly reason: string }[]
}

/**
 * Finds the offsets from `start` to `end` for each partition. An offset outside the log is replaced by the
 * nearest offset in the log. A timestamp after the last record resolves to the log end offset. Partitions whose offsets
 * cannot be listed are returned in `unreadable`.
 */
export async function planRanges(
  source: Pick<RecordSource, 'admin'>,
  query: {
    readonly topic: string
    readonly partitions: TopicMetadata['partitions']
    readonly start: RangeStart
    readonly end: RangeEnd
    readonly isolation: Isolation
  },
  options: CallOptions,
): Promise<Required<RangePlan>> {
  const { topic, partitions, start, end, isolation } = query
  const partitionsWithLeader = partitions.filter(({ leaderId }) => leaderId >= 0)
  const listOffsetsAt = (timestampMs: Int64, level = isolation) =>
    source.admin.listOffsets(
      partitionsWithLeader.map(({ partition }) => ({ topic, partition, timestampMs })),
      { ...options, isolation: level },
    )
  const lookUpTimestamp = (position: RangeStart) =>
    position.type === 'timestamp' ? listOffsetsAt(position.timestampMs) : null
  const [highWatermarks, logStartResults, logEndResults, startsByTimestamp, endsByTimestamp] =
    await Promise.all([
      // It comes first, so that a record that arrives between the requests does not look held back.
      isolation === 'readCommitted' ? listOffsetsAt(LATEST_TIMESTAMP, 'readUncommitted') : null,
      listOffsetsAt(EARLIEST_TIMESTAMP),
      listOffsetsAt(LATEST_TIMESTAMP),
      lookUpTimestamp(start),
      lookUpTimestamp(end),
    ])
  const unreadablePartitions = partitions
    .filter(({ leaderId }) => leaderId < 0)
    .map(({ partition }) => ({ partition, reason: 'The partition currently has no leader.' }))
  const ranges: OffsetRange[] = []
  const heldRanges: (OffsetRange & { topic: string })[] = []
  const logEndOffsets = new Map<number, number>()
  for (const [index, { partition }] of partitionsWithLeader.entries()) {
    const offsetResults = [
      logStartResults[index],
      logEndResults[index],
      ...[highWatermarks, startsByTimestamp, endsByTimestamp].flatMap((results) => results?.[index] ?? []),
    ]
    const failedResult = offsetResults.find((result) => result === undefined || result.error !== null)
    const logBounds = { first: logStartResults[index]?.offset ?? -1, end: logEndResults[index]?.offset ?? -1 }
    if (failedResult !== undefined || logBounds.first < 0 || logBounds.end < 0) {
      unreadablePartitions.push({
        partition,
        reason: failedResult?.error?.message ?? 'The leader did not respond.',
      })
      continue
    }
    const from = resolveOffset(start, logBounds, startsByTimestamp?.[index]?.offset)
    const to = resolveOffset(end, logBounds, endsByTimestamp?.[index]?.offset)
    ranges.push({ partition, from, to: Math.max(from, to) })
    logEndOffsets.set(partition, logBounds.end)
    const heldBounds = { first: logBounds.end, end: highWatermarks?.[index]?.offset ?? logBounds.end }
    if (to === logBounds.end && heldBounds.first < heldBounds.end) {
      // A committed lookup finds no time in this part, so all of it can lie in a range of times.
      const heldFrom = start.type === 'timestamp' ? heldBounds.first : resolveOffset(start, heldBounds)
      const heldTo = resolveOffset(end, heldBounds)
      if (heldFrom < heldTo) heldRanges.push({ topic, partition, from: heldFrom, to: heldTo })
    }
  }
  return { ranges, logEndOffsets, heldRanges, unreadable: unreadablePartitions }
}

/**
 * Converts a position to an offset. For a timestamp position, `foundOffset` is the result of ListOffsets, or -1 if all
 * records are older than the timestamp.
 */
function resolveOffset(
  position: RangeStart,
  logBounds: { readonly first: number; readonly end: number },
  foundOffset = -1,
): number {
  switch (position.type) {
    case 'earliest':
      return logBounds.first
    case 'latest':
      return logBounds.end
    case 'offset':
      return Math.min(Math.max(position.offset, logBounds.first), logBounds.end)
    case 'timestamp':
      return foundOffset < 0 ? logBounds.end : foundOffset
  }
}
