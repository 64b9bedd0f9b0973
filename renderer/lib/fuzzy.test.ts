import { describe, expect, it } from 'vitest'
import { fuzzyMatch, fuzzyRank } from './fuzzy.ts'

const rank = (query: string, names: readonly string[]) =>
  fuzzyRank(names, { query, limit: 10, textOf: (name) => name }).map(({ item }) => item)

describe('fuzzyMatch', () => {
  it('returns the positions of the matched characters', () => {
    expect(fuzzyMatch('ov2', 'orders.v2')?.positions).toEqual([0, 7, 8])
  })

  it('returns null if the text does not contain the query characters in the same order', () => {
    expect(fuzzyMatch('xyz', 'orders')).toBeNull()
    expect(fuzzyMatch('sredro', 'orders')).toBeNull()
  })

  it('ignores case and spaces in the query', () => {
    expect(fuzzyMatch('Or Ders', 'orders')?.positions).toEqual([0, 1, 2, 3, 4, 5])
  })

  it('matches any text if the query is empty', () => {
    expect(fuzzyMatch('', 'orders')).toEqual({ score: 0, positions: [] })
  })
})

describe('fuzzyRank', () => {
  it('sorts exact matches first, then prefixes, then matches at the start of a word, then other matches', () => {
    expect(rank('order', ['reorder', 'shop.order', 'orders', 'order'])).toEqual([
      'order',
      'orders',
      'shop.order',
      'reorder',
    ])
  })

  it('prefers a match at the start of a word', () => {
    expect(fuzzyMatch('pay', 'repay.payments')?.positions).toEqual([6, 7, 8])
  })

  it('ranks consecutive matching characters above matches that are spread over several words', () => {
    expect(rank('shop ord', ['cdc.shop.public.orders', 'shop.orders'])[0]).toBe('shop.orders')
  })

  it('returns only the ten best matches from 10,000 names', () => {
    const names = Array.from({ length: 10_000 }, (_, index) => `team-${index % 97}.domain.events.${index}.v1`)
    expect(rank('t42ev1', names).length).toBe(10)
  })
})
