import fs from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { silentLogger } from '#broker/base/logger'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { ConnectionId } from '#contract/values'
import { Database } from '../../store/database.ts'
import { createHistoryService } from './history-service.ts'
import { HistoryStore } from './history-store.ts'
import type { OffsetsSnapshot } from './read-snapshot.ts'
import { computeSamples } from './snapshot-samples.ts'

const CONNECTION_ID = ConnectionId.parse('shop')
const START_MS = 1_700_000_000_000
const INTERVAL_MS = 10_000
const context = () => ({ signal: new AbortController().signal })

let dataDirectory = ''
let database: Database
let store: HistoryStore

beforeEach(() => {
  dataDirectory = createTemporaryFolder()
  database = new Database({ dataDirectory, logger: silentLogger })
  store = new HistoryStore(database)
})
afterEach(async () => {
  await database.close()
})

const BILLING_MEMBER = { clientId: 'billing-1', host: '10.0.0.1' }

/**
 * Returns the snapshot with the given index, in a scenario in which 100 records per second are written to `orders-0`.
 * The group `billing` has the given lag.
 */
function snapshotAt(index: number, lagRecords: number, isConnected = true): OffsetsSnapshot {
  return {
    timeMs: START_MS + index * INTERVAL_MS,
    endOffsets: new Map([['orders/0', 1_000 * index + 5_000]]),
    groups: [
      {
        groupId: 'billing',
        members: isConnected ? [BILLING_MEMBER] : [],
        partitions: [{ topic: 'orders', partition: 0, lagRecords }],
      },
    ],
  }
}

/** Stores one snapshot for each lag value, and returns the last snapshot. */
async function storeSnapshots(lags: readonly number[]): Promise<OffsetsSnapshot> {
  let lastSnapshot: OffsetsSnapshot | null = null
  for (const [index, lag] of lags.entries()) {
    const snapshot = snapshotAt(index, lag)
    const seconds = lastSnapshot === null ? 0 : 10
    await store.add(CONNECTION_ID, {
      timeMs: snapshot.timeMs,
      seconds,
      samples: computeSamples(lastSnapshot, snapshot),
    })
    lastSnapshot = snapshot
  }
  if (lastSnapshot === null) throw new TypeError('the test needs snapshots')
  return lastSnapshot
}

const createServiceFor = (lastSnapshot: OffsetsSnapshot) =>
  createHistoryService({
    store,
    clock: new ManualClock(lastSnapshot.timeMs),
    latestSnapshot: () => lastSnapshot,
  })

describe('the history of a group', () => {
  it('contains the lag, the rates and the age of the oldest unread record', async () => {
    // The lag rises by 500 in each of the last three 10 s intervals, so the group reads 50 of the 100 records per
    // second.
    const lastSnapshot = await storeSnapshots([0, 0, 0, 500, 1_000, 1_500])
    const range = { fromMs: START_MS, toMs: START_MS + 60_000, pointCount: 3, partition: null }
    const groupHistory = await createServiceFor(lastSnapshot).group(
      { connectionId: CONNECTION_ID, groupId: 'billing', ...range },
      context(),
    )
    expect(groupHistory.points.at(-1)).toEqual({
      timeMs: START_MS + 60_000,
      lagRecords: 1_500,
      readPerSecond: 50,
      writtenPerSecond: 100,
    })
    expect(groupHistory.delays).toMatchObject([
      { topic: 'orders', partition: 0, delay: { kind: 'estimate', roughValue: 15 } },
    ])
    expect(groupHistory.stats).toMatchObject({
      lag: { kind: 'exact', value: 1_500 },
      memberCount: 1,
      forecast: { secondsUntilCaughtUp: null },
    })
  })

  it('forecasts from the latest samples only', async () => {
    const lags = [100, 90_000, 8_000, 7_500, 7_000, 6_500, 6_000, 5_500, 5_000]
    const service = createServiceFor(await storeSnapshots(lags))
    const [stats] = await service.groups({ connectionId: CONNECTION_ID }, context())
    expect(stats?.forecast).toEqual({ trend: 'falling', changePerSecond: -50, secondsUntilCaughtUp: 100 })
  })

  it('reports the age as a lower bound if the oldest unread record is older than the first sample', async () => {
    const lastSnapshot = await storeSnapshots([90_000, 90_000, 90_000])
    const [stats] = await createServiceFor(lastSnapshot).groups({ connectionId: CONNECTION_ID }, context())
    expect(stats?.delay).toMatchObject({ kind: 'atLeast', roughValue: 20 })
  })

  it('reports no age for the oldest unread record if there is only one sample', async () => {
    const [stats] = await createServiceFor(await storeSnapshots([500])).groups(
      { connectionId: CONNECTION_ID },
      context(),
    )
    expect(stats?.delay.kind).toBe('unknown')
  })

  it('has `null` points for time intervals without samples', async () => {
    const lastSnapshot = await storeSnapshots([0, 0])
    const range = { fromMs: START_MS, toMs: START_MS + 100_000, pointCount: 5, partition: null }
    const { points } = await createServiceFor(lastSnapshot).group(
      { connectionId: CONNECTION_ID, groupId: 'billing', ...range },
      context(),
    )
    expect(points.map(({ lagRecords }) => lagRecords)).toEqual([0, null, null, null, null])
  })

  it('does not count an offset reset of an empty group as consumed records', () => {
    const firstSnapshot = snapshotAt(0, 10_000, false)
    const secondSnapshot = snapshotAt(1, 0, false)
    const groupTotal = computeSamples(firstSnapshot, secondSnapshot).find(
      ({ groupId, partition }) => groupId !== '' && partition < 0,
    )
    expect(groupTotal).toMatchObject({ lagRecords: 0, consumedCount: null, producedCount: 1_000 })
  })

  it('counts the commits of consumers that assign partitions themselves', () => {
    const snapshot = snapshotAt(1, 0, false)
    const groups = snapshot.groups.map((group) => ({ ...group, isSimpleGroup: true }))
    expect(computeSamples(snapshotAt(0, 0, false), { ...snapshot, groups })[0]?.consumedCount).toBe(1_000)
  })

  it('does not count the whole log as produced after a partition was unreadable', () => {
    const unreadableSnapshot = { ...snapshotAt(0, 0), endOffsets: new Map([['orders/0', null]]) }
    const [clusterSample] = computeSamples(unreadableSnapshot, snapshotAt(1, 0))
    expect(clusterSample?.producedCount).toBeNull()
  })
})

