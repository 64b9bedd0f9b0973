/** The records and the queries that run on Loupe and on Flink. */

const START_MS = Date.UTC(2026, 0, 15, 10)
const ORDER_COUNT = 120
const CUSTOMERS = ['ada', 'bob', 'cy', 'dee', "o'hara"]
const CITIES = ['Porto', 'Graz', 'Porto', null]
const ITEMS = [' Tea-7 ', 'coffee-12', 'Cocoa', null, 'maté-3']

export interface CaseRecord {
  readonly topic: string
  readonly key: string
  readonly value: string | null
  readonly timestampMs: number
}

/** In the order of their times. The last order and its payment come an hour later, and close all earlier windows. */
export function createRecords(): CaseRecord[] {
  const customer = (key: string, value: object | null, ageMs: number): CaseRecord => ({
    topic: 'customers',
    key,
    value: value && JSON.stringify(value),
    timestampMs: START_MS - ageMs,
  })
  const records: CaseRecord[] = [
    ...CITIES.map((city, index) =>
      customer(CUSTOMERS[index] ?? '', { city, creditLimit: index * 100, tierId: `t${index % 3}` }, 9_000),
    ),
    customer('bob', { city: 'Gent', creditLimit: 150, tierId: 't0' }, 8_000),
    customer('dee', null, 8_000),
    ...['ada', 'cy', 'eve'].map((key, index) => ({
      topic: 'ratings',
      key,
      value: `${index + 3},by ${key}`,
      timestampMs: START_MS - 7_000,
    })),
    ...['t0', 't1'].map((key) => ({
      topic: 'tiers',
      key: `"${key}"`,
      value: `{"label":"tier ${key}"}`,
      timestampMs: START_MS - 7_000,
    })),
  ]
  for (let id = 1; id <= ORDER_COUNT; id += 1) {
    const timestampMs =
      START_MS + id * 1_337 + Math.floor(id / 25) * 40_000 + (id === ORDER_COUNT ? 3_600_000 : 0)
    const key = CUSTOMERS[(id * id + Math.floor(id / 7)) % CUSTOMERS.length] ?? ''
    const order = {
      orderId: id,
      item: ITEMS[id % ITEMS.length],
      quantity: id % 11 === 0 ? null : (id % 7) - 1,
      weight: (id % 9) / 4 - 0.5,
      isGift: id % 3 === 0,
      placedAt: timestampMs - 250,
      tags: id % 10 === 0 ? [] : ['new', `t${id % 4}`, 'new'].slice(id % 2),
      shipTo: id % 13 === 0 ? null : { zipCode: `Z${id % 3}`, floor: id % 4 },
      lines: [
        { sku: `s${id % 5}`, count: id % 3 },
        { sku: 'bag', count: 1 },
      ],
      extras: { color: id % 2 === 0 ? 'red' : 'blue' },
      link: `https://shop.example.org/p/${id}?x=1`,
      note: JSON.stringify({ by: key, n: id, list: [id] }),
    }
    const exact = `"price":${(id * 37) % 200}.${id % 2 === 0 ? '00' : '25'},"serial":${9_007_199_254_740_993n + BigInt(id)}`
    records.push({
      topic: 'orders',
      key,
      value: JSON.stringify(order).replace('{', `{${exact},`),
      timestampMs,
    })
    const payment = { orderId: id % 8 === 1 ? -id : id, cents: id * 10 }
    if (id % 4 !== 2)
      records.push({
        topic: 'payments',
        key,
        value: JSON.stringify(payment),
        timestampMs: timestampMs + (id % 6) * 2_000,
      })
  }
  return records.sort((left, right) => left.timestampMs - right.timestampMs)
}

