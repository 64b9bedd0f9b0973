/**
 * Kills a broker, and checks that the "Local cluster" page shows which partitions lost their leader and for how long.
 * Set LOUPE_SCREENSHOTS to take screenshots.
 */
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { killNode, nodeCell, nodeRow } from '../screens/local-cluster.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial', timeout: scaleTimeout(60_000) })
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
  await expect(restartedApp.page.getByRole('heading', { name: summaryText ?? '' })).toBeVisible({
    timeout: scaleTimeout(30_000),
  })
})
