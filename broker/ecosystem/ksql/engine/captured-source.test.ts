import { DatabaseSync } from 'node:sqlite'
import { describe, expect, it } from 'vitest'
import { describeError } from '../../../base/logger.ts'
import { SeededRandom } from '../../../base/random.ts'
import { DAY_MS } from '../../../base/units.ts'
import { LOGICAL_NAMES, type Schema, Struct, type StructSchema } from '../../../data/serde/model/schema.ts'
import { Decimal } from '../../../data/serde/values/decimal.ts'
import { UNAVAILABLE_VALUE } from '../../../data/text/unavailable-value.ts'
import { formatColumns } from '../plan/plan-persistent-query.ts'
import { MAX_EXTREME_VALUES } from '../plan/value-counts.ts'
import { CapturedTables, type CaptureOptions, CONVERTERS } from '../testing/captured-tables.ts'

const id: Schema = { type: 'int32' }
const number: Schema = { type: 'int32', optional: true }
const text: Schema = { type: 'string', optional: true }
const time: Schema = { type: 'int64', name: 'io.debezium.time.MicroTimestamp', optional: true }
const NUMERIC: StructSchema = {
  type: 'struct',
  name: 'io.debezium.data.VariableScaleDecimal',
  optional: true,
  fields: [
    { name: 'scale', schema: id },
    { name: 'value', schema: { type: 'bytes' } },
  ],
}
const CAPTURES = CONVERTERS.flatMap((converter) => [false, true].map((isFlat) => ({ converter, isFlat })))
const failureOf = (work: Promise<unknown>) => work.then(() => '', describeError)
const sorted = (rows: readonly unknown[]) => rows.map((row) => JSON.stringify(row)).sort()

async function captureSales(options: CaptureOptions = {}) {
  const tables = new CapturedTables(options)
  const sell = await tables.capture('sale', { id, shop: text, cents: number, sold: time })
  for (const [key, day] of [
    [1, 20],
    [2, 3],
    [3, 20],
  ] as const)
    await sell('r', [key, 'a', key * 10, day * DAY_MS * 1_000])
  return { tables, sell }
}

it.each(CAPTURES)('gives the columns their types in the database: %o', async (options) => {
  const tables = new CapturedTables(options)
  const parameters = { scale: '2', 'connect.decimal.precision': '10' }
  const write = await tables.capture('t', {
    id: { type: 'int64' },
    price: { type: 'bytes', name: LOGICAL_NAMES.decimal, parameters, optional: true },
    rate: NUMERIC,
    day: { type: 'int32', name: 'io.debezium.time.Date', optional: true },
    local: time,
    zoned: { type: 'string', name: 'io.debezium.time.ZonedTimestamp', optional: true },
  })
  const rate = new Struct(NUMERIC, [12, new Decimal(-5n, 12).toBytes()])
  await write('r', [2n ** 63n - 1n, new Decimal(1999n, 2), rate, -1, -1_500, '1970-01-01T02:00:00.25+01:00'])
  await write('r', [2, null, null, null, null, null])
  await write('r', [3, null, null, null, null, null])
  await write('d', [3])
  await tables.run("CREATE TABLE t WITH (KAFKA_TOPIC = 't')")
  await tables.run('CREATE TABLE r AS SELECT * FROM t')
  expect(formatColumns(tables.engine.catalog.sources.get('R')?.columns ?? [])).toBe(
    // The Protobuf schema has no precision.
    `ID BIGINT, PRICE DECIMAL(${options.converter === 'PROTOBUF' ? 64 : 10}, 2), RATE DECIMAL(50, 12), DAY DATE, LOCAL TIMESTAMP, ZONED TIMESTAMP`,
  )
  expect(await tables.rowsOf('R')).toEqual([
    [2n ** 63n - 1n, 1999n, -5n, -1, -2, 3_600_250],
    [2, null, null, null, null, null],
  ])
  expect(tables.cluster.commands.map(({ version }) => version)).toEqual([3, 3])
})

