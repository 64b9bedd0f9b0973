import { describe, expect, it } from 'vitest'
import { StreamsError } from '../../streams/index.ts'
import { runTestScript } from '../engine/run-test-script.ts'
import { LENIENT_RULES, stopsQuery } from './stops-query.ts'

const MAX_INT = '2147483647'
const MAX_BIGINT = '9223372036854775807'

/** Returns the failure of a script that inserts each value with the key `a`, or null. */
async function runOnStream(type: string, query: string, values: readonly string[]) {
  const [result] = await runTestScript(`--@test: stream
    CREATE STREAM s (k STRING KEY, v ${type}) WITH (KAFKA_TOPIC = 's', VALUE_FORMAT = 'JSON');
    CREATE ${query.includes('GROUP BY') ? 'TABLE' : 'STREAM'} r AS ${query};
    ${values.map((value) => `INSERT INTO s VALUES ('a', ${value});`).join('\n')}`)
  return result?.failure
}

describe('an overflow', () => {
  it.each([
    ['INT', 'SUM(v)', [MAX_INT, '1'], '2147483648 is out of range for INTEGER'],
    ['INT', 'SUM(v)', [`-${MAX_INT}`, '-2'], '-2147483649 is out of range for INTEGER'],
    ['BIGINT', 'SUM(v)', [MAX_BIGINT, '1'], '9223372036854775808 is out of range for BIGINT'],
    ['DECIMAL(5, 2)', 'SUM(v)', ['600.00', '500.00'], '1100.00 is out of range for DECIMAL(5, 2)'],
    ['DOUBLE', 'SUM(v)', ['1e308', '1e308'], 'too large for DOUBLE'],
    ['ARRAY<INT>', 'SUM_LIST(v)', [`ARRAY[${MAX_INT}, 1, -1]`, 'ARRAY[1]'], 'out of range for INTEGER'],
    ['DOUBLE', 'AVG(v)', ['1e308', '1e308'], 'too large for DOUBLE'],
    ['DOUBLE', 'STDDEV_SAMPLE(v)', ['1e200', '-1e200'], 'too large for DOUBLE'],
    ['DOUBLE', 'CORRELATION(v, v)', ['1e0', '1e100'], 'too large for DOUBLE'],
    ['INT', 'MAX(v * 2)', ['1', MAX_INT], 'out of range for INTEGER'],
    ['INT', 'SUM(v) * 2', ['1', '2000000000'], 'out of range for INTEGER'],
  ])('of %s in %s stops the query at its record', async (type, aggregate, values, message) => {
    const failure = await runOnStream(type, `SELECT k, ${aggregate} AS n FROM s GROUP BY k`, values)
    expect(failure).toContain('offset 1 of s-0')
    expect(failure).toContain(message)
  })

  it.each(['TUMBLING (SIZE 1 HOUR)', 'SESSION (1 HOUR)'])('stops a sum in the window %s', async (window) => {
    const query = `SELECT k, SUM(v) AS n FROM s WINDOW ${window} GROUP BY k`
    expect(await runOnStream('INT', query, [MAX_INT, '1'])).toContain('out of range')
  })

  it('stops a query without an aggregation, even in the argument of a function', async () => {
    expect(await runOnStream('INT', 'SELECT k, IFNULL(v + 1, 0) AS n FROM s', [MAX_INT])).toContain(
      'out of range',
    )
  })

  it('in the CAST of a map stops only an aggregation', async () => {
    const run = (query: string) => runOnStream('MAP<STRING, BIGINT>', query, ["MAP('x' := 2147483648)"])
    const item = "CAST(v AS MAP<STRING, INT>)['x']"
    expect(await run(`SELECT k, ${item} AS n FROM s`)).toBeNull()
    expect(await run(`SELECT k, SUM(${item}) AS n FROM s GROUP BY k`)).toContain('out of range')
  })

  it.each([
    ['an update that fits', "INSERT INTO t VALUES (1, 'a', -6);", null],
    [
      'a row that leaves its group',
      "INSERT INTO t VALUES (1, 'b', -5);",
      expect.stringContaining('2147483650'),
    ],
  ])('of a table is judged by the total after %s', async (_name, change, failure) => {
    const [result] = await runTestScript(`--@test: table
      CREATE TABLE t (id INT PRIMARY KEY, k STRING, v INT) WITH (KAFKA_TOPIC = 't', VALUE_FORMAT = 'JSON');
      CREATE TABLE r AS SELECT k, SUM(v) AS n FROM t GROUP BY k;
      INSERT INTO t VALUES (1, 'a', -5); INSERT INTO t VALUES (2, 'a', ${MAX_INT}); INSERT INTO t VALUES (3, 'a', 3);
      ${change}`)
    expect(result?.failure).toEqual(failure)
  })
})

