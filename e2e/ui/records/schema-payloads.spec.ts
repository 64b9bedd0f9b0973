/** Produces with the form of a schema, uses Protobuf without a registry, and edits what bytes and an `Any` contain. */
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import {
  anyField,
  avroEvent,
  ENVELOPE_AVRO,
  ENVELOPE_PROTO,
  protoEvent,
  protoField,
  SHIPMENT_PROTO,
  uuidBytes,
} from '../../../electron/testing/inner-samples.ts'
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
  // The editor starts this worker when it has loaded its support for JSON.
  await expect.poll(() => page.workers().some((worker) => worker.url().includes('json.worker'))).toBe(true)
  await name.hover()
  await expect(page.locator('.monaco-hover').getByText('decimal(20, 2)')).toBeVisible()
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
  await expect(dialog).toContainText('geo/place.proto')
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

const UUID = '7c9e6679-7425-40de-944b-e07fc1f90ae7'

test('shows and edits what bytes and an Any contain', async ({ loupe: { page } }) => {
  const url = await readRegistryUrl(page)
  await registerSchema(url, 'shipments-value', { schemaType: 'PROTOBUF', schema: SHIPMENT_PROTO })
  const protoId = await registerSchema(url, 'envelopes-value', {
    schemaType: 'PROTOBUF',
    schema: ENVELOPE_PROTO,
  })
  const avroId = await registerSchema(url, 'parcels-value', { schema: ENVELOPE_AVRO })
  const shipment = (index: number) =>
    anyField('acme.Shipment', protoField(1, `ORD-5${7 + index}`), protoField(2, uuidBytes(UUID)))
  const events = ['{"city":"Zürich"}', 'order-1', 'PAID'].map((data, index) =>
    withSchemaFrame(
      protoId,
      protoEvent(`e${index}`, protoField(2, data), shipment(index), protoField(4, 'OPEN')),
    ),
  )
  const parcels = ['{"city":"Zürich"}', 'Grüße aus Köln', uuidBytes(UUID)].map((data, index) =>
    withSchemaFrame(avroId, avroEvent(`e${index}`, data, uuidBytes(UUID))),
  )
  await withKafkaClient(bootstrap, async (client) => {
    await createTopic(client, { name: 'envelopes', values: events })
    await createTopic(client, { name: 'parcels', values: parcels })
  })

  await goToRoute(page, '#/c/local/topics/parcels')
  await expect(page.getByRole('grid', { name: 'Records of parcels' })).toContainText('Grüße aus Köln')
  await page.getByRole('row', { name: / e0 / }).click()
  await saveScreenshotVariants(page, 'inner-avro')

  await goToRoute(page, '#/c/local/topics/envelopes')
  const grid = page.getByRole('grid', { name: 'Records of envelopes' })
  await expect(grid).toContainText('ORD-58')
  await grid.getByRole('row', { name: / e1 / }).click()
  await saveScreenshotVariants(page, 'inner-protobuf')
  await page.getByRole('button', { name: 'Edit as new' }).click()
  await expect(page.locator('.view-line').filter({ hasText: 'ORD-58' })).toBeVisible()
  await saveScreenshotVariants(page, 'inner-edit')
  await page.getByRole('button', { name: 'Form', pressed: false }).click()
  await page.getByRole('textbox', { name: 'value.data' }).fill('SENT')
  await page.getByRole('textbox', { name: 'value.protoData.orderId' }).fill('ORD-60')
  await saveScreenshotVariants(page, 'inner-form')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(grid.getByRole('row', { name: /SENT/ })).toContainText('ORD-60')
})