it.each(CAPTURES.map((options, seed) => ({ seed, ...options })))(
  'equals SQLite on a generated history: %o',
  async ({ seed, ...options }) => {
    const queries = {
      SUMS: 'SELECT k, COUNT(*) AS n, COUNT(a) AS m, SUM(a) AS s, AVG(b) AS mean FROM t GROUP BY k',
      NEGATED: "SELECT id, a FROM t WHERE NOT (b > 0 AND k = 'x')",
      EITHER: "SELECT id, a FROM t WHERE b + 1 > 1 OR k NOT IN ('x') OR b NOT BETWEEN -1 AND 1",
      CASES: 'SELECT id, CASE WHEN b * 2 > 0 THEN 1 ELSE 0 END AS c FROM t',
      JOINED: 'SELECT t.id, u.k FROM t JOIN u ON t.b = u.id',
      OUTER_JOINED: 'SELECT t.id, u.k FROM t LEFT JOIN u ON t.b = u.id',
      EXTREMES:
        'SELECT k AS kind, MIN(a) AS low, MAX(b) AS high, COUNT(DISTINCT b) AS n FROM t GROUP BY kind',
      LABELS: "SELECT id, k || '!' AS label FROM t",
      SWAPPED: 'SELECT u.k, COUNT(*) AS n FROM u JOIN t ON t.b = u.id GROUP BY 1',
      STAR: 'SELECT t.id, u.k, v.a FROM t JOIN u ON t.b = u.id LEFT JOIN v ON u.b = v.id',
      FILTERED_JOIN: 'SELECT t.id, u.k FROM t JOIN u ON u.k = t.k AND t.b = u.id AND u.a > 0',
      PICKED:
        'SELECT UPPER(k) AS kind, COUNT(*) FILTER (WHERE a > 0) AS n, SUM(b) FILTER (WHERE a < 0) AS s FROM t GROUP BY 1',
      BY_B: 'SELECT b, COUNT(*) AS n FROM t GROUP BY b',
      NAMED: 'SELECT by_b.b, n, v.k FROM by_b LEFT JOIN v ON by_b.b = v.id',
      BOTH_SUMS: 'SELECT sums.k, sums.n, high FROM sums LEFT JOIN extremes ON sums.k = kind',
      MIXED_KEYS: 'SELECT u.id, n FROM u LEFT JOIN by_b ON u.id = by_b.b',
      COUNTS: 'SELECT n, COUNT(*) AS groups FROM sums GROUP BY n',
    }
    const random = new SeededRandom(seed)
    const pick = <Item>(items: Item[]) => items[random.below(items.length)] as Item
    using database = new DatabaseSync(':memory:')
    const tables = new CapturedTables(options)
    const changers = []
    for (const name of ['t', 'u', 'v']) {
      database.exec(`CREATE TABLE ${name} (id INT PRIMARY KEY, k TEXT, a INT, b INT)`)
      const write = await tables.capture(name, {
        id: name === 'v' ? { type: 'int64' } : id,
        k: text,
        a: number,
        b: name === 't' ? { type: 'int64', optional: true } : number,
      })
      const change = async (isDelete: boolean) => {
        const row = [
          random.below(6),
          pick([null, 'x', 'y']),
          pick([null, 2 ** 31 - 1, -7]),
          pick([null, -2, 0, 1, 3]),
        ]
        if (isDelete) database.prepare(`DELETE FROM ${name} WHERE id = ?`).run(row[0] ?? null)
        else database.prepare(`REPLACE INTO ${name} VALUES (?, ?, ?, ?)`).run(...row)
        await write(isDelete ? 'd' : 'u', row)
      }
      await change(false)
      await tables.run(`CREATE TABLE ${name} WITH (KAFKA_TOPIC = '${name}')`)
      changers.push(change)
    }
    for (const [name, query] of Object.entries(queries)) {
      database.exec(`CREATE VIEW ${name} AS ${query}`)
      await tables.run(`CREATE TABLE ${name} AS ${query}`)
    }
    for (let round = 0; round < 6; round++) {
      for (let step = 0; step < 12; step++) await pick(changers)(random.below(3) === 0)
      for (const name of Object.keys(queries))
        expect(sorted(await tables.rowsOf(name)), name).toEqual(
          sorted(database.prepare(`SELECT * FROM ${name}`).all().map(Object.values)),
        )
    }
  },
)