export const DECLARATIONS = `
  CREATE STREAM orders (customer STRING KEY, orderId INT, item STRING, quantity INT, weight DOUBLE, price DECIMAL(8, 2), serial BIGINT,
    isGift BOOLEAN, placedAt TIMESTAMP, tags ARRAY<STRING>, shipTo STRUCT<zipCode STRING, floor INT>, extras MAP<STRING, STRING>,
    lines ARRAY<STRUCT<sku STRING, count INT>>, link STRING, note STRING) WITH (KAFKA_TOPIC = 'orders', VALUE_FORMAT = 'JSON');
  CREATE STREAM placed (customer STRING KEY, placedAt BIGINT) WITH (KAFKA_TOPIC = 'orders', VALUE_FORMAT = 'JSON', TIMESTAMP = 'placedAt');
  CREATE STREAM payments (customer STRING KEY, ORDERID INT, CENTS BIGINT) WITH (KAFKA_TOPIC = 'payments', VALUE_FORMAT = 'JSON');
  CREATE TABLE customers (id STRING PRIMARY KEY, city STRING, creditLimit INT, tierId STRING) WITH (KAFKA_TOPIC = 'customers', VALUE_FORMAT = 'JSON');
  CREATE TABLE ratings (id STRING PRIMARY KEY, stars INT, remark STRING) WITH (KAFKA_TOPIC = 'ratings', VALUE_FORMAT = 'DELIMITED');
  CREATE TABLE tiers (id STRING PRIMARY KEY, label STRING) WITH (KAFKA_TOPIC = 'tiers', FORMAT = 'JSON');`

const WINDOWED = 'customer, WINDOWSTART AS s, WINDOWEND AS e, COUNT(*) AS n, SUM(price) AS total'
const PAIRS = 'o.orderId, p.orderId, o.quantity, p.cents FROM orders o'
const rounded = (calls: string) =>
  calls
    .split(' ')
    .map((call) => `ROUND(${call}, 6)`)
    .join(', ')

