import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { toFileError } from '../../../runtime/file-error.ts'
import { createFirstCheckpoint } from '../checkpoint.ts'
import { openFileWriter } from './file-writer.ts'

const folder = createTemporaryFolder()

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
  await expect(openFileWriter(target, { start, convert: String })).rejects.toMatchObject({
    code: 'not-found',
    message: expect.stringContaining('shortened'),
  })
})

it('separates with tabs, and quotes a cell that contains one', async () => {
  const target = {
    type: 'file',
    path: path.join(folder, 'a.tsv'),
    format: 'csv',
    csvForm: 'raw',
    usesTabs: true,
  } as const
  const writer = await openFileWriter(target, { start: createFirstCheckpoint([]), convert: String })
  await writer.write(['a\tb,,"c"",\td",""\r\n'], String)
  await writer.finish()
  expect(fs.readFileSync(target.path, 'utf8')).toMatch(
    /^partition\toffset\t.*\r\n"a\tb"\t\t"c"",\td"\t""\r\n$/,
  )
})

it('names a full disk', () => {
  expect(toFileError({ code: 'ENOSPC' }, '/a.csv', 'written')).toMatchObject({
    message: expect.stringMatching(/^\/a\.csv .*written.* full/),
  })
})
