import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { openFileReader } from './file-source.ts'
import { readJsonCells } from './json-rows.ts'
import { unwrapRecords } from './tool-exports.ts'

const folder = createTemporaryFolder()

it.each([
  ['{"Records":[{"a":1},{"a":2}]}', true, ['{"a":1}', '{"a":2}']],
  ['{"Records":[{"a":1},{"a":2}]}', false, undefined],
  ['{"Records":[{"a":1}]}', true, undefined],
  ['{"Records":[{"a":1},{"a":2}],"id":7}', true, undefined],
])('splits %s only if it is nothing but several records (allowed: %s)', (text, isAllowed, texts) => {
  const rows = unwrapRecords({ line: 1, text, cells: readJsonCells(text) }, isAllowed)
  expect(rows === null ? undefined : [...rows].flat().map((row) => row.text)).toEqual(texts)
})

it.each([
  '{"Records":[\n{"id":1},\n{"id":2}\n]}\n',
  '\ufeff{"Records":[\r\n{"id":1},\r\n{"id":2}]}',
  '{"Records": [{"id":1},\n{"id":2}]}',
  '{"Records": [\n  {"id":1},\n  {"id":2}\n]}',
])('reads a list of records with one in each line: %j', async (content) => {
  const file = path.join(folder, 'records.json')
  fs.writeFileSync(file, content)
  const { signal } = new AbortController()
  const reader = await openFileReader(
    { type: 'file', path: file },
    { rowCount: 0, temporaryPath: `${file}.rows`, signal },
  )
  const values = []
  for await (const chunk of reader.chunks()) values.push(...chunk.map((record) => record.value()?.toString()))
  expect(values).toEqual(['{"id":1}', '{"id":2}'])
})

it('splits a long list into chunks, because the cells of all rows would not fit into memory', () => {
  const items = Array.from({ length: 2_500 }, (_, id) => `{"id":${id}}`)
  const text = `{"Records":[${items.join()}]}`
  const chunks = [...(unwrapRecords({ line: 1, text, cells: readJsonCells(text) }, true) ?? [])]
  expect(chunks.map(({ length }) => length)).toEqual([1_000, 1_000, 500])
  expect(chunks.flat().map((row) => row.text)).toEqual(items)
})
