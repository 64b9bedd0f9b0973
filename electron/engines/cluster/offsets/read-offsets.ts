/** Reads offsets for the UI. A partition without a leader does not delay the results of the other partitions. */

import { partitionKey } from '#broker/base'
import type { ClusterMetadata, KafkaClient, TopicPartition } from '#broker/client'
import { EARLIEST_TIMESTAMP, KafkaError, LATEST_TIMESTAMP } from '#broker/protocol'
import { withFollowers } from '../view/followers.ts'
import type { OffsetSource } from '../view/outage.ts'

/** Timeout of a ListOffsets request to a leader. If it expires, each partition of that leader gets an error. */
export const STATS_TIMEOUT_MS = 3_000

interface OffsetRequest extends TopicPartition {
  /** Unix milliseconds, `EARLIEST_TIMESTAMP` or `LATEST_TIMESTAMP`. */
  readonly timestampMs: number
}

type OffsetResult = Awaited<ReturnType<KafkaClient['admin']['listOffsets']>>[number]

type OffsetRange = Readonly<Record<'start' | 'end', OffsetResult | undefined>>

/** Returns the offsets in request order. Partitions without a leader fail with LEADER_NOT_AVAILABLE immediately. */
export async function readOffsets(
  client: OffsetSource,
  requests: readonly OffsetRequest[],
  signal: AbortSignal,
): Promise<OffsetResult[]> {
  if (requests.length === 0) return []
  return requestOffsets(client, requests, {
    leaderErrors: await findLeaderErrors(client, requests, signal),
    signal,
  })
}

/** Returns a function that reads the first offset of each partition at or after a time. Looks up the leaders only once. */
export async function createTimeLookup(
  client: OffsetSource,
  partitions: readonly TopicPartition[],
  signal: AbortSignal,
): Promise<(timestampMs: number) => Promise<OffsetResult[]>> {
  if (partitions.length === 0) return () => Promise.resolve([])
  const leaderErrors = await findLeaderErrors(client, partitions, signal)
  return (timestampMs) =>
    requestOffsets(
      client,
      partitions.map((topicPartition) => ({ ...topicPartition, timestampMs })),
      { leaderErrors, signal },
    )
}

/** Returns the log start offset and the log end offset of each partition, in the requested order. */
export async function readStartAndEndOffsets(
  client: OffsetSource,
  partitions: readonly TopicPartition[],
  signal: AbortSignal,
): Promise<OffsetRange[]> {
  if (partitions.length === 0) return []
  return readRangesWith(client, partitions, {
    metadata: await readLeaders(client, partitions, signal),
    signal,
  })
}

/** Like `readStartAndEndOffsets`, for a caller that has just read the metadata of these partitions. */
export async function readRangesWith(
  client: OffsetSource,
  partitions: readonly TopicPartition[],
  { metadata, signal }: { readonly metadata: ClusterMetadata; readonly signal: AbortSignal },
): Promise<OffsetRange[]> {
  const leaderErrors = toLeaderErrors(metadata, partitions)
  const requestsAt = (timestampMs: number) =>
    partitions.map((topicPartition) => ({ ...topicPartition, timestampMs }))
  const [starts, ends] = await Promise.all([
    requestOffsets(client, requestsAt(EARLIEST_TIMESTAMP), { leaderErrors, signal }),
    requestOffsets(client, requestsAt(LATEST_TIMESTAMP), { leaderErrors, signal }),
  ])
  return partitions.map((_, index) => ({ start: starts[index], end: ends[index] }))
}

/** Returns the end offsets, keyed by `partitionKey`. Partitions whose lookup failed are omitted. */
export async function readEndOffsets(
  client: OffsetSource,
  partitions: readonly TopicPartition[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, number>> {
  const uniquePartitions = new Map(
    partitions.map((topicPartition) => [partitionKey(topicPartition), topicPartition]),
  )
  const ends = await readOffsets(
    client,
    [...uniquePartitions.values()].map(({ topic, partition }) => ({
      topic,
      partition,
      timestampMs: LATEST_TIMESTAMP,
    })),
    signal,
  )
  return toEndOffsets(ends)
}

/** Like `readEndOffsets`, for a lag whose caller has just read the metadata of these partitions. Followers can answer. */
export const readEndOffsetsWith = createReader(LATEST_TIMESTAMP)
/** Like `readEndOffsetsWith`, for the log start offsets. */
export const readStartOffsetsWith = createReader(EARLIEST_TIMESTAMP)

function createReader(timestampMs: number) {
  return async (
    client: OffsetSource,
    partitions: readonly TopicPartition[],
    { metadata, signal }: { readonly metadata: ClusterMetadata; readonly signal: AbortSignal },
  ): Promise<ReadonlyMap<string, number>> => {
    const requests = partitions.map(({ topic, partition }) => ({ topic, partition, timestampMs }))
    return toEndOffsets(
      await requestOffsets(withFollowers(client), requests, {
        leaderErrors: toLeaderErrors(metadata, partitions),
        signal,
      }),
    )
  }
}

function toEndOffsets(ends: readonly OffsetResult[]): ReadonlyMap<string, number> {
  return new Map(ends.flatMap((end) => (end.error === null ? [[partitionKey(end), end.offset]] : [])))
}

/** Returns an error for each partition without a leader, and null for the other partitions. */
async function findLeaderErrors(
  client: OffsetSource,
  partitions: readonly TopicPartition[],
  signal: AbortSignal,
): Promise<readonly (KafkaError | null)[]> {
  return toLeaderErrors(await readLeaders(client, partitions, signal), partitions)
}

function readLeaders(client: OffsetSource, partitions: readonly TopicPartition[], signal: AbortSignal) {
  return client.metadata({ topics: [...new Set(partitions.map(({ topic }) => topic))], fresh: true, signal })
}

export function toLeaderErrors(
  metadata: ClusterMetadata,
  partitions: readonly TopicPartition[],
): (KafkaError | null)[] {
  const leaderIdByPartition = new Map(
    [...metadata.topics.values()].flatMap(({ name, partitions }) =>
      partitions.map(
        ({ partition, leaderId }) => [partitionKey({ topic: name, partition }), leaderId] as const,
      ),
    ),
  )
  return partitions.map((topicPartition) => {
    const topic = metadata.topics.get(topicPartition.topic)
    if (topic !== undefined && topic.error !== null) return topic.error
    const leaderId = leaderIdByPartition.get(partitionKey(topicPartition))
    if (leaderId === undefined) return new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
    return leaderId < 0 ? new KafkaError('LEADER_NOT_AVAILABLE') : null
  })
}

async function requestOffsets(
  client: OffsetSource,
  requests: readonly OffsetRequest[],
  options: { readonly leaderErrors: readonly (KafkaError | null)[]; readonly signal: AbortSignal },
): Promise<OffsetResult[]> {
  const { leaderErrors, signal } = options
  const leaderResults = await client.admin.listOffsets(
    requests.filter((_, index) => leaderErrors[index] === null),
    { signal, timeoutMs: STATS_TIMEOUT_MS },
  )
  let nextResultIndex = 0
  return requests.map(({ topic, partition }, index): OffsetResult => {
    const error = leaderErrors[index] ?? null
    const leaderResult = error === null ? leaderResults[nextResultIndex++] : undefined
    return (
      leaderResult ?? {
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
