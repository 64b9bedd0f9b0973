/** Tests that the messages page finds records by text, field and time, and preserves its state. */

import fs from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'
import { stopDemoTraffic } from '../screens/workloads.ts'

test.describe.configure({ mode: 'serial' })
test.use({ hasDemo: true })

const ORDERS_ROUTE = '#/c/local/topics/orders'

const filterField = (page: Page) => page.getByRole('combobox', { name: 'Filter records' })
const recordGrid = (page: Page, topic = 'orders') => page.getByRole('grid', { name: `Records of ${topic}` })
const filterChip = (page: Page, name: string | RegExp) =>
  page.locator('.filter-field').getByRole('button', { name })
const matchCountStatus = (page: Page) => page.getByRole('region', { name: 'Progress' }).getByRole('status')
/** An open record hides some columns, which the next test may need. */
const closeRecord = (page: Page) => page.getByRole('button', { name: 'Close inspector' }).last().click()

test('finds a record using only the keyboard', { tag: '@electron' }, async ({ loupe }) => {
  const { page } = loupe
  await waitForLocalCluster(page)
  await expect(page.getByText('127.0.0.1:').first()).toBeVisible()
  await page.keyboard.press('Control+k')
  await page.keyboard.type('orders')
  await expect(page.getByRole('option', { name: /orders/ }).first()).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(recordGrid(page)).toContainText('orderId')
  await page.keyboard.press('/')
  await page.keyboard.type('currency = eur')
  await expect(page.getByRole('option', { name: /Newest/ }).first()).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(filterChip(page, 'Remove currency = eur')).toBeVisible()
  await expect(matchCountStatus(page)).toHaveText(/[1-9].* match/)
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toContainText('orderId')
  await closeRecord(page)
})

test('suggests the values of a field, and combines two conditions', async ({ loupe }) => {
  const { page } = loupe
  const filter = filterField(page)
  await filter.press('Backspace')
  await filter.fill('curr')
  await expect(page.getByRole('option', { name: /currency = EUR/ })).toBeVisible()
  await filter.press('Tab')
  await expect(filterChip(page, 'Remove currency = EUR')).toBeVisible()
  await filter.fill('!= c-0')
  await filter.press('Enter')
  await expect(filterChip(page, 'Remove ≠ c-0')).toBeVisible()
  await expect(page.getByText(/No match in|[0-9] match/).first()).toBeVisible()
  await filter.press('Backspace')
  await filter.press('Backspace')
  await expect(matchCountStatus(page)).toHaveText(/record/)
})

test('keeps the loaded records while another tab is open, and restores the filter and its unsubmitted text after a reload', async ({
  loupe,
}) => {
  const { page } = loupe
  const filter = filterField(page)
  await filter.fill('c-')
  await filter.press('Enter')
  await expect(recordGrid(page).locator('mark').first()).toHaveText('c-')
  await expect(page.getByRole('button', { name: 'Pause' })).toBeHidden()
  const initialMatchCount = await matchCountStatus(page).textContent()
  await filter.fill('not searched yet')
  await goTo(page, 'Consumer groups')
  await page.getByRole('navigation', { name: 'Open pages' }).getByText('orders').click()
  await expect(matchCountStatus(page)).toHaveText(initialMatchCount ?? '')
  await expect(filter).toHaveValue('not searched yet')
  await page.reload()
  await expect(filter).toHaveValue('not searched yet')
  await filter.fill('')
  await expect(filterChip(page, 'Remove c-')).toBeVisible()
  await expect(recordGrid(page).locator('mark').first()).toHaveText('c-')
})

test('adds a field of the selected value as a column and as a filter', async ({ loupe }) => {
  const { page } = loupe
  await filterChip(page, 'Remove c-').click()
  await expect(recordGrid(page)).toContainText('totalCents')
  await page.getByRole('radio', { name: 'JSON' }).click()
  const valueCell = recordGrid(page).getByRole('gridcell').filter({ hasText: '"orderId"' }).first()
  await valueCell.click({ button: 'right', position: { x: 60, y: 12 } })
  await page.getByRole('menuitem', { name: /Add column/ }).click()
  await expect(recordGrid(page).getByRole('columnheader', { name: 'orderId' })).toBeVisible()
  await valueCell.click({ button: 'right', position: { x: 60, y: 12 } })
  await page.getByRole('menuitem', { name: 'Include' }).click()
  await expect(matchCountStatus(page)).toHaveText('1 match')
  await filterChip(page, /^Remove orderId/).click()
})