describe('membership spans', () => {
  const startSeconds = START_MS / 1_000
  const otherMember = { ...BILLING_MEMBER, clientId: 'billing-2' }
  const updateMembersAt = (
    seconds: number,
    members?: readonly (typeof BILLING_MEMBER)[] | null,
    isAfterPause = false,
  ): Promise<void> =>
    store.updateSpans(CONNECTION_ID, {
      timeMs: START_MS + seconds * 1_000,
      isAfterPause,
      changedGroups: new Map(members === undefined ? [] : [['billing', members]]),
    })
  const readSpans = () =>
    store.readMemberSpans(CONNECTION_ID, 'billing', {
      fromSeconds: startSeconds,
      toSeconds: startSeconds + 1_000,
    })

  it('end at the last sample with their members, and have no members while the group is empty', async () => {
    await updateMembersAt(0, [BILLING_MEMBER], true)
    await updateMembersAt(10)
    await updateMembersAt(20, [])
    await updateMembersAt(30)
    await updateMembersAt(40, [otherMember])
    await updateMembersAt(50)
    expect(await readSpans()).toEqual([
      { sinceSeconds: startSeconds, untilSeconds: startSeconds + 10, members: [BILLING_MEMBER] },
      { sinceSeconds: startSeconds + 20, untilSeconds: startSeconds + 30, members: [] },
      { sinceSeconds: startSeconds + 40, untilSeconds: startSeconds + 50, members: [otherMember] },
    ])
  })

  it('end at the last sample before a pause in sampling, and when the group is deleted', async () => {
    await updateMembersAt(0, [BILLING_MEMBER], true)
    await updateMembersAt(10)
    await updateMembersAt(500, [BILLING_MEMBER], true)
    await updateMembersAt(510, null)
    await updateMembersAt(520)
    expect(await readSpans()).toEqual([
      { sinceSeconds: startSeconds, untilSeconds: startSeconds + 10, members: [BILLING_MEMBER] },
      { sinceSeconds: startSeconds + 500, untilSeconds: startSeconds + 500, members: [BILLING_MEMBER] },
    ])
  })
})

describe('old samples', () => {
  it('are aggregated into one sample per minute after a week, and deleted after 90 days', async () => {
    const lastSnapshot = await storeSnapshots(Array.from({ length: 13 }, () => 7))
    const dayMs = 86_400_000
    await store.applyRetention(lastSnapshot.timeMs + 8 * dayMs)
    const rows = await database.run(
      'SELECT seconds, lag::DOUBLE AS lag, produced::DOUBLE AS produced FROM history_partitions ORDER BY time',
    )
    expect(rows.length).toBeLessThanOrEqual(4)
    expect(rows.reduce((sum, row) => sum + Number(row['produced'] ?? 0), 0)).toBe(12_000)
    expect(rows.every((row) => row['lag'] === 7)).toBe(true)
    await store.applyRetention(lastSnapshot.timeMs + 8 * dayMs + 3_600_000)
    expect((await database.run('SELECT * FROM history_partitions')).length).toBe(rows.length)
    await store.applyRetention(lastSnapshot.timeMs + 91 * dayMs)
    expect(await database.run('SELECT * FROM history_totals')).toEqual([])
  })
})

describe('the size limit', () => {
  const MAX_BYTES = 1_000_000
  const START_SECONDS = START_MS / 1_000
  const readDayCount = async () =>
    (await database.run(`SELECT count(DISTINCT time)::DOUBLE AS days FROM history_partitions`))[0]?.['days']
  const addDay = (day: number, rowCount: number) =>
    database.run(`INSERT INTO history_partitions
      SELECT ${START_SECONDS + day * 86_400}, 10, 1, hash(i) >> 1, 0, 0 FROM range(${rowCount}) rows(i)`)

  it('does not count the metrics in the same file', async () => {
    await addDay(0, 10)
    await database.run(
      'INSERT INTO metric_details SELECT i, 1, hash(i) >> 34, hash(i) FROM range(200000) rows(i)',
    )
    await new HistoryStore(database, MAX_BYTES).applyRetention(START_MS)
    expect(fs.statSync(path.join(dataDirectory, 'loupe.duckdb')).size).toBeGreaterThan(2 * MAX_BYTES)
    expect(await readDayCount()).toBe(1)
  })

  it('deletes the oldest days until the history fits', async () => {
    await addDay(0, 245_760)
    await addDay(1, 10)
    await new HistoryStore(database, MAX_BYTES).applyRetention(START_MS)
    expect(await readDayCount()).toBe(1)
  })
})
