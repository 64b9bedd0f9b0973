import { describe, expect, it } from 'vitest'
import { recordCountPrefix } from './record-count-prefix.ts'

describe('recordCountPrefix', () => {
  it.each([
    [false, true, ''],
    [true, true, '≥'],
    [false, false, '≈'],
    [true, false, '≈'],
  ])(
    'with isPartial=%s and isRecordCountExact=%s, returns "%s"',
    (isPartial, isRecordCountExact, expectedSymbol) => {
      expect(recordCountPrefix({ isPartial, isRecordCountExact }).symbol).toBe(expectedSymbol)
    },
  )

  it('explains the `≥` prefix of a partial count', () => {
    expect(recordCountPrefix({ isPartial: true, isRecordCountExact: true }).reason).toContain('At least')
  })
})
