import { expect, it } from 'vitest'
import { ApplicationRecord } from '../ledger/application-record.ts'
import { Ledger } from '../ledger/ledger.ts'
import { watchPartitions } from './watch-partitions.ts'

const PLACE = { topic: 'orders', topicId: 'id', partition: 0 }
const END = 30
const WAITED_MS = 120_000

it.each([
  { intervalMs: 5_000, commitsAgain: false, stalled: ['orders-0'] },
  { intervalMs: 5_000, commitsAgain: true, stalled: [] },
  { intervalMs: 300_000, commitsAgain: false, stalled: [] },
])('judges a client that fetches on, by its commits: %j', async ({ intervalMs, commitsAgain, stalled }) => {
  const application = new ApplicationRecord('billing')
  const { progress } = application
  const commit = (offset: number, atMs: number) => progress.addCommit({ ...PLACE, group: 'g', offset, atMs })
  commit(10, 0)
  commit(20, intervalMs)
  const range = { offset: 20, endOffset: END, recordCount: 10, lastRecordOffset: END - 1, logStartOffset: 0 }
  progress.addRead({ ...PLACE, ...range, atMs: intervalMs + 2 })
  const client = { admin: { listOffsets: async () => [{ error: null, offset: END }] }, close: async () => {} }
  // The casts are safe, because the watch uses only these members.
  const watch = await watchPartitions(application, {
    observers: { sync: async () => {}, ledger: new Ledger() } as never,
    openClient: () => client as never,
    sinceMs: 0,
    faultAtMs: intervalMs + 1,
    signal: new AbortController().signal,
  })
  if (commitsAgain) commit(END, intervalMs + 3)
  expect(watch.result(WAITED_MS).stalled).toEqual(stalled)
})
