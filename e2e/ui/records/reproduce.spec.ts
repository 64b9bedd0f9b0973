/** Reproduces a stuck group in a file, opens the file as a local cluster, and starts that cluster again. */
import path from 'node:path'
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshot, saveScreenshotVariants } from '../screens/screenshot.ts'
import { goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test('reproduces a stuck group and a dead letter', async ({ loupe: { page, dataDirectory } }) => {
  test.slow()
  await waitForLocalCluster(page)
  await withKafkaClient(await readBrokerAddress(page), async (client) => {
    const order = (id: number) => ({
      orderId: id,
      email: `c${id}@example.com`,
      iban: 'DE89370400440532013000',
      note: 'Gate 4471',
      'user.city': 'Ulm',
    })
    const values = Array.from({ length: 1_800 }, (_, id) =>
      Buffer.from(JSON.stringify(order(id)).slice(0, id === 455 ? 40 : undefined)),
    )
    await createTopic(client, { name: 'orders', partitionCount: 3, values })
    await createTopic(client, {
      name: 'tax-rates',
      configs: new Map([['cleanup.policy', 'compact']]),
      values: [],
    })
    await createTopic(client, { name: 'orders.DLT', values: [] })
    const origin = { topic: 'orders', partition: '2', offset: '151', 'consumer-group': 'billing' }
    const headers = Object.entries(origin).map(([name, text]) => ({
      key: `kafka_dlt-original-${name}`,
      value: Buffer.from(text),
    }))
    await client.producer().send({ topic: 'orders.DLT', key: null, value: Buffer.from('broken'), headers })
    await client.admin.alterGroupOffsets(
      'billing',
      [400, 560, 150].map((offset, partition) => ({ topic: 'orders', partition, offset })),
    )
  })
  const dialog = page.getByRole('dialog')
  const click = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).last().click()
  await goToRoute(page, '#/c/local/groups/billing?tab=stuck')
  await click('Reproduce locally…')
  await dialog.getByLabel('Records from it on').fill('300')
  await expect(dialog.getByRole('row', { name: /orders-2/ })).toContainText('50 to 449')
  await expect(dialog).toContainText(/orders-2@151.*JSON/)
  await dialog.getByLabel('tax-rates').check()
  await expect(dialog).toContainText('the configs of 2 topics')
  await saveScreenshotVariants(page, 'reproduce')
  await expectAccessible(page)
  await click(/^Review the fields/)
  for (const name of ['Mask note', 'Mask user.city']) {
    await click(name)
    await expect(dialog.getByRole('button', { name })).toBeHidden()
  }
  const file = path.join(dataDirectory, 'stuck.loupe')
  await dialog.getByLabel('File', { exact: true }).fill(path.join(dataDirectory, 'missing', 'stuck.loupe'))
  await click('Save the file')
  await expect(dialog.getByRole('alert')).toContainText('does not exist')
  await saveScreenshot(page, 'reproduce-failing')
  await expect(dialog).toContainText('Recommended for a file')
  await dialog.getByLabel('Mask everything except').check()
  await expect(dialog).toContainText('Every value is replaced.')
  await click('Keep orderId')
  await expect(dialog).toContainText('--mask-all --exact --except orderId')
  await expect(dialog).toContainText('1 field will stay readable')
  await saveScreenshotVariants(page, 'reproduce-mask-all')
  await expectAccessible(page)
  await dialog.getByLabel('File', { exact: true }).fill(file)
  await click('Save the file')
  await expect(dialog).toContainText(': orderId in orders')
  await dialog.getByRole('radio', { name: 'pytest' }).click()
  await expect(dialog).toContainText('def test_gets_past_orders_2_150')
  await saveScreenshot(page, 'reproduce-file')
  await click('Close')

  await goToRoute(page, '#/c/local/topics/orders.DLT/dead-letters')
  await page.getByRole('gridcell', { name: 'broken' }).click()
  await click('Reproduce locally…')
  await expect(dialog).toContainText('--group billing --record orders-2@151')
  await expect(dialog).toContainText('billing starts at the record')
  await saveScreenshot(page, 'reproduce-record')
  await click('Cancel')

  await goToRoute(page, '#/local-cluster')
  await click('Open a .loupe file…')
  await dialog.getByLabel('Path').fill(file)
  await expect(dialog).toContainText('What cannot be decoded is replaced')
  await saveScreenshot(page, 'reproduce-open')
  await click('Start the cluster')
  await expect(page.getByRole('heading', { name: 'billing from Local cluster' })).toBeVisible({
    timeout: scaleTimeout(60_000),
  })
  await saveScreenshot(page, 'reproduce-cluster')
  await click('Start again…')
  await click('Start again')
  await expect(dialog).toBeHidden({ timeout: scaleTimeout(60_000) })
})
