import { findDuplicates } from '../../base/index.ts'
import { createTopics } from '../../protocol/generated/create-topics.ts'
import { errorCode, KafkaError } from '../../protocol/index.ts'
import { METADATA_TOPIC } from '../metadata/metadata-batches.ts'
import { failCreateTopics } from './failures.ts'
import { brokerHandler } from './services.ts'
import { splitBy } from './split-by.ts'

/**
 * CreateTopics (key 19), v2-v7. The broker forwards to the controller only the topics that the client is authorized to
 * create. The response contains the configs of a topic only if the client is authorized to describe them.
 */
export const createTopicsHandler = brokerHandler({
  api: createTopics,
  versions: { min: 2, max: 7 },
  async handle(request, { services, session }) {
    if (!session.hasAuthorizer) return services.controller.send(createTopics, request)
    // The controller refuses these names, and that error comes before a denial.
    const invalidNames = findDuplicates(request.topics.map(({ name }) => name)).add(METADATA_TOPIC)
    const [allowedTopics, deniedTopics] = splitBy(
      request.topics,
      ({ name }) => invalidNames.has(name) || session.authorizeTopicOrClusterAndLog('CREATE', name),
    )
    const { topics: controllerResults } =
      allowedTopics.length === 0
        ? { topics: [] }
        : await services.controller.send(createTopics, { ...request, topics: allowedTopics })
    const deniedResponse = failCreateTopics(new KafkaError('TOPIC_AUTHORIZATION_FAILED'), {
      ...request,
      topics: deniedTopics,
    })
    return {
      topics: [
        ...controllerResults.map((topic) =>
          topic.errorCode !== 0 || session.authorize('DESCRIBE_CONFIGS', 'TOPIC', topic.name)
            ? topic
            : { ...topic, ...HIDDEN_CONFIGS },
        ),
        ...deniedResponse.topics,
      ],
    }
  },
  fail: failCreateTopics,
})

const HIDDEN_CONFIGS = {
  topicConfigErrorCode: errorCode('TOPIC_AUTHORIZATION_FAILED'),
  numPartitions: -1,
  replicationFactor: -1,
  configs: [],
}
