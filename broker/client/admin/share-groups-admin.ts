/**
 * Describes share groups (KIP-932), and reads, changes and deletes their offsets. Members of a share group do not
 * commit offsets. They send acknowledgements to the partition leaders instead.
 */

import { partitionKey } from '../../base/index.ts'
import { alterShareGroupOffsets as alterShareGroupOffsetsApi } from '../../protocol/generated/alter-share-group-offsets.ts'
import { deleteShareGroupOffsets as deleteShareGroupOffsetsApi } from '../../protocol/generated/delete-share-group-offsets.ts'
import { describeShareGroupOffsets } from '../../protocol/generated/describe-share-group-offsets.ts'
import {
  type ShareGroupDescribeResponseDescribedGroup,
  shareGroupDescribe,
} from '../../protocol/generated/share-group-describe.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import type { TopicPartition } from '../client-types.ts'
import { errorFromCode, throwIfError } from '../failures.ts'
import { toAuthorizedOperations } from '../metadata-cache.ts'
import { coordinatorHandlers, groupByTopic, sendItems } from '../send-items.ts'
import type {
  GroupDescription,
  NamedOutcome,
  PartitionOutcome,
  ShareGroupOffsets,
  ShareOffset,
} from './admin.ts'

const SHARE_PROTOCOL = 'share'

/**
 * Describes share groups on one coordinator. Skips ids that do not belong to a share group. Rejects with
 * UNSUPPORTED_VERSION before Kafka 4.1.
 */
export async function describeShareGroups(
  core: ClientCore,
  groupIds: readonly string[],
  requestOptions: { readonly broker: number; readonly scope: CallScope },
): Promise<ReadonlyMap<string, GroupDescription | KafkaError>> {
  const { groups } = await core.request(
    shareGroupDescribe,
    () => ({ groupIds, includeAuthorizedOperations: core.includesAuthorizedOperations }),
    requestOptions,
  )
  const outcomeById = new Map<string, GroupDescription | KafkaError>()
  for (const group of groups) {
    const error = errorFromCode(group.errorCode, group.errorMessage, 'Describe')
    // If the share group feature is disabled, treat the group as not found.
    if (error?.errorName === 'GROUP_ID_NOT_FOUND' || error?.errorName === 'UNSUPPORTED_VERSION') continue
    outcomeById.set(group.groupId, error ?? toShareGroupDescription(group, requestOptions.broker))
  }
  return outcomeById
}

/** Returns the offsets of each share group, in the requested order. */
export async function listShareGroupOffsets(
  core: ClientCore,
  groupIds: readonly string[],
  scope: CallScope,
): Promise<ShareGroupOffsets[]> {
  const handlers = coordinatorHandlers<ShareOffset[]>(core, scope, async (broker, items) => {
    const response = await core.request(
      describeShareGroupOffsets,
      () => ({ groups: items.map((groupId) => ({ groupId, topics: null })) }),
      { broker, scope },
    )
    return new Map(
      response.groups.map(({ groupId, errorCode, errorMessage, topics }) => [
        groupId,
        errorFromCode(errorCode, errorMessage, 'Describe') ?? toShareOffsets(topics),
      ]),
    )
  })
  const outcomes = await sendItems(core, scope, { items: groupIds, handlers })
  return [...outcomes].map(([groupId, outcome]) =>
    outcome instanceof KafkaError
      ? { groupId, error: outcome, partitions: [] }
      : { groupId, error: null, partitions: outcome },
  )
}

/**
 * Sets the start offsets of a share group, and returns one result per partition. Rejects if the whole request fails,
 * for example because the group is not empty.
 */
