import fs from 'node:fs'
import path from 'node:path'
import zlib from 'node:zlib'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { CsvForm } from '#broker/data/text/csv-text'
import type { RunningCluster } from '#broker/launch'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createPyarrowParquet } from '../../../testing/pyarrow-parquet.ts'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../../testing/sql-fixture.ts'

let cluster: RunningCluster
let app: SqlFixture
let filesFolder: string

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  app = await openSqlFixture(cluster)
  filesFolder = (await app.services.sql.catalog({}, CALL_CONTEXT)).filesFolder
})

afterAll(async () => {
  await app.close()
  await cluster.stop()
})

function query(content: string | Buffer, text = "FROM 'a.csv'", name = 'a.csv') {
  fs.writeFileSync(path.join(filesFolder, name), content)
  return app.run(text)
}

it.each([
  ['89490200001234567890|89490200001234567891', 'DECIMAL(38,0)', null, null],
  [`${'9'.repeat(39)}|1`, 'VARCHAR', null, null],
  ['9223372036854775807|-9223372036854775808', 'BIGINT', null, null],
  ['0.30000000000000004|1e-07', 'DOUBLE', null, null],
  ['0.12345678901234567891|2', 'DECIMAL(38,20)', '0.12345678901234567891|2.00000000000000000000', null],
  ['01067|+4930123|1e999', 'VARCHAR', null, null],
  ['1.250|7', 'VARCHAR', null, 'decimal mark or a thousands separator'],
  ['1.250|7.5', 'DOUBLE', '1.25|7.5', null],
  ['1.250,50|7', 'DOUBLE', '1250.5|7.0', 'decimal comma'],
  ['1,250.50|7', 'DOUBLE', '1250.5|7.0', 'decimal point'],
  ['−5.5|7', 'DOUBLE', '-5.5|7.0', 'decimal point'],
  ['1.5|(5.50)|2-', 'DOUBLE', '1.5|-5.5|-2.0', 'is read as numbers'],
  ['(555)|123', 'VARCHAR', null, null],
  ['9007199254740993.0|2', 'BIGINT', '9007199254740993|2', null],
  ['4 Mar 2024|Nov 22, 2024', 'DATE', '2024-03-04|2024-11-22', 'is read as dates'],
  ['n/a|1.5', 'VARCHAR', null, '“n/a” is not a number'],
  ['$9.50|$10.50', 'DOUBLE', '9.5|10.5', 'without their currency'],
  ['$9007199254740993.25|$1', 'DECIMAL(38,2)', '9007199254740993.25|1.00', 'without their currency'],
  ['$9.50|€10.50', 'VARCHAR', null, '“$9.50” is not a number'],
  ['192.168.100.200|10.100.100.100', 'VARCHAR', null, null],
  ['3/4/2024|11/2/2024', 'VARCHAR', null, 'strptime("v", \'%m/%d/%Y\')'],
  ['03/04/24|11/02/24', 'VARCHAR', null, 'order and century are ambiguous'],
  ['3/4/2024|11/22/2024', 'DATE', '2024-03-04|2024-11-22', null],
  ['3/4/2024 1:05 PM|11/22/2024', 'TIMESTAMP', '2024-03-04 13:05:00|2024-11-22 00:00:00', null],
  ['03.04.2024|11.02.2024', 'DATE', '2024-04-03|2024-02-11', null],
  ['2024-02-29|2023-02-29', 'VARCHAR', null, null],
  ['2024/3/4 9:05|2024-03-04T10:00:00.5', 'TIMESTAMP', '2024-03-04 09:05:00|2024-03-04 10:00:00.5', null],
  ['2024-03-04T10:00:00+02:00', 'TIMESTAMP WITH TIME ZONE', '2024-03-04 08:00:00+00', null],
  ['2024.1.2|2023.12.4', 'VARCHAR', null, null],
  ['2024.03.04 10:00', 'TIMESTAMP', '2024-03-04 10:00:00', null],
  ['1.10|1.1|1.9', 'VARCHAR', null, 'would be the same number'],
  ['9.50|10|12.5', 'DOUBLE', '9.5|10.0|12.5', null],
  ['$1,250.50|$1.1|$1.10', 'DOUBLE', '1250.5|1.1|1.1', 'without their currency'],
  ['TRUE|false', 'BOOLEAN', 'true|false', null],
])('reads the values %s as %s', async (values, type, convertedValues, note) => {
  const result = await query(
    `id;v\n${values
      .split('|')
      .map((value) => `1;${value}\n`)
      .join('')}`,
  )
  expect(result.columns[1]).toEqual({ name: 'v', type })
  expect(result.rows.map((row) => row[1]).join('|')).toBe(convertedValues ?? values)
  expect(result.notes).toEqual(note === null ? [] : [expect.stringContaining(note)])
})

