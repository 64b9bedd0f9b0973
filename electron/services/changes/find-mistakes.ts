/** Finds changes that Kafka accepts, but that cannot mean what was typed. They are refused, except as an undo. */
import { KafkaError } from '#broker/protocol'
import type { ClusterChange } from '#contract/kafka/changes'
import { listAclMistakes } from '#logic/access/acl-mistakes'
import type { ChangeContext } from '../../engines/change/index.ts'
import { findConnectorMistake } from './connector-mistakes.ts'

const MIN_IN_SYNC = 'min.insync.replicas'

/** Returns the mistake of each change, or null. */
export async function findMistakes(context: ChangeContext): Promise<(string | null)[]> {
  const { client, signal, changes } = context
  const strictTopics = changes.flatMap((change) =>
    'topic' in change && readMinInSync(change) > 1 ? change.topic : [],
  )
  const metadata =
    strictTopics.length === 0
      ? null
      : await client.metadata({ topics: strictTopics, signal }).catch((error: unknown) => {
          if (error instanceof KafkaError) return null // the description of the change reports the failure
          throw error
        })
  const connectorMistakes = await Promise.all(
    changes.map(async (change) =>
      change.type === 'saveConnector' && change.leftAs === undefined
        ? findConnectorMistake(change, context)
        : null,
    ),
  )
  return changes.map((change, index) => {
    if (change.leftAs !== undefined) return null
    if (change.type === 'saveConnector') return connectorMistakes[index] ?? null
    if (change.type === 'createAcl') return listAclMistakes(change.acl).join(' ') || null
    if (change.type === 'quota' && change.value !== null && /^user:/i.test(change.entity.user ?? ''))
      return `A quota names a user without “User:”, so this quota applies to no user. Write ${change.entity.user?.slice('User:'.length)}.`
    if (metadata === null) return null
    // The default replication factor is at most the number of brokers.
    if (change.type === 'createTopic')
      return checkMinInSync(change, change.replicationFactor ?? metadata.brokers.length)
    if (change.type !== 'topicConfig') return null
    if (
      changes.some(
        (other) => other.type === 'reassign' && other.moves.some(({ topic }) => topic === change.topic),
      )
    )
      return null
    // Event Hubs lists no replicas.
    const counts = metadata.topics
      .get(change.topic)
      ?.partitions.map(({ replicas }) => replicas.length || Infinity)
    return checkMinInSync(change, Math.min(...new Set(counts)))
  })
}

function readMinInSync(change: ClusterChange): number {
  if (change.type === 'createTopic') return Number(change.configs[MIN_IN_SYNC])
  return change.type === 'topicConfig' && change.config === MIN_IN_SYNC ? Number(change.value) : 0
}

function checkMinInSync(
  change: ClusterChange & { readonly topic: string },
  replicaCount: number,
): string | null {
  const minCount = readMinInSync(change)
  if (!(minCount > replicaCount)) return null
  return `${MIN_IN_SYNC} of ${change.topic} would be ${minCount}, but its replication factor is at most ${replicaCount}. Older brokers then refuse every write with acks=all, and newer brokers keep fewer copies than you ask for. Lower the value, or add replicas.`
}
