/** Reads offsets for the UI. A partition without a leader must not delay the others. */
import { type KafkaClient, KafkaError } from '#broker'

/** How long to wait for a leader. After that, its partitions are returned with an error. */
export const STATS_TIMEOUT_MS = 3_000

/** Special timestamps of ListOffsets: the log start offset, and the log end offset. */
export const EARLIEST = -2
export const LATEST = -1

interface TopicPartition {
  readonly topic: string
  readonly partition: number
}

interface OffsetRequest extends TopicPartition {
  /** Unix milliseconds, `EARLIEST` or `LATEST`. */
  readonly timestampMs: number
}

type OffsetResult = Awaited<ReturnType<KafkaClient['admin']['listOffsets']>>[number]

/** Returns offsets in the requested order. Partitions without a leader fail with LEADER_NOT_AVAILABLE immediately. */
export async function readOffsets(
  client: KafkaClient,
  requests: readonly OffsetRequest[],
  signal: AbortSignal,
): Promise<OffsetResult[]> {
  if (requests.length === 0) return []
  return requestOffsets(client, requests, {
    failures: await findLeaderErrors(client, requests, signal),
    signal,
  })
}

/** Returns a function that reads the first offset of each partition at or after a time. Looks up the leaders only once. */
export async function createTimeLookup(
  client: KafkaClient,
  partitions: readonly TopicPartition[],
  signal: AbortSignal,
): Promise<(timestampMs: number) => Promise<OffsetResult[]>> {
  if (partitions.length === 0) return () => Promise.resolve([])
  const failures = await findLeaderErrors(client, partitions, signal)
  return (timestampMs) =>
    requestOffsets(
      client,
      partitions.map((one) => ({ ...one, timestampMs })),
      { failures, signal },
    )
}

/** Returns start and end offset of each partition, in the requested order. */
export async function readBounds(
  client: KafkaClient,
  partitions: readonly TopicPartition[],
  signal: AbortSignal,
): Promise<{ readonly start: OffsetResult | undefined; readonly end: OffsetResult | undefined }[]> {
  if (partitions.length === 0) return []
  const failures = await findLeaderErrors(client, partitions, signal)
  const at = (timestampMs: number) => partitions.map((one) => ({ ...one, timestampMs }))
  const [starts, ends] = await Promise.all([
    requestOffsets(client, at(EARLIEST), { failures, signal }),
    requestOffsets(client, at(LATEST), { failures, signal }),
  ])
  return partitions.map((_, index) => ({ start: starts[index], end: ends[index] }))
}

/** Returns end offsets by `partitionKey`, without partitions that failed. */
export async function readEndOffsets(
  client: KafkaClient,
  partitions: readonly TopicPartition[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, number>> {
  const unique = new Map(partitions.map((one) => [partitionKey(one), one]))
  const ends = await readOffsets(
    client,
    [...unique.values()].map(({ topic, partition }) => ({ topic, partition, timestampMs: LATEST })),
    signal,
  )
  return new Map(ends.flatMap((end) => (end.error === null ? [[partitionKey(end), end.offset]] : [])))
}

/** Returns a map key such as `orders/0`. It is unambiguous, because topic names cannot contain a slash. */
export function partitionKey({ topic, partition }: TopicPartition): string {
  return `${topic}/${partition}`
}

/** Returns an error for each partition without a leader, and null for the other partitions. */
async function findLeaderErrors(
  client: KafkaClient,
  partitions: readonly TopicPartition[],
  signal: AbortSignal,
): Promise<readonly (KafkaError | null)[]> {
  const topics = [...new Set(partitions.map(({ topic }) => topic))]
  const metadata = await client.metadata({ topics, fresh: true, signal })
  const leaders = new Map(
    [...metadata.topics.values()].flatMap(({ name, partitions }) =>
      partitions.map(
        ({ partition, leaderId }) => [partitionKey({ topic: name, partition }), leaderId] as const,
      ),
    ),
  )
  return partitions.map((one) => {
    const topic = metadata.topics.get(one.topic)
    if (topic !== undefined && topic.error !== null) return topic.error
    const leaderId = leaders.get(partitionKey(one))
    if (leaderId === undefined) return new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
    return leaderId < 0 ? new KafkaError('LEADER_NOT_AVAILABLE') : null
  })
}

async function requestOffsets(
  client: KafkaClient,
  requests: readonly OffsetRequest[],
  options: { readonly failures: readonly (KafkaError | null)[]; readonly signal: AbortSignal },
): Promise<OffsetResult[]> {
  const { failures, signal } = options
  const found = await client.admin.listOffsets(
    requests.filter((_, index) => failures[index] === null),
    { signal, timeoutMs: STATS_TIMEOUT_MS },
  )
  let next = 0
  return requests.map(({ topic, partition }, index): OffsetResult => {
    const error = failures[index] ?? null
    const row = error === null ? found[next++] : undefined
    return (
      row ?? {
        topic,
        partition,
        offset: -1,
        timestampMs: -1,
        leaderEpoch: -1,
        error: error ?? new KafkaError('UNKNOWN_SERVER_ERROR'),
      }
    )
  })
}