it('chooses the type from all rows, not from a sample', async () => {
  const content = `n\n${'1.5\n'.repeat(30_000)}89490200001234567891\n`
  expect((await query(content, "SELECT max(a.n) FROM 'a.csv'")).rows).toEqual([['89490200001234567891.0']])
})

it.each([
  ['a.tsv', Buffer.from('\ufeffid\tname\r\n1\tMühle\r\n', 'utf16le'), null],
  ['a.csv', 'Mills\n\nid, name,\r\n1, Mühle,\n', 'skipped as a title'],
  ['a.csv.gz', zlib.gzipSync('id,name\n1,Mühle\n,\n'), 'Rows without values were skipped: line 3.'],
  ['a.json', Buffer.from('\ufeff[{"id":1,"name":"Mühle"}]', 'utf16le'), null],
])('reads %s as it was saved (%#)', async (name, content, note) => {
  expect(await query(content, `FROM '${name}'`, name)).toMatchObject({
    columns: [{ name: 'id', type: 'BIGINT' }, { name: 'name' }],
    rows: [['1', 'Mühle']],
    notes: note === null ? [] : [expect.stringContaining(note)],
  })
})

it('names the encoding for a file that it cannot read without one', async () => {
  const content = Buffer.from('id;name\n1;\xcc\xee\xf1\xea\xe2\xe0\n', 'latin1')
  await expect(query(content)).rejects.toThrow("read_csv('a.csv', encoding = '")
  expect(await query(content, "FROM read_csv('a.csv', encoding = 'Windows-1251') t")).toMatchObject({
    rows: [['1', 'Москва']],
    notes: [],
  })
})

it('names a broken JSON file, not its temporary copy', async () => {
  await expect(query('[{"a" 1}]', "FROM 'a.json'", 'a.json')).rejects.toThrow('file "a.json"')
  await expect(query('\n// a\n[{"a":1}]', "FROM 'a.json'", 'a.json')).rejects.toMatchObject({
    code: 'invalid-input',
    message: expect.stringMatching(/a\.json: Line 2 .*comment/),
  })
})

it('refuses a total and a row of units, and warns of a header with gaps', async () => {
  await expect(query('item,price\na,1\nTotal,1')).rejects.toMatchObject({
    code: 'invalid-input',
    message: expect.stringMatching(/Line 3 .*total/),
  })
  await expect(query('item,price\n,EUR\na,1\nb,2')).rejects.toMatchObject({
    code: 'invalid-input',
    message: expect.stringMatching(/Line 2 .*“EUR”/),
  })
  expect((await query('Item,,Sale\nid,name,price\n1,a,2')).notes).toEqual([
    expect.stringContaining('empty cells'),
  ])
})

it('refuses a second table', async () => {
  await expect(query('item,price\na,1\n\norder,qty\no-1,2')).rejects.toMatchObject({
    code: 'invalid-input',
    message: expect.stringMatching(/Line 4 .*header/),
  })
})

it('keeps the first row of a file without a header', async () => {
  expect(await query('1,a\n2,b')).toMatchObject({
    columns: [{ name: 'column0' }, {}],
    rows: [
      ['1', 'a'],
      ['2', 'b'],
    ],
  })
})

it.each([
  ['price\n1,5\n2,25', ['price'], [['1.5'], ['2.25']], 'add the first line “sep=,”'],
  ['price\n7\n1.250,5', ['price'], [['7.0'], ['1250.5']], 'decimal comma'],
  ['sep=,\nPoints\n1,5', ['column0', 'column1'], [['1', '5']], 'skipped as a title'],
  ['name\nDoe, Jo\nRoe, Al', ['Doe', 'Jo'], [['Roe', 'Al']], 'add the first line “sep=;”'],
  [
    'sku,2023,2024\nlamp,1,2',
    ['sku', '2023', '2024'],
    [['lamp', '1', '2']],
    "read_csv('a.csv', header = false)",
  ],
  [
    '1990,2020\n1985,2015',
    ['column0', 'column1'],
    [
      ['1990', '2020'],
      ['1985', '2015'],
    ],
    'header = true',
  ],
])('says what it assumes about the layout of %j', async (content, names, rows, note) => {
  expect(await query(content)).toMatchObject({
    columns: names.map((name) => ({ name })),
    rows,
    notes: expect.arrayContaining([expect.stringContaining(note)]),
  })
})

