import { expect, it } from 'vitest'
import { TracedValue } from './traced-value.ts'

it.each([
  ['A-1', { orders: ['A-0', 'A-1'] }, true],
  ['A-1', { orders: ['A-10'], 'A-1': 1 }, false],
  ['A-1', { after: JSON.stringify({ order: 'A-1' }) }, true],
  ['A-1', { note: 'about "A-1", later' }, false],
  ['0f8fad5b-d9cb-469f', { log: 'GET /orders/0f8fad5b-d9cb-469f?x=1' }, true],
  ['0f8fad5b-d9cb-469f', { log: 'failed:\n0f8fad5b-d9cb-469f' }, true],
  ['0f8fad5b-d9cb-469f', { id: '0f8fad5b-d9cb-469f0' }, false],
  ['order-104', { log: 'order-104 has failed' }, true],
  ['order-104', { log: 'order-1042 has failed' }, false],
  ['5', { orderIds: [4, 5] }, true],
  ['5', { orderIds: [15, 51], quantities: [5] }, false],
  ['5', { after: JSON.stringify({ orderId: 5 }) }, true],
  ['5', { after: JSON.stringify({ quantity: 5 }) }, false],
])('finds %s in %j: %s', (value, record, isFound) => {
  const pattern = new RegExp(new TracedValue(value).filters.at(-1)?.value ?? '', 'u')
  for (const indent of [0, 2]) expect(pattern.test(JSON.stringify(record, null, indent))).toBe(isFound)
})

it('names the key of a record only if its letter case differs from the traced value', () => {
  const key = { kind: 'text', text: 'order-104' }
  const record = {
    partition: 0,
    offset: 0,
    timestampMs: 0,
    key,
    value: { kind: 'null', text: '' },
    headers: [],
  }
  const keyFor = (value: string) => new TracedValue(value).describe(record as never).key
  expect([keyFor('order-104'), keyFor('ORDER-104')]).toEqual([null, 'order-104'])
})
