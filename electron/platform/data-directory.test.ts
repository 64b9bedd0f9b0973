import fs from 'node:fs'
import path from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import { DataDirectoryError, lockDirectory } from '#broker/system'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { lockDataDirectory, resolveClusterDirectory } from './data-directory.ts'

describe('the data directory of a command', () => {
  let directory: string
  beforeEach(() => {
    directory = createTemporaryFolder()
  })

  const errorCodeAndMessage = (action: () => unknown) => {
    try {
      action()
      return ['none', '']
    } catch (error) {
      if (!(error instanceof DataDirectoryError)) throw error
      return [error.code, error.message]
    }
  }

  it('can be locked by one process at a time', () => {
    const unlock = lockDataDirectory(directory)
    const [code, message] = errorCodeAndMessage(() => lockDataDirectory(directory))
    expect(code).toBe('LOCKED')
    expect(message).toContain(directory)
    unlock()
    expect(errorCodeAndMessage(() => lockDataDirectory(directory)())).toEqual(['none', ''])
  })

  it('is rejected while another cluster uses it, and the failed attempt leaves no lock file', () => {
    const unlockCluster = lockDirectory(path.join(directory, 'cluster'), 'cluster.lock')
    expect(errorCodeAndMessage(() => lockDataDirectory(directory))[0]).toBe('LOCKED')
    expect(fs.readdirSync(directory)).toEqual(['cluster'])
    unlockCluster()
    expect(errorCodeAndMessage(() => lockDataDirectory(directory)())).toEqual(['none', ''])
  })

  it('is rejected if it is not writable, and the error names the path and the reason', () => {
    fs.writeFileSync(path.join(directory, 'file'), '')
    const unwritablePath = path.join(directory, 'file', 'below', 'deep')
    const [code, message] = errorCodeAndMessage(() => lockDataDirectory(unwritablePath))
    expect(code).toBe('NOT_WRITABLE')
    expect(message).toContain(`The data directory ${unwritablePath} cannot be written`)
    // Windows reports ENOENT.
    if (process.platform !== 'win32')
      expect(message).toContain(`part of the path is a file (ENOTDIR at ${path.dirname(unwritablePath)})`)
  })

  it('stores the cluster in a subfolder, unless the directory itself already contains a cluster', () => {
    expect(resolveClusterDirectory(directory)).toBe(path.join(directory, 'cluster'))
    fs.writeFileSync(path.join(directory, 'cluster.json'), '{}')
    expect(resolveClusterDirectory(directory)).toBe(directory)
    fs.mkdirSync(path.join(directory, 'cluster'))
    fs.writeFileSync(path.join(directory, 'cluster', 'cluster.json'), '{}')
    expect(resolveClusterDirectory(directory)).toBe(path.join(directory, 'cluster'))
  })
})