it('follows the overrides that its notes suggest', async () => {
  expect((await query('sep=;\nname\nDoe, Jo\nRoe, Al')).rows).toEqual([['Doe, Jo'], ['Roe, Al']])
  expect((await query('sku,1,2\nlamp,3,4', "FROM read_csv('a.csv', header = true)")).rows).toHaveLength(1)
})

it.each(['03/04/2024 10:00', '3/4/2024\n3/4/2024 1:05:09 PM', '03-04-24 10:00:01.5'])(
  'suggests a conversion that works for %j',
  async (values) => {
    const content = `since\n${values}`
    const [conversion] = /strptime\(.*\)/.exec((await query(content)).notes.join()) ?? []
    const { rows } = await query(content, `SELECT DISTINCT ${conversion}::DATE FROM 'a.csv'`)
    expect(rows).toEqual([['2024-03-04']])
  },
)

it.each([
  ['1', '1.5', 'DOUBLE', '1.5'],
  ['1', '007', 'VARCHAR', '007'],
  ['1', ' 9223372036854775807', 'BIGINT', '9223372036854775807'],
  ['1.5', '89490200001234567891', 'DECIMAL(38,1)', '89490200001234567891.0'],
  ['0.13436424411240122', '1', 'DOUBLE', '1.0'],
  ['0.13436424411240122', '9007199254740993', 'DECIMAL(38,17)', '9007199254740993.00000000000000000'],
  ['03/04/24', '05/06/24', 'VARCHAR', '05/06/24'],
  ['03/04/2024', '11/22/2024', 'DATE', '2024-11-22'],
  ['2024-01-01', '2024-01-01 10:00:00', 'TIMESTAMP', '2024-01-01 10:00:00'],
  ['2024-01-01 10:00:00', '2024-01-01 10:00:00+02', 'TIMESTAMP WITH TIME ZONE', '2024-01-01 08:00:00+00'],
  ['2024-01-01 10:00:00', '2024-01-01 10:00:00.123456789', 'VARCHAR', '2024-01-01 10:00:00.123456789'],
])('keeps a late value when DuckDB reads %s and then %s', async (first, last, type, value) => {
  const content = `k,v\n${`1,${first}\n`.repeat(25_000)}2,${last}\n`
  expect(await query(content, "SELECT a.v FROM 'a*.csv' a WHERE k = 2")).toMatchObject({
    columns: [{ type }],
    rows: [[value]],
  })
})

it.each([
  ["SELECT max(n) FROM read_csv('a.csv', header = true) t(k, n)", '1.5'],
  ["SELECT max(t).v FROM read_csv(['a.csv']) t", '1.5'],
  ["SELECT max(v) FROM read_csv(['other.csv', 'a.csv']) WHERE filename LIKE '%a.csv'", '1.5'],
  ["SELECT max(v) FROM read_csv(['other.csv', 'a.csv'], union_by_name = true)", '1.5'],
  ["SELECT max(v) FROM read_csv('a.csv', sample_size = 10)", '2'],
])('chooses the types of %s', async (text, value) => {
  fs.writeFileSync(path.join(filesFolder, 'other.csv'), 'k,v\n1,1\n')
  expect(await query(`k,v\n${'1,1\n'.repeat(25_000)}1,1.5\n`, text)).toMatchObject({
    rows: [[value]],
    notes: [],
  })
})

it('matches the columns of several CSV files by their names', async () => {
  const folder = path.join(filesFolder, 'region=eu')
  fs.mkdirSync(folder)
  fs.writeFileSync(path.join(folder, '1.csv'), 'id,amount,code\n1234567890123456789,2,x\n')
  fs.writeFileSync(path.join(folder, '2.csv'), 'code,amount,id,later\n1.50,1.5,1234567890123456771,y\n')
  for (const table of [
    "'region=*/*.csv'",
    "read_csv('region=*/*.csv', union_by_name = true, filename = true)",
  ])
    expect((await app.run(`SELECT id, amount, code, later, region FROM ${table} ORDER BY id`)).rows).toEqual([
      ['1234567890123456771', '1.5', '1.50', 'y', 'eu'],
      ['1234567890123456789', '2.0', 'x', null, 'eu'],
    ])
})

it('follows the formats that a call sets', async () => {
  const text = "FROM read_csv('a.csv', delim = ';', decimal_separator = ',', dateformat = '%m/%d/%Y')"
  expect((await query('n;d\n1,250;03/04/2024\n', text)).rows).toEqual([['1.25', '2024-03-04']])
})

