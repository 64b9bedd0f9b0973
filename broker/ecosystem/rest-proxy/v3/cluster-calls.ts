/** The cluster and its brokers in v3. They are read only. */
import type { BrokerAddress } from '../../../client/index.ts'
import { type ApiCall, type CallContext, jsonCall } from '../api-call.ts'
import { CLUSTER, findCluster, orNotFound, Resource } from './resource.ts'

/** The calls. */
export const CLUSTER_CALLS: readonly ApiCall[] = [
  jsonCall('GET /v3/clusters', { summary: 'List the one cluster of the proxy' }, async (context) => ({
    kind: 'KafkaClusterList',
    metadata: { self: `${context.origin}/v3/clusters`, next: null },
    data: [await describeCluster(context, await Resource.ofCluster(context, null))],
  })),
  jsonCall(`GET ${CLUSTER}`, { summary: 'Describe the cluster' }, async (context) =>
    describeCluster(context, await findCluster(context)),
  ),
  jsonCall(`GET ${CLUSTER}/brokers`, { summary: 'List the brokers' }, async (context) => {
    const cluster = await findCluster(context)
    const { brokers } = await context.caller.client.metadata({ topics: [], fresh: true })
    return cluster.list(
      'KafkaBroker',
      'brokers',
      brokers.map((broker) => describeBroker(cluster, broker)),
    )
  }),
  jsonCall(`GET ${CLUSTER}/brokers/{broker}`, { summary: 'Describe a broker' }, async (context) => {
    const cluster = await findCluster(context)
    const id = context.request.param('broker')
    const { brokers } = await context.caller.client.metadata({ topics: [], fresh: true })
    return describeBroker(
      cluster,
      orNotFound(
        brokers.find(({ brokerId }) => String(brokerId) === id),
        `broker ${id}`,
      ),
    )
  }),
]

async function describeCluster({ caller }: CallContext, cluster: Resource): Promise<object> {
  const { controllerId } = await caller.client.metadata({ topics: [] })
  return cluster.describe('KafkaCluster', {
    controller: cluster.child('brokers', controllerId).link(),
    brokers: cluster.link('brokers'),
    consumer_groups: cluster.link('consumer-groups'),
    topics: cluster.link('topics'),
  })
}

function describeBroker(cluster: Resource, { brokerId, host, port, rack }: BrokerAddress): object {
  return cluster.child('brokers', brokerId).describe('KafkaBroker', { broker_id: brokerId, host, port, rack })
}
