/** Three brokers of Apache Kafka behind a VPN, with SCRAM, a login that may only read its team's topics, and transactions. */
import type { KafkaClient } from '#broker/client'
import { throwFirstError } from '#broker/client/failures'
import { grant } from '../../electron/testing/rights/shared-cluster.ts'
import { startFarCluster } from './far-searches.ts'

export const TOPIC = 'prod.eu-west-1.checkout.customer-order-placed.v1'
export const USER = 'checkout-reader'
export const COMMITTED_COUNT = 12_000
export const GROUP_IDS = Array.from(
  { length: 9 },
  (_, index) => `prod.billing-service.order-listener-${index}`,
)
const PARTITION_COUNT = 12
const ABORTED_COUNT = 600

export async function startSickKafka(resources: AsyncDisposableStack) {
  const { owner, link, ports } = await startFarCluster(resources, {
    'listener.security.protocol.map': 'NEAR:PLAINTEXT,FAR:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT',
    'sasl.enabled.mechanisms': 'SCRAM-SHA-256',
    'listener.name.far.scram-sha-256.sasl.jaas.config':
      'org.apache.kafka.common.security.scram.ScramLoginModule required;',
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'super.users': 'User:ANONYMOUS',
    'offsets.topic.num.partitions': 6,
    'transaction.state.log.num.partitions': 2,
  })
  await grant(owner, USER, [
    ['ALLOW', 'READ', 'TOPIC', 'prod.'],
    ['ALLOW', 'DESCRIBE_CONFIGS', 'TOPIC', 'prod.'],
    ['ALLOW', 'READ', 'GROUP', 'prod.'],
  ])
  await fill(owner)
  return { link, ports }
}

async function fill(owner: KafkaClient): Promise<void> {
  const topic = { name: TOPIC, partitionCount: PARTITION_COUNT, replicationFactor: 3 }
  throwFirstError(await owner.admin.createTopics([topic], { timeoutMs: 60_000 }))
  const producer = owner.transactionalProducer({ transactionalId: 'checkout' })
  await producer.init({ timeoutMs: 60_000 })
  const write = async (ending: 'commit' | 'abort', first: number, count: number) => {
    const records = Array.from({ length: count }, (_, index) => ({
      partition: index % PARTITION_COUNT,
      key: Buffer.from(`order-${first + index}`),
      value: Buffer.from(JSON.stringify({ orderId: `order-${first + index}`, total: index % 97, ending })),
    }))
    await producer.begin()
    await producer.sendBatch(TOPIC, records)
    await producer[ending]()
  }
  await write('commit', 100_000, COMMITTED_COUNT / 2)
  await write('abort', 200_000, ABORTED_COUNT)
  await write('commit', 300_000, COMMITTED_COUNT / 2)
  await producer.close()
  const offsets = Array.from({ length: PARTITION_COUNT }, (_, partition) => ({
    topic: TOPIC,
    partition,
    offset: 100,
  }))
  for (const groupId of GROUP_IDS) throwFirstError(await owner.admin.alterGroupOffsets(groupId, offsets))
}
