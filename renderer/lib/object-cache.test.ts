import { describe, expect, it } from 'vitest'
import { createObjectCache } from './object-cache.ts'

describe('createObjectCache', () => {
  it('returns the cached object while its properties are unchanged', () => {
    const keep = createObjectCache<{ readonly name: string; readonly size: number }>()
    const key = {}
    const first = keep(key, { name: 'orders', size: 1 })
    expect(keep(key, { name: 'orders', size: 1 })).toBe(first)
    expect(keep(key, { name: 'orders', size: 2 })).toEqual({ name: 'orders', size: 2 })
    expect(keep({}, { name: 'orders', size: 2 })).not.toBe(keep(key, { name: 'orders', size: 2 }))
  })
})
