import { expect, it } from 'vitest'
import { SchemaType } from '#contract/schemas'
import { exampleSchema } from './example-schema.ts'

it.each([
  ['order-items-value', 'OrderItems'],
  [':.eu:shop.orders-key', 'EuShopOrders'],
  ['2024-returns', 'Record2024Returns'],
  ['заказы', 'Record'],
])('derives the record name from the subject in all formats: %s gives %s', (subject, name) => {
  for (const type of SchemaType.options) expect(exampleSchema(type, subject).text).toContain(name)
})

it.each(['AVRO', 'JSON'] as const)('returns valid JSON for %s', (type) => {
  expect(JSON.parse(exampleSchema(type, 'orders').text)).toMatchObject({ type: expect.any(String) })
})
