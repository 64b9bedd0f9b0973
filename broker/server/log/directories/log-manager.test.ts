import { setImmediate } from 'node:timers/promises'
import { describe, expect, it, vi } from 'vitest'
import { ManualClock } from '../../../base/clock.ts'
import { silentLogger } from '../../../base/logger.ts'
import { SeededRandom } from '../../../base/random.ts'
import type { Disk } from '../../../base/runtime/disk.ts'
import { encodeMarkerBatch } from '../../../protocol/control-record.ts'
import { encodeBatch } from '../../../protocol/record-batch-records.ts'
import { ignoreCase } from '../../../testing/case-folding-disk.ts'
import { append, readAll, TEST_TOPIC_ID } from '../../../testing/log-fixture.ts'
import { MemoryDisk } from '../../../testing/memory-disk.ts'
import type { LogConfig } from '../../config/log-config.ts'
import { DEFAULT_LOG_CONFIG } from '../log-types.ts'
import { LogManager } from './log-manager.ts'
import type { LogManagerSettings } from './log-manager-settings.ts'

const OTHER_TOPIC_ID = 'BBBBBBBBBBBBBBBBBBBBBA'

function openManager(disk: Disk, clock = new ManualClock(), settings: Partial<LogManagerSettings> = {}) {
  const runtime = { disk, clock, random: new SeededRandom(1) }
  return LogManager.open({ directory: '/data', runtime, logger: silentLogger, settings })
}

function createOpenRequest(
  topic: string,
  partition: number,
  config: Partial<LogConfig> = {},
  topicId = TEST_TOPIC_ID,
) {
  return { topic, partition, topicId, config: { ...DEFAULT_LOG_CONFIG, ...config } }
}