export function alterShareGroupOffsets(
  core: ClientCore,
  change: {
    readonly groupId: string
    readonly offsets: readonly (TopicPartition & { readonly offset: number })[]
  },
  scope: CallScope,
): Promise<PartitionOutcome[]> {
  const { groupId, offsets } = change
  return core.coordinators.withCoordinator(groupId, scope, async (broker) => {
    const { errorCode, errorMessage, responses } = await core.request(
      alterShareGroupOffsetsApi,
      () => ({
        groupId,
        topics: groupByTopic(offsets).map(([topicName, items]) => ({
          topicName,
          partitions: items.map(({ partition, offset }) => ({
            partitionIndex: partition,
            startOffset: offset,
          })),
        })),
      }),
      { broker, scope },
    )
    throwIfError(errorCode, errorMessage, 'Read')
    const errorByPartition = new Map(
      responses.flatMap(({ topicName, partitions }) =>
        partitions.map((partitionResult) => [
          partitionKey({ topic: topicName, partition: partitionResult.partitionIndex }),
          errorFromCode(partitionResult.errorCode, partitionResult.errorMessage, 'Read'),
        ]),
      ),
    )
    return offsets.map(({ topic, partition }) => ({
      topic,
      partition,
      error: errorByPartition.get(partitionKey({ topic, partition })) ?? null,
    }))
  })
}

/**
 * Deletes a share group's offsets for the given topics, and returns one result per topic. Rejects if the whole request
 * fails.
 */
export function deleteShareGroupOffsets(
  core: ClientCore,
  change: { readonly groupId: string; readonly topics: readonly string[] },
  scope: CallScope,
): Promise<NamedOutcome[]> {
  const { groupId, topics } = change
  return core.coordinators.withCoordinator(groupId, scope, async (broker) => {
    const { errorCode, errorMessage, responses } = await core.request(
      deleteShareGroupOffsetsApi,
      () => ({ groupId, topics: topics.map((topicName) => ({ topicName })) }),
      { broker, scope },
    )
    throwIfError(errorCode, errorMessage, 'Delete')
    return responses.map((topicResult) => ({
      name: topicResult.topicName,
      error: errorFromCode(topicResult.errorCode, topicResult.errorMessage, 'Read'),
    }))
  })
}

interface TopicShareOffsets {
  readonly topicName: string
  readonly partitions: readonly {
    readonly partitionIndex: number
    readonly startOffset: number
    readonly leaderEpoch: number
    readonly lag: number
    readonly errorCode: number
    readonly errorMessage: string | null
  }[]
}

function toShareOffsets(topics: readonly TopicShareOffsets[]): ShareOffset[] {
  return topics.flatMap(({ topicName, partitions }) =>
    partitions.map((partitionResult) => ({
      topic: topicName,
      partition: partitionResult.partitionIndex,
      startOffset: partitionResult.startOffset < 0 ? null : partitionResult.startOffset,
      leaderEpoch: partitionResult.leaderEpoch,
      lagRecords: partitionResult.lag < 0 ? null : partitionResult.lag,
      error: errorFromCode(partitionResult.errorCode, partitionResult.errorMessage, 'Describe'),
    })),
  )
}

function toShareGroupDescription(
  group: ShareGroupDescribeResponseDescribedGroup,
  coordinatorId: number,
): GroupDescription {
  const { groupEpoch, assignmentEpoch } = group
  return {
    groupId: group.groupId,
    error: null,
    kind: 'share',
    ...toAuthorizedOperations(group.authorizedOperations),
    state: group.groupState,
    protocolType: SHARE_PROTOCOL,
    protocolName: group.assignorName,
    coordinatorId,
    epochs: { groupEpoch, assignmentEpoch },
    members: group.members.map((member) => {
      const assignment = member.assignment.topicPartitions.map(({ topicName, partitions }) => ({
        topic: topicName,
        partitions,
      }))
      return {
        memberId: member.memberId,
        instanceId: null,
        clientId: member.clientId,
        clientHost: member.clientHost,
        assignment,
        modern: {
          memberEpoch: member.memberEpoch,
          targetAssignment: assignment, // share groups have no reconciliation, so the target is the current assignment
          isClassic: false,
          subscribedTopics: member.subscribedTopicNames,
          subscribedRegex: null,
        },
      }
    }),
  }
}
