/** Reads fixed offset ranges of a topic, or selected records in them. The records of a partition keep their order. */

import { setTimeout } from 'node:timers/promises'
import { type KafkaClient, type OffsetRange, type PartitionReader, pollRanges } from '#broker/client'
import { type CompressionName, KafkaError } from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import { type Caveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { CopyProgress, SelectedRecord, TopicSource } from '#contract/kafka/copy'
import { openLongRead, type StoreAddress, toAppError } from '../cluster/index.ts'
import { compileTimeRange, countOffsets, describeDeleted, planScan, type ScanPlan } from '../read/index.ts'
import { type Source, type SourcePosition, SourceRecord } from './source-record.ts'

const CHUNK_RECORDS = 2_000
const CHUNK_BYTES = 2 * 1024 * 1024
const FETCH_WAIT_MS = 100
const MAX_FAILURE_MS = 15_000
/** Limits the memory for fetched records. To merge by timestamp, all partitions must be open. */
const MAX_OPEN_PARTITIONS = 32
/** Selected records that are further apart than this many offsets are fetched separately. */
const MAX_SELECTION_GAP = 2_000
const MERGE_WAIT_MS = 2

interface TopicReaderOptions {
  readonly client: KafkaClient
  readonly store?: StoreAddress | undefined
  readonly source: TopicSource
  readonly topicId: string | null
  readonly partitions: CopyProgress['partitions']
  /** Merges the partitions by timestamp, which is slower. */
  readonly isMerged: boolean
  /** True if `partitions` has just come from `planSourceRanges`, so that its offsets still exist. */
  readonly isJustPlanned?: boolean
  readonly signal: AbortSignal
}

/**
 * Plans the ranges of a source, or the parts of `ranges` that exist.
 * @throws AppError if the topic does not exist or a partition cannot be read; KafkaError.
 */
export async function planSourceRanges(
  client: KafkaClient,
  source: TopicSource,
  options: { readonly signal: AbortSignal; readonly ranges?: OffsetRange[] },
): Promise<ScanPlan> {
  const { signal, ranges } = options
  const readLimit = source.newestCount ?? null
  if (source.from.type === 'live') throw new AppError('invalid-input', 'A copy needs a range with an end.')
  const scan = { ...source, order: 'newest', limit: 1, readLimit, filters: [], predicate: '' } as const
  const plan = await planScan(client, { ...scan, filters: [], ...(ranges && { ranges }) }, signal)
  const [unreadable] = plan.unreadable
  if (unreadable === undefined) return plan
  const message = `Partition ${unreadable.partition} of ${source.topic} cannot be read: ${unreadable.error}`
  throw new AppError('broker-error', message, { isRetriable: true })
}

/** Returns the range from the first to the last selected record of each partition. */
export function rangesOfSelection(records: readonly SelectedRecord[]): OffsetRange[] {
  return [...Map.groupBy(records, ({ partition }) => partition)].map(([partition, group]) => ({
    partition,
    from: group.reduce((lowest, { offset }) => Math.min(lowest, offset), Number.MAX_SAFE_INTEGER),
    to: group.reduce((highest, { offset }) => Math.max(highest, offset + 1), 0),
  }))
}

export class TopicReader implements Source {
  readonly caveats: Caveat[] = []
  /** The codec of the last batch that was read. */
  compression: CompressionName = 'none'
  readonly #options: TopicReaderOptions
  /** The next offset, by partition. */
  readonly #offsets: number[] = []

  constructor(options: TopicReaderOptions) {
    this.#options = options
    for (const { partition, position } of options.partitions) this.#offsets[partition] = position
  }

  advance({ partition, offset, details }: SourceRecord): void {
    this.#offsets[partition ?? 0] = details?.nextOffset ?? offset + 1
  }

  position(): SourcePosition {
    const partitions = this.#options.partitions.map((range) => ({
      ...range,
      position: Math.min(range.to, this.#offsets[range.partition] ?? range.from),
    }))
    return { partitions, rowCount: 0 }
  }

  fraction(): number {
    const { partitions } = this.position()
    const total = countOffsets(partitions)
    return total === 0 ? 1 : partitions.reduce((sum, { from, position }) => sum + position - from, 0) / total
  }

  async *chunks(): AsyncGenerator<readonly SourceRecord[]> {
    const { client, source, partitions, signal, isMerged, isJustPlanned } = this.#options
    const remaining = partitions.flatMap(({ partition, position, to }) =>
      position < to ? { partition, from: position, to } : [],
    )
    const { ranges } =
      isJustPlanned && source.records === undefined
        ? { ranges: remaining }
        : await planSourceRanges(client, source, { signal, ranges: remaining })
    if (source.records !== undefined) return yield* this.#readSelection(source.records, ranges)
    // A log can also lose its end, after an unclean election.
    this.caveats.push(...describeDeleted(source.topic, countOffsets(remaining) - countOffsets(ranges)))
    yield* isMerged ? this.#readMerged(ranges) : this.#read(ranges)
  }

  #poll(ranges: readonly OffsetRange[], maxOpenPartitions: number) {
    const { client, store, source, topicId, signal } = this.#options
    const { topic, isolation } = source
    return pollRanges(
      openLongRead(client, store),
      ranges.map((range) => ({ ...range, topic, topicId })),
      {
        runtime: systemRuntime,
        signal,
        isolation,
        outOfRange: 'report',
        maxWaitMs: FETCH_WAIT_MS,
        maxFailureMs: MAX_FAILURE_MS,
        maxOpenPartitions,
        onFailure: ({ partition }, { error, isPermanent }) => {
          if (!isPermanent) return 'retry'
          if (error.errorName.startsWith('UNKNOWN_TOPIC'))
            return new AppError('not-found', `The source topic ${topic} was deleted.`)
          // The next attempt plans the ranges again, and reports the offsets that retention has deleted.
          if (error.errorName === 'OFFSET_OUT_OF_RANGE')
            return new AppError('broker-error', `Records of ${topic} were deleted.`, { isRetriable: true })
          const appError = toAppError(error, `Reading partition ${partition} of ${topic}`)
          return appError instanceof Error ? appError : error
        },
      },
    )
  }

  async *#read(ranges: readonly OffsetRange[]): AsyncGenerator<readonly SourceRecord[]> {
    for await (const readers of this.#poll(ranges, MAX_OPEN_PARTITIONS))
      for (const reader of readers) yield this.#take(reader, CHUNK_RECORDS)
  }

  async *#readMerged(ranges: readonly OffsetRange[]): AsyncGenerator<readonly SourceRecord[]> {
    const queues = ranges
      .filter(({ from, to }) => from < to)
      .map(({ partition }): MergeQueue => ({ partition, records: [], isAtEnd: false }))
    const takeCount = Math.ceil((4 * CHUNK_RECORDS) / queues.length)
    for await (const readers of this.#poll(ranges, ranges.length)) {
      let hasRead = false
      for (const reader of readers) {
        const queue = queues.find(({ partition }) => partition === reader.partition)
        if (queue === undefined || queue.records.length > 0) continue
        queue.records = this.#take(reader, takeCount).reverse()
        queue.isAtEnd = reader.isAtEnd
        hasRead = true
      }
      if (hasRead) yield takeOldest(queues)
      else await setTimeout(MERGE_WAIT_MS) // the partition that is next has not arrived yet
    }
    yield takeOldest(queues)
  }

  /** Yields each selected record that is not copied yet, or a broken record if it no longer exists. */
  async *#readSelection(
    selection: readonly SelectedRecord[],
    ranges: readonly OffsetRange[],
  ): AsyncGenerator<readonly SourceRecord[]> {
    const remaining = selection.filter(({ partition, offset }) => offset >= (this.#offsets[partition] ?? 0))
    for (const group of groupNeighbours(remaining)) {
      const missing = new Map(group.map((selected) => [selected.offset, selected]))
      const found: SourceRecord[] = []
      const groupRanges = rangesOfSelection(group).map(({ partition, from, to }) => {
        const available = ranges.find((range) => range.partition === partition) ?? { from, to: from }
        return { partition, from: Math.max(from, available.from), to: Math.min(to, available.to) }
      })
      for await (const chunk of this.#read(groupRanges))
        for (const record of chunk) {
          const selected = missing.get(record.offset)
          if (selected === undefined || record.details !== null) continue
          missing.delete(record.offset)
          record.details = { editedValue: selected.value, targetPartition: selected.targetPartition }
          found.push(record)
        }
      const problem = 'The record is deleted, damaged or not committed.'
      const broken = [...missing.values()].map((selected) => SourceRecord.createBroken(problem, selected))
      yield [...found, ...broken].sort((a, b) => a.offset - b.offset)
    }
  }

  #take(reader: PartitionReader, maxCount: number): SourceRecord[] {
    const { partition } = reader
    const records: SourceRecord[] = []
    const { source } = this.#options
    const isInTimeRange = source.records === undefined ? compileTimeRange(source) : null
    let sizeBytes = 0
    try {
      reader.read((view, batch) => {
        if (isInTimeRange?.(view.timestampMs) === false) return true
        const record = new SourceRecord()
        record.copyFrom(view)
        record.partition = partition
        this.compression = batch.compression
        sizeBytes += view.valueEnd - view.keyEnd
        return records.push(record) < maxCount && sizeBytes < CHUNK_BYTES
      })
    } catch (error) {
      const batch = error instanceof KafkaError ? reader.skipBatch() : null
      if (batch === null || !(error instanceof KafkaError)) throw error
      const offset = Math.max(batch.offset, this.#offsets[partition] ?? 0)
      const problem = `The batch up to offset ${batch.lastOffset} is damaged, and counts as one record: ${error.message}.`
      const broken = SourceRecord.createBroken(problem, { partition, offset })
      broken.details = { problem, nextOffset: batch.lastOffset + 1 }
      records.push(broken)
    }
    return records
  }
}

interface MergeQueue {
  readonly partition: number
  /** The next record is the last one. */
  records: SourceRecord[]
  isAtEnd: boolean
}

/** Removes records in the order of their timestamps, until a partition has to be read further. */
function takeOldest(queues: readonly MergeQueue[]): SourceRecord[] {
  const merged: SourceRecord[] = []
  for (;;) {
    let oldest: SourceRecord | undefined
    let oldestQueue: MergeQueue | undefined
    for (const queue of queues) {
      const next = queue.records.at(-1)
      if (next === undefined && !queue.isAtEnd) return merged
      if (next === undefined || (oldest !== undefined && oldest.timestampMs <= next.timestampMs)) continue
      oldest = next
      oldestQueue = queue
    }
    if (oldest === undefined) return merged
    merged.push(oldest)
    oldestQueue?.records.pop()
  }
}

function groupNeighbours(selection: readonly SelectedRecord[]): SelectedRecord[][] {
  const groups: SelectedRecord[][] = []
  for (const record of selection.toSorted((a, b) => a.partition - b.partition || a.offset - b.offset)) {
    const group = groups.at(-1) ?? []
    const last = group.at(-1)
    const isNear = last?.partition === record.partition && record.offset - last.offset <= MAX_SELECTION_GAP
    if (isNear && (group.length < CHUNK_RECORDS || last.offset === record.offset)) group.push(record)
    else groups.push([record])
  }
  return groups
}
