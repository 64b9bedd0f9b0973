/** Processes requests that read or change the state of share partitions. Each partition has its own result. */

import { KafkaError, type Uuid } from '../../../protocol/index.ts'
import type { SharePartitionKey } from '../../share/state-store.ts'
import type { Session } from '../session.ts'

interface StateRequest<RequestPartition> {
  readonly groupId: string
  readonly topics: readonly { readonly topicId: Uuid; readonly partitions: readonly RequestPartition[] }[]
}

/**
 * Processes all partitions of a request concurrently. If a partition fails, `errorResult` creates its result, and this
 * function adds the error code and message.
 */
export async function processSharePartitions<RequestPartition extends { readonly partition: number }, Result>(
  request: StateRequest<RequestPartition>,
  session: Session,
  steps: {
    readonly process: (key: SharePartitionKey, requestPartition: RequestPartition) => Promise<Result>
    readonly errorResult: (partition: number) => Result
  },
): Promise<{
  results: { topicId: Uuid; partitions: (Result & { errorCode: number; errorMessage: string | null })[] }[]
}> {
  // For an empty group id, the response has no results, as in Kafka's `ShareCoordinatorService`.
  if (request.groupId === '') return { results: [] }
  const results = await Promise.all(
    request.topics.map(async ({ topicId, partitions }) => ({
      topicId,
      partitions: await Promise.all(
        partitions.map(async (requestPartition) => {
          const key = { groupId: request.groupId, topicId, partition: requestPartition.partition }
          try {
            session.requireCluster('CLUSTER_ACTION')
            return { ...(await steps.process(key, requestPartition)), errorCode: 0, errorMessage: null }
          } catch (error) {
            if (!(error instanceof KafkaError)) throw error
            return {
              ...steps.errorResult(requestPartition.partition),
              errorCode: error.code,
              errorMessage: error.message,
            }
          }
        }),
      ),
    })),
  ) // concurrency is bounded by the request size
  return { results }
}
