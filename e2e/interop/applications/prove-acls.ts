/** Runs a framework with all rights, derives its ACLs, and runs it again with only those, in a new process and a new cluster. */

import fs from 'node:fs'
import path from 'node:path'
import { parse, stringify } from 'yaml'
import { toObserved } from '#contract/kafka/clients'
import { MINUTE_MS } from '../../../broker/base/units.ts'
import { formatPermissions } from '../../../electron/engines/config-files/format-permissions.ts'
import { startCluster } from '../../../electron/library.ts'
import { expectEqual } from '../checks.ts'
import { startJavaWorker, watchWorker } from '../connect/connect-workers.ts'
import type { Program, RunContext } from '../program.ts'
import { javaCommand, springCommand } from '../toolchains.ts'

type Cluster = Awaited<ReturnType<typeof startCluster>>

/** It resolves when the application has done its work and has stopped. */
type Work = (run: RunContext, cluster: Cluster) => Promise<void>

const PASSWORD = 'password-of-the-application'
const LOGIN = {
  'security.protocol': 'SASL_PLAINTEXT',
  'sasl.mechanism': 'SCRAM-SHA-512',
  'sasl.jaas.config': `org.apache.kafka.common.security.scram.ScramLoginModule required username="app" password="${PASSWORD}";`,
}
const ALL_RIGHTS = ['topic', 'group', 'transactionalId']
  .map((type) => ({ resource: { type, name: '*' }, operations: ['All'] }))
  .concat({ resource: { type: 'cluster', name: 'kafka-cluster' }, operations: ['All'] })

const hasCommitted = async (cluster: Cluster, topic: string) => (await cluster.records(topic)).length > 0

const runStreams: Work = async ({ commands, folder }, cluster) => {
  await cluster.produce('lines', [{ value: 'one two' }])
  const args = [cluster.bootstrap, path.join(folder, 'state'), ...Object.entries(LOGIN).flat()]
  const streams = watchWorker(commands.start(javaCommand('WordCount', args)))
  await streams.waitUntil(() => hasCommitted(cluster, 'counts'))
  await streams.stop()
}

const runSpring: Work = async ({ commands }, cluster) => {
  await cluster.produce('shop.in', [{ value: '{"id":"o1"}' }])
  const properties = Object.entries(LOGIN).map(
    ([name, value]) => `--spring.kafka.properties.${name}=${value}`,
  )
  const spring = watchWorker(
    commands.start(springCommand([cluster.bootstrap, 'shop', 'transaction', 'false', '1', ...properties])),
  )
  await spring.waitUntil(() => hasCommitted(cluster, 'shop.out'))
  await spring.stop()
}

const runConnect: Work = async (run, cluster) => {
  const [source, target] = [path.join(run.folder, 'source.txt'), path.join(run.folder, 'target.txt')]
  fs.writeFileSync(source, 'a line\n')
  const logins = ['', 'producer.', 'consumer.', 'admin.'].flatMap((prefix) =>
    Object.entries(LOGIN).map(([name, value]) => [prefix + name, value]),
  )
  const worker = await startJavaWorker({ ...run, bootstrap: cluster.bootstrap }, Object.fromEntries(logins))
  await worker.waitUntilHealthy()
  await worker.call('PUT /connectors/files/config', {
    'connector.class': 'FileStreamSource',
    file: source,
    topic: 'lines',
  })
  await worker.call('PUT /connectors/archive/config', {
    'connector.class': 'FileStreamSink',
    file: target,
    topics: 'lines',
  })
  await worker.waitUntil(() => fs.existsSync(target) && fs.readFileSync(target, 'utf8') === 'a line\n')
  await worker.stop()
}

export const aclPrograms: readonly Program[] = (
  [
    ['Kafka Streams', 'java', 'kafka', runStreams],
    ['Spring Boot', 'spring', 'spring-boot', runSpring],
    ['Kafka Connect', 'java', 'kafka', runConnect],
  ] as const
).map(([name, toolchain, packageName, work]) => ({
  name: `Derived ACLs: ${name}`,
  toolchain,
  package: packageName,
  checksDescription: 'it is one application, and works in a new process with only its derived ACLs',
  timeoutMs: 8 * MINUTE_MS,
  isSingleBroker: true,
  run: async (run) => runWithAcls(run, work, await runWithAcls(run, work, ALL_RIGHTS)).then(() => {}),
}))

/** Returns the ACLs that Loupe derives. */
async function runWithAcls(run: RunContext, work: Work, acls: unknown): Promise<unknown> {
  const folder = fs.mkdtempSync(path.join(run.folder, 'run-'))
  const resource = (kind: string, name: string, spec: object) =>
    stringify({ apiVersion: 'kafka.strimzi.io/v1', kind, metadata: { name }, spec })
  process.env['LOUPE_SECRET_APP_PASSWORD'] = PASSWORD
  const documents = [
    ...['lines', 'counts', 'shop.in', 'shop.out'].map((name) =>
      resource('KafkaTopic', name, { partitions: 1 }),
    ),
    resource('KafkaUser', 'app', {
      authentication: { type: 'scram-sha-512' },
      authorization: { type: 'simple', acls },
    }),
  ]
  const file = path.join(folder, 'cluster.yaml')
  fs.writeFileSync(file, documents.join('---\n'))
  const cluster = await startCluster({ brokers: 1, security: 'sasl_plaintext', apply: file })
  try {
    await work({ ...run, folder }, cluster)
    const { clients, findings } = await cluster.clients.list()
    const names = clients.flatMap(({ name, isOwn }) => (isOwn ? [] : name))
    expectEqual(`the number of applications in ${names.join(', ')}`, names.length, 1)
    expectEqual(
      'refusals',
      findings.flatMap(({ kind, message }) => (kind === 'denied' ? message : [])),
      [],
    )
    const text = formatPermissions(toObserved(await cluster.clients.describe(names[0] ?? '')), 'KafkaUser')
    run.commands.log(`${names.join()}\n${text}`)
    return parse(text).spec.authorization.acls
  } finally {
    await cluster.stop()
  }
}
