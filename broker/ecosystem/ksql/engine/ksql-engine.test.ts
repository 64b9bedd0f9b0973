import { beforeEach, describe, expect, it } from 'vitest'
import { TestDriver } from '../../streams/index.ts'
import { parseStatement } from '../language/parse-statement.ts'
import { splitStatements } from '../language/tokens.ts'
import type { Properties } from '../plan/plan-context.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { Row } from '../types/sql-type.ts'
import { isCatalogStatement, KsqlEngine } from './ksql-engine.ts'
import { MemoryCluster } from './memory-cluster.ts'

let cluster: MemoryCluster
let engine: KsqlEngine

async function run(script: string): Promise<void> {
  for (const span of splitStatements(script)) {
    const { statement, text } = parseStatement(script, { span })
    if (isCatalogStatement(statement)) await engine.execute({ statement, text })
    else if (statement.kind === 'insertValues') await engine.insertValues(statement)
    await cluster.settle()
  }
}

function select(sql: string, properties: Properties = {}): Row[] {
  const { statement } = parseStatement(sql)
  if (statement.kind !== 'query') return expect.unreachable()
  const rows: Row[] = []
  const plan = engine.planSelect(statement, {
    properties,
    onRow: (row, { isTombstone }) => rows.push(isTombstone ? ['deleted', ...row] : row),
  })
  if (plan.kind === 'pull-table')
    return [...plan.read(cluster.driverOf(plan.queryId)?.store(plan.store) ?? expect.unreachable())]
  const driver = new TestDriver(plan.topology)
  for (const topic of plan.topology.describe().sourceTopics)
    for (const record of cluster.recordsOf(topic)) driver.pipe(record)
  return rows
}

beforeEach(async () => {
  cluster = new MemoryCluster()
  engine = new KsqlEngine(cluster)
  await run(`
    CREATE STREAM orders (id INT KEY, customer STRING, amount INT) WITH (kafka_topic='orders', value_format='JSON', partitions=2);
    CREATE TABLE customers (name STRING PRIMARY KEY, city STRING) WITH (kafka_topic='customers', value_format='JSON', partitions=3);
    CREATE TABLE totals AS SELECT customer, sum(amount) total FROM orders GROUP BY customer;
    INSERT INTO orders (rowtime, id, customer, amount) VALUES (1000, 1, 'ada', 5);
    INSERT INTO orders (rowtime, id, customer, amount) VALUES (2000, 2, 'bo', 0);
    INSERT INTO orders (rowtime, id, customer, amount) VALUES (3000, 3, 'ada', 2);`)
})

