/** The Metrics page with the local cluster. */

import fs from 'node:fs'
import type { Page } from '@playwright/test'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { addConnection } from '../screens/connections.ts'
import { bootstrapOf } from '../screens/local-cluster.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

/** A rate needs two samples, which are 10 seconds apart. */
const SAMPLES = { timeout: 60_000 }

const show = (page: Page, name: string) =>
  page.getByRole('tablist', { name: 'Dashboards' }).getByRole('tab', { name }).click()

async function openMetrics(page: Page): Promise<void> {
  await waitForLocalCluster(page)
  await page.getByRole('link', { name: 'Metrics', exact: true }).first().click()
  await show(page, 'Health')
}

async function choose(page: Page, menu: string, entry: string): Promise<void> {
  await page.getByRole('button', { name: menu, exact: true }).click()
  await page.getByRole('menu').getByText(entry, { exact: true }).click()
}

test('charts an MBean, fires an alert, and zooms the dashboard', { tag: '@electron' }, async ({
  loupe: { page },
}) => {
  await openMetrics(page)
  await choose(page, 'Under-replicated partitions', 'Pin')
  await show(page, 'All MBeans')
  await page.getByLabel('Search MBeans').fill('brokerstate')
  await page.getByRole('treeitem', { name: 'BrokerState' }).click()
  await page.getByRole('button', { name: 'Pin as a chart' }).click()
  await choose(page, 'BrokerState Value', 'Add alert rule…')
  await page.getByRole('button', { name: 'Save rule' }).click()
  await expect(page.getByText('Enter a number.')).toBeVisible()
  await page.getByLabel('Threshold').fill('2')
  await page.getByRole('dialog').getByLabel('Duration').first().click()
  await page.getByRole('option', { name: 'One sample' }).click()
  await saveScreenshot(page, 'metrics-rule')
  await page.getByRole('button', { name: 'Save rule' }).click()
  await expect(page.getByRole('region', { name: 'BrokerState Value' }).locator('.metric-now > b')).toHaveText(
    '3',
    SAMPLES,
  )
  await expectAccessible(page)

  await show(page, 'Alerts')
  await expect(
    page.getByRole('table', { name: 'History' }).getByRole('row', { name: /BrokerState/ }),
  ).toContainText('Firing', SAMPLES)
  await choose(page, 'BrokerState Value actions', 'Silence for 1 hour')
  await expect(page.getByText(/Silenced until/)).toBeVisible()
  await show(page, 'Pinned')
  await expect(page.locator('.metric-row')).toHaveCount(2)

  await show(page, 'Health')
  const idle = page.getByRole('region', { name: 'Request handler idle' })
  await expect(idle).toContainText(/\d+ %, lowest/, SAMPLES)
  await page.getByRole('slider').press('ArrowRight')
  await expect(idle.locator('.metric-readout')).toContainText('%')
  await expectAccessible(page)
  const overlay = page.locator('.metric-overlay')
  await overlay.dragTo(overlay, { sourcePosition: { x: 100, y: 50 }, targetPosition: { x: 300, y: 50 } })
  await expect(idle).toContainText('No samples in this time range')
  await page.getByRole('button', { name: 'Return to now' }).click()
  await expect(idle.locator('.recharts-area').first()).toBeAttached()
})

test('exports a chart, the rules and a Grafana dashboard', async ({ loupe: { page } }) => {
  await openMetrics(page)
  const download = async (menu: string, entry: string) => {
    const [file] = await Promise.all([page.waitForEvent('download'), choose(page, menu, entry)])
    return fs.readFileSync(await file.path(), 'latin1')
  }
  await show(page, 'Quorum')
  await expect(
    page.getByRole('region', { name: 'Active controllers' }).locator('.recharts-area'),
  ).toBeAttached(SAMPLES)
  expect(await download('Active controllers', 'Save as CSV')).toMatch(
    /^time,"Active controllers \(count\)"\n.*Z,\n.*Z,1\n/s,
  )
  expect(await download('Active controllers', 'Save as PNG')).toMatch(/^.PNG/)
  expect(await download('More actions', 'Export Prometheus rules')).toContain('alert: KafkaOfflinePartitions')
  expect(JSON.parse(await download('More actions', 'Export a Grafana dashboard'))).toHaveProperty(
    'panels.1.targets.0.expr',
    'sum(kafka_server_replicamanager_underreplicatedpartitions)',
  )
})

test('charts a remote cluster without setup, and adds a metrics endpoint', async ({ loupe: { page } }) => {
  await openMetrics(page)
  await choose(page, 'More actions', 'Metrics endpoints…')
  const dialog = page.getByRole('dialog')
  const jolokia = await dialog
    .getByText(/^http:/)
    .first()
    .innerText()
  await page.keyboard.press('Escape')
  await goTo(page, 'Local cluster')
  await addConnection(page, { name: 'Remote', bootstrap: await bootstrapOf(page), environment: 'Staging' })
  await page.getByRole('link', { name: 'Metrics', exact: true }).first().click()
  await expect(page.locator('.metric-now > b').first()).toHaveText('0', SAMPLES)
  await saveScreenshot(page, 'metrics-remote')
  await page.getByRole('button', { name: 'Add a metrics endpoint' }).first().click()
  const add = async (path: string) => {
    await dialog.getByRole('textbox', { name: 'Address' }).fill(jolokia.replace('/jolokia', path))
    await dialog.getByRole('button', { name: 'Test and add' }).click()
  }
  await add('/wrong')
  await expect(dialog).toContainText('HTTP status 404')
  await add('/metrics')
  await expect(dialog.getByRole('button', { name: 'Remove the address of Broker 1' })).toBeVisible()
  await saveScreenshot(page, 'metrics-addresses')
  await page.keyboard.press('Escape')
  await show(page, 'All MBeans')
  await expect(page.getByRole('treeitem', { name: 'jvm_memory_used_bytes' })).toBeVisible()
})
