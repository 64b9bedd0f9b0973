/** Tests both engines of the SQL page, and the page Streams, on the demo shop. */

import fs from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { CUSTOMER_COUNT } from '../../../resources/demo/shop.ts'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, waitForRecords, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })
test.use({ hasDemo: true })

const JOIN_QUERY = `SELECT c.city, count(*) AS orders, sum(o.totalCents) * 0.01 AS revenue
FROM orders AS o
JOIN customers AS c ON c._key = o.customer
GROUP BY ALL
ORDER BY revenue DESC;`

const queryEditor = (page: Page) => page.locator('.sql-page .view-lines').first()
const resultGrid = (page: Page) => page.getByRole('grid', { name: 'Result' })
const clickButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()
const choose = (page: Page, name: string) => page.getByRole('radio', { name, exact: true }).click()

async function replaceQueryText(page: Page, text: string): Promise<void> {
  await queryEditor(page).click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.insertText(text)
}

async function runQuery(page: Page, text: string): Promise<void> {
  await replaceQueryText(page, text)
  await page.keyboard.press('ControlOrMeta+Enter')
}

test('joins two topics, draws a chart, exports Parquet and reads it back', { tag: '@electron' }, async ({
  loupe: { page },
}) => {
  await waitForLocalCluster(page)
  // The demo writes its customers after the past orders, and reports a rate before it has written all of them.
  await waitForRecords(await readBrokerAddress(page), 'customers', CUSTOMER_COUNT)
  await goTo(page, 'SQL')
  await expect(page.getByRole('button', { name: /^Revenue per minute/ })).toBeVisible()

  await runQuery(page, JOIN_QUERY)
  await expect(resultGrid(page)).toContainText('Lisboa')
  await page.getByRole('treeitem', { name: /^orders \d/ }).click()
  await expect(page.getByRole('treeitem', { name: 'totalCents int64' })).toBeVisible()
  await page.getByRole('radio', { name: 'Both' }).click()
  await expect(
    page.getByRole('figure', { name: 'revenue by city' }).locator('.recharts-bar-rectangle').first(),
  ).toBeVisible()
  await page.locator('.recharts-bar-rectangle').first().hover()
  await expect(page.locator('.table-row--marked')).toHaveCount(1)
  await saveScreenshotVariants(page, 'sql-join')
  const cellTexts = await resultGrid(page).getByRole('gridcell').allTextContents()

  await clickButton(page, 'Export')
  await page.getByRole('menuitem', { name: 'Parquet…' }).click()
  await page.getByRole('textbox', { name: 'File' }).press('Enter')
  await expect(page.getByText(/rows written to .*result\.parquet/)).toBeVisible()
  await runQuery(page, "SELECT city AS town, orders, revenue FROM 'result.parquet';")
  await expect(resultGrid(page)).toContainText('town')
  await expect(resultGrid(page).getByRole('gridcell')).toHaveText(cellTexts)
})

test('autocompletes column names, underlines errors, and stops a running query', async ({
  loupe: { page },
}) => {
  await runQuery(page, 'FROM orders o SELECT o.custmer, ')
  await expect(page.getByRole('alert').filter({ hasText: 'customer?' })).toBeVisible()
  await expect(page.locator('.squiggly-error')).toHaveCount(1)

  await expectAccessible(page)
  await page.keyboard.type('o.tot')
  await expect(page.locator('.suggest-widget .focused')).toContainText('totalCents')
  await page.keyboard.press('Tab')
  await expect(queryEditor(page)).toContainText('o.totalCents')

  await runQuery(page, 'SELECT sum(a.range * b.range) FROM range(9999999) a, range(999999) b;')
  await expect(page.getByText('Running the query…')).toBeVisible()
  await clickButton(page, 'Stop')
  await expect(page.getByText('The query was stopped')).toBeVisible()
})