test('accepts “2 h ago” as a time, and reports an invalid time', async ({ loupe }) => {
  const { page } = loupe
  await page.getByRole('button', { name: 'All time' }).click()
  const fromField = page.getByRole('textbox', { name: 'From' })
  await fromField.fill('next week')
  await expect(page.getByText('“next week”')).toBeVisible()
  await fromField.fill('2 h ago')
  await fromField.press('Enter')
  await expect(page.getByRole('button', { name: 'Since 2 h ago' })).toBeVisible()
  await expect(recordGrid(page)).toContainText('orderId')
})

test('reports an error in a JavaScript condition, and keeps the loaded records', async ({ loupe }) => {
  const { page } = loupe
  await page.getByRole('button', { name: 'JavaScript condition' }).click()
  const conditionField = page.getByRole('textbox', { name: 'JavaScript condition' })
  await conditionField.fill('value.missing.name === 1')
  await conditionField.press('Enter')
  await expect(filterField(page)).toBeFocused()
  await expect(page.getByRole('alert')).toContainText(/partition \d/)
  await expect(recordGrid(page).getByRole('gridcell').filter({ hasText: '"orderId"' }).first()).toBeVisible()
  await filterChip(page, 'Remove the JavaScript condition').click()
  await expect(page.getByRole('alert')).toBeHidden()
})

test('does not scroll the live tail while a record is selected', async ({ loupe }) => {
  const { page } = loupe
  await goToRoute(page, '#/c/local/topics/clicks')
  await page.getByRole('button', { name: 'Live', exact: true }).click()
  const grid = recordGrid(page, 'clicks')
  await expect(grid.getByRole('row').nth(5)).toBeVisible()
  await grid.getByRole('row').nth(3).click()
  await expect(page.getByRole('button', { name: 'Edit as new' })).toBeVisible()
  const firstRowText = await grid.getByRole('row').nth(1).textContent()
  const newerRecordsButton = page.getByRole('button', { name: /newer records?$/ })
  await expect(newerRecordsButton).toBeVisible()
  expect(await grid.getByRole('row').nth(1).textContent()).toBe(firstRowText)
  await newerRecordsButton.click()
  await expect(newerRecordsButton).toBeHidden()
  await page.getByRole('button', { name: 'Pause' }).click()
  await expect(page.getByText(/^Paused/)).toBeVisible()
  await page.getByRole('button', { name: 'Continue' }).click()
  await expect(page.getByText(/rec\/s/).first()).toBeVisible()
  await page.keyboard.press('Control+.')
  await expect(page.getByRole('button', { name: 'Pause' })).toBeHidden()
})

test('turns the live tail off when the user clicks Stop, and leaves it off after a reload', async ({
  loupe: { page },
}) => {
  const liveButton = page.getByRole('button', { name: 'Live', exact: true })
  const progress = page.getByRole('region', { name: 'Progress' })
  await expect(liveButton).toHaveAttribute('aria-pressed', 'false')
  await liveButton.click()
  await expect(liveButton).toHaveAttribute('aria-pressed', 'true')
  await expect(recordGrid(page, 'clicks').getByRole('row').nth(5)).toBeVisible()
  await progress.getByRole('button', { name: 'Stop' }).click()
  await expect(progress).toContainText('Stopped')
  await page.reload()
  await expect(progress).toContainText(/Newest \d+ of/)
  await expect(liveButton).toHaveAttribute('aria-pressed', 'false')
  await stopDemoTraffic(page)
})

test('lists the changes between records with the same key, and filters by a field', async ({ loupe }) => {
  const { page } = loupe
  await goToRoute(page, '#/c/local/topics/customers')
  const grid = recordGrid(page, 'customers')
  await grid.getByRole('row').filter({ hasText: /c-\d/, hasNotText: 'tombstone' }).first().click()
  const inspector = page.getByRole('complementary', { name: 'Inspector' })
  await inspector.getByRole('button', { name: 'Records with this key' }).click()
  const keyHistory = inspector.getByRole('region', { name: 'Records with this key' })
  await expect(keyHistory.getByRole('status')).toHaveText(/^[1-9][0-9]* records? in partition \d$/)
  const olderButton = keyHistory.getByRole('button', { name: /^\d+ older$/ })
  if (await olderButton.isVisible()) await olderButton.click()
  await expect(keyHistory.getByRole('button', { name: /created/ })).toBeVisible()
  await expect(keyHistory.getByRole('button', { name: 'Search all partitions' })).toBeVisible()
  const field = inspector.getByRole('treeitem').filter({ hasText: 'updatedAt' }).last()
  await field.hover()
  await field.getByRole('button', { name: 'Include' }).click()
  await expect(filterChip(page, /^Remove updatedAt/)).toBeVisible()
  await expect(matchCountStatus(page)).toHaveText(/[1-9][0-9]* match/)
  await closeRecord(page)
  await filterChip(page, /^Remove updatedAt/).click()
})

