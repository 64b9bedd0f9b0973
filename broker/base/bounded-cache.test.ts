import { expect, it } from 'vitest'
import { BoundedCache } from './bounded-cache.ts'

it('forgets the entry that was set longest ago', () => {
  const cache = new BoundedCache<string, number>(2).set('a', 1).set('b', 2).set('a', 3).set('c', 4)
  expect(Object.fromEntries(cache)).toEqual({ a: 3, c: 4 })
})

it('evicts like a list, also between replacements, deletions and a clear', () => {
  const cache = new BoundedCache<number, null>(20)
  let keys: number[] = []
  for (let step = 1, state = 1; step <= 5_000; step += 1) {
    state = (state * 48_271) % 2_147_483_647
    const key = state % 200
    keys = step % 1_000 === 0 ? [] : keys.filter((each) => each !== key)
    if (step % 1_000 === 0) cache.clear()
    if (step % 13 === 0) cache.delete(key)
    else {
      cache.set(key, null)
      keys = [...keys, key].slice(-20)
    }
    expect([...cache.keys()]).toEqual(keys)
  }
})

it('keeps a result, but no failure', async () => {
  const cache = new BoundedCache<string, Promise<number>>(2)
  await expect(cache.getOrCreate('a', () => Promise.reject(new RangeError('down')))).rejects.toThrow('down')
  expect(await cache.getOrCreate('a', async () => 1)).toBe(1)
  expect(await cache.getOrCreate('a', async () => 2)).toBe(1)
})

it('keeps its size with the methods that insert a missing entry', () => {
  const cache = new BoundedCache<string, number>(1)
  cache.getOrInsert('a', 1)
  cache.getOrInsert('b', 2)
  expect([...cache]).toEqual([['b', 2]])
  cache.getOrInsertComputed('c', () => 3)
  expect([...cache]).toEqual([['c', 3]])
})
