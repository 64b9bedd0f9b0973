import type { OffsetToCommit } from '../group/offsets.ts'
import {
  type OffsetCommitRequest,
  type OffsetCommitRequestTopic,
  offsetCommit,
} from '../wire/generated/offset-commit.ts'
import { errorCode, KafkaError } from '../wire/kafka-error.ts'
import { type ErrorName } from '../wire/schema/errors.ts'
import type { RequestContext } from './handler.ts'
import { type BrokerServices, brokerHandler } from './services.ts'

const FIRST_VERSION_WITH_TOPIC_IDS = 10

/** First version with different errors for an unknown group and an old generation. */
const FIRST_VERSION_WITH_GROUP_ERRORS = 9

type Context = RequestContext<BrokerServices>

/** The validation result for one partition in the request: an error, or an offset for the coordinator. */
type CheckedPartition =
  | { readonly error: ErrorName; readonly offset: null }
  | { readonly error: null; readonly offset: OffsetToCommit }

/**
 * OffsetCommit (key 8), v2-v10: commits offsets of a group. Each partition has its own error. The response has no field
 * for a group-level error, so it is repeated for each partition.
 */
export const offsetCommitHandler = brokerHandler({
  api: offsetCommit,
  versions: { min: 2, max: 10 },
  async handle(request, context) {
    const isGroupAllowed = context.session.check('READ', 'GROUP', request.groupId)
    const topics = request.topics.map((topic) => ({
      topic,
      checked: isGroupAllowed ? checkTopic(topic, context) : deny(topic, 'GROUP_AUTHORIZATION_FAILED'),
    }))
    const offsets = topics.flatMap(({ checked }) =>
      checked.flatMap(({ offset }) => (offset === null ? [] : [offset])),
    )
    const outcomes = await commit(request, offsets, context)
    let next = 0
    return {
      topics: topics.map(({ topic, checked }) => ({
        name: topic.name,
        topicId: topic.topicId,
        partitions: topic.partitions.map(({ partitionIndex }, index) => ({
          partitionIndex,
          errorCode: errorCode(checked[index]?.error ?? outcomes[next++] ?? 'NONE'),
        })),
      })),
    }
  },
})

async function commit(
  request: OffsetCommitRequest,
  offsets: readonly OffsetToCommit[],
  { services, version }: Context,
): Promise<readonly ErrorName[]> {
  if (offsets.length === 0) return []
  try {
    return await services.groups.commitOffsets(
      {
        groupId: request.groupId,
        memberId: request.memberId,
        groupInstanceId: request.groupInstanceId,
        generationId: request.generationIdOrMemberEpoch,
        retentionTimeMs: request.retentionTimeMs,
        isTransactional: false,
        supportsGroupErrorCodes: version >= FIRST_VERSION_WITH_GROUP_ERRORS,
      },
      offsets,
    )
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return offsets.map(() => error.errorName)
  }
}

function deny({ partitions }: OffsetCommitRequestTopic, error: ErrorName): CheckedPartition[] {
  return partitions.map(() => ({ error, offset: null }))
}

function checkTopic(
  topic: OffsetCommitRequestTopic,
  { services, session, version }: Context,
): CheckedPartition[] {
  const isById = version >= FIRST_VERSION_WITH_TOPIC_IDS
  const name = isById ? services.replicas.topicName(topic.topicId) : topic.name
  if (name !== undefined && !session.check('READ', 'TOPIC', name))
    return deny(topic, 'TOPIC_AUTHORIZATION_FAILED')
  const topicImage = name === undefined ? undefined : services.image.topics.get(name)
  return topic.partitions.map((partition): CheckedPartition => {
    if (topicImage?.partitions[partition.partitionIndex] === undefined) {
      const isUnknownId = isById && topicImage === undefined
      return { error: isUnknownId ? 'UNKNOWN_TOPIC_ID' : 'UNKNOWN_TOPIC_OR_PARTITION', offset: null }
    }
    return {
      error: null,
      offset: {
        topic: topicImage.name,
        partition: partition.partitionIndex,
        offset: partition.committedOffset,
        leaderEpoch: partition.committedLeaderEpoch,
        metadata: partition.committedMetadata ?? '',
      },
    }
  })
}
