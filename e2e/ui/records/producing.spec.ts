/** Produces single records and runs bulk produce jobs, and verifies the bytes of the stored records. */

import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import type { Page } from '@playwright/test'
import { readRecord } from '#broker/client'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { systemRuntime } from '#broker/system'
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { findNotice } from '../screens/notices.ts'
import { readRegistryUrl, registerSchema } from '../screens/schema-registry.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })

async function chooseInput(page: Page, part: 'key' | 'value', name: string): Promise<void> {
  await page.getByTitle(`Format of the ${part}`).click()
  await page.getByRole('radio', { name, exact: true }).click()
  await page.getByTitle(`Format of the ${part}`).click()
}

const TOPIC = 'greetings'

let address = ''

async function createTopics(page: Page): Promise<void> {
  await waitForLocalCluster(page)
  address = await readBrokerAddress(page)
  const schema = '{"type":"record","name":"shop.Payment","fields":[{"name":"orderId","type":"long"}]}'
  const id = await registerSchema(await readRegistryUrl(page), 'payments-value', { schema })
  await withKafkaClient(address, async (client) => {
    await createTopic(client, { name: TOPIC, values: [] })
    await createTopic(client, { name: 'customers', values: [Buffer.from('{"name":"Ada"}')] })
    await createTopic(client, { name: 'payments', values: [withSchemaFrame(id, Buffer.of(2))] })
  })
}

