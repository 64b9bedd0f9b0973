/** Fetches the next committed record of many positions together. */

import { partitionKey } from '#broker/base'
import type { RecordSource, TopicPartition } from '#broker/client'
import { EARLIEST_TIMESTAMP, KafkaError } from '#broker/protocol'
import { type ClusterView, countRecords, readOffsets, withFollowers } from '../../engines/cluster/index.ts'

/** What a partition costs in a request and its response, beside its batches. */
const PARTITION_BYTES = 128

/** `offset` is below `endOffset`. */
export interface Position extends TopicPartition {
  readonly offset: number
  readonly endOffset: number
}

export interface NextRecord {
  /** The first offset from the position on that can hold a record. */
  readonly offset: number
  /** Null if no record follows, or if it has no timestamp. */
  readonly timestampMs: number | null
  /** True if the record belongs to an open transaction. */
  readonly isHeld: boolean
}

interface ReadOptions {
  /** Limits the markers and aborted records that are passed, for each position. */
  readonly maxBytes: number
  readonly onFetched: (sizeBytes: number) => void
  /** Asked after each response, and when `signal` aborts. */
  readonly shouldStop: () => boolean
  readonly signal: AbortSignal
}

/** A request can name a partition only once. Returns lists in which each partition has one position, the first ones first. */
export function splitIntoRounds<Row extends TopicPartition>(positions: readonly Row[]): Row[][] {
  const turns = [...Map.groupBy(positions, partitionKey).values()].flatMap((rows) => [...rows.entries()])
  return [...Map.groupBy(turns, ([turn]) => turn).values()].map((round) => round.map(([, row]) => row))
}

/** Takes one round. A position has no entry if its partition has failed, or if the read has stopped. */
export async function readNextRecords<Row extends Position>(
  client: ClusterView,
  positions: readonly Row[],
  options: ReadOptions,
): Promise<Map<Row, NextRecord>> {
  const { shouldStop, signal } = options
  const source: RecordSource = {
    admin: client.admin,
    metadata: (query) => client.metadata(query),
    fetchBatches: async (query) => {
      const responses = await client.fetchBatches(query)
      options.onFetched(responses.reduce((sum, { records }) => sum + PARTITION_BYTES + records.length, 0))
      return responses
    },
  }
  const found = new Map<Row, NextRecord>()
  const readFrom = async (starts: readonly (readonly [Row, number])[]) => {
    const counts = await countRecords(
      source,
      starts.map(([{ topic, partition, endOffset: to }, from]) => ({
        topic,
        partition,
        from: Math.min(from, to),
        to,
      })),
      { maxBytes: options.maxBytes * starts.length, stopsAtRecord: true, shouldStop, signal },
    )
    for (const [index, [row]] of starts.entries()) {
      const { endOffset: offset = 0, nextRecord, isAtRecord } = counts[index] ?? {}
      if (nextRecord === undefined && offset < row.endOffset) continue
      const timestampMs =
        nextRecord !== undefined && nextRecord.timestampMs >= 0 ? nextRecord.timestampMs : null
      found.set(row, { offset, timestampMs, isHeld: nextRecord !== undefined && isAtRecord !== true })
    }
  }
  try {
    await readFrom(positions.map((row) => [row, row.offset]))
    const missing = positions.filter((row) => !found.has(row))
    if (missing.length === 0 || shouldStop()) return found
    // Retention can have deleted a record since the start of its log was read.
    const queries = missing.map(({ topic, partition }) => ({
      topic,
      partition,
      timestampMs: EARLIEST_TIMESTAMP,
    }))
    const starts = await readOffsets(withFollowers(client), queries, signal)
    const moved = missing.map((row, index) => [row, starts[index]?.offset ?? -1] as const)
    await readFrom(moved.filter(([row, start]) => start > row.offset))
  } catch (error) {
    // The records that have arrived still count.
    if (!(error instanceof KafkaError || signal.aborted)) throw error
  }
  return found
}
