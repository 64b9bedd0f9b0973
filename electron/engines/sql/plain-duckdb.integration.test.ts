/** A statement over topics in any form gives what plain DuckDB gives on flat tables with the same rows. */
import { type DuckDBConnection, DuckDBInstance } from '@duckdb/node-api'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import type { RunningCluster } from '#broker/launch'
import { listSeeds, pickSeed } from '#broker/testing/case-counts'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { drawQuery } from '../../testing/sql-cases/draw-query.ts'
import { drawRows, encodeRows, FORMS, SHOP_TABLES } from '../../testing/sql-cases/shop-topics.ts'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../testing/sql-fixture.ts'

let cluster: RunningCluster
let small: SqlFixture
/** It takes every topic for a large one. */
let large: SqlFixture
let instance: DuckDBInstance
let judge: DuckDBConnection

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  small = await openSqlFixture(cluster)
  large = await openSqlFixture(cluster, { limits: { partialReadOffsets: 0 } })
  instance = await DuckDBInstance.create(':memory:', { threads: '1' })
  judge = await instance.connect()
  const random = new SeededRandom(pickSeed())
  for (const table of SHOP_TABLES) {
    const rows = drawRows(table, random)
    const type = {
      ...Object.fromEntries(table.numbers.map((name) => [name, 'BIGINT'])),
      ...Object.fromEntries(table.texts.map((name) => [name, 'VARCHAR'])),
      address: { city: 'VARCHAR', zipCode: 'VARCHAR' },
    }
    for (const form of FORMS) {
      const topic = `${table.name}_${form}`
      await judge.run(
        `CREATE TABLE ${topic} AS SELECT r.*, NULL::VARCHAR AS _key FROM unnest(from_json('${JSON.stringify(rows)}', '${JSON.stringify([type])}')) t(r)`,
      )
      await small.createTopic(topic)
      const values = await encodeRows(rows, { table, form, registry: cluster.schemaRegistry ?? '' })
      await small.produce(
        topic,
        values.map((value) => ({ value })),
      )
    }
  }
})

afterAll(async () => {
  judge.closeSync()
  instance.closeSync()
  await small.close()
  await large.close()
  await cluster.stop()
})

const toLines = (rows: readonly (readonly ({ toString(): string } | null)[])[]) =>
  rows.map((row) => JSON.stringify(row.map((cell) => cell?.toString() ?? null))).sort()

async function ask(app: SqlFixture, text: string) {
  const { rows, rowCount, runId, notes } = await app.run(text)
  while (rows.length < rowCount)
    rows.push(...(await app.services.sql.rows({ runId, offset: rows.length }, CALL_CONTEXT)))
  // Generated statements have bare names in subqueries, and NULLs. These notes have their own tests.
  return {
    text,
    lines: toLines(rows),
    notes: notes.filter((note) => !/^(In the subquery|NOT IN matches)/.test(note)),
  }
}

async function expectSameResult(text: string) {
  const expected = { text, lines: toLines((await judge.runAndReadAll(text)).getRows()), notes: [] }
  const explain = (error: unknown) => ({ text, error: String(error) })
  expect(await ask(small, text).catch(explain)).toEqual(expected)
  expect(await ask(large, text).catch(explain)).toEqual(expected)
}

it.each(listSeeds(8))(
  'gives the result of plain DuckDB, in a small and in a large topic (seed %i)',
  async (seed) => {
    // Only the first statement on a topic decodes a part of the fields. The next ones use or replace its snapshot.
    if (seed % 4 !== 0) await large.services.sql.deleteSnapshots({}, CALL_CONTEXT)
    await expectSameResult(drawQuery(new SeededRandom(seed)))
  },
)

