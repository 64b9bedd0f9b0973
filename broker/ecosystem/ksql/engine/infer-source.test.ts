import { expect, it } from 'vitest'
import { formatType } from '../types/sql-type.ts'
import { inferPart } from './infer-source.ts'

const infer = (...values: unknown[]) =>
  inferPart(
    values.map((value) => Buffer.from(JSON.stringify(value))),
    'value',
  )

it('leaves out the schema of an envelope, and explains its decimals', () => {
  const schema = {
    type: 'struct',
    fields: [{ field: 'price', type: 'bytes', name: 'org.apache.kafka.connect.data.Decimal' }],
  }
  expect(infer({ schema, payload: { price: 'Mr4=' } })).toMatchObject({
    columns: [{ name: 'PAYLOAD' }],
    hints: [expect.stringContaining('decimal.handling.mode')],
  })
})

it('keeps a field that is only called schema', () => {
  expect(infer({ schema: 'public', payload: 1 })?.columns).toHaveLength(2)
})

it('takes the type of a field with only nulls from the other row of a change event', () => {
  const types = infer({ before: { weight: null }, after: { weight: 1.5 } })?.columns.map(({ type }) =>
    formatType(type),
  )
  expect(types).toEqual([expect.stringContaining('DOUBLE'), expect.stringContaining('DOUBLE')])
})
