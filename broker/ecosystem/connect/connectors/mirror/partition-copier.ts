/** Reads the partitions of one task from the source, and knows where each of them continues. */

import {
  assert,
  ChangeNotifier,
  describeError,
  MIB,
  partitionKey,
  SeededRandom,
} from '../../../../base/index.ts'
import {
  type PartitionReader,
  type ReadFailure,
  RecordPacker,
  RecordReader,
  type TopicPartition,
  TopicReplacedError,
} from '../../../../client/index.ts'
import { ConnectError } from '../../../../data/serde/index.ts'
import type { RecordView } from '../../../../protocol/index.ts'
import { RetriableError } from '../../errors.ts'
import type { OffsetFields, SourceBatch, SourceContext } from '../../plugin.ts'
import type { Mirror } from './mirror-sides.ts'
import type { OffsetSyncWriter } from './offset-sync-writer.ts'
import { hasDiverged, toRecordMark } from './record-mark.ts'
import { SchemaIdCheck } from './schema-id-check.ts'
import { type CopiedPartition, findStarts, type Start, toSourcePartition } from './start-offsets.ts'

const MAX_BATCH_RECORDS = 2_000
const MAX_BATCH_BYTES = MIB
/** Reading waits while the target has not acknowledged this much. A record also counts for its objects. */
const MAX_UNACKNOWLEDGED_BYTES = 8 * MIB
const RECORD_OVERHEAD_BYTES = 500
const FETCH_WAIT_MS = 500
const FETCH_BYTES = 4 * MIB
const FETCH_TIMEOUT_MS = 30_000
/** A partition that cannot be read for this long is reported. */
const REPORT_FAILURE_MS = 30_000

interface Copy extends CopiedPartition {
  readonly reader: PartitionReader
  /** Where the next range begins. It is before the reader's offset if the records between them are deleted. */
  fromOffset: number
  /** The position that was last passed on to the worker. */
  storedOffset: number | null
  hasRecords: boolean
  lastRecord: string | undefined
  /** True after a failed fetch, because the source may return with an earlier state. */
  needsCheck: boolean
}

interface CopierParts {
  readonly syncs: OffsetSyncWriter | null
  /** Receives the size of the largest record of each batch. The batch waits for the result. */
  readonly makeRoom: (topic: string, sizeBytes: number) => Promise<void> | null
}

/** The reading half of a task of MirrorSourceConnector. */
export class PartitionCopier {
  readonly #mirror: Mirror
  readonly #context: SourceContext
  readonly #syncs: OffsetSyncWriter | null
  readonly #makeRoom: CopierParts['makeRoom']
  readonly #schemaIds: SchemaIdCheck
  readonly #reader: RecordReader
  readonly #packer: RecordPacker
  readonly #changes = new ChangeNotifier()
  readonly #copies = new Map<string, Copy>()
  /** The offsets of partitions that this task has stopped reading. They are newer than the stored ones. */
  readonly #lastOffsets = new Map<string, OffsetFields>()
  #unacknowledgedBytes = 0
  #failure: { readonly error: unknown } | null = null
  /** True if a partition waits for `assign` to find its position. */
  needsAssignment = false

