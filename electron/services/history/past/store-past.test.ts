import { expect, it } from 'vitest'
import { ConnectionId } from '#contract/values'
import type { HistoryStore, StoredMemberSpan } from '../history-store.ts'
import type { Sample } from '../snapshot-samples.ts'
import { storePast } from './store-past.ts'

const MEMBER = { memberId: 'a', clientId: 'billing', host: '/10.0.0.1', topics: ['orders'] }

it('keeps each restart of a consumer that is a member for under a second, and what it has read', async () => {
  const joinsMs = Array.from({ length: 12 }, (_, index) => 101_000 + index * 8_130)
  const spans = joinsMs.flatMap((fromMs) => [
    { fromMs, toMs: fromMs + 150, members: [MEMBER] },
    { fromMs: fromMs + 150, toMs: fromMs + 8_130, members: [] },
  ])
  const partitions = [{ topic: 'orders', partition: 0, lagRecords: 5 }]
  const snapshots = Array.from({ length: 10 }, (_, index) => ({
    timeMs: 100_000 + index * 10_000,
    endOffsets: new Map([['orders/0', 10 + index * 20]]),
    groups: [{ groupId: 'billing', state: 'Empty' as const, members: [], partitions }],
  }))
  const [stored, totals]: [StoredMemberSpan[], Sample[]] = [[], []]
  const store: Partial<HistoryStore> = {
    readBuckets: async () => [],
    readMemberSpans: async () => [],
    addSpans: async (_id, _groupId, added) => void stored.push(...added),
    addEarlier: async (_id, intervals) =>
      void totals.push(
        ...intervals.flatMap(({ samples }) => samples.filter(({ partition }) => partition < 0)),
      ),
  }
  await storePast(
    store as HistoryStore,
    { connectionId: ConnectionId.parse('far'), groupId: 'billing', nowMs: 200_000 },
    { snapshots, spans, replay: [], stepCount: null },
  )
  expect(stored.map(({ members }) => members.length)).toEqual(joinsMs.flatMap(() => [1, 0]))
  expect(stored.slice(1).map((span) => span.sinceSeconds)).toEqual(
    stored.slice(0, -1).map((span) => span.untilSeconds),
  )
  expect(totals.slice(1).map(({ consumedCount }) => consumedCount)).toEqual(Array(9).fill(20))
})