it.each([
  'SELECT id FROM orders_flat WHERE customer_id NOT IN (SELECT id FROM customers_changes)',
  'SELECT id FROM orders_flat WHERE total > (SELECT max(total) AS total FROM customers_changes WHERE total < 5)',
  'SELECT id, fee FROM (FROM payments_flat UNION ALL BY NAME FROM payments_changes)',
  'SELECT j.country, j.fee FROM (customers_changes c JOIN payments_envelope p ON c.id = p.customer_id) j',
  'SELECT country, fee FROM (SELECT * FROM customers_changes JOIN payments_changes USING (id))',
  'SELECT name FROM customers_changes NATURAL JOIN (SELECT 2 AS id)',
  'SELECT country.lower(), address.* FROM customers_changes',
  'SELECT n FROM customers_changes c, LATERAL (SELECT count(*) AS n FROM orders_avro_union WHERE customer_id = c.id AND country = status)',
  'SELECT id FROM customers_flat status WHERE EXISTS (FROM orders_changes WHERE customer_id = status.id)',
  'SELECT id FROM customers_changes SEMI JOIN payments_changes p ON p.fee = total',
  'WITH RECURSIVE r AS (FROM customers_changes WHERE id = 1 UNION ALL SELECT c.* FROM customers_changes c JOIN r ON c.id = r.id + 1) SELECT id, name FROM r',
  "FROM customers_changes PIVOT (sum(total) FOR country IN ('a', 'FR') GROUP BY name)",
  'SELECT id, kind, text FROM customers_changes UNPIVOT (text FOR kind IN (name, country))',
  'SELECT u.id, address.city, kind FROM customers_envelope UNPIVOT (text FOR kind IN (name, country)) u WHERE total > 1',
  'SELECT id, kind FROM (UNPIVOT customers_changes ON name, country INTO NAME kind VALUE text)',
  "SELECT id, a, FR FROM customers_changes PIVOT (sum(total) FOR country IN ('a', 'FR'))",
  "SELECT max(COLUMNS(['id', 'total'])) FROM customers_changes",
  "SELECT name FROM (SELECT COLUMNS(['name', 'country']) FROM (FROM customers_changes)) WHERE country = 'FR'",
  "SELECT COLUMNS('^id$') FROM customers_changes WHERE id = 2",
  "SELECT COLUMNS(lambda c: c = 'id') FROM customers_changes WHERE id = 2",
  "SELECT 'é' || address.city FROM customers_string UNION SELECT address.city FROM payments_string",
])('gives the result of plain DuckDB for %s', expectSameResult)

describe('a short name adds no column', () => {
  const headOf = async (text: string) => {
    const { columns, rows } = await small.run(text)
    return { columns, rows }
  }
  it.each([
    'SELECT * FROM customers_changes c WHERE $',
    'FROM customers_changes c WHERE $ ORDER BY ALL',
    'SELECT c.* EXCLUDE _key, 1 FROM customers_changes c WHERE $',
    'SELECT * EXCLUDE (c._key) REPLACE (1 AS op) FROM customers_changes c WHERE $',
    "SELECT COLUMNS('^_'), COLUMNS(*), * LIKE '%o%', #1 FROM customers_changes c WHERE $",
    "SELECT 'é', COLUMNS(lambda c: c LIKE '%o%' OR (c IN ('é', '_key'))), 1 FROM customers_changes WHERE $",
    "SELECT concat(*COLUMNS(lambda c: c[1] = 'o')) AS all_of FROM (FROM customers_changes) WHERE $",
    "SELECT COLUMNS('^' || lower('O')), COLUMNS('ID|op'), COLUMNS(string_split('op,_key', ',')) FROM customers_changes WHERE $",
    "SELECT COLUMNS([c FOR c IN (*) IF c LIKE 'o%']) FROM customers_changes WHERE $",
    'SELECT *, 2 * 3, concat(*COLUMNS(*)) AS all_of FROM customers_changes WHERE $',
    'SELECT c, to_json(c) AS j FROM customers_changes c WHERE $',
    'SELECT * FROM (FROM customers_changes) WHERE $',
    'WITH c AS (SELECT * FROM customers_changes) SELECT * FROM c, range(1) WHERE $',
    'SELECT * FROM customers_changes WHERE $ UNION ALL SELECT * FROM customers_changes WHERE false',
    'DESCRIBE FROM customers_changes WHERE $',
  ])('to %s', async (text) => {
    expect(await headOf(text.replace('$', 'id = 2'))).toEqual(await headOf(text.replace('$', 'after.id = 2')))
  })

  it('to the star of UNPIVOT', async () => {
    const text =
      'SELECT * FROM customers_changes UNPIVOT (text FOR kind IN (name, country)) WHERE $ ORDER BY ALL'
    expect(await headOf(text.replace('$', 'id = 2'))).toEqual(await headOf(text.replace('$', 'after.id = 2')))
  })

  // Each row has the number of columns before those of the topic.
  it.each([
    ['customers_changes', 0],
    ['customers_changes, range(1)', 0],
    ['range(1), customers_changes, (SELECT 7)', 1],
    ['(SELECT 5, 6 AS six), customers_changes, range(1)', 2],
    ['(FROM (SELECT 5 AS a, 6 AS b) JOIN (SELECT 5 AS a) USING (a)), customers_changes, range(1)', 2],
    ['(SELECT 5, * FROM customers_changes), range(1)', 1],
    ['(SELECT *, 7 FROM customers_changes)', 0],
    ['(SELECT 5, * EXCLUDE (_key), 7 FROM (SELECT 6, * FROM customers_changes))', 1],
  ])('to the positions in %s, which are refused only behind the topic', async (from, leadingCount) => {
    const { columns } = await small.run('FROM customers_changes')
    const select = (position: number, name: string) =>
      headOf(`SELECT #${position} FROM ${from} WHERE ${name} = 2`)
    const last = leadingCount + columns.length
    for (const position of [1, last])
      expect(await select(position, 'id')).toEqual(await select(position, 'after.id'))
    await expect(select(last + 1, 'id')).rejects.toMatchObject({
      code: 'invalid-input',
      message: expect.stringContaining('field id'),
    })
  })
})

