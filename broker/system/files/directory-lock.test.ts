import fs from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { DAY_MS } from '../../base/units.ts'
import { skipUnless } from '../../testing/requirements.ts'
import { createTemporaryFolder } from '../../testing/temporary-folder.ts'
import { lockDirectory } from './directory-lock.ts'
import { queryProcessStartMs } from './process-start.ts'

const canQuery = queryProcessStartMs(process.pid) !== null

describe('a lock on a system without /proc', skipUnless(canQuery, 'needs the ps program'), () => {
  let directory: string
  const lock = () => lockDirectory(directory, 'lock')
  const writeLock = (pid: number, lockedAtMs: number) =>
    fs.writeFileSync(path.join(directory, 'lock'), JSON.stringify({ pid, startedAt: null, lockedAtMs }))

  beforeEach(() => {
    directory = createTemporaryFolder()
    const { readFileSync } = fs
    vi.spyOn(fs, 'readFileSync').mockImplementation((file, options) =>
      readFileSync(String(file).replace(/^\/proc/, directory), options),
    )
  })
  afterEach(() => {
    vi.restoreAllMocks()
    vi.unstubAllEnvs()
  })

  it.each([
    ['another program', process.ppid],
    ['this process', process.pid],
  ])('is replaced if %s has reused the process id', (_, pid) => {
    writeLock(pid, Date.now() - DAY_MS)
    lock()()
    expect(fs.readdirSync(directory)).toEqual([])
  })

  it('holds while its owner runs, in any time zone', () => {
    vi.stubEnv('TZ', 'Pacific/Auckland')
    lock()
    expect(lock).toThrow('in use by this process')
  })

  it('holds if the system does not say when the process started', () => {
    vi.stubEnv('PATH', directory)
    writeLock(process.ppid, Date.now() - DAY_MS)
    expect(lock).toThrow(`in use by process ${process.ppid}`)
  })
})
