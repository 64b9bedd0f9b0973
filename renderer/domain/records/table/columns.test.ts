import { describe, expect, it } from 'vitest'
import type { RecordPreview } from '#contract/kafka/messages'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { NO_HIGHLIGHT } from '../highlight.ts'
import { hasRecordsFromOtherDays, recordColumns } from './columns.tsx'

const recordAt = (timestampMs: number) => ({ timestampMs }) as RecordPreview // the tested code uses only this field
const NOW_MS = Date.UTC(2026, 10, 21, 12)

describe('record table columns', () => {
  it('are wide enough for dates if a record is from another day', () => {
    const timestampColumnWidth = (hasDates: boolean) =>
      recordColumns({
        zone: 'UTC',
        timeZone: 'utc',
        hasDates,
        fields: [],
        numericFlags: [],
        keyWidth: 100,
        highlight: NO_HIGHLIGHT,
        formats: AUTOMATIC_FORMATS,
        justSent: null,
      }).find(({ id }) => id === 'timestamp')?.minWidth ?? 0
    expect(timestampColumnWidth(true)).toBeGreaterThan(180)
    expect(timestampColumnWidth(false)).toBeLessThan(timestampColumnWidth(true))
    expect(hasRecordsFromOtherDays([recordAt(NOW_MS), recordAt(1_700_000_000_000)], 'utc', NOW_MS)).toBe(true)
    expect(
      hasRecordsFromOtherDays([recordAt(NOW_MS), recordAt(NOW_MS - 1_000), recordAt(-1)], 'utc', NOW_MS),
    ).toBe(false)
    expect(hasRecordsFromOtherDays([recordAt(Date.UTC(2026, 10, 22))], 'utc', NOW_MS)).toBe(true)
  })
})
