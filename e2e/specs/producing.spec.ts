/** Produces one record and many records, and compares the bytes of the stored records. */
import type { Page } from '@playwright/test'
import { readRecord, systemRuntime } from '#broker'
import { scaledMs } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { bootstrapOf } from '../screens/local-cluster.ts'
import { goTo, goToAddress, waitForLocalCluster } from '../screens/shell.ts'

const TOPIC = 'orders.dead-letters'

test('continues to produce while the editor is closed, and can be stopped', async ({ loupe }) => {
  const { page } = loupe
  await waitForLocalCluster(page)
  await goToAddress(page, `#/c/local/topics/${TOPIC}?tab=messages&produce=true`)
  const panel = page.getByRole('region', { name: `Produce to ${TOPIC}` })
  await panel.getByRole('radio', { name: 'Many' }).click()
  await panel.locator('.monaco-editor').first().click()
  await page.keyboard.insertText('hello {{key}} {{seq 9007199254740993}}')
  await page.keyboard.press('ControlOrMeta+k')
  await expect(page.getByRole('dialog')).toBeVisible()
  await page.keyboard.press('Escape')
  await panel.getByRole('textbox', { name: 'Records/s' }).fill('50')
  await panel.getByRole('textbox', { name: 'Total' }).fill('100000')
  await page.keyboard.press('Enter')
  await expect(panel.getByRole('region', { name: 'Plan' })).toContainText('33 m 20 s')
  await panel.getByRole('button', { name: /^Start/ }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Start' }).click()
  await expect(panel.getByRole('status')).toContainText('sent')
  await expect(page.getByRole('grid', { name: `Records of ${TOPIC}` })).toContainText('hello key-', {
    timeout: scaledMs(15_000),
  })
  await panel.getByRole('button', { name: 'Close' }).click()
  await expect(panel).toBeHidden()
  await page.getByRole('button', { name: 'Produce', exact: true }).first().click()
  const sentCount = async () =>
    Number((await panel.getByRole('status').locator('b').textContent())?.replace(/\s/g, ''))
  await expect.poll(sentCount).toBeGreaterThan(0)
  const before = await sentCount()
  await expect.poll(sentCount).toBeGreaterThan(before)
  await panel.getByRole('button', { name: 'Pause' }).click()
  await expect(panel.getByRole('status')).toContainText('paused')
  await page.getByRole('button', { name: '1 job' }).click()
  const job = page.getByRole('listitem').filter({ hasText: `Produce to ${TOPIC}` })
  await expect(job).toContainText('Paused')
  await job.getByRole('button', { name: 'Resume' }).click()
  await expect(job.getByRole('button', { name: 'Pause' })).toBeVisible()
  await goToAddress(page, `#/c/local/topics/${TOPIC}?tab=messages&produce=true`)
  const rate = panel.getByRole('textbox', { name: 'Records/s' })
  await rate.fill('2000')
  await rate.press('Enter')
  const slow = await sentCount()
  // At 50 records/s, this would take 100 s.
  await expect.poll(sentCount, { timeout: scaledMs(30_000) }).toBeGreaterThan(slow + 5_000)
  await panel.getByRole('button', { name: /^Stop/ }).click()
  await expect(panel.getByRole('status')).toContainText('stopped')
})

test('moves the focus into Produce, and keeps the panel when the topic is opened again', async ({
  loupe: { page },
}) => {
  const choose = async (text: string) => {
    await page.getByRole('dialog').getByRole('combobox').fill(text)
    await expect(page.getByRole('option', { selected: true })).toContainText(text.replace('>', ''))
    await page.keyboard.press('Enter')
  }
  const panel = page.getByRole('region', { name: 'Produce to customers' })
  const key = panel.getByRole('combobox', { name: 'Key', exact: true })
  await page.keyboard.press('ControlOrMeta+k')
  await choose('>Produce to topic')
  await choose('customers')
  await expect(key).toBeFocused()
  await panel.getByRole('radio', { name: 'Many' }).click()
  await panel.getByRole('button', { name: 'Close' }).click()
  await page.getByRole('button', { name: 'Produce', exact: true }).click()
  await expect(panel.getByRole('radio', { name: 'Many' })).toBeFocused()
  await panel.getByRole('radio', { name: 'One' }).click()
  await goTo(page, 'Brokers')
  await page.keyboard.press('ControlOrMeta+k')
  await choose('customers')
  await expect(key).toBeVisible()
  await expect(key).not.toBeFocused()
  await goTo(page, 'Topics')
  await page.getByRole('grid', { name: 'Topics' }).getByRole('link', { name: 'customers' }).click()
  await expect(key).toBeVisible()
})

test('shows a produced record even if the filter excludes it', async ({ loupe }) => {
  const { page } = loupe
  await goToAddress(page, '#/c/local/topics/payments?tab=messages&produce=true')
  await page.getByRole('combobox', { name: 'Filter records' }).fill('nowhere to be found')
  await page.keyboard.press('Enter')
  const panel = page.getByRole('region', { name: 'Produce to payments' })
  await panel.getByRole('combobox', { name: 'Key', exact: true }).fill('p-1')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(panel.getByRole('status')).toContainText('Stored in')
  const grid = page.getByRole('grid', { name: 'Records of payments' })
  await expect(grid).toContainText('Just sent, outside the filter')
  await expect(grid).toContainText('p-1')
})

const COPY_TOPIC = 'e2e.copy'

const panelOf = (page: Page) => page.getByRole('region', { name: `Produce to ${COPY_TOPIC}` })

interface StoredRecord {
  readonly key: Buffer | null
  readonly value: Buffer | null
  readonly headers: readonly { readonly key: string; readonly value: Buffer | null }[]
}

/** Reads the records with these offsets from the topic with one partition. */
async function readStored(page: Page, offsets: readonly number[]): Promise<readonly StoredRecord[]> {
  const records: StoredRecord[] = []
  await goTo(page, 'Local cluster')
  await withKafkaClient(await bootstrapOf(page), async (client) => {
    for (const offset of offsets) {
      const address = { topic: COPY_TOPIC, partition: 0, offset, topicId: null }
      const found = await readRecord(client, address, { runtime: systemRuntime })
      if (found === null) throw new RangeError(`no record at offset ${offset}`)
      const { record } = found
      records.push({ key: record.key(), value: record.value(), headers: record.headers() })
    }
  })
  return records
}

test('“Edit as new” sends the same bytes', async ({ loupe }) => {
  const { page } = loupe
  const original: StoredRecord = {
    key: Buffer.from('ff00fe', 'hex'),
    value: Buffer.from('first\r\nsecond\n{{uuid}}\r'),
    headers: [
      { key: 'lines', value: Buffer.from('a\r\nb\n') },
      { key: 'bytes', value: Buffer.from('00ff', 'hex') },
      { key: 'empty', value: Buffer.alloc(0) },
      { key: 'null', value: null },
    ],
  }
  await goTo(page, 'Local cluster')
  await withKafkaClient(await bootstrapOf(page), async (client) => {
    await createTopic(client, { name: COPY_TOPIC, values: [] })
    const producer = client.producer()
    await producer.send({ topic: COPY_TOPIC, partition: 0, ...original })
    await producer.close()
  })
  await goToAddress(page, `#/c/local/topics/${COPY_TOPIC}`)
  await page
    .getByRole('grid', { name: `Records of ${COPY_TOPIC}` })
    .getByText('second')
    .click()
  await page.getByRole('button', { name: 'Edit as new' }).click()
  await expect(panelOf(page).locator('.monaco-editor').first()).toBeVisible()
  await panelOf(page).getByRole('button', { name: /^Send/ }).first().click()
  await expect(panelOf(page).getByRole('status')).toContainText('Stored in')
  expect(await readStored(page, [0, 1])).toEqual([original, original])
})

test('distinguishes a null key, an empty key and a text key', async ({ loupe }) => {
  const { page } = loupe
  await goToAddress(page, `#/c/local/topics/${COPY_TOPIC}?tab=messages&produce=true`)
  const modes = panelOf(page).getByRole('radiogroup', { name: 'Key is' })
  const sent = panelOf(page).getByRole('region', { name: 'Sent' }).getByRole('listitem')
  for (const [index, mode] of ['Null', 'Empty'].entries()) {
    await modes.getByRole('radio', { name: mode }).click()
    await panelOf(page).getByRole('button', { name: /^Send/ }).first().click()
    await expect(sent).toHaveCount(index + 2)
  }
  const records = await readStored(page, [2, 3])
  expect(records.map(({ key }) => key)).toEqual([null, Buffer.alloc(0)])
})

test('keeps the sent messages after a reload, and sends one of them again', async ({ loupe }) => {
  const { page } = loupe
  await goToAddress(page, `#/c/local/topics/${COPY_TOPIC}?tab=messages&produce=true`)
  const sent = panelOf(page).getByRole('region', { name: 'Sent' }).getByRole('listitem')
  await expect(sent).toHaveCount(3)
  await page.reload()
  await expect(sent).toHaveCount(3)
  await sent.last().getByRole('button', { name: 'Send again' }).click()
  await expect(sent).toHaveCount(4)
  const [first, again] = await readStored(page, [0, 4])
  expect(again).toEqual(first)
})

test('has no errors on the console', async ({ loupe }) => {
  expect(loupe.pageErrors).toEqual([])
})
