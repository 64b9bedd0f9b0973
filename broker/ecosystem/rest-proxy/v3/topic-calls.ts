/** Topics, partitions and replicas in v3. */
import { z } from 'zod'
import { type PartitionMetadata, type TopicMetadata, throwFirstError } from '../../../client/index.ts'
import { type ApiCall, type CallContext, jsonCall, Name, Partition } from '../api-call.ts'
import { findTopic, listTopics, partitionOf } from '../read-cluster.ts'
import { CLUSTER, findCluster, orNotFound, type Resource } from './resource.ts'

const TOPIC = `${CLUSTER}/topics/{topic}` as const
const PARTITION = `${TOPIC}/partitions/{partition}` as const
/** Kafka refuses more partitions than this in one request. */
const MAX_PARTITIONS = 10_000

const Creation = z.object({
  topic_name: Name,
  partitions_count: z.int().min(-1).max(MAX_PARTITIONS).nullish(),
  replication_factor: z.int().min(-1).max(32_767).nullish(),
  replicas_assignments: z
    .array(z.object({ partition_id: Partition, broker_ids: z.array(Partition) }))
    .nullish(),
  configs: z.array(z.object({ name: Name, value: z.string().nullish() })).nullish(),
  validate_only: z.boolean().nullish(),
})
const Growth = z.object({ partitions_count: z.int().min(1).max(MAX_PARTITIONS) })

/** The calls. */
export const TOPIC_CALLS: readonly ApiCall[] = [
  jsonCall(`GET ${CLUSTER}/topics`, { summary: 'List the topics' }, async (context) => {
    const cluster = await findCluster(context)
    return cluster.list(
      'KafkaTopic',
      'topics',
      (await listTopics(context)).map((topic) => describeTopic(cluster, topic)),
    )
  }),
  jsonCall(`POST ${CLUSTER}/topics`, { summary: 'Create a topic', body: Creation, status: 201 }, createTopic),
  jsonCall(`GET ${TOPIC}`, { summary: 'Describe a topic' }, async (context) =>
    describeTopic(await findCluster(context), await findTopic(context)),
  ),
  jsonCall(`PATCH ${TOPIC}`, { summary: 'Add partitions', body: Growth }, async (context, { value }) => {
    const [cluster, topic] = [await findCluster(context), await findTopic(context)]
    await context.caller.client.admin.createPartitions(topic.name, value.partitions_count)
    // The broker that answers a lookup may not know the partitions yet.
    return { ...describeTopic(cluster, topic), partitions_count: value.partitions_count }
  }),
  jsonCall(`DELETE ${TOPIC}`, { summary: 'Delete a topic', status: 204 }, async (context) => {
    await findCluster(context)
    throwFirstError(await context.caller.client.admin.deleteTopics([(await findTopic(context)).name]))
  }),
  jsonCall(`GET ${TOPIC}/partitions`, { summary: 'List the partitions of a topic' }, async (context) => {
    const [cluster, { name, partitions }] = [await findCluster(context), await findTopic(context)]
    return cluster.child('topics', name).list(
      'KafkaPartition',
      'partitions',
      partitions.map((partition) => describePartition(cluster, name, partition)),
    )
  }),
  jsonCall(`GET ${PARTITION}`, { summary: 'Describe a partition' }, async (context) =>
    describePartition(...(await findPartition(context))),
  ),
  jsonCall(`GET ${PARTITION}/replicas`, { summary: 'List the replicas of a partition' }, async (context) => {
    const [cluster, name, partition] = await findPartition(context)
    const resource = cluster.child('topics', name).child('partitions', partition.partition)
    return resource.list('KafkaReplica', 'replicas', [...describeReplicas(cluster, name, partition).values()])
  }),
  jsonCall(`GET ${PARTITION}/replicas/{broker}`, { summary: 'Describe a replica' }, async (context) => {
    const id = context.request.param('broker')
    return orNotFound(describeReplicas(...(await findPartition(context))).get(id), `replica on broker ${id}`)
  }),
]

async function createTopic(
  context: CallContext,
  { value }: { readonly value: z.infer<typeof Creation> },
): Promise<object> {
  const cluster = await findCluster(context)
  const assignments =
    value.replicas_assignments?.map((item) => ({
      partition: item.partition_id,
      brokerIds: item.broker_ids,
    })) ?? []
  const topic = {
    name: value.topic_name,
    partitionCount: value.partitions_count ?? -1,
    replicationFactor: value.replication_factor ?? -1,
    configs: new Map(
      value.configs?.flatMap((config) =>
        typeof config.value === 'string' ? [[config.name, config.value] as const] : [],
      ),
    ),
    assignments,
  }
  throwFirstError(
    await context.caller.client.admin.createTopics([topic], { validateOnly: value.validate_only === true }),
  )
  // A count is 0 if the brokers chose it and have not published the topic yet, or only validated it.
  const found = await findTopic(context, topic.name).catch(() => ({
    name: topic.name,
    isInternal: false,
    partitions: [],
  }))
  return {
    ...describeTopic(cluster, found),
    ...(topic.partitionCount > 0 && { partitions_count: topic.partitionCount }),
    ...(topic.replicationFactor > 0 && { replication_factor: topic.replicationFactor }),
  }
}

async function findPartition(context: CallContext): Promise<[Resource, string, PartitionMetadata]> {
  const [cluster, topic] = [await findCluster(context), await findTopic(context)]
  return [cluster, topic.name, partitionOf(topic, context.request.param('partition'))]
}

function describeTopic(
  cluster: Resource,
  { name, isInternal, partitions }: Pick<TopicMetadata, 'name' | 'isInternal' | 'partitions'>,
): object {
  const resource = cluster.child('topics', name.toWellFormed())
  return resource.describe('KafkaTopic', {
    topic_name: name,
    is_internal: isInternal,
    replication_factor: partitions[0]?.replicas.length ?? 0,
    partitions_count: partitions.length,
    partitions: resource.link('partitions'),
    configs: resource.link('configs'),
  })
}

function describePartition(
  cluster: Resource,
  topic: string,
  { partition, leaderId }: PartitionMetadata,
): object {
  const resource = cluster.child('topics', topic).child('partitions', partition)
  return resource.describe('KafkaPartition', {
    topic_name: topic,
    partition_id: partition,
    leader: leaderId < 0 ? null : resource.child('replicas', leaderId).link(),
    replicas: resource.link('replicas'),
  })
}

/** The keys are the ids of the brokers. */
function describeReplicas(
  cluster: Resource,
  topic: string,
  { partition, leaderId, replicas, inSyncReplicas }: PartitionMetadata,
): Map<string, object> {
  const resource = cluster.child('topics', topic).child('partitions', partition)
  return new Map(
    replicas.map((id) => [
      String(id),
      resource.child('replicas', id).describe('KafkaReplica', {
        topic_name: topic,
        partition_id: partition,
        broker_id: id,
        is_leader: id === leaderId,
        is_in_sync: inSyncReplicas.includes(id),
        broker: cluster.child('brokers', id).link(),
      }),
    ]),
  )
}
