import { findDuplicates } from '../../base/index.ts'
import { deleteTopics } from '../../protocol/generated/delete-topics.ts'
import { KafkaError } from '../../protocol/index.ts'
import { CLUSTER_RESOURCE_NAME } from '../../security/index.ts'
import { hasNameOrId } from '../metadata/topic-name.ts'
import { failDeleteTopics, topicsToDelete } from './failures.ts'
import type { RequestContext } from './handler.ts'
import { type BrokerServices, brokerHandler } from './services.ts'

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
    if (!services.configs.broker.isDeleteTopicEnabled) {
      const hasOwnCode = version >= FIRST_VERSION_WITH_DELETION_DISABLED_ERROR
      throw new KafkaError(
        hasOwnCode ? 'TOPIC_DELETION_DISABLED' : 'INVALID_REQUEST',
        'Topic deletion is disabled',
      )
    }
    const topics = topicsToDelete(request)
    const keyOf = ({ name, topicId }: RequestedTopic) => `${topicId} ${name}`
    const duplicateKeys = findDuplicates(topics.map(keyOf))
    // The controller refuses malformed and repeated entries, and that error comes before a denial.
    const refusals = topics.map((topic) =>
      !hasNameOrId(topic) || duplicateKeys.has(keyOf(topic)) ? null : findRefusal(topic, context),
    )
    const allowedTopics = topics.filter((_, index) => refusals[index] === null)
    const { responses } =
      allowedTopics.length === 0
        ? { responses: [] }
        : await services.controller.send(deleteTopics, { ...request, topics: allowedTopics, topicNames: [] })
    return { responses: [...responses, ...refusals.filter((refusal) => refusal !== null)] }
  },
  fail: failDeleteTopics,
})

/**
 * Returns the result for a topic that the client must not delete, or null. The result reveals a name, or that a name
 * is unknown, only to a client that is authorized to describe the topic.
 */
function findRefusal(
  topic: RequestedTopic,
  { services: { image }, session }: RequestContext<BrokerServices>,
) {
  const refuse = ({ code, message }: KafkaError, name: string | null) => ({
    name,
    topicId: topic.topicId,
    errorCode: code,
    errorMessage: message,
  })
  const mayDeleteAll = session.authorize('DELETE', 'CLUSTER', CLUSTER_RESOURCE_NAME)
  const name = topic.name ?? image.topics.getById(topic.topicId)?.name
  // The controller may already know this id, and would delete the topic without a check.
  if (name === undefined) return mayDeleteAll ? null : refuse(new KafkaError('UNKNOWN_TOPIC_ID'), null)
  const mayDescribe = mayDeleteAll || session.authorize('DESCRIBE', 'TOPIC', name)
  if (session.authorizeTopicOrClusterAndLog('DELETE', name) && (mayDescribe || topic.name === null))
    return null
  if (mayDescribe && image.topics.get(name) === undefined)
    return refuse(new KafkaError('UNKNOWN_TOPIC_OR_PARTITION'), name)
  return refuse(
    new KafkaError('TOPIC_AUTHORIZATION_FAILED', 'The principal is not authorized to delete the topic.'),
    mayDescribe ? name : topic.name,
  )
}
