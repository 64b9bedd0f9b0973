/**
 * Tests the UI during faults in the local cluster: a killed, isolated or frozen broker, and a killed controller. Set
 * LOUPE_SCREENSHOTS to take screenshots.
 */
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { killNode, nodeCell, nodeRow, selectAction } from '../screens/local-cluster.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'

/**
 * The UI reads node states from the supervisor of the local cluster, so it must show a fault quickly. With this short
 * timeout, a test fails if the UI waits for a Kafka request to time out instead.
 */
const SHORT_TIMEOUT = { timeout: scaleTimeout(3_000) }

test.describe.configure({ mode: 'serial', timeout: scaleTimeout(60_000) })
test.use({ brokerCount: 3, hasDemo: true })

test('shows an isolated broker as fenced and as the leader of 0 partitions', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  await expect(nodeRow(page, 'Broker 3').getByText('Running')).toBeVisible({ timeout: scaleTimeout(30_000) })
  await selectAction(page, 'Broker 3', 'Cut off…')
  await page.getByRole('button', { name: 'Cut off', exact: true }).click()
  await expect(nodeRow(page, 'Broker 3').getByText('Fenced')).toBeVisible()
  await expect(nodeCell(page, 'Broker 3', 'Leaders')).toContainText('0')
  await expect(page.getByText('2 of 3 brokers up').first()).toBeVisible()
  await expect(page.getByText('Working with 2 of 3 brokers')).toBeVisible()
  await saveScreenshot(page, 'fenced')
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Reconnect', exact: true }).click()
  await expect(nodeRow(page, 'Broker 3').getByText('Running')).toBeVisible()
})

test('shows an error on the page of an unknown broker', async ({ loupe: { page } }) => {
  await goToRoute(page, '#/c/local/brokers/99')
  const notice = page.getByRole('status').filter({ hasText: 'There is no broker 99 in this cluster.' })
  await expect(notice).toBeVisible()
  await expectAccessible(page)
  await goToRoute(page, '#/c/local/brokers/2')
  await expect(page.getByRole('heading', { name: 'Configuration of broker 2' })).toBeVisible()
  await expect(notice).toHaveCount(0)
  await goToRoute(page, '#/c/local/brokers/99')
  await notice.getByRole('button', { name: 'Dismiss' }).click()
  await expect(notice).toHaveCount(0)
  await goTo(page, 'Local clusters')
})

test('lists all brokers while one broker is frozen', async ({ loupe: { page } }) => {
  await selectAction(page, 'Broker 1', 'Freeze…')
  await page.getByRole('button', { name: 'Freeze', exact: true }).click()
  await expect(nodeRow(page, 'Broker 1').getByText('Frozen')).toBeVisible()
  await goToRoute(page, '#/c/local/brokers')
  const frozenBrokerRow = page.getByRole('row').filter({ hasText: 'Frozen' })
  await expect(frozenBrokerRow).toBeVisible(SHORT_TIMEOUT)
  await expect(frozenBrokerRow).toContainText('–')
  await expect(page.getByRole('row').filter({ hasText: 'Up' })).toHaveCount(2)
  await saveScreenshot(page, 'brokers-frozen')
  await goTo(page, 'Local clusters')
  await page.getByRole('button', { name: 'Unfreeze broker 1' }).first().click()
  await expect(nodeRow(page, 'Broker 1').getByText('Running')).toBeVisible()
})

test('shows no record rate and no client count for a killed broker', async ({ loupe: { page } }) => {
  await killNode(page, 'Broker 2')
  await expect(nodeRow(page, 'Broker 2').getByText('Killed')).toBeVisible()
  for (const column of ['Records in', 'Clients'] as const) {
    await expect(nodeCell(page, 'Broker 2', column)).toContainText('–')
  }
  await saveScreenshot(page, 'killed')
  await page.getByRole('button', { name: 'Start broker 2' }).first().click()
  await expect(nodeRow(page, 'Broker 2').getByText('Running')).toBeVisible()
})

test('shows that the quorum has no leader while the controller is down', async ({ loupe: { page } }) => {
  await killNode(page, 'Controller 101')
  await expect(nodeRow(page, 'Controller 101').getByText('Killed')).toBeVisible()
  await page.getByRole('button', { name: 'Cluster actions' }).click()
  const addBrokerItem = page.getByRole('menuitem', { name: 'Add a broker…' })
  await expect(addBrokerItem).toContainText('Controller 101 is down')
  await saveScreenshot(page, 'add-without-controller')
  await page.keyboard.press('Escape')
  await goToRoute(page, '#/c/local/brokers?view=quorum')
  const noLeaderAlert = page
    .getByRole('alert')
    .filter({ hasText: 'Controller 101 is down: the quorum has no leader.' })
  await expect(noLeaderAlert).toBeVisible(SHORT_TIMEOUT)
  await saveScreenshot(page, 'quorum-unknown')
  await goTo(page, 'Local clusters')
  await page.getByRole('button', { name: 'Start controller 101' }).first().click()
  await goToRoute(page, '#/c/local/brokers?view=quorum')
  await expect(page.getByRole('row', { name: 'leader Leader' })).toContainText('101', {
    timeout: scaleTimeout(30_000),
  })
  await expect(noLeaderAlert).toHaveCount(0)
  await goTo(page, 'Local clusters')
  await killNode(page, 'Controller 101')
  await goToRoute(page, '#/c/local/brokers?view=quorum')
  await expect(noLeaderAlert).toContainText('The values were read', SHORT_TIMEOUT)
  await expect(page.getByText('was 101')).toBeVisible()
  await saveScreenshot(page, 'quorum-last-known')
  await expectAccessible(page)
  await goTo(page, 'Local clusters')
  await page.getByRole('button', { name: 'Start controller 101' }).first().click()
  await goToRoute(page, '#/c/local/brokers?view=quorum')
  await expect(page.getByRole('row', { name: 'leader Leader' })).toContainText('101', {
    timeout: scaleTimeout(30_000),
  })
})
