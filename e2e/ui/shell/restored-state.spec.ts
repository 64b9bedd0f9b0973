/** Tests that UI state is restored after a tab switch and after a restart on another port, and opens the manual. */

import fs from 'node:fs'
import path from 'node:path'
import { expect, test } from '../fixtures.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })

test('keeps the selected topics while another tab is open', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  await withKafkaClient(await readBrokerAddress(page), (client) =>
    createTopic(client, { name: 'customers', values: [] }),
  )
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

test('finds a section of the manual, and shows its contents and pictures', async ({ loupe: { page } }) => {
  await goToRoute(page, '#/manual/README')
  const search = page.getByLabel('Search the manual')
  await search.fill('how do I reset offsets')
  await expect(page.getByRole('list', { name: 'Results' }).getByRole('link').first()).toContainText(
    'Consumer groups › Reset offsets',
  )
  await search.press('ArrowDown')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { name: 'Reset offsets' })).toBeInViewport()
  const picture = page.getByRole('img', { name: 'A consumer group with its lag' })
  await expect(picture).not.toHaveJSProperty('naturalWidth', 0)
  await saveScreenshot(page, 'manual-search')

  await search.fill('xyzzy')
  await expect(page.getByText('No section contains all of these words.')).toBeVisible()
  await search.fill('')
  await page
    .getByRole('list', { name: 'On this page' })
    .getByRole('link', { name: 'History and forecast' })
    .click()
  await expect(page.getByRole('heading', { name: 'History and forecast' })).toBeInViewport()
})
