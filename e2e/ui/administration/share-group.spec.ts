/** Tests the share group page with a group that has two members. */

import { RawClient } from '../../clients/raw-client.ts'
import { ShareGroupResults, ShareReader } from '../../clients/share-reader.ts'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { waitForDemoTopic } from '../screens/demo-topic.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

test.use({ hasDemo: true })

const GROUP = 'label-printers'
const TOPIC = 'orders'

test('shows the members of a share group, and deletes the group after the members have left', async ({
  loupe,
}) => {
  const { page } = loupe
  await waitForLocalCluster(page)
  const bootstrap = await readBrokerAddress(page)
  const client = await RawClient.connect(bootstrap)
  const topicId = await waitForDemoTopic(client, TOPIC)
  client.close()
  const results = new ShareGroupResults()
  const readers = ['printer-a', 'printer-b'].map(
    (memberId) =>
      new ShareReader({ group: GROUP, topic: { name: TOPIC, topicId }, memberId }, results, () => [
        bootstrap,
      ]),
  )
  try {
    await goTo(page, 'Consumer groups')
    const row = page.getByRole('row').filter({ hasText: GROUP })
    await expect(row).toContainText('Share')
    await expect(row).toContainText(TOPIC)
    await row.getByRole('link', { name: GROUP, exact: true }).click()
    await expect(page.getByText(/Stable, 2 members, simple/)).toBeVisible()
    await expect(page.getByText(/records? unprocessed/)).toBeVisible()
    const partitionGrid = page.getByRole('grid', { name: 'Partitions of the group' })
    await expect(partitionGrid.getByRole('columnheader', { name: 'Start offset' })).toBeVisible()
    await expect(partitionGrid.getByRole('columnheader', { name: 'Members' })).toBeVisible()
    await expect(page.getByText('Committed')).toHaveCount(0)
    const membersPanel = page.getByRole('complementary', { name: 'Members' })
    await expect(membersPanel.getByRole('option')).toHaveCount(2)
    await expect(membersPanel.getByText(/No partitions/)).toHaveCount(0)
    await expect.poll(() => results.acknowledgedValues.size).toBeGreaterThan(0)
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
      await saveScreenshot(page, `share-group-${colorScheme}`)
      await expectAccessible(page)
    }
    const member = membersPanel.getByRole('option').first()
    await member.click()
    await expect(member).toHaveAttribute('aria-selected', 'true')
    const memberEpochLabel = page.getByText('Member epoch')
    if (!(await memberEpochLabel.isVisible())) await page.keyboard.press('Enter') // pressing Enter opens the inspector
    await expect(memberEpochLabel).toBeVisible()
    await expect(page.getByText('Lag, shared')).toBeVisible()
    await saveScreenshot(page, 'share-group-member')
  } finally {
    await Promise.all(readers.map((reader) => reader.stop()))
  }
  expect(results.redeliveredAcknowledgedValues).toEqual([])
  await expect(page.getByText('Empty').first()).toBeVisible()
  await expect(page.getByText(/stored until the group is deleted/).first()).toBeVisible()
  await page.getByRole('button', { name: 'Group actions' }).click()
  await page.getByRole('menuitem', { name: 'Delete group…' }).click()
  const dialog = page.getByRole('dialog', { name: 'Delete share group' })
  await expect(dialog).toContainText('share.auto.offset.reset')
  await dialog.getByRole('textbox').fill(GROUP)
  await dialog.getByRole('button', { name: 'Delete group' }).click()
  await expect(page.getByRole('row').filter({ hasText: 'click-analytics' })).toBeVisible()
  await expect(page.getByRole('row').filter({ hasText: GROUP })).toHaveCount(0)
})