it('chooses the types of a file above 64 MiB from all rows', async () => {
  const content = zlib.gzipSync(`n,s\n${`1,${'x'.repeat(1_000)}\n`.repeat(68_000)}1.5,x\n`, { level: 1 })
  expect((await query(content, "SELECT sum(n) FROM 'big.csv.gz'", 'big.csv.gz')).rows).toEqual([['68001.5']])
})

it('names the cause when a file or a conversion fails', async () => {
  await expect(query('id,name\n1,a\n2,b,c\n3,d')).rejects.toMatchObject({
    code: 'invalid-input',
    message: expect.stringMatching(/a\.csv: Line 3 .*3 cells/),
  })
  await expect(query('')).rejects.toMatchObject({
    code: 'invalid-input',
    message: expect.stringMatching(/a\.csv: .*empty/),
  })
  await expect(query('id;price\n1;1.250', "SELECT sum(price) FROM 'a.csv'")).rejects.toThrow(
    'thousands separator',
  )
  await expect(query('id;price\n1;1.250', "SELECT max(price) FROM 'a.csv'")).rejects.toThrow('price::DOUBLE')
})

it.each(CsvForm.options)('exports CSV in the %s form, and reads what the file says', async (csvForm) => {
  const { runId, rows } = await app.run(
    `FROM (VALUES ('=1+2', -5::BIGINT), ('+4930123', NULL), (' a;"b"', 1), ('', 2), (NULL, 3), (e'x\\r\\ny', 4)) t("@text", n)`,
  )
  const file = `${csvForm}.csv`
  const { filePath } = await app.services.sql.export({ runId, format: 'csv', file, csvForm }, CALL_CONTEXT)
  const prefix = csvForm === 'raw' ? '' : "'"
  expect(fs.readFileSync(filePath, 'utf8')).toContain(
    `${prefix}@text,n\n${prefix}=1+2,-5\n${prefix}+4930123,\n`,
  )
  expect(await app.run(`FROM '${file}'`)).toMatchObject({
    columns: [{ name: `${prefix}@text` }, { name: 'n' }],
    rows: rows.map(([text, n], index) => [index < 2 ? `${prefix}${text}` : text, n]),
  })
})

it.each(["'a.csv'", "'a*.csv'"])('restores the text of exported records in %s', async (table) => {
  const original = `"{""value"":{""base64"":""${btoa("'=3")}""}}"`
  const content = `offset,value,keyEncoding,valueEncoding,original\n0,'=1,,,\n1,''=2,,,\n2,'=3,,,${original}\n`
  expect((await query(content, `SELECT value FROM ${table}`)).rows).toEqual([['=1'], ["'=2"], ["'=3"]])
})

it('reads back a single column whose values contain separators', async () => {
  const { runId, rows } = await app.run("SELECT unnest(['a|b', 'c|d', 'e;f|g']) AS tags")
  await app.services.sql.export({ runId, format: 'csv', file: 'tags.csv', csvForm: 'raw' }, CALL_CONTEXT)
  expect(await app.run("FROM 'tags.csv'")).toMatchObject({ rows, notes: [] })
})

it('reads a saved query that an editor stored as UTF-16', async () => {
  const folder = path.join(app.dataDirectory, 'sql', 'queries')
  fs.mkdirSync(folder, { recursive: true })
  fs.writeFileSync(path.join(folder, 'mills.sql'), "\ufeffSELECT 'Mühle'", 'utf16le')
  expect(await app.services.sql.saved({}, CALL_CONTEXT)).toEqual([{ name: 'mills', text: "SELECT 'Mühle'" }])
})

it.each([
  ["city ~ 'en', city !~ 'en', city ~ 'G.*'", ['false', 'true', 'true']],
  ['(SELECT column_type FROM (DESCRIBE SELECT NULL AS a))', ['INTEGER']],
])('keeps the result that DuckDB 1.5 gave for %s', async (columns, row) => {
  expect((await query('n,city\n7,Gent\n', `SELECT ${columns} FROM 'a.csv'`)).rows).toEqual([row])
})

it.each([
  ['n // 0', 'TRY('],
  ['list_transform([n], x -> x + 1)', 'lambda x'],
])('says what to write instead of %s, which DuckDB 1.5 accepted', async (column, hint) => {
  await expect(query('n\n7\n', `SELECT ${column} FROM 'a.csv'`)).rejects.toThrow(hint)
})

it('shows a tuple as a JSON array', async () => {
  expect((await app.run("SELECT (1, 'a')")).rows).toEqual([['[1,"a"]']])
})

