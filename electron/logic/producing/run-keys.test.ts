import { describe, expect, it } from 'vitest'
import type { RunKeys } from '#contract/kafka/producing'
import { generateRunKey } from './run-keys.ts'

function countKeys(distribution: RunKeys['distribution'], keyCount: number): Map<string | null, number> {
  const counts = new Map<string | null, number>()
  for (let index = 0; index < 20_000; index += 1) {
    const key = generateRunKey({ distribution, count: keyCount, prefix: 'c-' }, { seed: 7, index })
    counts.set(key, (counts.get(key) ?? 0) + 1)
  }
  return counts
}

describe('generateRunKey', () => {
  it('returns uniformly distributed keys for `even`, round-robin keys for `inTurn`, and null for `none`', () => {
    const evenCounts = countKeys('even', 20)
    expect(evenCounts.size).toBe(20)
    expect(Math.min(...evenCounts.values())).toBeGreaterThan(800)
    expect(new Set(countKeys('inTurn', 20).values())).toEqual(new Set([1_000]))
    expect([...countKeys('none', 20).keys()]).toEqual([null])
  })

  it('returns a few keys much more often than the others for `zipf`', () => {
    const counts = countKeys('zipf', 400)
    const frequencyOf = (key: string) => (counts.get(key) ?? 0) / 20_000
    expect(frequencyOf('c-001')).toBeGreaterThan(0.1)
    expect(frequencyOf('c-001')).toBeGreaterThan(5 * frequencyOf('c-010'))
    expect(counts.size).toBeGreaterThan(300)
    expect(counts.has('c-401')).toBe(false)
  })
})
