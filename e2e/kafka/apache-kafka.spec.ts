/** Tests the main features of the messages page against Apache Kafka. `npm run interop` starts the cluster. */
import fs from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { expect, test } from '../fixtures.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })

const BOOTSTRAP = process.env['LOUPE_KAFKA'] ?? ''
const TOPIC = 'letters'
const RECORD_COUNT = 2_000

/** 2^53 + 1. A double would round it to …992. */
const LARGE_INTEGER = '9007199254740993'

const recordGrid = (page: Page) => page.getByRole('grid', { name: `Records of ${TOPIC}` })
const matchCountStatus = (page: Page) => page.getByRole('region', { name: 'Progress' }).getByRole('status')

test('connects to Apache Kafka and opens a topic', async ({ loupe: { page } }) => {
  await withKafkaClient(BOOTSTRAP, (client) =>
    createTopic(client, {
      name: TOPIC,
      partitionCount: 3,
      replicationFactor: BOOTSTRAP.split(',').length,
      values: Array.from({ length: RECORD_COUNT }, (_, index) =>
        Buffer.from(`{"id":${index},"to":"${index === 1_234 ? 'Zürich' : 'Genève'}"}`),
      ),
    }),
  )
  await waitForLocalCluster(page)
  await page.getByRole('button', { name: 'Connection: Local cluster' }).click()
  await page.getByText('Add connection').click()
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('textbox', { name: 'Bootstrap servers' }).fill(BOOTSTRAP)
  await dialog.getByRole('textbox', { name: 'Name' }).fill('Apache Kafka')
  await dialog.getByRole('button', { name: 'Save and open' }).click()
  await expect(page.getByText('Connected').first()).toBeVisible()
  await page.getByRole('link', { name: 'Topics', exact: true }).first().click()
  await page.getByRole('link', { name: TOPIC, exact: true }).click()
  await expect(recordGrid(page)).toContainText('Genève')
})

test('searches all records and finds the only match', async ({ loupe: { page } }) => {
  const filter = page.getByRole('combobox', { name: 'Filter records' })
  await filter.fill('zürich')
  await filter.press('ControlOrMeta+Enter')
  await expect(matchCountStatus(page)).toHaveText('1 match')
  await expect(recordGrid(page).locator('mark')).toHaveText('Zürich')
  await filter.press('Backspace')
})

test('produces a record and shows it in the live tail', async ({ loupe: { page } }) => {
  await page.getByRole('button', { name: 'Live', exact: true }).click()
  await expect(page.getByText('up to date')).toBeVisible()
  await page.getByRole('button', { name: 'Produce', exact: true }).first().click()
  const panel = page.getByRole('region', { name: `Produce to ${TOPIC}` })
  await panel.getByRole('combobox', { name: 'Key', exact: true }).fill('letter-1')
  await panel.locator('.monaco-editor').first().click()
  await page.keyboard.insertText(`{"id":${LARGE_INTEGER}}`)
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(panel.getByRole('status')).toContainText('Acknowledged by')
  await expect(recordGrid(page)).toContainText(LARGE_INTEGER)
  await panel.getByRole('button', { name: 'Close' }).click()
  await page.getByRole('button', { name: 'Live', exact: true }).click()
})

test('exports all records without rounding large integers', async ({ loupe: { page, dataDirectory } }) => {
  await expect(recordGrid(page)).toContainText('Genève')
  await page.getByRole('button', { name: 'Export' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Folder').fill(dataDirectory)
  await dialog.getByRole('button', { name: 'Export' }).click()
  await expect(dialog.getByText(`${RECORD_COUNT + 1} records written to`)).toBeVisible()
  const file = fs.readdirSync(dataDirectory).find((name) => name.endsWith('.ndjson')) ?? ''
  const lines = fs.readFileSync(path.join(dataDirectory, file), 'utf8').trim().split('\n')
  expect(lines).toHaveLength(RECORD_COUNT + 1)
  expect(lines.filter((line) => line.includes(LARGE_INTEGER))).toHaveLength(1)
})