it('finds the largest value after more than it keeps have come and gone, or stops', async () => {
  const tables = new CapturedTables()
  const write = await tables.capture('t', { id, k: text })
  const keys = Array.from(
    { length: MAX_EXTREME_VALUES + 2 },
    (_, index) => (index * 7) % (MAX_EXTREME_VALUES + 2),
  )
  for (const key of keys) await write('r', [key, 'a'])
  await tables.run("CREATE TABLE t WITH (KAFKA_TOPIC = 't')")
  await tables.run('CREATE TABLE r AS SELECT k, MAX(id) AS high FROM t GROUP BY k')
  for (const key of keys.filter((each) => each === 0 || each > 2)) await write('d', [key])
  expect(await tables.rowsOf('R')).toEqual([['a', 2]])
  await write('d', [2])
  expect(await failureOf(tables.rowsOf('R'))).toContain('largest values of a group have been deleted')
})

it('rounds a quotient, and stops at an error instead of writing NULL', async () => {
  const { tables, sell } = await captureSales()
  await tables.run("CREATE TABLE sales WITH (KAFKA_TOPIC = 'sale')")
  await tables.run('CREATE TABLE r AS SELECT id, -20.0 / cents AS n FROM sales WHERE id > 2')
  expect(await tables.rowsOf('R')).toEqual([[3, -6_666_666_666_666_667n]])
  await sell('c', [4, 'a', 0, 0])
  expect(await failureOf(tables.rowsOf('R'))).toContain('Division by zero')
})

it('computes a standard deviation, and cuts no list', async () => {
  const { tables } = await captureSales()
  await tables.run("CREATE TABLE sales WITH (KAFKA_TOPIC = 'sale')")
  const query = 'SELECT shop, STDDEV_SAMP(cents) AS s, COLLECT_LIST(cents) AS items FROM sales GROUP BY shop'
  await tables.run(`CREATE TABLE r AS ${query}`, { 'ksql.functions.collect_list.limit': '2' })
  const message = await failureOf(tables.rowsOf('R'))
  expect(await followAdvice(tables, message, query)).toEqual([['a', 10, [10, 20, 30]]])
})

it('joins on a key of several columns', async () => {
  const { tables, sell } = await captureSales()
  const write = await tables.capture('price', { shop: { type: 'string' }, cents: id, label: text }, 2)
  await write('r', ['a', 10, 'cheap'])
  await write('r', ['b', 20, 'other'])
  await tables.run("CREATE TABLE sales WITH (KAFKA_TOPIC = 'sale')")
  await tables.run("CREATE TABLE p WITH (KAFKA_TOPIC = 'price')")
  await tables.run(
    'CREATE TABLE r AS SELECT id, label FROM sales s LEFT JOIN p ON p.cents = s.cents AND s.shop = p.shop',
  )
  await sell('u', [3, null, 10, 0])
  await write('c', ['a', 20, 'dear'])
  expect(sorted(await tables.rowsOf('R'))).toEqual(
    sorted([
      [1, 'cheap'],
      [2, 'dear'],
      [3, null],
    ]),
  )
})

it.each([
  [{}, [[4, 2, 3, 2]]],
  [
    { connector: 'mariadb' } as const,
    [
      [4, 25_000_000_000_000_000n, 3, 2],
      [5, null, 1, 0],
    ],
  ],
])('divides, casts and compares as its database does: %o', async (options, expected) => {
  const { tables, sell } = await captureSales(options)
  await sell('c', [4, 'cafe', 2, 0])
  await sell('c', [5, 'Café', 0, 0])
  await tables.run("CREATE TABLE sales WITH (KAFKA_TOPIC = 'sale')")
  const items = 'after->id, 5 / cents AS q, CAST(cents + 0.5 AS INT) AS d, CAST(cents + 0.5E0 AS INT) AS f'
  await tables.run(`CREATE TABLE r AS SELECT ${items} FROM sales WHERE shop = 'cafe' AND shop LIKE 'c%'`)
  expect(await tables.rowsOf('R')).toEqual(expected)
})

it.each(["FORMAT_TIMESTAMP(sold, 'YYYY-MM')", "FORMAT_TIMESTAMP(sold, '%Y')", "TO_CHAR(sold, 'Mon')"])(
  'refuses the pattern of %s',
  async (call) => {
    const { tables } = await captureSales()
    await tables.run("CREATE TABLE sales WITH (KAFKA_TOPIC = 'sale')")
    expect(await failureOf(tables.run(`CREATE TABLE r AS SELECT id, ${call} AS n FROM sales`))).toContain(
      'pattern',
    )
  },
)