  constructor(mirror: Mirror, context: SourceContext, { syncs, makeRoom }: CopierParts) {
    const { client, consumerOptions } = mirror.source
    this.#mirror = mirror
    this.#context = context
    this.#syncs = syncs
    this.#makeRoom = makeRoom
    this.#schemaIds = new SchemaIdCheck(mirror)
    this.#packer = new RecordPacker(context.batchBytes)
    this.#reader = new RecordReader(client, {
      runtime: { clock: context.clock, random: new SeededRandom(context.taskId) },
      // Kafka copies aborted records by default. Loupe does not, because they would be committed on the target.
      isolation: consumerOptions.isolation ?? 'readCommitted',
      maxWaitMs: consumerOptions.fetchMaxWaitMs ?? FETCH_WAIT_MS,
      minBytes: consumerOptions.fetchMinBytes,
      maxBytes: consumerOptions.fetchMaxBytes ?? FETCH_BYTES,
      partitionMaxBytes: consumerOptions.partitionFetchMaxBytes,
      fetchTimeoutMs: FETCH_TIMEOUT_MS,
      outOfRange: 'report',
      onChange: () => this.#changes.notify(),
      onFailure: (partition, failure) => this.#handleFailure(partition, failure),
    })
  }

  /** Starts to read these partitions, and stops reading all others. */
  async assign(partitions: readonly CopiedPartition[]): Promise<void> {
    this.needsAssignment = false
    const wanted = new Map(partitions.map((partition) => [partitionKey(partition), partition]))
    for (const [key, copy] of this.#copies) {
      const next = wanted.get(key)
      // The producer still has the id and the sequence numbers of the former topic.
      if (next !== undefined && next.remoteTopicId !== copy.remoteTopicId)
        throw new RetriableError(`The topic ${copy.remoteTopic} was deleted on ${this.#mirror.target.label}.`)
      if (next?.topicId !== copy.topicId) this.#remove(copy)
    }
    const added = partitions.filter((partition) => !this.#copies.has(partitionKey(partition)))
    const starts = await findStarts(this.#mirror, added, (partition) => this.#readOffset(partition))
    for (const [index, partition] of added.entries()) this.#add(partition, starts[index] ?? null)
    this.#changes.notify()
  }

  /** True if the mirror has copied from this partition, or has begun to. */
  hasPosition(partition: TopicPartition): boolean {
    return this.#copies.has(partitionKey(partition)) || this.#readOffset(partition) !== null
  }

  /** Makes `read` throw. */
  fail(error: unknown): void {
    this.#failure ??= { error }
    this.#changes.notify()
  }

  /** Yields the records of all partitions in turns, until the task stops. */
  async *read(): AsyncGenerator<SourceBatch> {
    const { clock, signal } = this.#context
    try {
      for (;;) {
        this.#reader.sendFetches()
        const readable = [...this.#copies.values()].filter(
          ({ reader, storedOffset }) => reader.hasBufferedBatches || reader.offset !== storedOffset,
        )
        if (readable.length === 0) await this.#changes.wait(clock, Number.POSITIVE_INFINITY, signal)
        for (const copy of readable) {
          while (this.#unacknowledgedBytes > MAX_UNACKNOWLEDGED_BYTES)
            await this.#changes.wait(clock, Number.POSITIVE_INFINITY, signal)
          if (copy.needsCheck && copy.reader.failingSinceMs === null) await this.#checkHistory(copy)
          if (this.#copies.get(partitionKey(copy)) === copy) yield await this.#takeBatch(copy)
        }
        if (this.#failure !== null) throw this.#failure.error
      }
    } finally {
      this.#reader.close()
    }
  }

  async #checkHistory(copy: Copy): Promise<void> {
    copy.needsCheck = false
    if (copy.lastRecord === undefined || (await hasDiverged(this.#mirror, copy, copy.lastRecord)) === false)
      return
    if (this.#copies.get(partitionKey(copy)) === copy) this.#remove(copy)
    this.needsAssignment = true
  }

  async #takeBatch(copy: Copy): Promise<SourceBatch> {
    const { topic, partition, remoteTopic, reader, fromOffset } = copy
    const offsets: number[] = []
    const schemaIds = this.#schemaIds.idsOf(topic)
    let [sizeBytes, largestBytes] = [0, 0]
    let leaderEpoch = -1
    let lastTimestampMs: RecordView['timestampMs'] = -1
    try {
      reader.read((view, batch) => {
        leaderEpoch = batch.partitionLeaderEpoch
        lastTimestampMs = view.timestampMs
        // A record of the format v0 has no time, and would be deleted at once with the time -1.
        const timestampMs = view.timestampMs < 0 ? Math.floor(this.#context.clock.nowMs()) : view.timestampMs
        this.#packer.add(view, timestampMs)
        offsets.push(view.offset)
        schemaIds.add(view)
        const recordBytes = view.end - (view.keyStart < 0 ? view.keyEnd : view.keyStart)
        sizeBytes += recordBytes
        largestBytes = Math.max(largestBytes, recordBytes)
        return offsets.length < MAX_BATCH_RECORDS && sizeBytes < MAX_BATCH_BYTES
      })
    } catch (cause) {
      const message = `${topic}-${partition} cannot be read at offset ${reader.offset}: ${describeError(cause)}`
      throw new ConnectError(message, { cause })
    }
    const records = this.#packer.take(partition)
    assert(records.length === offsets.length, 'each packed record has its source offset')
    const readValue = (index: number) => records.slice(index, index + 1)[0]?.value ?? null
    copy.storedOffset = reader.offset
    const offset = offsets.at(-1)
    if (offset !== undefined)
      copy.lastRecord = toRecordMark(
        { offset, timestampMs: lastTimestampMs, value: readValue(records.length - 1) },
        leaderEpoch,
      )
    const position = { partition: toSourcePartition(this.#mirror, copy), offset: toOffset(copy) }
    const remoteTopicId = copy.remoteTopicId ?? undefined
    const range = { topic, partition, remoteTopicId, fromOffset, endOffset: reader.offset, offsets }
    if (records.length === 0) {
      // Before the first record, the range stays open, so that its start becomes part of the first run.
      if (!copy.hasRecords) return { records: [], ...position }
      this.#syncs?.track(range)([])
      copy.fromOffset = reader.offset
      return { records: [], ...position }
    }
    copy.hasRecords = true
    copy.fromOffset = reader.offset
    const recordOffsets = this.#syncs?.track(range)
    const weightBytes = sizeBytes + records.length * RECORD_OVERHEAD_BYTES
    this.#unacknowledgedBytes += weightBytes
    const onWritten = (downstream: readonly (number | null)[]) => {
      assert(downstream.length === offsets.length, 'each source offset has a result')
      recordOffsets?.(downstream)
      this.#unacknowledgedBytes -= weightBytes
      this.#changes.notify()
    }
    await this.#makeRoom(topic, largestBytes)
    await this.#schemaIds.settle(topic)
    const describeTooLarge = (index: number) =>
      `Offset ${offsets[index]} of ${topic}-${partition} has a value of ${readValue(index)?.length ?? 0} bytes, and is too large for ${remoteTopic} on ${this.#mirror.target.label}. Raise max.message.bytes of that topic, or compress with producer.override.compression.type, and restart the task.`
    return { records: [], encoded: { topic: remoteTopic, records, onWritten, describeTooLarge }, ...position }
  }

  #add(partition: CopiedPartition, start: Start | null): void {
    if (start === null) {
      this.needsAssignment = true
      return
    }
    const reader = this.#reader.open(partition, { offset: start.offset })
    reader.topicId = partition.topicId
    const { fromOffset, isStored } = start
    const storedOffset = isStored ? start.offset : null
    this.#copies.set(partitionKey(partition), {
      ...partition,
      reader,
      fromOffset,
      storedOffset,
      hasRecords: false,
      lastRecord: start.lastRecord,
      needsCheck: false,
    })
  }

  #remove(copy: Copy): void {
    this.#reader.remove(copy.reader)
    this.#copies.delete(partitionKey(copy))
    this.#lastOffsets.set(partitionKey(copy), toOffset(copy))
  }

  #readOffset(partition: TopicPartition): OffsetFields | null {
    return (
      this.#lastOffsets.get(partitionKey(partition)) ??
      this.#context.storedOffset(toSourcePartition(this.#mirror, partition))
    )
  }

  #handleFailure(reader: PartitionReader, { error, isPermanent, failingForMs }: ReadFailure): void {
    const { source, warn } = this.#mirror
    const copy = this.#copies.get(partitionKey(reader))
    if (copy === undefined) return
    copy.needsCheck = true
    const problem = `${copy.topic}-${copy.partition} cannot be read from ${source.label}: ${error.message}`
    const isGone = /^(OFFSET_OUT_OF_RANGE|UNKNOWN_TOPIC_ID|UNKNOWN_TOPIC_OR_PARTITION)$/.test(error.errorName)
    // The fetched records before the failed fetch are copied first.
    if (isGone || error instanceof TopicReplacedError) {
      if (reader.hasBufferedBatches) return
      this.#remove(copy)
      this.needsAssignment = true
    } else if (isPermanent) this.fail(new ConnectError(problem, { cause: error }))
    else if (failingForMs >= REPORT_FAILURE_MS) warn(problem)
  }
}

/** Java stores only `offset`, and continues after it. With the ids, Loupe notices a replaced topic after a restart. */
function toOffset({ reader, topicId, remoteTopicId, lastRecord }: Copy): OffsetFields {
  return {
    offset: reader.offset - 1,
    topicId,
    remoteTopicId,
    ...(lastRecord === undefined ? {} : { lastRecord }),
  }
}
