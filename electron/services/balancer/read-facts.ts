/** Reads what the planner and the check of a stop need to know about a cluster. */
import type { KafkaClient } from '#broker/client'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import { BEING_REASSIGNED, type BrokerFacts, type ClusterFacts, nameOf } from './planner/placement.ts'

/** @throws AppError if a running broker does not report its sizes, because the plan would then be wrong. */
export async function readFacts({ admin }: KafkaClient, signal: AbortSignal): Promise<ClusterFacts> {
  const { brokers, topics } = await admin.describePlacement({ broker: 'any', signal })
  const upIds = brokers.filter(({ isFenced }) => !isFenced).map(({ brokerId }) => brokerId)
  const [logDirs, reassignments] = await Promise.all([
    admin.describeLogDirs(upIds, { signal }),
    admin.listReassignments({ signal }),
  ])
  const sizes = new Map<string, number>()
  const disks = new Map<number, BrokerFacts['disk']>()
  for (const { brokerId, error, replicas, totalBytes, usableBytes } of logDirs) {
    if (error !== null)
      throw new AppError(
        'broker-error',
        `Broker ${brokerId} does not report the sizes of its replicas: ${error.message}`,
      )
    if (totalBytes > 0) disks.set(brokerId, { totalBytes, usedBytes: totalBytes - usableBytes })
    for (const replica of replicas)
      sizes.set(nameOf(replica), Math.max(replica.sizeBytes, sizes.get(nameOf(replica)) ?? 0))
  }
  const moving = new Set(reassignments.map(nameOf))
  const partitions = [...topics.values()].flatMap(({ name: topic, topicId, partitions: items }) =>
    items.map(({ partition, replicas, inSyncReplicas, leaderId }) => {
      const name = nameOf({ topic, partition })
      const obstacle = moving.has(name)
        ? BEING_REASSIGNED
        : leaderId < 0
          ? 'has no leader to copy from'
          : null
      return {
        topic,
        topicId,
        partition,
        replicas,
        inSyncReplicas,
        sizeBytes: sizes.get(name) ?? 0,
        isSizePartial: leaderId < 0,
        obstacle,
      }
    }),
  )
  return {
    brokers: brokers.map(({ brokerId: id, rack, isFenced }) => ({
      id,
      rack,
      isUp: !isFenced,
      disk: disks.get(id) ?? null,
    })),
    partitions,
  }
}

/** Returns `min.insync.replicas` by topic. Leaves out the topics that have no such config. */
export async function readMinInSyncCounts(
  { admin }: KafkaClient,
  topics: Iterable<string>,
  signal: AbortSignal,
): Promise<Map<string, number>> {
  const queries = [...topics].map((name) => ({
    type: 'topic' as const,
    name,
    keys: ['min.insync.replicas'],
    omitsDetails: true,
  }))
  const counts = new Map<string, number>()
  for (const { name, error, configs } of await admin.describeConfigs(queries, { signal })) {
    if (error !== null && error.errorName !== 'UNKNOWN_TOPIC_OR_PARTITION') throw error
    if (configs[0] !== undefined) counts.set(name, Number(configs[0].value))
  }
  return counts
}

export async function checkStop(
  client: KafkaClient,
  brokerId: number,
  signal: AbortSignal,
): ReturnType<AppServices['balancer']['checkStop']> {
  const { brokers } = await client.admin.describePlacement({ broker: 'any', signal })
  if (brokers.every((broker) => broker.brokerId !== brokerId || broker.isFenced))
    throw new AppError('not-found', `No running broker has the id ${brokerId}.`)
  // Another broker can be cut off from the controller, and still count itself as in sync.
  const { topics } = await client.admin.describePlacement({ broker: brokerId, signal })
  const held = [...topics.values()].flatMap(({ name: topic, partitions }) =>
    partitions
      .filter(({ inSyncReplicas }) => inSyncReplicas.includes(brokerId))
      .map(({ partition, replicas, inSyncReplicas }) => ({
        topic,
        partition,
        replicas,
        inSyncReplicas: [...inSyncReplicas],
      })),
  )
  const minCounts = await readMinInSyncCounts(client, new Set(held.map(({ topic }) => topic)), signal)
  return held
    .map(({ replicas, ...item }) => ({
      ...item,
      isOffline: item.inSyncReplicas.length === 1,
      // Redpanda has no such config, because each of its partitions needs a majority of its replicas.
      minInSyncCount: minCounts.get(item.topic) ?? Math.floor(replicas.length / 2) + 1,
    }))
    .filter(({ inSyncReplicas, minInSyncCount }) => inSyncReplicas.length - 1 < minInSyncCount)
    .sort(
      (first, second) =>
        Number(second.isOffline) - Number(first.isOffline) || first.topic.localeCompare(second.topic),
    )
}
