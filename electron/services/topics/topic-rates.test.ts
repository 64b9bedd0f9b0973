import { describe, expect, it } from 'vitest'
import { RATE_POINTS } from '#contract/kafka/topics'
import { computeRates } from './topic-rates.ts'

const SECONDS_PER_POINT = 3_600 / RATE_POINTS

describe('computeRates', () => {
  it('extrapolates the rates of the sampled partitions to all partitions', () => {
    const steadyOffsets = Array.from({ length: RATE_POINTS + 1 }, (_, point) => point * SECONDS_PER_POINT)
    const idleOffsets = steadyOffsets.map(() => 7)
    expect(computeRates([steadyOffsets, idleOffsets], 2)).toEqual(
      Array.from({ length: RATE_POINTS }, () => 2),
    )
  })

  it('returns 0 when the offset decreases between two points in time', () => {
    const offsets = Array.from({ length: RATE_POINTS + 1 }, (_, point) => (point === 0 ? 10 : 5))
    expect(computeRates([offsets], 1)).toEqual(Array.from({ length: RATE_POINTS }, () => 0))
  })
})