it.each([
  [{}, 'a'],
  [{ connector: 'mariadb' } as const, null],
])('concatenates NULL as its database does: %o', async (options, expected) => {
  const { tables, sell } = await captureSales(options)
  await sell('c', [4, null, 2, 0])
  await tables.run("CREATE TABLE sales WITH (KAFKA_TOPIC = 'sale')")
  await tables.run("CREATE TABLE r AS SELECT id, CONCAT('a', shop) AS n FROM sales WHERE id = 4")
  expect(await tables.rowsOf('R')).toEqual([[4, expected]])
})

it('mixes no result with the rows of a dropped one', async () => {
  const { tables } = await captureSales()
  await tables.run("CREATE TABLE sales WITH (KAFKA_TOPIC = 'sale')")
  const statement = 'CREATE TABLE r AS SELECT id, cents FROM sales WHERE id < '
  await tables.run(`${statement}3`)
  await tables.rowsOf('R')
  await tables.run('DROP TABLE r')
  expect(await failureOf(tables.run(`${statement}2`))).toContain('Delete the topic')
  await tables.cluster.deleteTopic('R', [])
  await tables.run(`${statement}2`)
  expect(await tables.rowsOf('R')).toEqual([[1, 10]])
})

it('names CAPTURED for a table that has no row yet', async () => {
  const statement = "CREATE TABLE t WITH (KAFKA_TOPIC = 'shop.public.t')"
  expect(await failureOf(new CapturedTables().run(statement))).toContain('CAPTURED = true')
})

it('stops at groups that MySQL would merge', async () => {
  const { tables, sell } = await captureSales({ connector: 'mariadb' })
  await sell('c', [4, 'A', 2, 0])
  await tables.run("CREATE TABLE sales WITH (KAFKA_TOPIC = 'sale')")
  const query = (key: string) => `SELECT ${key} AS k, COUNT(*) AS n FROM sales GROUP BY k`
  await tables.run(`CREATE TABLE r AS ${query('shop')}`)
  const message = await failureOf(tables.rowsOf('R'))
  expect(await followAdvice(tables, message, query('shop'))).toEqual([
    ['a', 3],
    ['A', 1],
  ])
  await tables.run(`CREATE TABLE merged AS ${query('LCASE(shop)')}`)
  expect(await tables.rowsOf('MERGED')).toEqual([['a', 4]])
})

it('remembers the spellings of groups when its query starts again', async () => {
  const { tables, sell } = await captureSales({ connector: 'mariadb' })
  await tables.run("CREATE TABLE sales WITH (KAFKA_TOPIC = 'sale')")
  const statement = 'TABLE r AS SELECT shop, COUNT(*) AS n FROM sales GROUP BY shop'
  await tables.run(`CREATE ${statement}`)
  expect(await tables.rowsOf('R')).toEqual([['a', 3]])
  await tables.run(`CREATE OR REPLACE ${statement}`)
  await sell('c', [4, 'Á', 2, 0])
  expect(await failureOf(tables.rowsOf('R'))).toContain('into one group')
})

