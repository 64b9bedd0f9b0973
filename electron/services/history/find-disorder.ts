/**
 * Finds out whether a peak of the hourly bars comes from timestamps that are out of order. Kafka finds the first record at or after a
 * time, so all records after the highest timestamp of a log fall into its hour. In an ordered log, the records that follow it have the same timestamp.
 */

import { KIB } from '#broker/base'
import type { TopicPartition } from '#broker/client'
import { KafkaError, MAX_TIMESTAMP } from '#broker/protocol'
import { type ClusterView, LOOKUP_TIMEOUT_MS, withFollowers } from '../../engines/cluster/index.ts'
import { readNextRecords } from './read-next-records.ts'

/** A bar is a peak if it has this many times the mean of the filled bars, of which there must be some. */
const PEAK_FACTOR = 1.5
const MIN_FILLED_BARS = 3
/** Fewer records do not distort a bar. */
const MIN_LATER_OFFSETS = 100
/** The part of the peak that must follow the highest timestamp. */
const MIN_LATER_SHARE = 0.25
const MAX_PROBE_BYTES = 64 * KIB

export interface CountedLog extends TopicPartition {
  readonly endOffset: number
  readonly counts: readonly number[]
  /** Brokers log a refused fetch. */
  readonly mayRead: boolean
}

/** Sends a request only if a log has a peak. A broker before Kafka 3.0 cannot tell. */
export async function findDisorderedLogs<Log extends CountedLog>(
  client: ClusterView,
  logs: readonly Log[],
  signal: AbortSignal,
): Promise<Log[]> {
  const suspects = logs.filter(({ counts }) => {
    const filled = counts.filter((count) => count > 0)
    const mean = filled.reduce((sum, count) => sum + count, 0) / filled.length
    return (
      filled.length >= MIN_FILLED_BARS &&
      Math.max(...filled) >= Math.max(MIN_LATER_OFFSETS, PEAK_FACTOR * mean)
    )
  })
  if (suspects.length === 0) return []
  const queries = suspects.map(({ topic, partition }) => ({ topic, partition, timestampMs: MAX_TIMESTAMP }))
  const results = await withFollowers(client)
    .admin.listOffsets(queries, { signal, isolation: 'readUncommitted', timeoutMs: LOOKUP_TIMEOUT_MS })
    .catch((error: unknown) => {
      if (error instanceof KafkaError) return [] // the bars stay without a mark
      throw error
    })
  const candidates = suspects.flatMap((log, index) => {
    const { offset = -1, timestampMs: maxTimestampMs = -1 } = results[index] ?? {}
    const hasLater =
      offset >= 0 &&
      log.endOffset - offset >= Math.max(MIN_LATER_OFFSETS, MIN_LATER_SHARE * Math.max(...log.counts))
    // The last offset can be a transaction marker.
    return hasLater ? { ...log, log, maxTimestampMs, offset: log.endOffset - 2 } : []
  })
  // Kafka returns the first record with the highest timestamp, so only a later record shows whether the time goes back.
  const probes = candidates.filter(({ mayRead, maxTimestampMs }) => mayRead && maxTimestampMs >= 0)
  const timeout = AbortSignal.any([signal, AbortSignal.timeout(LOOKUP_TIMEOUT_MS)])
  const options = {
    maxBytes: MAX_PROBE_BYTES,
    onFetched: () => {},
    shouldStop: () => timeout.aborted,
    signal: timeout,
  }
  const records = probes.length === 0 ? undefined : await readNextRecords(client, probes, options)
  return candidates
    .filter((row) => (records?.get(row)?.timestampMs ?? -Infinity) < row.maxTimestampMs)
    .map(({ log }) => log)
}
