import { setImmediate } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../../base/clock.ts'
import { silentLogger } from '../../../base/logger.ts'
import { SeededRandom } from '../../../base/random.ts'
import { DiskError } from '../../../base/runtime/disk.ts'
import { KafkaError } from '../../../protocol/kafka-error.ts'
import { ZERO_UUID } from '../../../protocol/reader.ts'
import { encodeBatch } from '../../../protocol/record-batch-records.ts'
import { listSeeds } from '../../../testing/case-counts.ts'
import { MemoryDisk } from '../../../testing/memory-disk.ts'
import { HIGH_WATERMARK_FILE } from '../checkpoint.ts'
import { DEFAULT_LOG_CONFIG } from '../log-types.ts'
import type { PartitionLog } from '../partition-log.ts'
import { LogDirectories } from './log-directories.ts'
import { DEFAULT_LOG_MANAGER_SETTINGS } from './log-manager-settings.ts'

const CHECKPOINT_INTERVAL_MS = DEFAULT_LOG_MANAGER_SETTINGS.highWatermarkCheckpointIntervalMs
const TOPIC_ID = 'AAECAwQFBgcICQoLDA0ODw'
const [DIRECTORY_A_ID, DIRECTORY_B_ID] = ['dirA00000000000000000A', 'dirB00000000000000000A'] as const
const openRequest = {
  topic: 't',
  partition: 0,
  topicId: TOPIC_ID,
  config: DEFAULT_LOG_CONFIG,
  directoryId: ZERO_UUID,
}

