/** Tests that nodes connect to each other on the configured listeners. */
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { ClientConnection } from '../../client/connection/client-connection.ts'
import { createClientRuntime } from '../../client/connection/client-runtime.ts'
import type { ClientAccess } from '../../client/connection/secured-network.ts'
import { KafkaClient } from '../../client/index.ts'
import { internalAccessOf } from '../../launch/internal-access.ts'
import { describeQuorum } from '../../protocol/generated/describe-quorum.ts'
import { startTestCluster } from '../../testing/start-test-cluster.ts'
import { createTemporaryFolder } from '../../testing/temporary-folder.ts'
import { WAIT_TIMEOUT_MS } from '../../testing/time-limits.ts'
import { nodeAccessFor } from './security/node-credentials.ts'

/** All clusters in this file use one data directory and reuse its certificates, because generating keys is slow. */
const dataDir = createTemporaryFolder()

it.each([
  ['SSL', 'SASL_SSL'],
  ['SASL_SSL', 'SSL'],
  ['PLAINTEXT', 'SASL_PLAINTEXT'],
] as const)(
  'replicates records when the inter-broker listener uses %s and the controller listener uses %s',
  async (interBrokerProtocol, controllerProtocol) => {
    const cluster = await startTestCluster({
      dataDir,
      brokers: 2,
      combined: true,
      security: 'sasl_plaintext',
      listeners: [
        { name: 'REPLICATION', protocol: interBrokerProtocol },
        { name: 'QUORUM', protocol: controllerProtocol },
      ],
      configs: {
        'inter.broker.listener.name': 'REPLICATION',
        'controller.listener.names': 'QUORUM',
        'min.insync.replicas': 2,
        'ssl.principal.mapping.rules': 'DEFAULT',
        'super.users': interBrokerProtocol === 'PLAINTEXT' ? 'User:ANONYMOUS' : 'User:admin',
      },
    })
    const { supervisor } = cluster
    const { bootstrapServers, credentials } = internalAccessOf(supervisor)
    const client = new KafkaClient({
      bootstrapServers,
      clientId: 'test',
      runtime: createClientRuntime(credentials),
    })
    onTestFinished(async () => {
      await client.close()
      await cluster.stop()
      supervisor.directory.clear()
    })
    expect(cluster.listeners).toEqual({ REPLICATION: bootstrapServers.join() })
    expect(Object.keys(supervisor.brokers[0]?.listenerPorts ?? {})).toEqual(['REPLICATION', 'SASL_PLAINTEXT'])
    await client.admin.createTopics([{ name: 'orders', partitionCount: 1, replicationFactor: 2 }])
    // The send succeeds only after both replicas have the record, so it proves that replication works.
    expect(await client.producer().send({ topic: 'orders', key: null, value: null })).toMatchObject({
      offset: 0,
    })
    const { nodes } = await client.send(describeQuorum, QUORUM_REQUEST, { broker: 'any' })
    expect(nodes[0]?.listeners).toMatchObject([{ name: 'QUORUM' }])

    const { username = '', password = '', authority = '', key, certificate } = cluster.client ?? {}
    const adminAccess: ClientAccess = {
      sasl: controllerProtocol === 'SSL' ? null : { mechanism: 'PLAIN', username, password },
      tls:
        controllerProtocol === 'SASL_PLAINTEXT'
          ? null
          : { trustedCertificates: authority, pem: `${key}${certificate}` },
    }
    const { security, configs } = supervisor.options
    const nodeAccess = nodeAccessFor('controller', { security, configs: new Map(Object.entries(configs)) })
    const port = nodes[0]?.listeners[0]?.port ?? 0
    expect(await describeQuorumAt(port, nodeAccess)).toMatchObject({ errorCode: 0 })
    // The controller listener rejects the admin user. The error message varies, because a TLS server can close or reset
    // the connection.
    await expect(describeQuorumAt(port, adminAccess)).rejects.toMatchObject(
      controllerProtocol === 'SSL' ? { errorName: 'NETWORK_EXCEPTION' } : { code: 'SASL' },
    )
  },
)

it('fails with an error that names the trust store if the trust store cannot be read', async () => {
  const configs = { 'ssl.truststore.location': path.join(dataDir, 'security/truststore.p12') }
  await expect(
    startTestCluster({ dataDir, brokers: 1, combined: true, security: 'ssl', configs }),
  ).rejects.toThrow('truststore.p12 cannot be opened: the password is incorrect')
})

const QUORUM_REQUEST = { topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }] }

async function describeQuorumAt(port: number, access: ClientAccess | null) {
  const options = { host: '127.0.0.1', port, clientId: 'test', connectTimeoutMs: WAIT_TIMEOUT_MS }
  const connection = await ClientConnection.open(createClientRuntime(access), options)
  return connection
    .send(describeQuorum, QUORUM_REQUEST, { version: 2, timeoutMs: WAIT_TIMEOUT_MS })
    .finally(() => connection.close())
}
