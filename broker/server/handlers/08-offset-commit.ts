import {
  type OffsetCommitRequest,
  type OffsetCommitRequestTopic,
  offsetCommit,
} from '../../protocol/generated/offset-commit.ts'
import { type ErrorName, errorCode, KafkaError } from '../../protocol/index.ts'
import type { OffsetToCommit } from '../group/offsets.ts'
import type { RequestContext } from './handler.ts'
import { mergeTopicResults } from './merge-topic-results.ts'
import { type BrokerServices, brokerHandler } from './services.ts'

const FIRST_VERSION_WITH_TOPIC_IDS = 10

/** First version that supports the error codes GROUP_ID_NOT_FOUND and STALE_MEMBER_EPOCH. */
const FIRST_VERSION_WITH_GROUP_ERRORS = 9

type Context = RequestContext<BrokerServices>

/** The validation result for one partition in the request: an error, or an offset for the coordinator. */
type CheckedPartition =
  | { readonly error: ErrorName; readonly offset: null }
  | { readonly error: null; readonly offset: OffsetToCommit }

/**
 * OffsetCommit (key 8), v2-v10: commits the offsets of a group. The response has an error code for each partition. It
 * has no field for a group-level error, so the broker repeats such an error for each partition.
 */
export const offsetCommitHandler = brokerHandler({
  api: offsetCommit,
  versions: { min: 2, max: 10 },
  async handle(request, context) {
    const isAuthorizedForGroup = context.session.authorizeAndLog('READ', 'GROUP', request.groupId)
    const topics = request.topics.map((topic) => ({
      topic,
      checkedPartitions: isAuthorizedForGroup
        ? checkTopic(topic, context)
        : failAllPartitions(topic, 'GROUP_AUTHORIZATION_FAILED'),
    }))
    const offsets = topics.flatMap(({ checkedPartitions }) =>
      checkedPartitions.flatMap(({ offset }) => (offset === null ? [] : [offset])),
    )
    const outcomes = await commit(request, offsets, context)
    let outcomeIndex = 0
    const results = topics.map(({ topic, checkedPartitions }) => ({
      name: topic.name,
      topicId: topic.topicId,
      partitions: topic.partitions.map(({ partitionIndex }, index) => ({
        partitionIndex,
        errorCode: errorCode(checkedPartitions[index]?.error ?? outcomes[outcomeIndex++] ?? 'NONE'),
      })),
    }))
    if (!isAuthorizedForGroup) return { topics: results }
    const hasRefusals = topics.some(({ checkedPartitions }) =>
      checkedPartitions.some(({ error }) => error !== null),
    )
    return { topics: mergeTopicResults(results, { hasRefusals }) }
  },
})

async function commit(
  request: OffsetCommitRequest,
  offsets: readonly OffsetToCommit[],
  { services, session, clientId, version }: Context,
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
        client: session.describeCommitter(clientId),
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

function failAllPartitions({ partitions }: OffsetCommitRequestTopic, error: ErrorName): CheckedPartition[] {
  return partitions.map(() => ({ error, offset: null }))
}

function checkTopic(
  topic: OffsetCommitRequestTopic,
  { services, session, version }: Context,
): CheckedPartition[] {
  const usesTopicIds = version >= FIRST_VERSION_WITH_TOPIC_IDS
  const name = usesTopicIds ? services.replicas.topicName(topic.topicId) : topic.name
  if (name !== undefined && !session.authorizeAndLog('READ', 'TOPIC', name))
    return failAllPartitions(topic, 'TOPIC_AUTHORIZATION_FAILED')
  const topicImage = name === undefined ? undefined : services.image.topics.get(name)
  return topic.partitions.map((partition): CheckedPartition => {
    if (topicImage?.partitions[partition.partitionIndex] === undefined) {
      const isUnknownId = usesTopicIds && topicImage === undefined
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
