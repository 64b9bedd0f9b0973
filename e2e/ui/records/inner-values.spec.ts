/** Tests the table, the inspector and Edit as new with content inside bytes and inside an `Any`. */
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
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { readRegistryUrl, registerSchema } from '../screens/schema-registry.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goToRoute, waitForLocalCluster } from '../screens/shell.ts'

const UUID = '7c9e6679-7425-40de-944b-e07fc1f90ae7'

test('shows and edits what bytes and an Any contain', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  const [bootstrap, url] = [await readBrokerAddress(page), await readRegistryUrl(page)]
  await registerSchema(url, 'shipments-value', { schemaType: 'PROTOBUF', schema: SHIPMENT_PROTO })
  const protoId = await registerSchema(url, 'events-value', {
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
    await createTopic(client, { name: 'events', values: events })
    await createTopic(client, { name: 'parcels', values: parcels })
  })

  await goToRoute(page, '#/c/local/topics/parcels')
  await expect(page.getByRole('grid', { name: 'Records of parcels' })).toContainText('Grüße aus Köln')
  await page.getByRole('row', { name: / e0 / }).click()
  await saveScreenshotVariants(page, 'inner-avro')

  await goToRoute(page, '#/c/local/topics/events')
  const grid = page.getByRole('grid', { name: 'Records of events' })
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
