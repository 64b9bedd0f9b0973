import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import type { FileSource } from '#contract/copy'
import { openFileReader } from './file-source.ts'

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-import-'))
afterAll(() => fs.rmSync(folder, { recursive: true }))

async function read(
  name: string,
  content: string | Buffer,
  { rowCount = 0, ...options }: Partial<FileSource> & { rowCount?: number } = {},
) {
  const filePath = path.join(folder, name)
  fs.writeFileSync(filePath, content)
  const { signal } = new AbortController()
  const reader = await openFileReader(
    { type: 'file', path: filePath, ...options },
    { rowCount, temporaryPath: `${filePath}.rows`, signal },
  )
  const rows = []
  for await (const chunk of reader.chunks())
    for (const record of chunk)
      rows.push({
        line: record.offset,
        problem: record.details?.problem,
        partition: record.partition,
        timestampMs: record.timestampMs,
        key: record.key()?.toString() ?? null,
        value: record.value()?.toString() ?? null,
        headers: record.headers().map(({ key, value }) => `${key}=${value?.toString()}`),
      })
  const values = rows.map(({ line, problem, value }) =>
    problem === undefined ? value : `${line}: ${problem}`,
  )
  return { rows, values, notes: [...reader.notes].join(), format: reader.layout.format }
}

const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')

describe('a table', () => {
  const CLEAN = 'city,zip,price\nKöln,01067,1.5\n"Big, ""old""",10115,2\n'
  it.each([
    ['clean', CLEAN],
    ['a byte order mark and CRLF', `\ufeff${CLEAN.replaceAll('\n', '\r\n')}`],
    ['CR', CLEAN.replaceAll('\n', '\r')],
    ['Windows-1252', Buffer.from(CLEAN, 'latin1')],
    ['Excel’s Unicode text', utf16('city\tzip\tprice\r\nKöln\t01067\t1.5\r\n"Big, ""old"""\t10115\t2\r\n')],
    [
      'semicolons, decimal commas, a title and empty rows',
      'Cities;;\n;;\ncity;zip;price\nKöln;01067;1,5\n;;\n"Big, ""old""";10115;2',
    ],
    [
      'a declared separator and spaces',
      'sep=|\ncity | zip | price\nKöln | 01067 | 1.5\n"Big, ""old""" | 10115 | 2\n',
    ],
  ])('gives the same values with %s', async (_, content) => {
    expect((await read('cities.csv', content)).values).toEqual([
      '{"city":"Köln","zip":"01067","price":1.5}',
      '{"city":"Big, \\"old\\"","zip":"10115","price":2}',
    ])
  })

  it('maps columns whatever their letter case, and names a missing one', async () => {
    const content = 'Id,Sent At,Text\n7,2024-03-04 10:00+01,hi\n8,1.7E+12,ho\n'
    const { rows } = await read('map.csv', content, {
      columns: { key: 'id', value: 'text', timestamp: 'sent_at' },
    })
    expect(rows).toMatchObject([
      { key: '7', value: 'hi', timestampMs: Date.UTC(2024, 2, 4, 9) },
      { problem: expect.stringContaining('spreadsheet has rounded') },
    ])
    await expect(read('map.csv', content, { columns: { key: 'sku' } })).rejects.toThrow(
      'It has Id, Sent At, Text.',
    )
  })

  it('says why a column of numbers is text', async () => {
    expect((await read('prices.csv', 'a,price\nx,1.5\ny,"1,250.75"\nz,3\n')).notes).toContain(
      'price is read as text, because line 3',
    )
  })

  it('names the line of a wide row, of an open quote and of a truncated end', async () => {
    expect((await read('bad.csv', 'a,b\n1,2\nx,y,z\n"x,2\n3,4\n5')).values).toEqual([
      '{"a":1,"b":2}',
      expect.stringMatching(/^3: The row has 3 cells/),
      expect.stringMatching(/^4: A double quote/),
      '{"a":3,"b":4}',
      expect.stringMatching(/^6: .*truncated/),
    ])
  })

  it('keeps cells and line numbers across the pieces in which it reads', async () => {
    const cell = `é\r\n${'😀'.repeat(999)}`
    const { rows } = await read('large.csv', `key,value\r\n${`k,"${cell}"\r\n`.repeat(400)}`)
    expect(rows.map(({ line, value }) => [line, value === cell])).toEqual(
      Array.from({ length: 400 }, (_, index) => [2 + 2 * index, true]),
    )
  })
})

