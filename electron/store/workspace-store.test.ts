import fs from 'node:fs'
import path from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { MAX_VALUES, WorkspaceStore } from './workspace-store.ts'

let directory = ''

beforeEach(() => {
  directory = createTemporaryFolder()
})

async function openStore(): Promise<WorkspaceStore> {
  const store = new WorkspaceStore(directory, silentLogger)
  await store.load()
  return store
}

describe('the workspace store', () => {
  it('restores values after a restart, except values that were removed', async () => {
    const store = await openStore()
    await store.write({ 'tabs./c/local': '["topics"]', width: '300' })
    await store.write({ width: null })
    expect((await openStore()).changedSince(0)).toEqual({ 'tabs./c/local': '["topics"]' })
  })

  it('returns only the values that have changed since the given store version, including removed values', async () => {
    const store = await openStore()
    await store.write({ first: '1', second: '2' })
    const { version } = store
    await store.write({ second: null, third: '3' })
    expect(store.changedSince(version)).toEqual({ second: null, third: '3' })
  })

  it('skips a damaged file and keeps the other values', async () => {
    await (await openStore()).write({ first: '1', second: '2' })
    const folder = path.join(directory, 'workspace')
    const [damagedFile = ''] = fs.readdirSync(folder)
    fs.writeFileSync(path.join(folder, damagedFile), '{"name": "fir')
    expect(Object.keys((await openStore()).changedSince(0))).toHaveLength(1)
  })

  it('removes the oldest values if there are more than `MAX_VALUES`', async () => {
    const store = await openStore()
    const values = Array.from({ length: MAX_VALUES + 1 }, (_, index) => [`value-${index}`, '0'] as const)
    await store.write(Object.fromEntries(values))
    const remainingValues = store.changedSince(0)
    expect(Object.keys(remainingValues)).toHaveLength(MAX_VALUES)
    expect(remainingValues).not.toHaveProperty('value-0')
    expect(fs.readdirSync(path.join(directory, 'workspace'))).toHaveLength(MAX_VALUES)
  })

  it('does not take a folder that it cannot read for an empty one, and reads it when it can', async () => {
    const store = new WorkspaceStore(directory, silentLogger)
    fs.writeFileSync(path.join(directory, 'workspace'), 'a file in place of the folder')
    await expect(store.read('width')).rejects.toThrow('cannot read its saved tabs')
    fs.rmSync(path.join(directory, 'workspace'))
    await (await openStore()).write({ width: '300' })
    expect(await store.read('width')).toBe('300')
  })

  it('rejects writes if the folder is not writable, and accepts writes when it is writable again', async () => {
    const store = await openStore()
    fs.writeFileSync(path.join(directory, 'workspace'), 'a file in place of the folder')
    await expect(store.write({ first: '1' })).rejects.toThrow(/EEXIST|ENOTDIR/)
    fs.rmSync(path.join(directory, 'workspace'))
    await store.write({ second: '2' })
    expect((await openStore()).changedSince(0)).toEqual({ second: '2' })
  })
})
