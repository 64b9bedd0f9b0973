/**
 * Tests the messages page with bad input (unusual records, filters and ranges) and with failures (a deleted topic, a
 * killed broker).
 */
import fs from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { MIB } from '#broker/base/units'
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { nodeRow, readBrokerAddress, selectAction } from '../screens/local-cluster.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial', timeout: scaleTimeout(60_000) })
test.use({ brokerCount: 3 })

const recordGrid = (page: Page, topic: string) => page.getByRole('grid', { name: `Records of ${topic}` })

const inspectorPanel = (page: Page) => page.getByRole('complementary', { name: 'Inspector' })

async function enterJavaScriptCondition(page: Page, code: string): Promise<void> {
  const field = page.getByRole('textbox', { name: 'JavaScript condition' })
  if (!(await field.isVisible())) await page.getByRole('button', { name: 'JavaScript condition' }).click()
  await field.fill(code)
  await field.press('Enter')
}

test('shows the bytes of a value that is not valid UTF-8', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  await expect(nodeRow(page, 'Broker 3').getByText('Running')).toBeVisible({ timeout: scaleTimeout(30_000) })
  await withKafkaClient(await readBrokerAddress(page), (client) =>
    createTopic(client, {
      name: 'e2e.bytes',
      values: [Buffer.from('ff00fe4142', 'hex'), Buffer.from('text')],
    }),
  )
  await goToRoute(page, '#/c/local/topics/e2e.bytes')
  await recordGrid(page, 'e2e.bytes').getByText('ff 00 fe 41 42').click()
  await expect(inspectorPanel(page)).toContainText('The bytes are not valid UTF-8.')
})

test('shows the first record that arrives in an empty topic, and includes later records in searches and in the record count', async ({
  loupe: { page },
}) => {
  await goTo(page, 'Local clusters')
  await withKafkaClient(await readBrokerAddress(page), async (client) => {
    await createTopic(client, { name: 'e2e.empty', values: [] })
    await goToRoute(page, '#/c/local/topics/e2e.empty')
    await expect(page.getByText('No records yet')).toBeVisible()
    const producer = client.producer()
    await producer.send({ topic: 'e2e.empty', key: null, value: Buffer.from('first record') })
    await expect(recordGrid(page, 'e2e.empty')).toContainText('first record')
    await expect(page.getByRole('slider', { name: /^Records over time/ })).toBeVisible()
    await producer.send({ topic: 'e2e.empty', key: null, value: Buffer.from('second record') })
    await producer.close()
  })
  const filter = page.getByRole('combobox', { name: 'Filter records' })
  await filter.fill('record')
  await filter.press('Enter')
  await expect(recordGrid(page, 'e2e.empty')).toContainText('second record')
  await filter.fill('second')
  await expect(page.getByRole('option', { name: /The whole topic/ })).toContainText('2 records')
  await filter.fill('')
})

test('marks the record count of a transactional topic as inexact, and reads timestamps in nanoseconds', async ({
  loupe: { page },
}) => {
  await goTo(page, 'Local clusters')
  await withKafkaClient(await readBrokerAddress(page), async (client) => {
    const topic = 'e2e.transactional'
    const configs = new Map([['message.timestamp.after.max.ms', '9223372036854775807']])
    await createTopic(client, { name: topic, configs, values: [] })
    const producer = client.transactionalProducer({ transactionalId: topic })
    await producer.init()
    await producer.begin()
    await producer.send({ topic, key: null, value: Buffer.from('first'), timestampMs: Date.now() - 60_000 })
    await producer.send({
      topic,
      key: null,
      value: Buffer.from('second'),
      timestampMs: 1_798_240_995_732_000_000n,
    })
    await producer.commit()
    await goToRoute(page, `#/c/local/topics/${topic}`)
    await expect(recordGrid(page, topic)).toContainText('second')
    await expect(page.getByText('at most 3')).toBeVisible()
    await expect(page.getByRole('slider', { name: /^Records over time/ })).toBeVisible()
    await saveScreenshotVariants(page, 'transactional-topic')
    await goTo(page, 'Overview')
    const overviewRow = page.getByRole('table', { name: 'Topics by rate' }).getByRole('row', { name: topic })
    await expect(overviewRow).toContainText('≤ 3')
  })
})

