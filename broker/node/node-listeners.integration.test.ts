/** Nodes connect to each other on the selected listeners. */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { KafkaClient } from '../client/index.ts'
import { internalAccessTo, runtimeWith } from '../internal-access.ts'
import { ClientConnection } from '../net/client-connection.ts'
import type { ClientAccess } from '../net/secured-network.ts'
import { startCluster } from '../start-cluster.ts'
import { PATIENCE_MS } from '../testing/time-limits.ts'
import { describeQuorum } from '../wire/generated/describe-quorum.ts'
import { nodeAccessTo } from './node-credentials.ts'

/** The clusters share their certificates, because new keys are expensive. */
const dataDir = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-listeners-'))
afterAll(() => fs.rmSync(dataDir, { recursive: true, force: true }))

it.each([
  ['SSL', 'SASL_SSL'],
  ['SASL_SSL', 'SSL'],
  ['PLAINTEXT', 'SASL_PLAINTEXT'],
] as const)('replicates with %s between brokers and %s to the controller', async (brokers, controllers) => {
  const cluster = await startCluster({
    dataDir,
    brokers: 2,
    combined: true,
    security: 'sasl_plaintext',
    listeners: [
      { name: 'REPLICATION', protocol: brokers },
      { name: 'QUORUM', protocol: controllers },
    ],
    configs: {
      'inter.broker.listener.name': 'REPLICATION',
      'controller.listener.names': 'QUORUM',
      'min.insync.replicas': 2,
      'ssl.principal.mapping.rules': 'DEFAULT',
      'super.users': brokers === 'PLAINTEXT' ? 'User:ANONYMOUS' : 'User:admin',
    },
  })
  const { supervisor } = cluster
  const { bootstrapServers, credentials } = internalAccessTo(supervisor)
  const client = new KafkaClient({ bootstrapServers, clientId: 'test', runtime: runtimeWith(credentials) })
  onTestFinished(async () => {
    await client.close()
    await cluster.stop()
    supervisor.directory.clear()
  })
  expect(cluster.listeners).toEqual({ REPLICATION: bootstrapServers.join() })
  expect(Object.keys(supervisor.brokers[0]?.listenerPorts ?? {})).toEqual(['REPLICATION', 'SASL_PLAINTEXT'])
  await client.admin.createTopics([{ name: 'orders', partitionCount: 1, replicationFactor: 2 }])
  // The producer waits for both replicas.
  expect(await client.producer().send({ topic: 'orders', key: null, value: null })).toMatchObject({
    offset: 0,
  })
  const { nodes } = await client.send(describeQuorum, QUORUM_REQUEST, { broker: 'any' })
  expect(nodes[0]?.listeners).toMatchObject([{ name: 'QUORUM' }])

  const { username = '', password = '', authority = '', key, certificate } = cluster.client ?? {}
  const adminAccess: ClientAccess = {
    sasl: controllers === 'SSL' ? null : { mechanism: 'PLAIN', username, password },
    tls: controllers === 'SASL_PLAINTEXT' ? null : { trusted: authority, pem: `${key}${certificate}` },
  }
  const { security, configs } = supervisor.options
  const nodeAccess = nodeAccessTo('controller', { security, configs: new Map(Object.entries(configs)) })
  const port = nodes[0]?.listeners[0]?.port ?? 0
  expect(await describeQuorumAt(port, nodeAccess)).toMatchObject({ errorCode: 0 })
  // The message varies, because a TLS server can close or reset the connection.
  await expect(describeQuorumAt(port, adminAccess)).rejects.toBeInstanceOf(Error)
})

it('names the trust store that it cannot read', async () => {
  const configs = { 'ssl.truststore.location': path.join(dataDir, 'security/truststore.p12') }
  await expect(
    startCluster({ dataDir, brokers: 1, combined: true, security: 'ssl', configs }),
  ).rejects.toThrow('truststore.p12 needs another password')
})

const QUORUM_REQUEST = { topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }] }

async function describeQuorumAt(port: number, access: ClientAccess | null) {
  const options = { host: '127.0.0.1', port, clientId: 'test', connectTimeoutMs: PATIENCE_MS }
  const connection = await ClientConnection.open(runtimeWith(access), options)
  return connection
    .send(describeQuorum, QUORUM_REQUEST, { version: 2, timeoutMs: PATIENCE_MS })
    .finally(() => connection.close())
}
