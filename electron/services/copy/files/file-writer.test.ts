import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { createFirstCheckpoint } from '../checkpoint.ts'
import { toFileError } from './file-error.ts'
import { openFileWriter } from './file-writer.ts'

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-export-'))
afterAll(() => fs.rmSync(folder, { recursive: true }))

it('drops what was written after the last commit, and continues from there', async () => {
  const target = { type: 'file', path: path.join(folder, 'a.json'), format: 'json', csvForm: 'raw' } as const
  const first = createFirstCheckpoint([])
  const crashed = await openFileWriter(target, { start: first, convert: String })
  await crashed.write(['1'], String)
  const counts = { ...first.progress.counts, written: 1 }
  const start = await crashed.commit({ ...first, progress: { ...first.progress, counts } }, () => {})
  await crashed.write(['"lost"'], String)
  await crashed.close()
  expect(fs.existsSync(target.path)).toBe(false)
  const resumed = await openFileWriter(target, { start, convert: String })
  await resumed.write(['2'], String)
  await resumed.finish()
  expect(JSON.parse(fs.readFileSync(target.path, 'utf8'))).toEqual([1, 2])
  await expect(openFileWriter(target, { start, convert: String })).rejects.toThrow('was removed or shortened')
})

it('names a full disk', () => {
  expect(toFileError({ code: 'ENOSPC' }, '/a.csv', 'written')).toMatchObject({
    message: '/a.csv cannot be written. The disk is full.',
  })
})
