import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import type { GroupDetail } from '#contract/groups'
import { nowMs } from '../lib/now.ts'
import { getLeaderId } from './fake-brokers.ts'
import type { FakeCluster, FakeGroup } from './fake-cluster.ts'
import type { FakeContext } from './fake-context.ts'

export function fakeGroups({ cluster, simulateRequest, notifier }: FakeContext): AppClient['groups'] {
  return {
    list: async (_, options) => {
      await simulateRequest(options?.signal)
      return {
        groups: cluster.groups.map(({ groupId, state, kind }) => ({
          groupId,
          state,
          kind,
          protocolType: kind === 'share' ? 'share' : 'consumer',
        })),
        unreachable: cluster.nodes.filter(({ state }) => state !== 'running').map(({ id }) => id),
      }
    },
    summaries: async ({ groupIds }, options) => {
      await simulateRequest(options?.signal)
      return groupIds.map((groupId) => {
        const group = requireGroup(cluster, groupId)
        const lags = group.topics.map((topic) => getTopicLag(cluster, group, topic) ?? 0)
        const isLagPartial = group.topics.some((topic) => hasLeaderlessPartition(cluster, topic))
        return {
          groupId,
          memberCount: group.memberCount,
          topics: [...group.topics],
          lagRecords: lags.length === 0 ? null : lags.reduce((sum, lag) => sum + lag, 0),
          isLagPartial,
          coordinatorId: (groupId.length % 3) + 1,
          error: null,
        }
      })
    },
    get: async ({ groupId }, options) => {
      await simulateRequest(options?.signal)
      return createGroupDetail(cluster, requireGroup(cluster, groupId))
    },
    watch: async function* ({ groupId, intervalMs }, options) {
      await simulateRequest(options?.signal)
      yield* notifier.watch(
        () => createGroupDetail(cluster, requireGroup(cluster, groupId)),
        intervalMs,
        options?.signal,
      )
    },
    delete: async ({ groupId }) => {
      await simulateRequest()
      const index = cluster.groups.findIndex((group) => group.groupId === groupId)
      if ((cluster.groups[index]?.memberCount ?? 0) > 0) {
        throw new AppError('broker-error', `${groupId} has members. Stop its consumers first.`, {
          detail: { kafkaError: 'NON_EMPTY_GROUP' },
        })
      }
      cluster.groups.splice(index, 1)
      return {}
    },
  }
}

/** Returns the total lag of a group on a topic, or null if the topic does not exist. */
export function getTopicLag(cluster: FakeCluster, group: FakeGroup, topicName: string): number | null {
  const topic = cluster.topics.get(topicName)
  if (topic === undefined) return null
  return topic.partitions.reduce((sum, partition) => sum + partitionLag(group, partition), 0)
}

/** Returns true if any partition of the topic has no leader. */
export function hasLeaderlessPartition(cluster: FakeCluster, topicName: string): boolean {
  return (cluster.topics.get(topicName)?.partitions ?? []).some(
    (partition) => getLeaderId(cluster, partition) === -1,
  )
}

function partitionLag(
  group: FakeGroup,
  {
    startOffset,
    endOffset,
    partition,
  }: { readonly startOffset: number; readonly endOffset: number; readonly partition: number },
): number {
  return Math.round((endOffset - startOffset) * group.lagRatio * (0.6 + ((partition * 7) % 5) * 0.2))
}

/** The group epoch that all fake consumer-protocol groups and share groups report. */
const GROUP_EPOCH = 7

export function requireGroup(cluster: FakeCluster, groupId: string): FakeGroup {
  const group = cluster.groups.find((candidate) => candidate.groupId === groupId)
  if (group === undefined)
    throw new AppError('not-found', `Group ${groupId} does not exist. It may have expired or been deleted.`)
  return group
}

export function createGroupDetail(cluster: FakeCluster, group: FakeGroup): GroupDetail {
  const isShareGroup = group.kind === 'share'
  const hasGroupEpoch = group.kind === 'consumer' || isShareGroup
  const members = Array.from({ length: group.memberCount }, (_, index) => {
    const assignments = group.topics.map((topic) => ({
      topic,
      partitions: (cluster.topics.get(topic)?.partitions ?? [])
        .filter(({ partition }) => isShareGroup || partition % group.memberCount === index)
        .map(({ partition }) => partition),
    }))
    return {
      memberId: `${group.groupId}-${index + 1}-3f6c1c1e-8d0b-4c1f-9a11-0c6d2f1b7e${index}0`,
      instanceId: null,
      clientId: `${group.groupId}-${index + 1}`,
      host: `10.20.1.${31 + index}`,
      assignments,
      modern: hasGroupEpoch
        ? {
            memberEpoch: GROUP_EPOCH,
            target: assignments,
            isClassic: false,
            subscribedTopics: group.topics.slice(),
            subscribedRegex: null,
          }
        : null,
    }
  })
  const partitions = group.topics.flatMap((topic) =>
    (cluster.topics.get(topic)?.partitions ?? []).map((partition) => {
      const lag = partitionLag(group, partition)
      return {
        topic,
        partition: partition.partition,
        committedOffset: partition.endOffset - (isShareGroup ? Math.round(lag * 1.2) : lag),
        startOffset: partition.startOffset,
        endOffset: partition.endOffset,
        lagRecords: lag,
        metadata: '',
        memberIds: members
          .filter((_, index) => isShareGroup || index === partition.partition % members.length)
          .map(({ memberId }) => memberId),
        error: null,
      }
    }),
  )
  return {
    groupId: group.groupId,
    state: group.state,
    kind: group.kind,
    protocolType: isShareGroup ? 'share' : 'consumer',
    protocolName: isShareGroup ? 'simple' : hasGroupEpoch ? 'uniform' : 'range',
    coordinatorId: (group.groupId.length % 3) + 1,
    epochs: hasGroupEpoch ? { groupEpoch: GROUP_EPOCH, assignmentEpoch: GROUP_EPOCH } : null,
    members,
    partitions,
    lagRecords:
      partitions.length === 0 ? null : partitions.reduce((sum, { lagRecords }) => sum + lagRecords, 0),
    sampledAtMs: nowMs(),
  }
}
