/** Derives metrics and events from admin API responses, without a Jolokia or Prometheus endpoint. */

import { partitionKey } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import type { MetricEvent } from '#contract/kafka/metrics'
import type { MetricId } from '#contract/types/metric-catalog'
import { countLogOffsets } from '#logic/health/lag'
import { findFullestDisk, isRefusal, type UncommittedPartition } from '../../engines/cluster/index.ts'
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
    readonly uncommitted?: readonly UncommittedPartition[]
  }[]
  /** An entry with partition -1 holds the total of a group or topic. */
  readonly samples: readonly {
    readonly groupId: string
    readonly topic: string
    readonly partition: number
    readonly lagRecords: number | null
    readonly consumedCount: number | null
    readonly producedCount: number | null
    readonly lowerBound?: number
    readonly hasUnexplainedAdvance?: boolean
  }[]
  /** By `partitionKey`; null for a partition that could not be read. */
  readonly endOffsets?: ReadonlyMap<string, number | null>
  readonly previousEndOffsets?: HistorySample['endOffsets']
  /** True if a coordinator has not answered, so that groups can be missing. */
  readonly isIncomplete?: boolean
  /** True if the cause is a failure, and not a missing permission. */
  readonly lacksGroups?: boolean
  /** Groups whose members have changed. */
  readonly rebalancedGroupIds: readonly string[]
}

function createSample(
  metric: MetricId,
  value: number,
  { node, item = '', isLowerBound }: { node?: number; item?: string; isLowerBound?: boolean } = {},
): Sample {
  return { metric, value, node: String(node ?? ''), item, ...(isLowerBound && { isLowerBound }) }
}

function increment<Key>(counts: Map<Key, number>, key: Key, count = 1): void {
  counts.set(key, (counts.get(key) ?? 0) + count)
}

export function metadataSamples({ brokers, topics }: Metadata): Sample[] {
  const partitions = [...topics.values()].flatMap((topic) => topic.partitions)
  const leaderCountByBroker = new Map<number, number>()
  const replicaCountByBroker = new Map<number, number>()
  for (const partition of partitions) {
    if (partition.leaderId >= 0) increment(leaderCountByBroker, partition.leaderId)
    for (const brokerId of partition.replicas) increment(replicaCountByBroker, brokerId)
  }
  const onlinePartitions = partitions.filter(({ leaderId }) => leaderId >= 0)
  const balancedLeaderCount = Math.ceil(onlinePartitions.length / Math.max(1, brokers.length))
  return [
    createSample('brokers', brokers.length),
    createSample('partitions', partitions.length),
    createSample('offline_partitions', partitions.length - onlinePartitions.length),
    createSample(
      'under_replicated_partitions',
      onlinePartitions.filter((partition) => partition.inSyncReplicas.length < partition.replicas.length)
        .length,
    ),
    createSample(
      'misplaced_leaders',
      onlinePartitions.filter((partition) => partition.leaderId !== partition.replicas[0]).length,
    ),
    createSample(
      'leader_skew',
      balancedLeaderCount === 0
        ? 0
        : 100 * (Math.max(balancedLeaderCount, ...leaderCountByBroker.values()) / balancedLeaderCount - 1),
    ),
    ...brokers.flatMap(({ brokerId: node }) => [
      createSample('leaders', leaderCountByBroker.get(node) ?? 0, { node }),
      createSample('replicas', replicaCountByBroker.get(node) ?? 0, { node }),
    ]),
  ]
}

/** Returns size metrics. The size of a topic is a lower bound if the broker of a replica is down or has not responded. */
export function sizeSamples(
  brokers: LogDirs,
  topics: ReadonlyMap<string, { readonly partitions: readonly { readonly replicas: readonly number[] }[] }>,
): Sample[] {
  const respondingBrokers = brokers.filter(({ error }) => error === null)
  const sizeByTopic = new Map<string, number>()
  const respondingIds = new Set<number>(respondingBrokers.map(({ brokerId }) => brokerId))
  const partialTopics = new Set<string>()
  for (const [name, { partitions }] of topics) {
    if (partitions.every(({ replicas }) => replicas.every((id) => respondingIds.has(id)))) continue
    partialTopics.add(name)
    sizeByTopic.set(name, 0)
  }
  for (const { replicas } of respondingBrokers)
    for (const { topic, sizeBytes } of replicas) increment(sizeByTopic, topic, sizeBytes)
  return [
    ...[...sizeByTopic].map(([item, sizeBytes]) =>
      createSample('topic_size', sizeBytes, { item, isLowerBound: partialTopics.has(item) }),
    ),
    ...respondingBrokers.map(({ brokerId: node, replicas }) =>
      createSample(
        'broker_size',
        replicas.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
        { node },
      ),
    ),
    ...respondingBrokers.flatMap(({ brokerId: node, directories }) => {
      const disk = findFullestDisk(directories)
      return disk ? createSample('disk_used', 100 * (1 - disk.usableBytes / disk.totalBytes), { node }) : []
    }),
    // Without these samples, a rule would vouch for a broker that has not answered.
    ...brokers
      .filter(({ error }) => error !== null && !isRefusal(error))
      .flatMap(({ brokerId: node }) => [
        createSample('broker_size', 0, { node, isLowerBound: true }),
        createSample('disk_used', 0, { node, isLowerBound: true }),
      ]),
  ]
}

