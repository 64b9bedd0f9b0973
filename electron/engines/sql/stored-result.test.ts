import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { REQUIRES_LINUX } from '#broker/testing/requirements'
import { DuckDbSession } from './duckdb-session.ts'
import { RESULT_SETTINGS_SQL, readPages, readRows, selectRows } from './stored-result.ts'

const { signal } = new AbortController()
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-result-'))
/** It takes three ranges, and a truncated result has one more row in its file. */
const result = {
  resultFile: path.join(folder, 'result.duckdb'),
  rowCount: 39,
  columns: [
    { name: 'rowid', type: 'BIGINT' },
    { name: 'c0', type: 'VARCHAR' },
  ],
}
const ids = Array.from({ length: result.rowCount }, (_, index) => String(-index))
let compressions: string[][]

beforeAll(async () => {
  const session = await DuckDbSession.open({ file: result.resultFile, settings: {} })
  await session.queryAsStrings(
    `${RESULT_SETTINGS_SQL}; CREATE TABLE result AS SELECT -i AS rowid, repeat('x', 1000000) || i AS c0 FROM range(40) t(i)`,
    signal,
  )
  compressions = await session.queryAsStrings(
    "SELECT DISTINCT compression FROM pragma_storage_info('result') WHERE segment_type = 'VARCHAR'",
    signal,
  )
  await session.withConnection(signal, (connection) => selectRows(connection, { ...result, offset: 0 }))
  session.close()
})
afterAll(() => fs.rmSync(folder, { recursive: true }))

it('stores texts without compression', () => {
  expect(compressions).toEqual([['Uncompressed']])
})

it('reads large rows in their order, even if a column is named rowid', async () => {
  const readIds = []
  for await (const rows of readPages(result, signal)) readIds.push(...rows.map(([id]) => id))
  expect(readIds).toEqual(ids)
  const page = await readRows({ ...result, offset: 35 }, signal)
  expect(page.map(([id]) => id)).toEqual(ids.slice(35))
})

it('closes the file after a page that ends before its query', REQUIRES_LINUX, async () => {
  expect(await readRows({ ...result, offset: 0 }, signal)).toHaveLength(9)
  const openFiles = fs.readdirSync('/proc/self/fd').map((name) => path.join('/proc/self/fd', name))
  const { ino } = fs.statSync(result.resultFile)
  expect(openFiles.filter((file) => fs.statSync(file, { throwIfNoEntry: false })?.ino === ino)).toEqual([])
})
