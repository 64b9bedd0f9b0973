/** Smoke tests of the packaged app, which must load the broker workers from its asar archive. */

import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../../ui/fixtures.ts'
import { goTo, waitForLocalCluster } from '../../ui/screens/shell.ts'

test.use({ brokerCount: 3, hasDemo: true })

test('starts the local cluster with demo data', async ({ loupe }) => {
  const { page } = loupe
  await waitForLocalCluster(page)
  await goTo(page, 'Topics')
  await expect(page.getByRole('link', { name: 'orders', exact: true })).toBeVisible({
    timeout: scaleTimeout(30_000),
  })
  await page.getByRole('link', { name: 'orders', exact: true }).click()
  await expect(page.getByRole('grid', { name: 'Records of orders' })).toContainText('orderId')
})

test('runs SQL', async ({ loupe: { page } }) => {
  await goTo(page, 'SQL')
  await page.getByRole('button', { name: /^Revenue per minute/ }).click()
  await expect(page.getByRole('grid', { name: 'Result' })).toContainText(/\d\.\d\d/)
})
