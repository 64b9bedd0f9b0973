/** Finds the replication factors of topics. Metadata alone is not enough: it lists the old and the new replicas of a move. */
import type { KafkaClient } from '#broker/client'
import { formatNames } from '#broker/data'
import { KafkaError } from '#broker/protocol'
import type { TopicSummary } from '#contract/kafka/topics'
import { isRefusal, withAppErrors } from '../cluster/index.ts'
import type { TopicState } from './cluster-state.ts'

type ReplicaCounts = Pick<TopicState, 'replicationFactor' | 'minReplicationFactor'>

/** A partition that is being reassigned counts with the replicas that it will have. */
export async function readReplicaCounts(
  client: KafkaClient,
  topics: readonly TopicSummary[],
  signal: AbortSignal,
): Promise<{ counts: Map<string, ReplicaCounts>; warnings: string[] }> {
  const counts = new Map(
    topics.map(({ name, replicationFactor, minReplicationFactor = replicationFactor }) => [
      name,
      toCounts([replicationFactor, minReplicationFactor]),
    ]),
  )
  // A move lasts only while one of its replicas is out of sync.
  const names = topics.filter(({ underReplicatedCount }) => underReplicatedCount > 0).map(({ name }) => name)
  if (names.length === 0) return { counts, warnings: [] }
  return withAppErrors('Listing the reassignments', async () => {
    const moves = await client.admin.listReassignments({ signal }).catch((error: unknown) => {
      if (isRefusal(error) || (error instanceof KafkaError && error.errorName === 'UNSUPPORTED_VERSION'))
        return null
      throw error
    })
    if (moves === null)
      return {
        counts,
        warnings: [
          `The cluster refuses to list reassignments. If ${formatNames(names)} is being reassigned, its replication factor appears too high.`,
        ],
      }
    const finalCounts = new Map(
      moves.map(({ topic, partition, replicas, removingReplicas }) => [
        `${topic} ${partition}`,
        replicas.length - removingReplicas.length,
      ]),
    )
    const metadata = await client.metadata({ topics: names, fresh: true, signal })
    for (const name of names) {
      const sizes = (metadata.topics.get(name)?.partitions ?? []).map(
        ({ partition, replicas }) => finalCounts.get(`${name} ${partition}`) ?? replicas.length,
      )
      if (sizes.length > 0) counts.set(name, toCounts([...new Set(sizes)]))
    }
    return { counts, warnings: [] }
  })
}

function toCounts(sizes: readonly number[]): ReplicaCounts {
  const [least, most] = [Math.min(...sizes), Math.max(...sizes)]
  return { replicationFactor: most, ...(least < most && { minReplicationFactor: least }) }
}
