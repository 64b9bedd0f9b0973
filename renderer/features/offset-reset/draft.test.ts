import { expect, it } from 'vitest'
import { createDraft, type ResetDraft, resetTimeMs, toAppliedDraft } from './draft.ts'

it('converts a relative time to a fixed timestamp when the reset is applied', () => {
  const draft: ResetDraft = { ...createDraft(0, { source: null, topics: [] }), strategy: 'ago', agoMs: 2_000 }
  expect(resetTimeMs(draft, 70_000)).toBe(68_000)
  expect(resetTimeMs(toAppliedDraft(draft, 10_000), 70_000)).toBe(8_000)
})
