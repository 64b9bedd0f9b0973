import { findDuplicates } from '../../base/index.ts'
import { createPartitions } from '../../protocol/generated/create-partitions.ts'
import { KafkaError } from '../../protocol/index.ts'
import { failCreatePartitions } from './failures.ts'
import { brokerHandler } from './services.ts'
import { splitBy } from './split-by.ts'

/**
 * CreatePartitions (key 37), v0-v3. The broker forwards to the controller only the topics that the client is authorized
 * to alter.
 */
export const createPartitionsHandler = brokerHandler({
  api: createPartitions,
  versions: { min: 0, max: 3 },
  async handle(request, { services, session }) {
    // The controller refuses these names, and that error comes before a denial.
    const duplicateNames = findDuplicates(request.topics.map(({ name }) => name))
    const [allowedTopics, deniedTopics] = splitBy(
      request.topics,
      ({ name }) => duplicateNames.has(name) || session.authorizeAndLog('ALTER', 'TOPIC', name),
    )
    if (deniedTopics.length === 0) return services.controller.send(createPartitions, request)
    const deniedResponse = failCreatePartitions(new KafkaError('TOPIC_AUTHORIZATION_FAILED'), {
      ...request,
      topics: deniedTopics,
    })
    if (allowedTopics.length === 0) return deniedResponse
    const { results } = await services.controller.send(createPartitions, {
      ...request,
      topics: allowedTopics,
    })
    return { results: [...results, ...deniedResponse.results] }
  },
  fail: failCreatePartitions,
})
