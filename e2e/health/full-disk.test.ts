/** Tests the database on a full disk. The disk is a small tmpfs, which only root can mount. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { systemRuntime } from '#broker/system'
import { mountSmallDisk } from '#broker/testing/small-disk'
import { ConnectionId } from '#contract/values'
import { HistoryStore } from '../../electron/services/history/history-store.ts'
import type { Sample } from '../../electron/services/history/snapshot-samples.ts'
import { SnapshotStore } from '../../electron/services/offsets/snapshot-store.ts'
import { Database } from '../../electron/store/database.ts'
import { DATABASE_MIGRATIONS } from '../../electron/store/database-migrations.ts'

const CONNECTION_ID = ConnectionId.parse('disk')
const DISK_SIZE_MIB = 16
const PARTITION_COUNT = 20_000
const MAX_SAMPLES = 200

const disk = mountSmallDisk(DISK_SIZE_MIB)

describe('a full disk', disk.requirement, () => {
  const database = new Database({ dataDirectory: disk.directory, logger: silentLogger })
  afterAll(async () => {
    await database.close()
    disk.unmount()
  })

  it('rejects new samples but still saves offset snapshots, and stores samples again after space is freed', async () => {
    const fillerFile = path.join(disk.directory, 'filler')
    fs.writeFileSync(fillerFile, Buffer.alloc(8_000_000))
    const store = new HistoryStore(database)
    const samples = Array.from({ length: PARTITION_COUNT }, (_, partition): Sample => {
      const counts = { lagRecords: partition * 7919, consumedCount: partition * 31, producedCount: partition }
      return { groupId: 'billing', topic: 'orders', partition, ...counts }
    })
    const addSample = (index: number) =>
      store.add(CONNECTION_ID, { timeMs: index * 10_000, seconds: 10, samples })
    let failure: unknown = null
    for (let index = 1; index <= MAX_SAMPLES && failure === null; index += 1)
      await addSample(index).catch((error: unknown) => (failure = error))
    expect(String(failure)).toMatch(/space|full|disk|write/i)
    expect(store.storageProblem).toBe('The disk that holds the data directory is full.')
    const snapshotStore = new SnapshotStore({ database, clock: systemRuntime.clock, logger: silentLogger })
    const group = { connectionId: CONNECTION_ID, groupId: 'billing' }
    const offsets = [{ topic: 'orders', partition: 0, offset: 4, metadata: 'm' }]
    const { id } = await snapshotStore.save(group, { reason: 'Before: Earliest', offsets })
    expect((await snapshotStore.load(group, id)).offsets).toEqual(offsets)
    fs.rmSync(fillerFile)
    await addSample(MAX_SAMPLES + 1)
    expect(store.storageProblem).toBeNull()
  })

  it('keeps the stored samples if the retention cleanup or a schema upgrade fails', async () => {
    const countSamples = async () =>
      (await database.run('SELECT count(*) AS count FROM history_partitions'))[0]
    const countBefore = await countSamples()
    const fillerFile = path.join(disk.directory, 'filler')
    const fillDisk = () =>
      expect(() => fs.writeFileSync(fillerFile, Buffer.alloc(20_000_000))).toThrow('ENOSPC')
    fillDisk()
    await expect(new HistoryStore(database).applyRetention(0)).rejects.toThrow(/space/)
    fs.rmSync(fillerFile)
    expect(await countSamples()).toEqual(countBefore)
    await database.close()
    fillDisk()
    const upgradedDatabase = new Database({
      dataDirectory: disk.directory,
      logger: silentLogger,
      migrations: [...DATABASE_MIGRATIONS, 'CREATE TABLE added (a INTEGER)'],
    })
    await expect(upgradedDatabase.run('SELECT 1')).rejects.toThrow(/space/)
    fs.rmSync(fillerFile)
    expect(await upgradedDatabase.run('SELECT count(*) AS count FROM history_partitions')).toEqual([
      countBefore,
    ])
    await upgradedDatabase.close()
  })
})
