/** The pages of Clients, with a careless kafkajs application. */

import { Kafka, logLevel, Partitioners } from 'kafkajs'
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshot, saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

const CLIENT_ID = '<b>pay/service'
const SLOW = { timeout: scaleTimeout(60_000) }

async function startApplication(address: string): Promise<() => Promise<void>> {
  await withKafkaClient(address, (client) =>
    createTopic(client, { name: 'payments', values: [Buffer.from('first')] }),
  )
  const kafka = new Kafka({
    clientId: CLIENT_ID,
    brokers: [address],
    logLevel: logLevel.NOTHING,
    retry: { retries: 12 },
  })
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner })
  const consumer = kafka.consumer({ groupId: 'workers', heartbeatInterval: 500, maxWaitTimeInMs: 300 })
  await producer.connect()
  await consumer.subscribe({ topic: 'payments' })
  await consumer.run({ eachMessage: async () => {} })
  const stop = new AbortController()
  const writing = (async () => {
    for (let index = 0; !stop.signal.aborted; index += 1) {
      await producer.send({ topic: 'payments', messages: [{ value: `payment ${index}` }] })
      await new Promise((resolve) => setTimeout(resolve, 200))
    }
  })()
  return async () => {
    stop.abort()
    await writing
    await Promise.all([producer.disconnect(), consumer.disconnect()])
  }
}

test('sees an application, breaks it, and shows the damage with its fix', async ({ loupe: { page } }) => {
  test.slow()
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click()
  await waitForLocalCluster(page)
  const address = await readBrokerAddress(page)
  await goTo(page, 'Clients')
  await expect(page.getByText('Waiting for a client')).toBeVisible()
  await saveScreenshot(page, 'clients-empty')
  const stopApplication = await startApplication(address)
  try {
    await page.getByRole('link', { name: CLIENT_ID }).click()
    await click('Break it')
    await page.getByRole('checkbox', { name: 'Forced rebalance' }).uncheck()
    await click('Run 6 faults')
    await expect(page.getByText('and wrote 1 duplicate, as at-least-once code does.')).toBeVisible(SLOW)
    await expect(page.getByRole('row', { name: /Leader change/ })).toContainText('no second replica')
    await page.getByRole('textbox', { name: 'Topic' }).fill('refunds')
    await expect(page.getByText('has not used refunds yet')).toBeVisible()
    await click('Add rule')
    await expect(page.getByRole('link', { name: '1 fault rule on' })).toBeVisible()
    await expectAccessible(page)
    await saveScreenshotVariants(page, 'client-survival')

    await click('Show the details of Lost acknowledgement')
    await click('Requests')
    await page.getByRole('textbox', { name: 'Filter requests' }).fill('twice')
    await page.getByRole('row', { name: /Written twice/ }).click()
    await expect(page.getByRole('group', { name: 'Decoded request' })).toContainText('producer_id: -1')
    await page.getByRole('textbox', { name: 'Filter requests' }).fill('')
    await expectAccessible(page)
    await saveScreenshotVariants(page, 'client-activity')
    await page.getByRole('tab', { name: 'Details' }).click()
    await expect(page.getByRole('table', { name: 'Rebalances' })).toContainText('Loupe removed')
    await click('Derive ACLs')
    await expect(page.getByRole('dialog')).toContainText('name: workers')
    await saveScreenshot(page, 'client-acls')
    await page.keyboard.press('Escape')

    await page.getByRole('link', { name: '1 fault rule on' }).click()
    await click('Turn all off')
    await expect(page.getByRole('link', { name: '1 fault rule on' })).toBeHidden()
    await page.getByRole('tab', { name: 'Applications' }).click()
    await expect(page.getByText('producer({ idempotent: true')).toBeVisible()
    await expectAccessible(page)
    await saveScreenshotVariants(page, 'clients')
    await page
      .getByRole('link', { name: /payments-0 at/ })
      .first()
      .click()
    await expect(page).toHaveURL(/topics\/payments/)
    await expect(page.locator('.page-summary').getByRole('link', { name: CLIENT_ID })).toBeVisible()
    await saveScreenshot(page, 'client-topic')
  } finally {
    await stopApplication()
  }
})
