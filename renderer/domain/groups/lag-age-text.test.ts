import { describe, expect, it } from 'vitest'
import { ageText } from './lag-age-text.ts'

describe('ageText', () => {
  it.each([
    [0, false, '0 s'],
    [0.4, false, '<1 s'],
    [121, false, '2 min 1 s'],
    [600, true, '>10 min'],
  ])('formats %d seconds (isLowerBound: %s) as %j', (seconds, isLowerBound, text) => {
    expect(ageText({ seconds, isLowerBound })).toBe(text)
  })
})
