/** Follows a bad record from a stuck group to a dead letter topic and back, and opens the statistics of a topic. */

import { scaleTimeout } from '#broker/testing/time-limits'
import { readPartitions } from '../../../electron/testing/copy-fixture.ts'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { findNotice } from '../screens/notices.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goToRoute, shortenPolls, waitForLocalCluster } from '../screens/shell.ts'

test.use({ sampleSeconds: 2 })

test('skips a broken record, undoes the skip, and sends the repaired copy back', async ({
  loupe: { page },
}) => {
  await shortenPolls(page)
  await waitForLocalCluster(page)
  const address = await readBrokerAddress(page)
  await withKafkaClient(address, async (client) => {
    await createTopic(client, {
      name: 'invoices',
      values: ['{"id":1}', '{"id":2}', '{"id":'].map((text) => Buffer.from(text)),
    })
    await client.admin.alterGroupOffsets('billing', [
      { topic: 'invoices', partition: 0, offset: 2, metadata: '' },
    ])
  })
  const dialog = page.getByRole('dialog')
  await goToRoute(page, '#/c/local/overview')
  // One record behind is no problem of its own.
  await page.getByRole('button', { name: /^1 group has no members/ }).click({ timeout: scaleTimeout(30_000) })
  await expect(page.getByRole('table', { name: 'Consumer groups by lag' })).toContainText(/Stopped|Unknown/)
  await expect(page.getByRole('row', { name: /invoices/ }).getByRole('img')).toHaveAccessibleName(
    /^About 3 records written in 24 hours/,
  )
  await goToRoute(page, '#/c/local/topics/invoices?tab=consumers')
  await expect(page.getByRole('row', { name: /billing/ })).toContainText(/Stopped|Unknown/)
  await goToRoute(page, '#/c/local/groups/billing?tab=stuck')
  const partition = page.getByRole('region', { name: 'invoices-0' })
  await expect(partition).toContainText('The value is not valid JSON.')
  await saveScreenshotVariants(page, 'stuck')
  await partition.getByRole('button', { name: 'Compare with previous' }).click()
  await expect(dialog.getByRole('row').last()).toHaveText('~Value{"id":2}{"id":')
  await page.keyboard.press('Escape')
  await partition.getByRole('button', { name: 'Skip this record…' }).click()
  await dialog.getByRole('button', { name: 'Skip', exact: true }).click()
  await expect(page.getByText('No partition is stuck')).toBeVisible()
  await saveScreenshotVariants(page, 'stuck-skipped')
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(partition).toBeVisible()
  await expectAccessible(page)

  await page.getByRole('link', { name: 'invoices.dead-letters' }).click()
  await expect(page.getByRole('navigation', { name: 'Causes' })).toContainText(
    'Skipped for the group billing',
  )
  await page
    .getByRole('grid', { name: /^Dead letters/ })
    .getByRole('gridcell')
    .last()
    .click()
  await page.getByRole('button', { name: 'Edit and send back…' }).click()
  await dialog.getByRole('textbox', { name: 'Value' }).fill('{"id":3}')
  await dialog.getByRole('button', { name: 'Send back' }).click()
  await expect(page.getByText('Sent back 1 record.')).toBeVisible()
  await expect(page.getByRole('gridcell', { name: 'sent back' })).toBeVisible()
  await expectAccessible(page)

  await goToRoute(page, '#/c/local/topics/invoices?tab=statistics')
  await expect(page.getByRole('region', { name: 'Fields' }).getByRole('row', { name: /^id/ })).toContainText(
    /BIGINT.*25/,
  )
  await expectAccessible(page)
})

test('leaves out a dead letter whose key has a newer record', async ({ loupe: { page } }) => {
  const topic = 'prod.eu-west-1.billing.customer-account-balance-snapshots.v1'
  await waitForLocalCluster(page)
  const address = await readBrokerAddress(page)
  await withKafkaClient(address, async (client) => {
    await createTopic(client, { name: topic, values: [], configs: new Map([['cleanup.policy', 'compact']]) })
    await createTopic(client, { name: `${topic}.dlq`, values: [] })
    const producer = client.producer()
    for (const [offset, key] of ['a', 'b', 'a'].entries()) {
      const record = { key: Buffer.from(key), value: Buffer.from(`{"balance":${offset}}`) }
      const headers = Object.entries({ topic, partition: 0, offset }).map(([name, value]) => ({
        key: `original.${name}`,
        value: Buffer.from(String(value)),
      }))
      await producer.send({ topic, ...record })
      if (offset < 2) await producer.send({ topic: `${topic}.dlq`, ...record, headers })
    }
    await producer.close()
  })
  await goToRoute(page, `#/c/local/topics/${topic}.dlq/dead-letters`)
  await expect(page.getByRole('link', { name: 'outdated' })).toHaveAttribute('href', /offset.+2/)
  await saveScreenshotVariants(page, 'dead-letters-outdated')
  await page.getByRole('button', { name: 'Send back 1…' }).click()
  const dialog = page.getByRole('dialog')
  await expect(findNotice(dialog, 'risk').filter({ hasText: '1 letter' })).toContainText(topic)
  await saveScreenshotVariants(page, 'send-back-outdated')
  await expectAccessible(page)
  const choice = dialog.getByRole('checkbox', { name: 'Also send the 1 outdated record' })
  await choice.check()
  await expect(dialog).toContainText('Send back 2 records')
  await choice.uncheck()
  await expect(dialog).toContainText(`Loupe searched ${topic}`)
  await withKafkaClient(address, async (client) => {
    const producer = client.producer()
    await producer.send({ topic, key: Buffer.from('b'), value: Buffer.from('{"balance":9}') })
    await producer.close()
  })
  await dialog.getByRole('button', { name: 'Send back' }).click()
  await expect(dialog).toContainText('new plan')
  await dialog.getByRole('checkbox', { name: 'Also send the 2 outdated records' }).check()
  await saveScreenshotVariants(page, 'send-back-changed')
  await dialog.getByRole('button', { name: 'Send back' }).click()
  await expect(page.getByText('Sent back 2 records.')).toBeVisible()
})