describe('a refused statement', () => {
  it.each([
    ['CREATE STREAM x AS SELECT * FROM ordres', 'Did you mean ORDERS?', 'ordres'],
    ['CREATE STREAM x AS SELECT id, amout FROM orders', 'Did you mean AMOUNT?', 'amout'],
    [
      'CREATE TABLE x AS SELECT id, summ(amount) FROM orders GROUP BY id',
      'Did you mean SUM?',
      'summ(amount)',
    ],
    [
      "CREATE STREAM x WITH (value_fromat='AVRO') AS SELECT * FROM orders",
      'Did you mean VALUE_FORMAT?',
      "value_fromat='AVRO'",
    ],
    [
      "CREATE STREAM x WITH (value_format='AVRO') AS SELECT * FROM orders WHERE amount + 1",
      'must be a BOOLEAN',
      'amount + 1',
    ],
    [
      'CREATE STREAM x AS SELECT * FROM orders JOIN customers ON customer = name',
      '2 and 3 partitions',
      'JOIN customers ON customer = name',
    ],
    [
      'CREATE TABLE x AS SELECT id, amount, count(*) FROM orders GROUP BY id',
      'must be part of GROUP BY',
      'amount',
    ],
    [
      "CREATE STREAM x WITH (value_format='AVRO') AS SELECT id, amount `in $` FROM orders",
      'Rename `in $` with AS',
      '',
    ],
    ["CREATE STREAM x (id INT KEY) WITH (kafka_topic='orders', value_format='NONE')", 'only to keys', ''],
    ['CREATE TABLE x AS SELECT * FROM orders', 'Use CREATE STREAM', 'x'],
    ['INSERT INTO orders SELECT * FROM orders', 'its own results', 'orders'],
    ["INSERT INTO orders (amount) VALUES ('many')", 'INTEGER', "'many'"],
    ['DROP STREAM orders', 'CTAS_TOTALS_2', 'orders'],
    ['TERMINATE ctas_totals_3', 'Did you mean CTAS_TOTALS_2?', 'ctas_totals_3'],
    [
      'CREATE OR REPLACE TABLE totals AS SELECT customer, sum(id) total FROM orders GROUP BY customer',
      'its aggregation would change',
      '',
    ],
    [
      "CREATE OR REPLACE STREAM orders (id INT KEY, amount INT) WITH (kafka_topic='orders', value_format='JSON')",
      'only be added at the end',
      '',
    ],
  ])('%s names the cause and the place, and creates nothing', async (sql, message, place) => {
    const error: unknown = await run(sql).catch((caught: unknown) => caught)
    if (!(error instanceof KsqlError)) throw error
    expect(error.message).toContain(message)
    expect(sql.slice(error.span?.start ?? 0, error.span?.end ?? 0)).toBe(place)
    expect([
      cluster.commands.length,
      cluster.topics.size,
      await cluster.registry.findLatest('X-value'),
    ]).toEqual([3, 3, null])
  })

  it('leaves the catalog unchanged if its command cannot be stored', async () => {
    cluster.storeCommand = () => Promise.reject(new KsqlError('The disk is full.'))
    await expect(run('DROP TABLE totals DELETE TOPIC')).rejects.toThrow('The disk is full.')
    expect([
      engine.catalog.sources.has('TOTALS'),
      engine.catalog.queries.size,
      cluster.topics.has('TOTALS'),
    ]).toEqual([true, 1, true])
  })
})

describe('the catalog', () => {
  it('comes back from its commands without the topics and the registry', async () => {
    await cluster.registry.register('parcels-value', {
      type: 'AVRO',
      references: [],
      text: '{"type":"record","name":"P","fields":[{"name":"kg","type":"int"}]}',
    })
    await run(`
      CREATE STREAM parcels WITH (kafka_topic='parcels', value_format='AVRO', partitions=1);
      CREATE STREAM heavy AS SELECT * FROM parcels WHERE kg > 9;
      CREATE STREAM gone AS SELECT * FROM parcels;
      DROP STREAM gone;
      PAUSE ctas_totals_2;`)
    const other = new MemoryCluster()
    const restarted = new KsqlEngine(other)
    await restarted.replay(JSON.parse(JSON.stringify(cluster.commands)))
    expect(restarted.catalog.sources).toEqual(engine.catalog.sources)
    expect(
      [...restarted.catalog.queries.values()].map(({ id, isPaused }) => [
        id,
        isPaused,
        other.driverOf(id) !== undefined,
      ]),
    ).toEqual([
      ['CTAS_TOTALS_2', true, true],
      ['CSAS_HEAVY_4', false, true],
    ])
    expect(other.topics.size).toBe(0)
  })

  it('refuses the commands of a later version', async () => {
    await expect(engine.replay([{ version: 4, sql: '', changes: [] }])).rejects.toThrow('version 4')
  })

  it('gives each step a stable name and its part of the SQL', async () => {
    const sql =
      'CREATE TABLE counts AS SELECT id, count(*) FROM orders WHERE amount > 1 GROUP BY id HAVING count(*) > 2;'
    await run(`-- The spans start at the statement.\n${sql}`)
    const steps = engine.catalog.creatorOf('COUNTS')?.plan?.topology.describe().steps ?? []
    expect(steps.filter(({ span }) => span === null)).toEqual([])
    expect(
      Object.fromEntries(steps.map(({ name, span }) => [name, sql.slice(span?.start, span?.end)])),
    ).toMatchObject({
      'source-ORDERS': 'orders',
      where: 'amount > 1',
      aggregate: 'GROUP BY id',
      having: 'count(*) > 2',
      select: 'SELECT id, count(*)',
    })
  })
})