it.each([0, 1, 2])('joins texts as MySQL does, like NOCASE in SQLite: seed %i', async (seed) => {
  const random = new SeededRandom(seed)
  const spell = (word: string) => (random.below(2) === 0 ? word : word.toUpperCase())
  const anyWord = () => 'abcd'.charAt(random.below(4))
  using database = new DatabaseSync(':memory:')
  const tables = new CapturedTables({ connector: 'mariadb', converter: seed === 0 ? 'AVRO' : 'envelope' })
  const changers = []
  for (const name of ['t', 'u']) {
    database.exec(`CREATE TABLE ${name} (code TEXT COLLATE NOCASE PRIMARY KEY, other TEXT COLLATE NOCASE)`)
    const write = await tables.capture(name, { code: { type: 'string' }, other: text })
    const change = async () => {
      const row = [spell(anyWord()), spell(anyWord())]
      for (const { code } of database
        .prepare(`DELETE FROM ${name} WHERE code = ? RETURNING code`)
        .all(row[0] ?? ''))
        await write('d', [String(code)])
      database.prepare(`INSERT INTO ${name} VALUES (?, ?)`).run(...row)
      await write('c', row)
    }
    await change()
    await tables.run(`CREATE TABLE ${name} WITH (KAFKA_TOPIC = '${name}')`)
    changers.push(change)
  }
  const queries = ['JOIN u ON t.other = u.code', 'LEFT JOIN u ON t.code = u.code'].map(
    (join) => `SELECT t.code, u.code AS partner, u.other FROM t ${join}`,
  )
  queries.push('SELECT u.code, t.code AS partner, t.other FROM t RIGHT JOIN u ON t.code = u.code')
  for (const [index, query] of queries.entries()) await tables.run(`CREATE TABLE r${index} AS ${query}`)
  const expectRows = async (name: string, query: string) =>
    expect(sorted(await tables.rowsOf(name)), query).toEqual(
      sorted(database.prepare(query).all().map(Object.values)),
    )
  for (let step = 0; step < 20; step++) {
    await changers[random.below(2)]?.()
    for (const [index, query] of queries.entries()) await expectRows(`R${index}`, query)
  }
  database.exec('CREATE TABLE s (id INT, word TEXT COLLATE NOCASE)')
  const write = await tables.capture('s', { id, word: text })
  for (let key = 0; key < 12; key++) {
    const row = [key, spell(anyWord())]
    database.prepare('INSERT INTO s VALUES (?, ?)').run(...row)
    await write('c', row)
  }
  await tables.run("CREATE STREAM s WITH (KAFKA_TOPIC = 's')")
  for (const [name, key] of Object.entries({ OWN: 'word', OTHER: 'code' })) {
    const query = `SELECT ${key}, id, other FROM s JOIN u ON word = code`
    await tables.run(`CREATE STREAM ${name} AS ${query}`)
    await expectRows(name, query)
  }
})

it('stops a join at keys that only a binary collation tells apart', async () => {
  const { tables } = await captureSales({ connector: 'mariadb' })
  const open = await tables.capture('shop', { name: { type: 'string' }, city: text })
  await open('r', ['a', 'Oslo'])
  await open('r', ['A', 'Bern'])
  await tables.run("CREATE TABLE sales WITH (KAFKA_TOPIC = 'sale')")
  await tables.run("CREATE TABLE shops WITH (KAFKA_TOPIC = 'shop')")
  const query = 'SELECT id, city FROM sales JOIN shops ON shop = name WHERE id = 1'
  await tables.run(`CREATE TABLE r AS ${query}`)
  const message = await failureOf(tables.rowsOf('R'))
  expect(await followAdvice(tables, message, query)).toEqual([[1, 'Oslo']])
})

it.each([
  ["DATE_TRUNC('week', sold)", 18 * DAY_MS],
  ["DATE_TRUNC('quarter', DATE '1969-12-31')::date", -92],
  ['EXTRACT(DOW FROM sold) * 100 + DAY(sold)', 321],
  ["DATE(sold) - DATE '1969-12-31'", 21],
  ["DATEDIFF(TIMESTAMP '1970-01-20T23:59', sold)", -1],
  ["TIMESTAMPDIFF(DAY, sold, TIMESTAMP '1970-01-20T00:01')", 0],
  ["LENGTH('é😀')", 2],
  [
    "TO_CHAR(sold, 'YYYY-MM-DD hh24:MI') || DATE_FORMAT(DATE '2026-12-31', ' %Y%m')",
    '1970-01-21 00:00 202612',
  ],
])('computes %s', async (expression, expected) => {
  const { tables } = await captureSales()
  await tables.run("CREATE TABLE sales WITH (KAFKA_TOPIC = 'sale')")
  await tables.run(`CREATE TABLE r AS SELECT id, ${expression} AS n FROM sales WHERE id = 1`)
  expect(await tables.rowsOf('R')).toEqual([[1, expected]])
})

/** Runs the query with the setting that the message advises. */
async function followAdvice(tables: CapturedTables, message: string, query: string) {
  const [, name = '', value] = /SET '(.*?)' = '(.*?)'/.exec(message) ?? expect.unreachable(message)
  await tables.run(`CREATE TABLE advised AS ${query}`, { [name]: value })
  return tables.rowsOf('ADVISED')
}

