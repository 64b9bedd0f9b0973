/** The `groups` service: lists groups, reads the statistics of selected groups, and describes or deletes one group. */

import { type Clock, delay } from '#broker/base'
import type { TopicPartition } from '#broker/client'
import { asSentence } from '#broker/data'
import type { AppServices } from '#contract'
import { type Caveat, explainCaveats, incomplete, toFailureCaveat } from '#contract/caveat'
import { unknownFigure, withDoubt } from '#contract/figure'
import type { GroupSummary } from '#contract/kafka/groups'
import { computeGroupDetailMs } from '#logic/connections/refresh-pace'
import { UNKNOWN_LAG_REASON } from '#logic/health/lag'
import {
  type ClusterAccess,
  type ClusterView,
  COORDINATOR_TIMEOUT_MS,
  describeLoggedGroups,
  describeSilentCoordinators,
  explainLoggedLag,
  findSubscribedTopics,
  findWorstTopic,
  formatItemError,
  isLogged,
  isOfflineCoordinator,
  listGroupsOfAllCoordinators,
  namePartitions,
  readGroupsWithOffsets,
  readLags,
  readLoggedGroups,
  toAppError,
  withAppErrors,
  withLoggedGroups,
} from '../../engines/cluster/index.ts'
import { deleteGroup } from './delete-group.ts'
import { readGroup, toGroupKind } from './group-detail.ts'
import { createGroupMembers } from './group-members.ts'

export function createGroupsService(access: ClusterAccess, clock: Clock): AppServices['groups'] {
  return {
    ...createGroupMembers(access, clock),
    list: ({ connectionId }, { signal }) =>
      withAppErrors('Listing groups', async () => {
        const client = access.client(connectionId)
        // The log of a coordinator that is known to be silent is read meanwhile. The second call shares that read.
        const [{ groups, failedBrokers }] = await Promise.all([
          listGroupsOfAllCoordinators(client, { signal }),
          readLoggedGroups(client, { clock, signal }),
        ])
        const failedIds = failedBrokers.map(({ brokerId }) => brokerId)
        const fromLog = failedIds.length === 0 ? null : await readLoggedGroups(client, { clock, signal })
        const listedIds = new Set(groups.map(({ groupId }) => groupId))
        const logged = [...(fromLog?.groups.values() ?? [])].filter(
          ({ group }) => failedIds.includes(group.coordinatorId) && !listedIds.has(group.groupId),
        )
        const firstFailure = failedBrokers.find(({ error }) => !isOfflineCoordinator(error))
        if (groups.length + logged.length === 0 && firstFailure !== undefined) throw firstFailure.error
        const isCovered = (brokerId: number) =>
          fromLog?.coveredIds.includes(brokerId) &&
          logged.some(({ group }) => group.coordinatorId === brokerId)
        return {
          groups: [
            ...groups.map(({ groupId, state, protocolType, groupType }) => ({
              groupId,
              state: state === '' ? 'Unknown' : state,
              protocolType,
              kind: toGroupKind(groupType),
            })),
            ...logged.map(({ group: { groupId, state, protocolType } }) => ({
              groupId,
              state,
              protocolType,
              kind: 'unknown' as const,
            })),
          ].sort((a, b) => (a.groupId < b.groupId ? -1 : 1)),
          caveats: [
            ...describeLoggedGroups(logged),
            ...describeSilentCoordinators(failedIds.filter((brokerId) => !isCovered(brokerId))),
            ...(await client.findHidden(['groups'], signal)),
          ],
        }
      }),
    summaries: ({ connectionId, groupIds, namesPartitions = false }, { signal }) =>
      withAppErrors('Reading group statistics', () =>
        readSummaries(access.client(connectionId), groupIds, { clock, signal, namesPartitions }),
      ),
    get: ({ connectionId, groupId, acceptsLog = false }, { signal }) =>
      withAppErrors(`Reading group ${groupId}`, () =>
        readGroup(access.client(connectionId), groupId, { clock, signal, acceptsLog }),
      ),
    async *watch({ connectionId, groupId, intervalMs }, { signal }) {
      try {
        while (!signal.aborted) {
          const client = access.client(connectionId)
          const group = await readGroup(client, groupId, { clock, signal, acceptsLog: true })
          yield group
          await delay(
            clock,
            Math.max(intervalMs, client.link === null ? 0 : computeGroupDetailMs(group)),
            signal,
          )
        }
      } catch (error) {
        if (!signal.aborted) throw toAppError(error, `Reading group ${groupId}`)
      }
    },
    delete: (input, { signal }) =>
      withAppErrors(`Deleting group ${input.groupId}`, () => deleteGroup(access, input, { clock, signal })),
  }
}

/**
 * Returns one summary per group id, in the requested order. If a group cannot be read, its summary contains the error.
 */
async function readSummaries(
  client: ClusterView,
  groupIds: readonly string[],
  {
    clock,
    signal,
    namesPartitions,
  }: { readonly clock: Clock; readonly signal: AbortSignal; readonly namesPartitions: boolean },
): Promise<GroupSummary[]> {
  if (groupIds.length === 0) return []
  const answers = await readGroupsWithOffsets(client, groupIds, { signal, timeoutMs: COORDINATOR_TIMEOUT_MS })
  const groupsWithOffsets = await withLoggedGroups(client, answers, { clock, signal })
  const [caveats, results] = await Promise.all([
    client.findHidden(['topics'], signal),
    readLags(client, groupsWithOffsets, { nowMs: () => clock.nowMs(), signal }),
  ])
  return results.map((entry): GroupSummary => {
    const { group, error, lag, partitions } = entry
    const assignments = group.members.flatMap(({ assignment }) => assignment)
    const subscribedTopics = findSubscribedTopics(group)
    const fields = { subject: 'partitions', groupId: group.groupId } as const
    const failures =
      error !== null
        ? [toFailureCaveat(error, `Group ${group.groupId}: ${formatItemError(error)}`, fields)]
        : describeUnknownLags(
            partitions.filter(({ lagRecords }) => lagRecords === null),
            namesPartitions,
          )

    return {
      groupId: group.groupId,
      memberCount: group.error === null && !isLogged(entry) ? group.members.length : null,
      topics: [...new Set([...partitions, ...assignments].map(({ topic }) => topic))].sort(),
      ...findWorstTopic(partitions.filter(({ topic }) => subscribedTopics?.has(topic) !== false)),
      lag:
        error === null
          ? withDoubt(lag, 'atLeast', explainLoggedLag(entry) ?? explainCaveats(caveats, 'topics'))
          : unknownFigure(asSentence(error.message), clock.nowMs()),
      caveats: [...caveats, ...describeLoggedGroups([entry]), ...failures],
      coordinatorId: group.coordinatorId < 0 ? null : group.coordinatorId,
      error: formatItemError(error),
    }
  })
}

function describeUnknownLags(rows: readonly TopicPartition[], namesPartitions: boolean): Caveat[] {
  if (!namesPartitions)
    return rows.length === 0 ? [] : [incomplete('unreadable', UNKNOWN_LAG_REASON, { subject: 'partitions' })]
  return [...Map.groupBy(rows, ({ topic }) => topic)].map(([topic, group]) => {
    const partitions = group.map(({ partition }) => partition).sort((a, b) => a - b)
    const message = `The lag in ${namePartitions(partitions)} of ${topic} could not be read.`
    return incomplete('unreadable', message, { subject: 'partitions', topic, partitions })
  })
}
