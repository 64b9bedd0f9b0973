/** Reads topics together: the list, the inspector, a filter, Live, a link and the export. */

import fs from 'node:fs'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { expect, test } from '../fixtures.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { findNotice } from '../screens/notices.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

const TOPICS = ['changed', 'created', 'removed'].map(
  (name) => `prod.eu-west-1.billing.customer-account-${name}.v1`,
)

test('reads the selected topics in one list', async ({ loupe: { page } }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await waitForLocalCluster(page)
  const bootstrap = await readBrokerAddress(page)
  const send = (numbers: readonly number[]) =>
    withKafkaClient(bootstrap, async (client) => {
      const producer = client.producer()
      for (const n of numbers) {
        const value = Buffer.from(
          JSON.stringify({ n, status: n === 9 ? 'PAID' : n % 3 === 0 ? 'paid' : 'open' }),
        )
        await producer.send({
          topic: TOPICS[n % 2] ?? '',
          key: null,
          value,
          timestampMs: Date.now() - 60_000 + n * 1_000,
        })
      }
      await producer.close()
    })
  await withKafkaClient(bootstrap, async (client) => {
    for (const name of TOPICS) await createTopic(client, { name, values: [] })
  })
  await send([0, 1, 2, 3])
  const values = page.getByRole('gridcell', { name: /"n":/ })
  const expectNumbers = (numbers: readonly number[]) =>
    expect(values).toHaveText(numbers.map((n) => new RegExp(`"n": ?${n},`)))

  await goTo(page, 'Topics')
  await page.getByLabel('Filter topics').fill('customer-account')
  await expect(page.getByRole('row', { name: /customer-account/ })).toHaveCount(3)
  await page.getByRole('checkbox', { name: /Select all/ }).click()
  await saveScreenshotVariants(page, 'several-select')
  await page.getByRole('button', { name: 'Read together' }).click()
  await expectNumbers([3, 2, 1, 0])

  // Both topics have a record at this partition and offset.
  const title = page.locator('.record-title')
  for (const n of [0, 1]) {
    await values.nth(3 - n).click()
    await expect(title).toContainText(TOPICS[n] ?? '')
    await expect(page.locator('.record')).toContainText(n === 0 ? 'paid' : 'open')
  }
  await saveScreenshotVariants(page, 'several-list')
  await page.getByText('Table', { exact: true }).click()
  await saveScreenshotVariants(page, 'several-table')
  await page.getByText('JSON', { exact: true }).first().click()

  await page.getByRole('combobox', { name: 'Filter records' }).fill('status = paid')
  await expect(page.getByRole('option').first()).toBeVisible()
  await page.keyboard.press('Enter')
  await expectNumbers([3, 0])
  await page.getByRole('button', { name: 'Live' }).click()
  await expect(page.getByText('up to date')).toBeVisible()
  await send([4, 6, 9])
  await expectNumbers([9, 6, 3, 0])

  await page.getByRole('button', { name: 'Export', exact: true }).click()
  const folder = createTemporaryFolder()
  await page.getByLabel('Folder').fill(folder)
  await page.keyboard.press('Enter')
  await expect(findNotice(page, 'refused')).toContainText('PAID')
  await saveScreenshotVariants(page, 'several-export-refused')
  await page.getByRole('button', { name: 'Ignore letter case' }).click()
  await expect(page.getByRole('dialog')).toContainText('Exported 4 records')
  await saveScreenshotVariants(page, 'several-export')
  const lines = fs
    .readFileSync(`${folder}/${fs.readdirSync(folder)[0]}`, 'utf8')
    .trim()
    .split('\n')
  expect(lines.map((line) => JSON.parse(line).topic)).toEqual([0, 1, 0, 1].map((index) => TOPICS[index]))
  await page.keyboard.press('Escape')

  await values.nth(2).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Copy link' }).click()
  const readLink = () => page.evaluate(() => navigator.clipboard.readText())
  await expect.poll(readLink).toContain('recordTopic')
  await page.keyboard.press('ControlOrMeta+W')
  await withKafkaClient(bootstrap, async ({ admin }) => {
    await admin.deleteTopics(TOPICS.slice(2))
  })
  await page.keyboard.press('ControlOrMeta+K')
  await page.getByRole('combobox', { name: 'Go to anything' }).fill(await readLink())
  await expect(page.getByRole('dialog').getByRole('option').first()).toBeVisible()
  await page.keyboard.press('Enter')
  await expectNumbers([9, 6, 3, 0])
  await expect(title).toContainText(`${TOPICS[1]}Partition 0, offset 1 `)
  await expect(page.getByRole('alert')).toContainText(TOPICS[2] ?? '')
  await saveScreenshotVariants(page, 'several-failed')

  await page.getByRole('button', { name: 'Edit as new' }).click()
  await expect(page.getByRole('heading', { name: TOPICS[1] ?? '' })).toBeVisible()
  await expect(page.getByRole('button', { name: 'Produce', pressed: true })).toBeVisible()
})

test('reads each topic that looks like XML as XML', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  await withKafkaClient(await readBrokerAddress(page), async (client) => {
    // The list keeps the filter of the test before.
    await createTopic(client, {
      name: 'customer-account-label-request',
      values: [Buffer.from('<Label><Id>7</Id></Label>')],
    })
    await createTopic(client, { name: 'customer-account-label-log', values: [Buffer.from('printed 7')] })
  })
  await goTo(page, 'Topics')
  await page.getByLabel('Filter topics').fill('label-')
  await expect(page.getByRole('row', { name: /label-/ })).toHaveCount(2)
  await page.getByRole('checkbox', { name: /Select all/ }).click()
  await page.getByRole('button', { name: 'Read together' }).click()
  await page.getByRole('button', { name: 'Read as XML' }).click()
  await expect(page.getByRole('gridcell', { name: /"Id": ?"7"/ })).toBeVisible()
  await expect(page.getByRole('gridcell', { name: 'printed 7' })).toBeVisible()
  await expect(page.getByRole('slider', { name: /Records over time/ })).toBeVisible()

  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.getByRole('gridcell', { name: /"Id": ?"7"/ }).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Copy value' }).click()
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toBe('<Label><Id>7</Id></Label>')

  // A receiver without these formats gets them from the link.
  await page.getByRole('gridcell', { name: 'printed 7' }).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Copy link' }).click()
  const readLink = () => page.evaluate(() => navigator.clipboard.readText())
  await expect.poll(readLink).toContain('topicFormats')
  const link = (await readLink()).replace('xml', 'hex')
  await page.keyboard.press('ControlOrMeta+W')
  await page.keyboard.press('ControlOrMeta+K')
  await page.getByRole('combobox', { name: 'Go to anything' }).fill(link)
  await expect(page.getByRole('dialog').getByRole('option').first()).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('gridcell', { name: /3c 4c 61/ })).toBeVisible()
})
