/**
 * Counts what was written to topics in each of the last 24 hours, as the histogram of a topic's records does. The bars
 * begin at full hours, and the offset at a past hour does not change. So the first reading costs each leader up to 27
 * requests, however many topics it has, and a later one costs two, and one more for each new hour. A peak costs
 * one more with each new hour (`find-disorder.ts`).
 */

import { BoundedCache, HOUR_MS, MINUTE_MS, partitionKey } from '#broker/base'
import type { TopicPartition } from '#broker/client'
import type { Written, WrittenTopic } from '#contract/types/written'
import {
  type ClusterView,
  findOffsetsAtTimes,
  formatItemError,
  type ListedOffset,
  readStartAndEndOffsets,
  samplePartitions,
  toOperations,
  withFollowers,
} from '../../engines/cluster/index.ts'
import { findDisorderedLogs } from './find-disorder.ts'

const BAR_COUNT = 25
/** What the polls of a remote cluster may spend on topics that are new on the page, of the 120 that a page aims at. */
const POLL_REQUESTS_PER_MINUTE = 20
const MAX_REMEMBERED_PARTITIONS = 5_000

const WAITING = 'Not read yet, to limit the requests to this cluster.'
const IN_THE_FUTURE =
  'A record has a timestamp in the future, so Kafka cannot find the records after it by time.'

/** Where a bar begins in one partition. */
interface Edge {
  readonly offset: number
  /** True if all records were older. The edge is then the end of the log, and holds only until that moves. */
  readonly isAtEnd: boolean
  /** True if the edge was the start of the log, and records before it were deleted. */
  readonly isAtDeletion: boolean
}

interface Log extends TopicPartition {
  readonly mayRead: boolean
  readonly startOffset: number
  readonly endOffset: number
  readonly leaderId: number
  /** Has the id of the topic, because one that was created again has other records at the same offsets. */
  readonly key: string
}

interface Memory {
  readonly edges: BoundedCache<string, ReadonlyMap<number, Edge>>
  /** By log: true if its timestamps are out of order. */
  readonly disorder: BoundedCache<string, boolean>
  /** Before this time, a poll gets one round of requests, which is enough for a new hour. */
  spentUntilMs: number
}

const memories = new WeakMap<ClusterView, Memory>()

/** A topic that cannot be read has a `problem`. Rejects if the cluster does not answer. */
export async function readWritten(
  client: ClusterView,
  { topics, isPoll }: { readonly topics: readonly string[]; readonly isPoll: boolean },
  { nowMs, signal }: { readonly nowMs: number; readonly signal: AbortSignal },
): Promise<Written> {
  const memory = memories.get(client) ?? {
    edges: new BoundedCache(MAX_REMEMBERED_PARTITIONS),
    disorder: new BoundedCache(MAX_REMEMBERED_PARTITIONS),
    spentUntilMs: 0,
  }
  memories.set(client, memory)
  const toMs = (Math.floor(nowMs / HOUR_MS) + 1) * HOUR_MS
  const fromMs = toMs - BAR_COUNT * HOUR_MS
  const timesMs = Array.from({ length: BAR_COUNT }, (_, index) => fromMs + index * HOUR_MS)
  const { logs, problems } = await readLogs(client, [...new Set(topics)], signal)
  const logsByTopic = Map.groupBy(logs, ({ topic }) => topic)
  const sampled = [...logsByTopic.values()]
    .flatMap((own) => samplePartitions(own.filter(({ endOffset }) => endOffset > 0)))
    .map((log) => ({ ...log, edges: keepValidEdges(memory.edges.get(log.key), log, fromMs) }))
  const isLimited = isPoll && client.link !== null
  const { results, roundCount } = await findOffsetsAtTimes(
    client,
    sampled.map((log) => ({ ...log, timesMs: timesMs.filter((timeMs) => !log.edges.has(timeMs)) })),
    {
      parallelCount: 1,
      maxRounds: isLimited && nowMs < memory.spentUntilMs ? 1 : BAR_COUNT,
      isolation: 'readUncommitted',
      signal,
    },
  )
  const requestCount = roundCount * new Set(sampled.map(({ leaderId }) => leaderId)).size
  if (isLimited && nowMs >= memory.spentUntilMs)
    memory.spentUntilMs = nowMs + (requestCount / POLL_REQUESTS_PER_MINUTE) * MINUTE_MS
  for (const [index, log] of sampled.entries()) {
    for (const [timeMs, listed] of results[index] ?? []) {
      // An hour allows for the clocks of producers.
      const problem =
        formatItemError(listed.error) ?? (listed.timestampMs > nowMs + HOUR_MS ? IN_THE_FUTURE : null)
      if (problem === null) log.edges.set(timeMs, toEdge(listed, log))
      else problems.set(log.topic, problem)
    }
    memory.edges.set(log.key, log.edges)
    if (log.edges.size < BAR_COUNT && !problems.has(log.topic)) problems.set(log.topic, WAITING)
  }
  const changedLogs = sampled
    .filter(({ topic }, index) => !problems.has(topic) && (results[index]?.size ?? 0) > 0)
    .map((log) => ({ ...log, counts: countBars([log], timesMs, 1).counts }))
  const disorderedLogs = new Set(await findDisorderedLogs(client, changedLogs, signal))
  for (const log of changedLogs) memory.disorder.set(log.key, disorderedLogs.has(log))
  const sampledByTopic = Map.groupBy(sampled, ({ topic }) => topic)
  return {
    fromMs,
    toMs,
    topics: topics.map((topic): WrittenTopic => {
      const problem = problems.get(topic) ?? null
      if (problem !== null) return { topic, counts: [], partialBarCount: 0, problem }
      const filledCount = logsByTopic.get(topic)?.filter(({ endOffset }) => endOffset > 0).length ?? 0
      const own = sampledByTopic.get(topic) ?? []
      const isDisordered = own.some(({ key }) => memory.disorder.get(key))
      return {
        topic,
        ...countBars(own, timesMs, filledCount),
        ...(isDisordered && { isDisordered }),
        problem,
      }
    }),
  }
}

