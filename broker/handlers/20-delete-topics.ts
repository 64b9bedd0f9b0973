import { deleteTopics } from '../wire/generated/delete-topics.ts'
import { errorCode } from '../wire/kafka-error.ts'
import { ZERO_UUID } from '../wire/reader.ts'
import { failDeleteTopics, topicsToDelete } from './failures.ts'
import type { RequestContext } from './handler.ts'
import { type BrokerServices, brokerHandler } from './services.ts'
import { splitBy } from './split-by.ts'

const FIRST_VERSION_WITH_DELETION_DISABLED = 3

/** A topic in the request: either its name or its id is set. */
type RequestedTopic = ReturnType<typeof topicsToDelete>[number]

/**
 * DeleteTopics (key 20), v1-v6. The broker forwards the topics that the client is authorized to delete to the
 * controller. Up to v5, the request has the field `topicNames`, which v6 replaced with `topics`. Clients up to v2 do
 * not know TOPIC_DELETION_DISABLED.
 */
export const deleteTopicsHandler = brokerHandler({
  api: deleteTopics,
  versions: { min: 1, max: 6 },
  async handle(request, context) {
    const { services, version } = context
    const [allowed, denied] = splitBy(topicsToDelete(request), (topic) => isAllowed(topic, context))
    const { responses } =
      allowed.length === 0 && denied.length > 0
        ? { responses: [] }
        : await services.controller.send(deleteTopics, { ...request, topics: allowed, topicNames: [] })
    const all = [...responses, ...denied.map((topic) => deniedResult(topic, context))]
    if (version >= FIRST_VERSION_WITH_DELETION_DISABLED) return { responses: all }
    return {
      responses: all.map((response) =>
        response.errorCode === errorCode('TOPIC_DELETION_DISABLED')
          ? { ...response, errorCode: errorCode('INVALID_REQUEST') }
          : response,
      ),
    }
  },
  fail: failDeleteTopics,
})

/** The controller returns the error for an unknown id. */
function isAllowed(topic: RequestedTopic, { services, session }: RequestContext<BrokerServices>): boolean {
  const name = topic.name ?? services.image.topics.getById(topic.topicId)?.name
  return name === undefined || session.checkTopicOrCluster('DELETE', name)
}

/**
 * The response repeats the name or id from the request. It reveals the other one only if the client is authorized to
 * describe the topic.
 */
function deniedResult(topic: RequestedTopic, { services, session }: RequestContext<BrokerServices>) {
  const failed = {
    errorCode: errorCode('TOPIC_AUTHORIZATION_FAILED'),
    errorMessage: 'The principal is not authorized to delete the topic.',
  }
  if (topic.name !== null) return { ...failed, name: topic.name, topicId: ZERO_UUID }
  const name = services.image.topics.getById(topic.topicId)?.name ?? null
  const isVisible = name !== null && session.authorize('DESCRIBE', 'TOPIC', name)
  return { ...failed, name: isVisible ? name : null, topicId: topic.topicId }
}
