/** Stages several changes to topics, applies them together, and undoes one change in the activity log. */

import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })

test('corrects an invalid staged value, and keeps the staged changes after a restart', async ({ loupe }) => {
  const { page } = loupe
  await waitForLocalCluster(page)
  await withKafkaClient(await readBrokerAddress(page), async (client) => {
    for (const name of ['payments', 'orders.dead-letters'])
      await createTopic(client, { name, values: [Buffer.from('1')] })
  })
  await goToRoute(page, '/c/local/topics/payments?tab=configuration')
  await page.getByRole('button', { name: /^Edit retention.ms/ }).click()
  await page.getByRole('textbox', { name: 'retention.ms' }).fill('soon')
  await expect(page.getByRole('button', { name: 'Stage', exact: true })).toBeDisabled()
  await page.getByRole('textbox', { name: 'retention.ms' }).fill('-5')
  await page.getByRole('button', { name: 'Stage', exact: true }).click()
  const panel = page.getByRole('region', { name: 'Staged changes' })
  await expect(panel).toContainText('0 ready')
  await panel.getByRole('button', { name: 'Edit retention.ms of payments' }).click()
  const valueField = panel.getByRole('textbox', { name: 'New value for retention.ms of payments' })
  await expect(valueField).toHaveValue('-5')
  await valueField.fill('600000')
  await valueField.press('Enter')
  await expect(panel).toContainText('1 ready')
  await expect(panel).toContainText('--add-config retention.ms=600000')
  await goTo(page, 'Topics')
  await expect(page.getByRole('row', { name: /payments staged/ })).toBeVisible()
  await page
    .getByRole('row', { name: /orders.dead-letters/ })
    .getByRole('checkbox')
    .click()
  await page.getByRole('button', { name: 'More', exact: true }).click()
  await page.getByRole('menuitem', { name: 'Delete 1 topic…' }).click()
  await page.getByRole('button', { name: 'Stage for later' }).click()
  await expect(panel).toContainText('2 staged changes')
  await expectAccessible(page)
  const { page: restartedPage } = await loupe.restart()
  await restartedPage.getByRole('button', { name: '2 staged' }).click()
  await expect(restartedPage.getByRole('region', { name: 'Staged changes' })).toContainText('Delete topic')
})

test('applies the staged changes after the user confirms the topic deletion by typing the topic name', async ({
  loupe: { page },
}) => {
  const panel = page.getByRole('region', { name: 'Staged changes' })
  await expect(page.getByText('Connected').first()).toBeVisible()
  await panel.getByRole('button', { name: 'Apply 2' }).click()
  await expect(panel.getByRole('alert')).toContainText('type orders.dead-letters')
  await page.keyboard.type('orders.dead-letters')
  await page.keyboard.press('Control+Enter')
  await expect(panel.getByRole('status')).toHaveText('2 of 2 changes applied')
  await panel.getByRole('button', { name: 'Done' }).click()
  await expect(panel).toBeHidden()
})

test('undoes a config change in the activity log', async ({ loupe: { page } }) => {
  await page.getByRole('button', { name: 'Activity' }).click()
  const activityLog = page.getByRole('grid', { name: 'Activity log' })
  await expect(activityLog.getByRole('row', { name: /Delete topic orders.dead-letters/ })).toBeVisible()
  await activityLog.getByRole('row', { name: /Change config payments/ }).click()
  await expectAccessible(page)
  const inspector = page.getByRole('complementary', { name: 'Inspector' })
  await inspector.getByRole('button', { name: 'Undo' }).click()
  await expect(activityLog.getByRole('row', { name: /Reset config payments/ })).toBeVisible()
  await expect(activityLog.getByRole('row', { name: /Change config payments/ })).toContainText('Undone')
  await inspector.getByRole('button', { name: 'Show the undo entry' }).click()
  await expect(inspector).toContainText('Reset config payments')
  await saveScreenshotVariants(page, 'activity')
  const resetRow = activityLog.getByRole('row', { name: /Reset config payments/ })
  await resetRow.getByRole('button', { name: 'Undo' }).click()
  await expect(page.getByRole('dialog')).toContainText(
    /Deletes (up to [\d,]+ of [\d,]+ records|no records) now/,
  )
  await page.getByRole('dialog').getByRole('textbox').fill('payments')
  await page.keyboard.press('Enter')
  await expect(resetRow).toContainText('Undone')
})

test('changes a broker config twice, and shows both values before it undoes the first change', async ({
  loupe: { page },
}) => {
  const dialog = page.getByRole('dialog')
  await goTo(page, 'Brokers')
  await page.getByRole('grid', { name: 'Brokers' }).getByRole('row').nth(1).dblclick()
  for (const value of ['2000000', '3000000']) {
    await page.getByRole('button', { name: /^Edit message.max.bytes/ }).click()
    await page.getByRole('textbox', { name: 'message.max.bytes' }).fill(value)
    await page.keyboard.press('Enter')
    await expect(dialog).toContainText('It affects broker 1, and the topics')
    await dialog.getByRole('button', { name: 'Change' }).click()
  }
  await expect(dialog).toBeHidden()
  await page.getByLabel('Activity', { exact: true }).click()
  const rows = page.getByRole('row', { name: /Change config broker 1/ })
  await rows.nth(1).getByRole('button', { name: 'Undo' }).click()
  await expect(dialog).toContainText(/2000000.*3000000/)
  await saveScreenshotVariants(page, 'undo-conflict')
  await dialog.getByRole('button', { name: 'Cancel' }).click()
  await rows.nth(1).click()
  await page.getByRole('button', { name: 'Go back 2 changes' }).click()
  await dialog.getByRole('button', { name: 'Undo', exact: true }).click()
  await expect(rows.filter({ hasText: 'Undone' })).toHaveCount(2)
})
