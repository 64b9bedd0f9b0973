/** Counts the records in ranges of offsets by reading them. Markers, aborted records and compaction leave gaps in offsets. */

import { assert, KIB, MIB, partitionKey } from '#broker/base'
import { type PartitionRange, type PartitionReader, pollRanges } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import { systemRuntime } from '#broker/system'

/** A count is an extra, so it does not wait long for a broker. */
const TIMEOUT_MS = 3_000
/** Keeps the time for one response short, because the caller's thread decodes it. */
const MAX_RESPONSE_BYTES = MIB
/**
 * Enough for the markers of a few transactions, which have 78 bytes each. A broker returns a larger batch only to the first
 * partition of a fetch, so each further fetch of a partition asks for twice as much.
 */
const SEEK_FETCH_BYTES = 1_024
/** Up to this size, a batch tells what the other partitions of its topic need. Larger ones could overrun the caller's budget. */
const MAX_USUAL_BATCH_BYTES = 32 * KIB

/** What a range contains from its start up to `endOffset`. */
export interface RangeCount {
  /** The end of the range, unless the count has stopped before it. */
  readonly endOffset: number
  readonly committedCount: number
  readonly abortedCount: number
  /** Set if `stopsAtRecord` has stopped the count. */
  readonly isAtRecord?: boolean
  /** The record before which the count has stopped. It is in an open transaction unless `isAtRecord`. */
  readonly nextRecord?: { readonly timestampMs: number }
}

interface CountOptions {
  /** The count stops when it has read this much in all ranges. */
  readonly maxBytes: number
  /** If true, each range stops before its first committed record. */
  readonly stopsAtRecord?: boolean
  /** Asked after each response, and when `signal` aborts. If it returns true, the count returns what it has. */
  readonly shouldStop?: () => boolean
  readonly signal: AbortSignal
}

/**
 * Returns one count for each range; a partition may have only one. A count also stops at an open transaction, at a
 * damaged batch, and where the partition cannot be read.
 */
export async function countRecords(
  client: Parameters<typeof pollRanges>[0],
  ranges: readonly PartitionRange[],
  { maxBytes, stopsAtRecord = false, shouldStop = () => false, signal }: CountOptions,
): Promise<RangeCount[]> {
  const counts = new Map<string, { -readonly [Field in keyof RangeCount]: RangeCount[Field] }>(
    ranges.map((range) => [
      partitionKey(range),
      { endOffset: range.from, committedCount: 0, abortedCount: 0, isAtRecord: false },
    ]),
  )
  assert(counts.size === ranges.length, 'a partition has one range')
  const fetchCounts = new Map<PartitionReader, number>()
  const usualBytesByTopic = new Map<string, number>()
  const sizeFetch = (partition: PartitionReader) => {
    const fetchCount = fetchCounts.get(partition) ?? 0
    fetchCounts.set(partition, fetchCount + 1)
    return Math.max(SEEK_FETCH_BYTES * 2 ** fetchCount, usualBytesByTopic.get(partition.topic) ?? 0)
  }
  const polls = pollRanges(client, ranges, {
    runtime: systemRuntime,
    signal,
    isolation: 'readUncommitted',
    markAbortedRecords: true,
    outOfRange: 'report',
    maxWaitMs: 0,
    maxBytes: Math.min(maxBytes, MAX_RESPONSE_BYTES),
    maxFailureMs: TIMEOUT_MS,
    ...(stopsAtRecord && { sizeFetch }),
    onFailure: () => 'skip',
  })
  let sizeBytes = 0
  const countBuffered = (reader: PartitionReader) => {
    const count = counts.get(partitionKey(reader))
    assert(count !== undefined, 'only the requested partitions are read')
    let stopOffset: number | null = null
    let lastBatch: unknown = null
    try {
      reader.read((record, batch, isAborted) => {
        if (batch !== lastBatch) sizeBytes += batch.sizeBytes
        lastBatch = batch
        if (batch.sizeBytes <= MAX_USUAL_BATCH_BYTES)
          usualBytesByTopic.set(reader.topic, Math.ceil(batch.sizeBytes * 1.25))
        const isUndecided = batch.isTransactional && !isAborted && reader.isBeyondStableOffset
        count.isAtRecord = stopsAtRecord && !isAborted && !isUndecided
        if (isUndecided || count.isAtRecord) {
          stopOffset = record.offset
          count.nextRecord = { timestampMs: Number(record.timestampMs) }
        } else count[isAborted ? 'abortedCount' : 'committedCount'] += 1
        return stopOffset === null
      })
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      stopOffset = reader.offset
    }
    count.endOffset = stopOffset ?? reader.offset
    if (stopOffset !== null) reader.seek({ offset: stopOffset, endOffset: stopOffset })
  }
  try {
    for await (const readers of polls) {
      for (const reader of readers) countBuffered(reader)
      if (sizeBytes > maxBytes || shouldStop()) break
    }
  } catch (error) {
    if (!(signal.aborted && shouldStop())) throw error
  }
  return [...counts.values()]
}
