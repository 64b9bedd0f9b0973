import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { DataDirectoryError } from '../../system/files/directory-lock.ts'
import { REQUIRES_LINUX } from '../../testing/requirements.ts'
import { createTemporaryFolder } from '../../testing/temporary-folder.ts'
import { resolveControllerLayout } from './controller-layout.ts'
import { DataDirectory, LAYOUT_VERSION } from './data-directory.ts'

describe('the data directory', () => {
  let parentDirectory: string
  let directory: string
  const openDirectories: DataDirectory[] = []
  beforeEach(() => {
    parentDirectory = createTemporaryFolder()
    directory = path.join(parentDirectory, 'données du cluster ✓', 'a b')
  })
  afterEach(() => {
    for (const dataDirectory of openDirectories.splice(0)) dataDirectory.release({ remove: false })
  })

  const lockDataDirectory = (path = directory) => {
    const dataDirectory = DataDirectory.lock(path, () => 'cluster-of-this-folderA')
    openDirectories.push(dataDirectory)
    return dataDirectory
  }
  const captureError = (action: () => unknown): [string, string] => {
    try {
      action()
      return ['none', '']
    } catch (error) {
      if (!(error instanceof DataDirectoryError)) throw error
      return [error.code, error.message]
    }
  }
  const writeLock = (content: string) => {
    fs.mkdirSync(directory, { recursive: true })
    fs.writeFileSync(path.join(directory, 'cluster.lock'), content)
  }
  const listFiles = () => fs.readdirSync(directory).sort()

  it('has the whole old or the whole new state, wherever a crash interrupts a replacement', async () => {
    const writeNodes = (folder: string, nodeIds: number[], text: string) => {
      for (const nodeId of nodeIds) {
        fs.mkdirSync(path.join(folder, `node-${nodeId}`), { recursive: true })
        fs.writeFileSync(path.join(folder, `node-${nodeId}`, text), '')
      }
    }
    const rename = fs.renameSync
    const states: string[] = []
    for (let crashAt = 1; crashAt <= 9; crashAt += 1) {
      const before = lockDataDirectory(path.join(parentDirectory, String(crashAt)))
      const crashed = `${before.path}-crashed`
      writeNodes(before.path, [1, 2], 'old')
      // A crash leaves the files as they are at that moment.
      const copyAtCrash = () =>
        fs.cpSync(before.path, crashed, { recursive: true, filter: (file) => !file.endsWith('.lock') })
      const spy = vi.spyOn(fs, 'renameSync').mockImplementation((from, to) => {
        if (spy.mock.calls.length === crashAt) copyAtCrash()
        rename(from, to)
      })
      await before.replaceState('id', async (folder) => writeNodes(folder, [1, 3], 'new'))
      spy.mockRestore()
      if (!fs.existsSync(crashed)) copyAtCrash()
      const after = lockDataDirectory(crashed)
      expect(fs.readdirSync(crashed).filter((name) => name.startsWith('restore'))).toEqual([])
      states.push(
        after
          .nodeIds()
          .map((id) => `${id} ${fs.readdirSync(after.nodeDirectory(id)).join()}`)
          .join(),
      )
    }
    expect(states).toEqual(['1 old,2 old', '1 old,2 old', ...Array.from({ length: 7 }, () => '1 new,3 new')])
  })

  it('creates extra log directories beside the node directory, and rejects a restart with fewer log directories', () => {
    const dataDirectory = lockDataDirectory()
    expect(dataDirectory.logDirectories(1, 1)).toEqual([dataDirectory.nodeDirectory(1)])
    for (const nodeId of [1, 2]) {
      for (const logDirectory of dataDirectory.logDirectories(nodeId, 3)) fs.mkdirSync(logDirectory)
    }
    expect(fs.existsSync(path.join(directory, 'node-1.dir-3'))).toBe(true)
    expect(dataDirectory.nodeIds()).toEqual([1, 2])
    const expectedLayout = { controllerCount: 1, isCombined: false }
    const options = { ...expectedLayout, brokerCount: 2 }
    const [code, message] = captureError(() =>
      resolveControllerLayout(dataDirectory, { ...options, logDirectoryCount: 2 }),
    )
    expect([code, message]).toEqual(['INCOMPATIBLE', expect.stringContaining('--log-dirs 3')])
    expect(resolveControllerLayout(dataDirectory, { ...options, logDirectoryCount: 4 })).toEqual(
      expectedLayout,
    )
    expect(DataDirectory.existingFiles(directory)).toContain('node-1.dir-3')
    dataDirectory.removeNode(1)
    expect(fs.readdirSync(directory).filter((name) => name.startsWith('node-1'))).toEqual([])
    dataDirectory.clear()
    expect(fs.readdirSync(directory).filter((name) => name.startsWith('node-'))).toEqual([])
  })

  it('counts each restore and each deletion of the data, whatever count a snapshot contains', async () => {
    const first = lockDataDirectory()
    first.clear()
    first.clear()
    expect(first.description.restoreCount).toBe(2)
    first.release({ remove: false })
    for (const [savedCount, expectedCount] of [
      [undefined, 3],
      [1, 4],
      [7, 8],
    ]) {
      const before = lockDataDirectory()
      await before.replaceState('id', async (folder) => {
        fs.mkdirSync(folder)
        const saved = { ...before.description, restoreCount: savedCount }
        fs.writeFileSync(path.join(folder, 'cluster.json'), JSON.stringify(saved))
      })
      before.release({ remove: false })
      const after = lockDataDirectory()
      expect(after.description.restoreCount).toBe(expectedCount)
      after.release({ remove: false })
    }
  })

  it('keeps the positions of the consumers of deleted data, without damaged entries or other versions', () => {
    const dataDirectory = lockDataDirectory()
    const commit = { groupId: 'billing', topic: 'orders', partition: 0, offset: 5 }
    for (const version of [1, 2]) {
      fs.mkdirSync(dataDirectory.nodeDirectory(version))
      const positions = { version, readers: 'none', commits: [commit, null, { ...commit, offset: '5' }] }
      fs.writeFileSync(
        path.join(directory, `node-${version}`, 'consumer-positions.json'),
        JSON.stringify(positions),
      )
    }
    dataDirectory.clear()
    expect(dataDirectory.discardedPositions()).toEqual({ readers: [], commits: [commit], members: [] })
  })

  it('forgets that Connect was used when the data is cleared', () => {
    const dataDirectory = lockDataDirectory()
    fs.writeFileSync(path.join(directory, 'connect.json'), '{"version":1}')
    dataDirectory.clear()
    expect(fs.readdirSync(directory)).not.toContain('connect.json')
  })

  it('creates the directory with its parents and keeps the cluster id when the directory is reopened', () => {
    lockDataDirectory().release({ remove: false })
    const reopenedDirectory = DataDirectory.lock(directory, () => 'another')
    openDirectories.push(reopenedDirectory)
    expect(reopenedDirectory.description).toEqual({
      layoutVersion: LAYOUT_VERSION,
      clusterId: 'cluster-of-this-folderA',
    })
    expect(listFiles()).toEqual(['cluster.json', 'cluster.lock'])
  })

  it('rejects a second instance until the first instance releases the directory', () => {
    const firstInstance = lockDataDirectory()
    const [code, message] = captureError(() => lockDataDirectory())
    expect(code).toBe('LOCKED')
    expect(message).toContain(directory)
    firstInstance.release({ remove: false })
    expect(captureError(() => lockDataDirectory())).toEqual(['none', ''])
  })

  it('rejects the directory while another running process holds the lock', () => {
    writeLock(JSON.stringify({ pid: process.ppid, startedAt: null }))
    expect(captureError(() => lockDataDirectory())[1]).toContain(`process ${process.ppid}`)
  })

  it.each([
    ['the lock of a process that has exited', JSON.stringify({ pid: 2 ** 22 + 7, startedAt: null })],
    ['a truncated lock file', '{"pid":'],
    ['an empty lock file', ''],
    ['an invalid lock file', '[1,2]'],
  ])('replaces %s', (_what, content) => {
    writeLock(content)
    expect(captureError(() => lockDataDirectory())).toEqual(['none', ''])
    expect(listFiles()).toEqual(['cluster.json', 'cluster.lock'])
  })

  it('replaces a stale lock whose PID was reused', REQUIRES_LINUX, () => {
    writeLock(JSON.stringify({ pid: process.ppid, startedAt: 'another-boot:1' }))
    expect(captureError(() => lockDataDirectory())).toEqual(['none', ''])
  })

  it('replaces the lock of a killed process that is still a zombie', REQUIRES_LINUX, async () => {
    // The shell starts a child, then replaces itself (`exec`) with a program that never reaps the child, so the child
    // becomes a zombie.
    const parentProcess = spawn('sh', ['-c', 'sleep 0.3 & echo $!; exec sleep 60'])
    try {
      const line = await new Promise<string>((resolve) =>
        parentProcess.stdout.once('data', (output) => resolve(String(output))),
      )
      const pid = Number(line.trim())
      await expect.poll(() => fs.readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ')[2]).toBe('Z')
      writeLock(JSON.stringify({ pid, startedAt: null }))
      expect(captureError(() => lockDataDirectory())).toEqual(['none', ''])
    } finally {
      parentProcess.kill('SIGKILL')
    }
  })

  it.each([
    ['a newer layout version', JSON.stringify({ layoutVersion: LAYOUT_VERSION + 1, clusterId: 'c' })],
    ['a cluster.json that is not JSON', 'not json'],
    ['a cluster.json without a cluster id', JSON.stringify({ layoutVersion: LAYOUT_VERSION })],
  ])('rejects a directory with %s and does not lock or change it', (_what, description) => {
    fs.mkdirSync(directory, { recursive: true })
    fs.writeFileSync(path.join(directory, 'cluster.json'), description)
    const [code, message] = captureError(() => lockDataDirectory())
    expect(code).toBe('INCOMPATIBLE')
    expect(message).toContain('cluster.json')
    expect(listFiles()).toEqual(['cluster.json'])
    expect(fs.readFileSync(path.join(directory, 'cluster.json'), 'utf8')).toBe(description)
  })

  it.each([
    [
      'a file with the same path',
      () => {
        fs.writeFileSync(path.join(parentDirectory, 'file'), '')
        return path.join(parentDirectory, 'file')
      },
    ],
    [
      'a file in place of the parent directory',
      () => {
        fs.writeFileSync(path.join(parentDirectory, 'file'), '')
        return path.join(parentDirectory, 'file', 'below')
      },
    ],
  ])('cannot create the directory if there is %s', (_what, createInvalidPath) => {
    const unusablePath = createInvalidPath()
    const [code, message] = captureError(() => lockDataDirectory(unusablePath))
    expect(code).toBe('NOT_WRITABLE')
    expect(message).toContain(unusablePath)
    expect(message).toContain('--data-dir')
  })

  it('rejects a directory that is not writable', REQUIRES_LINUX, () => {
    expect(captureError(() => lockDataDirectory('/proc/loupe'))[0]).toBe('NOT_WRITABLE')
  })

  it('deletes only the files of the cluster when it is released with `remove: true`', () => {
    const dataDirectory = lockDataDirectory()
    fs.mkdirSync(dataDirectory.nodeDirectory(1))
    fs.mkdirSync(path.join(directory, 'node-projects'))
    fs.writeFileSync(path.join(directory, 'thesis.txt'), 'other content')
    dataDirectory.release({ remove: true })
    expect(listFiles()).toEqual(['node-projects', 'thesis.txt'])
  })

  it('lists the existing files of a cluster without creating the directory', () => {
    expect(DataDirectory.existingFiles(directory)).toEqual([])
    expect(fs.existsSync(directory)).toBe(false)
    const dataDirectory = lockDataDirectory()
    fs.mkdirSync(dataDirectory.nodeDirectory(1))
    fs.writeFileSync(path.join(directory, 'thesis.txt'), 'other content')
    dataDirectory.release({ remove: false })
    expect(DataDirectory.existingFiles(directory)).toEqual(['cluster.json', 'node-1'])
    expect(DataDirectory.existingFiles(path.join(directory, 'thesis.txt'))).toEqual([])
  })

  it('is deleted on release with `remove: true` if it contains only files of the cluster', () => {
    const dataDirectory = lockDataDirectory()
    fs.mkdirSync(dataDirectory.nodeDirectory(101))
    dataDirectory.release({ remove: true })
    expect(fs.existsSync(directory)).toBe(false)
  })

  it('does not remove the lock of another instance when `release` is called a second time', () => {
    const firstInstance = lockDataDirectory()
    firstInstance.release({ remove: false })
    lockDataDirectory()
    firstInstance.release({ remove: true })
    expect(listFiles()).toEqual(['cluster.json', 'cluster.lock'])
  })
})
