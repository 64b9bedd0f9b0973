import { describe, expect, it } from 'vitest'
import { RATE_POINTS } from '#contract/topics'
import { ratesOf } from './topic-rates.ts'

const SECONDS_PER_POINT = 3_600 / RATE_POINTS

describe('ratesOf', () => {
  it('scales the summed rates up to account for partitions that were not sampled', () => {
    const steady = Array.from({ length: RATE_POINTS + 1 }, (_, point) => point * SECONDS_PER_POINT)
    const idle = steady.map(() => 7)
    expect(ratesOf([steady, idle], 2)).toEqual(Array.from({ length: RATE_POINTS }, () => 2))
  })

  it('returns 0 when an offset is lower than the offset before it', () => {
    const offsets = Array.from({ length: RATE_POINTS + 1 }, (_, point) => (point === 0 ? 10 : 5))
    expect(ratesOf([offsets], 1)).toEqual(Array.from({ length: RATE_POINTS }, () => 0))
  })
})
