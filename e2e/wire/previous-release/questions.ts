/** The fixed questions. */

import { DAY_MS } from '#broker/base/units'

/** The start of yesterday. A broker refuses a record that is over an hour ahead, and retention deletes an old one. */
export const START_MS = (Math.floor(Date.now() / DAY_MS) - 1) * DAY_MS
/** A time between the records. */
export const MIDDLE_TIME = new Date(START_MS + 150_000).toISOString()

const VALUES = [
  {
    id: 1,
    status: 'paid',
    total: 19.9,
    email: 'ann@example.org',
    day: '03/13/2026',
    at: '2026-03-01T10:00:00Z',
    tags: ['a'],
  },
  {
    id: 2,
    status: 'Failed',
    total: 100,
    version: '1.10',
    day: '03/15/2026',
    at: '2026-03-02T10:00:00+02:00',
    tags: 'a',
  },
  {
    id: 3,
    status: 'paid',
    total: 250.5,
    version: '1.1',
    day: '03/20/2026',
    customer: { city: 'Zürich', zip: '08001' },
  },
  { id: '4', status: null, total: '7', note: 'line one\nsays "hi"', items: [{ sku: 'lamp', count: 2 }] },
].map((value) => JSON.stringify(value))

export const RECORDS = [...VALUES, '{"id":9007199254740993,"total":0.1}', 'plain text', null].map(
  (value, index) => ({
    key: `c-${index % 3}`,
    value,
    headers: { source: index % 2 === 0 ? 'web' : 'app' },
    partition: index % 2,
    timestampMs: START_MS + index * 60_000,
  }),
)

export const SCHEMA = '{"type":"record","name":"Payment","fields":[{"name":"id","type":"long"}]}'

/** The calls of the test kits, in order. They also fill the cluster. */
export const KIT_CALLS: readonly (readonly [method: string, path: string, body?: object])[] = [
  ...['orders', 'invoices', 'payments'].map(
    (topic) => ['POST', '/topics', { topic, partitions: 2 }] as const,
  ),
  ['POST', '/baseline', {}],
  ['POST', '/topics/orders/records', { records: RECORDS }],
  ['POST', '/reset', {}],
  ['GET', '/topics/orders/records'],
  ['POST', '/topics/orders/records', { records: RECORDS }],
  ['POST', '/topics/invoices/records', { records: RECORDS.slice(0, 3) }],
  ['POST', '/topics/missing/records', { records: RECORDS }],
  ['GET', '/topics/orders/records?filter=status%20%3D%20paid'],
  ['POST', '/wait/records', { topic: 'orders', count: 7 }],
  ['POST', '/wait/records', { topic: 'orders', count: 8, timeoutMs: 200 }],
  ['POST', '/wait/caught-up', { group: 'nobody', timeoutMs: 200 }],
  ['POST', '/topics/orders/compact', {}],
  ['GET', '/findings'],
  ['GET', '/faults'],
]

export const CONDITIONS = [
  'value?.total > 100',
  'value?.tags?.map',
  'value?.id === 1',
  'value?.id == 4',
  'value?.total * 10 === 199',
  'key === "c-0"',
  'typeof value === "string"',
  'value === null',
  'headers.source === "app"',
  'offset % 2 === 0 && partition === 1',
  'value?.id === 1 && BigInt(value.id) !== 1',
  'JSON.stringify(value).includes("lamp")',
  'Number.isInteger(value?.total)',
]
const STATEMENTS = [
  'SELECT _key, count(*) AS n FROM orders GROUP BY ALL ORDER BY ALL',
  'SELECT id, total FROM orders ORDER BY _timestamp',
  "SELECT customer.city, _headers['source'] AS source FROM orders WHERE customer IS NOT NULL",
  'SELECT count(*) AS n FROM orders o JOIN invoices i USING (_key)',
  `SELECT _offset FROM orders WHERE _timestamp > '${MIDDLE_TIME}' ORDER BY ALL`,
  'SELECT topic, partitions, records FROM kafka.topics WHERE NOT is_internal ORDER BY ALL',
  'SELECT * FROM kafka.group_offsets ORDER BY ALL',
  'SELECT nothing FROM orders',
]

/** They run in order, with the flags of the connection and `--format json`. `payment.avsc` has `SCHEMA`. */
export const COMMANDS: readonly (readonly string[])[] = [
  ...[
    'schemas register payments-value payment.avsc --yes',
    'schemas list',
    'schemas get payments-value',
    'schemas check payments-value payment.avsc',
    'topics list',
    'topics describe orders',
    'topics describe missing',
    'topics statistics invoices',
    'topics create orders --yes',
    'topics alter orders --config retention.ms=1000 --dry-run',
    'topics delete-records orders --dry-run',
    'groups reset billing --topic orders --to earliest --yes',
    'groups list',
    'groups describe billing',
    'groups reset billing --to latest --dry-run',
    'brokers list',
    'acls list',
    'users list',
    'quotas alter --client-id a --set producer_byte_rate=1024 --dry-run',
    'transactions list',
    'consume orders',
    'consume orders --last 2',
    'consume orders -p 1 --from 1 --limit 1',
    'trace c-1 --topic orders',
    'copy orders orders.copy --yes',
    'consume orders.copy',
    'audit --from invoices --to orders --match key --grace 0',
  ].map((line) => line.split(' ')),
  ...STATEMENTS.map((statement) => ['sql', statement]),
]

/** The calls of an assistant, on a cluster that it has started. */
export const TOOL_CALLS: readonly (readonly [name: string, input: object])[] = [
  ['create_topic', { topic: 'orders', partitions: 2 }],
  ['produce_records', { topic: 'orders', records: RECORDS }],
  ['list_topics', {}],
  ['describe_topic', { topic: 'orders' }],
  ['search_records', { topic: 'orders', filters: ['status = paid'] }],
  ['get_record', { topic: 'orders', partition: 0, offset: 0 }],
  ['trace_key', { value: 'c-1' }],
  ['run_sql', { query: STATEMENTS[0] }],
  ['reset_group_offsets', { group: 'billing', to: 'earliest', topics: ['orders'] }],
  ['list_groups', {}],
  ['register_schema', { subject: 'payments-value', schema: SCHEMA }],
  ['check_schema', { subject: 'payments-value', schema: '"string"' }],
  ['delete_topic', { topic: 'orders', dryRun: true }],
]