it('offers the editor functions, but not those behind collations', async () => {
  const names = (await app.services.sql.functions({}, CALL_CONTEXT)).map(({ name }) => name)
  expect(names).toEqual(expect.arrayContaining(['sum', 'row_number', 'date_trunc']))
  expect(names.filter((name) => name.includes('collate'))).toEqual([])
})

it.each(["'nan.parquet'", "'nan*.parquet'", "t: read_parquet(['nan.parquet'], filename = true)"])(
  'finds a NaN that the statistics of %s leave out',
  async (table) => {
    const text = `SELECT count(*), (SELECT max(f) FROM ${table}) FROM ${table} WHERE isnan(f)`
    expect((await query(createPyarrowParquet(), text, 'nan.parquet')).rows).toEqual([['1', 'nan']])
  },
)

it.each(["'late.json'", "'late*.json'", "read_json('late.json')"])(
  'chooses the types of %s from all rows',
  async (table) => {
    const lines = `${'{"n":1,"s":null}\n'.repeat(21_000)}{"n":1.5,"s":"x"}`
    expect((await query(lines, `FROM ${table} OFFSET 21000`, 'late.json')).rows).toEqual([['1.5', 'x']])
  },
)

it('leaves the sample size that a call sets', async () => {
  const text = "FROM read_json('a.json', SAMPLE_SIZE := 1)"
  expect((await query('{"n":1}\n{"n":1.5}', text, 'a.json')).columns).toEqual([{ name: 'n', type: 'BIGINT' }])
})

it('reads a file in the operand of CASE', async () => {
  const text = "SELECT CASE (FROM read_json('a.json')) WHEN 1 THEN 'a' WHEN 2 THEN 'b' END"
  expect((await query('{"n":2}', text, 'a.json')).rows).toEqual([['b']])
})

it.each([
  ['10:00:00.123456789', 0],
  ['infinity', 0],
  ['03-04-24', 3],
  ['03-04-2024 10:00:00', 3],
])('keeps %s in a JSON file, and the types of the other fields', async (value, noteCount) => {
  const day = '2024-03-04'
  const line = (mixed: unknown) =>
    JSON.stringify({ epoch: value, 'a "b"': [{ at: value, day }], s: { "it's": value }, day, mixed })
  const columns = `epoch, "a ""b"""[1].at, s."it's", typeof("a ""b"""[1].day), typeof(day), typeof(mixed)`
  for (const table of ["'a.json'", "read_json('a.js*', filename = true)"]) {
    const { rows, notes } = await query(
      `${line(1)}\n${line([1])}`,
      `SELECT ${columns} FROM ${table}`,
      'a.json',
    )
    expect(rows[0], table).toEqual([value, value, value, 'DATE', 'DATE', 'JSON'])
    expect(notes).toHaveLength(noteCount)
  }
  expect((await query(`["${value}"]`, "FROM 'a.json'", 'a.json')).rows).toEqual([[value]])
})

it('keeps the nanoseconds of a JSON file, and compares its times as instants', async () => {
  const toLines = (...times: string[]) => times.map((time) => JSON.stringify({ time })).join('\n')
  const lines = toLines('2024-01-01T10:00:00.000000001+02:00', '2024-01-01T09:00:00.000000001Z')
  const text = `SELECT hour(time), time FROM 'a.json' WHERE time BETWEEN '2024-01-01 10:30:00+02:00' AND now()`
  expect((await query(lines, text, 'a.json')).rows).toEqual([
    ['9', expect.stringContaining('09:00:00.000000001')],
  ])
  const times = ['2024-01-01T09:00:00.000000001Z', '0001-01-01T00:00:00Z']
  expect((await query(toLines(...times), "FROM 'a.json'", 'a.json')).rows.flat()).toEqual(times)
})

it.each(["'wide.parquet'", "read_parquet('wide*.parquet')"])(
  'refuses to round a wide decimal of %s, unless the query casts it',
  async (table) => {
    const run = (columns: string) =>
      query(createPyarrowParquet(), `SELECT ${columns} FROM ${table} LIMIT 1`, 'wide.parquet')
    for (const columns of ['*', 'max(d)']) await expect(run(columns)).rejects.toThrow('more than 38 digits')
    expect(await run('* EXCLUDE (d)')).toMatchObject({ rows: [['1.0']], notes: [] })
    expect((await run('d::DOUBLE')).rows).toEqual([['1.5']])
  },
)