/** Each gets EMIT CHANGES, unless it has an EMIT. */
export const QUERIES: Readonly<Record<string, string>> = {
  'all columns': 'SELECT * FROM orders',
  'system columns':
    "SELECT orderId, ROWTIME AS t, ROWPARTITION AS p, ROWOFFSET AS o FROM orders WHERE ROWTIME > '2026-01-15T10:01:00'",
  filter:
    "SELECT orderId FROM orders WHERE (quantity BETWEEN 1 AND 4 OR item LIKE '%o%') AND customer IN ('ada', 'o''hara', 'cy') AND item IS NOT NULL",
  'comparisons with null':
    'SELECT orderId, quantity > 2, quantity NOT IN (1, 2), quantity NOT BETWEEN 1 AND 3, quantity IS DISTINCT FROM 3 FROM orders WHERE NOT (quantity = 4)',
  arithmetic:
    'SELECT orderId / quantity, orderId % quantity, orderId % 7, -quantity, price * quantity + 0.5, weight * 2e0 - 1, serial + 1, serial % 10 FROM orders',
  'CASE and CAST': `SELECT CASE WHEN quantity > 3 THEN 'many' WHEN isGift THEN 'gift' ELSE 'few' END, CASE customer WHEN 'ada' THEN 1 END,
    CAST(price AS INT), CAST(weight AS DECIMAL(4, 1)), CAST(isGift AS STRING), CAST(item AS INT), CAST(price AS STRING), CAST(placedAt AS STRING) FROM orders`,
  'number functions': `SELECT ABS(quantity), CEIL(weight), FLOOR(price), ROUND(weight), ROUND(weight, 1), ROUND(price, 1), SIGN(weight), GREATEST(quantity, 2, orderId % 5),
    LEAST(quantity, 2), ${rounded('SQRT(orderId) EXP(weight) LN(orderId) LOG(2,orderId) POWER(weight,2) PI()*weight SIN(weight) COS(weight) TAN(weight) COT(orderId) SINH(weight) COSH(weight) TANH(weight) ASIN(weight/2) ACOS(weight/2) ATAN(weight) ATAN2(weight,1) DEGREES(weight) RADIANS(weight)')},
    RANDOM() < 1, LEN(UUID()) FROM orders`,
  'text functions': `SELECT UCASE(item), LCASE(item), LEN(item), TRIM(item), CONCAT(item, '/', customer), CONCAT_WS('-', item, customer), item + '!', SUBSTRING(item, 2, 3),
    SUBSTRING(item, -3), INSTR(item, 'o'), LPAD(customer, 5, '*'), RPAD(customer, 5, '*'), REPLACE(item, 'o', '0'), MD5(item), SPLIT(item, '-') FROM orders`,
  'patterns, URLs and JSON': `SELECT REGEXP_EXTRACT('\\d+', item), REGEXP_EXTRACT('(\\w+)-', item, 1), REGEXP_REPLACE(item, '[aeo]', '_'), URL_EXTRACT_HOST(link),
    URL_EXTRACT_PATH(link), URL_EXTRACT_PROTOCOL(link), EXTRACTJSONFIELD(note, '$.by'), EXTRACTJSONFIELD(note, '$.n'), EXTRACTJSONFIELD(note, '$.list') FROM orders`,
  'time functions': `SELECT UNIX_TIMESTAMP(placedAt), FROM_UNIXTIME(ROWTIME), FORMAT_TIMESTAMP(placedAt, 'dd.MM.yyyy HH:mm:ss.SSS'), TIMESTAMPTOSTRING(ROWTIME, 'HH:mm'),
    TIMESTAMPADD(MINUTES, orderId, placedAt), TIMESTAMPSUB(MILLISECONDS, 5, placedAt), DATEADD(DAYS, orderId, CAST(placedAt AS DATE)), DATESUB(DAYS, 1, FROM_DAYS(orderId)),
    UNIX_DATE(CAST(placedAt AS DATE)), FORMAT_DATE(FROM_DAYS(orderId), 'yyyy/MM/dd'), PARSE_TIMESTAMP(FORMAT_TIMESTAMP(placedAt, 'yyyy-MM-dd HH:mm'), 'yyyy-MM-dd HH:mm'),
    STRINGTOTIMESTAMP('2026-02-01 10:00:01', 'yyyy-MM-dd HH:mm:ss') FROM orders WHERE placedAt >= '2026-01-15T10:00:30'`,
  'null functions':
    "SELECT COALESCE(item, customer), IFNULL(quantity, 0), NULLIF(customer, 'bob'), AS_VALUE(customer) FROM orders",
  'arrays, maps and structs': `SELECT tags[1], tags[-1], tags[9], ARRAY_LENGTH(tags), ARRAY_CONTAINS(tags, 't1'), ARRAY_JOIN(tags), ARRAY_DISTINCT(tags), ARRAY_MAX(tags), ARRAY_MIN(tags),
    extras['color'], MAP_KEYS(extras), MAP_VALUES(extras), shipTo->zipCode, lines[1]->sku, ARRAY[orderId, 1], MAP('n' := orderId), STRUCT(a := item, b := quantity) FROM orders`,
  explode: 'SELECT orderId, EXPLODE(tags) AS tag FROM orders',
  'explode of structs':
    'SELECT orderId, EXPLODE(lines)->sku AS sku, EXPLODE(lines) AS line FROM orders WHERE isGift',
  'partition by': 'SELECT orderId, item FROM orders PARTITION BY orderId',
  aggregates: `SELECT customer, COUNT(*), COUNT(quantity), COUNT_DISTINCT(item), SUM(price), SUM(quantity), MIN(item), MAX(serial), ROUND(AVG(quantity), 6),
    LATEST_BY_OFFSET(item), EARLIEST_BY_OFFSET(orderId) FROM orders GROUP BY customer`,
  'groups of expressions, with HAVING':
    'SELECT UCASE(item) AS i, shipTo->zipCode AS z, SUM(weight) AS w FROM orders GROUP BY UCASE(item), shipTo->zipCode HAVING COUNT(*) % 2 = 1',
  'one total': 'SELECT COUNT(*) AS n, MAX(price) AS most FROM orders',
  'a table with a deletion': 'SELECT id, city FROM customers WHERE creditLimit != 100',
  'an aggregate of a table':
    'SELECT city, COUNT(*) AS n, SUM(creditLimit) AS credit FROM customers GROUP BY city HAVING COUNT(*) > 0',
  'tumbling windows': `SELECT ${WINDOWED} FROM orders WINDOW TUMBLING (SIZE 30 SECONDS) WHERE quantity > 0 GROUP BY customer`,
  'long windows on a timestamp column':
    'SELECT customer, WINDOWSTART AS s, COUNT(*) AS n FROM placed WINDOW TUMBLING (SIZE 100500 MILLISECONDS) GROUP BY customer',
  'final results':
    'SELECT isGift, WINDOWEND AS e, COUNT(*) AS n FROM orders WINDOW TUMBLING (SIZE 1 MINUTE, GRACE PERIOD 2 SECONDS) GROUP BY isGift HAVING COUNT(*) > 1 EMIT FINAL',
  'hopping windows': `SELECT ${WINDOWED} FROM orders WINDOW HOPPING (SIZE 1 MINUTE, ADVANCE BY 20 SECONDS) GROUP BY customer`,
  'session windows': `SELECT ${WINDOWED} FROM orders WINDOW SESSION (8 SECONDS) GROUP BY customer`,
  'join of streams': `SELECT ${PAIRS} JOIN payments p WITHIN 6 SECONDS ON o.orderId = p.orderId`,
  'uneven join of streams': `SELECT ${PAIRS} JOIN payments p WITHIN (1 SECOND, 5 SECONDS) ON o.customer = p.customer`,
  'left join of streams': `SELECT ${PAIRS} LEFT JOIN payments p WITHIN 2 SECONDS GRACE PERIOD 1 SECOND ON o.customer = p.customer`,
  'full join of streams': `SELECT ROWKEY, ${PAIRS} FULL JOIN payments p WITHIN 2 SECONDS GRACE PERIOD 1 SECOND ON o.customer = p.customer`,
  'join with a table': 'SELECT o.orderId, c.city FROM orders o JOIN customers c ON o.customer = c.id',
  'left joins with two tables':
    'SELECT o.orderId, c.city, r.stars, r.remark FROM orders o LEFT JOIN customers c ON o.customer = c.id LEFT JOIN ratings r ON o.customer = r.id',
  'windows after a join':
    'SELECT c.city, WINDOWSTART AS s, SUM(o.price) AS total FROM orders o JOIN customers c ON o.customer = c.id WINDOW TUMBLING (SIZE 1 MINUTE) GROUP BY c.city',
  'full join of tables': 'SELECT ROWKEY, c.city, r.stars FROM customers c FULL JOIN ratings r ON c.id = r.id',
  'join on a foreign key': 'SELECT c.id, t.label FROM customers c LEFT JOIN tiers t ON c.tierId = t.id',
}

/** Flink writes the topic of each, and Loupe reads it with the declaration. */
export const PERSISTENT_QUERIES: readonly {
  readonly select: string
  readonly kind: string
  readonly columns: string
}[] = [
  {
    kind: 'STREAM',
    select:
      'SELECT customer, placedAt, price, shipTo, CAST(placedAt AS DATE) AS placedOn FROM orders WHERE isGift',
    columns:
      'customer STRING KEY, placedAt TIMESTAMP, price DECIMAL(8, 2), shipTo STRUCT<zipCode STRING, floor INT>, placedOn DATE',
  },
  {
    kind: 'TABLE',
    select: 'SELECT quantity, SUM(price) AS total FROM orders GROUP BY quantity',
    columns: 'quantity INT PRIMARY KEY, total DECIMAL(8, 2)',
  },
]
