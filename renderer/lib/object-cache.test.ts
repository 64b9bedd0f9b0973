import { describe, expect, it } from 'vitest'
import { createObjectCache } from './object-cache.ts'

describe('createObjectCache', () => {
  it('returns the cached object while its properties are unchanged', () => {
    const memoize = createObjectCache<{ readonly name: string; readonly size: number }>()
    const key = {}
    const cachedObject = memoize(key, { name: 'orders', size: 1 })
    expect(memoize(key, { name: 'orders', size: 1 })).toBe(cachedObject)
    expect(memoize(key, { name: 'orders', size: 2 })).toEqual({ name: 'orders', size: 2 })
    expect(memoize({}, { name: 'orders', size: 2 })).not.toBe(memoize(key, { name: 'orders', size: 2 }))
  })
})
