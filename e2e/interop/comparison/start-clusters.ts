/** Starts Apache Kafka and Loupe with equal settings. */
import { type RunningCluster, startCluster } from '#broker/launch'
import { findFreePort, type KafkaRun, startApacheKafka } from '../apache-kafka.ts'
import { withLoupeClient } from '../kafka-tools/tool.ts'
import { newKafkaCommand } from '../toolchains.ts'
import { type Listeners, PASSWORD } from './peer.ts'

function createCommonConfigs(brokerCount: number): Record<string, string> {
  return {
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'delegation.token.secret.key': 'comparison',
    'sasl.enabled.mechanisms': 'SCRAM-SHA-256',
    'super.users': 'User:ANONYMOUS;User:root',
    'default.replication.factor': String(brokerCount),
    // One broker then coordinates all groups, so a request for several groups has one right address.
    'offsets.topic.num.partitions': '1',
    'transaction.state.log.num.partitions': '1',
    'share.coordinator.state.topic.num.partitions': '1',
    // With these delays, a response would depend on the time since the previous request.
    'group.initial.rebalance.delay.ms': '0',
    'group.streams.initial.rebalance.delay.ms': '0',
    'group.consumer.assignment.interval.ms': '0',
    'group.share.assignment.interval.ms': '0',
    'group.streams.assignment.interval.ms': '0',
    // The generated records are decades old, so each periodic check would expire their producers.
    'log.retention.check.interval.ms': '86400000',
    'producer.id.expiration.check.interval.ms': '86400000',
  }
}

export async function startKafka(run: KafkaRun): Promise<Listeners> {
  const sasl: string[] = []
  for (let index = 0; index < run.brokerCount; index += 1) sasl.push(`127.0.0.1:${await findFreePort()}`)
  const bootstrap = await startApacheKafka({ ...run, java: newKafkaCommand }, (config) => ({
    ...config,
    ...createCommonConfigs(run.brokerCount),
    'group.streams.topology.description.plugin.class':
      'org.apache.kafka.server.streams.InMemoryTopologyDescriptionPlugin',
    listeners: `${config['listeners']},SASL_PLAINTEXT://${sasl[Number(config['node.id']) - 1]}`,
    'listener.security.protocol.map': `${config['listener.security.protocol.map']},SASL_PLAINTEXT:SASL_PLAINTEXT`,
    'listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config':
      'org.apache.kafka.common.security.scram.ScramLoginModule required;',
  }))
  await addUsers({ bootstrap })
  return { plaintext: bootstrap.split(','), sasl }
}

export async function startLoupe(run: KafkaRun): Promise<{ cluster: RunningCluster; listeners: Listeners }> {
  const cluster = await startCluster({
    brokers: run.brokerCount,
    security: 'sasl_plaintext',
    listeners: [{ name: 'OPEN', protocol: 'PLAINTEXT' }],
    configs: createCommonConfigs(run.brokerCount),
  })
  const bootstrap = cluster.listeners['OPEN'] ?? ''
  await addUsers({ bootstrap })
  return { cluster, listeners: { plaintext: bootstrap.split(','), sasl: cluster.bootstrap.split(',') } }
}

function addUsers(run: { readonly bootstrap: string }): Promise<void> {
  return withLoupeClient(run, async ({ admin }) => {
    for (const user of ['root', 'guest'])
      await admin.setScramPassword({ user, password: PASSWORD, mechanism: 'SCRAM-SHA-256' })
  })
}
