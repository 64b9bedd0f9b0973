import avro from 'avsc'
import { expect, it } from 'vitest'
import { resolveReferences } from './resolve-references.ts'

const recordSchemaText = (name: string, fields: object) =>
  JSON.stringify({
    type: 'record',
    name,
    fields: Object.entries(fields).map(([field, type]) => ({ name: field, type })),
  })

it('defines each referenced type once, in its own namespace', () => {
  const money = recordSchemaText('bank.Money', {
    currency: { type: 'enum', name: 'Currency', symbols: ['EUR'] },
  })
  const order = recordSchemaText('shop.Order', {
    currency: 'bank.Currency',
    prices: { type: 'array', items: 'bank.Money' },
    total: 'bank.Money',
  })
  const registry = {}
  const type = avro.Type.forSchema(
    JSON.parse(resolveReferences(order, [{ name: 'bank.Money', text: money }])),
    { registry },
  )
  expect(Object.keys(registry)).toEqual(['shop.Order', 'bank.Currency', 'bank.Money'])
  expect(type.isValid({ currency: 'EUR', prices: [], total: { currency: 'EUR' } })).toBe(true)
})
