/** Adds a plugin to the Java worker. */

import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { click, confirm } from '../screens/buttons.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test('adds a Java plugin, and opens its form', async ({ loupe: { page } }) => {
  test
    .info()
    .skip(
      process.env['LOUPE_MONGOD'] === undefined,
      'LOUPE_MONGOD is not set, so Java and Maven may be missing',
    )
  test.setTimeout(scaleTimeout(400_000))
  const slowly = { timeout: scaleTimeout(180_000) }
  await waitForLocalCluster(page)
  await goToRoute(page, '/c/local/new-connector')
  await page
    .getByLabel('Plugin file')
    .setInputFiles({ name: 'broken.zip', mimeType: 'application/zip', buffer: Buffer.from('PK') })
  await confirm(page, 'Add plugin')
  await expect(page.getByRole('dialog')).toContainText(/broken\.zip.* zip/)
  await confirm(page, 'Cancel')
  await page.getByLabel('Or Maven coordinates').fill('a:b:1')
  await click(page, 'Add')
  await page.getByLabel('Maven repository').fill('ftp://localhost/maven')
  await confirm(page, 'Add plugin')
  await expect(page.getByRole('dialog')).toContainText('https://', slowly)
  await confirm(page, 'Cancel')
  await click(page, 'Get MongoDB')
  await expect(page.getByRole('dialog')).toContainText(/downloads Kafka Connect \(\d/)
  await confirm(page, 'Add plugin')
  await expect(page.getByRole('row', { name: /mongo-kafka-connect/ })).toContainText('Ready', slowly)
  await saveScreenshotVariants(page, 'connect-java')
  await click(page, 'New sink')
  await expect(page.locator('[data-setting="collection"] input').first()).toBeVisible(slowly)
  await saveScreenshotVariants(page, 'connect-java-form')
})
