/** Tiered storage on real disks and on MinIO, read with KafkaJS. */
import { Kafka, logLevel } from 'kafkajs'
import { expect, it, onTestFinished } from 'vitest'
import { KafkaClient } from '#broker/client'
import { S3Store } from '#broker/server/log/remote/s3-store'
import { systemRuntime } from '#broker/system'
import { skipUnless } from '#broker/testing/requirements'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { SERVERS, startMinio } from '#broker/testing/storage-servers'
import { scaleTimeout } from '#broker/testing/time-limits'

const SOON = { timeout: scaleTimeout(30_000), interval: 100 }
const REQUIRES_MINIO = skipUnless(SERVERS !== undefined, 'LOUPE_STORAGE_SERVERS is not set')
const SECRET_CONFIG = 'rsm.config.storage.aws.secret.access.key'
const topic = 'orders'

/** Writes 12 transactions of 500 KB, and aborts every third one. */
async function startWithRecords(configs: Readonly<Record<string, string>> = {}) {
  const cluster = await startTestCluster({ brokers: 3, profile: 'fast', configs })
  onTestFinished(() => cluster.stop())
  const brokers = cluster.bootstrap.split(',')
  const client = new KafkaClient({ bootstrapServers: brokers, clientId: 'test', runtime: systemRuntime })
  onTestFinished(() => client.close())
  const topicConfigs = {
    'remote.storage.enable': 'true',
    'local.retention.bytes': '1',
    'segment.bytes': '2800000',
  }
  await client.admin.createTopics([
    { name: topic, partitionCount: 1, replicationFactor: 3, configs: new Map(Object.entries(topicConfigs)) },
  ])
  const producer = client.transactionalProducer({ transactionalId: 'writer' })
  await producer.init()
  const committedKeys: string[] = []
  for (let round = 0; round < 12; round += 1) {
    const keys = Array.from({ length: 100 }, (_, index) => `${round}-${index}`)
    await producer.begin()
    await producer.sendBatch(
      topic,
      keys.map((key) => ({ key: Buffer.from(key), value: Buffer.alloc(5000) })),
    )
    await (round % 3 === 0 ? producer.abort() : producer.commit())
    if (round % 3 !== 0) committedKeys.push(...keys)
  }
  const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING })
  const localStart = async () =>
    (await client.admin.listOffsets([{ topic, partition: 0, timestampMs: -4 }]))[0]?.offset
  const expectCommittedRecords = async () => {
    await expect.poll(localStart, SOON).toBeGreaterThan(900)
    const consumer = kafka.consumer({ groupId: 'reader', readUncommitted: false, maxWaitTimeInMs: 100 })
    const keys: string[] = []
    await consumer.subscribe({ topic, fromBeginning: true })
    await consumer.run({ eachMessage: async ({ message }) => void keys.push(String(message.key)) })
    await expect
      .poll(() => keys, SOON)
      .toEqual(committedKeys)
      .finally(() => consumer.disconnect())
  }
  return { cluster, client, kafka, localStart, expectCommittedRecords }
}

it('serves the committed records of both tiers after the leader is killed', async () => {
  const { cluster, client, localStart, expectCommittedRecords } = await startWithRecords()
  await expect.poll(localStart, SOON).toBeGreaterThan(0)
  const { topics } = await client.metadata({ topics: [topic] })
  await cluster.supervisor.act(topics.get(topic)?.partitions[0]?.leaderId ?? 0, 'kill')
  await expectCommittedRecords()
})

it(
  'reports a wrong S3 secret, shows no secret, and catches up once it is corrected',
  REQUIRES_MINIO,
  async () => {
    const { url, login, s3 } = await startMinio()
    const { cluster, client, kafka, localStart, expectCommittedRecords } = await startWithRecords({
      'rsm.config.storage.s3.bucket.name': 'lake',
      'rsm.config.storage.s3.endpoint.url': url,
      'rsm.config.storage.aws.access.key.id': login.accessKeyId,
      [SECRET_CONFIG]: 'wrong-secret',
    })
    const metricsUrl = cluster.supervisor.nodes.find(({ nodeId }) => nodeId === 1)?.metricsUrl
    const readProblem = async () =>
      (await fetch(`${metricsUrl}/jolokia/read/loupe:type=RemoteLogManager,*`)).text()
    await expect
      .poll(readProblem, SOON)
      .toContain('answered 403 SignatureDoesNotMatch. Check the secret access key')
    expect(await localStart()).toBe(0)
    const admin = kafka.admin()
    onTestFinished(() => admin.disconnect())
    await admin.connect()
    for (const name of ['1', '2', '3'])
      await admin.alterConfigs({
        validateOnly: false,
        resources: [
          { type: 4, name, configEntries: [{ name: SECRET_CONFIG, value: login.secretAccessKey }] },
        ],
      })
    await expectCommittedRecords()
    const described = JSON.stringify(
      await admin.describeConfigs({ includeSynonyms: true, resources: [{ type: 4, name: '1' }] }),
    )
    expect(described).toContain(SECRET_CONFIG)
    expect(described).not.toMatch(new RegExp(`wrong-secret|${login.secretAccessKey}`))
    await client.admin.deleteTopics([topic])
    await expect
      .poll(async () => (await s3.fetch(`${url}/lake?list-type=2`)).text(), SOON)
      .toContain('<KeyCount>0<')
  },
)

it('lists more than one page, and tells a missing object from a missing bucket', REQUIRES_MINIO, async () => {
  const { url, login } = await startMinio()
  const { signal } = new AbortController()
  const open = (name: string) => new S3Store(systemRuntime, { ...login, url, name, region: 'us-east-1' })
  const store = open('lake')
  await Promise.all(
    Array.from({ length: 1001 }, (_, index) =>
      store.put(`a/${index}`, Buffer.alloc(0), new AbortController().signal),
    ),
  )
  expect(new Set(await store.list('a/', signal)).size).toBe(1001)
  expect(await store.get('b', signal)).toBeNull()
  await expect(open('pond').get('b', signal)).rejects.toThrow('NoSuchBucket. Create the bucket')
})
