import { describe, expect, it } from 'vitest'
import { findFieldValue } from './find-field-value.ts'

describe('findFieldValue', () => {
  it.each([
    ['id', 7],
    ['home.zip', '10115'],
    ['items.sku', 'A1'],
    ['payment.card', '4242'],
    ['prices.amount', 5],
    ['zip', undefined],
    ['home.city', undefined],
    ['note', null],
    ['missing.zip', undefined],
  ])('returns the value at the path %s', (path, expected) => {
    const value = {
      id: 7,
      note: null,
      home: { zip: '10115' },
      items: [{ name: 'a' }, { sku: 'A1' }],
      payment: { 'shop.Card': { card: '4242' } }, // a union value wrapped in its type name
      prices: { eur: { amount: 5 }, usd: { amount: 6 } }, // a map
    }
    expect(findFieldValue(value, path)).toEqual(expected)
  })
})
