/** Tests the schema pages: a long subject list, references, and editing, inferring, deleting and restoring schemas. */

import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { readRegistryUrl, registerSchema, writeSubjects } from '../screens/schema-registry.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })

/** More than the list loads with one request. */
const SUBJECT_COUNT = 1_100

const avroRecord = (name: string, fields: readonly object[]) =>
  JSON.stringify({ type: 'record', name, fields })

let registryUrl = ''
let bootstrap = ''

test.beforeEach(async ({ loupe: { page } }) => {
  if (registryUrl !== '') return
  await waitForLocalCluster(page)
  bootstrap = await readBrokerAddress(page)
  registryUrl = await readRegistryUrl(page)
})

test('lists 1,100 subjects', async ({ loupe: { page } }) => {
  await registerSchema(registryUrl, 'shop.Money', {
    schema: avroRecord('Money', [{ name: 'cents', type: 'long' }]),
  })
  const subjects = Array.from({ length: SUBJECT_COUNT - 2 }, (_, index) => {
    const schema = avroRecord(`Event${index}`, [{ name: `field${index}`, type: 'int' }])
    return [`events-${index}-value`, { schema }] as const
  })
  const brokenSchema = {
    schema: avroRecord('Broken', [{ name: 'price', type: 'Price' }]),
    references: [{ name: 'Price', subject: 'missing-price', version: 1 }],
  }
  await writeSubjects(bootstrap, new Map([...subjects, ['broken-value', brokenSchema]]))
  await goTo(page, 'Schemas')
  await expect(page.getByText(/^1.100 subjects$/).first()).toBeVisible()
  await expect(page.getByRole('row', { name: /broken-value/ })).toBeVisible()
})

test('shows the error of an unparsable schema in its row, and filters subjects by field name and schema id', async ({
  loupe: { page },
}) => {
  await expect(page.getByRole('row', { name: /broken-value .*missing-price/ })).toBeVisible()
  const filter = page.getByRole('textbox', { name: 'Filter schemas' })
  await filter.fill('cents')
  await expect(page.getByRole('row', { name: /shop\.Money/ })).toBeVisible()
  await expect(page.getByRole('row', { name: /broken-value/ })).toHaveCount(0)
  await filter.fill('10007')
  await expect(page.getByRole('row', { name: /events-7-value/ })).toBeVisible()
  await expectAccessible(page)
  await filter.fill('')
})

test('resolves schema references in Avro, JSON Schema and Protobuf', async ({ loupe: { page } }) => {
  const schemas = [
    ['avro', 'AVRO', 'Tax', avroRecord('Tax', []), avroRecord('Bill', [{ name: 'tax', type: 'Tax' }])],
    ['json', 'JSON', 'tax.json', '{"type":"object"}', '{"properties":{"tax":{"$ref":"tax.json"}}}'],
    [
      'protobuf',
      'PROTOBUF',
      'tax.proto',
      'syntax = "proto3"; message Tax { int64 cents = 1; }',
      'syntax = "proto3"; import "tax.proto"; message Bill { Tax tax = 1; }',
    ],
  ] as const
  for (const [format, schemaType, name, referencedSchema, schema] of schemas) {
    const subject = `${format}-tax`
    await registerSchema(registryUrl, subject, { schemaType, schema: referencedSchema })
    const references = [{ name, subject, version: 1 }]
    await registerSchema(registryUrl, `${format}-bill`, { schemaType, schema, references })
    await goToRoute(page, `#/c/local/schemas/${format}-bill?tab=references`)
    const link = page.getByRole('region', { name: 'Uses' }).getByRole('link', { name: subject })
    await expect(link).toBeVisible()
    await link.click()
    await page.getByRole('tab', { name: 'References' }).click()
    const referencedByRegion = page.getByRole('region', { name: 'Referenced by' })
    await expect(referencedByRegion.getByRole('link', { name: `${format}-bill` })).toBeVisible()
  }
})

