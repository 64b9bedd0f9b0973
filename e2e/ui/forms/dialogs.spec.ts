/** Checks that long dialogs show their messages and buttons without scrolling in a window of 1280 by 800 pixels. */

import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })

test('keeps the result of a connection test and the dialog buttons in the viewport', async ({ loupe }) => {
  const { page } = loupe
  await page.setViewportSize({ width: 1280, height: 800 })
  await waitForLocalCluster(page)
  await page.locator('.connection-button').click()
  await page.getByRole('menuitem', { name: 'Add connection' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Bootstrap servers').fill('127.0.0.1:1,127.0.0.1:2,127.0.0.1:3')
  await dialog.getByRole('button', { name: 'Test', exact: true }).click()
  await expect(dialog.getByText('not reachable from this machine')).toBeInViewport({
    ratio: 1,
    timeout: scaleTimeout(20_000),
  })
  await expect(dialog.getByRole('button', { name: 'Save and open' })).toBeInViewport({ ratio: 1 })
  await page.keyboard.press('Escape')
})

test('reports that a topic already exists while the user types its name', async ({ loupe }) => {
  const { page } = loupe
  await withKafkaClient(await readBrokerAddress(page), (client) =>
    createTopic(client, { name: 'orders', values: [] }),
  )
  await goTo(page, 'Topics')
  await expect(page.getByRole('link', { name: 'orders', exact: true })).toBeVisible()
  await page.getByRole('button', { name: 'New topic' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Name', { exact: true }).fill('orders')
  await expect(dialog.getByText('already exists')).toBeInViewport({ ratio: 1 })
  await expect(dialog.getByRole('button', { name: /^Create/ })).toBeInViewport({ ratio: 1 })
  await page.keyboard.press('Escape')
})
