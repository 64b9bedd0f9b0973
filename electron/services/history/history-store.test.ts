import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { silentLogger } from '#broker/base/logger'
import { ConnectionId } from '#contract/values'
import { Database } from '../../store/database.ts'
import { createHistoryService } from './history-service.ts'
import { HISTORY_SCHEMA, HistoryStore } from './history-store.ts'
import type { OffsetsSnapshot } from './read-snapshot.ts'
import { samplesBetween } from './snapshot-samples.ts'

const CONNECTION = ConnectionId.parse('shop')
const START_MS = 1_700_000_000_000
const INTERVAL_MS = 10_000
const context = () => ({ signal: new AbortController().signal })

let dataDirectory = ''
let database: Database
let store: HistoryStore

beforeEach(() => {
  dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-history-'))
  database = new Database({ dataDirectory, logger: silentLogger, schema: HISTORY_SCHEMA })
  store = new HistoryStore(database)
})
afterEach(async () => {
  await database.close()
  fs.rmSync(dataDirectory, { recursive: true, force: true })
})

const BILLING = { clientId: 'billing-1', host: '10.0.0.1' }

/** 100 records are written each second to `orders-0`; the group `billing` has the given lag. */
function snapshotAt(index: number, lagRecords: number, isConnected = true): OffsetsSnapshot {
  return {
    timeMs: START_MS + index * INTERVAL_MS,
    endOffsets: new Map([['orders/0', 1_000 * index + 5_000]]),
    groups: [
      {
        groupId: 'billing',
        members: isConnected ? [BILLING] : [],
        partitions: [{ topic: 'orders', partition: 0, lagRecords }],
      },
    ],
  }
}

/** Stores snapshots with these lags. */
async function fill(lags: readonly number[]): Promise<OffsetsSnapshot> {
  let last: OffsetsSnapshot | null = null
  for (const [index, lag] of lags.entries()) {
    const current = snapshotAt(index, lag)
    const seconds = last === null ? 0 : 10
    await store.add(CONNECTION, { timeMs: current.timeMs, seconds, samples: samplesBetween(last, current) })
    last = current
  }
  if (last === null) throw new TypeError('the test needs snapshots')
  return last
}

const serviceAt = (last: OffsetsSnapshot) =>
  createHistoryService({ store, clock: new ManualClock(last.timeMs), latestSnapshot: () => last })

describe('the history of a group', () => {
  it('has lag and rates, and the age of the oldest unread record', async () => {
    // The lag rises by 500 in each of three intervals: the group reads 50 records/s.
    const last = await fill([0, 0, 0, 500, 1_000, 1_500])
    const range = { fromMs: START_MS, toMs: START_MS + 60_000, pointCount: 3, partition: null }
    const group = await serviceAt(last).group(
      { connectionId: CONNECTION, groupId: 'billing', ...range },
      context(),
    )
    expect(group.points.at(-1)).toEqual({
      timeMs: START_MS + 60_000,
      lagRecords: 1_500,
      readPerSecond: 50,
      writtenPerSecond: 100,
    })
    expect(group.behind).toEqual([{ topic: 'orders', partition: 0, seconds: 15, isMinimum: false }])
    expect(group.stats).toMatchObject({ lagRecords: 1_500, memberCount: 1, zeroInSeconds: null })
  })

  it('reports a minimum age when the oldest unread record is older than the samples', async () => {
    const last = await fill([90_000, 90_000, 90_000])
    const [stats] = await serviceAt(last).groups({ connectionId: CONNECTION }, context())
    expect(stats?.behind).toEqual({ seconds: 20, isMinimum: true })
  })

  it('has no age after a single sample', async () => {
    const [stats] = await serviceAt(await fill([500])).groups({ connectionId: CONNECTION }, context())
    expect(stats?.behind).toBeNull()
  })

  it('shows times without samples as gaps', async () => {
    const last = await fill([0, 0])
    const range = { fromMs: START_MS, toMs: START_MS + 100_000, pointCount: 5, partition: null }
    const { points } = await serviceAt(last).group(
      { connectionId: CONNECTION, groupId: 'billing', ...range },
      context(),
    )
    expect(points.map(({ lagRecords }) => lagRecords)).toEqual([0, null, null, null, null])
  })

  it('ignores a reset of the offsets while the group is empty', () => {
    const firstSnapshot = snapshotAt(0, 10_000, false)
    const secondSnapshot = snapshotAt(1, 0, false)
    const groupTotal = samplesBetween(firstSnapshot, secondSnapshot).find(
      ({ groupId, partition }) => groupId !== '' && partition < 0,
    )
    expect(groupTotal).toMatchObject({ lagRecords: 0, consumedCount: 0, producedCount: 1_000 })
  })
})

describe('membership periods', () => {
  const first = START_MS / 1_000
  const otherMember = { ...BILLING, clientId: 'billing-2' }
  const updateAt = (
    seconds: number,
    members?: readonly (typeof BILLING)[] | null,
    isAfterPause = false,
  ): Promise<void> =>
    store.updateSpans(CONNECTION, {
      timeMs: START_MS + seconds * 1_000,
      isAfterPause,
      changed: new Map(members === undefined ? [] : [['billing', members]]),
    })
  const spans = () => store.spans(CONNECTION, 'billing', { fromS: first, toS: first + 1_000 })

  it('are contiguous, and have no members while the group is empty', async () => {
    await updateAt(0, [BILLING], true)
    await updateAt(10)
    await updateAt(20, [])
    await updateAt(30)
    await updateAt(40, [otherMember])
    await updateAt(50)
    expect(await spans()).toEqual([
      { sinceS: first, untilS: first + 20, members: [BILLING] },
      { sinceS: first + 20, untilS: first + 40, members: [] },
      { sinceS: first + 40, untilS: first + 50, members: [otherMember] },
    ])
  })

  it('end at the last sample before a pause, and when the group is deleted', async () => {
    await updateAt(0, [BILLING], true)
    await updateAt(10)
    await updateAt(500, [BILLING], true)
    await updateAt(510, null)
    await updateAt(520)
    expect(await spans()).toEqual([
      { sinceS: first, untilS: first + 10, members: [BILLING] },
      { sinceS: first + 500, untilS: first + 510, members: [BILLING] },
    ])
  })
})

describe('old samples', () => {
  it('are summarized by minute after a week, and deleted after 90 days', async () => {
    const last = await fill(Array.from({ length: 13 }, () => 7))
    const day = 86_400_000
    await store.tidy(last.timeMs + 8 * day)
    const rows = await database.run(
      'SELECT seconds, lag::DOUBLE AS lag, produced::DOUBLE AS produced FROM history_partitions ORDER BY time',
    )
    expect(rows.length).toBeLessThanOrEqual(4)
    expect(rows.reduce((sum, row) => sum + Number(row['produced'] ?? 0), 0)).toBe(12_000)
    expect(rows.every((row) => row['lag'] === 7)).toBe(true)
    await store.tidy(last.timeMs + 8 * day + 3_600_000)
    expect((await database.run('SELECT * FROM history_partitions')).length).toBe(rows.length)
    await store.tidy(last.timeMs + 91 * day)
    expect(await database.run('SELECT * FROM history_totals')).toEqual([])
  })
})