describe('a star is refused if it would keep the value of a short name', () => {
  it.each([
    'SELECT * EXCLUDE (_key, country) FROM customers_changes',
    'SELECT * EXCLUDE (c.country) FROM customers_changes c WHERE country IS NOT NULL',
    'SELECT * REPLACE (md5(country) AS country) FROM customers_envelope',
    'SELECT * RENAME (country AS land) FROM customers_changes',
    'SELECT after FROM (SELECT * EXCLUDE (country) FROM (FROM customers_changes))',
  ])('in %s', async (text) => {
    await expect(small.run(text)).rejects.toThrow('after.* EXCLUDE (country)')
  })

  it.each([
    'SELECT * EXCLUDE (country) FROM customers_flat',
    'SELECT after.* EXCLUDE (country) FROM customers_changes',
    'SELECT * EXCLUDE (country) FROM (SELECT id, country FROM customers_changes)',
  ])('but not in %s, which removes it', async (text) => {
    const { notes, rows } = await small.run(text)
    const [first] = (await small.run(text.replace('EXCLUDE (country)', ''))).rows
    expect({ notes, columnCount: rows[0]?.length }).toEqual({
      notes: [],
      columnCount: (first?.length ?? 0) - 1,
    })
  })
})

describe('a statement that is written for the stored columns keeps its meaning', () => {
  it('of an alias', async () => {
    // The short name would have the old row of a deletion.
    expect(await small.run('SELECT after.id AS id FROM customers_changes WHERE id IS NULL')).toMatchObject({
      rowCount: 2,
      notes: [],
    })
    const { rows, notes } = await small.run('SELECT _offset AS id FROM customers_changes WHERE id = 0')
    expect({ rows, notes }).toEqual({ rows: [['0']], notes: [expect.stringContaining('id means the alias')] })
  })

  it('of a column that another table has inside its records, until it uses a short name', async () => {
    const from = 'FROM payments_flat p JOIN customers_changes c ON c.after.id = p.id + 1 WHERE p.id = 1'
    expect(await small.run(`SELECT id ${from}`)).toMatchObject({
      rows: [['1']],
      notes: [expect.stringContaining('id means the stored column')],
    })
    await expect(small.run(`SELECT id, country ${from}`)).rejects.toThrow(
      /Ambiguous reference to column name "id"/,
    )
  })
})

it('points to the place of an error in the text of the user', async () => {
  const text = 'FROM customers_changes WHERE address.city = name AND contry = 1'
  await expect(small.run(text)).rejects.toMatchObject({
    message: expect.stringContaining('Did you mean country?'),
    detail: { offset: text.indexOf('contry') },
  })
})

it("names both meanings of a bare name in a subquery's condition", async () => {
  const notesOf = async (name: string) =>
    (
      await small.run(
        `SELECT id FROM customers_flat c WHERE EXISTS (FROM orders_changes o WHERE after.customer_id = ${name})`,
      )
    ).notes
  expect(await notesOf('id')).toEqual([expect.stringMatching(/ o\.id.* c\.id/)])
  expect([await notesOf('c.id'), await notesOf('o.id')]).toEqual([[], []])
})

it('says that a tombstone makes NOT IN find nothing', async () => {
  await small.createTopic('deleted')
  await small.produce('deleted', [
    { key: Buffer.from('1'), value: Buffer.from('{"id":1}') },
    { key: Buffer.from('1'), value: null },
  ])
  const run = (condition: string) =>
    small.run(`WITH d AS (FROM deleted) SELECT 2 WHERE 2 NOT IN (SELECT id FROM d ${condition})`)
  expect(await run('')).toMatchObject({ rowCount: 0, notes: [expect.stringContaining('tombstone')] })
  expect(await run('WHERE id IS NOT NULL')).toMatchObject({ rowCount: 1, notes: [] })
  const harmless = '2 NOT IN (SELECT 1) AND '.repeat(20)
  expect(await small.run(`SELECT 2 WHERE ${harmless} 2 NOT IN (SELECT id FROM deleted)`)).toMatchObject({
    notes: [expect.stringContaining('tombstone')],
  })
})

it('takes a name with underscores for one in camel case only in Protobuf', async () => {
  await expect(small.run('SELECT address.zip_code FROM customers_flat')).rejects.toThrow('zip_code')
})
