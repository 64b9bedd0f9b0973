/** Run on Flink and the list of jobs, on the demo shop. A fake stands in for the gateway. */
import { startFakeGateway } from '../../../electron/testing/fake-gateway.ts'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { addConnection } from '../screens/connections.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

test.use({ hasDemo: true })

test('translates a local query, starts it on the gateway of another connection, and stops it', async ({
  loupe,
}) => {
  const { page } = loupe
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click()
  const gateway = await startFakeGateway()
  try {
    await waitForLocalCluster(page)
    const bootstrap = await readBrokerAddress(page)
    await addConnection(page, { name: 'Large', bootstrap, environment: 'Development', flinkUrl: gateway.url })
    await click('Connection: Large')
    await page.getByRole('menuitem', { name: /^Local cluster/ }).click()
    await goTo(page, 'Streams')
    await click('New query')
    await page.locator('.sql-page .view-lines').first().click()
    await page.keyboard.insertText(`CREATE STREAM o (customer STRING KEY, totalCents INT) WITH (KAFKA_TOPIC = 'orders', VALUE_FORMAT = 'JSON');
CREATE TABLE spending AS SELECT customer, SUM(totalCents) AS cents FROM o WINDOW TUMBLING (SIZE 1 MINUTE) GROUP BY customer;`)
    await page.keyboard.press('ControlOrMeta+a')
    await click('Run on Flink…')
    await expect(page.getByRole('dialog')).toContainText('watermark')
    await saveScreenshotVariants(page, 'flink-translation')
    await expectAccessible(page)
    await click('Start the job')
    const jobs = page.getByRole('grid', { name: 'Jobs of Flink' })
    await expect(jobs).toContainText('Running')
    expect(gateway.statements.join()).toContain('SUM(')
    await saveScreenshotVariants(page, 'flink-jobs')
    await click('Stop…')
    await click('Stop')
    await expect(jobs).toContainText('Canceled')
  } finally {
    gateway.stop()
  }
})
