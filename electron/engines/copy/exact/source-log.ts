/** Reads the batches of a source as they are stored. It only fetches: it joins no group and commits nothing. */

import { delay, KIB, MIB } from '#broker/base'
import type { FetchedPartition, Isolation } from '#broker/client'
import {
  type BatchHeader,
  encodeBatch,
  isCrcValid,
  KafkaError,
  type LegacyEntry,
  openLegacyEntry,
  readBatchHeader,
  splitLogEntries,
} from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import { Outage, type ThreadClient } from '../../cluster/index.ts'

/** Each partition is read on a connection of its own. */
export const MAX_PARALLEL_PARTITIONS = 8
const FIRST_FETCH_BYTES = 4 * KIB
const MAX_FETCH_BYTES = 2 * MIB
/** What a plan and its preview keep for the copy. */
const MAX_CACHED_BYTES = 16 * MIB
const EMPTY_FETCH_PAUSE_MS = 250
/** A quota, or a read from the remote tier, gives responses without records. */
const MAX_EMPTY_FETCHES = 160
/** Before Kafka 4.0, compaction can also remove the last batches of a log. */
const MAX_EMPTY_FETCHES_OF_COMPACTED = 16

/** A whole batch in the format v2. `header.position` is 0. */
export interface SourceBatch {
  readonly bytes: Buffer
  readonly header: BatchHeader
}

/** The batches that cover the offsets from `fromOffset` to before `nextOffset`. */
export interface Chunk {
  readonly fromOffset: number
  readonly nextOffset: number
  readonly batches: readonly SourceBatch[]
  readonly sizeBytes: number
}

/** One reading of a source: a plan, a preview or a copy. */
export interface Reading {
  readonly client: ThreadClient
  readonly signal: AbortSignal
  readonly notes: Set<string>
  /** True to keep what is read for the next reading. */
  readonly keepsChunks: boolean
}

/** What the partitions of a topic share. */
export interface SourceTopic {
  readonly name: string
  readonly topicId: string | null
  readonly isCompacted: boolean
  /** True if the broker sets the timestamps of new records. */
  readonly usesAppendTime: boolean
  /** Is shared by all topics of a plan. */
  readonly cache: { sizeBytes: number }
  /** From the last fetch. The next one asks only for the rest of its range. */
  pace: { readonly bytesPerOffset: number; readonly bytesPerBatch: number } | null
}

export class SourceLog {
  readonly topic: SourceTopic
  readonly partition: number
  /** From the last fetch; -1 before it. */
  lastStableOffset = -1
  readonly #chunks: Chunk[] = []

  constructor(topic: SourceTopic, partition: number) {
    this.topic = topic
    this.partition = partition
  }

  get name(): string {
    return `${this.topic.name}-${this.partition}`
  }

