import { once } from 'node:events'
import fs from 'node:fs'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { withKafkaClient } from '../screens/kafka-client.ts'
import { nodeRow, readBrokerAddress, selectAction } from '../screens/local-cluster.ts'
import { saveScreenshot, saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })
test.use({ sampleSeconds: 1 })

test('creates a tiered topic, shows its tiers, and names a damaged object', async ({
  loupe: { page, dataDirectory },
}) => {
  await waitForLocalCluster(page)
  const address = await readBrokerAddress(page)
  await goTo(page, 'Topics')
  await page.getByRole('button', { name: 'New topic' }).first().click()
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('textbox', { name: 'Name' }).fill('clicks')
  await dialog.getByRole('combobox', { name: 'Tiered storage' }).click()
  await page.getByRole('option', { name: 'Keep 1 hour locally' }).click()
  await saveScreenshot(page, 'tiers-create')
  await dialog.getByRole('button', { name: 'Create topic' }).click()
  await page.getByRole('tab', { name: /Partitions/ }).click()
  await expect(page.getByRole('img', { name: 'Empty' })).toHaveCount(3)

  await withKafkaClient(address, async (client) => {
    const producer = client.producer()
    for (const [partition, ageMinutes, length] of [
      [0, 300, 50],
      [0, 50, 30],
      [0, -20, 20],
      [1, 0, 5],
    ] as const) {
      const record = {
        partition,
        key: null,
        value: Buffer.from(`age ${ageMinutes}`),
        timestampMs: Date.now() - ageMinutes * 60_000,
      }
      await producer.sendBatch(
        'clicks',
        Array.from({ length }, () => record),
      )
    }
  })
  await expect(page.getByRole('list', { name: 'Offsets by tier' }).getByRole('listitem')).toHaveText([
    '50 remote only',
    '30 in both tiers',
    '25 local only',
  ])
  await expectAccessible(page)
  await saveScreenshotVariants(page, 'tiers')

  const files = fs.globSync('**/remote-storage/**/chunks/0_*.log', { cwd: dataDirectory })
  const chunk = path.join(dataDirectory, files[0] ?? 'no chunk')
  const bytes = fs.readFileSync(chunk)
  fs.writeFileSync(chunk, 'damaged')
  await page.getByRole('tab', { name: 'Messages' }).click()
  const problem = page.getByRole('alert').filter({ hasText: `${path.basename(chunk)} is damaged` })
  await expect(problem).toBeVisible()
  await saveScreenshot(page, 'tiers-damaged')
  await goTo(page, 'Overview')
  await expect(page.getByText(/Tiered storage fails/).first()).toBeVisible()

  fs.writeFileSync(chunk, bytes)
  await goToRoute(page, '#/c/local/topics/clicks?tab=messages')
  await page.reload()
  await expect(page.getByRole('region', { name: 'Progress' }).getByText('105 records')).toBeVisible()
  await expect(problem).toBeHidden()
})

test('keeps the form of the store over a restart, without its secrets', async ({ loupe }) => {
  await openStoreForm(loupe.page)
  await fillBucket(loupe.page, 'http://loupe:s3cret-1@127.0.0.1')
  await loupe.page.getByRole('textbox', { name: 'Region' }).fill('last-edit')
  const readWorkspace = () =>
    fs
      .globSync(path.join(loupe.dataDirectory, 'workspace', '*.json'))
      .map((file) => fs.readFileSync(file, 'utf8'))
      .join()
  await expect.poll(readWorkspace).toContain('last-edit')
  expect(readWorkspace()).not.toContain('s3cret-')

  const { page } = await loupe.restart()
  await openStoreForm(page)
  await expect(page.getByRole('textbox', { name: 'Bucket' })).toHaveValue('lake')
  await expect(page.getByLabel('Secret access key', { exact: true })).toHaveValue('')
  await expectAccessible(page)
  await saveScreenshotVariants(page, 'tiers-draft')
  await page.getByRole('button', { name: 'Discard draft' }).click()
  await openStoreForm(page)
  await expect(page.getByRole('radio', { name: 'Data directory' })).toBeChecked()
  await page.getByRole('button', { name: 'Cancel' }).click()
})

test('stops the copy to another store, and keeps the store, the records and the draft', async ({
  loupe: { page },
}) => {
  // This mock of S3 passes the check, and never answers the upload of a segment.
  const server = http.createServer((request, response) => {
    if (request.url?.includes('/chunks/')) server.emit('upload')
    else response.end('<ListBucketResult></ListBucketResult>')
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}` // a TCP server has no path
  const strip = page
    .getByRole('status')
    .filter({ has: page.locator('strong', { hasText: 'Change the remote tier' }) })
  try {
    await openStoreForm(page)
    await fillBucket(page, endpoint)
    await Promise.all([once(server, 'upload'), page.keyboard.press('Enter')])
    await saveScreenshot(page, 'tiers-copying')
    await strip.getByRole('button', { name: 'Stop' }).click()
    await expect(nodeRow(page, 'Broker 1')).toContainText('Running')
    await expect(strip).toContainText(/Stopped.*data directory/)
    await saveScreenshot(page, 'tiers-stopped')
  } finally {
    server.close().closeAllConnections()
  }
  await goToRoute(page, '#/c/local/topics/clicks?tab=messages')
  await expect(page.getByRole('region', { name: 'Progress' }).getByText('105 records')).toBeVisible()

  await openStoreForm(page)
  await expect(page.getByRole('textbox', { name: 'Endpoint' })).toHaveValue(endpoint)
  await page.getByRole('radio', { name: 'Another folder' }).click()
  await page.getByRole('textbox', { name: 'Folder' }).fill(test.info().outputPath('cold'))
  await page.keyboard.press('Enter')
  await expect(strip).toContainText('Tiered topics use the folder')
  await openStoreForm(page)
  await expect(page.getByRole('radio', { name: 'Another folder' })).toBeChecked()
  await expect(page.getByRole('button', { name: 'Discard draft' })).toBeHidden()
})

async function openStoreForm(page: Page): Promise<void> {
  await waitForLocalCluster(page)
  await selectAction(page, 'Cluster', 'Tiered storage…')
  await expect(page.getByRole('menu')).toBeHidden()
}

async function fillBucket(page: Page, endpoint: string): Promise<void> {
  await page.getByRole('radio', { name: 'S3 bucket' }).click()
  await page.getByRole('textbox', { name: 'Endpoint' }).fill(endpoint)
  await page.getByRole('textbox', { name: 'Bucket' }).fill('lake')
  await page.getByRole('textbox', { name: 'Access key ID' }).fill('loupe')
  await page.getByLabel('Secret access key', { exact: true }).fill('s3cret-2')
}
