/**
 * Tests the main user workflows: view the demo data, create a topic, produce and find records, watch the lag, and
 * stop a broker.
 */
import type { Locator, Page } from '@playwright/test'
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { nodeRow } from '../screens/local-cluster.ts'
import { goTo, goToRoute, NAVIGATION_LABELS, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })
test.use({ brokerCount: 3, hasDemo: true, sampleSeconds: 2 })

const TOPIC = 'e2e.letters'
/** 2^53 + 1, which a JavaScript number cannot represent. */
const LARGE_INTEGER = '9007199254740993'

test('starts the local cluster and shows all navigation links', async ({ loupe }) => {
  const { page } = loupe
  await waitForLocalCluster(page)
  await expect(page.getByText('Running').first()).toBeVisible()
  for (const name of NAVIGATION_LABELS)
    await expect(page.getByRole('link', { name, exact: true }).first()).toBeVisible()
})

test('shows the topics and records of the demo data', async ({ loupe }) => {
  const { page } = loupe
  await goTo(page, 'Topics')
  for (const topic of ['orders', 'payments', 'clicks', 'customers', 'orders.dead-letters']) {
    await expect(page.getByRole('link', { name: topic, exact: true })).toBeVisible()
  }
  await page.getByRole('link', { name: 'orders', exact: true }).click()
  await expect(page.getByRole('grid', { name: 'Records of orders' })).toContainText('totalCents')
})

