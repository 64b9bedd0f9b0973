import { expect, it } from 'vitest'
import { backoffMs } from './backoff.ts'

const backoff = { firstMs: 100, maxMs: 1_000 }

it('doubles the delay up to the longest', () => {
  expect([0, 1, 3, 4, 5_000].map((index) => backoffMs(backoff, index, { next: () => 0.5 }))).toEqual([
    100, 200, 800, 1_000, 1_000,
  ])
})

it('varies the delay by a fifth', () => {
  expect([0, 0.9999].map((value) => backoffMs(backoff, 0, { next: () => value }))).toEqual([80, 120])
})
