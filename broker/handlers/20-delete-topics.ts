import { deleteTopics } from '../wire/generated/delete-topics.ts'
import { errorCode } from '../wire/kafka-error.ts'
import { ZERO_UUID } from '../wire/reader.ts'
import { failDeleteTopics, topicsToDelete } from './failures.ts'
import type { RequestContext } from './handler.ts'
import { type BrokerServices, brokerHandler } from './services.ts'
import { splitBy } from './split-by.ts'

const FIRST_VERSION_WITH_DELETION_DISABLED_ERROR = 3

/** A topic in the request: either its name or its id is set. */
type RequestedTopic = ReturnType<typeof topicsToDelete>[number]

/**
 * DeleteTopics (key 20), v1-v6. The broker forwards to the controller only the topics that the client is authorized to
 * delete. Up to v5, the request has the field `topicNames`, which v6 replaced with `topics`. Up to v2, the broker
 * returns INVALID_REQUEST instead of TOPIC_DELETION_DISABLED.
 */
export const deleteTopicsHandler = brokerHandler({
  api: deleteTopics,
  versions: { min: 1, max: 6 },
  async handle(request, context) {
    const { services, version } = context
    const [allowedTopics, deniedTopics] = splitBy(topicsToDelete(request), (topic) =>
      isAuthorizedToDelete(topic, context),
    )
    const { responses } =
      allowedTopics.length === 0 && deniedTopics.length > 0
        ? { responses: [] }
        : await services.controller.send(deleteTopics, { ...request, topics: allowedTopics, topicNames: [] })
    const allResponses = [...responses, ...deniedTopics.map((topic) => deniedResult(topic, context))]
    if (version >= FIRST_VERSION_WITH_DELETION_DISABLED_ERROR) return { responses: allResponses }
    return {
      responses: allResponses.map((response) =>
        response.errorCode === errorCode('TOPIC_DELETION_DISABLED')
          ? { ...response, errorCode: errorCode('INVALID_REQUEST') }
          : response,
      ),
    }
  },
  fail: failDeleteTopics,
})

/**
 * Returns true if the client is authorized to delete the topic. Also returns true for an unknown topic id, so that the
 * controller can report it as unknown.
 */
function isAuthorizedToDelete(
  topic: RequestedTopic,
  { services, session }: RequestContext<BrokerServices>,
): boolean {
  const name = topic.name ?? services.image.topics.getById(topic.topicId)?.name
  return name === undefined || session.authorizeTopicOrClusterAndLog('DELETE', name)
}

/**
 * Builds the result for a topic that the client is not authorized to delete. If the request contains a topic id, the
 * result reveals the topic name only if the client is authorized to describe the topic.
 */
function deniedResult(topic: RequestedTopic, { services, session }: RequestContext<BrokerServices>) {
  const errorFields = {
    errorCode: errorCode('TOPIC_AUTHORIZATION_FAILED'),
    errorMessage: 'The principal is not authorized to delete the topic.',
  }
  if (topic.name !== null) return { ...errorFields, name: topic.name, topicId: ZERO_UUID }
  const name = services.image.topics.getById(topic.topicId)?.name ?? null
  const mayRevealName = name !== null && session.authorize('DESCRIBE', 'TOPIC', name)
  return { ...errorFields, name: mayRevealName ? name : null, topicId: topic.topicId }
}