test('warns that listed records are from a deleted topic after a topic with the same name is created', async ({
  loupe: { page },
}) => {
  await goTo(page, 'Local clusters')
  await withKafkaClient(await readBrokerAddress(page), async (client) => {
    const topic = 'e2e.recreated'
    const recreateTopic = async (value: string, partitionCount: number) => {
      await client.admin.deleteTopics([topic])
      await createTopic(client, { name: topic, partitionCount, values: [Buffer.from(value)] })
    }
    const grid = recordGrid(page, topic)
    const recreatedAlert = page.getByRole('alert').filter({ hasText: 'created again' })
    await createTopic(client, { name: topic, values: [Buffer.from('first topic')] })
    await goToRoute(page, `#/c/local/topics/${topic}`)
    await expect(grid).toContainText('first topic')
    await recreateTopic('second topic', 3)
    await expect(recreatedAlert).toContainText('listed record is')
    await recreatedAlert.getByRole('button', { name: 'Read the new topic' }).click()
    await expect(grid).toContainText('second topic')
    await expect(recreatedAlert).toBeHidden()

    await page.getByRole('button', { name: 'Live', exact: true }).click()
    await expect(page.getByText(/^Live, .* [1-9]\d*\sB read/)).toBeVisible()
    await recreateTopic('third topic', 1)
    await expect(grid).toContainText('third topic', { timeout: scaleTimeout(20_000) })
    await expect(recreatedAlert).toContainText('1 of the listed records is from the deleted topic.')
    // The new topic has fewer partitions. The live tail must not report the others as unreadable.
    await expect(page.getByText('up to date')).toBeVisible({ timeout: scaleTimeout(20_000) })
    await expect(page.getByText(/could not be read/)).toBeHidden()
    await saveScreenshotVariants(page, 'recreated-topic')
    await recreatedAlert.getByRole('button', { name: 'Read the new topic' }).click()
    await expect(grid).not.toContainText('second topic')
    await expect(grid).toContainText('third topic')
  })
})

