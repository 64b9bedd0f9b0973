/** Reads, changes and deletes the committed offsets of groups. */

import { partitionKey } from '../../base/index.ts'
import { offsetDelete } from '../../protocol/generated/offset-delete.ts'
import { offsetFetch } from '../../protocol/generated/offset-fetch.ts'
import { type Int64, KafkaError } from '../../protocol/index.ts'
import { findKafkaLack } from '../abilities.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import type { TopicPartition } from '../client-types.ts'
import { commitOffsets } from '../consumer/commit-offsets.ts'
import { errorFromCode, throwIfError } from '../failures.ts'
import { coordinatorHandlers, groupByTopic, indexByPartition, sendItems } from '../send-items.ts'
import type { CommittedOffset, GroupOffsets, OffsetToCommit, PartitionOutcome } from './admin.ts'

/** First OffsetFetch version that accepts several groups in one request (KIP-709). */
const FIRST_VERSION_FOR_SEVERAL_GROUPS = 8
/**
 * Last OffsetFetch version that identifies topics by name. Later versions need topic ids, which are unknown for deleted
 * topics.
 */
const LAST_VERSION_BY_NAME = 9

interface TopicOffsets {
  readonly name: string
  readonly partitions: readonly {
    readonly partitionIndex: number
    readonly committedOffset: Int64
    readonly committedLeaderEpoch: number
    readonly metadata: string | null
    readonly errorCode: number
  }[]
}

/** Returns all committed offsets of each group, in the requested order. */
export async function listGroupOffsets(
  core: ClientCore,
  { groupIds, requireStable }: { readonly groupIds: readonly string[]; readonly requireStable: boolean },
  scope: CallScope,
): Promise<GroupOffsets[]> {
  const handlers = coordinatorHandlers<CommittedOffset[]>(core, scope, async (broker, items) => {
    const outcomes = new Map<string, CommittedOffset[] | KafkaError>()
    let remainingGroupIds = items
    while (remainingGroupIds.length > 0) {
      let requestedGroupIds = remainingGroupIds
      const response = await core.request(
        offsetFetch,
        (version) => {
          const lack = requireStable ? findKafkaLack('stableOffsets', version) : null
          if (lack !== null) throw new KafkaError('UNSUPPORTED_VERSION', lack)
          if (version < FIRST_VERSION_FOR_SEVERAL_GROUPS) requestedGroupIds = remainingGroupIds.slice(0, 1)
          return version < FIRST_VERSION_FOR_SEVERAL_GROUPS
            ? { groupId: requestedGroupIds[0] ?? '', topics: null, requireStable }
            : { groups: requestedGroupIds.map((groupId) => ({ groupId, topics: null })), requireStable }
        },
        { broker, scope, maxVersion: LAST_VERSION_BY_NAME },
      )
      const groups =
        response.groups.length > 0 ? response.groups : [{ ...response, groupId: requestedGroupIds[0] ?? '' }]
      for (const group of groups) {
        const offsets = toCommittedOffsets(group.topics)
        // An error of the whole group makes `sendItems` retry.
        const unstableError = offsets.find(
          ({ error }) => error?.errorName === 'UNSTABLE_OFFSET_COMMIT',
        )?.error
        outcomes.set(
          group.groupId,
          errorFromCode(group.errorCode, null, 'Describe') ?? unstableError ?? offsets,
        )
      }
      remainingGroupIds = remainingGroupIds.slice(requestedGroupIds.length)
    }
    return outcomes
  })
  const outcomes = await sendItems(core, scope, { items: groupIds, handlers })
  return [...outcomes].map(([groupId, outcome]) =>
    outcome instanceof KafkaError
      ? { groupId, error: outcome, partitions: [] }
      : { groupId, error: null, partitions: outcome },
  )
}

/** Commits offsets for a group. Returns one result per partition. Rejects if the coordinator cannot be reached. */
export function alterGroupOffsets(
  core: ClientCore,
  change: { readonly groupId: string; readonly offsets: readonly OffsetToCommit[] },
  scope: CallScope,
): Promise<PartitionOutcome[]> {
  return commitOffsets(core, { ...change, member: null }, scope)
}

/** Deletes committed offsets of a group. Returns one result per partition. Rejects if the whole request fails. */
export function deleteGroupOffsets(
  core: ClientCore,
  change: { readonly groupId: string; readonly partitions: readonly TopicPartition[] },
  scope: CallScope,
): Promise<PartitionOutcome[]> {
  const { groupId, partitions } = change
  return core.coordinators.withCoordinator(groupId, scope, async (broker) => {
    const response = await core.request(
      offsetDelete,
      () => ({
        groupId,
        topics: groupByTopic(partitions).map(([name, items]) => ({
          name,
          partitions: items.map(({ partition }) => ({ partitionIndex: partition })),
        })),
      }),
      { broker, scope },
    )
    throwIfError(response.errorCode, null, 'Delete')
    const results = indexByPartition(response.topics)
    return partitions.map(({ topic, partition }) => ({
      topic,
      partition,
      error: errorFromCode(results.get(partitionKey({ topic, partition }))?.errorCode ?? 0, null, 'Read'),
    }))
  })
}

function toCommittedOffsets(topics: readonly TopicOffsets[]): CommittedOffset[] {
  return topics.flatMap(({ name, partitions }) =>
    partitions
      .filter(({ committedOffset, errorCode }) => committedOffset >= 0 || errorCode !== 0)
      .map((partitionResult) => ({
        topic: name,
        partition: partitionResult.partitionIndex,
        offset: partitionResult.committedOffset,
        leaderEpoch: partitionResult.committedLeaderEpoch,
        metadata: partitionResult.metadata ?? '',
        error: errorFromCode(partitionResult.errorCode, null, 'Describe'),
      })),
  )
}
