/** The streaming engine of the SQL page, and the page Streams, on the demo shop. */
import type { Page } from '@playwright/test'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })
test.use({ hasDemo: true })

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()
const choose = (page: Page, name: string) => page.getByRole('radio', { name, exact: true }).click()
const editor = (page: Page) => page.locator('.sql-page .view-lines').first()
const result = (page: Page) => page.getByRole('grid', { name: 'Result' })

async function type(page: Page, text: string): Promise<void> {
  await editor(page).click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.insertText(text)
}

test('runs the revenue example as a live table, a change log and a chart', { tag: '@electron' }, async ({
  loupe: { page },
}) => {
  await waitForLocalCluster(page)
  await goTo(page, 'Streams')
  await expect(page.getByRole('row', { name: /^DEMO_TAKINGS/ })).toContainText('Running')
  await saveScreenshotVariants(page, 'streams-demo')
  await click(page, 'New query')
  const example = page.getByRole('button', { name: /Revenue per minute/ })
  await expect(example).toBeVisible()
  await saveScreenshotVariants(page, 'streaming-examples')
  await example.click()
  await expect(result(page).getByRole('row').nth(5)).toContainText(/\d\.\d\d/)
  await saveScreenshotVariants(page, 'streaming-table')
  await expectAccessible(page)
  await choose(page, 'Changes')
  await expect(result(page)).toContainText('update')
  await choose(page, 'Chart')
  await expect(page.getByRole('figure', { name: 'REVENUE by START' })).toBeVisible()
  await saveScreenshotVariants(page, 'streaming-chart')
  await choose(page, 'Table')
  await click(page, 'Stop')
  await expect(page.getByText('Stopped', { exact: true })).toBeVisible()
})

test('names a mistake while the user types, and keeps the draft', async ({ loupe: { page } }) => {
  await type(page, 'SELECT totalCent FROM orders EMIT CHANGES;')
  await expect(page.getByRole('alert').filter({ hasText: 'Did you mean TOTALCENTS?' })).toBeVisible()
  await saveScreenshotVariants(page, 'streaming-mistake')
  await page.reload()
  await expect(editor(page)).toContainText('totalCent')
  await expect(page.getByRole('tab', { name: 'Streaming', selected: true })).toBeVisible()
})

test('runs the join example in a new tab, which keeps the engine', async ({ loupe: { page } }) => {
  await click(page, 'New query')
  await page.getByRole('button', { name: /Orders by city/ }).click()
  await expect(result(page)).toContainText('Porto')
})

test('creates a stream from a topic, and counts the records that do not decode', async ({
  loupe: { page },
}) => {
  await goToRoute(page, '/c/local/streams/new/orders.dead-letters')
  await expect(editor(page)).toContainText(/CREATE.STREAM.ORDERS_DEAD_LETTERS/)
  await editor(page).click()
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByRole('treeitem', { name: 'ORDERS_DEAD_LETTERS' })).toBeVisible()
  await saveScreenshotVariants(page, 'streaming-declared')
  // The demo cuts a random share of its letters short, so the inferred stream can read them as text.
  await type(
    page,
    "CREATE STREAM letters (orderId BIGINT) WITH (KAFKA_TOPIC = 'orders.dead-letters', VALUE_FORMAT = 'JSON');",
  )
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByRole('treeitem', { name: 'LETTERS', exact: true })).toBeVisible()
  await type(page, 'SELECT * FROM letters EMIT CHANGES;')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByRole('link', { name: 'Show the record' })).toBeVisible()
  await saveScreenshotVariants(page, 'streaming-errors')
})

test('pauses, resumes and terminates a query', async ({ loupe: { page } }) => {
  await goTo(page, 'Streams')
  const row = page.getByRole('row', { name: /^REVENUE/ })
  await row.click()
  await click(page, 'Pause')
  await expect(row).toContainText('Paused')
  await click(page, 'Resume')
  await expect(row).toContainText('Running')
  await saveScreenshotVariants(page, 'streams')
  await expectAccessible(page)
  await click(page, 'Terminate…')
  await page.getByRole('dialog').getByRole('button', { name: 'Terminate' }).click()
  await expect(row).toBeHidden()
})
