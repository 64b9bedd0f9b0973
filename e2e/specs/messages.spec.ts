/** The message browser: finds records by text, fields and time, and keeps its state. */
import fs from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { scaledMs } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { bootstrapOf } from '../screens/local-cluster.ts'
import { goTo, goToAddress, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })

const ORDERS = '#/c/local/topics/orders'

const filterOf = (page: Page) => page.getByRole('combobox', { name: 'Filter records' })
const gridOf = (page: Page, topic = 'orders') => page.getByRole('grid', { name: `Records of ${topic}` })
const chipOf = (page: Page, name: string | RegExp) =>
  page.locator('.filter-field').getByRole('button', { name })
const countOf = (page: Page) => page.getByRole('region', { name: 'Progress' }).getByRole('status')

test('finds a message with only the keyboard', { tag: '@electron' }, async ({ loupe }) => {
  const { page } = loupe
  await waitForLocalCluster(page)
  await expect(page.getByText('127.0.0.1:').first()).toBeVisible()
  await page.keyboard.press('Control+k')
  await page.keyboard.type('orders')
  await expect(page.getByRole('option', { name: /orders/ }).first()).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(gridOf(page)).toContainText('orderId')
  await page.keyboard.press('/')
  await page.keyboard.type('currency = eur')
  await expect(page.getByRole('option', { name: /Newest/ }).first()).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(chipOf(page, 'Remove currency = eur')).toBeVisible()
  await expect(countOf(page)).toHaveText(/[1-9].* match/)
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toContainText('orderId')
})

test('suggests the values of a field, and combines two conditions', async ({ loupe }) => {
  const { page } = loupe
  const filter = filterOf(page)
  await filter.press('Backspace')
  await filter.fill('curr')
  await expect(page.getByRole('option', { name: /currency = EUR/ })).toBeVisible()
  await filter.press('Tab')
  await expect(chipOf(page, 'Remove currency = EUR')).toBeVisible()
  await filter.fill('!= c-0')
  await filter.press('Enter')
  await expect(chipOf(page, 'Remove ≠ c-0')).toBeVisible()
  await expect(page.getByText(/No match in|[0-9] match/).first()).toBeVisible()
  await filter.press('Backspace')
  await filter.press('Backspace')
  await expect(countOf(page)).toHaveText(/record/)
})

test('keeps the loaded records while another tab is open, and the filter after a reload', async ({
  loupe,
}) => {
  const { page } = loupe
  const filter = filterOf(page)
  await filter.fill('c-')
  await filter.press('Enter')
  await expect(gridOf(page).locator('mark').first()).toHaveText('c-')
  await expect(page.getByRole('button', { name: 'Pause' })).toBeHidden()
  const count = await countOf(page).textContent()
  await goTo(page, 'Consumer groups')
  await page.getByRole('navigation', { name: 'Open pages' }).getByText('orders').click()
  await expect(countOf(page)).toHaveText(count ?? '')
  await page.reload()
  await expect(chipOf(page, 'Remove c-')).toBeVisible()
  await expect(gridOf(page).locator('mark').first()).toHaveText('c-')
})

test('keeps unsubmitted filter text after switching tabs or reloading', async ({ loupe }) => {
  const { page } = loupe
  await filterOf(page).fill('not searched yet')
  await goTo(page, 'Consumer groups')
  await page.getByRole('navigation', { name: 'Open pages' }).getByText('orders').click()
  await expect(filterOf(page)).toHaveValue('not searched yet')
  await page.reload()
  await expect(filterOf(page)).toHaveValue('not searched yet')
  await filterOf(page).fill('')
})

test('adds a field of the selected value as a column and as a filter', async ({ loupe }) => {
  const { page } = loupe
  await chipOf(page, 'Remove c-').click()
  await expect(gridOf(page)).toContainText('currency')
  const value = gridOf(page).getByRole('gridcell').filter({ hasText: '"orderId"' }).first()
  await value.click({ button: 'right', position: { x: 60, y: 12 } })
  await page.getByRole('menuitem', { name: /Add column/ }).click()
  await expect(gridOf(page).getByRole('columnheader', { name: 'orderId' })).toBeVisible()
  await value.click({ button: 'right', position: { x: 60, y: 12 } })
  await page.getByRole('menuitem', { name: 'Include' }).click()
  await expect(countOf(page)).toHaveText('1 match')
  await chipOf(page, /^Remove orderId/).click()
})

test('accepts “2 h ago” as a time, and reports an invalid time', async ({ loupe }) => {
  const { page } = loupe
  await page.getByRole('button', { name: 'All time' }).click()
  const from = page.getByRole('textbox', { name: 'From' })
  await from.fill('next week')
  await expect(page.getByText('“next week” is not a time')).toBeVisible()
  await from.fill('2 h ago')
  await from.press('Enter')
  await expect(page.getByRole('button', { name: 'Since 2 h ago' })).toBeVisible()
  await expect(gridOf(page)).toContainText('orderId')
})

