import { setImmediate } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { ManualClock } from '../base/clock.ts'
import { DiskError } from '../base/disk.ts'
import { silentLogger } from '../base/logger.ts'
import { SeededRandom } from '../base/random.ts'
import { MemoryDisk } from '../testing/memory-disk.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import { ZERO_UUID } from '../wire/reader.ts'
import { encodeBatch } from '../wire/record-batch-records.ts'
import { HIGH_WATERMARK_FILE } from './checkpoint.ts'
import { LogDirectories } from './log-directories.ts'
import { DEFAULT_LOG_MANAGER_SETTINGS } from './log-manager.ts'
import { DEFAULT_LOG_CONFIG } from './log-types.ts'
import type { PartitionLog } from './partition-log.ts'

const CHECKPOINT_MS = DEFAULT_LOG_MANAGER_SETTINGS.highWatermarkCheckpointIntervalMs
const TOPIC_ID = 'AAECAwQFBgcICQoLDA0ODw'
const [A, B] = ['dirA00000000000000000A', 'dirB00000000000000000A'] as const
const request = {
  topic: 't',
  partition: 0,
  topicId: TOPIC_ID,
  config: DEFAULT_LOG_CONFIG,
  directoryId: ZERO_UUID,
}

function openAll(disk: MemoryDisk, clock = new ManualClock()): LogDirectories {
  return LogDirectories.open({
    directories: [
      { path: '/a', directoryId: A, problem: null },
      { path: '/b', directoryId: B, problem: null },
    ],
    runtime: { disk, clock, random: new SeededRandom(3) },
    logger: silentLogger,
  })
}

function append(log: PartitionLog, value: string): void {
  const records = encodeBatch({ records: [{ timestampMs: 1_000, key: null, value: Buffer.from(value) }] })
  log.appendAsLeader(records, { leaderEpoch: 0, origin: 'client' })
}

function copyAll(source: PartitionLog, target: PartitionLog): void {
  const { records } = source.read({
    fetchOffset: 0,
    maxBytes: 1e6,
    minOneMessage: true,
    upperBoundOffset: source.logEndOffset,
  })
  target.appendAsFollower(Buffer.from(records))
}

/** Creates a partition with three records in /a, and a complete copy in /b. */
function createLogWithCopy() {
  const disk = new MemoryDisk()
  const logs = openAll(disk)
  const current = logs.open(request)
  for (const value of ['x', 'y', 'z']) append(current, value)
  current.advanceHighWatermark(3)
  const { manager } = logs.at('/b')
  const future = manager.futures.open(request)
  copyAll(current, future)
  return { disk, logs, current, target: { manager, syncedTo: 0 } }
}

/** Also waits for the checkpoint, which is written in the background. */
async function advance(clock: ManualClock, durationMs: number): Promise<void> {
  clock.advance(durationMs)
  await setImmediate()
}

