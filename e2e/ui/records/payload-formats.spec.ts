/** Decodes and produces the formats that need no schema id: descriptor sets, plain Avro, containers, MessagePack and a user's decoder. */

import samples from '../../../electron/testing/plain-samples/samples.json' with { type: 'json' }
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { readRegistryUrl, registerSchema } from '../screens/schema-registry.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goToRoute, selectOption, waitForLocalCluster } from '../screens/shell.ts'

let bootstrap = ''

test.beforeEach(async ({ loupe: { page } }) => {
  if (bootstrap !== '') return
  await waitForLocalCluster(page)
  bootstrap = await readBrokerAddress(page)
})

test('decodes Protobuf with a descriptor set', async ({ loupe: { page } }) => {
  const values = [Buffer.from(samples.trip.hex, 'hex')]
  await withKafkaClient(bootstrap, (client) => createTopic(client, { name: 'journeys', values }))
  await goToRoute(page, '#/c/local/topics/journeys?tab=messages')
  await page.getByRole('button', { name: 'Options' }).click()
  await selectOption(page, 'Decode values as', 'Protobuf (.proto, descriptor set)')
  const buffer = Buffer.from(samples.descriptorSet, 'base64')
  await page.getByLabel('Protobuf files').setInputFiles({ name: 'trip.desc', mimeType: '', buffer })
  await expect(page.getByRole('combobox', { name: 'Message' })).toHaveValue('travel.Trip')
  await page.getByRole('button', { name: 'Decode', exact: true }).click()
  await expect(page.getByRole('grid', { name: 'Records of journeys' })).toContainText('18446744073709551615')
})

