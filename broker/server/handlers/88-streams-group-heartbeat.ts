import { type CreateTopicsRequestTopicInput, createTopics } from '../../protocol/generated/create-topics.ts'
import { streamsGroupHeartbeat } from '../../protocol/generated/streams-group-heartbeat.ts'
import { errorNameOf, KafkaError } from '../../protocol/index.ts'
import { checkHeartbeat } from '../group/streams/check-heartbeat.ts'
import { BASE_RESPONSE } from '../group/streams/streams-requests.ts'
import { STATUS, topicsOf } from '../group/streams/topology.ts'
import { isLegalTopicName } from '../metadata/topic-name.ts'
import { requireFeature } from './feature-check.ts'
import { isInternalTopic } from './internal-topics.ts'
import { type BrokerServices, brokerHandler } from './services.ts'
import type { Session } from './session.ts'

/** The heartbeat waits for the creation of topics, so that it can report a failure. The next one tries again. */
const CREATE_TIMEOUT_MS = 5_000

/** A string of the protocol has at most 32,767 bytes. */
const MAX_STATUS_LENGTH = 8_000

/** StreamsGroupHeartbeat (key 88), v0-v1: a member joins a Streams group, stays in it or leaves it (KIP-1071). */
export const streamsGroupHeartbeatHandler = brokerHandler({
  api: streamsGroupHeartbeat,
  versions: { min: 0, max: 1 },
  async handle(request, { services, session, clientId, version }) {
    requireFeature(services.image, 'streams.version')
    session.require('READ', 'GROUP', request.groupId)
    for (const topic of topicsOf(request.topology?.subtopologies ?? [])) {
      if (isInternalTopic(topic) || !isLegalTopicName(topic))
        throw new KafkaError(
          'STREAMS_INVALID_TOPOLOGY',
          `A topology cannot use the topic ${topic.slice(0, MAX_STATUS_LENGTH)}.`,
        )
      session.require('DESCRIBE', 'TOPIC', topic)
    }
    checkHeartbeat(request)
    const { response, topicsToCreate } = await services.groups.streamsHeartbeat(request, {
      clientId,
      clientHost: session.clientHost,
    })
    services.assignments.touch(request, session.closed)
    if (response.activeTasks)
      services.assignments.add(
        {
          ...request,
          topics: request.topology?.subtopologies?.flatMap(({ sourceTopics }) => sourceTopics) ?? [],
        },
        session.closed,
        services.runtime.clock.nowMs(),
      )
    const failure =
      topicsToCreate.length === 0 ? null : await createInternalTopics(services, session, topicsToCreate)
    return {
      ...response,
      status: (response.status ?? [])
        .filter(({ statusCode }) => version > 0 || statusCode !== STATUS.missingClientTags)
        .map(({ statusCode, statusDetail }) => ({
          statusCode,
          statusDetail: (statusCode === STATUS.missingInternalTopics
            ? (failure ?? statusDetail)
            : statusDetail
          ).slice(0, MAX_STATUS_LENGTH),
        })),
    }
  },
  fail: (error) => ({
    ...BASE_RESPONSE,
    errorCode: error.code,
    errorMessage: error.message.slice(0, MAX_STATUS_LENGTH),
  }),
})

/** Returns the reason of a failure, or null. */
async function createInternalTopics(
  { controller }: BrokerServices,
  session: Session,
  topics: readonly CreateTopicsRequestTopicInput[],
): Promise<string | null> {
  const deniedTopics = topics.filter(({ name }) => !session.authorizeTopicOrClusterAndLog('CREATE', name))
  if (deniedTopics.length > 0)
    return `The application needs the ACL Create on its internal topics: ${deniedTopics.map(({ name }) => name).join(', ')}.`
  try {
    const response = await controller.send(
      createTopics,
      { topics, timeoutMs: CREATE_TIMEOUT_MS },
      { timeoutMs: CREATE_TIMEOUT_MS },
    )
    const failedTopic = response.topics.find(
      ({ errorCode }) => errorCode !== 0 && errorNameOf(errorCode) !== 'TOPIC_ALREADY_EXISTS',
    )
    return failedTopic
      ? `The internal topic ${failedTopic.name} cannot be created: ${failedTopic.errorMessage}`
      : null
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return `The internal topics cannot be created: ${error.message}`
  }
}
