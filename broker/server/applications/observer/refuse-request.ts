import { assert } from '../../../base/index.ts'
import type { FindCoordinatorRequest } from '../../../protocol/generated/find-coordinator.ts'
import type { OffsetCommitRequest } from '../../../protocol/generated/offset-commit.ts'
import type { OffsetFetchRequest } from '../../../protocol/generated/offset-fetch.ts'
import type { KafkaError } from '../../../protocol/index.ts'
import type { AnyHandler, RequestContext } from '../../handlers/handler.ts'

const FIRST_VERSION_WITH_KEY_LIST = 4
const FIRST_VERSION_WITH_GROUP_LIST = 8
const FIRST_VERSION_WITH_GROUP_ERROR = 2

/**
 * Returns the response for a request that a rule refuses. Produce and Fetch ask `context.refusalOf` for each partition.
 * Any other request fails as a whole, without its handler. In the casts, the API determines the type.
 */
export function refuseRequest<Services>(
  handler: AnyHandler<Services>,
  error: KafkaError,
  { request, context }: { readonly request: unknown; readonly context: RequestContext<Services> },
): unknown {
  const errorCode = error.code
  const { version } = context
  switch (handler.api.name) {
    case 'Produce':
    case 'Fetch':
      return handler.handle(request, context)
    case 'ListOffsets':
    case 'OffsetCommit':
    case 'TxnOffsetCommit': {
      const { topics } = request as Pick<OffsetCommitRequest, 'topics'> // the three share the fields that are read
      return {
        topics: topics.map((topic) => ({
          ...topic,
          partitions: topic.partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
        })),
      }
    }
    case 'FindCoordinator': {
      const { coordinatorKeys } = request as FindCoordinatorRequest // see above
      const failure = { errorCode, nodeId: -1, host: '', port: -1 }
      return version < FIRST_VERSION_WITH_KEY_LIST
        ? failure
        : { coordinators: coordinatorKeys.map((key) => ({ key, ...failure })) }
    }
    case 'OffsetFetch': {
      const { groups, topics } = request as OffsetFetchRequest // see above
      if (version >= FIRST_VERSION_WITH_GROUP_LIST)
        return { groups: groups.map(({ groupId }) => ({ groupId, topics: [], errorCode })) }
      if (version >= FIRST_VERSION_WITH_GROUP_ERROR) return { topics: [], errorCode }
      return {
        topics: (topics ?? []).map(({ name, partitionIndexes }) => ({
          name,
          partitions: partitionIndexes.map((partitionIndex) => ({
            partitionIndex,
            committedOffset: -1,
            metadata: '',
            errorCode,
          })),
        })),
      }
    }
    default:
      assert(handler.fail !== undefined, 'an API that offers errors can fail as a whole')
      return handler.fail(error, request, version)
  }
}