describe('an expression that fails', () => {
  it.each([
    'SELECT k, SUM(10 / v) AS n FROM s GROUP BY k',
    'SELECT k, SUM(ABS(10 / v)) AS n FROM s GROUP BY k',
    'SELECT 10 / v AS g, COUNT(*) AS n FROM s GROUP BY 10 / v',
    'SELECT k, COUNT(*) AS n FROM s WHERE 10 / v > 1 GROUP BY k',
  ])('stops %s', async (query) => {
    expect(await runOnStream('INT', query, ['1', 'NULL'])).toBeNull()
    expect(await runOnStream('INT', query, ['1', '0'])).toContain('Division by zero')
  })

  it('does not stop the query if it uses only the results of the aggregation', async () => {
    expect(await runOnStream('INT', 'SELECT k, 10 / SUM(v) AS n FROM s GROUP BY k', ['0', '1'])).toBeNull()
  })
})

it.each([
  ['deserialize', 'invalid-value', false],
  ['write', 'invalid-timestamp', false],
  ['write', 'invalid-value', true],
  ['serialize', 'invalid-value', true],
] as const)('decides for an aggregation whether the stage %s with %s stops it', (stage, code, stops) => {
  const failure = { stage, error: new StreamsError(code, 'refused') }
  expect(stopsQuery(failure, { ...LENIENT_RULES, needsEveryResult: true })).toBe(stops)
  expect(stopsQuery(failure, LENIENT_RULES)).toBe(false)
})

it.each(['COLLECT_LIST', 'HISTOGRAM'])('stops %s instead of leaving out values', async (name) => {
  const query = `SELECT k, ${name}(v) AS n FROM s GROUP BY k`
  const values = Array.from({ length: 1_001 }, (_, index) => `'${index}'`)
  expect(await runOnStream('STRING', query, values)).toMatch(/offset 1000 of s-0.*more than 1000/s)
})

describe('a record that a total cannot use', () => {
  const DAY_MS = 86_400_000
  async function run({ settings = '', window = '', times = [] as (number | null)[], type = 'BIGINT' }) {
    const [result] = await runTestScript(`--@test: skips
      ${settings}
      CREATE STREAM raw (k STRING KEY, ms ${type}) WITH (KAFKA_TOPIC = 's', VALUE_FORMAT = 'JSON');
      CREATE STREAM s (k STRING KEY, ms BIGINT) WITH (KAFKA_TOPIC = 's', VALUE_FORMAT = 'JSON', TIMESTAMP = 'ms');
      CREATE TABLE r AS SELECT k, COUNT(*) AS n FROM s ${window} GROUP BY k;
      ${times.map((time) => `INSERT INTO raw VALUES ('a', ${type === 'STRING' ? "'soon'" : time});`).join('\n')}`)
    return result?.failure
  }
  const hourly = (options = '') => `WINDOW TUMBLING (SIZE 1 HOUR${options})`

  it.each([
    ['cannot be decoded', { type: 'STRING', times: [1] }, 'soon'],
    ['has no time', { times: [null] }, 'is null'],
    ['has a time before 1970', { times: [-1] }, 'before 1970'],
    ['is late', { window: hourly(), times: [3 * DAY_MS, 1] }, 'window has closed'],
  ])('stops the query if it %s, unless the user follows the advice', async (_name, options, cause) => {
    const failure = await run(options)
    expect(failure).toContain(cause)
    expect(await run({ ...options, settings: /SET .*?;/.exec(failure ?? '')?.[0] ?? '' })).toBeNull()
  })

  it('is left out if it is later than a GRACE PERIOD that the statement names', async () => {
    expect(await run({ window: hourly(', GRACE PERIOD 1 HOUR'), times: [3 * DAY_MS, 1] })).toBeNull()
  })
})
