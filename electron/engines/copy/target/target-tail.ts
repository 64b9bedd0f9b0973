/**
 * Keeps a copy without transactions from repeating records whose acknowledgements it has lost, as after a crash. The checkpoint
 * lists the offsets of the target at which such records can be. The next run reads them, and omits each record that it finds there.
 * Invariant: each record of the copy after the last commit is either listed by `Arrivals`, or is at one of these offsets.
 */
import { hash } from 'node:crypto'
import { waitUntil } from '#broker/base'
import type { BatchRecord, KafkaClient, OffsetRange } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { AppError, refusal } from '#contract/errors'
import { allowChoice, type TopicConfigs } from '#contract/types/write-plan'
import { readOffsets } from '../read-offsets.ts'
import type { NamedRecords } from './arrivals.ts'
import { NO_END, OffsetSet, readEndOffsets, toRanges } from './offset-set.ts'
import type { OwnProducers } from './own-producers.ts'

/** More than a copy writes between two commits. The rest are the records of other producers. */
const MAX_TAIL_RECORDS = 2_000_000
const REPLICATION_WAIT = { timeoutMs: 2_000, intervalMs: 100 }

interface TailOptions {
  readonly client: KafkaClient
  readonly topic: string
  readonly partitionCount: number
  readonly configs: TopicConfigs
  /** What `list` has returned in the last run. */
  readonly unknownOffsets: readonly OffsetRange[]
  /** False if a rule can give another result in each run. */
  readonly isRepeatable: boolean
  readonly findAuthor: OwnProducers['findAuthor']
  readonly signal: AbortSignal
}

interface FoundRecord {
  readonly partition: number
  readonly offset: number
  readonly timestampMs: number
}

export class TargetTail {
  readonly #options: TailOptions
  /** The ends at the start of the run. */
  readonly #ends: ReadonlyMap<number, number>
  readonly #offsets: OffsetSet
  /** The found records that the run has not reached, by their digests. */
  readonly #found = new Map<string, FoundRecord[]>()
  /** The partitions in which a record was missing. */
  readonly #continuedPartitions = new Set<number>()
  readonly #acknowledgedEnds = new Map<number, number>()
  #omitted: FoundRecord[] = []

  /** @throws AppError with code `refused` if the records of the last run cannot be recognized; KafkaError. */
  static async open(options: TailOptions): Promise<TargetTail> {
    const tail = new TargetTail(options, await readReplicatedEnds(options))
    await tail.#read()
    return tail
  }

