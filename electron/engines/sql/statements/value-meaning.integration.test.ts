/** Numbers, times and durations compare, order and add as what they are, in every encoding. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { openSqlFixture, type SqlFixture } from '../../../testing/sql-fixture.ts'

let cluster: RunningCluster
let app: SqlFixture

/** The values of each field are in the order of `n`, which is not that of the alphabet. */
const FIELDS = {
  n: [1, 2, 3],
  d: [9, 35.5, 120].map((fee) => JSON.stringify({ fee })),
  price: ['9.40', '35', '120'],
  both: [9, '35', 120],
  took: ['9s', '30.500s', 'PT2M'],
  at: ['2027-01-04T11:00:00+02:00', 1799056800000, '2027-01-04T11:00Z'],
  parts: [
    [2027, 1, 4, 9, 0],
    [2027, 1, 4, 10, 0, 0, 5],
    [2027, 1, 5],
  ],
  forms: ['2027-01-04T09:00:00Z', [2027, 1, 4, 10, 0], 1799060400],
  seconds: [1799053200.5, 1799056800, 1799060400.25],
  amount: [9, 120, 'n/a'],
  day: ['9/1/2027', '10/1/2027', '11/1/2027'],
  gross: ['9.50', '999.00', '1,250.00'],
  name: ['10', 'a', 'b'],
  lines: ['9', '35', '120'].map((sum) => [{ sum }]),
  order: ['9', '35', '120'].map((cost) => ({ total: { cost }, rows: [[{ cost, wait: `${cost}s` }]] })),
  cart: [9, 35, 120].map((fee) => JSON.stringify([{ fee }])),
  any: [9, 35, 120].map((price, index) => ({ '': index, items: [{ price: String(price) }] })),
  box: [
    { line: { sum: 1 }, tag: 'a', id: 1 },
    { line: [{ sum: 10 }, { Sum: 100 }], tag: ['a', 'b'], id: 2 },
    [],
  ].map((box) => JSON.stringify(box)),
}

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  app = await openSqlFixture(cluster)
  const toValue = (index: number) =>
    JSON.stringify(Object.fromEntries(Object.entries(FIELDS).map(([name, values]) => [name, values[index]])))
  await app.fillTopic(
    't',
    [1, 2, 0].map((index) => ({ value: Buffer.from(toValue(index)), timestampMs: 1799056800000 })),
  )
  const toSpan = (intValue: string) => ({
    name: `GET /${intValue}`,
    attributes: [{ key: 'code', value: { intValue } }],
  })
  await app.fillTopic(
    'otel',
    [['9', '120'], ['35']].map((codes) => ({
      value: Buffer.from(JSON.stringify({ resourceSpans: [{ scopeSpans: [{ spans: codes.map(toSpan) }] }] })),
    })),
  )
})

afterAll(async () => {
  await app.close()
  await cluster.stop()
})

const inOrder = (keys: readonly string[]) => keys.map((key) => `string_agg(n, '' ORDER BY ${key})`).join(', ')
const matching = (conditions: readonly string[]) =>
  conditions.map((condition) => `string_agg(n, '' ORDER BY n) FILTER (${condition})`).join(', ')

