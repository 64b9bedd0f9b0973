/** The page of a persistent query with its warnings and repairs, the dry run, and Run on Flink. */

import fs from 'node:fs'
import type { Page } from '@playwright/test'
import { runTestScript } from '../../../broker/ecosystem/ksql/engine/run-test-script.ts'
import { startFakeGateway } from '../../../electron/testing/fake-gateway.ts'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { click } from '../screens/buttons.ts'
import { addConnection } from '../screens/connections.ts'
import { withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'
import { runSql } from '../screens/workloads.ts'

test.describe.configure({ mode: 'serial' })

const T0 = Math.floor(Date.now() / 60_000) * 60_000 - 600_000
const CITIES = ['Porto', 'Graz', 'Wien']
const topic = (name: string) => `WITH (KAFKA_TOPIC = '${name}', VALUE_FORMAT = 'JSON', PARTITIONS = 1);`
const pay = (id: number, second: number, method = 'card') =>
  `INSERT INTO payments (ROWTIME, customer, method, amount) VALUES (${T0 + second * 1_000}, 'c${id}', '${method}', ${10 + second}.50);`
const SCRIPT = [
  `CREATE STREAM payments (customer STRING KEY, method STRING, amount DECIMAL(9, 2)) ${topic('payments')}`,
  `CREATE TABLE customers (id STRING PRIMARY KEY, city STRING) ${topic('customers')}`,
  ...CITIES.map(
    (city, id) => `INSERT INTO customers (ROWTIME, id, city) VALUES (${T0}, 'c${id}', '${city}');`,
  ),
  ...Array.from({ length: 28 }, (_, index) =>
    pay(index % 4, 1 + 3 * index, index % 7 === 5 ? 'invoice' : 'card'),
  ),
  pay(0, 51),
  pay(1, 85),
  `CREATE TABLE revenue AS
SELECT c.city, COUNT(*) AS orders, SUM(p.amount) AS revenue
FROM payments p
JOIN customers c ON p.customer = c.id
WINDOW TUMBLING (SIZE 1 MINUTE, GRACE PERIOD 10 SECONDS)
WHERE p.method <> 'invoice'
GROUP BY c.city;`,
].join('\n')

const steps = (page: Page) => page.getByRole('list', { name: 'Steps of this record' })

async function type(page: Page, text: string): Promise<void> {
  await page.locator('.sql-page .view-lines').first().click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.insertText(text)
}

test('shows the topology of a query, and why a record was dropped', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  await goTo(page, 'Streams')
  await click(page, 'New query')
  await type(page, SCRIPT.replaceAll(/\n(?=[CI])/g, ' '))
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByText('Created query with ID')).toBeVisible()
  await goTo(page, 'Streams')
  await page.getByRole('link', { name: /^REVENUE/ }).click()
  await click(page, /^Join/)
  await expect(page.getByText('The other side of the join does not contain this key.')).toBeVisible()
  await click(page, /^Window/)
  await expect(page.getByText('The record arrived 6 s later.')).toBeVisible()
  await expect(page.getByRole('grid', { name: 'Result' })).toContainText('Wien')
  await page.getByLabel('Look up a key').fill('Porto')
  await expect(page.getByRole('grid', { name: 'Rows of the store' }).getByRole('row')).toHaveText([
    /Status/,
    /Open/,
    /Closed/,
  ])
  await saveScreenshotVariants(page, 'stream-query')
  await expectAccessible(page)
})

test('tries a longer grace period, steps through the record, and saves a test', async ({
  loupe: { page },
}) => {
  await click(page, 'Try 17 seconds in a dry run')
  await expect(steps(page)).toContainText('State of Porto')
  await page.keyboard.press('Shift+F10')
  await expect(steps(page).locator('[aria-current]')).toContainText('Window')
  await saveScreenshotVariants(page, 'stream-dry-run')
  await expectAccessible(page)
  await click(page, 'Save as test')
  await expect(page.getByText(/^Passes, with/)).toBeVisible()
  await saveScreenshotVariants(page, 'stream-save-test')
  const download = page.waitForEvent('download')
  await click(page, 'Save test')
  const script = fs.readFileSync(await (await download).path(), 'utf8')
  expect(await runTestScript(script)).toMatchObject([{ name: 'my-test', failure: null }])
  await click(page, 'Break on')
  await page.getByRole('textbox', { name: 'Key', exact: true }).fill('Wien')
  await page.keyboard.press('Enter')
  await page.keyboard.press('F8')
  await expect(page.getByText('Record 3 of 29')).toBeVisible()
})

test('keeps the draft, and replaces the query after a review', async ({ loupe: { page } }) => {
  await page.reload()
  await click(page, '1 result differs from the running version')
  await expect(page.getByRole('table', { name: 'Results that differ' })).toContainText('Porto')
  await saveScreenshotVariants(page, 'stream-review')
  await click(page, 'Apply')
  await page.getByRole('tab', { name: /Versions\s*2/ }).click()
  await saveScreenshotVariants(page, 'stream-versions')
})