it.each([
  ["j->'a'->>'b' = '3'", 'true'],
  ["j->'a'->>'b' || 'é' || (j->'l'->:last->>'$')", '3é2'],
  ["'3' = j->'a'->>'b'", 'true'],
  ["'3' = j->'a'->'b'", 'true'],
  ["'3' LIKE j->'a'->>'b'", 'true'],
  ["true AND NOT (j)::JSON->'a'->>'b' IS NULL AND j->'l'->0->>'$' IN ('1')", 'true'],
  ["CASE j->'a'->>'b' = '3' WHEN false THEN 1 WHEN true THEN 2 END", '2'],
  ["list_transform(['b'], lambda x: 'a' || x)", '["ab"]'],
  ['list_transform([0], lambda x: (\'["p"]\'->>x))', '["p"]'],
])('follows the JSON arrows in %s', async (expression, value) => {
  const text = `SELECT ${expression} FROM (SELECT '{"a":{"b":3},"l":[1,2]}' AS j)`
  expect((await app.run(text, { parameters: { last: '-1' } })).rows).toEqual([[value]])
})

it('refuses a chained call in which DuckDB would read another field', async () => {
  const from = "FROM (SELECT {s: 'outer', y: {s: 'inner'}} AS o)"
  await expect(app.run(`SELECT o.y.s.upper() ${from}`)).rejects.toThrow('(o.y.s).upper(…)')
  expect((await app.run(`SELECT (o.y.s).upper(), o.s.upper() ${from}`)).rows).toEqual([['INNER', 'OUTER']])
})

it('exports NaN and Infinity as valid JSON', async () => {
  const { runId } = await app.run("SELECT 1 / 0 AS a, ['nan'::DOUBLE] AS b, 'NaN' AS c FROM range(3000)")
  const { filePath } = await app.services.sql.export(
    { runId, format: 'json', file: 'nan.json' },
    CALL_CONTEXT,
  )
  expect(JSON.parse(fs.readFileSync(filePath, 'utf8'))).toEqual(
    Array.from({ length: 3_000 }, () => ({ a: 'Infinity', b: ['NaN'], c: 'NaN' })),
  )
})

it('compares timestamps with the instant of a text that has an offset or a zone', async () => {
  await app.createTopic('zoned')
  await app.produce(
    'zoned',
    [0, 1, 2].map((hour) => ({
      timestampMs: Date.UTC(2024, 0, 1, hour),
      value: Buffer.from(
        `{"nanos":"2024-01-01T0${hour}:00:00.000000001Z","line":"2024-01-01 0${hour}:00:00 ERROR"}`,
      ),
    })),
  )
  for (const condition of [
    "_timestamp = '2024-01-01T03:00:00+02:00'",
    "_timestamp BETWEEN :since AND ('2024-01-01 02:30:00 Europe/Paris')",
    "'2024-01-01 06:30:00.000000001+05:30' = zoned.nanos",
    "line IN ('é', '2024-01-01 01:00:00 ERROR')",
  ]) {
    const parameters = { since: '2023-12-31T20:00:00-05:00' }
    const { rows } = await app.run(`SELECT _offset FROM zoned WHERE ${condition}`, { parameters })
    expect(rows, condition).toEqual([['1']])
  }
})

it('keeps the values and columns of Parquet files whose types differ from the first file', async () => {
  for (const [index, select] of ['SELECT 1 AS n', "SELECT 1.25 AS n, 'x' AS s"].entries()) {
    const { runId } = await app.run(select)
    await app.services.sql.export({ runId, format: 'parquet', file: `part${index}.parquet` }, CALL_CONTEXT)
  }
  fs.mkdirSync(path.join(filesFolder, 'spark.parquet'))
  for (const name of ['part0.parquet', 'part1.parquet'])
    fs.copyFileSync(path.join(filesFolder, name), path.join(filesFolder, 'spark.parquet', name))
  for (const table of [
    "'part*.parquet'",
    "'spark.parquet'",
    "read_parquet(['part0.parquet', 'part1.parquet'])",
  ])
    expect((await app.run(`FROM ${table}`)).rows).toEqual([
      ['1.00', null],
      ['1.25', 'x'],
    ])
})

it.each([
  ["'2024-01-01T03:00:00+02:00' BETWEEN day AND at_two", 'true'],
  ["'2024-01-01T05:00:00+02:00' BETWEEN day AND at_two", 'false'],
  ["day BETWEEN '2024-01-01T03:00:00+02:00' AND now()", 'false'],
])('keeps the time of day in %s', async (condition, value) => {
  const from = "FROM (SELECT DATE '2024-01-01' AS day, TIMESTAMP '2024-01-01 02:00:00' AS at_two)"
  expect(await app.run(`SELECT ${condition} ${from}`)).toMatchObject({ rows: [[value]], notes: [] })
})

