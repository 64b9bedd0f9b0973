import fs from 'node:fs'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { openDuckDb, writeParquetSql } from '#broker/system/files/parquet'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { createPyarrowParquet } from '../../../testing/pyarrow-parquet.ts'
import { createRowReader } from '../../../testing/row-reader.ts'
import { findOriginal } from './original.ts'

const folder = createTemporaryFolder()
const read = createRowReader(folder)
const sample = (name: string) => fs.readFileSync(path.join(import.meta.dirname, 'samples', name))
const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')

describe('a table', () => {
  const CLEAN = 'city,zip,price\nKöln,01067,1.5\n"Big, ""old""",10115,2\n'
  it.each([
    ['clean', CLEAN],
    ['a byte order mark and CRLF', `\ufeff${CLEAN.replaceAll('\n', '\r\n')}`],
    ['CR', CLEAN.replaceAll('\n', '\r')],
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
    await expect(read('map.csv', content, { columns: { key: 'sku' } })).rejects.toMatchObject({
      code: 'invalid-input',
      message: expect.stringContaining('Id, Sent At, Text'),
    })
  })

  it('says why a column of numbers is text', async () => {
    expect((await read('prices.csv', 'a,price\nx,1.5\ny,n/a\nz,3\n')).notes).toMatch(/price .*text.* line 3/)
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
    expect((await read('bytes.ndjson', content, { encoding: 'utf-8' })).values).toEqual([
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

it('uses the exact texts of consume without original bytes, unless a part was edited', async () => {
  const headers = [{ key: 'h', value: null, valueText: 'null' }]
  const record = { key: 'a', keyText: '"a"', headers, value: null, valueText: 'null' }
  expect(
    (await read('input', JSON.stringify([record, { ...record, key: 'b', value: 1 }]))).rows,
  ).toMatchObject([
    { key: '"a"', value: 'null', headers: ['h=null'] },
    { key: 'b', value: '1' },
  ])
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
  await expect(read('cut.parquet', 'PAR1 and nothing more')).rejects.toMatchObject({
    code: 'invalid-input',
    message: expect.stringContaining('Parquet'),
  })
})

it.each(['TIMESTAMP_NS', 'TIMESTAMPTZ_NS'])(
  'keeps the nanoseconds of a %s in a Parquet file',
  async (type) => {
    const file = path.join(folder, `${type}.parquet`)
    const { connection, close } = await openDuckDb()
    await connection
      .run(writeParquetSql(`SELECT '2023-11-14 22:13:20.9999996+00'::${type} AS seen`, { file }))
      .finally(close)
    expect((await read('times.parquet', fs.readFileSync(file))).values).toEqual([
      '{"seen":"2023-11-14T22:13:20.9999996Z"}',
    ])
  },
)

it('writes valid JSON for the fractions, NaNs and variants of a Parquet file', async () => {
  const file = path.join(folder, 'numbers.parquet')
  const select = "SELECT -0.05::DECIMAL(2,2) AS d, ['nan'::DOUBLE] AS l, {a: 'x'}::VARIANT AS v"
  const { connection, close } = await openDuckDb()
  await connection.run(writeParquetSql(select, { file })).finally(close)
  expect((await read('valid.parquet', fs.readFileSync(file))).values).toEqual([
    '{"d":-0.05,"l":["NaN"],"v":{"a":"x"}}',
  ])
})

it('refuses a wide decimal of a Parquet file, or says that it is rounded', async () => {
  await expect(read('wide.parquet', createPyarrowParquet(), { refusesLosses: true })).rejects.toMatchObject({
    choices: [{ value: 'unreadable' }],
  })
  const { notes } = await read('wide.parquet', createPyarrowParquet())
  expect(notes).toMatch(/column d .* 38 digits/)
})

it('keeps the bytes inside the nested values of a Parquet file', async () => {
  const write = async (select: string) => {
    const file = path.join(folder, 'nested.parquet')
    const { connection, close } = await openDuckDb()
    await connection.run(writeParquetSql(select, { file })).finally(close)
    return read('blobs.parquet', fs.readFileSync(file))
  }
  const bytes = `encode('é"')`
  for (const headers of [`[{key: 'h', value: ${bytes}}]`, `MAP {'h': ${bytes}}`])
    expect((await write(`SELECT 'k' AS key, 'v' AS value, ${headers} AS headers`)).rows).toMatchObject([
      { headers: ['h=é"'] },
    ])
  const nested = `{"a b": [[{x: ${bytes}}, NULL]], m: MAP {1: [${bytes}]}} AS item, 'infinity'::TIMESTAMP AS t`
  expect((await write(`SELECT ${nested}`)).values).toEqual([
    '{"item":{"a b":[[{"x":"w6ki"},null]],"m":{"1":["w6ki"]}},"t":"infinity"}',
  ])
  expect((await write(`SELECT NULL::INT AS id, NULL::VARCHAR AS _value, ${bytes} AS _bytes`)).values).toEqual(
    ['é"'],
  )
})

describe('nothing is lost without a note:', () => {
  it('fields that the first records lack', async () => {
    const line = (fields: object) => `${JSON.stringify({ value: 'v', partition: 0, offset: 0, ...fields })}\n`
    const content = line({}).repeat(1_000) + line({ key: 'k', headers: { h: 'x' }, timestamp: 5, unit: 'mm' })
    const { rows, notes } = await read('late.ndjson', content)
    expect(rows.at(-1)).toMatchObject({ key: 'k', headers: ['h=x'], timestampMs: 5 })
    expect(notes).toContain('Left out: unit.')
    expect((await read('late.ndjson', content, { columns: { key: null } })).rows.at(-1)?.key).toBeNull()
  })

  it.each([
    ['_field,_value\ntemp,21.5\n', '{"_field":"temp","_value":21.5}', /^$/],
    ['host,_bytes,_offset\na,5,6\n', '{"host":"a","_bytes":5}', /^Left out: _offset/],
    ['_partition,_offset,id,_value\n0,6,1,\n', '{"id":1}', /^$/],
    ['id;n\na;1,200\nb;0,125\n', '{"id":"a","n":1.200}', /^$/],
    ['_key,a\n0xff01,1\nk,\n', '{"a":1}', /binary key.*not as a tombstone/],
    ['_headers,a\n"{""h#1"":1}",1\n', '{"a":1}', /repeated header/],
    ['key,value,payload,broker\nk,v,x,Lee\n', 'v', /Left out: payload, broker/],
    ['key,value,valueEncoding\nk,6869,hex\n', 'hi', /^$/],
    ['topic,partition,offset,value\na,0,0,v\nb,0,0,w\n', 'v', /several topics/],
    ['_key,a\nk,1\n', '{"a":1}', /^$/],
    ['id,n\na,1.200\n', '{"id":"a","n":1.200}', /^$/],
    ['id,n\n1.23457E+15,a\n', '{"id":1.23457E+15,"n":"a"}', /has rounded/],
    ['{"partition":0,"offset":0,"value":"v"}\n', 'v', /^$/],
  ])('the cells of %j', async (content, value, notes) => {
    const result = await read('cells.csv', content)
    expect(result.values[0]).toBe(value)
    expect(result.notes).toMatch(notes)
  })

  it('the type of a column that is empty in the sample', async () => {
    const { values } = await read('sparse.csv', `id,zip\n${`${'x'.repeat(9_999)},\n`.repeat(110)}a,10115\n`)
    expect(values.at(-1)).toBe('{"id":"a","zip":"10115"}')
  })

  it('a company named Total, a decimal with three digits, and a repeated header', async () => {
    const types = [
      { name: 'id', type: 'text' },
      { name: 'n', type: 'number' },
    ] as const
    expect((await read('a.csv', 'id;n\nBP;1\nTotal;1,250\n', { types: [...types] })).values[1]).toBe(
      '{"id":"Total","n":1.250}',
    )
    expect((await read('a', '{"value":1,"headers":{"a":1,"a":2}}')).rows[0]?.headers).toEqual(['a=1', 'a=2'])
  })

  it('a column of the user that is named original', async () => {
    const content = 'id,original,text\n1,Hallo,Hello\n'
    expect((await read('a.csv', content, { columns: { value: 'text' } })).values).toEqual(['Hello'])
  })

  it('a key with a colon before a chosen tab', async () => {
    expect((await read('a', 'user:1\ta\tb\n', { format: 'console', separator: '\\t' })).rows).toMatchObject([
      { key: 'user:1', value: 'a\tb' },
    ])
  })

  it('an edit of the spaces in an export', async () => {
    const text = '{\n "name": "Ann Lee"\n}'
    const none = { kind: 'null', text: '' } as const
    const original = findOriginal(
      { partition: 0, offset: 0, timestampMs: 0, key: none, headers: [], value: { kind: 'json', text } },
      {
        key: { bytes: null, schemaId: undefined },
        value: { bytes: Buffer.from(text), schemaId: undefined },
        headers: [],
      },
      { format: 'json', csvForm: 'raw' },
    )
    const records = ['Ann Lee', 'AnnLee'].map((name) => ({
      partition: 0,
      offset: 0,
      value: { name },
      original,
    }))
    expect((await read('a.json', JSON.stringify(records, null, 4))).values).toEqual([
      text,
      '{"name":"AnnLee"}',
    ])
    const withoutSpacedCrc = JSON.stringify(records[0]).replace(/"spacedCrc":\d+,/, '')
    expect((await read('a.json', withoutSpacedCrc)).values).toEqual([text])
  })
})

it.each([
  ['2024-02-30 10:00:00', null],
  ['2023-04-31', null],
  ['2024-02-29 9:05:00,123', Date.UTC(2024, 1, 29, 9, 5, 0, 123)],
  ['2024-03-01T00:30+01:00', Date.UTC(2024, 1, 29, 23, 30)],
  ['1700000000000.0', 1_700_000_000_000],
])('reads the timestamp %s as %s', async (text, timestampMs) => {
  expect((await read('a.csv', `key,value,timestamp\nk,v,"${text}"\n`)).rows).toMatchObject([
    timestampMs === null ? { problem: expect.stringContaining('not a timestamp') } : { timestampMs },
  ])
})

it('keeps an array in a line of NDJSON as one value', async () => {
  expect((await read('a.jsonl', '[{},{}]\n[{}]\n')).values).toEqual(['[{},{}]', '[{}]'])
  expect((await read('a.jsonl', '[{},{}]\n[{}]\n', { layoutVersion: 2 })).values).toHaveLength(3)
})

describe('the layout', () => {
  it.each([
    ['a.csv', '1,Ann\n2,Bo\n', null, '{"column1":1,"column2":"Ann"}'],
    ['a.csv', 'Ann,2024-01-02\nBo,2024-01-03\n', null, '{"column1":"Ann","column2":"2024-01-02"}'],
    ['a.csv', '1,2,n/a,\n3,4,5,\n', null, '{"column1":1,"column2":2,"column3":"n/a"}'],
    ['a.csv', 'sku,2023,2024\nx,1,2\n', 1, '{"sku":"x","2023":1,"2024":2}'],
    ['a.csv', 'Ann,Oslo\nBo,Rome\n', 1, '{"Ann":"Bo","Oslo":"Rome"}'],
    ['a.txt', utf16('who\tcity\r\nZoë\tOslo\r\n'), 1, '{"who":"Zoë","city":"Oslo"}'],
    ['input', 'sku;price\nx;1,5\n', 1, '{"sku":"x","price":1.5}'],
    ['a.csv.gz', gzipSync('a\nx\n'), 1, '{"a":"x"}'],
    ['a.log', '10:00:01,123 up\n10:00:02,456 down\n', undefined, '10:00:01,123 up'],
  ])('of %s is detected (%#)', async (name, content, line, value) => {
    const { headerLine, values } = await read(name, content)
    expect([headerLine, values[0]]).toEqual([line, value])
  })

  it('follows the choices of the user', async () => {
    const types = (['text', 'number', 'json', 'boolean'] as const).map((type, index) => ({
      name: `column${index + 1}`,
      type,
    }))
    expect(
      await read('a', '1#007#[1]#yes\n2#x#[]#no\n', { separator: '#', hasHeader: false, types }),
    ).toMatchObject({
      types,
      values: [
        '{"column1":"1","column2":7,"column3":[1],"column4":true}',
        expect.stringMatching(/^2: .*column2.*number/),
      ],
    })
    expect(
      (await read('a.csv', 'key,value\nk,00ff\n', { types: [{ name: 'value', type: 'hex' }] })).rows,
    ).toMatchObject([{ hex: '00ff' }])
    expect((await read('a', '{"a":1,"b":1.50}', { types: [{ name: 'a', type: 'text' }] })).values).toEqual([
      '{"a":"1","b":1.50}',
    ])
  })

  it('stays as it was for a copy that an earlier version has started', async () => {
    expect((await read('a.csv', '1,a\n2,b\n3,c\n', { layoutVersion: 1, rowCount: 1 })).values).toEqual([
      '{"1":3,"a":"c"}',
    ])
  })

  it('tells an empty export from a file in which nothing was found', async () => {
    for (const content of ['', '[\n]\n'])
      expect(await read('input', content)).toMatchObject({ rows: [], mayBeEmpty: true })
    for (const content of ['\n\n', 'Ann,Oslo\n'])
      expect(await read('a.csv', content)).toMatchObject({ rows: [], mayBeEmpty: false })
  })
})

describe('a binary file', () => {
  it.each(['deflate', 'snappy', 'zstandard'])('is read as Avro with %s', async (codec) => {
    const content = sample(`${codec}.avro`)
    expect((await read('input', content)).values).toEqual([
      '{"id":9223372036854775807,"price":0.50,"body":"\\u0000ÿ"}',
      '{"id":-1,"price":-3.00,"body":null}',
    ])
    expect((await read('input', content, { columns: { value: 'body' } })).rows).toMatchObject([
      { hex: '00ff' },
      { value: null },
    ])
  })

  it.each(['openpyxl.xlsx', 'xlsxwriter.xlsx'])('is read as a workbook: %s', async (name) => {
    expect(
      (await read('input', sample(name), { sheet: name === 'openpyxl.xlsx' ? 'Sheet' : undefined })).values,
    ).toEqual([
      '{"code":"12","name":" Zoë <&>\\n","zip":"01067","price":19.99,"paid":true,"day":"2024-02-29","at":"2024-03-04T10:00:01","time":"09:30:00"}',
      '{"code":"13","name":null,"zip":"10115","price":-2,"paid":false,"day":null,"at":null,"time":null}',
    ])
  })

  it('names other sheets, and cells without a value', async () => {
    await expect(read('input', sample('openpyxl.xlsx'))).rejects.toMatchObject({
      choices: [{ option: 'sheet', value: 'Sheet' }, { value: 'Broken' }],
    })
    expect((await read('input', sample('openpyxl.xlsx'), { layoutVersion: 4 })).sheet).toBe('Sheet')
    expect((await read('input', sample('openpyxl.xlsx'), { sheet: 'broken' })).values).toEqual([
      expect.stringMatching(/^2: .*formula/),
      expect.stringMatching(/^3: .*#DIV/),
    ])
  })

  it.each([
    ['gzip file', gzipSync('a\n'.repeat(99))],
    ['Avro file', sample('snappy.avro')],
    ['workbook', sample('openpyxl.xlsx')],
  ])('is refused as a truncated %s', async (kind, content) => {
    for (const end of [9, content.length >> 1, -1])
      await expect(read('input', content.subarray(0, end))).rejects.toMatchObject({
        code: 'invalid-input',
        message: expect.stringMatching(`damaged ${kind}`),
      })
  })

  it('is refused if it unpacks too far, or has an unknown codec', async () => {
    const workbook = sample('openpyxl.xlsx')
    const sizePosition = workbook.lastIndexOf('xl/worksheets/sheet1.xml') - 22
    workbook.writeUInt32LE(3e9, sizePosition)
    await expect(read('input', workbook)).rejects.toMatchObject({
      code: 'invalid-input',
      message: expect.stringContaining('1024 MiB'),
    })
    workbook.writeUInt32LE(10, sizePosition)
    await expect(read('input', workbook)).rejects.toThrow('damaged workbook')
    const member = gzipSync(Buffer.alloc(1 << 20))
    await expect(read('input', Buffer.concat(Array.from({ length: 300 }, () => member)))).rejects.toThrow(
      '200 times',
    )
    await expect(read('input', sample('bzip2.avro'))).rejects.toThrow('codec bzip2')
  })
})
