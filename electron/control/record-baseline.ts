import { MIB, partitionKey } from '#broker/base'
import type { BatchRecord, KafkaClient, TopicMetadata } from '#broker/client'
import { AppError } from '#contract/errors'
import { listPartitions, readOffsets } from './test-cluster.ts'

const MAX_BYTES = 128 * MIB
/** What a record takes in memory beside its key and value. */
const RECORD_OVERHEAD_BYTES = 300

/** The first and the next offset of each partition of a topic, as text, or '' for a topic that never had a record. */
export type TopicRanges = ReadonlyMap<string, { readonly text: string; readonly isEmpty: boolean }>

/** The records that a reset brings back. Without a call of `save`, there are none. */
export class RecordBaseline {
  readonly #kafka: KafkaClient
  #records = new Map<string, readonly BatchRecord[]>()
  /** The ranges of the topics with records, when they last equalled the baseline. */
  readonly #cleanRanges = new Map<string, string | undefined>()

  constructor(kafka: KafkaClient) {
    this.#kafka = kafka
  }

  /** Keeps the committed records of `topics`, and forgets all others. @throws AppError if they are too large. */
  async save(topics: readonly TopicMetadata[]): Promise<void> {
    const saved = new Map<string, readonly BatchRecord[]>()
    const ranges = await readRanges(this.#kafka, topics)
    let sizeBytes = 0
    for (const { name: topic } of topics.filter(({ name }) => !ranges.get(name)?.isEmpty)) {
      const records: BatchRecord[] = []
      const reader = this.#kafka.compactedTopicReader({
        topic,
        isFollowing: false,
        onRecord: ({ partition, key, value, headers, timestampMs }) => {
          for (const bytes of [key, value, ...headers.map((header) => header.value)])
            sizeBytes += bytes?.length ?? 0
          sizeBytes += RECORD_OVERHEAD_BYTES
          if (sizeBytes > MAX_BYTES)
            throw new AppError(
              'invalid-input',
              `A baseline keeps at most ${MAX_BYTES / MIB} MiB of records. The limit was reached in ${topic}.`,
            )
          const copies = headers.map((header) => ({ key: header.key, value: copy(header.value) }))
          records.push({ partition, key: copy(key), value: copy(value), headers: copies, timestampMs })
        },
      })
      await reader.catchUp({ waitsForTransactions: true }).finally(() => reader.close())
      if (records.length > 0) saved.set(topic, records)
    }
    this.#records = saved
    for (const name of saved.keys()) this.#cleanRanges.set(name, ranges.get(name)?.text)
  }

  /** True if the topic contains what the baseline has. Only a topic that a consumer reads may have higher offsets. */
  isClean(topic: string, ranges: TopicRanges, { isUsed }: { readonly isUsed: boolean }): boolean {
    const range = ranges.get(topic)
    if (this.#records.has(topic)) return range?.text === this.#cleanRanges.get(topic)
    return isUsed ? range?.isEmpty === true : range?.text === ''
  }

  /** Writes the records of these topics, which are empty. */
  async restore(names: readonly string[]): Promise<void> {
    const filledNames = names.filter((name) => this.#records.has(name))
    if (filledNames.length === 0) return
    const { topics } = await this.#kafka.metadata({ fresh: true })
    const producer = this.#kafka.producer()
    try {
      for (const name of filledNames) await producer.sendBatch(name, this.#records.get(name) ?? [])
    } finally {
      await producer.close()
    }
    const ranges = await readRanges(
      this.#kafka,
      filledNames.flatMap((name) => topics.get(name) ?? []),
    )
    for (const name of filledNames) this.#cleanRanges.set(name, ranges.get(name)?.text)
  }
}

export async function readRanges(
  kafka: KafkaClient,
  topics: readonly TopicMetadata[],
  options: { readonly signal?: AbortSignal } = {},
): Promise<TopicRanges> {
  const last = { ...options, end: 'last', isolation: 'readUncommitted' } as const
  const written = (await readOffsets(kafka, listPartitions(topics), last)).filter(({ offset }) => offset > 0)
  const firsts = written.length === 0 ? [] : await readOffsets(kafka, written, { ...options, end: 'first' })
  const starts = new Map(firsts.map((start) => [partitionKey(start), start.offset]))
  return new Map(
    topics.map(({ name, topicId }) => {
      const own = written.filter(({ topic }) => topic === name)
      const parts = own.map(
        (end) => `${topicId} ${end.partition} ${starts.get(partitionKey(end))} ${end.offset}`,
      )
      return [
        name,
        {
          text: parts.toSorted().join(),
          isEmpty: own.every((end) => starts.get(partitionKey(end)) === end.offset),
        },
      ]
    }),
  )
}

function copy(bytes: Buffer | null): Buffer | null {
  return bytes && Buffer.from(bytes)
}
