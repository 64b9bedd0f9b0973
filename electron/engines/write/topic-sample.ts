/** Reads the newest records of a topic as bytes, to learn how its producers write. They never leave the service. */

import { KIB } from '#broker/base'
import { type KafkaClient, planRanges, pollRanges, type TopicMetadata } from '#broker/client'
import { KafkaError, RecordView } from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import type { TopicConfigs } from '#contract/types/write-plan'
import { toOperations } from '../cluster/index.ts'

/** Timeout for a whole produce call. */
export const PRODUCE_TIMEOUT_MS = 15_000
const MAX_SAMPLED_PARTITIONS = 16
const RECORDS_PER_PARTITION = 20
const FETCH_BYTES = 128 * KIB
/** A record does not wait longer for the sample. */
const SAMPLE_TIMEOUT_MS = 8_000

export interface SampledRecord {
  readonly partition: number
  readonly timestampMs: number
  readonly key: Buffer | null
  readonly value: Buffer | null
  readonly headers: ReturnType<RecordView['headers']>
  /** The same record, for a decoder. */
  readonly view: RecordView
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
  const records: SampledRecord[] = []
  const { partitionCount, hasFailed } = await readNewest(client, topic, {
    signal,
    timeoutMs: SAMPLE_TIMEOUT_MS,
    fetchBytes: FETCH_BYTES,
    limit: (ranges) =>
      ranges.slice(0, MAX_SAMPLED_PARTITIONS).map((range) => keepNewest(range, RECORDS_PER_PARTITION)),
    onRecord: (record, partition) => {
      const view = detach(record)
      const timestampMs = Number(view.timestampMs)
      records.push({
        partition,
        timestampMs,
        key: view.key(),
        value: view.value(),
        headers: view.headers(),
        view,
      })
    },
  })
  return {
    topic,
    partitionCount,
    records: records.reverse().sort((left, right) => right.timestampMs - left.timestampMs),
    hasFailed: hasFailed && records.length === 0,
  }
}

interface NewestRead {
  readonly signal: AbortSignal
  readonly timeoutMs: number
  /** Leaves out the records of aborted transactions. Those of open ones still count. */
  readonly skipsAborted?: boolean
  readonly fetchBytes: number
  /** Leaves out the records before the first one with at least this timestamp. */
  readonly sinceMs?: number
  /** True to bypass the metadata cache, which can lack partitions that were just added. */
  readonly isFresh?: boolean
  /** Chooses what to read of the partitions that have records. */
  readonly limit: (ranges: readonly Range[]) => readonly Range[]
  readonly onRecord: (record: RecordView, partition: number, producerId: number) => void
}

export type Range = Awaited<ReturnType<typeof planRanges>>['ranges'][number]

/** `hasFailed` is true if a range was not read to its end. @throws like `readTopicSample`. */
export async function readNewest(client: KafkaClient, topic: string, read: NewestRead) {
  const { signal, timeoutMs, isFresh = false } = read
  const { partitions, authorizedOperations } = await readTopicMetadata({ client, topic, signal, isFresh })
  const partitionCount = partitions.length
  // The brokers would log each refused fetch.
  if (authorizedOperations !== undefined && !toOperations(authorizedOperations).includes('READ'))
    return { partitionCount, hasFailed: true }
  let hasFailed = false
  const timeout = AbortSignal.timeout(timeoutMs)
  const options = { signal: AbortSignal.any([signal, timeout]), isolation: 'readUncommitted' } as const
  try {
    const { sinceMs } = read
    const start = sinceMs
      ? ({ type: 'timestamp', timestampMs: sinceMs } as const)
      : ({ type: 'earliest' } as const)
    const bounds = { start, end: { type: 'latest' } } as const
    const { ranges } = await planRanges(client, { ...options, ...bounds, topic, partitions }, options)
    const chosenRanges = read
      .limit(ranges.filter(({ from, to }) => to > from))
      .map((range) => ({ ...range, topic }))
    const polls = pollRanges(client, chosenRanges, {
      ...options,
      runtime: systemRuntime,
      outOfRange: 'continue',
      markAbortedRecords: read.skipsAborted === true,
      maxWaitMs: 0,
      maxFailureMs: timeoutMs,
      sizeFetch: () => read.fetchBytes,
      onFailure: (_partition, { isPermanent }) => {
        hasFailed ||= isPermanent
        return isPermanent ? 'skip' : 'retry'
      },
    })
    for await (const readers of polls)
      for (const reader of readers)
        reader.read((record, batch, isAborted) => {
          if (!isAborted) read.onRecord(record, reader.partition, Number(batch.producerId))
          return true
        })
  } catch (error) {
    signal.throwIfAborted()
    // Producing needs no right to read, and reports a broken cluster itself.
    if (!timeout.aborted && !(error instanceof KafkaError)) throw error
    hasFailed = true
  }
  return { partitionCount, hasFailed }
}

function keepNewest(range: Range, count: number): Range {
  return { ...range, from: Math.max(range.from, range.to - count) }
}

/** Returns a view with its own copy of the record, because the buffer of a fetch is used again. */
function detach(record: RecordView): RecordView {
  const view = new RecordView()
  view.copyFrom(record)
  const start = [record.keyStart, record.valueStart].find((position) => position >= 0) ?? record.headersStart
  view.bytes = Buffer.from(record.bytes.subarray(start, record.end))
  for (const name of ['keyStart', 'keyEnd', 'valueStart', 'valueEnd', 'headersStart', 'end'] as const)
    view[name] = Math.max(-1, view[name] - start)
  return view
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

/** Returns no configs if the login may not read them. @throws KafkaError. */
export async function readConfigs(
  client: KafkaClient,
  resource: { readonly type: 'topic' | 'broker'; readonly name: string },
  signal: AbortSignal,
): Promise<TopicConfigs> {
  const [result] = await client.admin.describeConfigs([{ ...resource, omitsDetails: true }], { signal })
  return Object.fromEntries(
    result?.configs.flatMap(({ name, value }) => (value === null ? [] : [[name, value]])) ?? [],
  )
}
