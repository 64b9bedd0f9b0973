import fs from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { openLocalCluster } from '#broker/launch'
import type { LocalCluster } from '#broker/server'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { SnapshotFolder } from './snapshot-folder.ts'

const context = { signal: new AbortController().signal, report: () => {} }
let root: string
let directory: LocalCluster['directory']
let snapshots: SnapshotFolder

const save = (name: string) => snapshots.save(directory, { name, createdAtMs: 1, brokerCount: 1 }, context)
const inRoot = (...names: string[]) => path.join(root, ...names)
const firstId = () => snapshots.list()[0]?.id ?? ''

beforeEach(async () => {
  root = createTemporaryFolder()
  const options = { brokers: 1, port: 0, isPortStrict: false, ephemeral: false, profile: 'fast' } as const
  directory = openLocalCluster({ ...options, dataDir: inRoot('data') }).directory
  for (const name of ['node-1', 'security']) {
    fs.mkdirSync(inRoot('data', name))
    fs.writeFileSync(inRoot('data', name, 'file'), 'saved')
  }
  snapshots = new SnapshotFolder(inRoot('snapshots'))
  await save('../..\\nul')
})
afterEach(() => {
  vi.restoreAllMocks()
  directory.release({ remove: false })
})

it('keeps the name out of the path, and the keys out of the snapshot', () => {
  expect(snapshots.list()).toMatchObject([{ name: '../..\\nul', problem: null }])
  expect(fs.readdirSync(root).sort()).toEqual(['data', 'snapshots'])
  expect(fs.readdirSync(inRoot('snapshots', firstId(), 'data')).sort()).toEqual(['cluster.json', 'node-1'])
  expect(() => snapshots.get('../data')).toThrow('does not exist')
})

it('does not begin a copy that would fill the disk', async () => {
  vi.spyOn(fs.promises, 'statfs').mockResolvedValue(
    Object.assign(fs.statfsSync(root), { bavail: 5, bsize: 1_000_000 }),
  )
  await expect(save('second')).rejects.toMatchObject({
    code: 'cluster-error',
    message: expect.stringContaining('5 MB'),
  })
  expect(fs.readdirSync(inRoot('snapshots'))).toEqual([firstId()])
})

it('keeps the data if a file of the snapshot is missing', async () => {
  fs.writeFileSync(inRoot('data', 'node-1', 'file'), 'current')
  fs.rmSync(inRoot('snapshots', firstId(), 'data', 'node-1', 'file'))
  await expect(snapshots.restore(directory, snapshots.get(firstId()), context)).rejects.toThrow('damaged')
  expect(fs.readFileSync(inRoot('data', 'node-1', 'file'), 'utf8')).toBe('current')
})

it('lists a snapshot of a newer version as unreadable, and deletes only incomplete ones by itself', async () => {
  const id = firstId()
  fs.writeFileSync(inRoot('snapshots', id, 'snapshot.json'), '{"version":2}')
  fs.mkdirSync(inRoot('snapshots', `${id}.incomplete`))
  expect(snapshots.list()).toMatchObject([{ id, problem: expect.stringContaining('newer version') }])
  await snapshots.deleteIncomplete()
  expect(fs.readdirSync(inRoot('snapshots'))).toEqual([id])
  await snapshots.remove(snapshots.get(id))
  expect(fs.readdirSync(inRoot('snapshots'))).toEqual([])
})
