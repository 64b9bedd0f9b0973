/** Starts, cancels and lists reassignments of replicas. */
import { alterPartitionReassignments as alterApi } from '../../protocol/generated/alter-partition-reassignments.ts'
import { listPartitionReassignments as listApi } from '../../protocol/generated/list-partition-reassignments.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import { errorFromCode, throwIfError } from '../failures.ts'
import { withRetries } from '../retry.ts'
import { groupByTopic } from '../send-items.ts'
import type { OngoingReassignment, PartitionOutcome, Reassignment } from './admin.ts'

/** Starts or cancels reassignments. Returns one result per partition, in the order of the controller's response. */
export function alterReassignments(
  core: ClientCore,
  reassignments: readonly Reassignment[],
  scope: CallScope,
): Promise<PartitionOutcome[]> {
  return withRetries(core.runtime, scope, {
    attempt: async () => {
      const response = await core.request(
        alterApi,
        () => ({
          timeoutMs: Math.max(1, Math.floor(Math.min(core.requestTimeoutMs, scope.remainingMs))),
          topics: groupByTopic(reassignments).map(([name, items]) => ({
            name,
            partitions: items.map(({ partition, replicas }) => ({
              partitionIndex: partition,
              replicas: replicas === null ? null : [...replicas],
            })),
          })),
        }),
        { broker: 'controller', scope },
      )
      throwIfError(response.errorCode, response.errorMessage, 'Alter')
      return response.responses.flatMap(({ name, partitions }) =>
        partitions.map(({ partitionIndex, errorCode, errorMessage }) => ({
          topic: name,
          partition: partitionIndex,
          error: errorFromCode(errorCode, errorMessage, 'Alter'),
        })),
      )
    },
    onFailure: () => core.invalidateMetadata(),
  })
}

/** Lists all reassignments in progress. */
export function listReassignments(core: ClientCore, scope: CallScope): Promise<OngoingReassignment[]> {
  return withRetries(core.runtime, scope, {
    attempt: async () => {
      const response = await core.request(
        listApi,
        () => ({
          timeoutMs: Math.max(1, Math.floor(Math.min(core.requestTimeoutMs, scope.remainingMs))),
          topics: null,
        }),
        { broker: 'controller', scope },
      )
      throwIfError(response.errorCode, response.errorMessage, 'Describe')
      return response.topics.flatMap(({ name, partitions }) =>
        partitions.map(({ partitionIndex, replicas, addingReplicas, removingReplicas }) => ({
          topic: name,
          partition: partitionIndex,
          replicas,
          addingReplicas,
          removingReplicas,
        })),
      )
    },
    onFailure: () => core.invalidateMetadata(),
  })
}
