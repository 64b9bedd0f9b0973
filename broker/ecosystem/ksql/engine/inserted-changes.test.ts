import { assert, describe, expect, it } from 'vitest'
import { describeError } from '../../../base/logger.ts'
import { parseStatement } from '../language/parse-statement.ts'
import { CapturedTables } from '../testing/captured-tables.ts'

describe('an aggregation behind INSERT INTO … SELECT', () => {
  const INSERT = 'INSERT INTO merged SELECT shop, cents FROM sale PARTITION BY shop'
  const COPY = 'CREATE STREAM kept AS SELECT * FROM merged'
  const TOTAL = 'SELECT shop, SUM(cents) AS total FROM kept GROUP BY shop'
  const CREATE_TOTAL = `CREATE TABLE totals AS ${TOTAL}`

  async function prepare(...statements: string[]) {
    const tables = new CapturedTables({})
    const sell = await tables.capture('sale', {
      id: { type: 'int32' },
      shop: { type: 'string', optional: true },
      cents: { type: 'int32', optional: true },
    })
    for (const id of [1, 2, 3]) await sell('r', [id, 'a', id * 10])
    await tables.run("CREATE STREAM sale WITH (KAFKA_TOPIC = 'sale')")
    await tables.run(
      "CREATE STREAM merged (shop STRING KEY, cents INT) WITH (KAFKA_TOPIC = 'merged', FORMAT = 'JSON', PARTITIONS = 1)",
    )
    for (const statement of statements) await tables.run(statement)
    return { tables, sell }
  }

  it.each([
    [INSERT, CREATE_TOTAL],
    [CREATE_TOTAL, INSERT],
  ])('is refused with advice that works: %s; %s', async (first, second) => {
    const { tables, sell } = await prepare(COPY, first)
    const failure = await tables.run(second).then(() => '', describeError)
    expect(failure).toContain('would count an updated row twice')
    await tables.run(/CREATE TABLE [^;]+/.exec(failure)?.[0] ?? '')
    await tables.run('CREATE TABLE sums AS SELECT shop, SUM(cents) AS total FROM sale_table GROUP BY shop')
    await sell('u', [1, 'a', 15])
    expect(await tables.rowsOf('SUMS')).toEqual([['a', 65]])
    await tables.run(second, { 'loupe.count.changes': 'true' })
    expect(await tables.rowsOf('TOTALS')).toEqual([['a', 75]])
  })

  it('is refused in a push query, also if the streams form a cycle', async () => {
    const { tables } = await prepare(COPY, INSERT, 'INSERT INTO merged SELECT * FROM kept WHERE cents < 0')
    const { statement } = parseStatement(`${TOTAL} EMIT CHANGES`)
    assert(statement.kind === 'query')
    expect(() => tables.engine.planSelect(statement, { onRow() {} })).toThrow('updated row twice')
  })
})
