/** Copies records that a topic with the default configs would refuse, or that a producer would not write as they are. */
import { randomBytes } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { expect, it, onTestFinished } from 'vitest'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import {
  createTestClient,
  openCopyFixture,
  readPartitions,
  wholeTopic,
} from '../../electron/testing/copy-fixture.ts'

const folder = createTemporaryFolder()

it('copies records that are large, fit only compressed, or have no usual timestamp', async () => {
  const cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  const client = createTestClient(cluster.bootstrap)
  const fixture = await openCopyFixture(folder)
  onTestFinished(async () => {
    await fixture.app.dispose()
    await client.close()
    await cluster.stop()
  })
  const connectionId = await fixture.connect('Shop', cluster)
  const configs = new Map(Object.entries({ 'retention.ms': '-1', 'max.message.bytes': '3000000' }))
  await client.admin.createTopics([{ name: 'awkward', partitionCount: 1, replicationFactor: 1, configs }])
  const producer = client.producer({ compression: 'gzip' })
  for (const record of [
    { value: randomBytes(2_000_000) },
    { value: Buffer.alloc(5_000_000, 'a') },
    { timestampMs: -1 },
    { timestampMs: -5_000, headers: Array.from({ length: 1_100 }, () => ({ key: '', value: null })) },
  ])
    await producer.send({ topic: 'awkward', key: null, value: Buffer.from([0xc3]), ...record })
  await producer.close()
  const target = { type: 'topic', connectionId, topic: 'copy' } as const
  const result = await fixture.run({ source: wholeTopic(connectionId, 'awkward'), target })
  expect(result).toMatchObject({ state: 'done', counts: { written: 4 } })
  const [copies, originals] = [await readPartitions(client, 'copy'), await readPartitions(client, 'awkward')]
  expect(isDeepStrictEqual(copies, originals)).toBe(true)
})