describe('LogDirectories', () => {
  it('creates a partition in the directory with the fewest partitions, and finds it after a restart', () => {
    const disk = new MemoryDisk()
    const logs = openAll(disk)
    for (const partition of [0, 1, 2, 3]) logs.open({ ...request, partition })
    expect(logs.online.map(({ manager }) => manager.openCount)).toEqual([2, 2])
    const reopened = openAll(disk.clone())
    for (const partition of [3, 2, 1, 0]) reopened.open({ ...request, partition })
    expect(
      reopened.online.map(({ manager }) =>
        [...manager.logs()].map((log) => log.partition).sort((a, b) => a - b),
      ),
    ).toEqual([
      [0, 2],
      [1, 3],
    ])
  })

  it('takes a directory offline at the first disk fault, and reports the partitions in it', () => {
    const disk = new MemoryDisk()
    const clock = new ManualClock()
    const logs = openAll(disk, clock)
    const [first, second] = [logs.open(request), logs.open({ ...request, partition: 1 })]
    const failedPaths: string[] = []
    logs.onFailed(({ path, logs: lostLogs }) => {
      expect(lostLogs).toEqual(new Set([first]))
      failedPaths.push(path)
    })
    disk.failWriteOf = (path) => path.startsWith('/a/')
    expect(() => append(first, 'x')).toThrow(/injected/)
    clock.advance(1)
    disk.failWriteOf = () => false
    expect(failedPaths).toEqual(['/a'])
    expect(logs.failedIds).toEqual([A])
    expect(() => append(first, 'x')).toThrow(/closed/)
    append(second, 'x')
    expect(() => logs.open({ ...request, partition: 2, directoryId: A })).toThrow(/has failed/)
    expect(logs.directoryOf(logs.open({ ...request, partition: 2 }))?.path).toBe('/b')
  })

  it('keeps a directory with a full disk online', () => {
    const disk = new MemoryDisk()
    const logs = openAll(disk)
    const log = logs.open(request)
    disk.freeBytes = 0
    expect(() => append(log, 'x')).toThrow(/full/)
    disk.freeBytes = 1_000_000
    append(log, 'x')
    expect(logs.online.length).toBe(2)
  })

  it('takes a directory with a full disk offline on request, but keeps the last online directory', () => {
    const disk = new MemoryDisk()
    const clock = new ManualClock()
    const logs = openAll(disk, clock)
    const [first, second] = [logs.open(request), logs.open({ ...request, partition: 1 })]
    const failedPaths: string[] = []
    logs.onFailed(({ path }) => failedPaths.push(path))
    const diskError = new DiskError('DISK_FULL', '/a/t-0', 'no space left')
    logs.failFullDirectory(first, diskError)
    logs.failFullDirectory(first, diskError)
    logs.failFullDirectory(second, diskError)
    clock.advance(1)
    expect(failedPaths).toEqual(['/a'])
    expect(() => append(first, 'x')).toThrow(/closed/)
    append(second, 'x')
  })

  it('keeps a directory with a full disk online when no other directory has space', () => {
    const disk = new MemoryDisk()
    const logs = openAll(disk)
    const log = logs.open(request)
    disk.freeBytes = 100
    logs.failFullDirectory(log, new DiskError('DISK_FULL', '/a/t-0', 'no space left'))
    disk.freeBytes = 1_000_000
    append(log, 'x')
    expect(logs.online.length).toBe(2)
  })

  it('detects a deleted directory within a checkpoint interval, even if the directory is idle', async () => {
    for (const isIdle of [true, false]) {
      const disk = new MemoryDisk()
      const clock = new ManualClock()
      const logs = openAll(disk, clock)
      const first = logs.open(request)
      append(first, 'x')
      logs.start()
      await advance(clock, CHECKPOINT_MS)
      disk.rename('/a', '/elsewhere')
      if (!isIdle) {
        append(first, 'y')
        first.advanceHighWatermark(2)
      }
      await advance(clock, CHECKPOINT_MS + 1)
      expect(logs.failedIds).toEqual([A])
      expect(disk.exists('/a')).toBe(false)
    }
  })

  it('detects a deleted directory when a partition is created, and does not create the directory again', () => {
    const disk = new MemoryDisk()
    const logs = openAll(disk)
    const first = logs.open(request)
    disk.rename('/a', '/elsewhere')
    expect(() => logs.open({ ...request, partition: 1, directoryId: A })).toThrow(/log directory was deleted/)
    expect(logs.failedIds).toEqual([A])
    expect(disk.exists('/a')).toBe(false)
    expect(logs.directoryOf(first)).toBe(null)
  })

  it('keeps a directory online when folders or checkpoints are missing or the disk is full', async () => {
    const disk = new MemoryDisk()
    const clock = new ManualClock()
    const logs = openAll(disk, clock)
    const first = logs.open(request)
    const second = logs.open({ ...request, partition: 1, directoryId: A })
    append(first, 'x')
    append(second, 'x')
    logs.start()
    await advance(clock, CHECKPOINT_MS)
    disk.removeTree('/a/t-1')
    disk.removeFile(`/a/${HIGH_WATERMARK_FILE}`)
    expect(() => logs.open({ ...request, partition: 2, directoryId: A })).not.toThrow()
    await advance(clock, CHECKPOINT_MS)
    expect(disk.exists(`/a/${HIGH_WATERMARK_FILE}`)).toBe(true)
    disk.freeBytes = 0
    first.advanceHighWatermark(1)
    await advance(clock, CHECKPOINT_MS)
    expect(logs.failedIds).toEqual([])
  })

  it('replaces a log with a copy and keeps the high watermark', async () => {
    const { disk, logs, current, target } = createLogWithCopy()
    const log = logs.replaceWithCopy(current, target)
    expect(log).toMatchObject({ logEndOffset: 3, highWatermark: 3, logStartOffset: 0 })
    append(log, 'more')
    expect(disk.list('/a').some(({ name }) => name === 't-0')).toBe(false)
    await logs.close()
    const reopened = openAll(disk.clone())
    expect(reopened.directoryOf(reopened.open(request))?.path).toBe('/b')
    expect(reopened.open(request).logEndOffset).toBe(4)
  })

  it('keeps the complete log in exactly one directory after a crash at any step of a replica move', () => {
    let hasEnded = false
    for (let steps = 0; !hasEnded; steps += 1) {
      const { disk, logs, current, target } = createLogWithCopy()
      disk.changesUntilKill = steps
      try {
        logs.replaceWithCopy(current, target)
        hasEnded = true
      } catch (error) {
        if (!(error instanceof KafkaError)) throw error
      }
      const reopened = openAll(disk.clone())
      const log = reopened.open(request)
      expect(log.logEndOffset, `after ${steps} changes`).toBe(3)
      expect(
        reopened.online.filter(({ manager }) => manager.compareTopicId('t', 0, TOPIC_ID) !== 'none').length,
      ).toBe(1)
      expect(steps).toBeLessThan(50)
    }
  })

  it('keeps the synced records after a power failure at any step of a replica move', async () => {
    let hasEnded = false
    for (let steps = 0; !hasEnded; steps += 1) {
      const { disk, logs, current, target } = createLogWithCopy()
      await current.flush()
      await target.manager.futures.get('t', 0)?.flush()
      disk.changesUntilKill = steps
      try {
        logs.replaceWithCopy(current, { ...target, syncedTo: 3 })
        hasEnded = true
      } catch (error) {
        if (!(error instanceof KafkaError)) throw error
      }
      for (let seed = 1; seed <= 10; seed += 1) {
        const reopened = openAll(disk.afterPowerLoss(new SeededRandom(seed)))
        expect(reopened.open(request).logEndOffset, `after ${steps} changes, seed ${seed}`).toBe(3)
      }
    }
  })

  it('keeps using the current log when the copy cannot replace it, even after a restart', () => {
    const { disk, logs, current, target } = createLogWithCopy()
    disk.failWriteOf = (path) => path.startsWith('/b/')
    expect(() => logs.replaceWithCopy(current, target)).toThrow(KafkaError)
    disk.failWriteOf = () => false
    append(current, 'more')
    const reopened = openAll(disk.clone())
    const log = reopened.open(request)
    expect(log.logEndOffset).toBe(4)
    expect(reopened.directoryOf(log)?.path).toBe('/a')
  })

  it('lists future replicas whose current replica no longer exists, so that they can be deleted', () => {
    const { disk, logs, target } = createLogWithCopy()
    logs.at('/a').manager.delete('t', 0)
    expect(target.manager.storedPartitions()).toEqual([])
    expect(logs.storedPartitions()).toEqual([{ topic: 't', partition: 0, topicId: null }])
    logs.delete('t', 0)
    expect(logs.storedPartitions()).toEqual([])
    expect(disk.list('/b').filter(({ isDirectory }) => isDirectory)).toEqual([])
  })

  it('throws LOG_DIR_NOT_FOUND for a path that is not a log directory of the broker', () => {
    expect(() => openAll(new MemoryDisk()).at('/c')).toThrow(/not a log directory/)
  })
})
