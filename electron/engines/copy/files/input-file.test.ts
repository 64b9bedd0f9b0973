import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { openFileReader } from './file-source.ts'
import { requireDuckDb } from './parquet.ts'

const folder = createTemporaryFolder()

async function readValues(file: string, onChunk = () => {}): Promise<string[]> {
  const options = { signal: new AbortController().signal, rowCount: 0, temporaryPath: `${file}.rows` }
  const values: string[] = []
  for await (const records of (await openFileReader({ type: 'file', path: file }, options)).chunks()) {
    values.push(...records.map((record) => String(record.value())))
    onChunk()
  }
  return values
}

it('fails if a program overwrites the file while it is read', async () => {
  const file = path.join(folder, 'rewritten.txt')
  fs.writeFileSync(file, `${'a'.repeat(1_023)}\n`.repeat(3_000))
  await expect(readValues(file, () => fs.truncateSync(file))).rejects.toThrow('has changed')
})

it('reads Parquet with binary headers from its end', async () => {
  const file = path.join(folder, 'newest.parquet')
  const { connection, close } = await requireDuckDb()
  const columns = `0 AS "partition", 2 - range AS "offset", range AS value, [{key: 'h', value: 'x'::BLOB}] AS headers`
  await connection.run(`COPY (SELECT ${columns} FROM range(2)) TO '${file}'`).finally(close)
  expect(await readValues(file)).toEqual(['1', '0'])
})