describe('LogManager', () => {
  it('creates a partition, and opens it without recovery after a clean shutdown', async () => {
    const disk = new MemoryDisk()
    const firstManager = openManager(disk)
    expect(firstManager.hadCleanShutdown).toBe(false)
    const log = firstManager.open(createOpenRequest('orders', 3))
    append(log, ['a', 'b'])
    log.advanceHighWatermark(1)
    await firstManager.close()
    expect(disk.openFileCount).toBe(0)
    const secondManager = openManager(disk)
    expect(secondManager.hadCleanShutdown).toBe(true)
    expect(secondManager.storedPartitions()).toEqual([
      { topic: 'orders', partition: 3, topicId: TEST_TOPIC_ID },
    ])
    expect(secondManager.get('orders', 3)).toBeUndefined()
    const reopenedLog = secondManager.open(createOpenRequest('orders', 3))
    expect(reopenedLog).toMatchObject({ logEndOffset: 2, highWatermark: 1 })
    expect(openManager(disk).hadCleanShutdown).toBe(false)
  })

  it.each(['has failed', 'has not begun'])(
    'recovers a log after a shutdown at which its recovery %s',
    async (state) => {
      const disk = new MemoryDisk()
      const request = createOpenRequest('orders', 0)
      const crashingManager = openManager(disk)
      const log = crashingManager.open(request)
      const producer = { producerId: 1, producerEpoch: 0 }
      const records = [{ timestampMs: 1, key: null, value: Buffer.from('aborted') }]
      const batch = encodeBatch({ ...producer, records, baseSequence: 0, isTransactional: true })
      log.appendAsLeader(batch, { leaderEpoch: 0, origin: 'client' })
      const marker = encodeMarkerBatch({ ...producer, isCommit: false, coordinatorEpoch: 0, timestampMs: 1 })
      log.appendAsLeader(marker, { leaderEpoch: 0, origin: 'coordinator' })
      crashingManager.closeWithoutWriting()
      disk.overwrite('/data/orders-0/00000000000000000000.txnindex', Buffer.alloc(0)) // it was not synced

      const stoppingManager = openManager(disk)
      disk.isFullAt = (path) => path.endsWith('.txnindex')
      if (state === 'has failed') expect(() => stoppingManager.open(request)).toThrow('disk is full')
      disk.isFullAt = () => false
      await stoppingManager.close()

      const manager = openManager(disk)
      expect(manager.open(request).abortedTransactions(0, 2)).toMatchObject([
        { firstOffset: 0, lastOffset: 1 },
      ])
      await manager.close()
      expect(openManager(disk).hadCleanShutdown).toBe(true)
    },
  )

  it('writes files in the same format as Kafka', async () => {
    const disk = new MemoryDisk()
    const manager = openManager(disk)
    append(manager.open(createOpenRequest('my-topic', 0)), ['a'])
    await manager.close()
    expect(disk.copyFileContent('/data/recovery-point-offset-checkpoint').toString()).toBe(
      '0\n1\nmy-topic 0 1\n',
    )
    expect(disk.copyFileContent('/data/my-topic-0/partition.metadata').toString()).toBe(
      `version: 0\ntopic_id: ${TEST_TOPIC_ID}`,
    )
    expect(disk.copyFileContent('/data/my-topic-0/leader-epoch-checkpoint').toString()).toBe('0\n1\n0 0\n')
    expect(disk.exists('/data/.kafka_cleanshutdown')).toBe(true)
    expect(disk.exists('/data/my-topic-0/00000000000000000000.log')).toBe(true)
  })

  it('keeps no files open for fifty empty partitions', () => {
    const disk = new MemoryDisk()
    const manager = openManager(disk)
    for (let partition = 0; partition < 50; partition += 1)
      manager.open(createOpenRequest('__consumer_offsets', partition))
    expect(disk.openFileCount).toBe(0)
  })

  it('removes a deleted partition immediately, and deletes the files after `file.delete.delay.ms`', () => {
    const disk = new MemoryDisk()
    const clock = new ManualClock()
    const manager = openManager(disk, clock)
    append(manager.open(createOpenRequest('orders', 0, { fileDeleteDelayMs: 500 })), ['a'])
    manager.delete('orders', 0)
    manager.delete('never-there', 0)
    expect(manager.get('orders', 0)).toBeUndefined()
    expect(manager.storedPartitions()).toEqual([])
    const pendingDeletionCount = () =>
      disk.list('/data').filter((entry) => entry.name.endsWith('-delete')).length
    expect(pendingDeletionCount()).toBe(1)
    clock.advance(500)
    expect(pendingDeletionCount()).toBe(0)
    expect(manager.open(createOpenRequest('orders', 0)).logEndOffset).toBe(0)
  })

  it('does not restore the records of a deleted topic when a topic with the same name is created', async () => {
    const disk = new MemoryDisk()
    const firstManager = openManager(disk)
    append(firstManager.open(createOpenRequest('orders', 0)), ['old'])
    expect(firstManager.open(createOpenRequest('orders', 0, {}, OTHER_TOPIC_ID)).logEndOffset).toBe(0)
    await firstManager.close()
    const secondManager = openManager(disk)
    append(secondManager.open(createOpenRequest('orders', 0, {}, OTHER_TOPIC_ID)), ['newer'])
    await secondManager.close()
    const thirdManager = openManager(disk)
    expect(thirdManager.open(createOpenRequest('orders', 0, {}, TEST_TOPIC_ID)).logEndOffset).toBe(0)
  })

  it('runs retention and writes checkpoints periodically', async () => {
    const disk = new MemoryDisk()
    const clock = new ManualClock()
    const manager = openManager(disk, clock, { retentionCheckIntervalMs: 10_000 })
    manager.start()
    const log = manager.open(createOpenRequest('orders', 0, { retentionMs: 60_000 }))
    append(log, ['a'], { timestampMs: clock.nowMs() })
    log.advanceHighWatermark(1)
    clock.advance(50_000)
    expect(log.logStartOffset).toBe(0)
    clock.advance(30_000)
    expect(log.logStartOffset).toBe(1)
    await setImmediate()
    expect(disk.copyFileContent('/data/replication-offset-checkpoint').toString()).toBe('0\n1\norders 0 1\n')
    expect(disk.copyFileContent('/data/log-start-offset-checkpoint').toString()).toBe('0\n1\norders 0 1\n')
  })

  it('does not block the thread while the high watermark checkpoint is written to a slow disk', async () => {
    const disk = new MemoryDisk()
    const clock = new ManualClock()
    const writeAllowed = Promise.withResolvers<void>()
    const write = disk.writeFile.bind(disk)
    vi.spyOn(disk, 'writeFile').mockImplementation((...args) =>
      writeAllowed.promise.then(() => write(...args)),
    )
    const manager = openManager(disk, clock)
    manager.start()
    const log = manager.open(createOpenRequest('orders', 0))
    append(log, ['a'])
    clock.advance(5_000)
    expect(disk.exists('/data/replication-offset-checkpoint')).toBe(false)
    log.advanceHighWatermark(1)
    await manager.close()
    writeAllowed.resolve()
    await setImmediate()
    // The delayed background write has older offsets, so it must not replace the checkpoint that was written at
    // shutdown.
    expect(disk.copyFileContent('/data/replication-offset-checkpoint').toString()).toBe('0\n1\norders 0 1\n')
  })

  it('does not restore deleted records after a crash', () => {
    const disk = new MemoryDisk()
    const manager = openManager(disk)
    const log = manager.open(createOpenRequest('orders', 0))
    append(log, ['a', 'b', 'c'])
    log.advanceHighWatermark(3)
    log.deleteRecordsBefore(2)
    const reopenedLog = openManager(disk.clone()).open(createOpenRequest('orders', 0))
    expect(readAll(reopenedLog).map((record) => record.value)).toEqual(['c'])
  })

  it('writes no clean shutdown file when a log could not be closed', async () => {
    const disk = new MemoryDisk()
    const manager = openManager(disk)
    append(manager.open(createOpenRequest('orders', 0)), ['a'])
    disk.freeBytes = 0
    await manager.close()
    expect(disk.exists('/data/.kafka_cleanshutdown')).toBe(false)
    expect(openManager(disk.clone()).open(createOpenRequest('orders', 0)).logEndOffset).toBe(1)
  })

  it('starts even when the checkpoints are corrupt', () => {
    const disk = new MemoryDisk()
    const manager = openManager(disk)
    append(manager.open(createOpenRequest('orders', 0)), ['a'])
    manager.checkpoint()
    disk.overwrite('/data/recovery-point-offset-checkpoint', Buffer.from('0\nmany\n'))
    expect(openManager(disk.clone()).open(createOpenRequest('orders', 0)).logEndOffset).toBe(1)
  })

  it('returns the total and free space of the disk', () => {
    const disk = new MemoryDisk()
    disk.freeBytes = 1_000_000
    const manager = openManager(disk)
    append(manager.open(createOpenRequest('orders', 0)), ['a'])
    expect(manager.diskSpace().usableBytes).toBe(disk.freeBytes)
  })

  it('includes the path in the error if a directory cannot be used', () => {
    const disk = new MemoryDisk()
    disk.bytesUntilKill = 0
    expect(() => {
      const manager = openManager(disk)
      manager.open(createOpenRequest('orders', 0))
    }).toThrow('/data/orders-0')
  })
})

