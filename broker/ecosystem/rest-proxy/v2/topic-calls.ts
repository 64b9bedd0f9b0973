/** Topics, partitions, offsets and brokers in v2. */
import type { PartitionMetadata } from '../../../client/index.ts'
import { type ApiCall, jsonCall } from '../api-call.ts'
import { findTopic, listTopics, partitionOf, readOffsets, readTopicConfigs } from '../read-cluster.ts'

/** The calls. */
export const TOPIC_CALLS: readonly ApiCall[] = [
  jsonCall('GET /topics', { summary: 'List the topics' }, async (context) =>
    (await listTopics(context)).map(({ name }) => name),
  ),
  jsonCall('GET /topics/{topic}', { summary: 'Describe a topic' }, async (context) => {
    const { name, partitions } = await findTopic(context)
    const configs = await readTopicConfigs(context, name)
    return {
      name,
      configs: Object.fromEntries(configs.map((config) => [config.name, config.value])),
      partitions: partitions.map(describePartition),
    }
  }),
  jsonCall('GET /topics/{topic}/partitions', { summary: 'List the partitions of a topic' }, async (context) =>
    (await findTopic(context)).partitions.map(describePartition),
  ),
  jsonCall(
    'GET /topics/{topic}/partitions/{partition}',
    { summary: 'Describe a partition' },
    async (context) =>
      describePartition(partitionOf(await findTopic(context), context.request.param('partition'))),
  ),
  jsonCall(
    'GET /topics/{topic}/partitions/{partition}/offsets',
    { summary: 'Get the first and the end offset of a partition' },
    async (context) => {
      const topic = await findTopic(context)
      const partitions = [
        { topic: topic.name, partition: partitionOf(topic, context.request.param('partition')).partition },
      ]
      const [first] = await readOffsets(context, partitions, 'first')
      const [end] = await readOffsets(context, partitions, 'end')
      return { beginning_offset: first, end_offset: end }
    },
  ),
  jsonCall('GET /brokers', { summary: 'List the ids of the brokers' }, async ({ caller }) => ({
    brokers: (await caller.client.metadata({ topics: [], fresh: true })).brokers.map(
      ({ brokerId }) => brokerId,
    ),
  })),
]

function describePartition({ partition, leaderId, replicas, inSyncReplicas }: PartitionMetadata): object {
  return {
    partition,
    leader: leaderId,
    replicas: replicas.map((broker) => ({
      broker,
      leader: broker === leaderId,
      in_sync: inSyncReplicas.includes(broker),
    })),
  }
}
