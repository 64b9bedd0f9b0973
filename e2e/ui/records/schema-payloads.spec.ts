/**
 * Tests two features: producing with a form that is generated from a schema, and using Protobuf records without a
 * schema registry.
 */
import type { Page } from '@playwright/test'
import samples from '../../../electron/testing/plain-samples/samples.json' with { type: 'json' }
import { expect, test } from '../fixtures.ts'
import { releaseTest } from '../release-test.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { readRegistryUrl, registerSchema } from '../screens/schema-registry.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goToRoute, waitForLocalCluster } from '../screens/shell.ts'

let bootstrap = ''

test.beforeEach(async ({ loupe: { page } }) => {
  if (bootstrap !== '') return
  await waitForLocalCluster(page)
  bootstrap = await readBrokerAddress(page)
})

async function selectOption(page: Page, fieldLabel: string, optionLabel: string): Promise<void> {
  await page.getByRole('combobox', { name: fieldLabel, exact: true }).click()
  await page.getByRole('option', { name: optionLabel, exact: true }).click()
}

test('produces an Avro record with logical types and unions from the generated form', async ({
  loupe: { page },
}) => {
  await withKafkaClient(bootstrap, (client) => createTopic(client, { name: 'refunds', values: [] }))
  const fields = Object.entries({
    id: { type: 'string', logicalType: 'uuid' },
    amount: { type: 'bytes', logicalType: 'decimal', precision: 20, scale: 2 },
    order: ['null', 'int', 'long'],
    at: { type: 'long', logicalType: 'timestamp-micros' },
    tags: { type: 'map', values: 'boolean' },
  }).map(([name, type]) => ({ name, type }))
  await registerSchema(await readRegistryUrl(page), 'refunds-value', {
    schema: JSON.stringify({ type: 'record', name: 'Refund', fields }),
  })
  await goToRoute(page, '#/c/local/topics/refunds?tab=messages&produce=true')
  const panel = page.getByRole('region', { name: 'Produce to refunds' })
  await panel.getByRole('button', { name: 'Form' }).click()
  await panel.getByRole('button', { name: 'Random' }).click()
  await panel.getByRole('button', { name: 'Now', exact: true }).click()
  await selectOption(page, 'Type of value.order', 'long')
  await panel.getByRole('textbox', { name: 'value.order.long' }).fill('9007199254740993')
  await panel.getByRole('button', { name: 'Add entry to value.tags' }).click()
  await panel.getByRole('textbox', { name: 'Key 1 of value.tags' }).pressSequentially('gift')
  const amountField = panel.getByRole('textbox', { name: 'value.amount' })
  await amountField.clear()
  await amountField.pressSequentially('-1.255')
  await expect(panel.getByRole('alert')).toBeVisible()
  await expectAccessible(page)
  await saveScreenshotVariants(page, 'value-form')
  await amountField.press('Backspace')
  await amountField.press('ControlOrMeta+Enter')
  const grid = page.getByRole('grid', { name: 'Records of refunds' })
  for (const text of ['-1.25', '9007199254740993']) await expect(grid).toContainText(text)
  await expect(grid).not.toContainText(/00000000-0000|2026-01-01 00:00:00/)
  await panel.getByRole('button', { name: 'Form' }).click()
  const name = panel.locator('.view-lines').getByText('"amount"')
  await expect(async () => {
    await name.hover({ position: { x: 2, y: 2 } })
    await name.hover()
    await expect(page.locator('.monaco-hover').getByText('decimal(20, 2)')).toBeVisible({ timeout: 2_000 })
  }).toPass() // retry until the editor has loaded its JSON worker
  await name.click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('Delete')
  await page.keyboard.type('{"amo')
  await page.keyboard.press('Control+Space')
  await expect(page.locator('.suggest-widget .focused')).toContainText('amount')
})

test('produces with the schema of the newest record, if the topic has no subject', async ({
  loupe: { page },
}) => {
  const schema = '{"type":"record","name":"Created","fields":[{"name":"id","type":"string"}]}'
  const id = await registerSchema(await readRegistryUrl(page), 'events-Created', { schema })
  const values = [Buffer.from([0, 0, 0, 0, id, 2, 'a'.charCodeAt(0)])]
  await withKafkaClient(bootstrap, (client) => createTopic(client, { name: 'events', values }))
  await goToRoute(page, '#/c/local/topics/events?tab=messages&produce=true')
  await expect(page.getByRole('region', { name: 'Produce to events' })).toContainText('events-Created v1')
})

test('decodes and produces Protobuf with user-supplied .proto files', async ({ loupe: { page } }) => {
  const values = [Buffer.from([0x0a, 6, 0x0a, 4, ...Buffer.from('Oslo')]), Buffer.from([0x0a, 0xff])]
  await withKafkaClient(bootstrap, (client) => createTopic(client, { name: 'trips', values }))
  await goToRoute(page, '#/c/local/topics/trips?tab=messages')
  await page.getByRole('button', { name: 'Options' }).click()
  await selectOption(page, 'Decode values as', 'Protobuf (.proto, descriptor set)')
  const dialog = page.getByRole('dialog', { name: 'Decode values as Protobuf' })
  const addFile = (name: string, text: string) =>
    dialog
      .getByLabel('Protobuf files')
      .setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(`syntax = "proto3"; ${text}`) })
  await addFile('trip.proto', 'import "geo/place.proto"; message Trip { Place to = 1; }')
  await expect(dialog).toContainText('Add the imported file geo/place.proto.')
  await saveScreenshotVariants(page, 'proto-files')
  await addFile('place.proto', 'message Place { string city = 1; }')
  await addFile('place.proto', 'package other; message Seat {}')
  await addFile('place.proto', 'package other; message Place {}')
  await expect(dialog.locator('.schema-file-list .mono')).toHaveText([
    'trip.proto',
    'place.proto',
    'place.proto (other)',
  ])
  await expect(dialog.getByRole('combobox', { name: 'Message' })).toHaveValue('Trip')
  await expectAccessible(page)
  await dialog.getByRole('button', { name: 'Decode' }).click()
  const grid = page.getByRole('grid', { name: 'Records of trips' })
  await expect(grid).toContainText('0a ff')
  await grid.getByRole('row', { name: /Oslo/ }).click()
  await page.getByRole('button', { name: 'Edit as new' }).click()
  await page.getByRole('button', { name: 'Form', pressed: false }).click()
  await page.getByRole('textbox', { name: 'value.to.city' }).fill('Lima')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(grid).toContainText(/Lima/)
  await page.reload()
  await expect(grid).toContainText(/Lima/)
})

releaseTest('decodes Protobuf with a descriptor set', async ({ loupe: { page } }) => {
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

releaseTest(
  'registers a schema with a reference, and uses it for Avro without a schema id',
  async ({ loupe: { page } }) => {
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
    await expect(page.getByRole('dialog')).toContainText('The type Card is not defined.')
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
  },
)

releaseTest('produces a container with the schema of the newest record', async ({ loupe: { page } }) => {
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

releaseTest(
  'produces one and many records in the selected and the detected format',
  async ({ loupe: { page } }) => {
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
    await expect(panel.getByRole('alert')).toContainText('A Long is a whole number')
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
  },
)

releaseTest('previews a decoder, and then decodes and produces with it', async ({ loupe: { page } }) => {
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
  await expect(preview).toContainText('decode of meter.js failed in line 2: Unknown version 7.')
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
