/** Processes requests for the states of share partitions. Each partition has its own result. */
import type { SharePartitionKey } from '../../share/state-store.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import type { Uuid } from '../../wire/reader.ts'
import type { Session } from '../session.ts'

interface StateRequest<Part> {
  readonly groupId: string
  readonly topics: readonly { readonly topicId: Uuid; readonly partitions: readonly Part[] }[]
}

/**
 * Processes all partitions of a request concurrently. If a partition fails, `failed` creates its result with
 * the error fields.
 */
export async function forEachState<Part extends { readonly partition: number }, Result>(
  request: StateRequest<Part>,
  session: Session,
  steps: {
    readonly process: (key: SharePartitionKey, part: Part) => Promise<Result>
    readonly failed: (partition: number) => Result
  },
): Promise<{
  results: { topicId: Uuid; partitions: (Result & { errorCode: number; errorMessage: string | null })[] }[]
}> {
  // A group with an empty id has no states. Source: ShareCoordinatorService.
  if (request.groupId === '') return { results: [] }
  const results = await Promise.all(
    request.topics.map(async ({ topicId, partitions }) => ({
      topicId,
      partitions: await Promise.all(
        partitions.map(async (part) => {
          const key = { groupId: request.groupId, topicId, partition: part.partition }
          try {
            session.requireCluster('CLUSTER_ACTION')
            return { ...(await steps.process(key, part)), errorCode: 0, errorMessage: null }
          } catch (error) {
            if (!(error instanceof KafkaError)) throw error
            return {
              ...steps.failed(part.partition),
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
