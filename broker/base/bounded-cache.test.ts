import { expect, it } from 'vitest'
import { BoundedCache } from './bounded-cache.ts'

it('forgets the entry that was set longest ago', () => {
  const cache = new BoundedCache<string, number>(2).set('a', 1).set('b', 2).set('a', 3).set('c', 4)
  expect(Object.fromEntries(cache)).toEqual({ a: 3, c: 4 })
})

it('keeps a result, but no failure', async () => {
  const cache = new BoundedCache<string, Promise<number>>(2)
  await expect(cache.getOrCreate('a', () => Promise.reject(new RangeError('down')))).rejects.toThrow('down')
  expect(await cache.getOrCreate('a', async () => 1)).toBe(1)
  expect(await cache.getOrCreate('a', async () => 2)).toBe(1)
})
