/** Racks and experiments. Set LOUPE_SCREENSHOTS to take screenshots. */
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { nodeRow, selectAction } from '../screens/local-cluster.ts'
import { saveScreenshot, saveScreenshotVariants } from '../screens/screenshot.ts'
import { waitForLocalCluster } from '../screens/shell.ts'

const SLOW = { timeout: scaleTimeout(90_000) }

test.describe.configure({ mode: 'serial', timeout: scaleTimeout(150_000) })
test.use({ brokerCount: 3 })

test('stretches the cluster over racks, loses one and restores it', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  await selectAction(page, 'Cluster', 'Racks and delay…')
  await page.getByRole('textbox', { name: 'Racks', exact: true }).fill('east')
  await page.getByLabel('Delay between racks').fill('30')
  await expect(page.getByText('at least two racks')).toBeVisible()
  await saveScreenshot(page, 'racks-dialog')
  await page.getByRole('textbox', { name: 'Racks', exact: true }).fill('east, west')
  await page.getByRole('button', { name: 'Restart cluster' }).click()
  await expect(page.getByRole('button', { name: '30 ms between racks' })).toBeVisible(SLOW)
  await page.getByRole('button', { name: 'Lose rack east' }).click()
  await page.getByRole('button', { name: 'Lose this rack' }).click()
  for (const name of ['Broker 1', 'Broker 3']) await expect(nodeRow(page, name)).toContainText('Killed')
  await saveScreenshotVariants(page, 'rack-lost')
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Restore rack east' }).click()
  await expect(nodeRow(page, 'Broker 3')).toContainText('Running', SLOW)
})

test('moves the remote tier to another folder', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  await selectAction(page, 'Cluster', 'Tiered storage…')
  await expect(page.getByRole('menu')).toBeHidden()
  await page.getByRole('radio', { name: 'S3 bucket' }).click()
  await page.getByRole('textbox', { name: 'Endpoint' }).fill('127.0.0.1:9000')
  await page.keyboard.press('Enter')
  await expect(page.getByText('Enter an http:// or https:// URL')).toBeVisible()
  await expectAccessible(page)
  await page.getByRole('radio', { name: 'Another folder' }).click()
  await page.getByRole('textbox', { name: 'Folder' }).fill(test.info().outputPath('cold'))
  await page.keyboard.press('Enter')
  await expect(page.getByText('Tiered topics use the folder').first()).toBeVisible(SLOW)
})

test('answers whether acks=1 is safe', async ({ loupe: { page } }) => {
  await page.getByRole('button', { name: 'Experiments' }).click()
  await page.getByRole('button', { name: 'Run experiment' }).click()
  await page.getByLabel('Fault lasts').fill('99')
  await expect(page.getByText('Enter 1 to 60.')).toBeVisible()
  await saveScreenshot(page, 'experiment-running')
  await page.getByRole('button', { name: 'Is acks=1 safe?' }).click()
  await expect(page.getByRole('region', { name: 'Setting A' })).toContainText('Not safe', SLOW)
  await page.reload()
  await expect(page.getByRole('region', { name: 'Setting B' })).toContainText('Nothing lost or repeated')
  await saveScreenshotVariants(page, 'experiment')
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Delete report' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click()
  await expect(page.getByText('No reports yet')).toBeVisible()
})