test('says what EMIT FINAL waits for, closes the window by hand, and survives a mistake', async ({
  loupe: { page },
}) => {
  const text =
    'SELECT method, COUNT(*) AS n FROM payments WINDOW TUMBLING (SIZE 1 DAY) GROUP BY method EMIT FINAL;'
  await goTo(page, 'Streams')
  await click(page, 'New query')
  await type(page, text)
  await click(page, 'Dry run')
  await expect(page.getByText('EMIT FINAL emits the result of a window when the window closes')).toBeVisible()
  await saveScreenshotVariants(page, 'stream-no-output')
  await click(page, 'Advance stream time')
  await click(page, /^To the next close/)
  await expect(page.getByRole('grid', { name: 'Output so far' })).toContainText('invoice')
  await type(page, text.replace('payments', 'paymens'))
  await expect(page.getByRole('alert').filter({ hasText: 'PAYMENTS' })).toBeVisible()
  await expect(steps(page)).toContainText('Closes')
  await saveScreenshotVariants(page, 'stream-dry-run-mistake')
})

const declare = (name: string) =>
  `CREATE STREAM ${name} (k STRING KEY, n INT) WITH (KAFKA_TOPIC = '${name}', VALUE_FORMAT = 'JSON', PARTITIONS = 2);`
const join = (name: string) =>
  `CREATE STREAM ${name} AS SELECT * FROM orders o JOIN refunds p WITHIN 1 HOUR ON o.k = p.k;`
const FAULTY_QUERIES = [
  ...['orders', 'refunds', 'clicks'].map(declare),
  join('paid'),
  'CREATE TABLE totals AS SELECT k, SUM(n) FROM clicks GROUP BY k;',
  "SET 'max.task.idle.ms' = '600000';",
  join('patient'),
].join(' ')

test('shows a wait, a warning and a failure, and processes queries again', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  const address = await readBrokerAddress(page)
  await runSql(page, FAULTY_QUERIES)
  await withKafkaClient(address, async (client) => {
    for (const [partition, topic] of ['orders', 'refunds'].entries())
      await client.producer().send({ topic, partition, key: Buffer.from('a'), value: Buffer.from('{"n":1}') })
    await client.admin.createPartitions('clicks', 3)
  })
  await goTo(page, 'Streams')
  await expect(page.getByRole('row', { name: /^TOTALS/ })).toContainText('Failed')
  await saveScreenshotVariants(page, 'streams-notices')
  await page.getByRole('link', { name: 'PATIENT' }).click()
  await expect(page.getByText('The query waits for older records')).toBeVisible()
  await saveScreenshotVariants(page, 'query-waits')
  for (const name of ['PAID', 'TOTALS']) {
    await goTo(page, 'Streams')
    await page.getByRole('link', { name }).click()
    const notice = page.locator('.notice').filter({ hasText: 'REPROCESS' })
    await expect(notice).toBeVisible()
    await saveScreenshotVariants(page, `query-${name}`)
    await notice.getByRole('button', { name: 'Process again' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Process again' }).click()
    await expect(page.getByRole('dialog')).toBeHidden()
    await expect(notice).toHaveCount(0)
    await expect(page.getByText('Running').first()).toBeVisible()
  }
})

// A fake stands in for the gateway.
test('translates a local query, starts it on the gateway of another connection, and stops it', async ({
  loupe,
}) => {
  const { page } = loupe
  const gateway = await startFakeGateway()
  try {
    await waitForLocalCluster(page)
    const bootstrap = await readBrokerAddress(page)
    await addConnection(page, { name: 'Large', bootstrap, environment: 'Development', flinkUrl: gateway.url })
    await click(page, 'Connection: Large')
    await page.getByRole('menuitem', { name: /^Local cluster/ }).click()
    await goTo(page, 'Streams')
    await click(page, 'New query')
    await page.locator('.sql-page .view-lines').first().click()
    await page.keyboard.insertText(`CREATE STREAM o (customer STRING KEY, totalCents INT) WITH (KAFKA_TOPIC = 'orders', VALUE_FORMAT = 'JSON');
CREATE TABLE spending AS SELECT customer, SUM(totalCents) AS cents FROM o WINDOW TUMBLING (SIZE 1 MINUTE) GROUP BY customer;`)
    await page.keyboard.press('ControlOrMeta+a')
    await click(page, 'Run on Flink…')
    await expect(page.getByRole('dialog')).toContainText('watermark')
    await saveScreenshotVariants(page, 'flink-translation')
    await expectAccessible(page)
    await click(page, 'Start the job')
    const jobs = page.getByRole('grid', { name: 'Jobs of Flink' })
    await expect(jobs).toContainText('Running')
    expect(gateway.statements.join()).toContain('SUM(')
    await saveScreenshotVariants(page, 'flink-jobs')
    await click(page, 'Stop…')
    await click(page, 'Stop')
    await expect(jobs).toContainText('Canceled')
  } finally {
    gateway.stop()
  }
})
