import { expect, it } from 'vitest'
import { computeSamples } from '../snapshot-samples.ts'
import { CommitTracker } from './commit-tracker.ts'

it.each([
  { name: 'steady commits', offsets: [0, 10, 20, 30, 40], counts: [null, null, 10, 10] },
  { name: 'rare commits', offsets: [0, 10, 10, 20, 20, 30], counts: [null, 0, null, 0, 10] },
  { name: 'one reset', offsets: [0, 0, 0, 0, 90], counts: [0, 0, 0, null] },
  { name: 'resets in both directions', offsets: [0, 90, 0, 90, 0, 90], counts: [null, 0, null, 0, null] },
  { name: 'hourly resets', offsets: [0, 10, 20, 30], counts: [null, null, null], intervalMs: 3_600_000 },
])('counts what a group without members consumes: $name', ({ offsets, counts, intervalMs = 10_000 }) => {
  const tracker = new CommitTracker()
  const snapshots = offsets.map((offset, index) => {
    const endOffset = 100 + index
    const partitions = [{ topic: 'orders', partition: 0, lagRecords: endOffset - offset }]
    return tracker.track({
      timeMs: index * intervalMs,
      endOffsets: new Map([['orders/0', endOffset]]),
      groups: [{ groupId: 'billing', members: [], partitions }],
    })
  })
  const totals = snapshots.map((snapshot, index) => computeSamples(snapshots[index - 1] ?? null, snapshot)[0])
  expect(totals.map((total) => total?.consumedCount)).toEqual([null, ...counts])
})

it('proves a hang by its own watch, because an outage leaves the same silence in the past', () => {
  const snapshotAt = (second: number) => ({
    timeMs: (1_000 + second) * 1_000,
    endOffsets: new Map([['orders/0', second]]),
    groups: [
      {
        groupId: 'billing',
        state: 'Stable',
        members: [{ clientId: 'c', host: 'h' }],
        memberIds: ['a'],
        ownerIds: new Map([['orders/0', 'a']]),
        partitions: [{ topic: 'orders', partition: 0, lagRecords: Math.max(0, second - 40) }],
      },
    ],
  })
  const tracker = new CommitTracker()
  const track = (second: number) => tracker.track(snapshotAt(second)).groups[0]
  const first = track(200)
  tracker.replay('billing', {
    replay: Array.from({ length: 20 }, (_, index) => snapshotAt(10 * index)),
    stepCount: null,
  })
  const groups = [first, ...[210, 220, 230, 240, 250, 260, 270].map(track)]
  expect(groups.findIndex((group) => group?.progress?.evidence.has('orders/0'))).toBe(6)
})