async function readLogs(client: ClusterView, names: readonly string[], signal: AbortSignal) {
  const { topics } = await client.metadata({ topics: names, signal })
  const problems = new Map<string, string>()
  const partitions = names.flatMap((topic) => {
    const { error = null, partitions: own = [], topicId, authorizedOperations } = topics.get(topic) ?? {}
    if (own.length === 0) problems.set(topic, formatItemError(error) ?? 'The topic has no partitions.')
    return own.map(({ partition, leaderId }) => ({
      topic,
      partition,
      leaderId,
      mayRead: authorizedOperations === undefined || toOperations(authorizedOperations).includes('READ'),
      key: `${topicId} ${partitionKey({ topic, partition })}`,
    }))
  })
  const ranges = await readStartAndEndOffsets(withFollowers(client), partitions, signal)
  const logs = partitions.flatMap((row, index): Log[] => {
    const { start, end } = ranges[index] ?? {}
    if (start?.error === null && end?.error === null)
      return [{ ...row, startOffset: start.offset, endOffset: end.offset }]
    problems.set(row.topic, formatItemError(end?.error ?? start?.error ?? null) ?? 'A leader did not answer.')
    return []
  })
  return { logs: logs.filter(({ topic }) => !problems.has(topic)), problems }
}

/** An edge beyond the end shows that the log was truncated, so none of its edges holds. */
function keepValidEdges(
  edges: ReadonlyMap<number, Edge> = new Map(),
  { endOffset }: Log,
  fromMs: number,
): Map<number, Edge> {
  if ([...edges.values()].some(({ offset }) => offset > endOffset)) return new Map()
  return new Map(
    [...edges].filter(([timeMs, edge]) => timeMs >= fromMs && (!edge.isAtEnd || edge.offset === endOffset)),
  )
}

/** A record can have arrived since the end of the log was read. */
function toEdge(listed: ListedOffset, { startOffset, endOffset }: Log): Edge {
  const isAtEnd = listed.offset < 0 || listed.offset >= endOffset
  const offset = isAtEnd ? endOffset : listed.offset
  return { offset, isAtEnd, isAtDeletion: startOffset > 0 && offset <= startOffset }
}

/** `logs` are a sample of the `filledCount` partitions that have ever had a record. */
function countBars(
  logs: readonly (Log & { readonly edges: ReadonlyMap<number, Edge> })[],
  timesMs: readonly number[],
  filledCount: number,
): Pick<WrittenTopic, 'counts' | 'partialBarCount'> {
  const countBar = ({ edges, endOffset }: (typeof logs)[number], timeMs: number) => {
    const [start, end] = [edges.get(timeMs), edges.get(timeMs + HOUR_MS)]
    // The deleted records before such an edge can belong to any earlier hour.
    return end?.isAtDeletion ? 0 : Math.max(0, (end?.offset ?? endOffset) - (start?.offset ?? endOffset))
  }
  const factor = filledCount / Math.max(1, logs.length)
  return {
    counts: timesMs.map((timeMs) =>
      Math.round(factor * logs.reduce((sum, log) => sum + countBar(log, timeMs), 0)),
    ),
    partialBarCount:
      1 + timesMs.findLastIndex((timeMs) => logs.some(({ edges }) => edges.get(timeMs)?.isAtDeletion)),
  }
}
