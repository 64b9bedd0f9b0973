/** What the app says about a persistent query whose result is wrong, and how it repairs it. */
import { expect, test } from '../fixtures.ts'
import { withKafkaClient } from '../screens/kafka-client.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

const declare = (name: string) =>
  `CREATE STREAM ${name} (k STRING KEY, n INT) WITH (KAFKA_TOPIC = '${name}', VALUE_FORMAT = 'JSON', PARTITIONS = 2);`
const join = (name: string) =>
  `CREATE STREAM ${name} AS SELECT * FROM orders o JOIN payments p WITHIN 1 HOUR ON o.k = p.k;`
const SCRIPT = [
  ...['orders', 'payments', 'clicks'].map(declare),
  join('paid'),
  'CREATE TABLE totals AS SELECT k, SUM(n) FROM clicks GROUP BY k;',
  "SET 'max.task.idle.ms' = '600000';",
  join('patient'),
].join(' ')

test('shows a wait, a warning and a failure, and processes queries again', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  const address = await page
    .getByRole('row', { name: /^Broker 1/ })
    .getByText(/^127\.0\.0\.1:\d+$/)
    .innerText()
  await goTo(page, 'Streams')
  await page.getByRole('button', { name: 'New query', exact: true }).click()
  await page.locator('.sql-page .view-lines').first().click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.insertText(SCRIPT)
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByText('Created query with ID CSAS_PATIENT')).toBeVisible()
  await withKafkaClient(address, async (client) => {
    for (const [partition, topic] of ['orders', 'payments'].entries())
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
    await expect(notice).toBeHidden()
    await expect(page.getByText('Running').first()).toBeVisible()
  }
})
