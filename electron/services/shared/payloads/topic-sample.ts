/** Reads the newest records of a topic as bytes, to learn how its producers write. They never leave the service. */
import {
  type KafkaClient,
  KafkaError,
  planRanges,
  pollRanges,
  type RecordView,
  systemRuntime,
  type TopicMetadata,
} from '#broker'
import { KIB } from '#broker/base/units'
import { AppError } from '#contract/errors'
import { toOperations } from '../rights/rights.ts'

/** Timeout for a whole produce call. */
export const PRODUCE_TIMEOUT_MS = 15_000
const MAX_SAMPLED_PARTITIONS = 16
const RECORDS_PER_PARTITION = 20
const FETCH_BYTES = 128 * KIB
/** A record does not wait longer for the sample. */
const SAMPLE_TIMEOUT_MS = 5_000

export interface SampledRecord {
  readonly partition: number
  readonly timestampMs: number
  readonly key: Buffer | null
  readonly value: Buffer | null
  readonly headers: ReturnType<RecordView['headers']>
}

export interface TopicSample {
  readonly topic: string
  readonly partitionCount: number
  /** The newest come first. */
  readonly records: readonly SampledRecord[]
  /** True if nothing could be read, as with a login that may only write. */
  readonly hasFailed: boolean
}

/** @throws AppError with code `not-found`; KafkaError if the topic cannot be described. */
export async function readTopicSample(
  client: KafkaClient,
  topic: string,
  signal: AbortSignal,
): Promise<TopicSample> {
  const { partitions, authorizedOperations } = await readTopicMetadata({ client, topic, signal })
  // The brokers would log each refused fetch.
  if (authorizedOperations !== undefined && !toOperations(authorizedOperations).includes('READ'))
    return { topic, partitionCount: partitions.length, records: [], hasFailed: true }
  const records: SampledRecord[] = []
  let hasFailed = false
  const timeout = AbortSignal.timeout(SAMPLE_TIMEOUT_MS)
  const options = { signal: AbortSignal.any([signal, timeout]), isolation: 'readUncommitted' } as const
  try {
    const query = {
      ...options,
      topic,
      partitions,
      start: { type: 'earliest' },
      end: { type: 'latest' },
    } as const
    const ranges = (await planRanges(client, query, options)).ranges
      .filter(({ from, to }) => to > from)
      .slice(0, MAX_SAMPLED_PARTITIONS)
      .map((range) => ({ ...range, topic, from: Math.max(range.from, range.to - RECORDS_PER_PARTITION) }))
    const polls = pollRanges(client, ranges, {
      ...options,
      runtime: systemRuntime,
      outOfRange: 'continue',
      maxWaitMs: 0,
      maxFailureMs: SAMPLE_TIMEOUT_MS,
      sizeFetch: () => FETCH_BYTES,
      onFailure: (_partition, { isPermanent }) => {
        hasFailed ||= isPermanent
        return isPermanent ? 'skip' : 'retry'
      },
    })
    const copy = (bytes: Buffer | null) => bytes && Buffer.from(bytes)
    for await (const readers of polls)
      for (const reader of readers)
        reader.read((record) => {
          records.push({
            partition: reader.partition,
            timestampMs: Number(record.timestampMs),
            key: copy(record.key()),
            value: copy(record.value()),
            headers: record.headers().map(({ key, value }) => ({ key, value: copy(value) })),
          })
          return true
        })
  } catch (error) {
    signal.throwIfAborted()
    // Producing needs no right to read, and reports a broken cluster itself.
    if (!timeout.aborted && !(error instanceof KafkaError)) throw error
    hasFailed = true
  }
  return {
    topic,
    partitionCount: partitions.length,
    records: records.reverse().sort((left, right) => right.timestampMs - left.timestampMs),
    hasFailed: hasFailed && records.length === 0,
  }
}

/** @throws AppError with code `not-found`; KafkaError. */
export async function readTopicMetadata({
  client,
  topic: name,
  signal,
  isFresh = false,
}: {
  readonly client: Pick<KafkaClient, 'metadata'>
  readonly topic: string
  readonly signal: AbortSignal
  /** True to bypass the metadata cache. */
  readonly isFresh?: boolean
}): Promise<TopicMetadata> {
  const { topics } = await client.metadata({
    topics: [name],
    fresh: isFresh,
    signal,
    timeoutMs: PRODUCE_TIMEOUT_MS,
  })
  const topic = topics.get(name)
  if (topic === undefined || topic.error !== null) {
    throw topic?.error ?? new AppError('not-found', `Topic ${name} does not exist.`)
  }
  return topic
}
