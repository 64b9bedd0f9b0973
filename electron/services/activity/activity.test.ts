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

const MATCH_ALL: ActivityFilter = { connectionId: null, search: '', show: 'all', sinceMs: null }
const stagingId = ConnectionId.parse('staging')

const configChange: ActivityRecord = {
  connectionId: stagingId,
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
  await Promise.all([...databases.keys()].map(closeActivityLog))
  databases.clear()
  fs.rmSync(dataDirectory, { recursive: true, force: true })
})

function openActivityLog(clock = new ManualClock(), options: Partial<DatabaseOptions> = {}): Activity {
  const logger = silentLogger
  const database = new Database({ dataDirectory, logger, schema: ACTIVITY_SCHEMA, ...options })
  const activity = new Activity({ database, clock, logger })
  databases.set(activity, database)
  return activity
}

async function closeActivityLog(activity: Activity): Promise<void> {
  await activity.close()
  await databases.get(activity)?.close()
}

async function readActivityLog(activity: Activity, filter: Partial<ActivityFilter> = {}) {
  const stream = activity.service.watch({ ...MATCH_ALL, ...filter }, { signal: new AbortController().signal })
  for await (const item of stream) return item
  return { entries: [], matchCount: 0, failedCount: 0 }
}

describe('the activity log', () => {
  it('removes the undo action from the config changes of a topic when the topic is deleted', async () => {
    const activity = openActivityLog()
    activity.record(configChange)
    activity.record({ ...configChange, connectionId: ConnectionId.parse('other') })
    activity.record({ ...configChange, objectName: 'payments' })
    activity.record({
      ...configChange,
      action: 'Delete topic',
      undo: null,
      change: { type: 'deleteTopic', topic: 'orders' },
    })
    await activity.close()
    const { entries } = await readActivityLog(activity)
    expect(entries.map(({ undo }) => undo !== null)).toEqual([false, true, true, false])
  })

  it('returns all entries unchanged after a restart, newest first', async () => {
    const clock = new ManualClock(1_700_000_000_123)
    const activity = openActivityLog(clock)
    activity.record(configChange)
    clock.advance(1_000)
    activity.record({ ...configChange, action: 'Delete topic', undo: null, error: 'No permission.' })
    await closeActivityLog(activity)
    const { entries, failedCount } = await readActivityLog(openActivityLog())
    expect(entries.map(({ action }) => action)).toEqual(['Delete topic', 'Change config'])
    expect(entries[1]).toEqual({
      ...configChange,
      id: 1,
      kind: 'change',
      timeMs: 1_700_000_000_123,
      undoneBy: null,
    })
    expect(failedCount).toBe(1)
  })

  it('filters entries by search words, failure, kind and connection', async () => {
    const activity = openActivityLog()
    activity.record(configChange)
    activity.record({ ...configChange, objectName: 'payments', error: 'Refused by a policy.' })
    activity.record({
      ...configChange,
      connectionId: ConnectionId.parse('other'),
      kind: 'job',
      objectName: 'x',
    })
    await closeActivityLog(activity)
    const reopenedLog = openActivityLog()
    const findObjectNames = async (filter: Partial<ActivityFilter>) =>
      (await readActivityLog(reopenedLog, filter)).entries.map(({ objectName }) => objectName)
    await expect(findObjectNames({ search: 'ORDERS 60000' })).resolves.toEqual(['orders'])
    await expect(findObjectNames({ search: "policy'" })).resolves.toEqual([])
    await expect(findObjectNames({ show: 'failed' })).resolves.toEqual(['payments'])
    await expect(findObjectNames({ show: 'jobs' })).resolves.toEqual(['x'])
    await expect(findObjectNames({ connectionId: stagingId })).resolves.toEqual(['payments', 'orders'])
  })

  it('marks an entry as undone, and clears the mark when the undo is itself undone', async () => {
    const clock = new ManualClock(1_000)
    const activity = openActivityLog(clock)
    const retentionChange = (value: string | null) =>
      ({ type: 'topicConfig', topic: 'orders', config: 'retention.ms', value }) as const
    const readUndoneBy = async () => (await readActivityLog(activity)).entries.map((entry) => entry.undoneBy)
    activity.record({ ...configChange, change: retentionChange('60000'), undo: retentionChange(null) })
    clock.advance(1_000)
    activity.record({ ...configChange, change: retentionChange(null), undo: retentionChange('60000') })
    await activity.close()
    await expect(readUndoneBy()).resolves.toEqual([null, { id: 2, timeMs: 2_000 }])
    activity.record({ ...configChange, change: retentionChange('60000'), undo: retentionChange(null) })
    await activity.close()
    await expect(readUndoneBy()).resolves.toEqual([null, { id: 3, timeMs: 2_000 }, null])
  })

  it('sends the updated list to a watcher after a new entry is recorded', async () => {
    const activity = openActivityLog()
    const stream = activity.service.watch(MATCH_ALL, { signal: new AbortController().signal })
    const items = stream[Symbol.asyncIterator]()
    await expect(items.next()).resolves.toMatchObject({ value: { matchCount: 0 } })
    activity.record(configChange)
    await expect(items.next()).resolves.toMatchObject({ value: { matchCount: 1 } })
  })

  it('starts with an empty log if the file is damaged, and does not delete the damaged file', async () => {
    fs.writeFileSync(path.join(dataDirectory, 'loupe.duckdb'), 'not a database'.repeat(1_000))
    const activity = openActivityLog()
    activity.record(configChange)
    await closeActivityLog(activity)
    expect((await readActivityLog(openActivityLog())).matchCount).toBe(1)
    expect(fs.readdirSync(dataDirectory).some((name) => name.includes('unreadable'))).toBe(true)
  })

  it('rejects reads if DuckDB is missing, but `record` does not throw', async () => {
    const activity = openActivityLog(new ManualClock(), {
      load: () => Promise.reject(new TypeError('no such module')),
    })
    activity.record(configChange)
    await expect(readActivityLog(activity)).rejects.toMatchObject({
      code: 'unsupported',
      message: 'DuckDB cannot be used: no such module',
    })
  })
})