it('stops only the queries that read a decimal with too many digits', async () => {
  const tables = new CapturedTables()
  const write = await tables.capture('t', { id, k: text, rate: NUMERIC })
  await write('r', [1, 'a', null])
  await tables.run("CREATE TABLE t WITH (KAFKA_TOPIC = 't')")
  await write('u', [1, 'b', new Struct(NUMERIC, [12, new Decimal(666n, 12).toBytes()])])
  await tables.run('CREATE TABLE other AS SELECT id, k FROM t')
  expect(await tables.rowsOf('OTHER')).toEqual([[1, 'b']])
  await tables.run('CREATE TABLE r AS SELECT id, rate FROM t')
  const message = await failureOf(tables.rowsOf('R'))
  expect(await followAdvice(tables, message, 'SELECT id, rate FROM t')).toEqual([[1, 7n]])
})

it.each([
  ['renamed', { id, x: text, b: text }, [2, 'c', 'd'], [2, 'c', 'd']],
  ['renamed in the key', { code: id, a: text, b: text }, [2, 'c', 'd'], [2, 'c', 'd']],
  ['dropped, with a new one at the end', { id, b: text, x: text }, [2, 'd', 'c'], [2, null, 'd']],
  ['renamed at the end', { id, a: text, x: text }, [2, 'c', 'd'], null],
])('follows a column that is %s, or asks', async (_change, columns, row, expected) => {
  const tables = new CapturedTables()
  await (await tables.capture('t', { id, a: text, b: text }))('r', [1, 'a', 'b'])
  await tables.run("CREATE TABLE t WITH (KAFKA_TOPIC = 't')")
  await (await tables.capture('t', columns))('c', row)
  await tables.run('CREATE TABLE r AS SELECT * FROM t')
  const rows = await (expected
    ? tables.rowsOf('R')
    : followAdvice(tables, await failureOf(tables.rowsOf('R')), 'SELECT * FROM t'))
  expect(rows).toEqual([[1, 'a', 'b'], expected ?? row])
})

it('keeps the time of the records in the statement that it advises', async () => {
  const { tables } = await captureSales()
  const properties = `KAFKA_TOPIC = 'sale', VALUE_FORMAT = 'AVRO', TIMESTAMP = 'shop', TIMESTAMP_FORMAT = 'yyyy''T'''`
  const message = await failureOf(tables.run(`CREATE STREAM sales WITH (${properties})`))
  await tables.run(message.slice(message.indexOf('CREATE ')))
  expect(tables.engine.catalog.sources.get('SALES')?.timestamp).toEqual({ column: 'SHOP', format: "yyyy'T'" })
})

it('keeps a large value that an update has not sent', async () => {
  const { tables, sell } = await captureSales()
  await sell('u', [1, UNAVAILABLE_VALUE, 5, 0])
  await tables.run("CREATE TABLE sales WITH (KAFKA_TOPIC = 'sale')")
  await tables.run('CREATE TABLE r AS SELECT shop, SUM(cents) AS n FROM sales GROUP BY shop')
  expect(await tables.rowsOf('R')).toEqual([['a', 55]])
})

it('refuses a query on a table whose oldest records are deleted, until the user has taken a snapshot', async () => {
  const { tables } = await captureSales()
  await tables.run("CREATE TABLE sales WITH (KAFKA_TOPIC = 'sale')")
  const { queryId } = await tables.run('CREATE TABLE early AS SELECT * FROM sales')
  tables.cluster.hasDeletedRecords = async (topic) => topic === 'sale'
  await tables.run('CREATE OR REPLACE TABLE early AS SELECT * FROM sales WHERE cents > 0')
  for (const statement of ['CREATE TABLE r AS SELECT * FROM sales', `REPROCESS ${queryId}`]) {
    const [, setting = ''] =
      /SET '(.*?)'/.exec(await failureOf(tables.run(statement))) ?? expect.unreachable()
    await tables.run(statement, { [setting]: 'true' })
  }
})

it('stops at a truncate', async () => {
  const { tables, sell } = await captureSales()
  await sell('t')
  await tables.run("CREATE TABLE sales WITH (KAFKA_TOPIC = 'sale')")
  await tables.run('CREATE TABLE r AS SELECT * FROM sales')
  expect(await failureOf(tables.rowsOf('R'))).toContain('truncated')
})