describe('JSON', () => {
  const VALUES = ['{"id":9007199254740993}', '{"id":2}']
  it.each([
    ['lines', `${VALUES.join('\n')}\n`],
    ['lines from PowerShell', utf16(`${VALUES.join('\r\n')}\r\n\r\n`)],
    ['an array in one line', `\ufeff[${VALUES.join(',')}]`],
    ['an indented array', '[\r\n  {\r\n    "id": 9007199254740993\r\n  },\r\n  {\r\n    "id": 2\r\n  }\r\n]'],
    ['an array', `[\r\n${VALUES.join(',\r\n')},\r\n]`],
  ])('is read from %s', async (_, content) => {
    expect((await read('values.txt', content)).values).toEqual(VALUES)
  })

  it('continues after a broken record, and reports a truncated array', async () => {
    const { values } = await read(
      'bad.json',
      '[\n  {\n    "a": [\n      {"b": "]"}\n    ]\n  },\n  {\n    "a": "x\n  {"a": 3},\n',
    )
    expect(values).toEqual([
      expect.stringContaining('"]"'),
      expect.stringMatching(/^7: .*not valid JSON/),
      '{"a": 3}',
      expect.stringContaining('truncated'),
    ])
  })

  it('skips only the line with invalid bytes', async () => {
    const content = Buffer.concat([
      Buffer.from('{"a":"é"}\n{"a":"'),
      Buffer.from([0xff]),
      Buffer.from('"}\n{"a":"\ufffd"}\n{"a"'),
    ])
    expect((await read('bytes.ndjson', content)).values).toEqual([
      '{"a":"é"}',
      expect.stringMatching(/^2: .*UTF-8/),
      '{"a":"\ufffd"}',
      expect.stringMatching(/^4: .*truncated/),
    ])
  })

  it('reads the output of kcat -J', async () => {
    const line =
      '{"topic":"t","partition":2,"offset":0,"tstype":"create","ts":5,"broker":1,"headers":["a","1","a",null],"key":"k","payload":"{\\"n\\":1}"}'
    expect((await read('kcat', line)).rows).toMatchObject([
      { partition: 2, timestampMs: 5, key: 'k', value: '{"n":1}', headers: ['a=1', 'a=undefined'] },
    ])
  })
})

describe('an export without original bytes', () => {
  const NDJSON =
    '{"partition":1,"offset":8,"timestamp":20,"key":"k","headers":[],"value":null}\n' +
    '{"partition":1,"offset":7,"timestamp":10,"key":"aGk=","headers":[{"key":"h","value":1}],"value":{"a":1.50},"keyEncoding":"base64"}\n'
  const CSV =
    'partition,offset,timestamp,key,headers,value,keyEncoding,valueEncoding\r\n1,8,20,k,[],,,\r\n1,7,10,aGk=,"[{""key"":""h"",""value"":1}]","{""a"":1.50}",base64,\r\n'
  it.each([
    ['old.ndjson', NDJSON],
    ['old.json', `[\n${NDJSON.trim().replace('\n', ',\n')}\n]\n`],
    ['old.csv', CSV],
    [
      'retyped.csv',
      CSV.replace(/^.*/, (header) => header.replaceAll('Encoding', ' encoding').replace('offset', 'Offset')),
    ],
  ])('is read oldest first from %s', async (name, content) => {
    expect((await read(name, content)).rows).toMatchObject([
      { partition: 1, timestampMs: 10, key: 'hi', value: '{"a":1.50}', headers: ['h=1'] },
      { partition: 1, timestampMs: 20, key: 'k', value: null },
    ])
    expect((await read(name, content, { rowCount: 1 })).rows).toMatchObject([{ key: 'k' }])
  })
})

it('names the columns that it leaves out of a table that looks like an export', async () => {
  const table = 'partition,offset,value,unit\n7,5,3,mm\n'
  expect(await read('disks.csv', table)).toMatchObject({
    values: ['3'],
    notes: expect.stringContaining('Left out: unit.'),
  })
  expect(await read('disks.csv', table, { columns: { value: null } })).toMatchObject({
    values: [expect.stringContaining('"unit":"mm"')],
    notes: '',
  })
})

it('reads plain lines, and names the cause for files that it cannot read', async () => {
  expect(await read('app.log', '[INFO] a, b\r\n\r\n c \r\n')).toMatchObject({
    format: 'lines',
    values: ['[INFO] a, b', ' c '],
  })
  expect((await read('empty.csv', '')).rows).toEqual([])
  await expect(read('book.csv', Buffer.from('PK\x03\x04\x14\0\0'))).rejects.toThrow('workbook')
  await expect(read('cut.parquet', 'PAR1 and nothing more')).rejects.toThrow('not a complete Parquet file')
})
