/** The UI during faults and changes of one local cluster: killed, isolated, frozen, added and removed nodes, and an outage. */
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { killNode, nodeCell, nodeRow, selectAction } from '../screens/local-cluster.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'
import { stopDemoTraffic } from '../screens/workloads.ts'

/**
 * The UI reads node states from the supervisor of the local cluster, so it must show a fault quickly. With this short
 * timeout, a test fails if the UI waits for a Kafka request to time out instead.
 */
const SHORT_TIMEOUT = { timeout: scaleTimeout(3_000) }

test.describe.configure({ mode: 'serial', timeout: scaleTimeout(90_000) })
test.use({ brokerCount: 3, hasDemo: true })

const FAILURE_SUMMARY = /^\d+ partitions lost their leader; the longest gap was [\d.]+ m?s$/

test('shows how many partitions lost their leader after a broker is killed, and the longest time without a leader', async ({
  loupe: { page },
}) => {
  await waitForLocalCluster(page)
  await expect(nodeRow(page, 'Broker 3')).toContainText('Running', { timeout: scaleTimeout(30_000) })
  await expect
    .poll(async () => Number(await nodeCell(page, 'Broker 3', 'Leaders').textContent()))
    .toBeGreaterThan(10)
  await page.getByRole('tab', { name: 'Log' }).click()
  await killNode(page, 'Broker 3')
  await expect(page.getByRole('tab', { name: 'Events', exact: true })).toHaveAttribute(
    'aria-selected',
    'true',
  )
  await expect(page.getByRole('heading', { name: FAILURE_SUMMARY })).toBeVisible({
    timeout: scaleTimeout(20_000),
  })
  await expect(nodeCell(page, 'Broker 3', 'Leaders')).toContainText(/^\d+ → 0$/)
  await expect(page.getByRole('button', { name: 'Start broker 3' }).first()).toHaveClass(/button--primary/)
  for (const column of ['Records in', 'Clients'] as const)
    await expect(nodeCell(page, 'Broker 3', column)).toContainText('–')
  await saveScreenshot(page, 'killed-broker')
  await expectAccessible(page)
})

test('expands an event to show the affected partitions', async ({ loupe: { page } }) => {
  const eventList = page.getByRole('list', { name: 'Events of the failure' })
  await expect(eventList).toContainText('Broker 3 killed')
  await eventList
    .getByRole('button', { name: /leaders? elected/ })
    .first()
    .click()
  await expect(eventList).toContainText(/orders-\d/)
  await expect(eventList.getByRole('listitem').last()).toContainText('under-replicated')
})

test('keeps the events after a restart of the app', async ({ loupe }) => {
  const { page } = loupe
  await page.getByRole('button', { name: 'Start broker 3' }).first().click()
  await expect(nodeRow(page, 'Broker 3')).toContainText('Running', { timeout: scaleTimeout(30_000) })
  await expect(page.getByText('Running with 3 brokers')).toBeVisible()
  const summaryText = await page.getByRole('heading', { name: FAILURE_SUMMARY }).textContent()
  const restartedApp = await loupe.restart()
  await waitForLocalCluster(restartedApp.page)
  await stopDemoTraffic(restartedApp.page)
  await expect(restartedApp.page.getByRole('heading', { name: summaryText ?? '' })).toBeVisible({
    timeout: scaleTimeout(30_000),
  })
})

test('shows an isolated broker as fenced and without leaders, and a slow disk', async ({
  loupe: { page },
}) => {
  await waitForLocalCluster(page)
  await expect(nodeRow(page, 'Broker 3').getByText('Running')).toBeVisible({ timeout: scaleTimeout(30_000) })
  await selectAction(page, 'Broker 3', 'Cut off…')
  await page.getByRole('button', { name: 'Cut off', exact: true }).click()
  await expect(nodeRow(page, 'Broker 3').getByText('Fenced')).toBeVisible()
  await expect(nodeCell(page, 'Broker 3', 'Leaders')).toContainText('0')
  await expect(page.getByText('2 of 3 brokers up').first()).toBeVisible()
  await expect(page.getByText('Working with 2 of 3 brokers')).toBeVisible()
  await expect(nodeRow(page, 'Broker 3').getByText('cut off from')).toBeVisible()
  await expect(page.getByRole('status').filter({ hasText: 'Network partition' })).toBeVisible()
  await selectAction(page, 'Broker 2', 'Slow disk…')
  await page.getByRole('button', { name: 'Slow down disk' }).click()
  await expect(nodeRow(page, 'Broker 2').getByText('more per write')).toBeVisible()
  await saveScreenshot(page, 'fenced')
  await expectAccessible(page)
  await selectAction(page, 'Broker 2', 'Restore disk speed')
  await page.getByRole('button', { name: 'Reconnect', exact: true }).click()
  await expect(page.getByText(/cut off from|more per write/)).toHaveCount(0)
  await expect(nodeRow(page, 'Broker 3').getByText('Running')).toBeVisible()
})

test('shows an error on the page of an unknown broker', async ({ loupe: { page } }) => {
  await goToRoute(page, '#/c/local/brokers/99')
  const notice = page.getByRole('status').filter({ hasText: 'broker 99' })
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

test('shows that the quorum has no leader while the controller is down', async ({ loupe: { page } }) => {
  await killNode(page, 'Controller 101')
  await expect(nodeRow(page, 'Controller 101').getByText('Killed')).toBeVisible()
  await page.getByRole('button', { name: 'Cluster actions' }).click()
  const addBrokerItem = page.getByRole('menuitem', { name: 'Add a broker…' })
  await expect(addBrokerItem).toContainText('Controller 101 is down')
  await saveScreenshot(page, 'add-without-controller')
  await page.keyboard.press('Escape')
  await goToRoute(page, '#/c/local/brokers?view=quorum')
  const noLeaderAlert = page.getByRole('alert').filter({ hasText: 'Controller 101 is down' })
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
  await expect(page.getByText(/3 replicas.* 2 other brokers/)).toBeVisible({
    timeout: scaleTimeout(30_000),
  })
  await saveScreenshot(page, 'refused')
  await page.getByRole('button', { name: 'Cancel' }).click()
})
