/** Creates connectors on the built-in runtime, repairs a failed one, and rewinds its offsets. */

import fs from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { click, confirm } from '../screens/buttons.ts'
import { waitForRecords } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { findNotice } from '../screens/notices.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })

const field = (page: Page, name: string) => page.locator(`[data-setting="${name}"] input`).first()
const inFolder = (dataDirectory: string, name: string) => path.join(dataDirectory, 'connect', 'files', name)

let address = ''

test('creates a source from a curl command', async ({ loupe: { page, dataDirectory } }) => {
  await waitForLocalCluster(page)
  address = await readBrokerAddress(page)
  await goTo(page, 'Connect')
  await expect(page.getByText('No connectors')).toBeVisible()
  await saveScreenshotVariants(page, 'connect-empty')
  const file = inFolder(dataDirectory, 'payments.jsonl')
  fs.writeFileSync(file, '{"orderId":9007199254740993,"card":"4111"}\n{"orderId":2,"card":"5500"}\n')
  const config = {
    'connector.class': 'FileStreamSource',
    file,
    topic: 'payments',
    'value.converter': 'StringConverter',
  }
  await click(page, 'New connector')
  await page
    .getByLabel('Config to paste')
    .fill(`curl -X PUT localhost:8083/connectors/payments-in/config -d '${JSON.stringify(config)}'`)
  await saveScreenshotVariants(page, 'connect-start')
  await expectAccessible(page)
  await click(page, 'Use this config')
  await expect(page.getByRole('region', { name: 'Preview' })).toContainText('9007199254740993')
  await click(page, 'Create connector')
  await confirm(page, 'Create')
  await expect(page.getByRole('link', { name: 'payments', exact: true })).toBeVisible()
})

test('keeps the draft of a sink over a restart, and previews its transform', async ({ loupe }) => {
  await goToRoute(loupe.page, '/c/local/new-connector')
  await loupe.page.getByLabel('Search connectors').fill('FileStreamSink')
  await loupe.page.getByRole('button', { name: /Text file/ }).click()
  await field(loupe.page, 'name').fill('payments-out')
  await field(loupe.page, 'file').fill(inFolder(loupe.dataDirectory, 'out.txt'))
  await field(loupe.page, 'topics').fill('payments')
  await expect(loupe.page.getByText('Fits the newest 2 records')).toBeVisible()
  const { page } = await loupe.restart()
  await waitForLocalCluster(page)
  await goToRoute(page, '/c/local/new-connector')
  await page.getByLabel('Add transform').first().click()
  await page.getByRole('option', { name: 'ReplaceField$Value' }).click()
  await field(page, 'transforms.replaceField.exclude').fill('card')
  await expect(page.locator('[data-change="removed"]')).toContainText('card')
  await saveScreenshotVariants(page, 'connect-editor')
  await expectAccessible(page)
  await page.getByLabel('Find a setting').fill('value.converter.schemas')
  await field(page, 'value.converter.schemas.enable').click()
  await page.getByRole('option', { name: 'Yes', exact: true }).click()
  await expect(page.getByText('2 would fail')).toBeVisible()
  await page.getByLabel('Find a setting').focus()
  await page.keyboard.press('Control+Enter')
  await expect(page.getByRole('list', { name: 'Differences' })).toContainText(
    '+ transforms.replaceField.replace.null.with.default = false',
  )
  await confirm(page, 'Create')
})

test('explains the failed task, and applies the fix', async ({ loupe: { page, dataDirectory } }) => {
  const failure = page.getByRole('region', { name: 'Failure' })
  await expect(failure).toContainText('Task 0 failed: The record is plain JSON')
  // Skipping would leave out every record, so there is one fix.
  await expect(failure.getByRole('radio')).toHaveAccessibleName(/Use matching converters.*passes 2 of 2/)
  await expectAccessible(page)
  await saveScreenshotVariants(page, 'connect-failed')
  await goTo(page, 'Connect')
  const row = page.getByRole('row', { name: /payments-out/ })
  await expect(row).toContainText('1 of 1 task failed')
  await saveScreenshotVariants(page, 'connect-list')
  await row.getByRole('link').click()
  await click(page, 'Review the fix and restart')
  await expect(page.getByRole('list', { name: 'Differences' })).toContainText(
    '+ value.converter.schemas.enable = false',
  )
  await confirm(page, 'Save and restart')
  await expect(failure).toBeHidden()
  await expect
    .poll(() => fs.readFileSync(inFolder(dataDirectory, 'out.txt'), 'utf8'))
    .toContain('9007199254740993')
  await expect(page.getByRole('table', { name: 'Offsets' })).toContainText('payments-')
  await saveScreenshotVariants(page, 'connect-running')
  await page.getByRole('tab', { name: 'Log' }).click()
  await expect(page.getByRole('table', { name: 'Log' })).toContainText('failed in value.converter')
})

