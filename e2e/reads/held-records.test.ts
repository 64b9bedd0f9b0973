import { expect, it, onTestFinished } from 'vitest'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { createTestClient, openCopyFixture, wholeTopic } from '../../electron/testing/copy-fixture.ts'

const folder = createTemporaryFolder()

it('warns only while an open transaction holds back records of a copy', async () => {
  const cluster = await startTestCluster({ brokers: 1 })
  const client = createTestClient(cluster.bootstrap)
  const fixture = await openCopyFixture(folder)
  const [plain, producer] = [client.producer(), client.transactionalProducer({ transactionalId: 'held' })]
  onTestFinished(async () => {
    await Promise.all([fixture.app.dispose(), plain.close(), producer.close()])
    await client.close()
    await cluster.stop()
  })
  const connectionId = await fixture.connect('Shop', cluster)
  const source = wholeTopic(connectionId, 'held')
  const target = { type: 'topic', connectionId, topic: 'copy' } as const
  const warningsOf = async (changes: Partial<typeof source>) =>
    (await fixture.plan({ source: { ...source, ...changes }, target })).warnings.join()
  const record = { key: null, value: Buffer.from('a') }
  await client.admin.createTopics([{ name: 'held', partitionCount: 1, replicationFactor: 1 }])
  await plain.sendBatch('held', [record, record])
  await producer.init()
  await producer.begin()
  await producer.sendBatch('held', [record])
  await plain.sendBatch('held', [record, record])

  expect(await fixture.run({ source, target })).toMatchObject({
    counts: { written: 2 },
    caveats: [{ code: 'held-back', message: expect.stringMatching(/held-0.* 3 records/) }],
  })
  expect(await warningsOf({ to: { type: 'offset', offset: 3 } })).toContain('up to 1 record,')
  expect(await warningsOf({ to: { type: 'offset', offset: 2 } })).not.toContain('holds back')
  expect(await warningsOf({ isolation: 'readUncommitted' })).not.toContain('holds back')
  await producer.commit()
  await expect.poll(() => warningsOf({}), { timeout: scaleTimeout(15_000) }).not.toContain('holds back')
})
