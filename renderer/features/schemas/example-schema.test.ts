import { expect, it } from 'vitest'
import { SchemaType } from '#contract/kafka/schemas'
import { createExampleSchema } from './example-schema.ts'

it.each([
  ['order-items-value', 'OrderItems'],
  [':.eu:shop.orders-key', 'EuShopOrders'],
  ['2024-returns', 'Record2024Returns'],
  ['заказы', 'Record'],
])('converts the subject %s to the type name %s for every schema type', (subject, name) => {
  for (const type of SchemaType.options) expect(createExampleSchema(type, subject).text).toContain(name)
})

it.each(['AVRO', 'JSON'] as const)('returns valid JSON for %s', (type) => {
  expect(JSON.parse(createExampleSchema(type, 'orders').text)).toMatchObject({ type: expect.any(String) })
})
