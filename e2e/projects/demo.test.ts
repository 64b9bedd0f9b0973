/** The demo shop, on a real cluster. */
import fs from 'node:fs'
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { KafkaClient } from '#broker/client'
import { createTopic } from '#broker/ecosystem/connect/testing/mirror-fixture'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { readPartitions } from '../../electron/testing/copy-fixture.ts'
import { claimTopics } from '../../resources/demo/claim-topics.ts'
import { startDemo } from '../../resources/demo/demo.ts'
import { CUSTOMER_COUNT } from '../../resources/demo/shop.ts'

async function openShop() {
  const cluster = await startTestCluster({ brokers: 1, profile: 'fast' })
  const { bootstrap } = cluster
  const directory = createTemporaryFolder()
  const client = new KafkaClient({ bootstrapServers: [bootstrap], clientId: 'test', runtime: systemRuntime })
  onTestFinished(async () => {
    await client.close()
    await cluster.stop()
  })
  const options = { bootstrap, directory, schemaRegistry: null, isRequested: false, onError: () => {} }
  return { client, options }
}

it('starts by itself only in an empty cluster, and leaves the topics of the user alone', async () => {
  const { client, options } = await openShop()
  const claim = async () => (await claimTopics(client, options, new AbortController().signal))?.ownTopics
  await createTopic(client, 'payments')
  expect(await claim()).toBeUndefined()
  const demo = startDemo({ ...options, isRequested: true })
  await expect.poll(demo.recordsPerSec, { timeout: WAIT_TIMEOUT_MS }).toBeGreaterThan(0)
  await demo.stop()
  expect((await readPartitions(client, 'payments')).flat()).toEqual([])
  await client.admin.deleteTopics(['orders'])
  await createTopic(client, 'orders')
  const ownTopics = new Set(['shipments', 'clicks', 'customers', 'orders.dead-letters'])
  expect(await claim()).toEqual(ownTopics)
  fs.rmSync(path.join(options.directory, 'demo.json')) // as in the data of an earlier release
  expect(await claim()).toEqual(ownTopics)
})

it('dates every customer before the first order, so that a join finds them', async () => {
  const { client, options } = await openShop()
  const demo = startDemo(options)
  onTestFinished(() => demo.stop())
  const read = async (topic: string) => (await readPartitions(client, topic)).flat()
  const countEarlyCustomers = async () => {
    const customers = await read('customers')
    const firstOrderMs = Math.min(...(await read('orders')).map(({ timestampMs }) => Number(timestampMs)))
    return customers.filter(({ timestampMs }) => timestampMs < firstOrderMs).length
  }
  await expect.poll(countEarlyCustomers, { timeout: WAIT_TIMEOUT_MS }).toBe(CUSTOMER_COUNT)
})
