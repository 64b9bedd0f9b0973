/**
 * Checks the accessibility of every screen with live data, in the light and the dark theme. Set LOUPE_SCREENSHOTS to
 * take the screenshots for the README.
 */
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { readRegistryUrl, registerSchema } from '../screens/schema-registry.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })
test.use({ brokerCount: 3, hasDemo: true, sampleSeconds: 2 })

/** Each entry contains the name of a screen, its route, and a text that appears when its data has loaded. */
const SCREENS = [
  ['overview', '#/c/local/overview', 'clicks'],
  ['topics', '#/c/local/topics', 'orders.dead-letters'],
  ['messages', '#/c/local/topics/orders?tab=messages', 'orderId'],
  ['partitions', '#/c/local/topics/orders?tab=partitions', 'Leader'],
  ['configuration', '#/c/local/topics/orders?tab=configuration', 'retention.ms'],
  ['produce', '#/c/local/topics/orders?tab=messages&produce=true', 'Timestamp set on send'],
  ['groups', '#/c/local/groups', 'click-analytics'],
  ['group', '#/c/local/groups/click-analytics', 'clicks'],
  ['brokers', '#/c/local/brokers', '127.0.0.1'],
  ['replica-map', '#/c/local/brokers?view=map', 'preferred'],
  ['events', '#/c/local/brokers?view=events', 'Loupe checks the cluster'],
  ['transactions', '#/c/local/brokers?view=transactions', 'Only open'],
  ['quorum', '#/c/local/brokers?view=quorum', 'transaction.version'],
  ['schemas', '#/c/local/schemas', 'shop.Money'],
  ['schema', '#/c/local/schemas/shop.Money', 'cents'],
  ['evolve', '#/c/local/schemas/shop.Money?tab=evolve', 'No changes yet'],
  ['local-cluster', '#/local-cluster', 'Broker 1'],
  ['activity', '#/activity', 'changes made with Loupe'],
  ['settings', '#/settings', 'Theme'],
] as const

test('waits for demo data', async ({ loupe }) => {
  await waitForLocalCluster(loupe.page)
  const schema = '{"type":"record","name":"Money","fields":[{"name":"cents","type":"long"}]}'
  await registerSchema(await readRegistryUrl(loupe.page), 'shop.Money', { schema })
  await loupe.page.waitForTimeout(6_000) // wait until rates have two samples and the demo groups have committed offsets
})

for (const [name, route, loadedText] of SCREENS) {
  test(`the screen ${name} has no serious accessibility violation in either theme`, async ({
    loupe: { page },
  }) => {
    await goToRoute(page, route)
    await expect(page.getByText(loadedText).first()).toBeVisible()
    await page.waitForTimeout(700) // some cell values load after their rows appear
    for (const theme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme: theme, reducedMotion: 'reduce' })
      await expect(page.locator('html')).toHaveAttribute('data-mantine-color-scheme', theme)
      await saveScreenshot(page, `${name}-${theme}`)
      await expectAccessible(page)
    }
  })
}