export function historySamples(
  { seconds, groups, samples, endOffsets, previousEndOffsets, lacksGroups = false }: HistorySample,
  topicNames: readonly string[],
): Sample[] {
  const groupCountByState = new Map([
    ['Stable', 0],
    ['Empty', 0],
  ])
  for (const { state = 'Unknown' } of groups) increment(groupCountByState, state)
  const producedByTopic = new Map<string, number>(
    topicNames.flatMap((name) => (name.startsWith('__') ? [] : [[name, 0] as const])),
  )
  const metricSamples = groups.map(({ groupId: item, members }) =>
    createSample('group_members', members.length, { item }),
  )
  const unreadKeys = listUnreadKeys(endOffsets)
  // A count needs the end offset at both ends of the interval.
  const uncountedKeys = new Set([...unreadKeys, ...listUnreadKeys(previousEndOffsets)])
  const findReaders = (keys: ReadonlySet<string>) =>
    new Set(
      samples.filter((row) => keys.size > 0 && keys.has(partitionKey(row))).map(({ groupId }) => groupId),
    )
  const unreadGroupIds = findReaders(new Set(unreadKeys))
  const uncountedGroupIds = findReaders(uncountedKeys)
  const uncommittedById = new Map(groups.map(({ groupId, uncommitted }) => [groupId, uncommitted]))
  for (const {
    groupId: item,
    topic,
    partition,
    lagRecords,
    consumedCount,
    producedCount,
    lowerBound,
    hasUnexplainedAdvance,
  } of samples) {
    if (partition >= 0) continue
    // The commits of groups and the markers of transactions are no records that an application has produced.
    if (topic !== '' && !topic.startsWith('__')) producedByTopic.set(topic, producedCount ?? lowerBound ?? 0)
    if (item === '') continue
    const counts = (uncommittedById.get(item) ?? []).map(countLogOffsets)
    const isLowerBound = unreadGroupIds.has(item) || counts.includes(null)
    const uncommittedCount = counts.reduce((sum: number, count) => sum + (count ?? 0), 0)
    if (lagRecords !== null || isLowerBound || uncommittedCount > 0)
      metricSamples.push({
        ...createSample('group_lag', lagRecords ?? lowerBound ?? 0, {
          item,
          isLowerBound: isLowerBound || lagRecords === null,
        }),
        ...(uncommittedCount > 0 && { uncommittedCount }),
      })
    if (hasUnexplainedAdvance)
      metricSamples.push(createSample('group_records_out', 0, { item, isLowerBound: true }))
    else if (consumedCount !== null && seconds > 0)
      metricSamples.push(
        createSample('group_records_out', consumedCount / seconds, {
          item,
          isLowerBound: uncountedGroupIds.has(item),
        }),
      )
  }
  for (const [item, count] of groupCountByState)
    metricSamples.push(createSample('group_states', count, { item, isLowerBound: lacksGroups }))
  const uncountedTopics = new Set([...uncountedKeys].map((key) => key.slice(0, key.lastIndexOf('/'))))
  if (seconds > 0)
    for (const [item, count] of producedByTopic)
      metricSamples.push(
        createSample('topic_records_in', count / seconds, { item, isLowerBound: uncountedTopics.has(item) }),
      )
  return metricSamples
}

function listUnreadKeys(endOffsets: HistorySample['endOffsets']): string[] {
  return [...(endOffsets ?? [])].filter(([, endOffset]) => endOffset === null).map(([key]) => key)
}

/**
 * Returns an event for each broker that left or joined. If the set of brokers is unchanged but leaders have moved,
 * returns one event with the number of leader changes.
 */
export function metadataEvents(before: Metadata, after: Metadata): UntimedEvent[] {
  const brokersOnlyInFirst = (first: Metadata, second: Metadata) =>
    first.brokers.filter(({ brokerId }) => !second.brokers.some((broker) => broker.brokerId === brokerId))
  const events: UntimedEvent[] = [
    ...brokersOnlyInFirst(before, after).map(({ brokerId }) => ({
      tone: 'bad' as const,
      text: `Broker ${brokerId} left`,
    })),
    ...brokersOnlyInFirst(after, before).map(({ brokerId }) => ({
      tone: 'good' as const,
      text: `Broker ${brokerId} joined`,
    })),
  ]
  let leaderChangeCount = 0
  for (const [name, { partitions }] of after.topics) {
    const previousLeaderByPartition = new Map(
      before.topics.get(name)?.partitions.map(({ partition, leaderId }) => [partition, leaderId]),
    )
    leaderChangeCount += partitions.filter(
      ({ partition, leaderId }) => (previousLeaderByPartition.get(partition) ?? leaderId) !== leaderId,
    ).length
  }
  if (events.length > 0 || leaderChangeCount === 0) return events
  return [
    {
      tone: 'neutral',
      text: leaderChangeCount === 1 ? '1 leader moved' : `${leaderChangeCount} leaders moved`,
    },
  ]
}
