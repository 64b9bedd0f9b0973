/** Finds the permissions that a login lacks, from the operations that the brokers report (KIP-430). */
import { formatNames } from '#broker/data'
import { describeCluster } from '#broker/protocol/generated/describe-cluster'
import { metadata } from '#broker/protocol/generated/metadata'
import { OPERATION } from '#broker/security'
import type { Permission } from '#contract/kafka/access'
import { STATS_TIMEOUT_MS } from '../offsets/read-offsets.ts'
import type { ClusterView } from '../view/cluster-view.ts'

const BITS = {
  Read: OPERATION.READ,
  Write: OPERATION.WRITE,
  Delete: OPERATION.DELETE,
  Alter: OPERATION.ALTER,
  AlterConfigs: OPERATION.ALTER_CONFIGS,
}

export interface Need extends Permission {
  /** True if All on the cluster replaces the permission. Kafka does not report All, but ClusterAction comes with it. */
  readonly isImpliedByCluster?: boolean
}

/** Returns a problem or null for each list. What a cluster does not report counts as allowed. */
export async function findMissingPermissions(
  client: ClusterView,
  needLists: readonly (readonly Need[])[],
  signal: AbortSignal,
): Promise<(string | null)[]> {
  const bits = await readOperations(client, needLists.flat(), signal)
  const isMissing = (need: Need) => {
    if (need.isImpliedByCluster && (bits.get('cluster') ?? 0) & (1 << OPERATION.CLUSTER_ACTION)) return false
    const ownBits = bits.get(nameResource(need)) ?? 0
    return ownBits > 0 && (ownBits & (1 << BITS[need.operation])) === 0
  }
  return needLists.map((needs) => {
    const names = needs.filter(isMissing).map((need) => `${need.operation} on the ${nameResource(need)}`)
    return names.length === 0
      ? null
      : `The connection is not authorized. It needs the permission ${formatNames(names)}.`
  })
}

function nameResource({ topic, group }: Pick<Need, 'topic' | 'group'>): string {
  if (topic !== undefined) return `topic ${topic}`
  return group === undefined ? 'cluster' : `group ${group}`
}

/** Returns the bit field of each resource. A failed request reports none, and the change itself then tells why. */
async function readOperations(client: ClusterView, needs: readonly Need[], signal: AbortSignal) {
  const topics = [...new Set(needs.flatMap(({ topic }) => topic ?? []))].map((name) => ({ name }))
  const groupIds = [...new Set(needs.flatMap(({ group }) => group ?? []))]
  const needsCluster = needs.some((need) => need.isImpliedByCluster || nameResource(need) === 'cluster')
  const limits = { signal, timeoutMs: STATS_TIMEOUT_MS }
  const options = { broker: 'any', ...limits } as const
  const topicRequest = { topics, allowAutoTopicCreation: false, includeTopicAuthorizedOperations: true }
  const [cluster, listing, groups] = await Promise.all([
    // The change itself reports a failure.
    needsCluster
      ? client.send(describeCluster, { includeClusterAuthorizedOperations: true }, options).catch(() => null)
      : null,
    topics.length === 0 ? null : client.send(metadata, topicRequest, options).catch(() => null),
    groupIds.length === 0 ? [] : client.admin.describeGroups(groupIds, limits).catch(() => []),
  ])
  return new Map<string, number | undefined>([
    ['cluster', cluster?.clusterAuthorizedOperations],
    ...(listing?.topics ?? []).map((each) => [`topic ${each.name}`, each.topicAuthorizedOperations] as const),
    ...groups.map((each) => [`group ${each.groupId}`, each.authorizedOperations] as const),
  ])
}
