/** Reads what an audit must know about its topics besides their records. */

import { type KafkaClient, type TopicPartition, throwFirstError } from '#broker/client'
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP } from '#broker/protocol'
import { AppError } from '#contract/errors'

/** One offset for each partition of each topic. */
export type Offsets = ReadonlyMap<string, readonly number[]>

export class LogReader {
  readonly #client: KafkaClient
  readonly #partitions: readonly TopicPartition[]
  readonly #signal: AbortSignal

  private constructor(client: KafkaClient, partitions: readonly TopicPartition[], signal: AbortSignal) {
    this.#client = client
    this.#partitions = partitions
    this.#signal = signal
  }

  /** @throws AppError with code `not-found`, or KafkaError. */
  static async open(client: KafkaClient, topics: readonly string[], signal: AbortSignal): Promise<LogReader> {
    const metadata = await client.metadata({ topics, fresh: true, signal })
    const partitions = topics.flatMap((topic) => {
      const found = metadata.topics.get(topic)
      if (found === undefined || found.error?.errorName === 'UNKNOWN_TOPIC_OR_PARTITION')
        throw new AppError('not-found', `The topic ${topic} does not exist.`)
      if (found.error !== null)
        throw new AppError('broker-error', `${topic}: ${found.error.message} (${found.error.errorName})`)
      return found.partitions.map(({ partition }) => ({ topic, partition }))
    })
    return new LogReader(client, partitions, signal)
  }

  async starts(): Promise<Offsets> {
    return toOffsets(await this.#list(this.#partitions, EARLIEST_TIMESTAMP))
  }

  async ends(isolation: 'readCommitted' | 'readUncommitted'): Promise<Offsets> {
    return toOffsets(await this.#list(this.#partitions, LATEST_TIMESTAMP, isolation))
  }

  /** The first offset whose timestamp is at least `timeMs`. A partition without one has -1. */
  async firstOffsetsFrom(timeMs: number): Promise<Offsets> {
    return toOffsets(await this.#list(this.#partitions, timeMs))
  }

  /** The timestamp of the oldest record of each partition. An empty partition has none. */
  async firstTimestamps(partitions: readonly TopicPartition[]): Promise<(number | null)[]> {
    const results = partitions.length === 0 ? [] : await this.#list(partitions, 0)
    return results.map(({ offset, timestampMs }) => (offset < 0 ? null : Number(timestampMs)))
  }

  /** A partition without a committed offset has -1. */
  async committed(group: string): Promise<Offsets> {
    const [result] = throwFirstError(
      await this.#client.admin.listGroupOffsets([group], { signal: this.#signal }),
    )
    const offsets = toOffsets(
      result?.partitions.map((each) => ({ ...each, offset: Number(each.offset) })) ?? [],
    )
    return toOffsets(
      this.#partitions.map((each) => ({ ...each, offset: offsets.get(each.topic)?.[each.partition] ?? -1 })),
    )
  }

  async #list(
    partitions: readonly TopicPartition[],
    timestampMs: number,
    isolation: 'readCommitted' | 'readUncommitted' = 'readUncommitted',
  ) {
    const queries = partitions.map(({ topic, partition }) => ({ topic, partition, timestampMs }))
    return throwFirstError(await this.#client.admin.listOffsets(queries, { signal: this.#signal, isolation }))
  }
}

/** A partition that the list lacks has -1. */
export function toOffsets(positions: readonly (TopicPartition & { readonly offset: number })[]): Offsets {
  const offsets = new Map<string, number[]>()
  for (const { topic, partition, offset } of positions) {
    const list = offsets.get(topic) ?? []
    list[partition] = offset
    offsets.set(topic, list)
  }
  return new Map([...offsets].map(([topic, list]) => [topic, Array.from(list, (offset) => offset ?? -1)]))
}

export function offsetOf(offsets: Offsets, { topic, partition }: TopicPartition): number {
  return offsets.get(topic)?.[partition] ?? -1
}

export function listPositions(offsets: Offsets, topics: readonly string[]) {
  return topics.flatMap((topic) =>
    (offsets.get(topic) ?? []).map((offset, partition) => ({ topic, partition, offset })),
  )
}
