/** The metrics and events that need only the admin API. */
import type { KafkaClient } from '#broker'
import type { MetricId } from '#contract/metric-catalog'
import type { MetricEvent } from '#contract/metrics'
import type { Sample } from './sample.ts'

export type Metadata = Awaited<ReturnType<KafkaClient['metadata']>>
type LogDirs = Awaited<ReturnType<KafkaClient['admin']['describeLogDirs']>>
export type UntimedEvent = Omit<MetricEvent, 'timeMs'>

/** One round of results from the lag history sampler: group states, lag and record counts. */
export interface HistorySample {
  /** Time since the previous sample, or 0 for the first sample. */
  readonly seconds: number
  readonly groups: readonly {
    readonly groupId: string
    readonly state?: string
    readonly members: readonly unknown[]
  }[]
  /** An entry with partition -1 holds the total of a group or topic. */
  readonly samples: readonly {
    readonly groupId: string
    readonly topic: string
    readonly partition: number
    readonly lagRecords: number | null
    readonly consumedCount: number | null
    readonly producedCount: number | null
  }[]
  /** Groups whose members have changed. */
  readonly rebalancedGroupIds: readonly string[]
}

function sample(metric: MetricId, value: number, series: { node?: number; item?: string } = {}): Sample {
  return { metric, value, node: String(series.node ?? ''), item: series.item ?? '' }
}

function increment<Key>(counts: Map<Key, number>, key: Key, count = 1): void {
  counts.set(key, (counts.get(key) ?? 0) + count)
}

export function metadataSamples({ brokers, topics }: Metadata): Sample[] {
  const partitions = [...topics.values()].flatMap((topic) => topic.partitions)
  const leaders = new Map<number, number>()
  const replicas = new Map<number, number>()
  for (const partition of partitions) {
    if (partition.leaderId >= 0) increment(leaders, partition.leaderId)
    for (const brokerId of partition.replicas) increment(replicas, brokerId)
  }
  const online = partitions.filter(({ leaderId }) => leaderId >= 0)
  const evenLeaderCount = Math.ceil(online.length / Math.max(1, brokers.length))
  return [
    sample('brokers', brokers.length),
    sample('partitions', partitions.length),
    sample('offline_partitions', partitions.length - online.length),
    sample(
      'under_replicated_partitions',
      online.filter((one) => one.inSyncReplicas.length < one.replicas.length).length,
    ),
    sample('misplaced_leaders', online.filter((one) => one.leaderId !== one.replicas[0]).length),
    sample(
      'leader_skew',
      evenLeaderCount === 0
        ? 0
        : 100 * (Math.max(evenLeaderCount, ...leaders.values()) / evenLeaderCount - 1),
    ),
    ...brokers.flatMap(({ brokerId: node }) => [
      sample('leaders', leaders.get(node) ?? 0, { node }),
      sample('replicas', replicas.get(node) ?? 0, { node }),
    ]),
  ]
}

/** Returns size metrics. Omits topic sizes if any broker has not responded, because the sums would be incomplete. */
export function sizeSamples(brokers: LogDirs): Sample[] {
  const readable = brokers.filter(({ error }) => error === null)
  const topics = new Map<string, number>()
  if (readable.length === brokers.length)
    for (const { replicas } of brokers)
      for (const { topic, sizeBytes } of replicas) increment(topics, topic, sizeBytes)
  return [
    ...[...topics].map(([item, sizeBytes]) => sample('topic_size', sizeBytes, { item })),
    ...readable.flatMap(({ brokerId: node, replicas, totalBytes, usableBytes }) => [
      sample(
        'broker_size',
        replicas.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
        { node },
      ),
      ...(totalBytes > 0 ? [sample('disk_used', 100 * (1 - usableBytes / totalBytes), { node })] : []),
    ]),
  ]
}

export function historySamples(
  { seconds, groups, samples }: HistorySample,
  topicNames: readonly string[],
): Sample[] {
  const states = new Map([
    ['Stable', 0],
    ['Empty', 0],
  ])
  for (const { state = 'Unknown' } of groups) increment(states, state)
  const producedByTopic = new Map(topicNames.map((name) => [name, 0]))
  const result = groups.map(({ groupId: item, members }) => sample('group_members', members.length, { item }))
  for (const { groupId: item, topic, partition, lagRecords, consumedCount, producedCount } of samples) {
    if (partition >= 0) continue
    if (topic !== '') producedByTopic.set(topic, producedCount ?? 0)
    if (item === '') continue
    if (lagRecords !== null) result.push(sample('group_lag', lagRecords, { item }))
    if (consumedCount !== null && seconds > 0)
      result.push(sample('group_records_out', consumedCount / seconds, { item }))
  }
  for (const [item, count] of states) result.push(sample('group_states', count, { item }))
  if (seconds > 0)
    for (const [item, count] of producedByTopic)
      result.push(sample('topic_records_in', count / seconds, { item }))
  return result
}

/**
 * Returns an event for each broker that left or joined. If the brokers are unchanged, reports the number of leader
 * changes.
 */
export function metadataEvents(before: Metadata, after: Metadata): UntimedEvent[] {
  const onlyIn = (one: Metadata, other: Metadata) =>
    one.brokers.filter(({ brokerId }) => !other.brokers.some((broker) => broker.brokerId === brokerId))
  const events: UntimedEvent[] = [
    ...onlyIn(before, after).map(({ brokerId }) => ({
      tone: 'bad' as const,
      text: `Broker ${brokerId} left`,
    })),
    ...onlyIn(after, before).map(({ brokerId }) => ({
      tone: 'good' as const,
      text: `Broker ${brokerId} joined`,
    })),
  ]
  let movedCount = 0
  for (const [name, { partitions }] of after.topics) {
    const leaders = new Map(
      before.topics.get(name)?.partitions.map(({ partition, leaderId }) => [partition, leaderId]),
    )
    movedCount += partitions.filter(
      ({ partition, leaderId }) => (leaders.get(partition) ?? leaderId) !== leaderId,
    ).length
  }
  if (events.length > 0 || movedCount === 0) return events
  return [{ tone: 'neutral', text: movedCount === 1 ? '1 leader moved' : `${movedCount} leaders moved` }]
}