it.each([
  ['schemaless', "TABLE sales WITH (KAFKA_TOPIC = 'sale')", 'have no schema'],
  [
    'schemaless',
    "TABLE sales (id INT PRIMARY KEY, sold TIMESTAMP) WITH (KAFKA_TOPIC = 'sale', CAPTURED = true)",
    'unit of the time',
  ],
  ['envelope', "TABLE sales WITH (KAFKA_TOPIC = 'sale', VALUE_FORMAT = 'AVRO')", 'value.converter'],
  [
    'AVRO',
    "TABLE sales (shop STRING PRIMARY KEY, cents INT) WITH (KAFKA_TOPIC = 'sale', CAPTURED = true)",
    'primary key of the table is (ID)',
  ],
  [
    'AVRO',
    "TABLE sales (id INT PRIMARY KEY, cent INT) WITH (KAFKA_TOPIC = 'sale', CAPTURED = true)",
    'no column CENT',
  ],
] as const)('refuses, with %s, %s and gives a statement that works', async (converter, statement, cause) => {
  const { tables, sell } = await captureSales({ converter })
  await sell('d', [2])
  const message = await failureOf(tables.run(`CREATE ${statement}`))
  expect(message).toContain(cause)
  await tables.run(message.slice(message.indexOf('CREATE ')))
  await tables.run('CREATE TABLE r AS SELECT shop, SUM(cents) AS n FROM sales GROUP BY shop')
  expect(await tables.rowsOf('R')).toEqual([['a', 40]])
})

