import { partitionKey } from '../../base/index.ts'
import { offsetCommit } from '../../protocol/generated/offset-commit.ts'
import type { KafkaError } from '../../protocol/index.ts'
import type { OffsetToCommit, PartitionOutcome } from '../admin/admin.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import { COORDINATOR_ERRORS, errorFromCode } from '../failures.ts'
import { groupByTopic } from '../send-items.ts'

/**
 * Last OffsetCommit version that identifies topics by name. Later versions require topic ids, which the client does not
 * always know.
 */
const LAST_VERSION_BY_NAME = 9

/** The member that commits, and its generation. */
export interface CommittingMember {
  readonly memberId: string
  readonly generationId: number
  readonly groupInstanceId: string | null
}

/**
 * Sends OffsetCommit to the current group coordinator. `member` is null if the client is not a member of the group.
 * Returns one result per partition; rejects if no coordinator can be reached.
 */
export function commitOffsets(
  core: ClientCore,
  commit: {
    readonly groupId: string
    readonly member: CommittingMember | null
    readonly offsets: readonly OffsetToCommit[]
  },
  scope: CallScope,
): Promise<PartitionOutcome[]> {
  const { groupId, member, offsets } = commit
  if (offsets.length === 0) return Promise.resolve([])
  return core.coordinators.withCoordinator(groupId, scope, async (broker) => {
    const response = await core.request(
      offsetCommit,
      () => ({
        groupId,
        memberId: member?.memberId ?? '',
        generationIdOrMemberEpoch: member?.generationId ?? -1,
        groupInstanceId: member?.groupInstanceId ?? null,
        topics: toCommitTopics(offsets),
      }),
      { broker, scope, maxVersion: LAST_VERSION_BY_NAME },
    )
    const errorByPartition = new Map<string, KafkaError | null>()
    for (const { name, partitions } of response.topics) {
      for (const partitionResult of partitions) {
        const error = errorFromCode(partitionResult.errorCode, null, 'Read')
        // A broker that is not the coordinator returns the same error for every partition. Throw that error, so that
        // the whole commit is retried.
        if (error !== null && (COORDINATOR_ERRORS.has(error.errorName) || isCoordinatorLoading(error)))
          throw error
        errorByPartition.set(partitionKey({ topic: name, partition: partitionResult.partitionIndex }), error)
      }
    }
    return offsets.map(({ topic, partition }) => ({
      topic,
      partition,
      error: errorByPartition.get(partitionKey({ topic, partition })) ?? null,
    }))
  })
}

/** Returns the `topics` of an OffsetCommit or TxnOffsetCommit request. */
export function toCommitTopics(offsets: readonly OffsetToCommit[]) {
  return groupByTopic(offsets).map(([name, items]) => ({
    name,
    partitions: items.map(({ partition, offset, leaderEpoch, metadata }) => ({
      partitionIndex: partition,
      committedOffset: offset,
      committedLeaderEpoch: leaderEpoch ?? -1,
      committedMetadata: metadata ?? '',
    })),
  }))
}

function isCoordinatorLoading(error: KafkaError): boolean {
  return error.errorName === 'COORDINATOR_LOAD_IN_PROGRESS'
}
