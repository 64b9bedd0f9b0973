import {
  type OffsetFetchRequest,
  type OffsetFetchRequestGroup,
  type OffsetFetchRequestGroupTopic,
  type OffsetFetchResponseGroupInput,
  type OffsetFetchResponseInput,
  offsetFetch,
} from '../../protocol/generated/offset-fetch.ts'
import { errorCode, KafkaError, ZERO_UUID } from '../../protocol/index.ts'
import type { FetchedPartition, FetchedTopic, TopicPartitions } from '../group/offsets.ts'
import type { RequestContext } from './handler.ts'
import { type BrokerServices, brokerHandler } from './services.ts'

/** First version in which one request can contain several groups. */
const FIRST_VERSION_WITH_GROUP_LIST = 8

const FIRST_VERSION_WITH_TOPIC_IDS = 10

/** First version with an error code for the whole group. */
const FIRST_VERSION_WITH_GROUP_ERROR = 2

type Context = RequestContext<BrokerServices>

/**
 * OffsetFetch (key 9), v1-v10: returns committed offsets of groups. With `requireStable`, the broker returns
 * UNSTABLE_OFFSET_COMMIT if an open transaction may change the offset.
 */
export const offsetFetchHandler = brokerHandler({
  api: offsetFetch,
  versions: { min: 1, max: 10 },
  async handle(request, context) {
    if (context.version >= FIRST_VERSION_WITH_GROUP_LIST) {
      return {
        groups: await Promise.all(
          request.groups.map((group) => fetchGroupOffsets(group, request.requireStable, context)),
        ),
      }
    }
    return handleSingleGroupRequest(request, context)
  },
})

async function handleSingleGroupRequest(
  { groupId, topics, requireStable }: OffsetFetchRequest,
  context: Context,
): Promise<OffsetFetchResponseInput> {
  try {
    return { topics: await fetchAuthorizedOffsets(groupId, topics, { requireStable }, context), errorCode: 0 }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    if (context.version >= FIRST_VERSION_WITH_GROUP_ERROR) return { topics: [], errorCode: error.code }
    return { topics: (topics ?? []).map((topic) => failedTopic(topic, error.code)) }
  }
}

async function fetchGroupOffsets(
  group: OffsetFetchRequestGroup,
  requireStable: boolean,
  context: Context,
): Promise<OffsetFetchResponseGroupInput> {
  const { groupId } = group
  try {
    if (context.version >= FIRST_VERSION_WITH_TOPIC_IDS)
      return { groupId, topics: await fetchByTopicId(group, requireStable, context), errorCode: 0 }
    return {
      groupId,
      topics: await fetchAuthorizedOffsets(
        groupId,
        group.topics,
        buildFetchOptions(group, requireStable),
        context,
      ),
      errorCode: 0,
    }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return { groupId, topics: [], errorCode: error.code }
  }
}

async function fetchByTopicId(group: OffsetFetchRequestGroup, requireStable: boolean, context: Context) {
  const { services } = context
  const { groupId, topics } = group
  if (topics === null) {
    const fetchedTopics = await fetchAuthorizedOffsets(
      groupId,
      null,
      buildFetchOptions(group, requireStable),
      context,
    )
    return fetchedTopics.flatMap((topic) => {
      const topicId = services.image.topics.get(topic.name)?.topicId
      return topicId === undefined ? [] : [{ ...topic, topicId }]
    })
  }
  const namedTopics = topics.map((topic) => ({ topic, name: services.replicas.topicName(topic.topicId) }))
  const knownTopics = namedTopics.flatMap(({ topic, name }) =>
    name === undefined ? [] : [{ name, partitionIndexes: topic.partitionIndexes }],
  )
  const fetchedTopics = await fetchAuthorizedOffsets(
    groupId,
    knownTopics,
    buildFetchOptions(group, requireStable),
    context,
  )
  let resultIndex = 0
  return namedTopics.map(({ topic, name }) => {
    const fetchedTopic = name === undefined ? unknownTopic(topic) : fetchedTopics[resultIndex++]
    return { topicId: topic.topicId ?? ZERO_UUID, partitions: fetchedTopic?.partitions ?? [] }
  })
}

/**
 * Fetches the offsets of the topics that the client is authorized to describe. @throws KafkaError
 * GROUP_AUTHORIZATION_FAILED.
 */
async function fetchAuthorizedOffsets(
  groupId: string,
  topics: readonly TopicPartitions[] | null,
  options: Parameters<BrokerServices['groups']['fetchOffsets']>[2],
  { services, session }: Context,
): Promise<readonly FetchedTopic[]> {
  session.require('DESCRIBE', 'GROUP', groupId)
  session.hasFetchedOffsets = true
  const isAuthorized = ({ name }: { readonly name: string }) => session.authorize('DESCRIBE', 'TOPIC', name)
  if (topics === null)
    return (await services.groups.fetchOffsets(groupId, null, options)).filter(isAuthorized)
  const unauthorizedTopics = new Set(topics.filter((topic) => !isAuthorized(topic)))
  const authorizedTopics = topics.filter((topic) => !unauthorizedTopics.has(topic))
  const fetchedTopics = await services.groups.fetchOffsets(groupId, authorizedTopics, options)
  let resultIndex = 0
  return topics.flatMap((topic) => {
    if (unauthorizedTopics.has(topic)) return [failedTopic(topic, errorCode('TOPIC_AUTHORIZATION_FAILED'))]
    return fetchedTopics[resultIndex++] ?? []
  })
}

/** Returns the options for `fetchOffsets`. From v9 onwards, members send their member id and epoch. */
function buildFetchOptions({ memberId, memberEpoch }: OffsetFetchRequestGroup, requireStable: boolean) {
  return { requireStable, fetcher: { memberId, memberEpoch } }
}

function unknownTopic(topic: OffsetFetchRequestGroupTopic): FetchedTopic {
  return failedTopic(topic, errorCode('UNKNOWN_TOPIC_ID'))
}

function failedTopic(topic: TopicPartitions, code: number): FetchedTopic {
  return {
    name: topic.name,
    partitions: topic.partitionIndexes.map(
      (partitionIndex): FetchedPartition => ({
        partitionIndex,
        committedOffset: -1,
        committedLeaderEpoch: -1,
        metadata: '',
        errorCode: code,
      }),
    ),
  }
}
