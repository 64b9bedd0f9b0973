/**
 * Follows what other producers write to a compacted target during a run. It compares the end offsets with the acknowledgements of
 * the run, and reads only the offsets that these do not explain. It does so beside the writes, which therefore keep their speed.
 */
import type { KafkaClient, SentBatch } from '#broker/client'
import type { RecordView } from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import { readOffsets } from '../read-offsets.ts'
import { NO_END, OffsetSet, readEndOffsets, spanRanges, toRanges } from './offset-set.ts'

const { clock } = systemRuntime

const MIN_INTERVAL_MS = 100
/** A batch waits if the records of the target are known only up to a time that is longer ago. */
const MAX_AGE_MS = 1_000

interface WatchOptions {
  readonly client: KafkaClient
  readonly topic: string
  readonly partitionCount: number
  /** False if the login may lack the permission to read. */
  readonly mustRead: boolean
  readonly signal: AbortSignal
}

/** `mayBeOwn` is true if the broker has not reported the offsets of some records of the copy in that partition. */
type OnRecord = (
  record: RecordView,
  origin: { readonly mayBeOwn: boolean; readonly producerId: number },
) => void

export class TargetWatch {
  /** The watch covers the records from these offsets on. */
  readonly starts: ReadonlyMap<number, number>
  readonly #options: WatchOptions
  readonly #unread: OffsetSet
  readonly #unsurePartitions = new Set<number>()
  #whenAcknowledged: Promise<boolean> = Promise.resolve(true)
  #knownAtMs = clock.monotonicMs()
  #reading: Promise<void> | null = null

  /** @throws KafkaError. */
  static async open(options: WatchOptions): Promise<TargetWatch> {
    return new TargetWatch(options, await readEndOffsets(options.client, options))
  }

  private constructor(options: WatchOptions, starts: ReadonlyMap<number, number>) {
    this.#options = options
    this.starts = starts
    this.#unread = new OffsetSet([...starts].map(([partition, from]) => ({ partition, from, to: NO_END })))
  }

  readonly track = (sent: Promise<SentBatch>): void => {
    const whenNoted = sent.then(
      (batch) => {
        for (const range of toRanges(batch)) this.#unread.remove(range)
        for (const [index, offset] of batch.offsets.includes(-1) ? batch.offsets.entries() : [])
          if (offset < 0) this.#unsurePartitions.add(batch.partitions[index] ?? 0)
        return true
      },
      () => false, // the writer reports the error
    )
    this.#whenAcknowledged = Promise.all([this.#whenAcknowledged, whenNoted]).then(([a, b]) => a && b)
  }

  /** Call it before each batch. @throws AppError or KafkaError if the target cannot be read. */
  async catchUp(onRecord: OnRecord): Promise<void> {
    const calledAtMs = clock.monotonicMs()
    while (calledAtMs - this.#knownAtMs >= MIN_INTERVAL_MS) {
      if (this.#reading === null) {
        this.#reading = this.#read(onRecord)
        this.#reading.catch(() => {}) // a failed read stays, so a later call awaits it
      }
      if (calledAtMs - this.#knownAtMs < MAX_AGE_MS) return
      await this.#reading
    }
  }

  async #read(onRecord: OnRecord): Promise<void> {
    const { client, topic, mustRead, signal } = this.#options
    const startMs = clock.monotonicMs()
    const ends = await readEndOffsets(client, this.#options)
    // After a failed write, records of the copy would look like those of other producers. The run then ends anyway.
    const ranges = (await this.#whenAcknowledged) ? this.#unread.listBefore(ends) : []
    const isRead = await readOffsets(client, {
      topic,
      ranges,
      signal,
      onRecord: (record, partition, producerId) =>
        onRecord(record, { mayBeOwn: this.#unsurePartitions.has(partition), producerId }),
    })
    if (!isRead && mustRead)
      throw new AppError('timeout', `The new records of ${topic} cannot be read.`, { isRetriable: true })
    for (const span of spanRanges(ranges)) this.#unread.remove(span)
    this.#knownAtMs = startMs
    this.#reading = null
  }
}
