/** The pages of Clients, with a careless kafkajs application. */

import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { Kafka, logLevel, Partitioners } from 'kafkajs'
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { releaseTest } from '../release-test.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshot, saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

const CLIENT_ID = '<b>pay/service'
const HASTY_APPLICATION = path.join(import.meta.dirname, '../../applications/survival/application.ts')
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

releaseTest(
  'joins two clients, splits them again, and saves an accepted finding',
  async ({ loupe: { page } }) => {
    const click = (name: string) => page.getByRole('button', { name, exact: true }).first().click()
    const assignTo = async (name: string) => {
      await page.getByRole('textbox', { name: 'Application' }).fill(name)
      await saveScreenshotVariants(page, 'client-assign')
      await click('Assign')
    }
    await waitForLocalCluster(page)
    const address = await readBrokerAddress(page)
    await withKafkaClient(address, (client) => createTopic(client, { name: 'samples', values: [] }))
    for (const clientId of ['meter', 'kafkajs']) {
      const kafka = new Kafka({
        clientId,
        brokers: [address],
        logLevel: logLevel.NOTHING,
        connectionTimeout: SLOW.timeout,
      })
      const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner })
      await producer.connect()
      await producer.send({ topic: 'samples', acks: 1, messages: [{ value: clientId }] })
      await producer.disconnect()
    }
    await goTo(page, 'Clients')
    await page.getByRole('link', { name: 'kafkajs', exact: true }).last().click()
    await expect(page.getByText('kafkajs is a default client id')).toBeVisible()
    await page.getByRole('tab', { name: 'Details' }).click()
    await click('Join or rename…')
    await assignTo('meter')
    await expect(page.getByRole('heading', { name: 'meter' })).toBeVisible()
    await click('Mute')
    await click('Accept the muted for CI…')
    await page.getByRole('textbox', { name: /acks=1/ }).fill('A lost sample does no harm')
    await saveScreenshotVariants(page, 'client-accept')
    const [download] = await Promise.all([page.waitForEvent('download'), click('Save file')])
    expect(JSON.parse(fs.readFileSync(await download.path(), 'utf8')).accepted).toEqual([
      { kind: 'acks-1', client: 'meter', subject: 'samples', reason: 'A lost sample does no harm' },
    ])
    await page.keyboard.press('Escape')
    await page.getByRole('tab', { name: 'Details' }).click()
    await expect(page.getByRole('row', { name: /samples Writes 2/ })).toBeVisible()
    await expectAccessible(page)
    await saveScreenshotVariants(page, 'client-parts')
    await click('Let Loupe decide again')
    await expect(page.getByRole('row', { name: /samples Writes 1/ })).toBeVisible()
  },
)

releaseTest('says that it does not know a client', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  await page.goto(page.url().replace(/#.*/, '#/c/local/clients/nobody'))
  await expect(page.getByText('The brokers have not seen a client named nobody.')).toBeVisible()
  await saveScreenshot(page, 'client-unknown')
})

releaseTest(
  'lists the records that an application loses, in a run and in an audit',
  async ({ loupe: { page } }) => {
    test.slow()
    const click = (name: string) => page.getByRole('button', { name, exact: true }).click()
    await waitForLocalCluster(page)
    const address = await readBrokerAddress(page)
    await withKafkaClient(address, async (client) => {
      const choices = { commit: 'early', retries: true, filters: false, fanOut: 1 }
      for (const name of ['billing.in', 'billing.out']) await createTopic(client, { name, values: [] })
      const application = spawn(
        process.execPath,
        [HASTY_APPLICATION, address, 'billing', JSON.stringify(choices)],
        { stdio: 'ignore' },
      )
      const producer = client.producer()
      let id = 0
      const feeding = setInterval(() => {
        const value = Buffer.from(JSON.stringify({ id: `order-${id++}` }))
        producer.send({ topic: 'billing.in', key: null, value }).catch(() => {})
      }, 150)
      try {
        await goTo(page, 'Clients')
        await page.getByRole('link', { name: 'billing', exact: true }).first().click(SLOW)
        await click('Break it')
        for (const name of [
          'Lost acknowledgement',
          'Refused write',
          'Leader change',
          'Failed commit',
          'Redelivery',
          'Registry outage',
        ])
          await page.getByRole('checkbox', { name }).uncheck()
        await click('Run 1 fault')
        await expect(page.getByRole('heading', { name: /it lost \d+ records in the rebalance/ })).toBeVisible(
          {
            timeout: 2 * SLOW.timeout,
          },
        )
      } finally {
        clearInterval(feeding)
        application.kill()
      }
    })
    await expect(page.getByText('so the next owner skipped them')).toBeVisible()
    await expectAccessible(page)
    await saveScreenshotVariants(page, 'client-loss')
    const firstLost = await page
      .getByRole('link', { name: /^billing\.in-0 at/ })
      .first()
      .innerText()

    await goTo(page, 'Clients')
    await page.getByRole('tab', { name: 'Audit' }).click()
    await page.getByLabel('Input topics').first().fill('billing.in')
    await page.getByLabel('Output topics').first().fill('billing.out')
    await page.getByRole('textbox', { name: 'Match' }).fill('in.idd = out.order.ref')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('alert')).toContainText('idd', SLOW)
    await saveScreenshot(page, 'audit-failed')
    await page.getByRole('textbox', { name: 'Match' }).fill('in.id = out.order.ref')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('row', { name: firstLost }).first()).toContainText('lost', SLOW)
    await expectAccessible(page)
    await saveScreenshotVariants(page, 'audit')
  },
)
