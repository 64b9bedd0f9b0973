/** Starts elections of preferred leaders. */
import { electLeaders as electLeadersApi } from '../../protocol/generated/elect-leaders.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import type { TopicPartition } from '../client-types.ts'
import { errorFromCode, throwIfError } from '../failures.ts'
import { withRetries } from '../retry.ts'
import { groupByTopic } from '../send-items.ts'
import type { ElectionOutcome } from './admin.ts'

const PREFERRED_ELECTION_TYPE = 0

/** Elects the preferred leaders. Returns one result per partition, in the order of the controller's response. */
export function electPreferredLeaders(
  core: ClientCore,
  partitions: readonly TopicPartition[] | null,
  scope: CallScope,
): Promise<ElectionOutcome[]> {
  return withRetries(core.runtime, scope, {
    attempt: async () => {
      const response = await core.request(
        electLeadersApi,
        (version) => ({
          ...(version >= 1 ? { electionType: PREFERRED_ELECTION_TYPE } : {}),
          topicPartitions:
            partitions === null
              ? null
              : groupByTopic(partitions).map(([topic, items]) => ({
                  topic,
                  partitions: items.map(({ partition }) => partition),
                })),
          timeoutMs: Math.max(1, Math.floor(Math.min(core.requestTimeoutMs, scope.remainingMs))),
        }),
        { broker: 'controller', scope },
      )
      throwIfError(response.errorCode, null, 'Alter')
      return response.replicaElectionResults.flatMap(({ topic, partitionResult }) =>
        partitionResult.map(({ partitionId, errorCode, errorMessage }): ElectionOutcome => {
          const error = errorFromCode(errorCode, errorMessage, 'Alter')
          const isNotNeeded = error?.errorName === 'ELECTION_NOT_NEEDED'
          return {
            topic,
            partition: partitionId,
            isElected: error === null,
            error: isNotNeeded ? null : error,
          }
        }),
      )
    },
    onFailure: () => core.invalidateMetadata(),
  })
}
