/** Tests that UI state is restored after a tab switch, and after the app restarts on a different port. */
import fs from 'node:fs'
import path from 'node:path'
import { expect, test } from '../fixtures.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })
test.use({ hasDemo: true })

test('keeps the selected topics while another tab is open', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  await goTo(page, 'Topics')
  await page
    .getByRole('row', { name: /customers/ })
    .getByRole('checkbox')
    .click()
  await expect(page.getByText('1 topic selected')).toBeVisible()
  await goTo(page, 'Brokers')
  await expect(page.getByRole('navigation', { name: 'Open pages' }).getByRole('listitem')).toHaveText([
    'Brokers',
  ])
  await page.getByRole('button', { name: 'Brokers', exact: true }).dblclick()
  await goTo(page, 'Topics')
  await expect(page.getByText('1 topic selected')).toBeVisible()
})

test('keeps the open tabs, the selected topics and the collapsed side bar after a restart', async ({
  loupe,
}) => {
  await loupe.page.getByRole('button', { name: 'Collapse side bar' }).click()
  // Wait until the state is on disk, because the browser may drop a save request that is sent just before the page
  // closes.
  await expect.poll(() => readStoredState(loupe.dataDirectory)).toContain('nav.folded')
  await expect.poll(() => readStoredState(loupe.dataDirectory)).toContain('customers')
  const { page } = await loupe.restart()
  const tabs = page.getByRole('navigation', { name: 'Open pages' })
  await expect(tabs.getByRole('button', { name: 'Brokers', exact: true })).toBeVisible()
  await expect(page.getByRole('button', { name: 'Expand side bar' })).toBeVisible()
  await goTo(page, 'Topics')
  await expect(page.getByText('1 topic selected')).toBeVisible()
})

/** Returns the stored UI state as text. */
function readStoredState(dataDirectory: string): string {
  const workspaceDirectory = path.join(dataDirectory, 'workspace')
  const files = fs.readdirSync(workspaceDirectory).filter((name) => name.endsWith('.json'))
  return files.map((name) => fs.readFileSync(path.join(workspaceDirectory, name), 'utf8')).join('\n')
}
