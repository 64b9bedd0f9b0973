/** The link to a remote cluster drops while topics are deleted and changed. */
import { scaleTimeout } from '#broker/testing/time-limits'
import { openBackend } from '../../../electron/cli/connection/backend.ts'
import { FaultyLink } from '../../../electron/testing/outcomes/faulty-link.ts'
import {
  fillCluster,
  saveConnection,
  startLoupeListeners,
} from '../../../electron/testing/rights/shared-cluster.ts'
import { expect, test } from '../fixtures.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ timeout: scaleTimeout(120_000) })

test('says that an outcome is unknown, and settles it when the cluster answers again', async ({
  loupe: { page, dataDirectory },
}) => {
  await using resources = new AsyncDisposableStack()
  const listeners = resources.adopt(await startLoupeListeners(), async (each) => {
    await each.stop()
  })
  const owner = resources.adopt(await fillCluster(listeners), (each) => each.close())
  const link = resources.adopt(new FaultyLink(), (each) => each.close())
  const bootstrap = await link.addBroker(listeners.open)
  await waitForLocalCluster(page)
  const backend = await openBackend(dataDirectory, 'read')
  const proxy = { bootstrap, addresses: { [listeners.open]: bootstrap } }
  const home = `#/c/${await saveConnection(backend.client, 'Far', proxy).finally(() => backend.close())}`
  await page.reload()
  const dialog = page.getByRole('dialog')
  const openDeletion = async (topic: string) => {
    await goToRoute(page, `${home}/topics`)
    await page.getByRole('row', { name: topic }).click({ button: 'right' })
    await page.getByRole('menuitem', { name: /^Delete topic/ }).click()
    await expect(dialog.getByRole('status')).not.toContainText('Looking for')
    await dialog.getByRole('textbox').fill(topic)
  }

  await openDeletion('other.payments')
  await owner.admin.deleteTopics(['other.payments'])
  await owner.admin.createTopics([{ name: 'other.payments', partitionCount: 1, replicationFactor: 1 }])
  await page.keyboard.press('Enter')
  // The message appears before the request has ended, and Escape would then only cancel the request.
  await expect(dialog).toContainText('1 of 1 topic not deleted')
  await expect(dialog).toContainText('id was')
  await saveScreenshotVariants(page, 'outcome-replaced')
  await page.keyboard.press('Escape')

  await openDeletion('other.payments')
  link.decide = async (name) => (name === 'DeleteTopics' ? 'cut' : 'pass')
  await page.keyboard.press('Enter')
  await expect(dialog).toContainText('Outcome unknown for 1 topic')
  await expect(dialog).toContainText('The outcome is unknown.')
  await saveScreenshotVariants(page, 'outcome-dialog')
  await page.keyboard.press('Escape')
  await page.getByLabel('Activity', { exact: true }).click()
  const row = page.getByRole('row', { name: /Delete topic other\.payments/ }).first()
  await expect(row).toContainText('Outcome unknown')
  await row.click()
  await saveScreenshotVariants(page, 'outcome-activity')
  link.isDown = false
  await expect(row).toContainText('Done', { timeout: scaleTimeout(60_000) })
})