test('keeps a bulk produce job running while the panel is closed, and lets the user pause and stop the job', async ({
  loupe,
}) => {
  const { page } = loupe
  await createTopics(page)
  await goToRoute(page, `#/c/local/topics/${TOPIC}?tab=messages&produce=true`)
  const panel = page.getByRole('region', { name: `Produce to ${TOPIC}` })
  await panel.getByRole('radio', { name: 'Many' }).click()
  const prefix = panel.getByRole('textbox', { name: 'Prefix' })
  await prefix.fill('customer-')
  expect(await prefix.evaluate((input) => input.scrollWidth - input.clientWidth)).toBe(0)
  await saveScreenshot(page, 'produce-many')
  await prefix.fill('key-')
  await panel.locator('.monaco-editor').first().click()
  await page.keyboard.insertText('hello {{key}} {{seq 9007199254740993}}')
  await page.keyboard.press('ControlOrMeta+k')
  await expect(page.getByRole('dialog')).toBeVisible()
  await page.keyboard.press('Escape')
  await panel.getByRole('textbox', { name: 'Records/s' }).fill('50')
  await panel.getByRole('textbox', { name: 'Total' }).fill('100000')
  await page.keyboard.press('Enter')
  await expect(panel.getByRole('note')).toContainText('33 min 20 s')
  await panel.getByRole('button', { name: /^Start/ }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Start' }).click()
  await expect(panel.getByRole('status')).toContainText('sent')
  await expect(page.getByRole('grid', { name: `Records of ${TOPIC}` })).toContainText('hello key-', {
    timeout: scaleTimeout(15_000),
  })
  await panel.getByRole('button', { name: 'Close' }).click()
  await expect(panel).toBeHidden()
  await page.getByRole('button', { name: 'Produce', exact: true }).first().click()
  const readSentCount = async () =>
    Number((await panel.getByRole('status').locator('b').textContent())?.replaceAll(',', ''))
  await expect.poll(readSentCount).toBeGreaterThan(0)
  const previousSentCount = await readSentCount()
  await expect.poll(readSentCount).toBeGreaterThan(previousSentCount)
  await panel.getByRole('button', { name: 'Pause' }).click()
  await expect(panel.getByRole('status')).toContainText('paused')
  await page.getByRole('button', { name: '1 job' }).click()
  const jobItem = page.getByRole('listitem').filter({ hasText: `Produce to ${TOPIC}` })
  await expect(jobItem).toContainText('Paused')
  await jobItem.getByRole('button', { name: 'Resume' }).click()
  await expect(jobItem.getByRole('button', { name: 'Pause' })).toBeVisible()
  await goToRoute(page, `#/c/local/topics/${TOPIC}?tab=messages&produce=true`)
  const rateField = panel.getByRole('textbox', { name: 'Records/s' })
  await rateField.fill('2000')
  await rateField.press('Enter')
  const countBeforeSpeedUp = await readSentCount()
  // At the old rate of 50 records/s, 5,000 records would take 100 s, which exceeds the timeout.
  await expect
    .poll(readSentCount, { timeout: scaleTimeout(30_000) })
    .toBeGreaterThan(countBeforeSpeedUp + 5_000)
  await panel.getByRole('button', { name: /^Stop/ }).click()
  await expect(panel.getByRole('status')).toContainText('stopped')
})

test('focuses the Produce panel when it opens, and restores the panel when the user returns to the topic', async ({
  loupe: { page },
}) => {
  const selectInPalette = async (text: string) => {
    await page.getByRole('dialog').getByRole('combobox').fill(text)
    await expect(page.getByRole('option', { selected: true })).toContainText(text.replace('>', ''))
    await page.keyboard.press('Enter')
  }
  const panel = page.getByRole('region', { name: 'Produce to customers' })
  const key = panel.getByRole('combobox', { name: 'Key', exact: true })
  await page.keyboard.press('ControlOrMeta+k')
  await selectInPalette('>Produce to topic')
  await selectInPalette('customers')
  await expect(key).toBeFocused()
  await panel.getByRole('radio', { name: 'Many' }).click()
  await panel.getByRole('button', { name: 'Close' }).click()
  await page.getByRole('button', { name: 'Produce', exact: true }).click()
  await expect(panel.getByRole('radio', { name: 'Many' })).toBeFocused()
  await panel.getByRole('radio', { name: 'One' }).click()
  await goTo(page, 'Brokers')
  await page.keyboard.press('ControlOrMeta+k')
  await selectInPalette('customers')
  await expect(key).toBeVisible()
  await expect(key).not.toBeFocused()
  await goTo(page, 'Topics')
  await page.getByRole('grid', { name: 'Topics' }).getByRole('link', { name: 'customers' }).click()
  await expect(key).toBeVisible()
})

test('shows a produced record even if the filter excludes it', async ({ loupe }) => {
  const { page } = loupe
  await goToRoute(page, '#/c/local/topics/payments?tab=messages&produce=true')
  await page.getByRole('combobox', { name: 'Filter records' }).fill('nowhere to be found')
  await page.keyboard.press('Enter')
  const panel = page.getByRole('region', { name: 'Produce to payments' })
  await chooseInput(page, 'value', 'Null')
  await panel.getByRole('combobox', { name: 'Key', exact: true }).fill('p-1')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(panel.getByRole('status').last()).toContainText('Acknowledged by')
  await expect(findNotice(panel, 'hint')).toContainText('tombstone')
  const grid = page.getByRole('grid', { name: 'Records of payments' })
  await expect(grid).toContainText('Just sent, outside the filter')
  await expect(grid).toContainText('p-1')
})

const COPY_TOPIC = 'e2e.copy'

const producePanel = (page: Page) => page.getByRole('region', { name: `Produce to ${COPY_TOPIC}` })

interface StoredRecord {
  readonly key: Buffer | null
  readonly value: Buffer | null
  readonly headers: readonly { readonly key: string; readonly value: Buffer | null }[]
}

/** Reads the records at the given offsets from the only partition of `COPY_TOPIC`. */
async function readStoredRecords(offsets: readonly number[]): Promise<readonly StoredRecord[]> {
  const records: StoredRecord[] = []
  await withKafkaClient(address, async (client) => {
    for (const offset of offsets) {
      const address = { topic: COPY_TOPIC, partition: 0, offset, topicId: null }
      const readResult = await readRecord(client, address, { runtime: systemRuntime })
      if (readResult === null) throw new RangeError(`no record at offset ${offset}`)
      const { record } = readResult
      records.push({ key: record.key(), value: record.value(), headers: record.headers() })
    }
  })
  return records
}

test('“Edit as new” sends the same bytes', async ({ loupe }) => {
  const { page } = loupe
  const originalRecord: StoredRecord = {
    key: Buffer.from('ff00fe', 'hex'),
    value: Buffer.from('first\r\nsecond\n{{uuid}}\r'),
    headers: [
      { key: 'lines', value: Buffer.from('a\r\nb\n') },
      { key: 'bytes', value: Buffer.from('00ff', 'hex') },
      { key: 'empty', value: Buffer.alloc(0) },
      { key: 'null', value: null },
    ],
  }
  await withKafkaClient(address, async (client) => {
    await createTopic(client, { name: COPY_TOPIC, values: [] })
    const producer = client.producer()
    await producer.send({ topic: COPY_TOPIC, partition: 0, ...originalRecord })
    await producer.close()
  })
  await goToRoute(page, `#/c/local/topics/${COPY_TOPIC}`)
  await page
    .getByRole('grid', { name: `Records of ${COPY_TOPIC}` })
    .getByText('second')
    .click()
  await page.getByRole('button', { name: 'Edit as new' }).click()
  await expect(producePanel(page).locator('.monaco-editor').first()).toBeVisible()
  await producePanel(page).getByRole('button', { name: /^Send/ }).first().click()
  await expect(producePanel(page).getByRole('status')).toContainText('Acknowledged by')
  expect(await readStoredRecords([0, 1])).toEqual([originalRecord, originalRecord])
})

test('stores a null key as null and an empty key as zero bytes', async ({ loupe }) => {
  const { page } = loupe
  await goToRoute(page, `#/c/local/topics/${COPY_TOPIC}?tab=messages&produce=true`)
  await producePanel(page).getByRole('button', { name: /^Sent/ }).click()
  const sentItems = producePanel(page).getByRole('region', { name: 'Sent' }).getByRole('listitem')
  for (const [index, keyType] of ['Null', 'Empty'].entries()) {
    await chooseInput(page, 'key', keyType)
    await producePanel(page).getByRole('button', { name: /^Send/ }).last().click()
    await expect(sentItems).toHaveCount(index + 2)
  }
  const records = await readStoredRecords([2, 3])
  expect(records.map(({ key }) => key)).toEqual([null, Buffer.alloc(0)])
})

test('keeps the list of sent records after a reload, and “Send again” produces an identical record', async ({
  loupe,
}) => {
  const { page } = loupe
  await goToRoute(page, `#/c/local/topics/${COPY_TOPIC}?tab=messages&produce=true`)
  const sentItems = producePanel(page).getByRole('region', { name: 'Sent' }).getByRole('listitem')
  await page.reload()
  await producePanel(page).getByRole('button', { name: 'Sent 3' }).click()
  await expect(sentItems).toHaveCount(3)
  await sentItems.last().getByRole('button', { name: 'Send again' }).click()
  await expect(sentItems).toHaveCount(4)
  const [firstRecord, resentRecord] = await readStoredRecords([0, 4])
  expect(resentRecord).toEqual(firstRecord)
})

test('reports a value that does not match the schema before it asks to confirm a run', async ({
  loupe: { page },
}) => {
  await goToRoute(page, '#/c/local/topics/payments?tab=messages&produce=true')
  const panel = page.getByRole('region', { name: 'Produce to payments' })
  await panel.getByRole('radio', { name: 'Many' }).click()
  await chooseInput(page, 'value', 'Typed')
  await panel.locator('.monaco-editor').first().click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.insertText('["{{key}}"]')
  await panel.getByRole('textbox', { name: 'Total' }).fill('100000')
  await panel.getByRole('button', { name: /^Start/ }).click()
  await expect(panel.locator('.notice--bad')).toContainText('shop.Payment')
  await expect(page.getByRole('dialog')).toBeHidden()
})

test('copies a curl command that writes the same bytes through the REST proxy', async ({
  loupe: { page },
}) => {
  const [topic, value] = ['over-http', `{"id":9007199254740993,"note":"it's $(date) €"}`]
  await withKafkaClient(address, (client) => createTopic(client, { name: topic, values: [] }))
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await goToRoute(page, `#/c/local/topics/${topic}?tab=messages&produce=true`)
  const panel = page.getByRole('region', { name: `Produce to ${topic}` })
  await panel.getByRole('combobox', { name: 'Key', exact: true }).fill('o-1')
  await panel.locator('.monaco-editor').first().click()
  await page.evaluate((text) => navigator.clipboard.writeText(text), value)
  await page.keyboard.press('ControlOrMeta+v')
  await panel.getByRole('button', { name: 'More' }).click()
  await page.getByRole('button', { name: 'Copy as curl' }).click()
  const readClipboard = () => page.evaluate(() => navigator.clipboard.readText())
  await expect.poll(readClipboard).toMatch(/^curl /)
  await saveScreenshot(page, 'produce-curl')
  const { partition_id: partition, offset } = JSON.parse(
    (await promisify(execFile)('sh', ['-c', await readClipboard()])).stdout,
  )
  await withKafkaClient(address, async (client) => {
    const found = await readRecord(
      client,
      { topic, partition, offset, topicId: null },
      { runtime: systemRuntime },
    )
    expect([String(found?.record.key()), String(found?.record.value())]).toEqual(['o-1', value])
  })
})

test('starts with the newest record in an editor of 20 lines, and changes one nested field of it', async ({
  loupe: { page },
}) => {
  const topic = 'transfers'
  const value =
    '\ufeff{"id" : 9007199254740993,\r\n "body": {"amount":10.10, "to":"\\u00e4", "status":"RJCT"}}\n'
  await withKafkaClient(address, (client) =>
    createTopic(client, { name: topic, values: [Buffer.from('older'), Buffer.from(value)] }),
  )
  await page.setViewportSize({ width: 1280, height: 773 })
  await goToRoute(page, `#/c/local/topics/${topic}?tab=messages&produce=true`)
  const panel = page.getByRole('region', { name: `Produce to ${topic}` })
  await panel.getByRole('button', { name: 'The newest record' }).click()
  for (let count = 0; count < 4; count++) await panel.getByRole('button', { name: 'Add' }).click()
  const line = panel.locator('.view-line', { hasText: 'RJCT' })
  await line.click()
  const [editorBox, lineBox] = [
    await panel.locator('.produce-editor').boundingBox(),
    await line.boundingBox(),
  ]
  expect((editorBox?.height ?? 0) / (lineBox?.height ?? 1)).toBeGreaterThan(20)
  await page.keyboard.press('End')
  await page.keyboard.press('ArrowLeft')
  await page.keyboard.insertText('2')
  await expect(panel).toContainText('1 field changed')
  await expect(panel.locator('.code-hint').first()).toHaveText(/was\s"RJCT"/)
  for (const name of await panel.getByLabel('Header name').all()) await name.fill('h')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(panel.getByRole('status')).toContainText('Acknowledged by')
  await withKafkaClient(address, async (client) => {
    const found = await readRecord(
      client,
      { topic, partition: 0, offset: 2, topicId: null },
      { runtime: systemRuntime },
    )
    expect(found?.record.value()).toEqual(Buffer.from(value.replace('RJCT', 'RJCT2')))
  })
})
