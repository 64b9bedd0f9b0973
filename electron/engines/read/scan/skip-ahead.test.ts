import { expect, it } from 'vitest'
import type { PartitionCursor } from './scan-cursor.ts'
import { SkipAhead } from './skip-ahead.ts'

const STEP_MS = 100
/** Each of three brokers sends 10 records in a step, so a full fetch takes 7 s. */
const RECORDS_PER_STEP = 10
const MAX_FETCH_RECORDS = 700

/** Follows for a minute, and returns the number of skipped records. `writtenAt` gives the new records of each partition in a step. */
function follow(writtenAt: (nowMs: number) => number, { outageMs = 0, staggerMs = 500 } = {}): number {
  const cursors = [0, 1, 2].map((index) => ({
    liveEndOffset: 0,
    writtenCount: 0,
    skippedOffsets: 0,
    reader: { offset: 0, isFetching: false, notBeforeMs: 0, failingSinceMs: null },
    fetch: { count: 0, endMs: outageMs + index * staggerMs },
    skipTo(offset: number) {
      this.skippedOffsets += offset - this.reader.offset
      this.reader.offset = offset
    },
  }))
  const skipAhead = new SkipAhead()
  for (let nowMs = 0; nowMs < 60_000; nowMs += STEP_MS) {
    for (const cursor of cursors) {
      cursor.writtenCount += writtenAt(nowMs)
      // The tail polls the end offsets, and each response of a fetch has them too.
      if (nowMs % 1_200 === 0 || nowMs >= cursor.fetch.endMs) cursor.liveEndOffset = cursor.writtenCount
      cursor.reader.isFetching = nowMs < cursor.fetch.endMs
      if (!cursor.reader.isFetching) cursor.reader.offset += cursor.fetch.count
    }
    skipAhead.advance(cursors as unknown as PartitionCursor[], nowMs)
    for (const cursor of cursors.filter(({ reader }) => !reader.isFetching)) {
      const count = Math.min(MAX_FETCH_RECORDS, cursor.liveEndOffset - cursor.reader.offset)
      cursor.fetch = { count, endMs: nowMs + (count / RECORDS_PER_STEP) * STEP_MS }
    }
  }
  return cursors.reduce((sum, { skippedOffsets }) => sum + skippedOffsets, 0)
}

it.each([
  [20, 0],
  [20, 1_000],
  [30, 500],
  [30, 1_000],
])(
  'skips on a link where a fetch takes seconds (%i records in a step, brokers %i ms apart)',
  (count, staggerMs) => {
    const unreadableCount = 3 * 600 * (count - RECORDS_PER_STEP)
    expect(follow(() => count, { staggerMs })).toBeGreaterThan(0.8 * unreadableCount)
  },
)

it('skips nothing on that link after a burst or an outage', () => {
  expect(follow((nowMs) => (nowMs >= 5_000 && nowMs < 6_000 ? 300 : 2))).toBe(0)
  expect(follow(() => 6, { outageMs: 30_000 })).toBe(0)
})