it.each([
  [
    `SELECT ${inOrder(['d.fee', "d ->> 'fee'", 'price', '"both"', 'took', '"at"', 'parts', 'forms', 'name'])} FROM t`,
    '123,'.repeat(9).slice(0, -1),
  ],
  [
    'SELECT max(d.fee), sum(d.fee), min(price), sum(price * n), avg("both") > 54, arg_max(n, t.price) FROM t',
    '120.0,164.5,9.40,439.40,true,3',
  ],
  [
    'SELECT max(took), sum(took), min("at"), max(forms) FROM t',
    '00:02:00,00:02:39.5,2027-01-04 09:00:00,2027-01-04 11:00:00',
  ],
  [
    `SELECT ${matching(['d.fee > 10', "price > '9.404'", 'price <> 9.4', "took > '10s'", 'took >= INTERVAL 30 SECOND', "took IN ('30.5s', '120s')"])} FROM t`,
    '23,23,23,23,23,23',
  ],
  [
    `SELECT ${matching(['"at"', 'parts', 'forms', 'seconds'].flatMap((name) => [`${name} > '2027-01-04T11:30:00+02:00'`, `${name} >= _timestamp`]))} FROM t`,
    '23,23,23,23,23,23,23,23',
  ],
  [
    'SELECT date_trunc(\'hour\', seconds), parts::DATE, hour("at"), _timestamp - seconds FROM t WHERE n = 1',
    '2027-01-04 09:00:00,2027-01-04,9,00:59:59.5',
  ],
  [
    "SELECT max(seconds) > '2027-01-04T12:30:00+02:00', max(_timestamp) > '2027-01-04T11:00:00+02:00' FROM t",
    'true,true',
  ],
  ["SELECT count(*) FROM t WHERE _timestamp >= TIMESTAMP '2027-01-04 11:00:00+02:00'", '3'],
  ['SELECT took FROM t ORDER BY took', '9s;30.500s;PT2M'],
  ['SELECT price AS name FROM t ORDER BY name DESC', '120;35;9.40'],
  ['SELECT DISTINCT d.fee FROM t ORDER BY 1', '9;35.5;120'],
  ['SELECT price, count(*) FROM t GROUP BY ALL ORDER BY ALL', '9.40,1;35,1;120,1'],
  ['FROM (SELECT price FROM t) ORDER BY 1', '9.40;35;120'],
  ['SELECT price FROM t UNION SELECT d.fee FROM t WHERE n = 1 ORDER BY price', '9;9.40;35;120'],
  ['WITH a(p) AS (SELECT d.fee FROM t), b AS (FROM a) SELECT max(p) FROM b', '120.0'],
  ['SELECT n FROM t WHERE took = (SELECT max(took) FROM t)', '3'],
  ['SELECT n FROM t QUALIFY rank() OVER (ORDER BY price DESC) = 1', '3'],
  ['SELECT max(l.sum), max(list_max(lines.sum)) FROM t, unnest(lines) u(l)', '120,120'],
  ['SELECT unnest(lines.sum) AS s FROM t ORDER BY s', '9;35;120'],
  ['SELECT max(price::VARCHAR), max(TRY_CAST(amount AS DOUBLE)) FROM t', '9.40,120.0'],
  [
    "SELECT max(nullif(amount, 'n/a')), max(trim(price)), max(coalesce(price, '0')) FROM t",
    '120,120.00,120.00',
  ],
  ['SELECT max FROM (SUMMARIZE SELECT price, n, name FROM t)', '120.00;3;b'],
  ["SELECT max(COLUMNS('^n')) FROM t", '3,b'],
  ['SELECT list_sort(list(d.fee))[1] FROM t', '9.0'],
  ['SELECT n FROM t WHERE price > ALL (SELECT price FROM t WHERE n < 3)', '3'],
  ['SELECT count(*) FROM t WHERE n IN (SELECT "both" FROM t) OR price IN (SELECT "both" FROM t)', '2'],
  ["SELECT if(n = 1, 'low', price) AS label FROM t ORDER BY label", '120;35;low'],
  ["SELECT price FROM t WHERE n = 2 UNION ALL SELECT 'total' ORDER BY 1", '35;total'],
  ['SELECT sum(list_sum(box.line.sum)), sum(box.id) FROM t', '111,3'],
  ["SELECT count(*) FROM t WHERE list_contains(box.tag, 'a')", '2'],
  [
    'SELECT max(a.value.intValue) FROM (SELECT unnest(resourceSpans[1].scopeSpans[1].spans[1].attributes) a FROM otel)',
    '35',
  ],
  [
    `SELECT max(a.value.intValue), count(*) FILTER (a.value.intValue >= 35) FROM (SELECT unnest(s.attributes) a FROM
      (SELECT unnest(c.spans) s FROM (SELECT unnest(r.scopeSpans) c FROM (SELECT unnest(resourceSpans) r FROM otel))))`,
    '120,2',
  ],
  ['SELECT max(intValue) FROM (SELECT unnest(attributes, recursive := true) FROM otel)', '120'],
  [
    'SELECT max(a.value.intValue), max(list_max(attributes.value.intValue)) FROM otel, unnest(attributes) u(a)',
    '120,120',
  ],
  ['SELECT unnest(name) AS n FROM otel ORDER BY n', 'GET /120;GET /35;GET /9'],
  ['SELECT max(sum) FROM (SELECT unnest(lines, recursive := true) FROM t)', '120'],
  [
    'SELECT max(cost), max(wait) FROM (SELECT unnest("order".rows, recursive := true) FROM t)',
    '120,00:02:00',
  ],
  ['SELECT max(total.cost), max(rows[1][1].cost) FROM (SELECT unnest("order") FROM t)', '120,120'],
  [
    'SELECT unnest("order".rows, recursive := true), price FROM t ORDER BY price',
    '9,9s,9.40;35,35s,35;120,120s,120',
  ],
  ['SELECT max(l.sum) FROM t, unnest(lines) l', '120'],
  [
    `SELECT list_max([l.sum FOR l IN a]), list_max([l.sum FOR l IN a IF l.sum < 100]), list_max(list_transform(a, lambda x: x.sum)),
      len(list_filter(a, lambda x, i: x.sum > '10' AND i > 0)), list_aggregate([t.sum FOR t IN a[1:3]], 'max')
      FROM (SELECT flatten(list(lines)) AS a FROM t)`,
    '120,35,120,2,120',
  ],
  [`SELECT sum(len([t FOR t IN flatten("order".rows) IF t.wait > '10s'])) FROM t`, '2'],
  ['SELECT max(s.p), max(list_max([price, d.fee])) FROM (SELECT {p: price} AS s, * FROM t)', '120.00,120.00'],
  ['SELECT max(price) FROM (SELECT price::VARCHAR AS price FROM t)', '9.40'],
  ['SELECT max(s.price) FROM (SELECT struct_insert({n: n}, price := n) AS s FROM t)', '3'],
  ["SELECT max(f) FROM (SELECT unnest(cart ->> '$[*].fee') AS f FROM t)", '120'],
  [
    'SELECT count(*) FROM t, (SELECT 10 AS price, 1 AS k) PIVOT (count(*) FOR k IN (1) GROUP BY price) p WHERE t.price > p.price',
    '2',
  ],
  ['SELECT unnest("order".rows, recursive := true), price FROM t ORDER BY 3 DESC LIMIT 1', '120,120s,120'],
  [`SELECT max((t.any -> 'items')[0].price), max((t.any -> 'items')[0] ->> 'price') FROM t`, '120,120'],
  ['SELECT greatest(price, d.fee), price * price * price + n FROM t WHERE n = 1', '9.40,831.584000'],
  ['SELECT n FROM t ORDER BY (price, n)', '1;2;3'],
  ['SELECT max({p: price, n: n}).n, max([price, d.fee])[1] FROM t', '3,120.00'],
  ['SELECT n FROM t WHERE (price, n) > (10, 0) ORDER BY n', '2;3'],
  ['SELECT max(k), max(v::DOUBLE) FROM t UNPIVOT (v FOR k IN (price, "both"))', 'price,120.0'],
])('%s', async (text, expected) => {
  const { rows, caveats } = await app.run(text)
  expect(rows.join(';')).toBe(expected)
  expect(caveats.filter(({ effect }) => effect !== 'advice')).toEqual([])
})