it.each([
  'zoned::TIMESTAMP = seen',
  'try(zoned::TIMESTAMP) = seen',
  "replace(zoned, 'T03', 'T01')::DATE = '2023-12-31' AND date(replace(zoned, 'T03', 'T01')) = '2023-12-31'",
  "zoned::TIME = '01:00' AND zoned::TIMESTAMPTZ::TIME = '01:00' AND zoned[12:19]::TIME = '03:00'",
  '[zoned]::TIMESTAMP[] = [seen] AND to_json([zoned])::TIMESTAMP_NS[] = [seen] AND [seen]::TIMESTAMP[1] = [seen]',
  '({timestamp: zoned, b: [zoned]}::STRUCT(timestamp VARCHAR, b DATETIME[])).b[1] = seen',
  "'[2024-01-01T01:00:00+02:00]'::DATE[] = [DATE '2023-12-31'] AND TRY_CAST(['x'] AS TIMESTAMP[])[1] IS NULL",
  `from_json(to_json({timestamp: zoned}), '{"timestamp": "TIMESTAMP"}')::VARCHAR = {timestamp: seen}::VARCHAR`,
  'TRY_CAST(to_json(zoned) AS TIMESTAMP_NS) = seen',
  "TIMESTAMP '2024-01-01 02:00:00 CET' = seen",
  "max(seen) = '2024-01-01T03:00:00+02:00'",
  "greatest(seen, '2024-01-01T03:00:00+02:00') = seen",
  "max(seen::TIMESTAMP_NS) = '2024-01-01T03:00:00+02:00'",
  "(CASE WHEN false THEN seen ELSE '2024-01-01T03:00:00+02:00' END) = seen",
  "seen::TIMESTAMP = zoned::TIMESTAMPTZ::TIMESTAMP AND TIMESTAMP '2024-01-01 01:00:00+00' = seen",
  "max(zoned) = '2024-01-01T03:00:00+02:00' AND now() > '2024-01-01T03:00:00+02:00'",
])('applies the zone in %s', async (condition) => {
  const from = "(SELECT '2024-01-01T03:00:00+02:00' AS zoned, TIMESTAMP '2024-01-01 01:00:00' AS seen)"
  expect(await app.run(`SELECT ${condition} FROM ${from}`)).toMatchObject({ rows: [['true']], notes: [] })
})

it.each([
  "SELECT t FROM read_csv('a.csv', types = {t: 'TIMESTAMP'})",
  "SELECT r.u FROM read_csv('a.csv', header = true, types := ['timestamp(3)']) r(u)",
  "SELECT t::TIMESTAMP FROM read_csv('a.csv', header = true)",
  "SELECT l[1].timestamp FROM read_json('a.json', columns = {l: 'STRUCT(timestamp DATETIME)[]'})",
])('applies the zone of a file in %s', async (text) => {
  const time = '2024-01-01T03:00:00+02:00'
  fs.writeFileSync(path.join(filesFolder, 'a.json'), JSON.stringify({ l: [{ timestamp: time }] }))
  expect((await query(`t\n${time}\n`, text)).rows).toEqual([['2024-01-01 01:00:00']])
})

it('casts the bytes of a negative key to that number', async () => {
  const keys = "unnest(['0xffffffff', '0xfffffffffffffffe', '0x00000007', '12']) t(_key)"
  expect((await app.run(`SELECT _key::BIGINT FROM ${keys}`)).rows.join()).toBe('-1,-2,7,12')
})

it.each([
  ['9007199254740993', 'DOUBLE', true],
  ['12345678901234567.89', 'DOUBLE', true],
  ['16777217', 'FLOAT', true],
  ['16777217::BIGINT', 'DOUBLE', false],
])('refuses %s if a Parquet file with a %s would round it', async (number, type, isRounded) => {
  const names = ['a', 'b'].map((suffix) => `mixed${suffix}.parquet`)
  for (const [index, file] of names.entries()) {
    const { runId } = await app.run(`SELECT ${index === 0 ? number : `1.5::${type}`} AS n`)
    await app.services.sql.export({ runId, format: 'parquet', file }, CALL_CONTEXT)
  }
  for (const files of [`'mixed?.parquet'`, `['${names.join("', '")}']`]) {
    const outcome = await app.run(`FROM read_parquet(${files})`).then(() => 'read', String)
    expect(outcome).toContain(isRounded ? `The column n is ${type}` : 'read')
  }
  for (const name of names) fs.rmSync(path.join(filesFolder, name))
})

