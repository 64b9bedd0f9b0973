/** The `access` service: the rights of a connection's login, from what the brokers report (KIP-430). */

import type { Clock } from '#broker/base'
import type { KafkaError } from '#broker/protocol'
import type { AppServices } from '#contract'
import { incomplete } from '#contract/caveat'
import type { AccessReport } from '#contract/kafka/access'
import { AclOperation } from '#contract/kafka/acls'
import {
  type ClusterAccess,
  type ClusterAddress,
  type ClusterView,
  describeSilentCoordinators,
  findMissingPermissions,
  isRefusal,
  toOperations,
  withAppErrors,
} from '../../engines/cluster/index.ts'
import { groupByPrefix } from './group-by-prefix.ts'
import { listLimits } from './list-limits.ts'

const MAX_GROUPS = 5_000

interface AccessDependencies {
  readonly access: ClusterAccess
  readonly clock: Clock
  /** Returns the names under which the brokers may know a login. */
  readonly findPrincipalNames: (login: ClusterAddress['access']) => Promise<readonly string[]>
}

export function createAccessService({
  access,
  clock,
  findPrincipalNames,
}: AccessDependencies): AppServices['access'] {
  return {
    hidden: async ({ connectionId, subjects }, { signal }) => {
      const client = access.client(connectionId)
      const caveats = await client.findHidden(
        subjects.filter((subject) => subject !== 'sizes'),
        signal,
      )
      if (!subjects.includes('sizes')) return { caveats }
      // The pages that need the sizes report a cluster that does not answer.
      const operations = await client.rights.readClusterOperations(signal).catch(() => null)
      const message = 'Showing sizes requires the Describe permission on the cluster.'
      if (operations?.includes('DESCRIBE') === false)
        caveats.push(incomplete('hidden', message, { subject: 'sizes' }))
      return { caveats }
    },
    check: async ({ connectionId, permissions }, { signal }) => {
      const [problem = null] = await findMissingPermissions(
        access.client(connectionId),
        [permissions],
        signal,
      )
      return { problem }
    },
    report: ({ connectionId }, { signal }) =>
      withAppErrors('Checking your access', async () => {
        const [rights, [name]] = await Promise.all([
          readRights(access.client(connectionId), signal),
          findPrincipalNames(access.address(connectionId).access),
        ])
        return {
          ...rights,
          principal: name === undefined ? null : `User:${name}`,
          checkedAtMs: Math.round(clock.nowMs()),
        }
      }),
    refresh: async ({ connectionId }) => {
      access.peek(connectionId)?.forget()
      return {}
    },
  }
}

async function readRights(
  client: ClusterView,
  signal: AbortSignal,
): Promise<Omit<AccessReport, 'principal' | 'checkedAtMs'>> {
  const [metadata, listing, clusterOperations, caveats, hasAuthorizer] = await Promise.all([
    client.metadata({ fresh: true, signal }),
    client.admin.listGroups({ signal }),
    client.rights.readClusterOperations(signal),
    client.findHidden(['topics', 'groups'], signal),
    client.rights.hasAuthorizer(signal),
  ])
  const groupIds = listing.groups.map(({ groupId }) => groupId)
  const [descriptions, brokerConfigs] = await Promise.all([
    client.admin.describeGroups(groupIds.slice(0, MAX_GROUPS), { signal }),
    // Without Describe on the cluster, Kafka reports none of the login's rights on it.
    client.admin.describeConfigs(
      metadata.brokers.slice(0, 1).map(({ brokerId }) => ({
        type: 'broker',
        name: String(brokerId),
        keys: ['broker.id'],
        omitsDetails: true,
      })),
      { signal },
    ),
  ])
  const operationsOf = (item: { authorizedOperations?: number; error: KafkaError | null } | undefined) => {
    if (client.link === null) return AclOperation.options // Loupe is the super user of a local cluster
    if (item?.error?.errorName === 'GROUP_AUTHORIZATION_FAILED') return []
    return item?.authorizedOperations === undefined ? null : toOperations(item.authorizedOperations)
  }
  const allTopics = [...metadata.topics.values()]
  const facts = {
    clusterOperations: clusterOperations && [...clusterOperations],
    topics: groupByPrefix(
      allTopics
        .filter(({ isInternal }) => !isInternal)
        .map((topic) => ({ name: topic.name, operations: operationsOf(topic) })),
    ),
    groups: groupByPrefix(
      groupIds.map((name, index) => ({ name, operations: operationsOf(descriptions[index]) })),
    ),
    caveats,
  }
  return {
    ...facts,
    caveats: [
      ...caveats,
      ...describeSilentCoordinators(listing.failedBrokers.map(({ brokerId }) => brokerId)),
    ],
    allowsEverything: hasAuthorizer === false,
    brokerCount: metadata.brokers.length,
    partitionCount: allTopics.reduce((sum, { partitions }) => sum + partitions.length, 0),
    limits: listLimits({ ...facts, areBrokerConfigsRefused: isRefusal(brokerConfigs[0]?.error) }),
  }
}