function openDirectories(
  disk: MemoryDisk,
  clock = new ManualClock(),
  problemOfB: string | null = null,
): LogDirectories {
  return LogDirectories.open({
    directories: [
      { path: '/a', directoryId: DIRECTORY_A_ID, problem: null },
      { path: '/b', directoryId: DIRECTORY_B_ID, problem: problemOfB },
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

/** Creates a partition with three records in /a, and a complete copy (a future replica) in /b. */
function createLogWithFutureReplica() {
  const disk = new MemoryDisk()
  const logs = openDirectories(disk)
  const currentLog = logs.open(openRequest)
  for (const value of ['x', 'y', 'z']) append(currentLog, value)
  currentLog.advanceHighWatermark(3)
  const { manager } = logs.getByPath('/b')
  const futureLog = manager.futureLogs.open(openRequest)
  copyAll(currentLog, futureLog)
  return { disk, logs, currentLog, target: { manager, syncedOffset: 0 } }
}

/** Advances the clock, and then waits for the checkpoint, which is written in the background. */
async function advance(clock: ManualClock, durationMs: number): Promise<void> {
  clock.advance(durationMs)
  await setImmediate()
}

describe('LogDirectories', () => {
  it('creates a partition in the directory with the fewest partitions, and finds it after a restart', () => {
    const disk = new MemoryDisk()
    const logs = openDirectories(disk)
    for (const partition of [0, 1, 2, 3]) logs.open({ ...openRequest, partition })
    expect(logs.online.map(({ manager }) => manager.openLogCount)).toEqual([2, 2])
    const reopenedDirectories = openDirectories(disk.clone())
    for (const partition of [3, 2, 1, 0]) reopenedDirectories.open({ ...openRequest, partition })
    expect(
      reopenedDirectories.online.map(({ manager }) =>
        [...manager.logs()].map((log) => log.partition).sort((a, b) => a - b),
      ),
    ).toEqual([
      [0, 2],
      [1, 3],
    ])
  })

  it('takes a directory offline at the first disk fault, and reports the partitions in that directory', () => {
    const disk = new MemoryDisk()
    const clock = new ManualClock()
    const logs = openDirectories(disk, clock)
    const [firstLog, secondLog] = [logs.open(openRequest), logs.open({ ...openRequest, partition: 1 })]
    const failedPaths: string[] = []
    logs.onFailed(({ path, logs: lostLogs }) => {
      expect(lostLogs).toEqual(new Set([firstLog]))
      failedPaths.push(path)
    })
    disk.shouldFailWrite = (path) => path.startsWith('/a/')
    expect(() => append(firstLog, 'x')).toThrow(/injected/)
    clock.advance(1)
    disk.shouldFailWrite = () => false
    expect(failedPaths).toEqual(['/a'])
    expect(logs.failedIds).toEqual([DIRECTORY_A_ID])
    expect(() => append(firstLog, 'x')).toThrow(/closed/)
    append(secondLog, 'x')
    expect(() => logs.open({ ...openRequest, partition: 2, directoryId: DIRECTORY_A_ID })).toThrow(
      /has failed/,
    )
    expect(logs.directoryOf(logs.open({ ...openRequest, partition: 2 }))?.path).toBe('/b')
  })

  it('keeps a directory with a full disk online', () => {
    const disk = new MemoryDisk()
    const logs = openDirectories(disk)
    const log = logs.open(openRequest)
    disk.freeBytes = 0
    expect(() => append(log, 'x')).toThrow(/full/)
    disk.freeBytes = 1_000_000
    append(log, 'x')
    expect(logs.online.length).toBe(2)
  })

  describe('with a replica in a failed directory that the metadata does not name', () => {
    async function restartWithoutB() {
      const disk = new MemoryDisk()
      const before = openDirectories(disk)
      append(before.open({ ...openRequest, directoryId: DIRECTORY_B_ID }), 'old')
      append(before.open({ ...openRequest, partition: 1, directoryId: DIRECTORY_A_ID }), 'online')
      await before.close()
      return { disk, logs: openDirectories(disk, new ManualClock(), 'input/output error') }
    }

    it('creates no empty log for a replica that the controller relies on', async () => {
      const { logs } = await restartWithoutB()
      expect(() => logs.open({ ...openRequest, isLastResort: true })).toThrow(/directory that has failed/)
      expect(logs.open({ ...openRequest, partition: 1, isLastResort: true }).logEndOffset).toBe(1)
    })

    it('keeps the newer log of any other replica when the directory returns', async () => {
      const { disk, logs } = await restartWithoutB()
      const log = logs.open(openRequest)
      for (const value of ['old', 'new']) append(log, value)
      await logs.close()
      expect(openDirectories(disk).open(openRequest).logEndOffset).toBe(2)
    })
  })

  it('takes a full directory offline in `failFullDirectory`, unless it is the last online directory', () => {
    const disk = new MemoryDisk()
    const clock = new ManualClock()
    const logs = openDirectories(disk, clock)
    const [firstLog, secondLog] = [logs.open(openRequest), logs.open({ ...openRequest, partition: 1 })]
    const failedPaths: string[] = []
    logs.onFailed(({ path }) => failedPaths.push(path))
    const diskError = new DiskError('DISK_FULL', '/a/t-0', 'no space left')
    logs.failFullDirectory(firstLog, diskError)
    logs.failFullDirectory(firstLog, diskError)
    logs.failFullDirectory(secondLog, diskError)
    clock.advance(1)
    expect(failedPaths).toEqual(['/a'])
    expect(() => append(firstLog, 'x')).toThrow(/closed/)
    append(secondLog, 'x')
  })

  it('keeps a directory with a full disk online when no other directory has space', () => {
    const disk = new MemoryDisk()
    const logs = openDirectories(disk)
    const log = logs.open(openRequest)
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
      const logs = openDirectories(disk, clock)
      const firstLog = logs.open(openRequest)
      append(firstLog, 'x')
      logs.start()
      await advance(clock, CHECKPOINT_INTERVAL_MS)
      disk.hasWindowsRules = false
      disk.rename('/a', '/elsewhere')
      if (!isIdle) {
        append(firstLog, 'y')
        firstLog.advanceHighWatermark(2)
      }
      await advance(clock, CHECKPOINT_INTERVAL_MS + 1)
      expect(logs.failedIds).toEqual([DIRECTORY_A_ID])
      expect(disk.exists('/a')).toBe(false)
    }
  })

  it('detects a deleted directory when a partition is created, and does not create the directory again', () => {
    const disk = new MemoryDisk()
    const logs = openDirectories(disk)
    const firstLog = logs.open(openRequest)
    disk.rename('/a', '/elsewhere')
    expect(() => logs.open({ ...openRequest, partition: 1, directoryId: DIRECTORY_A_ID })).toThrow(
      /log directory was deleted/,
    )
    expect(logs.failedIds).toEqual([DIRECTORY_A_ID])
    expect(disk.exists('/a')).toBe(false)
    expect(logs.directoryOf(firstLog)).toBe(null)
  })

  it('keeps a directory online when a partition directory or a checkpoint file is missing, or the disk is full', async () => {
    const disk = new MemoryDisk()
    const clock = new ManualClock()
    const logs = openDirectories(disk, clock)
    const firstLog = logs.open(openRequest)
    const secondLog = logs.open({ ...openRequest, partition: 1, directoryId: DIRECTORY_A_ID })
    append(firstLog, 'x')
    append(secondLog, 'x')
    logs.start()
    await advance(clock, CHECKPOINT_INTERVAL_MS)
    disk.removeTree('/a/t-1')
    disk.removeFile(`/a/${HIGH_WATERMARK_FILE}`)
    expect(() => logs.open({ ...openRequest, partition: 2, directoryId: DIRECTORY_A_ID })).not.toThrow()
    await advance(clock, CHECKPOINT_INTERVAL_MS)
    expect(disk.exists(`/a/${HIGH_WATERMARK_FILE}`)).toBe(true)
    disk.freeBytes = 0
    firstLog.advanceHighWatermark(1)
    await advance(clock, CHECKPOINT_INTERVAL_MS)
    expect(logs.failedIds).toEqual([])
  })

  it('replaces a log with its future replica and keeps the high watermark', async () => {
    const { disk, logs, currentLog, target } = createLogWithFutureReplica()
    const log = logs.replaceWithFutureReplica(currentLog, target)
    expect(log).toMatchObject({ logEndOffset: 3, highWatermark: 3, logStartOffset: 0 })
    append(log, 'more')
    expect(disk.list('/a').some(({ name }) => name === 't-0')).toBe(false)
    await logs.close()
    const reopenedDirectories = openDirectories(disk.clone())
    expect(reopenedDirectories.directoryOf(reopenedDirectories.open(openRequest))?.path).toBe('/b')
    expect(reopenedDirectories.open(openRequest).logEndOffset).toBe(4)
  })

  it('keeps the complete log in exactly one directory after a crash at any step of a replica move', () => {
    let hasMoveCompleted = false
    for (let changeCount = 0; !hasMoveCompleted; changeCount += 1) {
      const { disk, logs, currentLog, target } = createLogWithFutureReplica()
      disk.fileChangesUntilKill = changeCount
      try {
        logs.replaceWithFutureReplica(currentLog, target)
        hasMoveCompleted = true
      } catch (error) {
        if (!(error instanceof KafkaError)) throw error
      }
      const reopenedDirectories = openDirectories(disk.clone())
      const log = reopenedDirectories.open(openRequest)
      expect(log.logEndOffset, `after ${changeCount} changes`).toBe(3)
      expect(
        reopenedDirectories.online.filter(
          ({ manager }) => manager.compareTopicId('t', 0, TOPIC_ID) !== 'none',
        ).length,
      ).toBe(1)
      expect(changeCount).toBeLessThan(50)
    }
  })

  it('keeps the synced records after a power failure at any step of a replica move', async () => {
    let hasMoveCompleted = false
    for (let changeCount = 0; !hasMoveCompleted; changeCount += 1) {
      const { disk, logs, currentLog, target } = createLogWithFutureReplica()
      await currentLog.flush()
      await target.manager.futureLogs.get('t', 0)?.flush()
      disk.fileChangesUntilKill = changeCount
      try {
        logs.replaceWithFutureReplica(currentLog, { ...target, syncedOffset: 3 })
        hasMoveCompleted = true
      } catch (error) {
        if (!(error instanceof KafkaError)) throw error
      }
      for (const seed of listSeeds(10)) {
        const reopenedDirectories = openDirectories(disk.afterPowerLoss(new SeededRandom(seed)))
        expect(
          reopenedDirectories.open(openRequest).logEndOffset,
          `after ${changeCount} changes, seed ${seed}`,
        ).toBe(3)
      }
    }
  })

  it('keeps using the current log, even after a restart, if the future replica cannot replace it', () => {
    const { disk, logs, currentLog, target } = createLogWithFutureReplica()
    disk.shouldFailWrite = (path) => path.startsWith('/b/')
    expect(() => logs.replaceWithFutureReplica(currentLog, target)).toThrow(KafkaError)
    disk.shouldFailWrite = () => false
    append(currentLog, 'more')
    const reopenedDirectories = openDirectories(disk.clone())
    const log = reopenedDirectories.open(openRequest)
    expect(log.logEndOffset).toBe(4)
    expect(reopenedDirectories.directoryOf(log)?.path).toBe('/a')
  })

  it('lists future replicas whose current replica no longer exists, so that they can be deleted', () => {
    const { disk, logs, target } = createLogWithFutureReplica()
    logs.getByPath('/a').manager.delete('t', 0)
    expect(target.manager.storedPartitions()).toEqual([])
    expect(logs.storedPartitions()).toEqual([{ topic: 't', partition: 0, topicId: null }])
    logs.delete('t', 0)
    expect(logs.storedPartitions()).toEqual([])
    expect(disk.list('/b').filter(({ isDirectory }) => isDirectory)).toEqual([])
  })

  it('throws LOG_DIR_NOT_FOUND for a path that is not a log directory of the broker', () => {
    expect(() => openDirectories(new MemoryDisk()).getByPath('/c')).toThrow(/not a log directory/)
  })
})
