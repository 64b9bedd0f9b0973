import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { silentLogger } from '#broker/base/logger'
import type { ActivityFilter } from '#contract/activity'
import { ConnectionId } from '#contract/values'
import { Database, type DatabaseOptions } from '../../store/database.ts'
import type { ActivityRecord } from '../cluster-access.ts'
import { ACTIVITY_SCHEMA, Activity } from './activity.ts'

const ALL: ActivityFilter = { connectionId: null, search: '', show: 'all', sinceMs: null }
const staging = ConnectionId.parse('staging')

const change: ActivityRecord = {
  connectionId: staging,
  action: 'Change config',
  objectName: 'orders',
  before: 'retention.ms=604800000',
  after: 'retention.ms=60000',
  error: null,
  command: 'kafka-configs.sh --alter',
  undo: { type: 'topicConfig', topic: 'orders', config: 'retention.ms', value: null },
}

let dataDirectory = ''
const databases = new Map<Activity, Database>()

beforeEach(() => {
  dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-activity-'))
})
afterEach(async () => {
  await Promise.all([...databases.keys()].map(close))
  databases.clear()
  fs.rmSync(dataDirectory, { recursive: true, force: true })
})

function open(clock = new ManualClock(), options: Partial<DatabaseOptions> = {}): Activity {
  const logger = silentLogger
  const database = new Database({ dataDirectory, logger, schema: ACTIVITY_SCHEMA, ...options })
  const activity = new Activity({ database, clock, logger })
  databases.set(activity, database)
  return activity
}

async function close(activity: Activity): Promise<void> {
  await activity.close()
  await databases.get(activity)?.close()
}

async function read(activity: Activity, filter: Partial<ActivityFilter> = {}) {
  const stream = activity.service.watch({ ...ALL, ...filter }, { signal: new AbortController().signal })
  for await (const item of stream) return item
  return { entries: [], matchCount: 0, failedCount: 0 }
}

describe('the activity log', () => {
  it('has no Undo for the configs of a topic that was deleted', async () => {
    const activity = open()
    activity.record(change)
    activity.record({ ...change, connectionId: ConnectionId.parse('other') })
    activity.record({ ...change, objectName: 'payments' })
    activity.record({
      ...change,
      action: 'Delete topic',
      undo: null,
      change: { type: 'deleteTopic', topic: 'orders' },
    })
    await activity.close()
    const { entries } = await read(activity)
    expect(entries.map(({ undo }) => undo !== null)).toEqual([false, true, true, false])
  })

  it('keeps all entries after a restart, with the newest first and exact values', async () => {
    const clock = new ManualClock(1_700_000_000_123)
    const activity = open(clock)
    activity.record(change)
    clock.advance(1_000)
    activity.record({ ...change, action: 'Delete topic', undo: null, error: 'No permission.' })
    await close(activity)
    const { entries, failedCount } = await read(open())
    expect(entries.map(({ action }) => action)).toEqual(['Delete topic', 'Change config'])
    expect(entries[1]).toEqual({
      ...change,
      id: 1,
      kind: 'change',
      timeMs: 1_700_000_000_123,
      undoneBy: null,
    })
    expect(failedCount).toBe(1)
  })

  it('finds words in names, values, commands and errors', async () => {
    const activity = open()
    activity.record(change)
    activity.record({ ...change, objectName: 'payments', error: 'Refused by a policy.' })
    activity.record({ ...change, connectionId: ConnectionId.parse('other'), kind: 'job', objectName: 'x' })
    await close(activity)
    const reopened = open()
    const names = async (filter: Partial<ActivityFilter>) =>
      (await read(reopened, filter)).entries.map(({ objectName }) => objectName)
    await expect(names({ search: 'ORDERS 60000' })).resolves.toEqual(['orders'])
    await expect(names({ search: "policy'" })).resolves.toEqual([])
    await expect(names({ show: 'failed' })).resolves.toEqual(['payments'])
    await expect(names({ show: 'jobs' })).resolves.toEqual(['x'])
    await expect(names({ connectionId: staging })).resolves.toEqual(['payments', 'orders'])
  })

  it('marks an entry as undone, and clears the mark when the undo is itself undone', async () => {
    const clock = new ManualClock(1_000)
    const activity = open(clock)
    const set = (value: string | null) =>
      ({ type: 'topicConfig', topic: 'orders', config: 'retention.ms', value }) as const
    const undoneBy = async () => (await read(activity)).entries.map((entry) => entry.undoneBy)
    activity.record({ ...change, change: set('60000'), undo: set(null) })
    clock.advance(1_000)
    activity.record({ ...change, change: set(null), undo: set('60000') })
    await activity.close()
    await expect(undoneBy()).resolves.toEqual([null, { id: 2, timeMs: 2_000 }])
    activity.record({ ...change, change: set('60000'), undo: set(null) })
    await activity.close()
    await expect(undoneBy()).resolves.toEqual([null, { id: 3, timeMs: 2_000 }, null])
  })

  it('sends the list again after a new entry', async () => {
    const activity = open()
    const stream = activity.service.watch(ALL, { signal: new AbortController().signal })
    const items = stream[Symbol.asyncIterator]()
    await expect(items.next()).resolves.toMatchObject({ value: { matchCount: 0 } })
    activity.record(change)
    await expect(items.next()).resolves.toMatchObject({ value: { matchCount: 1 } })
  })

  it('starts with an empty log if the file is damaged, and does not delete the damaged file', async () => {
    fs.writeFileSync(path.join(dataDirectory, 'loupe.duckdb'), 'not a database'.repeat(1_000))
    const activity = open()
    activity.record(change)
    await close(activity)
    expect((await read(open())).matchCount).toBe(1)
    expect(fs.readdirSync(dataDirectory).some((name) => name.includes('unreadable'))).toBe(true)
  })

  it('reports that DuckDB is missing, and changes still succeed', async () => {
    const activity = open(new ManualClock(), { load: () => Promise.reject(new TypeError('no such module')) })
    activity.record(change)
    await expect(read(activity)).rejects.toMatchObject({
      code: 'unsupported',
      message: 'DuckDB cannot be used: no such module',
    })
  })
})