test('rewinds the offsets, and undoes that in the activity log', async ({ loupe: { page } }) => {
  await page.getByRole('tab', { name: 'Offsets' }).click()
  await click(page, 'Stop to edit')
  await confirm(page, 'Stop')
  const offset = page.getByLabel(/kafka_partition/)
  await offset.fill('{"kafka_offset":0}')
  await click(page, 'Review changes')
  await saveScreenshotVariants(page, 'connect-offsets')
  await confirm(page, 'Change')
  await expect(page.getByRole('dialog')).toBeHidden()
  await click(page, 'Activity')
  const entry = page.getByRole('row', { name: /Change connector offsets/ }).last()
  await entry.click()
  await entry.getByRole('button', { name: 'Undo' }).click()
  await expect(entry).toContainText('Undone')
  await goToRoute(page, '/c/local/connect/payments-out?tab=offsets')
  await expect(offset).toHaveValue('{"kafka_offset":2}')
})

test('pauses, restarts and resumes several connectors at once', async ({ loupe: { page } }) => {
  await goTo(page, 'Connect')
  const rows = page.getByRole('grid', { name: 'Connectors' }).locator('.table-body').getByRole('row')
  await expect(rows).toHaveCount(2)
  for (const row of await rows.all()) await row.getByRole('checkbox').click()
  await click(page, 'Pause…')
  await confirm(page, 'Pause')
  await expect(rows).toContainText(['Paused', 'Paused'])
  await click(page, 'Restart…')
  await expect(page.getByRole('dialog', { name: 'Restart 2 connectors' })).toBeVisible()
  await saveScreenshotVariants(page, 'connect-selected')
  await confirm(page, 'Restart')
  await expect(page.getByRole('dialog')).toBeHidden()
  await click(page, 'Resume…')
  await confirm(page, 'Resume')
  await expect(rows).toContainText(['Running', 'Running'])
})

test('shows a change event as a row difference, with a readable decimal', async ({
  loupe: { page, dataDirectory },
}) => {
  const price = {
    field: 'price',
    type: 'bytes',
    name: 'org.apache.kafka.connect.data.Decimal',
    parameters: { scale: '2' },
  }
  const text = (field: string) => ({ field, type: 'string' })
  const struct = (field: string, fields: object[]) => ({ field, type: 'struct', fields })
  const rows = ['before', 'after'].map((field) => struct(field, [price, text('body')]))
  const event = {
    schema: { type: 'struct', fields: [...rows, struct('source', [text('table')]), text('op')] },
    payload: {
      before: { price: 'AJY=', body: 'long' },
      after: { price: 'AeJA', body: '__debezium_unavailable_value' },
      source: { table: 'products' },
      op: 'u',
    },
  }
  fs.appendFileSync(inFolder(dataDirectory, 'payments.jsonl'), `${JSON.stringify(event)}\n`)
  // The connector looks at its file from time to time, and the page shows only the records that exist when it opens.
  await waitForRecords(address, 'payments', 3)
  await goToRoute(page, '/c/local/topics/payments')
  const row = page.getByRole('row', { name: /AeJA|1234.56|Update/ })
  await row.click()
  await expect(page.getByRole('region', { name: 'Row change' }).locator('ins')).toContainText('1234.56')
  await expect(page.getByText('Unchanged TOAST value')).toBeVisible()
  await saveScreenshotVariants(page, 'connect-event')
})

test('labels the form of a database sink, and offers the original for another driver', async ({
  loupe: { page },
}) => {
  await goToRoute(page, '/c/local/new-connector')
  await page.getByRole('button', { name: /Rows in PostgreSQL/ }).click()
  await field(page, 'name').fill('warehouse')
  await field(page, 'topics').fill('payments')
  await page.getByLabel('Address').fill('jdbc:h2:mem:shop')
  await expect(page.getByRole('region', { name: 'Preview' })).toContainText('Read as JSON')
  await saveScreenshotVariants(page, 'connect-form')
  await click(page, 'Run the original')
  await expect(page.getByRole('button', { name: 'Add a Java plugin' })).toBeVisible()
  await click(page, 'Start over')
})

test('fixes a setting that Java ignores, and exports what means the same there', async ({
  loupe: { page },
}) => {
  const config = {
    name: 'trimmed',
    'connector.class': 'FileStreamSink',
    file: 'trimmed.txt',
    topics: 'payments',
    'value.converter.schemas.enable': 'false',
    transforms: 't',
    'transforms.t.type': 'ReplaceField$Value',
    'transforms.t.blacklist': 'Card',
  }
  await page.getByLabel('Config to paste').fill(JSON.stringify(config))
  await click(page, 'Use this config')
  await expect(page.getByRole('region', { name: 'Preview' })).toContainText('“card” in payments')
  await saveScreenshotVariants(page, 'connect-differences')
  await expectAccessible(page)
  await click(page, 'Export')
  const download = page.waitForEvent('download')
  await page.getByRole('menuitem', { name: 'JSON file' }).click()
  expect(JSON.parse(fs.readFileSync(await (await download).path(), 'utf8')).config).toMatchObject({
    'value.converter': 'org.apache.kafka.connect.json.JsonConverter',
    'transforms.t.exclude': 'Card',
  })
  await expect(findNotice(page, 'differs').filter({ hasText: /includes .*converter/ })).toBeVisible()
  await saveScreenshotVariants(page, 'connect-exported')
  await page.getByRole('button', { name: 'Set transforms.t.exclude=Card' }).first().press('Enter')
  await expect(field(page, 'transforms.t.exclude')).toHaveValue('Card')
  await expect(page.getByText('is ignored')).toHaveCount(0)
  await click(page, 'Start over')
})