test('fixes an incompatible schema edit with a quick fix, keeps the edit after a reload, and registers it', async ({
  loupe: { page },
}) => {
  const id = await registerSchema(registryUrl, 'tickets-value', {
    schema: avroRecord('Ticket', [{ name: 'seat', type: 'int' }]),
  })
  // Confluent's wire format: the magic byte 0, the schema id, and the Avro data (the field `seat` is 21, which is 42 in
  // zigzag encoding).
  const value = Buffer.from([0, 0, 0, 0, 0, 42])
  value.writeUInt32BE(id, 1)
  await withKafkaClient(bootstrap, (client) =>
    createTopic(client, { name: 'tickets', values: [value, value] }),
  )
  await goToRoute(page, '#/c/local/schemas/tickets-value?tab=evolve')
  const draftEditor = page.getByRole('textbox', { name: 'Draft of the schema' })
  await draftEditor.focus()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('Delete') // delete first: typing a bracket would wrap the selected text instead of replacing it
  await page.keyboard.insertText('x')
  await expect(page.getByRole('heading', { name: 'Not a valid schema' })).toBeVisible()
  await expect(page.getByRole('button', { name: 'Register version 2' })).toBeDisabled()
  await page.keyboard.press('Backspace')
  await page.keyboard.insertText(`${avroRecord('Ticket', [{ name: 'price', type: 'int' }])}\n`)
  const effectRegion = page.getByRole('region', { name: 'Effect of the draft' })
  await expect(effectRegion.getByRole('heading', { name: 'Version 2 breaks Backward' })).toBeVisible()
  await expect(effectRegion.getByRole('row', { name: /Full transitive price has no default/ })).toBeVisible()
  await expect(effectRegion.getByRole('row', { name: /seat Lost, as in 21 2/ })).toBeVisible()
  await expectAccessible(page)
  await effectRegion.getByRole('button', { name: 'Add a default to price' }).click()
  await expect(effectRegion.getByRole('heading', { name: 'Version 2 can be registered' })).toBeVisible()
  await page.reload()
  await expect(effectRegion.getByRole('heading', { name: 'Version 2 can be registered' })).toBeVisible()
  await page.getByRole('button', { name: 'Register version 2' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Register' }).click()
  await expect(page.getByText('Version 2 is the latest')).toBeVisible()
  const fields = page.getByRole('grid', { name: 'Fields of version 2' })
  await expect(fields.getByRole('row', { name: /price int added/ })).toBeVisible()
  await expect(fields.getByRole('row', { name: /seat int removed/ })).toBeVisible()
  await expectAccessible(page)
})

test('infers a schema from the records of a topic', async ({ loupe: { page } }) => {
  const order = Buffer.from('{"orderId":7,"city":"Oslo"}')
  await withKafkaClient(bootstrap, (client) => createTopic(client, { name: 'parcels', values: [order] }))
  await goToRoute(page, '#/c/local/schemas?dialog=create')
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('combobox', { name: 'Topic' }).fill('parcels')
  await page.getByRole('option', { name: 'parcels' }).click()
  await expectAccessible(page)
  await dialog.getByRole('button', { name: 'Write schema' }).click()
  await expect(page.getByRole('heading', { name: 'Valid schema' })).toBeVisible()
  await expect(page.getByText('"orderId"')).toBeVisible()
  await page.getByRole('button', { name: 'Register version 1' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Register' }).click()
  await expect(page.getByText('Version 1 is the latest')).toBeVisible()
})

test('shows in the delete dialog which topic still uses the subject, then deletes and restores the subject', async ({
  loupe: { page },
}) => {
  await goToRoute(page, '#/c/local/schemas/parcels-value')
  await page.getByRole('button', { name: 'Schema actions' }).click()
  await page.getByRole('menuitem', { name: 'Delete subject…' }).click()
  const dialog = page.getByRole('dialog')
  await expect(dialog.getByRole('list', { name: 'Still used by' })).toContainText('parcels')
  await dialog.getByRole('button', { name: 'Delete', exact: true }).click()
  await expect(page.getByText('Version 1 is the latest')).toBeHidden()
  await page.getByRole('button', { name: 'Schema actions' }).click()
  await page.getByRole('menuitem', { name: 'Restore…' }).click()
  await dialog.getByRole('button', { name: 'Restore' }).click()
  await expect(page.getByText('Version 2 is the latest')).toBeVisible()
})