test('keeps a saved query, its parameter and a pinned result after a reload', async ({
  loupe: { page, dataDirectory },
}) => {
  const text = 'SELECT 1;\nSELECT :id + 1 AS next;'
  await replaceQueryText(page, text)
  await page.getByRole('textbox', { name: 'Value of :id' }).fill('9007199254740992')
  await page.keyboard.press('Enter')
  await expect(resultGrid(page)).toContainText('9007199254740993')
  await clickButton(page, 'Pin')
  await clickButton(page, 'Save')
  await page.getByRole('textbox', { name: 'Name' }).fill('shop/Next id')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { name: 'Next id' })).toBeVisible()
  expect(fs.readFileSync(path.join(dataDirectory, 'sql/queries/shop/Next id.sql'), 'utf8')).toBe(text)

  await page.reload()
  await expect(page.getByRole('listitem').filter({ hasText: 'Next id' })).toBeVisible() // the query's tab
  await expect(resultGrid(page)).toContainText('9007199254740993')
  await expect(page.getByRole('textbox', { name: 'Value of :id' })).toHaveValue('9007199254740992')
  await clickButton(page, 'History')
  await expect(page.getByRole('row', { name: /AS next.*Pinned/ })).toBeVisible()

  await page.getByRole('row', { name: /AS town/ }).dblclick()
  await expect(resultGrid(page)).toContainText('Lisboa')
})

test('shows how many records a WHERE condition skips, and keeps the unsaved query of a closed tab', async ({
  loupe: { page },
}) => {
  await clickButton(page, 'New query')
  await expect(page.getByRole('heading', { name: 'Query 2' })).toBeVisible()
  await replaceQueryText(page, 'FROM orders WHERE _offset > 0;')
  await expect(page.locator('.code-hint')).toHaveText(/skips\s\d\srecord/)
  await page.getByRole('button', { name: /^Close Query 2/ }).click()
  await expect(page.getByRole('heading', { name: 'Query 1' })).toBeVisible()
  await page.getByRole('tab', { name: /^Saved/ }).click()
  await page.getByRole('treeitem', { name: /^FROM orders/ }).click()
  await expect(queryEditor(page)).toContainText('_offset')
})

test('runs the example queries, and reruns one on a snapshot', async ({ loupe: { page } }) => {
  for (const [name, column] of [
    [/^Slowest/, 'group_id'],
    [/^Customers without/, 'customer'],
    [/^Revenue per/, 'minute'],
  ] as const) {
    await clickButton(page, 'New query')
    await page.getByRole('button', { name }).click()
    await expect(resultGrid(page)).toContainText(column)
  }
  await page.getByRole('radio', { name: /^Snapshot of/ }).press('Enter')
  await expect(page.getByText(/from the snapshot of/)).toBeVisible()
  await page.keyboard.press('ControlOrMeta+Shift+h')
  await expect(page.getByRole('alert').filter({ hasText: 'masking' })).toBeVisible()
  await expect(resultGrid(page)).toBeHidden()
  await page.keyboard.press('ControlOrMeta+Shift+h')
})

test('shows the inferred columns of an empty topic after its first record arrives', async ({
  loupe: { page },
}) => {
  await waitForLocalCluster(page)
  await withKafkaClient(await readBrokerAddress(page), async (client) => {
    await createTopic(client, { name: 'arrivals', values: [] })
    await goTo(page, 'SQL')
    await page.getByRole('tab', { name: 'Tables' }).click()
    await page.getByRole('treeitem', { name: /^arrivals/ }).click()
    await expect(page.getByRole('treeitem', { name: '_value text' })).toBeVisible()
    await client.producer().send({ topic: 'arrivals', key: null, value: Buffer.from('{"gate":1}') })
  })
  await expect(page.getByRole('treeitem', { name: 'gate int64' })).toBeVisible()
})

test('adds a file of several chunks, refuses to replace it, and quotes a name with a dash', async ({
  loupe,
}) => {
  const { page } = loupe
  const buffer = Buffer.from(`sku,cents\n${'seed-box,990\n'.repeat(100_000)}`)
  const addFile = async () => {
    const whenOpen = page.waitForEvent('filechooser')
    await page.getByText('Add a file…').click()
    await (await whenOpen).setFiles({ name: 'price list.csv', mimeType: 'text/csv', buffer })
  }
  await goTo(page, 'SQL')
  await page.getByRole('button', { name: 'New query' }).click()
  await page.getByText('Files', { exact: true }).click()
  await addFile()
  await expect(page.getByText('price list.csv', { exact: true })).toBeVisible()
  expect(fs.readFileSync(path.join(loupe.dataDirectory, 'sql/files/price list.csv')).equals(buffer)).toBe(
    true,
  )
  await addFile()
  await expect(page.getByText(/price list\.csv .*exists/)).toBeVisible()
  await queryEditor(page).click()
  await page.keyboard.insertText('SELECT * FROM orders.dead-letters')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByText('"orders.dead-letters"').first()).toBeVisible()
})