test('reports an error in a JavaScript condition, and keeps the loaded records', async ({ loupe }) => {
  const { page } = loupe
  await page.getByRole('button', { name: 'JavaScript condition' }).click()
  const code = page.getByRole('textbox', { name: 'JavaScript condition' })
  await code.fill('value.missing.name === 1')
  await code.press('Enter')
  await expect(filterOf(page)).toBeFocused()
  await expect(page.getByRole('alert').filter({ hasText: 'The condition failed in partition' })).toBeVisible()
  await expect(gridOf(page).getByRole('gridcell').filter({ hasText: '"orderId"' }).first()).toBeVisible()
  await chipOf(page, 'Remove the JavaScript condition').click()
  await expect(page.getByRole('alert').filter({ hasText: 'The condition failed' })).toBeHidden()
})

test('does not scroll the live tail while a record is selected', async ({ loupe }) => {
  const { page } = loupe
  await goToAddress(page, '#/c/local/topics/clicks')
  await page.getByRole('button', { name: 'Live', exact: true }).click()
  const grid = gridOf(page, 'clicks')
  await expect(grid.getByRole('row').nth(5)).toBeVisible()
  await grid.getByRole('row').nth(3).click()
  const firstRow = await grid.getByRole('row').nth(1).textContent()
  const newer = page.getByRole('button', { name: /newer records?$/ })
  await expect(newer).toBeVisible()
  expect(await grid.getByRole('row').nth(1).textContent()).toBe(firstRow)
  await newer.click()
  await expect(newer).toBeHidden()
  await page.getByRole('button', { name: 'Pause' }).click()
  await expect(page.getByText(/^Paused/)).toBeVisible()
  await page.getByRole('button', { name: 'Continue' }).click()
  await expect(page.getByText(/rec\/s/).first()).toBeVisible()
  await page.keyboard.press('Control+.')
  await expect(page.getByRole('button', { name: 'Pause' })).toBeHidden()
})

test('turns Live off after Stop, also after a reload', async ({ loupe: { page } }) => {
  const live = page.getByRole('button', { name: 'Live', exact: true })
  const progress = page.getByRole('region', { name: 'Progress' })
  await expect(live).toHaveAttribute('aria-pressed', 'false')
  await live.click()
  await expect(live).toHaveAttribute('aria-pressed', 'true')
  await expect(gridOf(page, 'clicks').getByRole('row').nth(5)).toBeVisible()
  await progress.getByRole('button', { name: 'Stop' }).click()
  await expect(progress).toContainText('Stopped')
  await page.reload()
  await expect(progress).toContainText(/\d read/)
  await expect(live).toHaveAttribute('aria-pressed', 'false')
})

test('lists the changes between the records of a key, and filters by a field', async ({ loupe }) => {
  const { page } = loupe
  await goToAddress(page, '#/c/local/topics/customers')
  const grid = gridOf(page, 'customers')
  await grid.getByRole('row').filter({ hasText: 'updatedAt' }).first().click()
  const inspector = page.getByRole('complementary', { name: 'Inspector' })
  await inspector.getByRole('button', { name: 'Records with this key' }).click()
  const history = inspector.getByRole('region', { name: 'Records with this key' })
  await expect(history.getByRole('status')).toHaveText(/^[1-9][0-9]* records?$/)
  await expect(history.getByRole('button').last()).toContainText('created')
  const field = inspector.getByRole('treeitem').filter({ hasText: 'updatedAt' }).last()
  await field.hover()
  await field.getByRole('button', { name: 'Include' }).click()
  await expect(chipOf(page, /^Remove updatedAt/)).toBeVisible()
  await expect(countOf(page)).toHaveText(/[1-9][0-9]* match/)
  await chipOf(page, /^Remove updatedAt/).click()
})

test('reads only the partition of a key, and names this partition', async ({ loupe }) => {
  const { page } = loupe
  await goToAddress(page, ORDERS)
  const grid = gridOf(page)
  await expect(grid).toContainText('orderId')
  const key = await grid
    .getByRole('gridcell')
    .filter({ hasText: /^c-\d+$/ })
    .first()
    .textContent()
  await filterOf(page).fill(`key = ${key}`)
  await filterOf(page).press('Enter')
  await expect(page.getByText(/partition \d only/)).toBeVisible()
  await expect(countOf(page)).toHaveText(/[1-9][0-9]* match/)
  await chipOf(page, `Remove key = ${key}`).click()
})

