/** Tests the database on a full disk. The disk is a small tmpfs, which only root can mount. */
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { systemRuntime } from '#broker'
import { silentLogger } from '#broker/base/logger'
import { ConnectionId } from '#contract/values'
import { Database } from '../store/database.ts'
import { HISTORY_SCHEMA, HistoryStore } from './history/history-store.ts'
import type { Sample } from './history/snapshot-samples.ts'
import { SNAPSHOTS_SCHEMA, Snapshots } from './offsets/snapshots.ts'

const CONNECTION = ConnectionId.parse('disk')
const PARTITION_COUNT = 20_000
const MAX_SAMPLES = 200

function mountSmallDisk(): string | null {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-full-'))
  try {
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=16m', 'tmpfs', folder], { stdio: 'ignore' })
    return folder
  } catch {
    fs.rmdirSync(folder) // the test is skipped if the user is not root or has no mount program
    return null
  }
}

const disk = mountSmallDisk()

describe.runIf(disk !== null)('a full disk', () => {
  const dataDirectory = disk ?? ''
  const schema = HISTORY_SCHEMA + SNAPSHOTS_SCHEMA
  const database = new Database({ dataDirectory, logger: silentLogger, schema })
  afterAll(async () => {
    await database.close()
    execFileSync('umount', [dataDirectory])
    fs.rmdirSync(dataDirectory)
  })

  it('loses samples but keeps offset snapshots, and resumes when space is free', async () => {
    const filler = path.join(dataDirectory, 'filler')
    fs.writeFileSync(filler, Buffer.alloc(8_000_000))
    const store = new HistoryStore(database)
    const samples = Array.from({ length: PARTITION_COUNT }, (_, partition): Sample => {
      const counts = { lagRecords: partition * 7919, consumedCount: partition * 31, producedCount: partition }
      return { groupId: 'billing', topic: 'orders', partition, ...counts }
    })
    const add = (index: number) => store.add(CONNECTION, { timeMs: index * 10_000, seconds: 10, samples })
    let failure: unknown = null
    for (let index = 1; index <= MAX_SAMPLES && failure === null; index += 1)
      await add(index).catch((error: unknown) => (failure = error))
    expect(String(failure)).toMatch(/space|full|disk|write/i)
    expect(store.storageProblem).toBe('The disk that holds the data directory is full.')
    const snapshots = new Snapshots({ database, clock: systemRuntime.clock, logger: silentLogger })
    const group = { connectionId: CONNECTION, groupId: 'billing' }
    const offsets = [{ topic: 'orders', partition: 0, offset: 4, metadata: 'm' }]
    const { id } = await snapshots.save(group, { reason: 'Before: Earliest', offsets })
    expect(await snapshots.offsetsOf(group, id)).toEqual(offsets)
    fs.rmSync(filler)
    await expect.poll(() => add(MAX_SAMPLES + 1).then(() => 'stored', String)).toBe('stored')
    expect(store.storageProblem).toBeNull()
  })

  it('keeps the samples if the hourly cleanup or the start of the app fails', async () => {
    const countSamples = async () =>
      (await database.run('SELECT count(*) AS count FROM history_partitions'))[0]
    const before = await countSamples()
    const filler = path.join(dataDirectory, 'filler')
    const fill = () => expect(() => fs.writeFileSync(filler, Buffer.alloc(20_000_000))).toThrow('ENOSPC')
    fill()
    await expect(new HistoryStore(database).tidy(0)).rejects.toThrow(/space/)
    fs.rmSync(filler)
    expect(await countSamples()).toEqual(before)
    await database.close()
    fill()
    const updated = new Database({
      dataDirectory,
      logger: silentLogger,
      schema: 'CREATE TABLE added (a INTEGER)',
    })
    await expect(updated.run('SELECT 1')).rejects.toThrow(/space/)
    fs.rmSync(filler)
    expect(await updated.run('SELECT count(*) AS count FROM history_partitions')).toEqual([before])
    await updated.close()
  })
})