it.each([
  ["SELECT max(amount) FROM t WHERE amount <> 'n/a'", 'TRY_CAST(amount AS DOUBLE)'],
  ['SELECT a FROM (SELECT amount AS a FROM t) ORDER BY 1', 'TRY_CAST(a AS DOUBLE)'],
  ["FROM t WHERE amount > '50'", 'TRY_CAST(amount AS DOUBLE)'],
  ['SELECT sum(amount) FROM t', 'TRY_CAST(amount AS'],
  ['SELECT max(gross) FROM t', 'replace(gross'],
  ['SUMMARIZE t', 'TRY_CAST(amount AS DOUBLE)'],
  ["SELECT max(COLUMNS('pri')) FROM t", '"price" by the alphabet'],
  ['SELECT max(s.cost) FROM (SELECT struct_insert("order".total, n := n) AS s FROM t)', 's.cost::DOUBLE'],
  ['SELECT list_max(list_resize(lines.sum, 2)) FROM t', '::DOUBLE[]'],
  ['FROM t PIVOT (count(*) FOR n IN (1, 2) GROUP BY took) ORDER BY took', 'took::INTERVAL'],
  ["FROM t PIVOT (count(*) FOR n IN (1, 2) GROUP BY price) WHERE price > '10'", 'price::DOUBLE'],
  ['SELECT unnest(lines, recursive := true) FROM t ORDER BY 1', 'into a subquery'],
  ['SELECT max(lines.sum) FROM t', 'list_max('],
  ['SELECT n FROM t ORDER BY "order"', 'contains the field cost'],
  ['SELECT max(v) FROM t UNPIVOT (v FOR k IN (price, "both"))', 'v::DOUBLE'],
  ["SELECT max(a) FROM (SELECT name, price FROM t) PIVOT (first(price) FOR name IN ('a'))", 'a::DOUBLE'],
  ["SELECT max(p) FROM (SELECT COLUMNS('price') FROM t) u(p)", 'p::DOUBLE'],
  ['FROM t ORDER BY day', 'strptime(day'],
  ['SELECT sum(box.line.sum::INTEGER) FROM t', 'unnest(box.line.sum)'],
  ["FROM t WHERE box.tag = 'a'", 'unnest(box.tag)'],
])('refuses %s', async (text, advice) => {
  await expect(app.run(text)).rejects.toThrow(advice)
})

it('keeps the names of the columns, and the position of a mistake', async () => {
  const { columns } = await app.run('SELECT max(price), price FROM t GROUP BY price ORDER BY price')
  expect(columns.map(({ name }) => name)).toEqual(['max(price)', 'price'])
  await expect(app.run('SELECT nope FROM t ORDER BY price')).rejects.toMatchObject({ detail: { offset: 7 } })
})
