/**
 * Finds the permissions that a change lacks, from the operations that the brokers report (KIP-430). Creating topics and
 * changing configs are not listed, because the brokers check those with `validateOnly`.
 */
import { describeCluster } from '#broker/wire/generated/describe-cluster'
import { metadata } from '#broker/wire/generated/metadata'
import type { ClusterChange } from '#contract/changes'
import { addedBy } from '#contract/logic/reassignment'
import type { ChangeContext } from '../shared/cluster/change-handler.ts'
import { STATS_TIMEOUT_MS } from '../shared/cluster/read-offsets.ts'
import { ROLE_TOPIC } from '../shared/cluster/role-topic.ts'
import { formatNames } from '../shared/runtime/sentence.ts'

const BITS = { Write: 4, Delete: 6, Alter: 7, ClusterAction: 9, AlterConfigs: 11 }

/** Without a topic, it is a permission on the cluster. */
interface Permission {
  readonly operation: keyof typeof BITS
  readonly topic?: string
}

/** Returns a problem or null for each change. What a cluster does not report counts as allowed. */
export async function checkPermissions({
  changes,
  client,
  signal,
}: ChangeContext): Promise<(string | null)[]> {
  const needs = changes.map(listNeeds)
  if (needs.flat().length === 0) return needs.map(() => null)
  const topics = [...new Set(needs.flat().flatMap(({ topic }) => topic ?? []))].map((name) => ({ name }))
  const options = { broker: 'any', signal, timeoutMs: STATS_TIMEOUT_MS } as const
  const [cluster, listing] = await Promise.all([
    client.send(describeCluster, { includeClusterAuthorizedOperations: true }, options).catch(() => null),
    topics.length === 0
      ? null
      : client
          .send(
            metadata,
            { topics, allowAutoTopicCreation: false, includeTopicAuthorizedOperations: true },
            options,
          )
          .catch(() => null),
  ])
  const clusterBits = cluster?.clusterAuthorizedOperations ?? 0
  const topicBits = new Map(listing?.topics.map((each) => [each.name, each.topicAuthorizedOperations]))
  const isMissing = ({ operation, topic }: Permission) => {
    // All on the cluster allows deleting any topic. Kafka does not report that, but ClusterAction comes with it.
    if (operation === 'Delete' && clusterBits & (1 << BITS.ClusterAction)) return false
    const bits = topic === undefined ? clusterBits : (topicBits.get(topic) ?? 0)
    return bits > 0 && (bits & (1 << BITS[operation])) === 0
  }
  return needs.map((permissions) => {
    const names = permissions
      .filter(isMissing)
      .map(
        ({ operation, topic }) => `${operation} on the ${topic === undefined ? 'cluster' : `topic ${topic}`}`,
      )
    return names.length === 0
      ? null
      : `The connection is not authorized. It needs the permission ${formatNames(names)}.`
  })
}

function listNeeds(change: ClusterChange): Permission[] {
  switch (change.type) {
    case 'createAcl':
    case 'deleteAcl':
    case 'setPassword':
    case 'deleteUser':
      return [{ operation: 'Alter' }]
    case 'role':
      return [{ operation: 'Alter' }, { operation: 'Write', topic: ROLE_TOPIC }]
    case 'quota':
      return [{ operation: 'AlterConfigs' }]
    case 'addPartitions':
      return [{ operation: 'Alter', topic: change.topic }]
    case 'deleteTopic':
      return [{ operation: 'Delete', topic: change.topic }]
    case 'reassign': {
      // A run sets throttles for the replicas that it copies, and restores them when it ends or is cancelled.
      const throttles = change.moves
        .filter((move) => addedBy(move).length > 0)
        .flatMap(({ topic }): Permission[] => [
          { operation: 'AlterConfigs' },
          { operation: 'AlterConfigs', topic },
        ])
      return [{ operation: 'Alter' }, ...throttles]
    }
    default:
      return []
  }
}
