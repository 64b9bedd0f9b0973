import { describe, expect, it } from 'vitest'
import { brokerCountText } from './broker-count.ts'

describe('brokerCountText', () => {
  it.each([
    [3, 3, '3 brokers'],
    [1, 1, '1 broker'],
    [2, 3, '2 of 3 brokers up'],
    [0, 1, '0 of 1 broker up'],
  ])('formats %i running brokers out of %i as "%s"', (upCount, brokerCount, expectedText) => {
    expect(brokerCountText(upCount, brokerCount)).toBe(expectedText)
  })
})