test('shows matches while it searches, stops within 200 ms, and continues', async ({ loupe }) => {
  const { page } = loupe
  await goTo(page, 'Local cluster')
  const values = Array.from({ length: 40_000 }, (_, index) => Buffer.from(`{"id":${index}}`))
  await withKafkaClient(await bootstrapOf(page), (client) =>
    createTopic(client, { name: 'e2e.search', values }),
  )
  await goToAddress(page, '#/c/local/topics/e2e.search')
  await expect(gridOf(page, 'e2e.search')).toContainText('"id"')
  await page.getByRole('button', { name: 'JavaScript condition' }).click()
  const code = page.getByRole('textbox', { name: 'JavaScript condition' })
  await code.fill('for (let i = 0; i < 100_000; i += 1); return value.id % 2 === 0')
  await code.press('ControlOrMeta+Enter')
  await expect(countOf(page)).toHaveText(/[1-9].* match/, { timeout: scaledMs(30_000) })
  const stoppedAfterMs = await page
    .getByRole('button', { name: 'Stop' })
    .evaluate(async (button: HTMLElement) => {
      const startedAtMs = performance.now()
      button.click()
      while (button.isConnected) await new Promise((resolve) => requestAnimationFrame(resolve))
      return performance.now() - startedAtMs
    })
  expect(stoppedAfterMs).toBeLessThan(scaledMs(200))
  const matchCount = async () => Number((await countOf(page).textContent())?.replace(/\D/g, ''))
  const count = await matchCount()
  await page.getByRole('button', { name: 'Continue' }).click()
  await expect.poll(matchCount, { timeout: scaledMs(30_000) }).toBeGreaterThan(count)
  await page.keyboard.press('Control+.')
  await expect(page.getByRole('button', { name: 'Continue' })).toBeVisible()
})

test('shows and finds 64-bit numbers exactly', async ({ loupe }) => {
  const { page } = loupe
  await goTo(page, 'Local cluster')
  const numbers = ['9007199254740992', '9007199254740993', '-9223372036854775808']
  await withKafkaClient(await bootstrapOf(page), (client) =>
    createTopic(client, { name: 'e2e.numbers', values: numbers.map((id) => Buffer.from(`{"id":${id}}`)) }),
  )
  await goToAddress(page, '#/c/local/topics/e2e.numbers')
  const grid = gridOf(page, 'e2e.numbers')
  for (const id of numbers) await expect(grid).toContainText(id)
  await filterOf(page).fill('id = 9007199254740993')
  await filterOf(page).press('Enter')
  await expect(countOf(page)).toHaveText('1 match')
  await grid.getByText('9007199254740993').click()
  const inspector = page.getByRole('complementary', { name: 'Inspector' })
  await expect(inspector.getByRole('tree')).toContainText('9007199254740993')
  await filterOf(page).press('Backspace')
})

test('shows only one panel below the records in a small window', async ({ loupe }) => {
  const { page } = loupe
  await goToAddress(page, ORDERS)
  const rows = gridOf(page).getByRole('row')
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
  await goToAddress(page, '#/c/local/topics/customers')
  const grid = gridOf(page, 'customers')
  await expect(grid).toContainText('c-')
  await page.getByRole('button', { name: 'Options' }).click()
  await page.getByRole('combobox', { name: 'Decode keys as' }).click()
  await page.getByRole('option', { name: 'Hexadecimal' }).click()
  await page.keyboard.press('Escape')
  await expect(grid).toContainText('63 2d')
  await filterOf(page).fill('key contains 63 2d')
  await filterOf(page).press('Enter')
  await expect(countOf(page)).toHaveText(/[1-9][0-9]* match/)
  await page.reload()
  await expect(grid).toContainText('63 2d')
  await filterOf(page).press('Backspace')
  await page.getByRole('button', { name: 'Options 1' }).click()
  await page.getByRole('button', { name: 'Reset options' }).click()
  await page.keyboard.press('Escape')
  await expect(grid).toContainText('c-')
})

test('exports a topic to a file', { tag: '@electron' }, async ({ loupe }) => {
  const { page, dataDirectory } = loupe
  await goToAddress(page, '#/c/local/topics/customers')
  await expect(gridOf(page, 'customers')).toContainText('c-')
  await page.getByRole('button', { name: 'Export' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Folder').fill(dataDirectory)
  await dialog.getByRole('button', { name: 'Export' }).click()
  await expect(dialog.getByText(/[0-9]+ records written to/)).toBeVisible()
  const file = fs.readdirSync(dataDirectory).find((name) => name.endsWith('.ndjson')) ?? ''
  const [first = ''] = fs.readFileSync(path.join(dataDirectory, file), 'utf8').split('\n')
  expect(JSON.parse(first)).toMatchObject({ key: expect.stringMatching(/^c-/) })
  await dialog.getByRole('button', { name: 'Close' }).last().click()
})

test('shows the complete toolbar in a small window', async ({ loupe }) => {
  const { page } = loupe
  await goToAddress(page, ORDERS)
  const field = page.locator('.filter-field')
  await expect(field).toBeVisible()
  expect((await field.boundingBox())?.width).toBeGreaterThanOrEqual(280)
  const clipped = await page
    .locator('.messages-toolbar')
    .evaluate((toolbar) => toolbar.scrollWidth > toolbar.clientWidth)
  expect(clipped).toBe(false)
})

test('has no errors on the console', async ({ loupe }) => {
  expect(loupe.pageErrors).toEqual([])
})
