/** Plans and runs the drain of a broker. */
import { randomBytes } from 'node:crypto'
import type { Page } from '@playwright/test'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

test.use({ brokerCount: 3 })

const click = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true }).last().click()

test('warns about a stop, refuses an impossible drain, and balances the cluster', async ({
  loupe: { page },
}) => {
  await waitForLocalCluster(page)
  await withKafkaClient(await readBrokerAddress(page), async (client) => {
    const assignments = Array.from({ length: 6 }, (_, partition) => ({ partition, brokerIds: [1] }))
    await client.admin.createTopics([
      { name: 'clicks', partitionCount: -1, replicationFactor: -1, assignments },
      { name: 'orders', partitionCount: 3, replicationFactor: 3 },
    ])
    await client.producer().sendBatch(
      'clicks',
      Array.from({ length: 600 }, (_, index) => ({
        partition: index % 6,
        key: null,
        value: randomBytes(50_000),
      })),
    )
  })
  await goTo(page, 'Brokers')
  await page.getByRole('grid', { name: 'Brokers' }).getByRole('row').nth(1).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Is it safe to stop?' }).click()
  await expect(page.getByRole('dialog')).toContainText('6 partitions would go offline')
  await saveScreenshotVariants(page, 'balancer-stop')
  await page.keyboard.press('Escape')
  await page.getByRole('tab', { name: 'Balancer' }).click()
  await page.getByLabel('Fill disks up to').fill('100')
  await page.getByRole('radio', { name: 'Drain a broker' }).click()
  await click(page, 'Choose brokers')
  await page.getByRole('checkbox', { name: 'Broker 1' }).check()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('alert').filter({ hasText: 'needs 3 brokers' })).toBeVisible()
  await saveScreenshotVariants(page, 'balancer-impossible')
  await page.getByRole('radio', { name: 'Balance', exact: true }).click()
  await expect(page.getByText('4 replicas to copy')).toBeVisible()
  await page.getByLabel('MiB/s per broker').fill('1')
  await saveScreenshotVariants(page, 'balancer-plan')
  await expectAccessible(page)
  await click(page, 'Review and start')
  await click(page, 'Stage for later')
  await expect(page.getByText('partitions to move')).toBeVisible()
  await saveScreenshotVariants(page, 'balancer-staged')
  await click(page, /^Apply/)
  await expect(page.getByRole('grid', { name: 'Moves of the current wave' })).toContainText(/[1-9]\d* %/)
  await saveScreenshotVariants(page, 'balancer-run')
  await click(page, 'New plan')
  await expect(page.getByText('The cluster is even')).toBeVisible()
})
