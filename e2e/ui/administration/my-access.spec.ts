/** A developer with the rights of one team opens a shared cluster, asks for more, and disconnects. */
import type { KafkaClient } from '#broker/client'
import { scaleTimeout } from '#broker/testing/time-limits'
import { openBackend } from '../../../electron/cli/connection/backend.ts'
import { type CountingProxy, startCountingProxy } from '../../../electron/testing/counting-proxy.ts'
import {
  fillCluster,
  grant,
  saveConnection,
  startLoupeListeners,
  TEAM_RULES,
} from '../../../electron/testing/rights/shared-cluster.ts'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { saveScreenshot, saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial', timeout: scaleTimeout(120_000) })

const resources = new AsyncDisposableStack()
let owner: KafkaClient
let proxy: CountingProxy
let home: string

test.afterAll(() => resources.disposeAsync())

test('marks counts and lag as lower bounds', async ({ loupe: { page, dataDirectory } }) => {
  const listeners = resources.adopt(await startLoupeListeners(), async (each) => {
    await each.stop()
  })
  owner = resources.adopt(await fillCluster(listeners), (each) => each.close())
  proxy = resources.adopt(await startCountingProxy(listeners.secured), (each) => each.close())
  await grant(owner, 'dev', [...TEAM_RULES, ['DENY', 'READ', 'TOPIC', 'team.audit']])
  await waitForLocalCluster(page)
  const backend = await openBackend(dataDirectory, 'read')
  home = `#/c/${await saveConnection(backend.client, 'Shared', proxy, 'dev').finally(() => backend.close())}`
  await page.reload()
  await goToRoute(page, `${home}/overview`)
  await page.getByRole('button', { name: /no members/ }).click()
  await expect(page.getByRole('row', { name: /team\.reports/ })).toContainText('≥ 3')
  await expect(page.getByRole('region', { name: 'Not checked' }).getByRole('link')).toHaveText('My access')
  await saveScreenshotVariants(page, 'limited-overview')
  await goTo(page, 'Topics')
  await expect(page.getByText(/at least 2/).first()).toBeVisible()
  await saveScreenshot(page, 'limited-topics')
  await goTo(page, 'Consumer groups')
  await expect(page.getByText(/You see only the topics/)).toHaveCount(1)
  await expect(page.getByRole('row', { name: /team\.reports/ }).locator('[data-csv-note] > .lag')).toHaveText(
    '3',
  )
  await expect(
    page.getByRole('row', { name: /team\.reports/ }).getByText('≥ 3', { exact: true }),
  ).toBeHidden()
  await saveScreenshot(page, 'limited-groups')
  await goToRoute(page, `${home}/topics/team.audit`)
  await expect(page.getByText('You may not read team.audit')).toBeVisible()
  await expect(page.getByRole('region', { name: 'Progress' }).getByRole('status')).toHaveText('Not read')
  await expect(page.getByRole('button', { name: 'Read more' })).toBeHidden()
  await saveScreenshot(page, 'limited-records')
})

test('writes the request for a right, and notices when it is granted', async ({ loupe: { page } }) => {
  await page.getByRole('link', { name: 'My access', exact: true }).first().click()
  await expect(page.getByRole('heading', { name: 'You can read 1 topic, and write to 0.' })).toBeVisible()
  const sizes = page.getByRole('checkbox', { name: /Sizes on disk/ })
  await sizes.check()
  await expect(page.getByRole('complementary', { name: 'Request for an administrator' })).toContainText(
    '--operation Describe --cluster',
  )
  await saveScreenshotVariants(page, 'my-access')
  await expectAccessible(page)
  await grant(owner, 'dev', [['ALLOW', 'DESCRIBE', 'CLUSTER', 'kafka-cluster']])
  await page.getByRole('button', { name: 'Check again' }).click()
  await expect(sizes).toBeHidden()
})

test('shows the traffic, disconnects and connects again', async ({ loupe: { page } }) => {
  await goTo(page, 'Topics')
  await page.getByRole('button', { name: /requests?\/min/ }).click()
  const panel = page.getByRole('dialog').filter({ hasText: 'Traffic' })
  await panel.getByRole('switch', { name: /Keep history in the background/ }).click()
  await expect(panel).toContainText('History is on.')
  await saveScreenshotVariants(page, 'traffic')
  await expectAccessible(page)
  await panel.getByRole('button', { name: 'Disconnect' }).click()
  const banner = page.getByRole('alert').filter({ hasText: 'Disconnected from Shared' })
  await expect(banner).toBeVisible()
  await expect.poll(proxy.countSockets).toBe(0)
  await expect(page.getByRole('grid', { name: 'Topics' })).toContainText('team.orders')
  await saveScreenshot(page, 'disconnected')
  await banner.getByRole('button', { name: 'Connect' }).click()
  await expect(banner).toBeHidden()
  await expect.poll(proxy.countSockets).toBeGreaterThan(0)
})
