/** Tests the topic list: filters, bulk changes, and restored scroll positions. */
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })
test.use({ hasDemo: true })

test('shows the consumer group with the highest lag for each topic, and filters for topics without consumer groups', async ({
  loupe: { page },
}) => {
  await waitForLocalCluster(page)
  await goTo(page, 'Topics')
  const topicGrid = page.getByRole('grid', { name: 'Topics' })
  await expect(topicGrid.getByRole('row', { name: /payments .*order-fulfilment/ })).toBeVisible()
  await page.getByRole('button', { name: 'Unused' }).click()
  await expect(topicGrid.getByRole('row', { name: /customers/ })).toBeVisible()
  await expect(topicGrid.getByRole('row', { name: /order-fulfilment/ })).toHaveCount(0)
  await page.getByRole('button', { name: 'Remove unused' }).click()
  await expect(topicGrid.getByRole('row', { name: /order-fulfilment/ }).first()).toBeVisible()
})

test('keeps the filter while another tab is open', async ({ loupe: { page } }) => {
  await page.keyboard.insertText('dead')
  await expect(page.getByRole('status').filter({ hasText: /^1 of \d topics$/ })).toBeVisible()
  await goTo(page, 'Brokers')
  await goTo(page, 'Topics')
  await expect(page.getByRole('button', { name: 'Remove dead' })).toBeVisible()
  await expect.poll(() => page.url()).toContain('q=dead')
  await goTo(page, 'Brokers')
  await goTo(page, 'Topics')
  await expect(page.getByRole('button', { name: 'Remove dead' })).toBeVisible()
  await page.getByRole('button', { name: 'Clear filter' }).click()
})

test('shows the record count of a compacted topic as an estimate', async ({ loupe: { page } }) => {
  const row = page.getByRole('row', { name: /customers/ })
  await expect(row).toContainText('≤')
  await row.getByRole('link', { name: 'customers' }).click()
  await expect(page.getByText(/at most [\d,]+/)).toBeVisible()
  await goTo(page, 'Topics')
})

test('stages the same config change for several topics', async ({ loupe: { page } }) => {
  for (const name of [/customers/, /payments/]) {
    await page.getByRole('row', { name }).getByRole('checkbox').click()
  }
  await page.getByRole('button', { name: 'Change configuration…' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('button', { name: 'Stage 2 changes' }).click()
  await expect(dialog.getByText('Enter a value.')).toBeVisible()
  await dialog.getByRole('textbox', { name: 'Value' }).fill('1 day')
  await expectAccessible(page)
  await page.keyboard.press('Enter')
  const panel = page.getByRole('region', { name: 'Staged changes' })
  await expect(panel).toContainText('--entity-name customers --add-config retention.ms=86400000')
  await expect(panel).toContainText('--entity-name payments --add-config retention.ms=86400000')
  await page.getByRole('grid', { name: 'Topics' }).focus()
  await page.keyboard.press('Escape')
  await expect(page.getByText('2 topics selected')).toBeHidden()
})

test('keeps scroll positions after switching tabs or reloading', async ({ loupe: { page } }) => {
  await goToRoute(page, '#/c/local/topics/orders?tab=configuration')
  const configList = page.getByRole('group', { name: 'Configs of topic orders' })
  const readScrollTop = () => configList.evaluate((element) => element.scrollTop)
  await expect(configList.getByText('retention.ms').first()).toBeVisible()
  await configList.evaluate((element) => element.scrollTo({ top: 200 }))
  await goTo(page, 'Topics')
  await page.getByRole('button', { name: 'orders', exact: true }).click()
  await expect.poll(readScrollTop).toBe(200)
  await page.reload()
  await expect(configList).toBeVisible()
  await expect.poll(readScrollTop).toBe(200)
})