  private constructor(options: TailOptions, ends: ReadonlyMap<number, number>) {
    this.#options = options
    this.#ends = ends
    for (const { partition } of options.unknownOffsets) this.#requireEnd(partition)
    this.#offsets = new OffsetSet([
      ...new OffsetSet(options.unknownOffsets).listBefore(ends),
      ...[...ends].map(([partition, from]) => ({ partition, from, to: NO_END })),
    ])
  }

  /** `isSettled` says that the run has ended, and that `Arrivals` lists all that it has written. */
  list(isSettled: boolean): OffsetRange[] {
    return isSettled ? this.#offsets.listBefore(this.#ends) : this.#offsets.list()
  }

  /** @throws AppError with code `refused` if a record has arrived before an earlier one of its partition. */
  omitFound(write: NamedRecords): NamedRecords {
    const { partitionCount } = this.#options
    if (this.#ends.size < partitionCount)
      for (const { partition = null } of write.records) if (partition !== null) this.#requireEnd(partition)
    if (this.#found.size === 0) return write
    const indexes = write.records.flatMap((record, index) => (this.#takeFound(record) ? [] : index))
    return {
      records: indexes.flatMap((index) => write.records[index] ?? []),
      idOf: (index) => write.idOf(indexes[index] ?? 0),
    }
  }

  /** Call it for the records that `Arrivals` lists. */
  readonly acknowledge = (ranges: readonly OffsetRange[]): void => {
    for (const range of ranges) {
      this.#offsets.remove(range)
      this.#acknowledgedEnds.set(
        range.partition,
        Math.max(range.to, this.#acknowledgedEnds.get(range.partition) ?? 0),
      )
    }
  }

  /** Call it when all writes have succeeded, before their checkpoint is saved. */
  commit(): void {
    const partitions = this.#omitted.map(({ partition }) => partition)
    const offsets = this.#omitted.map(({ offset }) => offset)
    for (const range of toRanges({ partitions, offsets })) this.#offsets.remove(range)
    this.#omitted = []
    for (const [partition, to] of this.#acknowledgedEnds) {
      const from = this.#continuedPartitions.has(partition) ? 0 : (this.#ends.get(partition) ?? 0)
      this.#offsets.remove({ partition, from, to })
    }
  }

  #takeFound(record: BatchRecord): boolean {
    const { configs, topic } = this.#options
    const { partition = null } = record
    const timestampMs =
      configs['message.timestamp.type'] === 'LogAppendTime' ? -1 : Number(record.timestampMs ?? -1)
    const digest = digestRecord(record)
    const candidates = this.#found.get(digest) ?? []
    const index = candidates.findLastIndex(
      (found) =>
        (partition ?? found.partition) === found.partition &&
        (timestampMs < 0 || found.timestampMs === timestampMs),
    )
    if (index < 0) {
      if (partition !== null) this.#continuedPartitions.add(partition)
      return false
    }
    if (partition !== null && this.#continuedPartitions.has(partition)) {
      // Compaction can have removed the earlier record. The newest value of a key must be the last one.
      if (configs['cleanup.policy']?.includes('compact')) return false
      throw refusal(
        `In partition ${partition} of ${topic}, some records have arrived before an earlier one. To restore their order, the copy must write them again.`,
        [allowChoice('duplicates')],
      )
    }
    this.#omitted.push(...candidates.splice(index, 1))
    if (candidates.length === 0) this.#found.delete(digest)
    return true
  }

  /** A record must not go to a partition in which the next run could not find it. */
  #requireEnd(partition: number): void {
    if (this.#ends.has(partition)) return
    const message = `The leader of partition ${partition} of ${this.#options.topic} does not answer.`
    throw new AppError('timeout', message, { isRetriable: true })
  }

  async #read(): Promise<void> {
    const { client, topic, isRepeatable, findAuthor, signal } = this.#options
    const ranges = this.list(true)
    if (ranges.length === 0) return
    const refuse = (reason: string) =>
      refusal(
        `The copy has no transactions, and cannot tell which records it has written last, because ${reason}.`,
        [allowChoice('duplicates')],
      )
    if (!isRepeatable) throw refuse('its JavaScript uses the time or random numbers')
    if (ranges.reduce((count, { from, to }) => count + to - from, 0) > MAX_TAIL_RECORDS)
      throw refuse(`${topic} has received too many records since then`)
    const isRead = await readOffsets(client, {
      topic,
      ranges,
      signal,
      onRecord: (record, partition, producerId) => {
        if (findAuthor(producerId) === 'other') return
        const digest = digestRecord({ key: record.key(), value: record.value(), headers: record.headers() })
        this.#found
          .getOrInsert(digest, [])
          .push({ partition, offset: record.offset, timestampMs: Number(record.timestampMs) })
      },
    })
    if (!isRead) throw refuse(`it cannot read them in ${topic}`)
    for (const candidates of this.#found.values()) candidates.reverse() // the oldest is taken first, from the end
  }
}

/**
 * A record of the last run can be above the high watermark, where no fetch finds it, so the ends must include it.
 * @throws AppError with code `timeout`, which is retriable; KafkaError.
 */
async function readReplicatedEnds(options: TailOptions): Promise<ReadonlyMap<number, number>> {
  const { client, topic, unknownOffsets, signal } = options
  const openRanges = unknownOffsets.filter(({ to }) => to === NO_END)
  const [firstEnds, logEnds] = await Promise.all([
    readEndOffsets(client, options),
    openRanges.length === 0 ? null : readEndOffsets(client, options, 'logEnd'),
  ])
  let ends = firstEnds
  const isBehind = () =>
    openRanges.some(({ partition }) => (ends.get(partition) ?? NO_END) < (logEnds?.get(partition) ?? 0))
  const catchUp = async () => {
    if (isBehind()) ends = await readEndOffsets(client, options)
    return !isBehind()
  }
  if (await waitUntil(catchUp, { ...REPLICATION_WAIT, clock: systemRuntime.clock, signal })) return ends
  throw new AppError('timeout', `The last records of ${topic} are not replicated yet.`, { isRetriable: true })
}

function digestRecord({ key, value, headers = [] }: BatchRecord): string {
  const parts = [key, value, ...headers.flatMap((header) => [Buffer.from(header.key), header.value])]
  const sizes = Buffer.from(`${parts.map((part) => part?.length).join()};`)
  return hash('sha256', Buffer.concat([sizes, ...parts.filter((part) => part !== null)]), 'base64')
}
