/** Finds the offsets that a trace must read. It reads no record. */
import type { ScanRange } from '#contract/messages'
import { formatItemError } from '../shared/cluster/cluster-access.ts'
import type { OffsetSource } from '../shared/cluster/outage.ts'
import { EARLIEST, LATEST, readOffsets } from '../shared/offsets/read-offsets.ts'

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
}

export async function planTrace(
  client: OffsetSource,
  { topics, fromMs }: { readonly topics: readonly string[]; readonly fromMs: number | null },
  signal: AbortSignal,
): Promise<PlannedTopic[]> {
  const metadata = await client.metadata({ fresh: true, signal })
  const plan = new Map<string, PlannedTopic>(
    topics.map((topic) => {
      const problem = metadata.topics.has(topic)
        ? null
        : 'The topic does not exist, or you may not describe it.'
      const topicId = metadata.topics.get(topic)?.topicId ?? null
      return [topic, { topic, topicId, ranges: [], logStartOffsets: new Map(), recordCount: 0, problem }]
    }),
  )
  const partitions = [...plan.keys()].flatMap((topic) =>
    (metadata.topics.get(topic)?.partitions ?? []).map(({ partition }) => ({ topic, partition })),
  )
  const readAt = (timestampMs: number) =>
    readOffsets(
      client,
      partitions.map((each) => ({ ...each, timestampMs })),
      signal,
    )
  const [logStarts, ends, timeStarts] = await Promise.all([
    readAt(EARLIEST),
    readAt(LATEST),
    fromMs === null ? null : readAt(fromMs),
  ])
  const starts = timeStarts ?? logStarts
  for (const [index, { topic, partition }] of partitions.entries()) {
    const [entry, start, end] = [plan.get(topic), starts[index], ends[index]]
    if (entry === undefined || start === undefined || end === undefined) continue
    const error = start.error ?? end.error ?? logStarts[index]?.error ?? null
    if (error !== null)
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
