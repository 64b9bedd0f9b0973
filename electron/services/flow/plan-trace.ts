/** Finds the offsets that a trace must read. It reads no record. */

import { partitionKey } from '#broker/base'
import type { Runtime } from '#broker/base/runtime'
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP } from '#broker/protocol'
import type { ScanRange } from '#contract/kafka/messages'
import { formatItemError, type OffsetSource, readOffsets } from '../../engines/cluster/index.ts'
import { withoutPartitionWait, withPartitionWait } from '../../engines/read/index.ts'

export interface PlannedTopic {
  readonly topic: string
  readonly topicId: string | null
  /** Only partitions with records in the period. */
  readonly ranges: ScanRange[]
  /** By partition. */
  readonly logStartOffsets: Map<number, number>
  recordCount: number
  /** Why the offsets of the topic, or of one of its partitions, are unknown. */
  problem: string | null
  /** The partitions whose broker does not answer, and can come back. `planAwaited` plans them. */
  awaitedPartitions: number[]
}

interface Waiting {
  readonly signal: AbortSignal
  readonly runtime: Pick<Runtime, 'clock' | 'random'>
}

type Period = { readonly fromMs: number | null }

/** Waits for the cluster as a whole, but not for single partitions. */
export async function planTrace(
  client: OffsetSource,
  { topics, fromMs }: Period & { readonly topics: readonly string[] },
  { signal, runtime }: Waiting,
): Promise<PlannedTopic[]> {
  const awaited = new Set<string>()
  const source = withoutPartitionWait(
    client,
    (topic, partition) => awaited.add(partitionKey({ topic, partition })),
    { signal, runtime },
  )
  const isAwaited = (topic: string, partition: number) => awaited.has(partitionKey({ topic, partition }))
  return planPartitions(source, { topics, fromMs, isWanted: () => true, isAwaited }, signal)
}

/** Plans the `awaitedPartitions` of these topics, once their brokers answer or the wait has lasted too long. */
export function planAwaited(
  client: OffsetSource,
  { planned, fromMs }: Period & { readonly planned: readonly PlannedTopic[] },
  { signal, runtime }: Waiting,
): Promise<PlannedTopic[]> {
  const awaited = new Map(planned.map(({ topic, awaitedPartitions }) => [topic, new Set(awaitedPartitions)]))
  const isWanted = (topic: string, partition: number) => awaited.get(topic)?.has(partition) === true
  const query = { topics: [...awaited.keys()], fromMs, isWanted, isAwaited: () => false }
  return planPartitions(withPartitionWait(client, isWanted, { signal, runtime }), query, signal)
}

interface Query extends Period {
  readonly topics: readonly string[]
  readonly isWanted: (topic: string, partition: number) => boolean
  readonly isAwaited: (topic: string, partition: number) => boolean
}

async function planPartitions(
  client: OffsetSource,
  query: Query,
  signal: AbortSignal,
): Promise<PlannedTopic[]> {
  const { topics, fromMs, isWanted, isAwaited } = query
  const metadata = await client.metadata({ fresh: true, signal })
  const plan = new Map<string, PlannedTopic>(
    topics.map((topic) => {
      const problem = metadata.topics.has(topic)
        ? null
        : 'The topic does not exist, or you are not authorized to describe it.'
      const topicId = metadata.topics.get(topic)?.topicId ?? null
      return [
        topic,
        {
          topic,
          topicId,
          ranges: [],
          logStartOffsets: new Map(),
          recordCount: 0,
          problem,
          awaitedPartitions: [],
        },
      ]
    }),
  )
  const partitions = [...plan.keys()].flatMap((topic) =>
    (metadata.topics.get(topic)?.partitions ?? [])
      .filter(({ partition }) => isWanted(topic, partition))
      .map(({ partition }) => ({ topic, partition })),
  )
  const readAt = (timestampMs: number) =>
    readOffsets(
      client,
      partitions.map((each) => ({ ...each, timestampMs })),
      signal,
    )
  const [logStarts, ends, timeStarts] = await Promise.all([
    readAt(EARLIEST_TIMESTAMP),
    readAt(LATEST_TIMESTAMP),
    fromMs === null ? null : readAt(fromMs),
  ])
  const starts = timeStarts ?? logStarts
  for (const [index, { topic, partition }] of partitions.entries()) {
    const [entry, start, end] = [plan.get(topic), starts[index], ends[index]]
    if (entry === undefined || start === undefined || end === undefined) continue
    const error = start.error ?? end.error ?? logStarts[index]?.error ?? null
    if (error !== null && isAwaited(topic, partition)) entry.awaitedPartitions.push(partition)
    else if (error !== null)
      entry.problem ??= `Partition ${partition} could not be read: ${formatItemError(error)}`
    // The start is -1 if the period has no record.
    else if (start.offset >= 0 && start.offset < end.offset) {
      entry.ranges.push({ partition, from: start.offset, to: end.offset })
      entry.logStartOffsets.set(partition, logStarts[index]?.offset ?? 0)
      entry.recordCount += end.offset - start.offset
    }
  }
  return [...plan.values()]
}