describe('a bad record', () => {
  it('is logged with its bytes, and a query without a total goes on', async () => {
    await run('DROP TABLE totals;')
    await cluster.produce({ topic: 'orders', key: null, value: Buffer.from('{oops'), timestampMs: 0 })
    await run(`
      CREATE STREAM ratios AS SELECT id, 10 / amount ratio, CAST(customer AS INT) number FROM orders WHERE id > 1;
      INSERT INTO orders VALUES (4, '7', 1);`)
    expect(select('SELECT * FROM ratios')).toEqual([
      [2, null, null],
      [3, 5, null],
      [4, 10, 7],
    ])
    const logged = cluster.recordErrors.map(({ stage, origin, valueBytes }) => [
      stage,
      origin.offset,
      String(valueBytes),
    ])
    expect(logged).toContainEqual(['deserialize', 3, '{oops'])
    expect(logged).toContainEqual(['reported', 1, '{"CUSTOMER":"bo","AMOUNT":0}'])
  })

  it('is logged if its foreign key fails, and matches no row', async () => {
    await run(`
      CREATE TABLE ranks (rank INT PRIMARY KEY, title STRING) WITH (kafka_topic='ranks', value_format='JSON', partitions=1);
      CREATE TABLE titles AS SELECT customer, title FROM totals LEFT JOIN ranks ON 7 / total = rank;
      INSERT INTO ranks VALUES (1, 'gold');`)
    expect(select('SELECT * FROM titles')).toEqual([
      ['ada', 'gold'],
      ['bo', null],
    ])
    expect(String(cluster.recordErrors[0]?.error)).toContain('Division by zero')
  })

  it('stops an aggregation if its argument fails, until a replacement leaves the record out', async () => {
    const query = (where: string) =>
      `TABLE ratios AS SELECT customer, sum(10 / amount), count(*) FROM orders ${where} GROUP BY customer`
    await expect(run(`CREATE ${query('')}`)).rejects.toThrow('offset 1 of orders-0: Division by zero')
    await run(`CREATE OR REPLACE ${query('WHERE amount != 0')}`)
    expect(select('SELECT * FROM ratios')).toEqual([['ada', 7, 2]])
  })
})

describe('a SELECT', () => {
  it.each([
    ['SELECT count(*) FROM orders EMIT CHANGES LIMIT 2', [[1], [2]]],
    [
      'SELECT * FROM totals WHERE total < 6 EMIT CHANGES',
      [
        ['ada', 5],
        ['bo', 0],
        ['deleted', 'ada', null],
      ],
    ],
    ['SELECT id FROM orders WHERE amount > 1', [[1], [3]]],
    ["SELECT total, rowtime FROM totals WHERE customer = 'ada'", [[7, 3000]]],
    [
      "SELECT customer FROM totals WHERE customer IN ('bo', 'bo', 'cy') OR (customer = 'ada' AND total = 1)",
      [['bo']],
    ],
    ["SELECT customer FROM totals WHERE customer = 'bo' OR total = 7", [['ada'], ['bo']]],
    ['SELECT * FROM totals LIMIT 1', [['ada', 7]]],
  ])('%s', (sql, rows) => {
    expect(select(sql)).toEqual(rows)
  })

  it('reads windows and source tables', async () => {
    await run(`
      CREATE TABLE seconds AS SELECT customer, count(*) FROM orders WINDOW TUMBLING (SIZE 1 SECOND) GROUP BY customer;
      CREATE SOURCE TABLE latest (id INT PRIMARY KEY, amount INT) WITH (kafka_topic='orders', value_format='JSON');`)
    expect(
      select("SELECT * FROM seconds WHERE customer = 'ada' AND windowstart > '1970-01-01T00:00:02'"),
    ).toEqual([['ada', 3000, 4000, 1]])
    expect(select('SELECT * FROM latest WHERE id = 3')).toEqual([[3, 2]])
  })

  it('explains what a pull query cannot do', () => {
    expect(() => select('SELECT * FROM customers')).toThrow('CREATE SOURCE TABLE')
    expect(() => select('SELECT count(*) FROM orders')).toThrow('Add EMIT CHANGES')
    expect(() =>
      select('SELECT * FROM totals WHERE total > 1', { 'ksql.query.pull.table.scan.enabled': 'false' }),
    ).toThrow('whole table')
  })

  it('runs an expression at the depth limit', () => {
    expect(
      select(`SELECT ${'abs('.repeat(240)}id${' + 1'.repeat(240)}${')'.repeat(240)} FROM orders LIMIT 1`),
    ).toEqual([[241]])
  })
})
