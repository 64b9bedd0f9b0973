/** The cluster of a Compose file against Apache Kafka with the same settings, and `loupe cluster` with such a file. */
import fs from 'node:fs'
import path from 'node:path'
import kafkajs from 'kafkajs'
import { expect, it, onTestFinished } from 'vitest'
import { findFreePorts } from '#broker/system/ports/free-ports'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { startCluster } from '../../electron/library.ts'
import { REQUIRES_APACHE_KAFKA, startApacheBroker } from '../../electron/testing/rights/apache-listeners.ts'

/** Where a node is, and how it reaches the others. The report describes the listeners in lines of their own. */
const PLACE_CONFIG = /listener|^(log\.dirs?|process\.roles|controller\.quorum\.voters)$/

const connect = (server: string) =>
  new kafkajs.Kafka({ brokers: [server], retry: { retries: 0 }, logLevel: kafkajs.logLevel.NOTHING })

async function withAdmin<Result>(server: string, use: (admin: kafkajs.Admin) => Promise<Result>) {
  const admin = connect(server).admin()
  await admin.connect()
  return use(admin).finally(() => admin.disconnect())
}

async function readConfigs(server: string) {
  const resources = [{ type: kafkajs.ConfigResourceTypes.BROKER, name: '1' }]
  const result = await withAdmin(server, (admin) =>
    admin.describeConfigs({ resources, includeSynonyms: false }),
  )
  return new Map(result.resources[0]?.configEntries.map((each) => [each.configName, each.configValue]))
}

function writeProject(services: string): string {
  const folder = path.join(createTemporaryFolder(), 'shop')
  fs.mkdirSync(folder)
  fs.writeFileSync(path.join(folder, 'compose.yaml'), `services:\n${services}`)
  return folder
}

it('has the configs of Apache Kafka, or names the difference', {
  ...REQUIRES_APACHE_KAFKA,
  timeout: 4 * WAIT_TIMEOUT_MS,
}, async () => {
  const [port, controllerPort] = await findFreePorts('127.0.0.1', 2)
  const settings = {
    'node.id': 1,
    'process.roles': 'broker,controller',
    'controller.quorum.voters': `1@127.0.0.1:${controllerPort}`,
    'controller.listener.names': 'CONTROLLER',
    listeners: `PLAINTEXT://127.0.0.1:${port},CONTROLLER://127.0.0.1:${controllerPort}`,
    'offsets.topic.replication.factor': 1,
    'num.partitions': 4,
    'log.retention.hours': 24,
    'broker.rack': 'a',
  }
  const variables = Object.entries(settings).map(
    ([name, value]) => `KAFKA_${name.toUpperCase().replaceAll('.', '_')}=${value}`,
  )
  const compose = writeProject(
    `  kafka: { image: "apache/kafka:4.4.0", environment: ${JSON.stringify(variables)} }`,
  )
  const cluster = await startCluster({ compose, port: 0 })
  onTestFinished(() => cluster.stop())
  onTestFinished(await startApacheBroker(settings, `127.0.0.1:${port}`))
  const [real, own] = [await readConfigs(`127.0.0.1:${port}`), await readConfigs(cluster.bootstrap)]
  expect(real.size).toBeGreaterThan(250)
  const differences = [...real]
    .filter(([name, value]) => own.get(name) !== value && !PLACE_CONFIG.test(name))
    .map(([name, value]) => `${name} is ${own.get(name)} instead of ${value}`)
  expect(differences.sort()).toEqual(
    cluster.report?.leftOut
      .join(' ')
      .match(/[\w.]+ is \w+ instead of \w+/g)
      ?.sort(),
  )
})

it('answers the first request for a new topic with its leader, as Redpanda does', async () => {
  const compose = writeProject(
    '  redpanda: { image: redpandadata/redpanda, command: redpanda start --mode dev-container }',
  )
  const cluster = await startCluster({ compose, port: 0 })
  onTestFinished(() => cluster.stop())
  const producer = connect(cluster.bootstrap).producer({
    createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
  })
  onTestFinished(() => producer.disconnect())
  await producer.connect()
  for (let index = 0; index < 10; index += 1)
    expect(await producer.send({ topic: `new-${index}`, messages: [{ value: 'lamp' }] })).toMatchObject([
      { baseOffset: '0' },
    ])
})
