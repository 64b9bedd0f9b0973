import { expect, it } from 'vitest'
import { trackStandstills } from './standstills.ts'

const sample = (sampledAtMs: number, committedOffset: number, lagRecords: number) => ({
  sampledAtMs,
  partitions: [
    {
      topic: 'a',
      partition: 0,
      committedOffset,
      lagRecords,
      startOffset: 0,
      endOffset: 9,
      metadata: '',
      memberIds: [],
      error: null,
    },
  ],
})

it('counts from the first sample with lag, and starts again after a commit', () => {
  const idle = trackStandstills([], sample(1, 5, 0))
  const waiting = trackStandstills(trackStandstills(idle, sample(2, 5, 1)), sample(3, 5, 4))
  expect(idle).toEqual([])
  expect(waiting).toMatchObject([{ offset: 5, sinceMs: 2 }])
  expect(trackStandstills(waiting, sample(4, 6, 3))).toMatchObject([{ offset: 6, sinceMs: 4 }])
})
