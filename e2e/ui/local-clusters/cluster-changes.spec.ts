/**
 * Tests the Local cluster page: adding, removing and isolating a broker, and slowing down a disk. Also checks that the
 * quorum page lists the brokers as observers. Set LOUPE_SCREENSHOTS to take screenshots.
 */

import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { nodeRow, selectAction } from '../screens/local-cluster.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })
test.use({ brokerCount: 3, hasDemo: true })

test('adds a broker and shows it as an observer of the quorum', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  await expect(nodeRow(page, 'Broker 3').getByText('Running')).toBeVisible({ timeout: scaleTimeout(30_000) })
  await page.getByRole('button', { name: 'Cluster actions' }).click()
  await page.getByRole('menuitem', { name: 'Add a broker…' }).click()
  await saveScreenshot(page, 'add-broker')
  await page.getByRole('button', { name: 'Add broker', exact: true }).click()
  await expect(nodeRow(page, 'Broker 4').getByText('Running')).toBeVisible({ timeout: scaleTimeout(30_000) })
  await goToRoute(page, '#/c/local/brokers?view=quorum')
  const observers = page.getByRole('row').filter({ hasText: 'observer' })
  await expect(observers).toHaveCount(4, { timeout: scaleTimeout(30_000) })
  await expect(page.getByRole('row', { name: 'leader Leader' })).toContainText('101')
  await goTo(page, 'Local clusters')
})

test('isolates one broker and slows down the disk of another, then removes both faults', async ({
  loupe: { page },
}) => {
  await selectAction(page, 'Broker 2', 'Cut off…')
  await saveScreenshot(page, 'cut-off')
  await page.getByRole('button', { name: 'Cut off', exact: true }).click()
  await expect(nodeRow(page, 'Broker 2').getByText('cut off from')).toBeVisible()
  await expect(page.getByRole('status').filter({ hasText: 'Network partition' })).toBeVisible()
  await selectAction(page, 'Broker 3', 'Slow disk…')
  await page.getByRole('button', { name: 'Slow down disk' }).click()
  await expect(nodeRow(page, 'Broker 3').getByText('more per write')).toBeVisible()
  await saveScreenshot(page, 'faults')
  await expectAccessible(page)
  await selectAction(page, 'Broker 3', 'Restore disk speed')
  await page.getByRole('button', { name: 'Reconnect', exact: true }).click()
  await expect(page.getByText('cut off from')).toHaveCount(0)
  await expect(page.getByText('more per write')).toHaveCount(0)
})

test('moves replicas away from a broker and removes it', async ({ loupe: { page } }) => {
  await selectAction(page, 'Broker 1', 'Move replicas and remove broker…')
  await saveScreenshot(page, 'remove')
  await page.getByRole('button', { name: 'Move and remove' }).click()
  const removalStatus = page.getByRole('status').filter({ hasText: /Removing broker 1|Broker removed/ })
  await expect(removalStatus).toBeVisible({ timeout: scaleTimeout(30_000) })
  await saveScreenshot(page, 'removing')
  await expect(page.getByRole('status').filter({ hasText: 'Broker removed' })).toBeVisible({
    timeout: scaleTimeout(60_000),
  })
  await expect(nodeRow(page, 'Broker 1')).toHaveCount(0)
  await expect(nodeRow(page, 'Broker 4').getByText('Running')).toBeVisible()
})

test('rejects the removal of a broker whose replicas cannot move, and shows the reason', async ({
  loupe: { page },
}) => {
  await selectAction(page, 'Broker 2', 'Move replicas and remove broker…')
  await page.getByRole('button', { name: 'Move and remove' }).click()
  await expect(page.getByText('has 3 replicas, and only 2 other brokers are running')).toBeVisible({
    timeout: scaleTimeout(30_000),
  })
  await saveScreenshot(page, 'refused')
  await page.getByRole('button', { name: 'Cancel' }).click()
})