test('runs the revenue example as a live table, a change log and a chart', { tag: '@electron' }, async ({
  loupe: { page },
}) => {
  await waitForLocalCluster(page)
  await goTo(page, 'Streams')
  await expect(page.getByRole('row', { name: /^DEMO_TAKINGS/ })).toContainText('Running')
  await saveScreenshotVariants(page, 'streams-demo')
  await clickButton(page, 'New query')
  const example = page.getByRole('button', { name: /Revenue per minute/ })
  await expect(example).toBeVisible()
  await saveScreenshotVariants(page, 'streaming-examples')
  await example.click()
  await expect(resultGrid(page).getByRole('row').nth(5)).toContainText(/\d\.\d\d/)
  await saveScreenshotVariants(page, 'streaming-table')
  await expectAccessible(page)
  await choose(page, 'Changes')
  await expect(resultGrid(page)).toContainText('update')
  await choose(page, 'Chart')
  await expect(page.getByRole('figure', { name: 'REVENUE by START' })).toBeVisible()
  await saveScreenshotVariants(page, 'streaming-chart')
  await choose(page, 'Table')
  await clickButton(page, 'Stop')
  await expect(page.getByText('Stopped', { exact: true })).toBeVisible()
})

test('names a mistake while the user types, and keeps the draft', async ({ loupe: { page } }) => {
  await replaceQueryText(page, 'SELECT totalCent FROM orders EMIT CHANGES;')
  await expect(page.getByRole('alert').filter({ hasText: 'TOTALCENTS' })).toBeVisible()
  await saveScreenshotVariants(page, 'streaming-mistake')
  await page.reload()
  await expect(queryEditor(page)).toContainText('totalCent')
  await expect(page.getByRole('tab', { name: 'Streaming', selected: true })).toBeVisible()
})

test('runs the join example in a new tab, which keeps the engine', async ({ loupe: { page } }) => {
  await clickButton(page, 'New query')
  await page.getByRole('button', { name: /Orders by city/ }).click()
  await expect(resultGrid(page)).toContainText('Porto')
})

test('creates a stream from a topic, and counts the records that do not decode', async ({
  loupe: { page },
}) => {
  await goToRoute(page, '/c/local/streams/new/orders.dead-letters')
  await expect(queryEditor(page)).toContainText(/CREATE.STREAM.ORDERS_DEAD_LETTERS/)
  await queryEditor(page).click()
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByRole('treeitem', { name: 'ORDERS_DEAD_LETTERS' })).toBeVisible()
  await saveScreenshotVariants(page, 'streaming-declared')
  // The demo cuts a random share of its letters short, so the inferred stream can read them as text.
  await replaceQueryText(
    page,
    "CREATE STREAM letters (orderId BIGINT) WITH (KAFKA_TOPIC = 'orders.dead-letters', VALUE_FORMAT = 'JSON');",
  )
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByRole('treeitem', { name: 'LETTERS', exact: true })).toBeVisible()
  await replaceQueryText(page, 'SELECT * FROM letters EMIT CHANGES;')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByRole('link', { name: 'Show the record' })).toBeVisible()
  await saveScreenshotVariants(page, 'streaming-errors')
})

test('pauses, resumes and terminates a query', async ({ loupe: { page } }) => {
  await goTo(page, 'Streams')
  const row = page.getByRole('row', { name: /^REVENUE/ })
  await row.click()
  await clickButton(page, 'Pause')
  await expect(row).toContainText('Paused')
  await clickButton(page, 'Resume')
  await expect(row).toContainText('Running')
  await saveScreenshotVariants(page, 'streams')
  await expectAccessible(page)
  await clickButton(page, 'Terminate…')
  await page.getByRole('dialog').getByRole('button', { name: 'Terminate' }).click()
  await expect(row).toBeHidden()
})
