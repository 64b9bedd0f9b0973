import fs from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { silentLogger } from '#broker/base/logger'
import { SeededRandom } from '#broker/base/random'
import { listSeeds } from '#broker/testing/case-counts'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import type { ActivityFilter } from '#contract/app/activity'
import { ConnectionId } from '#contract/values'
import type { NewActivityEntry } from '../../engines/cluster/view/cluster-access.ts'
import { Database, type DatabaseOptions } from '../../store/database.ts'
import { listSetAsideFiles } from '../../store/set-aside.ts'
import { ActivityLog } from './activity.ts'
import { ActivityInbox, MAX_INBOX_FILES } from './activity-inbox.ts'

const MATCH_ALL: ActivityFilter = { connectionId: null, search: '', show: 'all', sinceMs: null }
const stagingId = ConnectionId.parse('staging')

const configChange: NewActivityEntry = {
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
const databases = new Map<ActivityLog, Database>()

beforeEach(() => {
  dataDirectory = createTemporaryFolder()
})
afterEach(async () => {
  await Promise.all([...databases.keys()].map(closeActivityLog))
  databases.clear()
})

function openActivityLog(
  clock = new ManualClock(),
  options: Partial<DatabaseOptions> = {},
  isCommand = false,
): ActivityLog {
  const logger = silentLogger
  const database = new Database({ dataDirectory, logger, ...options })
  const activityLog = new ActivityLog({
    database,
    inbox: new ActivityInbox(dataDirectory, logger),
    isCommand,
    clock,
    logger,
  })
  databases.set(activityLog, database)
  return activityLog
}

async function closeActivityLog(activityLog: ActivityLog): Promise<void> {
  await activityLog.close()
  await databases.get(activityLog)?.close()
}

async function readActivityLog(activityLog: ActivityLog, filter: Partial<ActivityFilter> = {}) {
  const stream = activityLog.service.watch(
    { ...MATCH_ALL, ...filter },
    { signal: new AbortController().signal },
  )
  for await (const snapshot of stream) return snapshot
  return { entries: [], matchCount: 0, failedCount: 0 }
}

describe('the activity log', () => {
  it('clears the undo actions of a topic’s config changes when the topic is deleted', async () => {
    const activityLog = openActivityLog()
    activityLog.record(configChange)
    activityLog.record({ ...configChange, connectionId: ConnectionId.parse('other') })
    activityLog.record({ ...configChange, objectName: 'payments' })
    activityLog.record({
      ...configChange,
      action: 'Delete topic',
      undo: null,
      change: { type: 'deleteTopic', topic: 'orders' },
    })
    await activityLog.close()
    const { entries } = await readActivityLog(activityLog)
    expect(entries.map(({ undo }) => undo !== null)).toEqual([false, true, true, false])
  })

  it('returns all entries unchanged after a restart, newest first', async () => {
    const clock = new ManualClock(1_700_000_000_123)
    const activityLog = openActivityLog(clock)
    activityLog.record(configChange)
    clock.advance(1_000)
    activityLog.record({ ...configChange, action: 'Delete topic', undo: null, error: 'No permission.' })
    await closeActivityLog(activityLog)
    const { entries, failedCount } = await readActivityLog(openActivityLog())
    expect(entries.map(({ action }) => action)).toEqual(['Delete topic', 'Change config'])
    expect(entries[1]).toEqual({
      ...configChange,
      // The entry has the form of an earlier release.
      undo: { ...configChange.undo, leftAs: { 'retention.ms': '60000' } },
      id: 1,
      kind: 'change',
      timeMs: 1_700_000_000_123,
      undoneBy: null,
    })
    expect(failedCount).toBe(1)
  })

  it('filters entries by search words, by outcome, by kind and by connection', async () => {
    const activityLog = openActivityLog()
    activityLog.record(configChange)
    activityLog.record({ ...configChange, objectName: 'payments', error: 'Refused by a policy.' })
    activityLog.record({
      ...configChange,
      connectionId: ConnectionId.parse('other'),
      kind: 'job',
      objectName: 'x',
    })
    await closeActivityLog(activityLog)
    const reopenedLog = openActivityLog()
    const findObjectNames = async (filter: Partial<ActivityFilter>) =>
      (await readActivityLog(reopenedLog, filter)).entries.map(({ objectName }) => objectName)
    await expect(findObjectNames({ search: 'ORDERS 60000' })).resolves.toEqual(['orders'])
    await expect(findObjectNames({ search: 'OR*rs ret*=60000' })).resolves.toEqual(['orders'])
    await expect(findObjectNames({ search: 'rders* (' })).resolves.toEqual([])
    await expect(findObjectNames({ search: "policy'" })).resolves.toEqual([])
    await expect(findObjectNames({ show: 'failed' })).resolves.toEqual(['payments'])
    await expect(findObjectNames({ show: 'jobs' })).resolves.toEqual(['x'])
    await expect(findObjectNames({ connectionId: stagingId })).resolves.toEqual(['payments', 'orders'])
  })

  it('marks an entry as undone, and clears the mark when the undo is itself undone', async () => {
    const clock = new ManualClock(1_000)
    const activityLog = openActivityLog(clock)
    const retentionChange = (value: string | null) =>
      ({ type: 'topicConfig', topic: 'orders', config: 'retention.ms', value }) as const
    const readUndoneBy = async () =>
      (await readActivityLog(activityLog)).entries.map((entry) => entry.undoneBy)
    activityLog.record({ ...configChange, change: retentionChange('60000'), undo: retentionChange(null) })
    clock.advance(1_000)
    activityLog.record({
      ...configChange,
      change: retentionChange(null),
      undo: retentionChange('60000'),
      isUndo: true,
    })
    await activityLog.close()
    await expect(readUndoneBy()).resolves.toEqual([null, { id: 2, timeMs: 2_000 }])
    activityLog.record({
      ...configChange,
      change: retentionChange('60000'),
      undo: retentionChange(null),
      isUndo: true,
    })
    await activityLog.close()
    await expect(readUndoneBy()).resolves.toEqual([null, { id: 3, timeMs: 2_000 }, null])
  })

  it('sends the updated list to a watcher after a new entry is recorded', async () => {
    const activityLog = openActivityLog()
    const stream = activityLog.service.watch(MATCH_ALL, { signal: new AbortController().signal })
    const snapshots = stream[Symbol.asyncIterator]()
    await expect(snapshots.next()).resolves.toMatchObject({ value: { matchCount: 0 } })
    activityLog.record(configChange)
    await expect(snapshots.next()).resolves.toMatchObject({ value: { matchCount: 1 } })
  })

  it('starts with an empty log if the file is damaged, and does not delete the damaged file', async () => {
    fs.writeFileSync(path.join(dataDirectory, 'loupe.duckdb'), 'not a database'.repeat(1_000))
    const activityLog = openActivityLog()
    activityLog.record(configChange)
    await closeActivityLog(activityLog)
    expect((await readActivityLog(openActivityLog())).matchCount).toBe(1)
    expect(fs.readdirSync(dataDirectory).some((name) => name.includes('unreadable'))).toBe(true)
  })

  it('rejects reads if DuckDB is missing, but `record` does not throw', async () => {
    const activityLog = openActivityLog(new ManualClock(), {
      load: () => Promise.reject(new TypeError('no such module')),
    })
    activityLog.record(configChange)
    await expect(readActivityLog(activityLog)).rejects.toMatchObject({
      code: 'unsupported',
      message: 'DuckDB cannot be used: no such module',
    })
  })
})

describe('an entry that is stored ahead', () => {
  const request = { kind: 'electLeaders', identity: { cluster: 'c1' } } as const
  const undo = { type: 'deleteTopic', topic: 'orders', boundTo: { cluster: 'c1' } } as const
  const entry = { ...configChange, key: 'k', undo }
  const unanswered = { ...entry, error: 'Unknown.', doubt: { request, reason: 'Lost.', isLate: true } }

  it('is hidden until its outcome replaces it, and keeps its place', async () => {
    const activityLog = openActivityLog()
    await activityLog.recordAhead([unanswered])
    expect(await readActivityLog(activityLog)).toMatchObject({ entries: [], failedCount: 0 })
    expect(await activityLog.listUnsettled(stagingId)).toEqual([])
    activityLog.record({ ...configChange, objectName: 'later' })
    activityLog.record(entry)
    await activityLog.flush()
    expect((await readActivityLog(activityLog)).entries).toMatchObject([
      { objectName: 'later' },
      { objectName: 'orders', error: null, undo },
    ])
  })

  it('is unknown after a crash, and offers its undo only when it is settled', async () => {
    const crashedLog = openActivityLog()
    await crashedLog.recordAhead([unanswered])
    await closeActivityLog(crashedLog)
    const activityLog = openActivityLog()
    expect((await readActivityLog(activityLog)).entries).toMatchObject([{ id: 1, doubt: 'open', undo: null }])
    const unsettled = await activityLog.listUnsettled(stagingId)
    expect(unsettled).toMatchObject([unanswered])
    for (const each of unsettled) activityLog.record({ ...each, error: null, doubt: undefined })
    expect(await activityLog.listUnsettled(stagingId)).toEqual([])
    expect((await readActivityLog(activityLog)).entries).toMatchObject([{ id: 1, error: null, undo }])
  })
})

describe('the inbox of commands', () => {
  const inboxFolder = () => path.join(dataDirectory, 'activity-inbox')
  const openCommandLog = (options: Partial<DatabaseOptions> = {}) =>
    openActivityLog(new ManualClock(), options, true)
  const withoutDatabase = { load: () => Promise.reject(new TypeError('DuckDB was loaded')) }

  /** Changes, undos, undos of undos, deletions, and outcomes of entries that were stored ahead. */
  function createEntries(random: SeededRandom): NewActivityEntry[] {
    return Array.from({ length: 25 }, (_, index) => {
      const topic = `topic-${random.below(2)}`
      const setTo = () =>
        ({ type: 'topicConfig', topic, config: 'retention.ms', value: String(random.below(2)) }) as const
      const entry = { ...configChange, objectName: topic, after: `entry ${index}`, undo: setTo() }
      const kinds: NewActivityEntry[] = [
        entry,
        { ...entry, key: `key-${random.below(3)}` },
        { ...entry, isUndo: true, change: setTo() },
        { ...entry, isUndo: true, change: setTo(), error: 'Refused.' },
        { ...entry, undo: null, change: { type: 'deleteTopic', topic } },
      ]
      return kinds[random.below(kinds.length)] ?? entry
    })
  }

  it.each(listSeeds(1))('gives the same log as writing to the database, with seed %i', async (seed) => {
    const random = new SeededRandom(seed)
    const entries = createEntries(random)
    const direct = openActivityLog()
    for (const entry of entries) {
      direct.record(entry)
      await direct.flush()
    }
    const expected = await readActivityLog(direct)

    dataDirectory = createTemporaryFolder()
    const app = openActivityLog()
    for (const entry of entries) {
      const writer = random.below(4) === 0 ? app : openCommandLog(withoutDatabase)
      writer.record(entry)
      expect(await writer.close()).toBeNull()
      if (writer === app || random.below(4) > 0) continue
      // A crash after the intake, before its files are deleted.
      const copy = createTemporaryFolder()
      fs.cpSync(inboxFolder(), copy, { recursive: true })
      await readActivityLog(app)
      fs.cpSync(copy, inboxFolder(), { recursive: true })
    }
    expect(await readActivityLog(app)).toEqual(expected)
    expect(fs.readdirSync(inboxFolder())).toEqual([])
  })

  it('is taken in by the command that finds it full', async () => {
    const command = openCommandLog()
    command.record(configChange)
    await command.flush()
    const [name = ''] = fs.readdirSync(inboxFolder())
    const text = fs.readFileSync(path.join(inboxFolder(), name), 'utf8')
    for (let index = 1; index < MAX_INBOX_FILES; index += 1)
      fs.writeFileSync(
        path.join(inboxFolder(), `9${index}.v1.json`),
        text.replace('"key":"', `"key":"${index}`),
      )
    command.record({ ...configChange, objectName: 'last' })
    await command.flush()
    expect(fs.readdirSync(inboxFolder())).toEqual([])
    const { entries, matchCount } = await readActivityLog(command)
    expect([entries[0]?.objectName, matchCount]).toEqual(['last', MAX_INBOX_FILES + 1])
  })

  it('reports a damaged file, and leaves the file of a later release', async () => {
    const command = openCommandLog()
    command.record(configChange)
    await command.flush()
    fs.writeFileSync(path.join(inboxFolder(), '0.v1.json'), '{"version":1,"entr')
    fs.writeFileSync(path.join(inboxFolder(), '1.v2.json'), '{"version":2}')
    expect((await readActivityLog(command)).matchCount).toBe(1)
    expect(listSetAsideFiles(dataDirectory)).toMatchObject([{ name: 'activity-inbox/0.v1.json' }])
    expect(fs.readdirSync(inboxFolder())).toContain('1.v2.json')
  })

  it('says why it could not be written', async () => {
    fs.writeFileSync(inboxFolder(), '')
    const command = openCommandLog()
    command.record(configChange)
    expect(await command.close()).toMatch(/activity-inbox/)
  })
})