test('creates a topic', async ({ loupe }) => {
  const { page } = loupe
  await goTo(page, 'Topics')
  await page.getByRole('button', { name: 'New topic' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Name', { exact: false }).first().fill(TOPIC)
  await dialog.getByRole('button', { name: /^Create/ }).click()
  await expect(dialog).toBeHidden()
  await expect(page.getByText(TOPIC).first()).toBeVisible()
})

test('lists the allowed characters if a topic name is invalid, and reports an existing name while the user types', async ({
  loupe,
}) => {
  const { page } = loupe
  await goTo(page, 'Topics')
  await page.getByRole('button', { name: 'New topic' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Name', { exact: false }).first().fill('not a name')
  await dialog.getByRole('button', { name: /^Create/ }).click()
  await expect(dialog).toContainText(/letters, digits/i)
  await dialog.getByLabel('Name', { exact: true }).fill('orders')
  await expect(dialog.getByText('already exists')).toBeInViewport({ ratio: 1 })
  await expect(dialog.getByRole('button', { name: /^Create/ })).toBeInViewport({ ratio: 1 })
  await page.keyboard.press('Escape')
})

test('produces a record and shows its 64-bit integer exactly', async ({ loupe }) => {
  const { page } = loupe
  await goTo(page, 'Topics')
  await page.getByRole('link', { name: TOPIC, exact: true }).click()
  await page.getByRole('button', { name: 'Produce', exact: true }).first().click()
  const panel = page.getByRole('region', { name: `Produce to ${TOPIC}` })
  await panel.getByRole('combobox', { name: 'Key', exact: true }).fill('letter-1')
  await typeIntoEditor(page, panel.locator('.monaco-editor').first(), `{"id":${LARGE_INTEGER},"to":"Zürich"}`)
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(panel.getByRole('status')).toContainText('Acknowledged by')
  await expect(panel.getByRole('status')).toContainText('@ 0')
  const grid = page.getByRole('grid', { name: `Records of ${TOPIC}` })
  await expect(grid).toContainText('letter-1')
  await expect(grid).toContainText(LARGE_INTEGER)
})

test('switches the value in the Produce panel from Null to Text, and copies a record to the editor', async ({
  loupe,
}) => {
  const { page } = loupe
  const panel = page.getByRole('region', { name: `Produce to ${TOPIC}` })
  await panel.getByTitle('Format of the value').click()
  const valueTypeOptions = page.getByRole('radiogroup', { name: 'Value is' })
  await valueTypeOptions.getByRole('radio', { name: 'Null' }).click()
  await valueTypeOptions.getByRole('radio', { name: 'Typed' }).click()
  await page.keyboard.press('Escape')
  await expect(panel.locator('.monaco-editor').first()).toBeVisible()
  await page
    .getByRole('grid', { name: `Records of ${TOPIC}` })
    .getByText('letter-1')
    .click()
  await page.getByRole('button', { name: 'Edit as new' }).click()
  await expect(panel.locator('.monaco-editor').first()).toContainText('to')
})

test('finds a record by its text', async ({ loupe }) => {
  const { page } = loupe
  const filter = page.getByRole('combobox', { name: 'Filter records' })
  await filter.fill('nowhere to be found')
  await filter.press('Enter')
  await expect(page.getByText('No match in 1 record')).toBeVisible()
  await filter.press('Backspace')
  await filter.fill('zürich')
  await filter.press('Enter')
  const grid = page.getByRole('grid', { name: `Records of ${TOPIC}` })
  await expect(grid).toContainText('letter-1')
  await expect(grid.getByRole('gridcell', { name: 'to Zürich' }).locator('mark')).toHaveText('Zürich')
})

test('shows new records in the live tail', async ({ loupe }) => {
  const { page } = loupe
  await goTo(page, 'Topics')
  await page.getByRole('link', { name: 'clicks', exact: true }).click()
  await page.getByRole('button', { name: 'Live', exact: true }).click()
  await expect(page.getByText('up to date')).toBeVisible()
  await expect(page.getByRole('grid', { name: 'Records of clicks' })).toContainText('session')
})

test('updates the lag of a slow consumer group', async ({ loupe }) => {
  const { page } = loupe
  await goTo(page, 'Consumer groups')
  await expect(page.getByRole('link', { name: 'order-fulfilment', exact: true })).toBeVisible({
    timeout: scaleTimeout(30_000),
  })
  await page.getByRole('link', { name: 'click-analytics', exact: true }).click()
  const lag = page.getByRole('region', { name: 'Lag' }).getByText(/records?$/)
  await expect(lag).toBeVisible({ timeout: scaleTimeout(30_000) })
  const initialLagText = await lag.textContent()
  await expect.poll(() => lag.textContent(), { timeout: scaleTimeout(30_000) }).not.toBe(initialLagText)
})

test('opens the "Reset offsets" page from a point in the lag history, using the keyboard', async ({
  loupe,
}) => {
  const { page } = loupe
  await goToRoute(page, '#/c/local/groups/click-analytics')
  // The lag history is shown only after the first sample has been taken.
  const timeSlider = page.getByRole('slider', { name: 'Selected time in the lag history' })
  await expect(timeSlider).toBeVisible({ timeout: scaleTimeout(60_000) })
  await timeSlider.focus()
  await page.keyboard.press('End')
  await page.keyboard.press('Enter')
  await page.getByRole('menuitem', { name: 'Reset offsets to here' }).press('Enter')
  await expect(page.getByRole('heading', { name: 'click-analytics / Reset offsets' })).toBeVisible()
  await expect(page.getByRole('radio', { name: 'Time' })).toHaveAttribute('aria-checked', 'true')
})

test('shows under-replicated partitions and offline replicas while a broker is stopped', async ({
  loupe,
}) => {
  const { page } = loupe
  await goTo(page, 'Local clusters')
  const row = nodeRow(page, 'Broker 2')
  await row.getByRole('button', { name: 'Stop broker 2' }).click()
  await expect(row).toContainText('Stopped')
  await goTo(page, 'Overview')
  const problem = page.getByRole('listitem').filter({ hasText: 'Broker 2 is down' })
  await expect(problem).toContainText('under-replicated', { timeout: scaleTimeout(15_000) })
  await expect(page.getByText(/^All \d+ partitions have a leader$/)).toBeVisible()
  await goToRoute(page, '#/c/local/topics/orders?tab=partitions')
  await expect(
    page.getByRole('grid', { name: 'Partitions' }).getByTitle('Broker 2, offline').first(),
  ).toBeVisible()
  await goTo(page, 'Local clusters')
  await row.getByRole('button', { name: 'Start broker 2' }).click()
  await expect(row).toContainText('Running', { timeout: scaleTimeout(20_000) })
})

async function typeIntoEditor(page: Page, editor: Locator, text: string): Promise<void> {
  await editor.click()
  await page.keyboard.insertText(text)
}