it.each([
  ['{"n":9007199254740993}\n{"n":1.5}', "FROM 'a.json'", 'contains 9007199254740993'],
  ['[{"n":0.12345678901234567891}]', "FROM read_json('a.json')", "'DECIMAL(38, 20)'"],
  ['{"n":0.1234567890123456789012}\n{"n":98765432.123456789012}', "FROM 'a.json'", "'DECIMAL(38, 22)'"],
  ['{"n":1.23456789012345678901e-15}', "FROM 'a.json'", "'DECIMAL(38, 35)'"],
  ['{"n":1.23456789012345678901e-25}', "FROM 'a.json'", 'would be rounded. To omit'],
  ['{"a":{"n":89490200001234567891}}', "SELECT (a.a.n % 10)::DOUBLE FROM 'a.json'", '"a"."n"::DOUBLE'],
  ['[0.12345678901234567891]', "FROM 'a.json'", 'would be rounded'],
  ['{"s":{"l":[89490200001234567891]}}', "SELECT s.l FROM 'a*.json'", 'contains 89490200001234567891'],
])('refuses to round a number of %j', async (content, text, message) => {
  await expect(query(content, text, 'a.json')).rejects.toThrow(message)
})

it.each([
  ['{"s":{"n":9007199254740993,"price":1.5}}', "SELECT s.n, s.price FROM 'a.json'", '9007199254740993,1.5'],
  ['{"s":{"n":89490200001234567891,"price":1.5}}', "SELECT s.price FROM 'a.json'", '1.5'],
  ['{"n":5789590629128.2812}', "FROM 'a.json'", '5789590629128.281'],
  ['{"n":8.4668720835137076e-09}', "FROM 'a.json'", '8.466872083513708e-09'],
  [
    '{"n":1.23456789012345678901e-15}',
    "FROM read_json('a.json', columns = {n: 'DECIMAL(38, 35)'})",
    '0.00000000000000123456789012345678901',
  ],
  ['{"n":89490200001234567891,"k":1}', "SELECT * EXCLUDE (n) FROM 'a.json'", '1'],
  [
    '{"n":[0.12345678901234567891]}',
    "SELECT n::DOUBLE[] AS n FROM 'a.json' ORDER BY n",
    '[0.12345678901234568]',
  ],
  ['{"n":0.10000000000000001}', "FROM 'a.json'", '0.1'],
  ['{"n":0.12345678901234567891,"x":NaN}', "SELECT n::DOUBLE FROM 'a.json'", '0.12345678901234568'],
  [
    '{"n":0.12345678901234567891}',
    "FROM read_json('a.json', columns = {n: 'DECIMAL(38, 20)'})",
    '0.12345678901234567891',
  ],
])('reads %j with %s', async (content, text, values) => {
  const { rows, notes } = await query(content, text, 'a.json')
  expect([rows.join(), notes]).toEqual([values, []])
})

it('takes partitions only from the folders that the statement names', async () => {
  const folder = path.join(filesFolder, 'city=Lima')
  fs.mkdirSync(path.join(folder, 'year=2024'), { recursive: true })
  const { runId } = await app.run("SELECT 'Oslo' AS city")
  for (const format of ['parquet', 'csv', 'json'] as const)
    await app.services.sql.export({ runId, format, file: path.join(folder, `a.${format}`) }, CALL_CONTEXT)
  fs.copyFileSync(path.join(folder, 'a.parquet'), path.join(folder, 'year=2024', 'a.parquet'))
  for (const table of [
    "'a.parquet'",
    "read_parquet(['a.parquet'])",
    "'*.json'",
    "'*.csv'",
    "read_csv('a.csv', header = true)",
  ])
    expect((await app.run(`FROM ${table}`, { filesFolder: folder })).rows, table).toEqual([['Oslo']])
  expect(await app.run("SELECT year FROM '*/a.parquet'", { filesFolder: folder })).toMatchObject({
    rows: [['2024']],
    notes: [expect.stringContaining('the folder name city=Lima')],
  })
})

it('exports an array that is NULL as one Parquet value', async () => {
  const { runId } = await app.run('SELECT NULL::INT[3] AS a')
  await app.services.sql.export({ runId, format: 'parquet', file: 'array.parquet' }, CALL_CONTEXT)
  expect((await app.run("SELECT num_values FROM parquet_metadata('array.parquet')")).rows).toEqual([['1']])
})

it('shows a variant as JSON', async () => {
  expect((await app.run("SELECT {a: 'x'}::VARIANT")).rows).toEqual([['{"a":"x"}']])
})
