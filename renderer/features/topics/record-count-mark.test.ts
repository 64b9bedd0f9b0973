import { describe, expect, it } from 'vitest'
import { recordCountMark } from './record-count-mark.ts'

describe('recordCountMark', () => {
  it.each([
    [false, true, ''],
    [true, true, '≥'],
    [false, false, '≈'],
    [true, false, '≈'],
  ])('with isPartial=%s and isRecordCountExact=%s, returns "%s"', (isPartial, isRecordCountExact, mark) => {
    expect(recordCountMark({ isPartial, isRecordCountExact }).mark).toBe(mark)
  })

  it('returns a reason that explains the mark', () => {
    expect(recordCountMark({ isPartial: true, isRecordCountExact: true }).reason).toContain('At least')
  })
})
