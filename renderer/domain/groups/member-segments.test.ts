import { describe, expect, it } from 'vitest'
import type { MemberSpan } from '#contract/kafka/history'
import { clientsText, memberSegments, membershipChangeTimes } from './member-segments.ts'

const span = (fromMs: number, toMs: number, ...clientIds: string[]): MemberSpan => ({
  fromMs,
  toMs,
  members: clientIds.map((clientId, index) => ({ clientId, host: `10.0.0.${index}` })),
})

const SPANS = [
  span(0, 10, 'app-1.0'),
  span(10, 20, 'app-1.0', 'app-1.0'),
  span(20, 30),
  span(30, 40, 'app-1.1'),
  span(50, 60, 'app-1.1'),
]

describe('memberSegments', () => {
  it('joins spans with the same client ids, and leaves gaps where the group was empty or not sampled', () => {
    expect(memberSegments(SPANS)).toEqual([
      { fromMs: 0, toMs: 20, label: 'app-1.0' },
      { fromMs: 30, toMs: 40, label: 'app-1.1' },
      { fromMs: 50, toMs: 60, label: 'app-1.1' },
    ])
  })
})

describe('membershipChangeTimes', () => {
  it('returns the times at which the clients changed, and not those at which the samples pause', () => {
    expect(membershipChangeTimes(SPANS, memberSegments(SPANS))).toEqual([20, 30])
  })
})

describe('clientsText', () => {
  it('lists up to three distinct client ids, and shows a count for the rest', () => {
    expect(clientsText(['b', 'a', 'b'])).toBe('a, b')
    expect(clientsText(['a', 'b', 'c', 'd', 'e'])).toBe('a, b, c +2')
  })

  it('collapses client ids that differ only in their numeric suffix', () => {
    expect(clientsText(['app-1', 'app-12', 'web-1'])).toBe('app-*, web-1')
    expect(clientsText(['app-1.7', 'app-1.8'])).toBe('app-1.7, app-1.8')
  })
})