test("edits a dead letter in Connect's envelope", async ({ loupe: { page } }) => {
  const topic = 'crm-db.public.customers'
  const fields = [
    { field: 'zip', type: 'string' },
    { field: 'born', type: 'int32', name: 'org.apache.kafka.connect.data.Date' },
  ]
  const envelope = (zip: string) =>
    JSON.stringify({
      schema: { type: 'struct', doc: 'x'.repeat(3_000), fields },
      payload: { zip, born: 5_173 },
    })
  await waitForLocalCluster(page)
  const address = await readBrokerAddress(page)
  await withKafkaClient(address, async (client) => {
    await createTopic(client, { name: topic, values: [] })
    await createTopic(client, { name: `${topic}.dlq`, values: [] })
    const producer = client.producer()
    const headers = [{ key: 'original.topic', value: Buffer.from(topic) }]
    await producer.send({
      topic: `${topic}.dlq`,
      key: null,
      value: Buffer.from(envelope('10115-typo')),
      headers,
    })
    await producer.close()
    await goToRoute(page, `#/c/local/topics/${topic}.dlq/dead-letters`)
    await page.getByRole('gridcell', { name: /10115-typo/ }).click()
    await page.getByRole('button', { name: 'Edit and send back…' }).click()
    const dialog = page.getByRole('dialog')
    const editor = dialog.getByRole('textbox', { name: 'Value' })
    await expect(editor).toHaveValue(/1984-03-01/)
    await editor.fill((await editor.inputValue()).replace('-typo', ''))
    await expect(dialog.getByText('Looking for newer records')).toBeHidden()
    await dialog.getByRole('button', { name: 'Send back' }).click()
    await expect(page.getByText('Sent back 1 record.')).toBeVisible()
    const sent = (await readPartitions(client, topic)).flat()
    expect(sent.map(({ value }) => String(value))).toEqual([envelope('10115')])
  })
})

test('holds an unchecked change event, and refuses an edit that does not fit', async ({
  loupe: { page },
}) => {
  const topic = 'stock'
  await waitForLocalCluster(page)
  const address = await readBrokerAddress(page)
  await withKafkaClient(address, async (client) => {
    await createTopic(client, { name: topic, values: [] })
    await createTopic(client, { name: `${topic}.dlq`, values: [] })
    const producer = client.producer()
    const headers = [{ key: 'original.topic', value: Buffer.from(topic) }]
    await producer.send({
      topic: `${topic}.dlq`,
      key: null,
      value: Buffer.from('{"n":"many","__op":"u"}'),
      headers,
    })
    await producer.close()
  })
  await goToRoute(page, `#/c/local/topics/${topic}.dlq/dead-letters`)
  await page.getByRole('gridcell', { name: /many/ }).click()
  await page.getByRole('button', { name: 'Edit and send back…' }).click()
  const dialog = page.getByRole('dialog')
  await expect(dialog).toContainText('Nothing to send back')
  await dialog.getByRole('checkbox', { name: 'Also send the 1 record that Loupe could not check' }).check()
  await dialog.getByRole('textbox', { name: 'Value' }).fill('{"n":"••••"}')
  await dialog.getByRole('button', { name: 'Send back' }).click()
  const choice = dialog.getByRole('button', { name: 'Write the masked text as data' })
  await expect(choice).toBeInViewport()
  await saveScreenshotVariants(page, 'send-back-refused')
  await choice.click()
  await expect(dialog.getByText('Looking for newer records')).toBeHidden()
  await dialog.getByRole('button', { name: 'Send back' }).click()
  await expect(page.getByText('Sent back 1 record.')).toBeVisible()
})