describe.each([
  ['typed', { converter: 'envelope' }, ''],
  ['with ksqlDB’s formats', { converter: 'AVRO', isFlat: true }, ", VALUE_FORMAT = 'AVRO'"],
] as const)('a stream that is declared %s', (_name, options, formats) => {
  const SUM = 'CREATE TABLE r AS SELECT shop, SUM(cents) AS n FROM sales GROUP BY shop'

  it('keeps all rows of the snapshot in their windows, and shows the grace period', async () => {
    const tables = new CapturedTables(options)
    const sell = await tables.capture('sale', { id, shop: text, sold: { type: 'int64' } })
    for (const [key, day] of [20, 3, 20].entries()) await sell('r', [key, 'a', day * DAY_MS])
    await tables.run(`CREATE STREAM sales WITH (KAFKA_TOPIC = 'sale', TIMESTAMP = 'sold'${formats})`)
    const query = (grace: string) =>
      `SELECT shop, COUNT(*) AS n FROM sales WINDOW TUMBLING (SIZE 1 DAY${grace}) GROUP BY shop`
    await tables.run(`-- In a script, other text comes first.\nCREATE TABLE r AS ${query('')}`)
    expect(await tables.rowsOf('R')).toEqual([
      ['a', 20 * DAY_MS, 2],
      ['a', 3 * DAY_MS, 1],
    ])
    expect(tables.engine.catalog.sources.get('R')?.sql).toContain('(SIZE 1 DAY, GRACE PERIOD 36500 DAYS)')
    await tables.run(`CREATE TABLE short AS ${query(', GRACE PERIOD 1 HOUR')}`)
    expect(await failureOf(tables.rowsOf('SHORT'))).toContain('window has closed')
  })

  it('counts a row once if it is repeated, or if another of its columns changes', async () => {
    const { tables, sell } = await captureSales(options)
    await sell('r', [1, 'a', 10, 0])
    await sell('u', [2, 'a', 20, 7])
    await tables.run(`CREATE STREAM sales WITH (KAFKA_TOPIC = 'sale'${formats})`)
    await tables.run(SUM)
    expect(await tables.rowsOf('R')).toEqual([['a', 60]])
  })

  it.each([
    ['u', 'updated', 41],
    ['d', 'deleted', 40],
  ] as const)(
    'stops a total at the change %s, and both of its choices work',
    async (operation, cause, total) => {
      const { tables, sell } = await captureSales(options)
      await sell(operation, [2, 'a', 1, 0])
      await tables.run(`CREATE STREAM sales WITH (KAFKA_TOPIC = 'sale'${formats})`)
      await tables.run(SUM)
      const message = await failureOf(tables.rowsOf('R'))
      expect(message).toContain(`A row was ${cause}`)
      await tables.run(/CREATE TABLE .*?;/.exec(message)?.[0] ?? '')
      await tables.run('CREATE TABLE exact AS SELECT shop, SUM(cents) AS n FROM sales_table GROUP BY shop')
      expect(await tables.rowsOf('EXACT')).toEqual([['a', total]])
      await tables.run(SUM.replace(' r ', ' changes '), { 'loupe.count.changes': 'true' })
      expect(await tables.rowsOf('CHANGES')).toEqual([['a', total + 20]])
    },
  )

  it.each([
    ['u', 'updated'],
    ['d', 'deleted'],
  ] as const)('stops the total of a derived stream at the change %s', async (operation, cause) => {
    const { tables, sell } = await captureSales(options)
    await tables.run(`CREATE STREAM sales WITH (KAFKA_TOPIC = 'sale'${formats})`)
    await tables.run('CREATE STREAM large AS SELECT * FROM sales WHERE cents > 10')
    await tables.run('CREATE STREAM by_shop AS SELECT shop, cents FROM large PARTITION BY shop')
    await tables.run(SUM.replace('sales', 'by_shop'))
    expect(await tables.rowsOf('R')).toEqual([['a', 50]])
    // The filter hides this change from the derived streams.
    await sell(operation, [2, 'a', 1, 0])
    const message = await failureOf(tables.rowsOf('R'))
    expect(message).toContain(`A row was ${cause}`)
    expect(message).toContain("CREATE TABLE SALES_TABLE WITH (KAFKA_TOPIC = 'sale');")
  })

  it('stops a left join at a row that it has missed, and at no other', async () => {
    const { tables } = await captureSales(options)
    const open = await tables.capture('shop', { name: { type: 'string' }, city: text })
    await open('r', ['b', 'Bern'])
    await tables.run(`CREATE STREAM sales WITH (KAFKA_TOPIC = 'sale'${formats})`)
    await tables.run("CREATE TABLE shops WITH (KAFKA_TOPIC = 'shop')")
    await tables.run('CREATE STREAM r AS SELECT shop, id, city FROM sales LEFT JOIN shops ON shop = name')
    await open('r', ['c', 'Cork'])
    expect(await tables.rowsOf('R')).toEqual([1, 2, 3].map((key) => ['a', key, null]))
    await open('r', ['a', 'Oslo'])
    expect(await failureOf(tables.rowsOf('R'))).toContain('arrived after a record had been joined without it')
  })

  it('is joined with a row that is captured after it', async () => {
    const { tables } = await captureSales(options)
    const open = await tables.capture('shop', { name: { type: 'string' }, city: text })
    await open('r', ['a', 'Oslo'])
    await tables.run(`CREATE STREAM sales WITH (KAFKA_TOPIC = 'sale'${formats})`)
    await tables.run("CREATE TABLE shops WITH (KAFKA_TOPIC = 'shop')")
    await tables.run('CREATE STREAM r AS SELECT shop, id, city FROM sales JOIN shops ON shop = name')
    expect(await tables.rowsOf('R')).toEqual([1, 2, 3].map((key) => ['a', key, 'Oslo']))
  })
})

it('keeps the events of an application for a snapshot that has not started, but not for later rows', async () => {
  const tables = new CapturedTables()
  const open = await tables.capture('shop', { name: { type: 'string' }, city: text })
  await tables.run(
    "CREATE TABLE shops (name STRING PRIMARY KEY, city STRING) WITH (KAFKA_TOPIC = 'shop', CAPTURED = true)",
  )
  await tables.run(
    "CREATE STREAM visits (shop STRING) WITH (KAFKA_TOPIC = 'visit', VALUE_FORMAT = 'JSON', PARTITIONS = 1)",
  )
  await tables.run('CREATE STREAM r AS SELECT shop, city FROM visits JOIN shops ON shop = name')
  for (const shop of ['a', 'b']) {
    await tables.cluster.produce({
      topic: 'visit',
      key: null,
      value: Buffer.from(JSON.stringify({ shop })),
      timestampMs: 0,
    })
    await open('r', [shop, 'Oslo'])
  }
  expect(await tables.rowsOf('R')).toEqual([['a', 'Oslo']])
})
