/** The pages of Clients, with an application that commits too early. */

import { spawn } from 'node:child_process'
import path from 'node:path'
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { repeat } from '../screens/repeat.ts'
import { saveScreenshot, saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

const HASTY_APPLICATION = path.join(import.meta.dirname, '../../applications/survival/application.ts')
const SLOW = { timeout: scaleTimeout(60_000) }

test('lists the records that an application loses, in a run and in an audit', async ({ loupe: { page } }) => {
  test.slow()
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click()
  await waitForLocalCluster(page)
  const address = await readBrokerAddress(page)
  await withKafkaClient(address, async (client) => {
    const choices = { commit: 'early', retries: true, filters: false, fanOut: 1 }
    for (const name of ['billing.in', 'billing.out']) await createTopic(client, { name, values: [] })
    const application = spawn(
      process.execPath,
      [HASTY_APPLICATION, address, 'billing', JSON.stringify(choices)],
      { stdio: 'ignore' },
    )
    const producer = client.producer()
    let id = 0
    const toValue = () => Buffer.from(JSON.stringify({ id: `order-${id++}` }))
    await using _feeding = repeat(
      () => producer.send({ topic: 'billing.in', key: null, value: toValue() }),
      150,
    )
    try {
      await goTo(page, 'Clients')
      await page.getByRole('link', { name: 'billing', exact: true }).first().click(SLOW)
      await click('Break it')
      for (const name of [
        'Lost acknowledgement',
        'Refused write',
        'Leader change',
        'Failed commit',
        'Redelivery',
        'Registry outage',
      ])
        await page.getByRole('checkbox', { name }).uncheck()
      await click('Run 1 fault')
      await expect(page.getByRole('heading', { name: /it lost \d+ records in the rebalance/ })).toBeVisible({
        timeout: 2 * SLOW.timeout,
      })
    } finally {
      application.kill()
    }
  })
  await expect(page.getByText('the next owner')).toBeVisible()
  await expectAccessible(page)
  await saveScreenshotVariants(page, 'client-loss')
  const firstLost = await page
    .getByRole('link', { name: /^billing\.in-0 at/ })
    .first()
    .innerText()

  await goTo(page, 'Clients')
  await page.getByRole('tab', { name: 'Audit' }).click()
  await page.getByLabel('Input topics').first().fill('billing.in')
  await page.getByLabel('Output topics').first().fill('billing.out')
  await page.getByRole('textbox', { name: 'Match' }).fill('in.idd = out.order.ref')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('alert')).toContainText('idd', SLOW)
  await saveScreenshot(page, 'audit-failed')
  await page.getByRole('textbox', { name: 'Match' }).fill('in.id = out.order.ref')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('row', { name: firstLost }).first()).toContainText('lost', SLOW)
  await expectAccessible(page)
  await saveScreenshotVariants(page, 'audit')
})