test('opens a record with 500,000 headers, and does not copy only some of them', async ({
  loupe: { page, dataDirectory },
}) => {
  const topic = 'e2e.headers'
  await goTo(page, 'Local clusters')
  await withKafkaClient(await readBrokerAddress(page), async (client) => {
    await createTopic(client, {
      name: topic,
      configs: new Map([['max.message.bytes', '4000000']]),
      values: [],
    })
    const headers = Array.from({ length: 500_000 }, () => ({ key: 'h', value: null }))
    await client.producer().send({ topic, key: null, value: Buffer.from('many headers'), headers })
  })
  await goToRoute(page, `#/c/local/topics/${topic}`)
  await recordGrid(page, topic).getByText('many headers').click()
  const inspector = inspectorPanel(page)
  await expect(inspector).toContainText(/Headers500,000/)
  await expect(inspector.getByRole('button', { name: 'Edit as new' })).toBeDisabled()
  await inspector.getByText('Export the record to see all headers.').scrollIntoViewIfNeeded()
  await saveScreenshotVariants(page, 'many-headers')
  await inspector.getByRole('button', { name: 'Show 980 more' }).click()
  await expect(inspector.locator('.record-header')).toHaveCount(1_000)

  await page.getByRole('button', { name: 'Export' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Folder').fill(dataDirectory)
  await dialog.getByRole('button', { name: 'Export' }).click()
  await expect(dialog.getByText(/1 record written to/)).toBeVisible({ timeout: scaleTimeout(30_000) })
  const fileName = fs.readdirSync(dataDirectory).find((name) => name.endsWith('.ndjson')) ?? ''
  expect(fs.readFileSync(path.join(dataDirectory, fileName), 'utf8').match(/"h"/g)?.length).toBe(500_000)
  await dialog.getByRole('button', { name: 'Close' }).last().click()
})

test('opens a value of 8 MiB', async ({ loupe: { page } }) => {
  const value = Buffer.from(`{"first":1,"padding":"${'x'.repeat(8 * MIB)}","last":"end of the value"}`)
  await goTo(page, 'Local clusters')
  await withKafkaClient(await readBrokerAddress(page), (client) =>
    createTopic(client, {
      name: 'e2e.large',
      configs: new Map([['max.message.bytes', String(16 * MIB)]]),
      values: [value],
    }),
  )
  await goToRoute(page, '#/c/local/topics/e2e.large')
  await recordGrid(page, 'e2e.large').getByText('0 @ 0').click()
  await expect(inspectorPanel(page).getByRole('radio', { name: 'Text' })).toBeVisible()
  await page.getByRole('combobox', { name: 'Filter records' }).fill('END OF the value')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('region', { name: 'Progress' }).getByRole('status')).toHaveText('1 match')
})

test('shows an explanation if the start offset is beyond the end of the log', async ({ loupe: { page } }) => {
  await goToRoute(page, '#/c/local/topics/e2e.bytes')
  await page.getByRole('button', { name: 'All time' }).click()
  await page.getByRole('textbox', { name: 'From' }).fill('offset 900000')
  await page.keyboard.press('Enter')
  await expect(page.getByText('No records here')).toBeVisible()
  await expect(page.getByText(/is after the end of the log\. The highest offset is 1\./)).toBeVisible()
  await page.getByRole('button', { name: 'From offset 900000' }).click()
  await page.getByRole('button', { name: 'All time' }).click()
  await expect(recordGrid(page, 'e2e.bytes')).toContainText('text')
})

test('aborts a JavaScript condition with an infinite loop, and keeps the loaded records visible', async ({
  loupe: { page },
}) => {
  await enterJavaScriptCondition(page, 'for (;;) {} return true')
  const errorAlert = page.getByRole('alert').filter({ hasText: 'did not finish within 2 s' })
  await expect(errorAlert).toContainText('offset')
  await expect(recordGrid(page, 'e2e.bytes')).toContainText('text')
  await page.getByRole('button', { name: 'Remove the JavaScript condition' }).click()
  await expect(errorAlert).toBeHidden()
})

test('the live tail reports a partition whose broker is down, and resumes when the broker is back', async ({
  loupe: { page },
}) => {
  await goTo(page, 'Local clusters')
  await withKafkaClient(await readBrokerAddress(page), (client) =>
    createTopic(client, {
      name: 'e2e.single',
      partitionCount: 3,
      replicationFactor: 1,
      values: ['one', 'two', 'three'].map((text) => Buffer.from(text)),
    }),
  )
  await goToRoute(page, '#/c/local/topics/e2e.single')
  await page.getByRole('button', { name: 'Live', exact: true }).click()
  await expect(page.getByText('up to date')).toBeVisible()
  await goTo(page, 'Local clusters')
  await selectAction(page, 'Broker 2', 'Kill (simulate a crash)…')
  await page.getByRole('button', { name: 'Kill', exact: true }).click()
  await expect(nodeRow(page, 'Broker 2').getByText('Killed')).toBeVisible()
  await goToRoute(page, '#/c/local/topics/e2e.single')
  const errorAlert = page.getByRole('alert').filter({ hasText: /^Partition \d could not be read/ })
  await expect(errorAlert).toBeVisible({ timeout: scaleTimeout(30_000) })
  await expect(page.getByText('1 partition not readable')).toBeVisible()
  await expect(recordGrid(page, 'e2e.single')).toContainText('three')
  await goTo(page, 'Local clusters')
  await page.getByRole('button', { name: 'Start broker 2' }).first().click()
  await expect(nodeRow(page, 'Broker 2').getByText('Running')).toBeVisible({ timeout: scaleTimeout(30_000) })
  await goToRoute(page, '#/c/local/topics/e2e.single')
  await expect(errorAlert).toBeHidden({ timeout: scaleTimeout(30_000) })
})

test('reports that the topic was deleted, and keeps the loaded records visible', async ({
  loupe: { page },
}) => {
  await goToRoute(page, '#/c/local/topics/e2e.bytes')
  await expect(recordGrid(page, 'e2e.bytes')).toContainText('text')
  await goTo(page, 'Local clusters')
  await withKafkaClient(await readBrokerAddress(page), async (client) => {
    await client.admin.deleteTopics(['e2e.bytes'])
  })
  await goToRoute(page, '#/c/local/topics/e2e.bytes')
  await expect(page.getByRole('alert').filter({ hasText: 'Topic e2e.bytes was deleted.' })).toBeVisible()
  await expect(page.getByText(/partitions? ha(s|ve) a leader/)).toHaveCount(0)
  await expect(recordGrid(page, 'e2e.bytes')).toContainText('text')
})
