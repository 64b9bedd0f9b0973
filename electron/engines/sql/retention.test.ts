import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { RunHistory } from '../../services/sql/run-history.ts'
import { SnapshotStore } from './topics/snapshot-store.ts'
import { emptyContent } from './topics/topic-content.ts'

const folder = createTemporaryFolder()

it('deletes the least recently used snapshot, and ignores a damaged snapshot', () => {
  const store = new SnapshotStore(path.join(folder, 'snapshots'))
  const [usedFile = ''] = ['used', 'unused'].map((key, index) => {
    fs.writeFileSync(path.join(folder, key), Buffer.alloc(10_000))
    const file =
      store.save(
        key,
        { takenAtMs: 0, log: [], marks: [], mayBeCompacted: false, content: emptyContent(), files: [] },
        [path.join(folder, key)],
      ).files[0]?.path ?? ''
    fs.utimesSync(path.dirname(file), index, index)
    return file
  })
  store.find('used')
  store.shrinkTo(15_000)
  expect(store.find('unused')).toBeNull()
  expect(store.find('used')).not.toBeNull()
  fs.truncateSync(usedFile, 10)
  expect(store.find('used')).toBeNull()
})

it('deletes old query results, and keeps pinned results even after a restart', () => {
  const history = new RunHistory(folder, silentLogger)
  fs.mkdirSync(path.join(folder, 'results'))
  const result = {
    columns: [],
    rowCount: 1,
    isTruncated: false,
    readRecords: 0,
    readBytes: 0,
    snapshotAtMs: null,
    caveats: [],
  }
  const [pinnedRunId = '', oldRunId = ''] = Array.from({ length: 32 }, (_, index) => {
    const id = randomUUID()
    fs.writeFileSync(history.resultFilePath(id), '')
    history.add({
      id,
      connectionId: LOCAL_CONNECTION_ID,
      text: '',
      parameters: {},
      startedAtMs: 0,
      elapsedMs: 0,
      result,
      error: null,
      hasRows: true,
      isPinned: index === 0,
    })
    return id
  })
  expect(fs.existsSync(history.resultFilePath(oldRunId))).toBe(false)
  const restartedHistory = new RunHistory(folder, silentLogger)
  expect(fs.existsSync(restartedHistory.getStoredResult(pinnedRunId).resultFile)).toBe(true)
  expect(() => restartedHistory.getStoredResult(oldRunId)).toThrow('no longer stored')
})

it('opens the notes in a history of version 0.4.0 as caveats', () => {
  const result = {
    columns: [],
    rowCount: 0,
    isTruncated: false,
    readRecords: 0,
    readBytes: 0,
    snapshotAtMs: null,
    notes: ['Cut.'],
  }
  const run = {
    id: randomUUID(),
    connectionId: 'local',
    text: '',
    parameters: { notes: 'mine' },
    startedAtMs: 0,
    elapsedMs: 0,
  }
  const data = [{ ...run, result, error: null, hasRows: false, isPinned: false }]
  fs.writeFileSync(path.join(folder, 'history.json'), JSON.stringify({ version: 0, data }))
  expect(new RunHistory(folder, silentLogger).runs).toMatchObject([
    { ...run, result: { caveats: [{ message: 'Cut.' }] } },
  ])
})
