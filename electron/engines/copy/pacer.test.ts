import { expect, it } from 'vitest'
import { Pacer } from './pacer.ts'

it('spreads records evenly, and catches up only briefly after a delay', () => {
  const pacer = new Pacer({ type: 'rate', recordsPerSecond: 10 })
  expect([0, 0, 100, 150].map((nowMs) => pacer.take(0, nowMs))).toEqual([0, 100, 0, 50])
  expect(Array.from({ length: 4 }, () => pacer.take(0, 60_000))).toEqual([0, 0, 0, 100])
})

it('keeps the time between timestamps, and does not delay a record that is late or has none', () => {
  const pacer = new Pacer({ type: 'recorded' })
  expect([-1, 5_000, 7_500, 4_000].map((timestampMs) => pacer.take(timestampMs, 100))).toEqual([
    0, 0, 2_500, 0,
  ])
})
