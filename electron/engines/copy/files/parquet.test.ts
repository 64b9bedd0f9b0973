import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { MIB } from '#broker/base/units'
import { quotePath } from '#broker/system/files/parquet'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { convertToParquet, readParquet, requireDuckDb } from './parquet.ts'

const folder = createTemporaryFolder()

it('limits row groups and chunks by their bytes, and keeps the order of the rows', async () => {
  const [source, target] = [path.join(folder, 'lines'), path.join(folder, 'a.parquet')]
  const offsets = Array.from({ length: 100 }, (_, offset) => offset)
  const toLine = (offset: number) =>
    `{"offset":${offset},"value":"${'x'.repeat(offset === 50 ? 9 * MIB : MIB / 2)}"}\n`
  fs.writeFileSync(source, offsets.map(toLine).join(''))
  await convertToParquet(source, target)
  const { connection, close } = await requireDuckDb()
  const groups = await connection.runAndReadAll(
    `SELECT DISTINCT row_group_id FROM parquet_metadata(${quotePath(target)})`,
  )
  close()
  expect(groups.currentRowCount).toBeGreaterThan(1)
  const chunks: number[][] = []
  for await (const rows of readParquet(target).chunks())
    chunks.push(rows.map((row) => Number('cells' in row && row.cells.get('offset')?.text)))
  expect(chunks.flat()).toEqual(offsets)
  expect(Math.max(...chunks.map(({ length }) => length))).toBe(2)
})
