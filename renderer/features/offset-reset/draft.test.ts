import { expect, it } from 'vitest'
import { appliedDraft, createDraft, type ResetDraft, timeOf } from './draft.ts'

it('stops a relative time from moving with the clock after the reset is applied', () => {
  const draft: ResetDraft = { ...createDraft(0, { source: null, topics: [] }), strategy: 'ago', agoMs: 2_000 }
  expect(timeOf(draft, 70_000)).toBe(68_000)
  expect(timeOf(appliedDraft(draft, 10_000), 70_000)).toBe(8_000)
})