test('registers a schema with a reference, and uses it for Avro without a schema id', async ({
  loupe: { page },
}) => {
  const url = await readRegistryUrl(page)
  await registerSchema(url, 'card', { schema: samples.schemas.card })
  await registerSchema(url, 'order', { schema: '"int"' })
  await fetch(`${url}/config/order`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: '{"compatibility":"NONE"}',
  })
  await goToRoute(page, '#/c/local/schemas/order?tab=evolve')
  await page.getByRole('textbox', { name: 'Draft of the schema' }).focus()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('Delete')
  await page.keyboard.insertText(`${samples.schemas.order}\n`)
  await expect(page.locator('.verdict')).toContainText('Card is not defined')
  await page.getByRole('button', { name: 'Add references…' }).click()
  await selectOption(page, 'Add a subject', 'card')
  await expect(page.getByRole('textbox', { name: 'Name for card' })).toHaveValue('shop.Card')
  await expect(page.getByRole('textbox', { name: 'Name for card' })).toBeFocused()
  await saveScreenshotVariants(page, 'schema-references')
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Apply' }).click()
  await expect(page.locator('.verdict')).not.toContainText('not defined')
  await page.getByRole('button', { name: /^Register/ }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Register', exact: true }).click()
  await expect(page).not.toHaveURL(/evolve/)

  const values = [`${samples.orders[1]}00`, samples.orders[0] ?? ''].map((digits) =>
    Buffer.from(digits, 'hex'),
  )
  await withKafkaClient(bootstrap, (client) => createTopic(client, { name: 'bare', values }))
  await goToRoute(page, '#/c/local/topics/bare?tab=messages')
  await page.getByRole('button', { name: 'Options' }).click()
  await selectOption(page, 'Decode values as', 'Avro (.avsc, subject)')
  const buffer = Buffer.from(samples.schemas.order)
  await page.getByLabel('Avro files').setInputFiles({ name: 'order.avsc', mimeType: '', buffer })
  await expect(page.getByRole('dialog')).toContainText('type Card')
  await saveScreenshotVariants(page, 'avro-problem')
  await selectOption(page, 'Or copy a subject', 'order')
  await expect(page.getByRole('combobox', { name: 'Type' })).toHaveValue('shop.Order')
  await saveScreenshotVariants(page, 'avro-subject')
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Decode', exact: true }).click()
  const rows = page
    .getByRole('grid', { name: 'Records of bare' })
    .getByRole('row', { name: /9223372036854775807/ })
  await rows.click()
  await page.getByRole('button', { name: 'Edit as new' }).click()
  const panel = page.getByRole('region', { name: 'Produce to bare' })
  await expect(panel.locator('.view-line').filter({ hasText: 'price' })).toHaveText(
    /^\s+"price":\s123456789012345678.90,$/,
  )
  await panel.getByRole('button', { name: /^Send/ }).first().click()
  await expect(rows).toHaveCount(2)

  await panel.getByRole('button', { name: /^Sent/ }).click()
  await panel.getByRole('button', { name: 'Keep with a name' }).click()
  await page.keyboard.type('Large order')
  await saveScreenshotVariants(page, 'name-record')
  await page.keyboard.press('Enter')
  await expect(panel.getByRole('region', { name: 'Named records' })).toContainText('Large order')
  await panel.getByRole('button', { name: 'Clear' }).click()
  await page.reload()
  await panel.getByRole('button', { name: /^Sent/ }).click()
  await panel.getByRole('button', { name: 'Send again: Large order' }).click()
  await expect(rows).toHaveCount(3)
  await saveScreenshotVariants(page, 'named-records')
  await expectAccessible(page)
  await panel.getByRole('button', { name: 'Remove Large order' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Remove' }).click()
  await expect(panel.getByRole('region', { name: 'Named records' })).toBeHidden()
})

test('produces a container with the schema of the newest record', async ({ loupe: { page } }) => {
  const values = [Buffer.from(samples.containers.one, 'base64')]
  await withKafkaClient(bootstrap, (client) => createTopic(client, { name: 'boxes', values }))
  await goToRoute(page, '#/c/local/topics/boxes?tab=messages&produce=true')
  const panel = page.getByRole('region', { name: 'Produce to boxes' })
  await panel.getByRole('button', { name: 'Avro container' }).click()
  await page.getByRole('button', { name: 'Insert a sample value' }).click()
  await panel.getByRole('button', { name: /^Send/ }).first().click()
  await expect(panel.getByRole('button', { name: '0 @ 1' })).toBeVisible()
  await goToRoute(page, '#/c/local/topics/boxes?tab=messages')
  await page.reload()
  await page.getByRole('grid', { name: 'Records of boxes' }).getByRole('row', { name: /0 @ 1/ }).click()
  await expect(page.getByText('Avro object container', { exact: true })).toBeVisible()
})

test('produces one and many records in the selected and the detected format', async ({ loupe: { page } }) => {
  const values = [Buffer.from('82a371747903a3736b75a24142', 'hex')]
  await withKafkaClient(bootstrap, (client) => createTopic(client, { name: 'stock', values }))
  await goToRoute(page, '#/c/local/topics/stock?tab=messages&produce=true')
  await page.getByRole('button', { name: 'Options' }).click()
  await selectOption(page, 'Decode keys as', 'Long (64 bits)')
  await saveScreenshotVariants(page, 'format-options')
  await page.keyboard.press('Escape')
  const panel = page.getByRole('region', { name: 'Produce to stock' })
  const grid = page.getByRole('grid', { name: 'Records of stock' })
  await expect(panel.getByRole('button', { name: 'MessagePack' })).toBeVisible()
  await panel.locator('.view-lines').click()
  await page.keyboard.type('{"n":7')
  await panel.getByLabel('Key', { exact: true }).fill('x')
  await panel.getByRole('button', { name: /^Send/ }).first().click()
  await expect(panel.getByRole('alert')).toContainText('Long')
  await saveScreenshotVariants(page, 'format-problem')
  await panel.getByLabel('Key', { exact: true }).fill('42')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(grid.getByRole('row', { name: / 42 .* 7( |$)/ })).toBeVisible()
  await panel.getByText('Many', { exact: true }).click()
  await panel.getByLabel('Total').fill('3')
  await panel.getByLabel('Total').press('Enter')
  await expectAccessible(page)
  await saveScreenshotVariants(page, 'format-many')
  await panel.getByRole('button', { name: /^Start/ }).click()
  await expect(panel).toContainText('3 of 3 stored')
  await expect(grid).not.toContainText(/binary|not decoded/i)
  await grid
    .getByRole('row', { name: / 7( |$)/ })
    .first()
    .click()
  await expect(
    page.getByRole('complementary', { name: 'Inspector' }).getByText('MessagePack', { exact: true }),
  ).toBeVisible()
})

test('previews a decoder, and then decodes and produces with it', async ({ loupe: { page } }) => {
  await withKafkaClient(bootstrap, (client) =>
    createTopic(client, { name: 'meters', values: [Buffer.of(2, 21), Buffer.of(7, 0)] }),
  )
  await goToRoute(page, '#/c/local/topics/meters?tab=messages')
  await page.getByRole('button', { name: 'Options' }).click()
  await selectOption(page, 'Decode values as', 'Your decoder (JavaScript)')
  const dialog = page.getByRole('dialog', { name: 'Decode values with JavaScript' })
  const preview = dialog.getByRole('region', { name: 'Preview' })
  await expect(preview).toContainText('{"version":2,"body":[21]}')
  const source = `export function decode([version, watts]) {
  if (version !== 2) throw new RangeError('Unknown version ' + version)
  return { watts }
}
export const encode = ({ watts }) => Uint8Array.of(2, watts)`
  await dialog
    .getByLabel('Decoder file')
    .setInputFiles({ name: 'meter.js', mimeType: 'text/plain', buffer: Buffer.from(source) })
  await expect(preview).toContainText(/meter\.js.*line 2.*Unknown version 7/)
  await saveScreenshotVariants(page, 'decoder')
  await expectAccessible(page)
  await dialog.getByRole('button', { name: 'Decode', exact: true }).click()
  const grid = page.getByRole('grid', { name: 'Records of meters' })
  await expect(grid).toContainText('07 00')
  await grid.getByRole('row', { name: / 21( |$)/ }).click()
  await page.getByRole('button', { name: 'Edit as new' }).click()
  const panel = page.getByRole('region', { name: 'Produce to meters' })
  await expect(panel).toContainText('meter.js')
  await panel.getByRole('button', { name: /^Send/ }).first().click()
  await expect(grid.getByRole('row', { name: / 21( |$)/ })).toHaveCount(2)
  await saveScreenshotVariants(page, 'decoder-produce')
})
