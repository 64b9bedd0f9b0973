import type { FetchedPartition, FetchedTopic, TopicPartitions } from '../group/offsets.ts'
import {
  type OffsetFetchRequest,
  type OffsetFetchRequestGroup,
  type OffsetFetchRequestGroupTopic,
  type OffsetFetchResponseGroupInput,
  type OffsetFetchResponseInput,
  offsetFetch,
} from '../wire/generated/offset-fetch.ts'
import { errorCode, KafkaError } from '../wire/kafka-error.ts'
import { ZERO_UUID } from '../wire/reader.ts'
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
          request.groups.map((group) => fetchGroup(group, request.requireStable, context)),
        ),
      }
    }
    return fetchSingleGroup(request, context)
  },
})

async function fetchSingleGroup(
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

async function fetchGroup(
  group: OffsetFetchRequestGroup,
  requireStable: boolean,
  context: Context,
): Promise<OffsetFetchResponseGroupInput> {
  const { groupId } = group
  try {
    if (context.version >= FIRST_VERSION_WITH_TOPIC_IDS)
      return { groupId, topics: await fetchById(group, requireStable, context), errorCode: 0 }
    return {
      groupId,
      topics: await fetchAuthorizedOffsets(groupId, group.topics, optionsOf(group, requireStable), context),
      errorCode: 0,
    }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return { groupId, topics: [], errorCode: error.code }
  }
}

async function fetchById(group: OffsetFetchRequestGroup, requireStable: boolean, context: Context) {
  const { services } = context
  const { groupId, topics } = group
  if (topics === null) {
    const found = await fetchAuthorizedOffsets(groupId, null, optionsOf(group, requireStable), context)
    return found.flatMap((topic) => {
      const topicId = services.image.topics.get(topic.name)?.topicId
      return topicId === undefined ? [] : [{ ...topic, topicId }]
    })
  }
  const namedTopics = topics.map((topic) => ({ topic, name: services.replicas.topicName(topic.topicId) }))
  const knownTopics = namedTopics.flatMap(({ topic, name }) =>
    name === undefined ? [] : [{ name, partitionIndexes: topic.partitionIndexes }],
  )
  const found = await fetchAuthorizedOffsets(groupId, knownTopics, optionsOf(group, requireStable), context)
  let next = 0
  return namedTopics.map(({ topic, name }) => {
    const result = name === undefined ? unknownTopic(topic) : found[next++]
    return { topicId: topic.topicId ?? ZERO_UUID, partitions: result?.partitions ?? [] }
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
  const isAllowed = ({ name }: { readonly name: string }) => session.authorize('DESCRIBE', 'TOPIC', name)
  if (topics === null) return (await services.groups.fetchOffsets(groupId, null, options)).filter(isAllowed)
  const denied = new Set(topics.filter((topic) => !isAllowed(topic)))
  const allowed = topics.filter((topic) => !denied.has(topic))
  const found = await services.groups.fetchOffsets(groupId, allowed, options)
  let next = 0
  return topics.flatMap((topic) => {
    if (denied.has(topic)) return [failedTopic(topic, errorCode('TOPIC_AUTHORIZATION_FAILED'))]
    return found[next++] ?? []
  })
}

/** From v9 onwards, members send their member id and epoch. */
function optionsOf({ memberId, memberEpoch }: OffsetFetchRequestGroup, requireStable: boolean) {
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
