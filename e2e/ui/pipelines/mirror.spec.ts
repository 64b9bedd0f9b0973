/** Creates a mirror between two local clusters, verifies it, runs a drill and deletes it. */

import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { click, confirm } from '../screens/buttons.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshot, saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'
import { callLocal } from '../screens/workloads.ts'

const START = { timeout: scaleTimeout(60_000) }

test('creates a mirror, verifies it, runs a drill and deletes it', async ({ loupe: { page } }) => {
  test.slow()
  await waitForLocalCluster(page)
  const source = await readBrokerAddress(page)
  await withKafkaClient(source, async (client) => {
    const values = Array.from({ length: 120 }, (_, index) => Buffer.from(`order ${index}`))
    await createTopic(client, { name: 'orders', partitionCount: 6, values })
    await createTopic(client, { name: 'payments', partitionCount: 3, values: [] })
    await client.admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 15 }])
  })
  await goToRoute(page, '/c/local/new-mirror')
  await expect(page.getByText('A mirror needs two clusters')).toBeVisible()
  await saveScreenshot(page, 'mirror-empty')
  await click(page, 'Add a local cluster')
  await click(page, 'New cluster')
  await page.getByLabel('Name').fill('standby')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('radio', { name: /Running.*standby/ })).toBeChecked(START)

  await goTo(page, 'Connect')
  await page.getByRole('button', { name: 'New mirror' }).click(START)
  await page.getByRole('textbox', { name: 'Topics' }).fill('orders, (')
  await expect(page.getByRole('region', { name: 'Checks' }).getByRole('alert')).toBeVisible(START)
  await saveScreenshot(page, 'mirror-new-failing')
  await page.getByRole('textbox', { name: 'Topics' }).fill('orders, payments')
  await expect(page.getByRole('table', { name: 'Topics to copy' })).toContainText(
    'local-cluster.orders',
    START,
  )
  await saveScreenshotVariants(page, 'mirror-new')
  await expectAccessible(page)
  await click(page, 'Create mirror')
  await expect(page.getByText('Exact in 1 of 1 partition')).toBeVisible(START)

  await click(page, 'Pause')
  await confirm(page, 'Pause')
  await expect(page.getByRole('button', { name: 'Resume' })).toBeVisible(START)
  await withKafkaClient(source, async (client) => {
    await client.admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 19 }])
    const producer = client.producer({})
    await producer.send({ topic: 'orders', partition: 2, key: null, value: Buffer.from('late') })
    await producer.close()
  })
  await expect(page.getByText('Repeats up to 4 records')).toBeVisible(START)
  await click(page, 'Partitions of billing')
  await click(page, 'Run a drill')
  await expect(page.getByRole('complementary', { name: 'Fail-over drill' })).toContainText(
    /1 lost\s*4 read twice\s*0 skipped/,
    START,
  )
  await saveScreenshotVariants(page, 'mirror')
  await expectAccessible(page)
  await click(page, 'Close the drill')

  await page.getByRole('tab', { name: 'Verify' }).click()
  await click(page, 'Verify')
  await expect(page.getByText('No difference in 120 compared records. Not copied yet: 1.')).toBeVisible(START)
  await saveScreenshot(page, 'mirror-verify')
  await click(page, 'Resume')
  await expect(page.getByText('3 connectors running')).toBeVisible(START)
  await goTo(page, 'Connect')
  await expect(page.getByRole('row', { name: /local-cluster-to-standby/ })).toHaveCount(1)
  await saveScreenshot(page, 'mirror-list')
  await callLocal(page, 'changes.apply', {
    connectionId: /#\/c\/([^/]+)/.exec(page.url())?.[1],
    changes: [{ change: { type: 'deleteConnector', connector: 'local-cluster-to-standby-source' } }],
  })
  await expect(page.getByRole('row', { name: /Incomplete.*The source connector is missing/ })).toBeVisible(
    START,
  )
  await page.getByRole('link', { name: 'local-cluster-to-standby', exact: true }).click()
  await click(page, 'Mirror menu')
  await page.getByRole('menuitem', { name: 'Delete' }).click()
  await confirm(page, 'Delete')
  await expect(page.getByText('No connectors')).toBeVisible(START)
})
