/**
 * Tests the UI while no broker responds: the outage banner, the diagnosis dialog, and filtering of already loaded
 * records.
 */
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { nodeRow, selectAction } from '../screens/local-cluster.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial', timeout: scaleTimeout(90_000) })
test.use({ brokerCount: 3, hasDemo: true })

const BROKER_IDS = [1, 2, 3]

test('shows an outage banner and a diagnosis of each broker when all brokers are frozen', async ({
  loupe: { page },
}) => {
  await waitForLocalCluster(page)
  await goTo(page, 'Topics')
  await expect(page.getByRole('grid', { name: 'Topics' }).getByTitle('Healthy').first()).toBeVisible()
  await goToRoute(page, '#/c/local/topics/orders')
  await expect(page.getByRole('grid', { name: 'Records of orders' })).toContainText('totalCents')
  await goTo(page, 'Local clusters')
  for (const id of BROKER_IDS) {
    await selectAction(page, `Broker ${id}`, 'Freeze…')
    await page.getByRole('textbox', { name: 'Seconds' }).fill('600')
    await page.getByRole('button', { name: 'Freeze', exact: true }).click()
    await expect(nodeRow(page, `Broker ${id}`).getByText('Frozen')).toBeVisible()
  }
  await goToRoute(page, '#/c/local/topics/orders')
  const banner = page.getByRole('alert').filter({ hasText: 'stopped responding' })
  await expect(banner).toContainText(/Next check in \d s|Checking/, { timeout: scaleTimeout(30_000) })
  await saveScreenshot(page, 'outage')
  await banner.getByRole('button', { name: 'Diagnose' }).click()
  const dialog = page.getByRole('dialog', { name: 'Brokers of Local cluster' })
  await expect(dialog).toContainText('0 of 3 brokers respond.', { timeout: scaleTimeout(30_000) })
  await expect(dialog.getByRole('row', { name: /^1 127\.0\.0\.1:\d+ OK.* OK.* Failed/ })).toBeVisible()
  await saveScreenshot(page, 'diagnosis')
  await expectAccessible(page)
  await dialog.getByRole('button', { name: 'Close' }).last().click()
})

test('shows only the last known health of topics while the cluster is unreachable', async ({
  loupe: { page },
}) => {
  await goTo(page, 'Topics')
  const topicGrid = page.getByRole('grid', { name: 'Topics' })
  await expect(topicGrid.getByTitle('Last known: Healthy').first()).toBeVisible()
  await expect(topicGrid.getByTitle('Healthy', { exact: true })).toHaveCount(0)
  await goToRoute(page, '#/c/local/topics/orders')
})

test('filters the loaded records while the cluster does not respond', async ({ loupe: { page } }) => {
  const filter = page.getByRole('combobox', { name: 'Filter records' })
  const grid = page.getByRole('grid', { name: 'Records of orders' })
  const rows = grid.getByRole('row').filter({ hasText: /c-\d/ })
  const customerId = /c-\d{4}/.exec((await rows.first().textContent()) ?? '')?.[0] ?? ''
  await filter.fill(customerId)
  await filter.press('Enter')
  await expect(grid.locator('mark').first()).toHaveText(customerId)
  await expect(rows.filter({ hasNotText: customerId })).toHaveCount(0)
})

test('describes the outage only in the banner of the overview', async ({ loupe: { page } }) => {
  await goTo(page, 'Overview')
  await expect(page.getByRole('alert').filter({ hasText: 'stopped responding' })).toBeVisible()
  await expect(page.getByRole('heading', { name: 'Overview' })).toBeVisible()
  await expect(page.locator('main')).not.toContainText(/Last known: Health|under-replicated|Needs attention/)
  await expect(page.locator('main table .skeleton')).toHaveCount(0)
  await saveScreenshot(page, 'outage-overview')
})

test('hides the banner when the brokers respond again', async ({ loupe: { page } }) => {
  await goTo(page, 'Local clusters')
  for (const id of BROKER_IDS)
    await nodeRow(page, `Broker ${id}`)
      .getByRole('button', { name: `Unfreeze broker ${id}` })
      .click()
  await goToRoute(page, '#/c/local/topics/orders')
  await expect(page.getByRole('alert').filter({ hasText: 'stopped responding' })).toBeHidden({
    timeout: scaleTimeout(30_000),
  })
})