  /**
   * Returns the next batches from `fromOffset` on, and few beyond `toOffset`. The first and the last can reach beyond
   * these offsets. @throws KafkaError, AppError.
   */
  async read(
    reading: Reading,
    {
      fromOffset,
      toOffset,
      maxBytes = MAX_FETCH_BYTES,
    }: { fromOffset: number; toOffset: number; maxBytes?: number },
  ): Promise<Chunk> {
    const cached = this.#chunks.find((each) => each.fromOffset <= fromOffset && fromOffset < each.nextOffset)
    if (cached !== undefined)
      return toChunk(
        fromOffset,
        cached.batches.filter(({ header }) => header.lastOffset >= fromOffset),
        cached.nextOffset,
      )
    const missingEnd = Math.min(
      toOffset,
      ...this.#chunks.map((each) => each.fromOffset).filter((offset) => offset > fromOffset),
    )
    const chunk = await this.#fetchChunk(reading, {
      fromOffset,
      toOffset,
      maxBytes: Math.min(maxBytes, this.#chooseFetchBytes(missingEnd - fromOffset)),
    })
    const { cache } = this.topic
    if (reading.keepsChunks && cache.sizeBytes + chunk.sizeBytes <= MAX_CACHED_BYTES) {
      cache.sizeBytes += chunk.sizeBytes
      this.#chunks.push(chunk)
    }
    return chunk
  }

  /** Like `read`, but skips the offsets that the source has deleted since the plan, and notes them. */
  async readRetained(reading: Reading, range: { fromOffset: number; toOffset: number }): Promise<Chunk> {
    const { fromOffset, toOffset } = range
    try {
      return await this.read(reading, range)
    } catch (error) {
      if (!(error instanceof KafkaError) || error.errorName !== 'OFFSET_OUT_OF_RANGE') throw error
      const query = { topic: this.topic.name, partition: this.partition, timestampMs: -2 }
      const [first] = await reading.client.admin.listOffsets([query], { signal: reading.signal })
      if (first === undefined || first.offset <= fromOffset) throw error
      const nextOffset = Math.min(first.offset, toOffset)
      reading.notes.add(
        `The source has deleted the offsets ${fromOffset} to ${nextOffset - 1} of ${this.name} meanwhile. The copy lacks them.`,
      )
      return toChunk(fromOffset, [], nextOffset)
    }
  }

  /** Sends one fetch, and repeats it while the connection is down or the leader changes. @throws KafkaError. */
  fetch(
    { client, signal }: Reading,
    { offset, maxBytes, isolation }: { offset: number; maxBytes: number; isolation: Isolation },
  ): Promise<FetchedPartition> {
    const { name: topic, topicId } = this.topic
    const { partition } = this
    const outage = new Outage(() => [client], { signal })
    return outage.outlast(async () => {
      const found = (await client.metadata({ topics: [topic], fresh: outage.hasBegun, signal })).topics.get(
        topic,
      )
      if (found?.error && !outage.hasBegun) throw found.error
      if (found?.topicId && topicId !== null && found.topicId !== topicId)
        throw new AppError('not-found', `The topic ${topic} was deleted and created again during the copy.`)
      const broker = found?.partitions[partition]?.leaderId ?? -1
      if (broker < 0) throw new KafkaError('LEADER_NOT_AVAILABLE', `${this.name} has no leader`)
      const [result] = await client.fetchBatches({
        broker,
        partitions: [{ topic, partition, topicId, fetchOffset: offset, maxBytes }],
        maxWaitMs: isolation === 'readCommitted' ? 0 : EMPTY_FETCH_PAUSE_MS,
        minBytes: 1,
        maxBytes,
        isolation,
        signal,
      })
      // A throttled response can leave out the partition.
      if (result === undefined)
        throw new KafkaError('REQUEST_TIMED_OUT', `The broker sent nothing of ${this.name}`)
      if (result.error !== null)
        throw new KafkaError(result.error.errorName, `${this.name}: ${result.error.message}`)
      this.lastStableOffset = result.lastStableOffset
      return result
    })
  }

  /** A broker always sends the first batch whole, and cuts off the last one, which is then read twice. */
  #chooseFetchBytes(offsetCount: number): number {
    const { pace } = this.topic
    if (pace === null) return offsetCount === 1 ? 1 : FIRST_FETCH_BYTES
    const sizeBytes = Math.min(MAX_FETCH_BYTES, Math.ceil(offsetCount * pace.bytesPerOffset))
    return sizeBytes < 3 * pace.bytesPerBatch ? 1 : sizeBytes
  }

  async #fetchChunk(
    reading: Reading,
    range: Record<'fromOffset' | 'toOffset' | 'maxBytes', number>,
  ): Promise<Chunk> {
    const { fromOffset, toOffset } = range
    let { maxBytes } = range
    for (let emptyCount = 1; emptyCount <= MAX_EMPTY_FETCHES; emptyCount += 1) {
      const { records, highWatermark } = await this.fetch(reading, {
        offset: fromOffset,
        maxBytes,
        isolation: 'readUncommitted',
      })
      const batches = splitLogEntries(records)
        .filter(({ lastOffset }) => lastOffset >= fromOffset)
        .map((entry) => this.#toBatch(records, entry, reading))
      const [first, last] = [batches[0]?.header, batches.at(-1)?.header]
      if (first !== undefined && last !== undefined) {
        const chunk = toChunk(fromOffset, batches, last.lastOffset + 1)
        this.topic.pace = {
          bytesPerOffset: chunk.sizeBytes / (chunk.nextOffset - first.baseOffset),
          bytesPerBatch: chunk.sizeBytes / batches.length,
        }
        return chunk
      }
      // Other brokers than Kafka can cut off the first batch too.
      if (records.length > 0) maxBytes = Math.min(2 ** 30, Math.max(FIRST_FETCH_BYTES, 4 * maxBytes))
      else if (
        this.topic.isCompacted &&
        highWatermark >= toOffset &&
        emptyCount >= MAX_EMPTY_FETCHES_OF_COMPACTED
      ) {
        reading.notes.add(
          `${this.name} sends no record from offset ${fromOffset} on. Loupe takes that for a gap of compaction.`,
        )
        return toChunk(fromOffset, [], toOffset)
      } else await delay(systemRuntime.clock, EMPTY_FETCH_PAUSE_MS, reading.signal)
    }
    throw new AppError(
      'timeout',
      `${this.name} returned no record at offset ${fromOffset}, although the partition ends at a later offset.`,
    )
  }

  #toBatch(records: Buffer, entry: BatchHeader | LegacyEntry, { notes }: Reading): SourceBatch {
    if (!('isLegacy' in entry)) {
      if (!isCrcValid(records, entry))
        throw new AppError(
          'broker-error',
          `The batch at offset ${entry.baseOffset} of ${this.name} is corrupt in the source: its checksum does not match. Choose a range without it.`,
        )
      return {
        bytes: records.subarray(entry.position, entry.position + entry.sizeBytes),
        header: { ...entry, position: 0 },
      }
    }
    notes.add(`${this.topic.name} has records in the old formats v0 or v1. The copy has them in v2.`)
    const { batch, records: reader } = openLegacyEntry(records, entry)
    const converted = []
    while (reader.next()) converted.push(reader.view.toRecord())
    const { baseOffset, timestampType, compression } = batch
    const bytes = encodeBatch({ baseOffset, timestampType, compression, records: converted })
    return { bytes, header: readBatchHeader(bytes, 0) }
  }
}

function toChunk(fromOffset: number, batches: readonly SourceBatch[], nextOffset: number): Chunk {
  return {
    fromOffset,
    nextOffset,
    batches,
    sizeBytes: batches.reduce((sum, { bytes }) => sum + bytes.length, 0),
  }
}
