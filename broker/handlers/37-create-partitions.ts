import { createPartitions } from '../wire/generated/create-partitions.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import { failCreatePartitions } from './failures.ts'
import { brokerHandler } from './services.ts'
import { splitBy } from './split-by.ts'

/**
 * CreatePartitions (key 37), v0-v3. The broker forwards the topics that the client is authorized to alter to the
 * controller.
 */
export const createPartitionsHandler = brokerHandler({
  api: createPartitions,
  versions: { min: 0, max: 3 },
  async handle(request, { services, session }) {
    const [allowed, denied] = splitBy(request.topics, ({ name }) => session.check('ALTER', 'TOPIC', name))
    if (denied.length === 0) return services.controller.send(createPartitions, request)
    const failed = failCreatePartitions(new KafkaError('TOPIC_AUTHORIZATION_FAILED'), {
      ...request,
      topics: denied,
    })
    if (allowed.length === 0) return failed
    const { results } = await services.controller.send(createPartitions, { ...request, topics: allowed })
    return { results: [...results, ...failed.results] }
  },
  fail: failCreatePartitions,
})