test('searches every partition for a key', async ({ loupe }) => {
  const { page } = loupe
  await goToRoute(page, ORDERS_ROUTE)
  const grid = recordGrid(page)
  await expect(grid).toContainText('orderId')
  const key = await grid
    .getByRole('gridcell')
    .filter({ hasText: /^c-\d+$/ })
    .first()
    .textContent()
  await filterField(page).fill(`key = ${key}`)
  await filterField(page).press('Enter')
  await expect(matchCountStatus(page)).toHaveText(/[1-9][0-9]* match/)
  await expect(page.getByText(/^All .+ read$|newer not read$/)).toBeVisible()
  await filterChip(page, `Remove key = ${key}`).click()
})

test('shows matches during a search, stops within 200 ms of a click on "Stop", and resumes after a click on "Continue"', async ({
  loupe,
}) => {
  const { page } = loupe
  await goTo(page, 'Local clusters')
  const values = Array.from({ length: 40_000 }, (_, index) => Buffer.from(`{"id":${index}}`))
  await withKafkaClient(await readBrokerAddress(page), (client) =>
    createTopic(client, { name: 'e2e.search', values }),
  )
  await goToRoute(page, '#/c/local/topics/e2e.search')
  await expect(recordGrid(page, 'e2e.search')).toContainText('39999')
  await page.getByRole('button', { name: 'JavaScript condition' }).click()
  const conditionField = page.getByRole('textbox', { name: 'JavaScript condition' })
  // The search must still be running when the test stops it. Each record therefore takes a fixed time on any machine,
  // and the topic has fewer matches than the match limit.
  await conditionField.fill('const end = Date.now() + 1; while (Date.now() < end); return value.id % 5 === 0')
  await conditionField.press('ControlOrMeta+Enter')
  await expect(matchCountStatus(page)).toHaveText(/[1-9].* match/, { timeout: scaleTimeout(30_000) })
  const stoppedAfterMs = await page
    .getByRole('button', { name: 'Stop' })
    .evaluate(async (button: HTMLElement) => {
      const startedAtMs = performance.now()
      button.click()
      while (button.isConnected) await new Promise((resolve) => requestAnimationFrame(resolve))
      return performance.now() - startedAtMs
    })
  expect(stoppedAfterMs).toBeLessThan(scaleTimeout(200))
  const readMatchCount = async () => Number((await matchCountStatus(page).textContent())?.replace(/\D/g, ''))
  const initialMatchCount = await readMatchCount()
  await page.getByRole('button', { name: 'Continue' }).click()
  await expect.poll(readMatchCount, { timeout: scaleTimeout(30_000) }).toBeGreaterThan(initialMatchCount)
  await page.keyboard.press('Control+.')
  await expect(page.getByRole('button', { name: 'Continue' })).toBeVisible()
})

test('displays and filters 64-bit integers without rounding', async ({ loupe }) => {
  const { page } = loupe
  await goTo(page, 'Local clusters')
  const numbers = ['9007199254740992', '9007199254740993', '-9223372036854775808']
  await withKafkaClient(await readBrokerAddress(page), (client) =>
    createTopic(client, { name: 'e2e.numbers', values: numbers.map((id) => Buffer.from(`{"id":${id}}`)) }),
  )
  await goToRoute(page, '#/c/local/topics/e2e.numbers')
  const grid = recordGrid(page, 'e2e.numbers')
  for (const id of numbers) await expect(grid).toContainText(id)
  await filterField(page).fill('id = 9007199254740993')
  await filterField(page).press('Enter')
  await expect(matchCountStatus(page)).toHaveText('1 match')
  await grid.getByTitle('9007199254740993', { exact: true }).click()
  const inspector = page.getByRole('complementary', { name: 'Inspector' })
  await expect(inspector.getByRole('tree')).toContainText('9007199254740993')
  await filterField(page).press('Backspace')
})

