import fs from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import { silentLogger } from '../../base/logger.ts'
import { SeededRandom } from '../../base/random.ts'
import { DiskError } from '../../base/runtime/disk.ts'
import { LogManager } from '../../server/log/directories/log-manager.ts'
import { DEFAULT_LOG_CONFIG } from '../../server/log/log-types.ts'
import { append, readAll, TEST_TOPIC_ID } from '../../testing/log-fixture.ts'
import { createTemporaryFolder } from '../../testing/temporary-folder.ts'
import { createNodeDisk } from './node-disk.ts'

describe('createNodeDisk', () => {
  const disk = createNodeDisk()
  let root = ''

  beforeEach(() => {
    root = createTemporaryFolder('loupe disk – Größe ')
  })

  afterEach(() => {
    vi.restoreAllMocks()
  })

  /** Lets a file system function fail for `holdMs`, as it does while a virus scanner holds the file. Time is simulated. */
  const holdFiles = (name: 'openSync' | 'renameSync' | 'rmSync', code: string, holdMs: number) => {
    let waitedMs = 0
    const spy = vi.spyOn(fs, name).mockImplementation(() => {
      throw Object.assign(new Error(code), { code })
    })
    vi.spyOn(Atomics, 'wait').mockImplementation((...args) => {
      waitedMs += args[3] ?? 0
      if (waitedMs >= holdMs) spy.mockRestore()
      return 'timed-out'
    })
  }

  it('syncs the directory of a replaced file, so that a power failure cannot undo a vote', () => {
    const syncedDirectories: boolean[] = []
    vi.spyOn(fs, 'fsyncSync').mockImplementation(
      (descriptor) => void syncedDirectories.push(fs.fstatSync(descriptor).isDirectory()),
    )
    disk.replaceFile(path.join(root, 'quorum-state'), Buffer.from('1'))
    expect(syncedDirectories).toEqual(process.platform === 'win32' ? [] : [true])
  })

  it('waits on Windows for a virus scanner that holds a file for a second', () => {
    const windowsDisk = createNodeDisk('win32')
    const file = path.join(root, 'checkpoint')
    holdFiles('renameSync', 'EPERM', 1_000)
    windowsDisk.replaceFile(file, Buffer.from('0'))
    holdFiles('openSync', 'EBUSY', 1_000)
    windowsDisk.open(file, { create: false }).close()
    holdFiles('renameSync', 'EACCES', 1_000)
    windowsDisk.rename(file, `${file}.deleted`)
    expect(windowsDisk.readFile(`${file}.deleted`).toString()).toBe('0')
    holdFiles('rmSync', 'EBUSY', 1_000)
    windowsDisk.removeFile(`${file}.deleted`)
    expect(windowsDisk.list(root)).toEqual([])
  })

  it.each([
    ['win32', 'EPERM', 60_000],
    ['win32', 'ENOSPC', 1],
    ['linux', 'EPERM', 1],
  ] as const)('reports the error on %s for %s that lasts %i ms', (platform, code, holdMs) => {
    holdFiles('renameSync', code, holdMs)
    expect(() => createNodeDisk(platform).replaceFile(path.join(root, 'file'), Buffer.of())).toThrow(
      DiskError,
    )
  })

  it('writes chunks in order, reads them, and truncates the file', () => {
    const file = disk.open(disk.join(root, 'file'), { create: true })
    file.write([Buffer.from('hello '), Buffer.from('world'), Buffer.alloc(0)], 3)
    expect(file.sizeBytes()).toBe(14)
    const readBuffer = Buffer.alloc(20)
    expect(file.read(readBuffer, 3)).toBe(11)
    expect(readBuffer.subarray(0, 11).toString()).toBe('hello world')
    expect(file.read(readBuffer, 100)).toBe(0)
    file.truncate(5)
    expect(file.sizeBytes()).toBe(5)
    file.syncNow()
    file.close()
    file.close()
  })

  it('syncs a file asynchronously', async () => {
    const file = disk.open(disk.join(root, 'file'), { create: true })
    file.write([Buffer.from('x')], 0)
    await file.sync()
    file.close()
    await expect(file.sync()).rejects.toBeInstanceOf(DiskError)
  })

  it('throws a DiskError whose code identifies the cause', () => {
    const thrownErrorCode = (action: () => unknown) => {
      try {
        action()
      } catch (error) {
        return error instanceof DiskError ? error.code : String(error)
      }
      return 'expected an error'
    }
    expect(thrownErrorCode(() => disk.open(disk.join(root, 'absent'), { create: false }))).toBe('NOT_FOUND')
    expect(thrownErrorCode(() => disk.list(disk.join(root, 'absent')))).toBe('NOT_FOUND')
    disk.replaceFile(disk.join(root, 'file'), Buffer.from('x'))
    expect(thrownErrorCode(() => disk.makeDirectory(disk.join(root, 'file')))).toBe('EXISTS')
    expect(thrownErrorCode(() => disk.makeDirectory(disk.join(root, 'file', 'below')))).toBe('NOT_FOUND')
    expect(disk.removeFile(disk.join(root, 'absent'))).toBeUndefined()
    expect(disk.removeTree(disk.join(root, 'absent'))).toBeUndefined()
  })

  it('replaces, renames, lists and removes files', () => {
    disk.makeDirectory(disk.join(root, 'a', 'b'))
    disk.replaceFile(disk.join(root, 'a', 'x'), Buffer.from('one'))
    disk.replaceFile(disk.join(root, 'a', 'x'), Buffer.from('four'))
    disk.rename(disk.join(root, 'a'), disk.join(root, 'c'))
    expect(disk.list(disk.join(root, 'c'))).toMatchObject([
      { name: 'b', isDirectory: true },
      { name: 'x', isDirectory: false, sizeBytes: 4 },
    ])
    disk.removeTree(disk.join(root, 'c'))
    expect(disk.exists(disk.join(root, 'c'))).toBe(false)
    const { totalBytes, usableBytes } = disk.space(root)
    expect(totalBytes).toBeGreaterThanOrEqual(usableBytes)
  })

  it('supports a data directory with spaces and umlauts in its path, even after a restart', async () => {
    const openLogManager = () =>
      LogManager.open({
        directory: disk.join(root, 'data dir ü'),
        runtime: { disk, clock: new ManualClock(), random: new SeededRandom(1) },
        logger: silentLogger,
      })
    const logSpec = {
      topic: 'orders',
      partition: 0,
      topicId: TEST_TOPIC_ID,
      config: { ...DEFAULT_LOG_CONFIG, segmentBytes: 2_000 },
    }
    const firstManager = openLogManager()
    for (let index = 0; index < 100; index += 1) append(firstManager.open(logSpec), [`value-${index}`])
    await firstManager.close()
    const secondManager = openLogManager()
    expect(secondManager.hadCleanShutdown).toBe(true)
    const log = secondManager.open(logSpec)
    expect(readAll(log).length).toBe(100)
    append(log, ['more'])
    log.advanceHighWatermark(101)
    log.deleteRecordsBefore(50)
    secondManager.closeWithoutWriting()
    const thirdManager = openLogManager()
    expect(thirdManager.hadCleanShutdown).toBe(false)
    expect(readAll(thirdManager.open(logSpec)).map((record) => record.offset)[0]).toBe(50)
    expect(thirdManager.open(logSpec).logEndOffset).toBe(101)
    await thirdManager.close()
  })
})
