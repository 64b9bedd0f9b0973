/** The page Data flow, on the demo shop. */
import type { Page } from '@playwright/test'
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })
test.use({ hasDemo: true, sampleSeconds: 1 })

const node = (page: Page, id: string) => page.locator(`[data-node="${id}"]`)
const details = (page: Page) => page.getByRole('region', { name: 'Details of the node' })

test('finds a node, follows its edges with the keyboard, focuses on it and opens it', async ({
  loupe: { page },
}) => {
  await waitForLocalCluster(page)
  await goTo(page, 'Data flow')
  // The page starts the services of the demo, and the map changes until they run.
  for (const name of ['DEMO_TAKINGS', 'deliveries-to-parquet'])
    await expect(page.locator(`[data-node*="${name}"]`).first()).toBeVisible({
      timeout: scaleTimeout(30_000),
    })
  await expect(
    page
      .locator('.flow-edges')
      .getByText(/\/s · lag/)
      .first(),
  ).toBeVisible({ timeout: scaleTimeout(30_000) })
  const way = [
    'topic:orders',
    'group:invoicing',
    'topic:payments',
    'group:order-fulfilment',
    'topic:shipments',
  ]
  await expect(async () => {
    const tops = await Promise.all(way.map(async (id) => (await node(page, id).boundingBox())?.y ?? 0))
    expect([...new Set(tops)].sort((a, b) => a - b)).toEqual(tops)
    for (const each of await page.locator('[data-node]').all())
      await expect(each).toBeInViewport({ ratio: 0.99 })
    expect(await page.locator('.flow-map').evaluate((map) => map.scrollWidth - map.clientWidth)).toBe(0)
  }).toPass({ timeout: scaleTimeout(30_000) })
  await saveScreenshotVariants(page, 'data-flow')
  await page.getByRole('textbox', { name: 'Find a node' }).fill('clicks')
  await expect(node(page, 'topic:orders')).toHaveCount(0)
  await page.keyboard.press('Enter')
  await expect(node(page, 'topic:clicks')).toBeFocused()
  await page.keyboard.press('ArrowRight')
  await expect(details(page).getByRole('heading')).toHaveText('click-analytics')
  await page.keyboard.press('f')
  await expect(page.getByRole('button', { name: 'Focus: click-analytics' })).toBeVisible()
  await expectAccessible(page)
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/groups\/click-analytics/)
})

test('traces a key through topics to their readers, and opens a record', async ({ loupe: { page } }) => {
  await goTo(page, 'Local clusters')
  await withKafkaClient(await readBrokerAddress(page), async (client) => {
    await createTopic(client, { name: 'refunds', values: [Buffer.from('{"orderId":"o-traced"}')] })
    await client.admin.alterGroupOffsets('refund-mailer', [{ topic: 'refunds', partition: 0, offset: 0 }])
    const producer = client.producer({})
    await producer.send({ topic: 'payments', key: Buffer.from('o-traced'), value: Buffer.from('{}') })
    await producer.close()
  })
  await goTo(page, 'Data flow')
  await page.getByRole('button', { name: /^Focus: / }).click()
  await expect(node(page, 'group:refund-mailer')).toBeVisible({ timeout: scaleTimeout(30_000) })
  await page.keyboard.press('t')
  await page.keyboard.type('o-traced')
  await page.keyboard.press('Enter')
  const steps = page.getByRole('grid', { name: 'Steps of the trace' })
  await expect(page.getByText(/^Found in 2 of \d+ topics/)).toBeVisible()
  await expect(steps.getByRole('row', { name: /refunds.*In the field orderId/ })).toBeVisible()
  await expect(steps.getByRole('row', { name: /payments.*\+\d.*As the key/ })).toBeVisible()
  await steps
    .getByRole('row', { name: /refund-mailer/ })
    .getByText('Reads step 1 next')
    .click()
  await expect(details(page)).toContainText('Not read yet: it is next in refunds')
  await expect(node(page, 'group:refund-mailer')).toHaveAttribute('data-trace', 'pending')
  await saveScreenshotVariants(page, 'data-flow-trace')
  await expectAccessible(page)
  await page.getByRole('checkbox', { name: 'Only this path' }).check()
  await expect(node(page, 'topic:clicks')).toHaveCount(0)
  await page.getByRole('radio', { name: 'Table' }).click()
  await expect(
    page
      .getByRole('grid', { name: 'Data flow' })
      .getByRole('row', { name: /topic refunds.*group refund-mailer/ }),
  ).toBeVisible()
  await saveScreenshotVariants(page, 'data-flow-table')
  await steps
    .getByRole('row', { name: /In the field orderId/ })
    .getByRole('link')
    .click()
  await expect(page).toHaveURL(/topics\/refunds/)
  await goTo(page, 'Data flow')
  await expect(steps.getByText('As the key')).toBeVisible()
})