test('gives a record the whole page, and closes it when a search no longer lists it', async ({
  loupe: { page },
}) => {
  const grid = recordGrid(page, 'e2e.numbers')
  const inspector = page.getByRole('complementary', { name: 'Inspector' })
  const readWidth = async () => (await inspector.boundingBox())?.width ?? 0
  await grid.getByText('0 @ 2').click()
  await expect(inspector).toContainText('Partition 0, offset 2')
  const halfWidth = await readWidth()
  await page.keyboard.press('f')
  await expect.poll(readWidth).toBeGreaterThan(1.9 * halfWidth)
  await page.keyboard.press('ArrowDown')
  await expect(inspector).toContainText('Partition 0, offset 1')
  await page.keyboard.press('f')
  await filterField(page).fill('id < 0')
  await filterField(page).press('Enter')
  await expect(grid.locator('.table-body [data-column^="field:"]')).toHaveText(['-9223372036854775808'])
  await expect(inspector).toBeHidden()
  await filterField(page).press('Backspace')
})

test('shows either the inspector or the Produce panel, but not both', async ({ loupe }) => {
  const { page } = loupe
  await goToRoute(page, ORDERS_ROUTE)
  const rows = recordGrid(page).getByRole('row')
  const panel = page.getByRole('region', { name: 'Produce to orders' })
  const inspector = page.getByRole('complementary', { name: 'Inspector' })
  await rows.nth(3).click()
  await expect(inspector).toBeVisible()
  await page.getByRole('button', { name: 'Produce', exact: true }).first().click()
  await expect(panel).toBeVisible()
  await expect(inspector).toBeHidden()
  await rows.nth(4).click()
  await expect(inspector).toBeVisible()
  await expect(panel).toBeHidden()
})

test('decodes keys with the selected format, even after a reload', async ({ loupe }) => {
  const { page } = loupe
  await goToRoute(page, '#/c/local/topics/customers')
  const grid = recordGrid(page, 'customers')
  await expect(grid).toContainText('c-')
  await page.getByRole('button', { name: 'Options' }).click()
  await page.getByRole('combobox', { name: 'Decode keys as' }).click()
  await page.getByRole('option', { name: 'Hexadecimal' }).click()
  await page.keyboard.press('Escape')
  await expect(grid).toContainText('63 2d')
  await filterField(page).fill('key contains 63 2d')
  await filterField(page).press('Enter')
  await expect(matchCountStatus(page)).toHaveText(/[1-9][0-9]* match/)
  await page.reload()
  await expect(grid).toContainText('63 2d')
  await filterField(page).press('Backspace')
  await page.getByRole('button', { name: 'Options 1' }).click()
  await page.getByRole('button', { name: 'Reset options' }).click()
  await page.keyboard.press('Escape')
  await expect(grid).toContainText('c-')
})

test('exports a topic to a file', { tag: '@electron' }, async ({ loupe }) => {
  const { page, dataDirectory } = loupe
  await goToRoute(page, '#/c/local/topics/customers')
  await expect(recordGrid(page, 'customers')).toContainText('c-')
  await page.getByRole('button', { name: 'Export' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Folder').fill(dataDirectory)
  await dialog.getByRole('button', { name: 'Export' }).click()
  await expect(dialog.getByText(/[0-9]+ records written to/)).toBeVisible()
  const file = fs.readdirSync(dataDirectory).find((name) => name.endsWith('.ndjson')) ?? ''
  const [firstLine = ''] = fs.readFileSync(path.join(dataDirectory, file), 'utf8').split('\n')
  expect(JSON.parse(firstLine)).toMatchObject({ key: expect.stringMatching(/^c-/) })
  await dialog.getByRole('button', { name: 'Close' }).last().click()
})

test('shows the complete toolbar in a small window', async ({ loupe }) => {
  const { page } = loupe
  await goToRoute(page, ORDERS_ROUTE)
  const field = page.locator('.filter-field')
  await expect(field).toBeVisible()
  expect((await field.boundingBox())?.width).toBeGreaterThanOrEqual(280)
  const isClipped = await page
    .locator('.messages-toolbar')
    .evaluate((toolbar) => toolbar.scrollWidth > toolbar.clientWidth)
  expect(isClipped).toBe(false)
})

test('shows the value of a condition on a nested field', async ({ loupe: { page } }) => {
  await goToRoute(page, ORDERS_ROUTE)
  await page.getByRole('combobox', { name: 'Filter records' }).fill('data.customer.address.city = Copenhagen')
  await page.keyboard.press('Enter')
  const chip = page.locator('.messages-toolbar .chip', { hasText: 'Copenhagen' })
  await expect(chip).toBeVisible()
  const isClipped = await chip
    .locator('.truncate')
    .evaluateAll((parts) => parts.some((part) => part.scrollWidth > part.clientWidth))
  expect(isClipped).toBe(false)
})