describe('topics whose names differ only in letter case', () => {
  const lowerCase = createOpenRequest('orders', 0)
  const upperCase = createOpenRequest('Orders', 0, {}, OTHER_TOPIC_ID)
  const listFolders = (disk: Disk) =>
    disk.list('/data').flatMap(({ name }) => (name.endsWith('-0') ? [name] : []))

  it('have the folder names of Kafka on a disk that tells them apart', () => {
    const disk = new MemoryDisk()
    disk.hasWindowsRules = false
    const manager = openManager(disk)
    for (const request of [lowerCase, upperCase]) manager.open(request)
    expect(listFolders(disk).toSorted()).toEqual(['Orders-0', 'orders-0'])
  })

  it('keep their own records on a disk that ignores case, through restarts and deletions', async () => {
    const disk = ignoreCase(new MemoryDisk())
    let manager = openManager(disk)
    append(manager.open(lowerCase), ['a', 'b'])
    expect(manager.compareTopicId('Orders', 0, OTHER_TOPIC_ID)).toBe('none')
    manager.delete('ORDERS', 0)
    append(manager.open(upperCase), ['c'])
    expect(listFolders(disk).toSorted()).toEqual(['Orders+1-0', 'orders-0'])
    await manager.close()

    manager = openManager(disk)
    expect(
      manager
        .storedPartitions()
        .map(({ topic }) => topic)
        .toSorted(),
    ).toEqual(['Orders', 'orders'])
    expect([upperCase, lowerCase].map((request) => manager.open(request).logEndOffset)).toEqual([1, 2])
    manager.delete('orders', 0)
    await manager.close()

    manager = openManager(disk)
    expect([upperCase, lowerCase].map((request) => manager.open(request).logEndOffset)).toEqual([1, 0])
  })

  it('keep their own records when one of them moves in from another log directory', () => {
    const disk = ignoreCase(new MemoryDisk())
    const manager = openManager(disk)
    append(manager.open(lowerCase), ['a', 'b'])
    const futureLog = manager.futureLogs.open(upperCase)
    append(futureLog, ['c'])
    expect(manager.promoteFutureReplica(futureLog, { moveCount: 1, syncedOffset: 0 }).logEndOffset).toBe(1)
    expect(listFolders(disk).toSorted()).toEqual(['Orders+1-0', 'orders-0'])
    expect([manager.readMoveCount('Orders', 0), manager.readMoveCount('orders', 0)]).toEqual([1, 0])
  })
})
