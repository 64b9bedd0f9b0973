/** Tests the Metrics page against the local cluster. */

import fs from 'node:fs'
import type { Page } from '@playwright/test'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { addConnection } from '../screens/connections.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { goTo, openView, waitForLocalCluster } from '../screens/shell.ts'

test.use({ sampleSeconds: 1 })

async function openMetrics(page: Page): Promise<void> {
  await waitForLocalCluster(page)
  await page.getByRole('link', { name: 'Metrics', exact: true }).first().click()
  await openView(page, 'Health')
}

async function selectMenuItem(page: Page, menuLabel: string, itemLabel: string): Promise<void> {
  await page.getByRole('button', { name: menuLabel, exact: true }).click()
  await page.getByRole('menu').getByText(itemLabel, { exact: true }).click()
}

test('charts an MBean, fires an alert, and zooms in on a time range', { tag: '@electron' }, async ({
  loupe: { page },
}) => {
  await openMetrics(page)
  await selectMenuItem(page, 'Under-replicated partitions', 'Pin')
  await openView(page, 'All MBeans')
  await page.getByLabel('Search MBeans').fill('brokerstate')
  await page.getByRole('treeitem', { name: 'BrokerState' }).click()
  await page.getByRole('button', { name: 'Pin as a chart' }).click()
  await selectMenuItem(page, 'BrokerState Value', 'Add alert rule…')
  await page.getByRole('button', { name: 'Save rule' }).click()
  await expect(page.getByText('Enter a number,')).toBeVisible()
  await page.getByLabel('Threshold').fill('2')
  await page.getByRole('dialog').getByLabel('Duration').first().click()
  await page.getByRole('option', { name: 'One sample' }).click()
  await saveScreenshot(page, 'metrics-rule')
  await page.getByRole('button', { name: 'Save rule' }).click()
  await expect(page.getByRole('region', { name: 'BrokerState Value' }).locator('.metric-now > b')).toHaveText(
    '3',
  )
  await expectAccessible(page)

  await openView(page, 'Alerts')
  await expect(
    page.getByRole('table', { name: 'History' }).getByRole('row', { name: /BrokerState/ }),
  ).toContainText('Firing')
  // A long subject wraps, and leaves the time and the severity on one line each.
  const lineCounts = await page
    .getByRole('table', { name: 'History' })
    .getByRole('row', { name: /BrokerState/ })
    .evaluate((row) => {
      row.children[3]?.append(' prod.billing-service.customer-account-listener'.repeat(8))
      return [1, 4].map((index) => {
        const range = document.createRange()
        range.selectNodeContents(row.children[index] ?? row)
        return range.getClientRects().length
      })
    })
  expect(lineCounts).toEqual([1, 1])
  await selectMenuItem(page, 'BrokerState Value actions', 'Silence for 1 hour')
  await expect(page.getByText(/Silenced until/)).toBeVisible()
  await openView(page, 'Pinned')
  await expect(page.locator('.metric-row')).toHaveCount(2)

  await openView(page, 'Health')
  const handlerIdleChart = page.getByRole('region', { name: 'Request handler idle' })
  await expect(handlerIdleChart).toContainText(/\d+ %, lowest/)
  await page.getByRole('slider').press('ArrowRight')
  await expect(handlerIdleChart.locator('.metric-readout')).toContainText('%')
  await expectAccessible(page)
  const overlay = page.locator('.metric-overlay')
  await overlay.dragTo(overlay, { sourcePosition: { x: 100, y: 50 }, targetPosition: { x: 300, y: 50 } })
  await expect(handlerIdleChart).toContainText('No samples in this time range')
  await page.getByRole('button', { name: 'Return to now' }).click()
  await expect(handlerIdleChart.locator('.recharts-area').first()).toBeAttached()
})

test('exports a chart, the rules and a Grafana dashboard', async ({ loupe: { page } }) => {
  await openMetrics(page)
  const downloadAndRead = async (menuLabel: string, itemLabel: string) => {
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      selectMenuItem(page, menuLabel, itemLabel),
    ])
    return fs.readFileSync(await file.path(), 'latin1')
  }
  await openView(page, 'Quorum')
  await expect(
    page.getByRole('region', { name: 'Active controllers' }).locator('.recharts-area'),
  ).toBeAttached()
  expect(await downloadAndRead('Active controllers', 'Save as CSV')).toMatch(
    /^time,Active controllers \(count\)\n.*Z,\n.*Z,1\n/s,
  )
  expect(await downloadAndRead('Active controllers', 'Save as PNG')).toMatch(/^.PNG/)
  expect(await downloadAndRead('More actions', 'Export Prometheus rules')).toContain(
    'alert: KafkaOfflinePartitions',
  )
  expect(JSON.parse(await downloadAndRead('More actions', 'Export a Grafana dashboard'))).toHaveProperty(
    'panels.1.targets.0.expr',
    'sum(kafka_server_replicamanager_underreplicatedpartitions)',
  )
})

test('shows charts for a remote cluster that has no metrics endpoint, and then adds a metrics endpoint', async ({
  loupe: { page },
}) => {
  await openMetrics(page)
  await selectMenuItem(page, 'More actions', 'Metrics endpoints…')
  const dialog = page.getByRole('dialog')
  const jolokiaUrl = await dialog
    .getByText(/^http:/)
    .first()
    .innerText()
  await page.keyboard.press('Escape')
  await goTo(page, 'Local clusters')
  await addConnection(page, {
    name: 'Remote',
    bootstrap: await readBrokerAddress(page),
    environment: 'Staging',
  })
  await page.getByRole('link', { name: 'Metrics', exact: true }).first().click()
  await expect(page.locator('.metric-now > b').first()).toHaveText('0')
  await saveScreenshot(page, 'metrics-remote')
  await page.getByRole('button', { name: 'Add a metrics endpoint' }).first().click()
  const addEndpoint = async (path: string) => {
    await dialog.getByRole('textbox', { name: 'Address' }).fill(jolokiaUrl.replace('/jolokia', path))
    await dialog.getByRole('button', { name: 'Test and add' }).click()
  }
  await addEndpoint('/wrong')
  await expect(dialog).toContainText('HTTP status 404')
  await addEndpoint('/metrics')
  await expect(dialog.getByRole('button', { name: 'Remove the address of Broker 1' })).toBeVisible()
  await expect(dialog.getByRole('textbox', { name: 'Address' })).toHaveValue('')
  await saveScreenshot(page, 'metrics-addresses')
  await page.keyboard.press('Escape')
  await openView(page, 'All MBeans')
  await expect(page.getByRole('treeitem', { name: 'jvm_memory_used_bytes' })).toBeVisible()
})
