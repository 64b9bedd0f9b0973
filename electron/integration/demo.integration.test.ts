/** The demo shop, on a real cluster. */
import { expect, it, onTestFinished } from 'vitest'
import { KafkaClient, startCluster, systemRuntime } from '#broker'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { startDemo } from '../../resources/demo/demo.ts'
import { CUSTOMER_COUNT } from '../../resources/demo/shop.ts'
import { readPartitions } from '../testing/copy-fixture.ts'

it('dates every customer before the first order, so that a join finds them', async () => {
  const cluster = await startCluster({ brokers: 1, profile: 'fast' })
  const { bootstrap } = cluster
  const client = new KafkaClient({ bootstrapServers: [bootstrap], clientId: 'test', runtime: systemRuntime })
  const demo = startDemo({ bootstrap, schemaRegistry: null, onError: () => {} })
  onTestFinished(async () => {
    await demo.stop()
    await client.close()
    await cluster.stop()
  })
  const read = async (topic: string) => (await readPartitions(client, topic)).flat()
  const countEarlyCustomers = async () => {
    const customers = await read('customers')
    const firstOrderMs = Math.min(...(await read('orders')).map(({ timestampMs }) => Number(timestampMs)))
    return customers.filter(({ timestampMs }) => timestampMs < firstOrderMs).length
  }
  await expect.poll(countEarlyCustomers, { timeout: WAIT_TIMEOUT_MS }).toBe(CUSTOMER_COUNT)
})
