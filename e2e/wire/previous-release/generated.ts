/** Generates filters of the whole grammar, and writes to topics that other clients have written to. */
import { crc32 } from 'node:zlib'
import { partitionForKey } from '#broker'
import { SeededRandom } from '#broker/base/random'
import { pickSeed } from '#broker/testing/case-counts'
import { MIDDLE_TIME, START_MS } from './questions.ts'

const random = new SeededRandom(pickSeed())
const pick = <Item>(items: readonly Item[]): Item => items[random.below(items.length)] as Item

/** Records that tempt a filter: they mention the fields of the others in their texts. */
export const MIXED_RECORDS = [
  {
    id: 1,
    status: 'paid',
    total: 19.9,
    tags: ['a', 'b'],
    customer: { city: 'Gent', zip: '09000' },
    active: true,
  },
  { id: 17, status: 'Failed', total: 500, version: '1.10', at: '2026-03-01T10:00:00Z', active: false },
  {
    id: '1',
    status: null,
    total: '7',
    version: 1.1,
    at: '2026-03-03T10:00:00+02:00',
    items: [{ sku: 'lamp' }],
  },
  { id: -3, status: 'not paid', total: 1500, tags: [], customer: null, note: 'a = b' },
  { url: '/orders?id=17&status=paid', note: 'total>5' },
  { sql: 'UPDATE t SET status = paid WHERE id = 1', note: 'version exists' },
  'GET /a 500 12ms',
  'GET /b 200 1500ms id=1',
  '"paid"',
  '17',
  '',
  null,
].map((value, index) => ({
  key: index % 5 === 4 ? null : pick(['c-1', 'C-1', 'c-17', '17', '{"id":1}']),
  value: typeof value === 'object' && value !== null ? JSON.stringify(value) : value,
  headers: index % 3 === 0 ? {} : { source: pick(['web', 'Web', 'app']), attempt: String(index) },
  partition: index % 2,
  timestampMs: START_MS + index * 60_000,
}))

const VALUES_BY_TARGET: Readonly<Record<string, readonly string[]>> = {
  id: ['1', '17', '-3', '"1"', '1.0'],
  'value.id': ['1', '17'],
  '$.total': ['7', '500'],
  status: ['paid', 'failed', 'null', '"not paid"', "'paid'", '^p'],
  total: ['5', '19.90', '500', '1e3', '1 500', '.5'],
  version: ['1.1', '1.10', '"1.10"'],
  active: ['true', 'false'],
  at: ['2026-03-02', '2026-03-01T10:00:00Z'],
  tags: ['a'],
  'tags.0': ['a', 'b'],
  'tags[1]': ['b'],
  'items.*.sku': ['lamp'],
  'customer.zip': ['09000', '9000'],
  '"customer".city': ['gent'],
  nothing: ['1'],
  key: ['c-1', 'C-1', '17'],
  'key.id': ['1'],
  value: ['17', 'paid', '500'],
  'header source': ['web', 'app'],
  'headers.attempt': ['4', '10'],
  partition: ['0', '1'],
  offset: ['0', '3'],
  time: [MIDDLE_TIME],
}
const SYMBOLS = '= = = == != <> > >= < <= ~ !~ ≥ ≠'.split(' ')
const TEXTS = [
  'paid',
  'PAID',
  '500',
  ' 500 ',
  '500 ',
  ' 1',
  'GET /a',
  '"paid"',
  '"id":1',
  'id=17&status',
  'web',
  'c-1',
]

function generateComparison(): string {
  const [target, values] = pick(Object.entries(VALUES_BY_TARGET))
  const space = pick(['', ' ', ' '])
  return pick([
    ...Array(4).fill(`${target}${space}${pick(SYMBOLS)}${space}${pick(values)}`),
    `${target} ${pick(['exists', 'missing', `contains ${pick(values)}`])}`,
    `${target} ${pick(['in', 'not in'])} (${pick(values)}, ${pick(values)})`,
    `not ${target} = ${pick(values)}`,
  ])
}

function generateFilter(): string {
  const [a, b, c] = [generateComparison(), generateComparison(), generateComparison()]
  const [and, or] = [pick([' and ', ' AND ', ' && ']), pick([' or ', '||'])]
  return pick([
    ...Array(5).fill(a),
    ` ${a} `,
    a + and + b,
    a + or + b,
    `(${a}${or}${b})${and}${c}`,
    `${pick(['!=', '~', '!~', 'key:', 'value:'])} ${pick(TEXTS)}`,
  ])
}

export const GENERATED_FILTERS = [
  ...new Set([
    ...TEXTS,
    'id=1',
    'id = 1',
    'total>5',
    'version exists',
    ...Array.from({ length: 400 }, generateFilter),
  ]),
]

const PARTITION_COUNT = 6
const envelop = (id: number) =>
  `{"schema":{"type":"struct","fields":[{"type":"int32","optional":false,"field":"id"}]},"payload":{"id":${id}}}`

/** What each client writes as its record number `id`. */
const CLIENTS = {
  Java: (id: number) => ({ key: `k-${id}`, value: `{"id":${id}}` }),
  kcat: (id: number) => ({
    key: `k-${id}`,
    value: `{"id":${id}}`,
    partition: crc32(`k-${id}`) % PARTITION_COUNT,
  }),
  Connect: (id: number) => ({ key: `k-${id}`, value: envelop(id) }),
  Spring: (id: number) => ({ key: `k-${id}`, value: `{"id":${id}}`, headers: { __TypeId__: 'shop.Order' } }),
  Streams: (id: number) => {
    const value = Buffer.alloc(8)
    value.writeBigInt64BE(BigInt(id))
    return { key: `k-${id}`, value: value.toString('base64'), binaryParts: ['value'] }
  },
}

/** The keys `new-…` are new in every topic, and `k-1` is new only in an empty one. */
export const WRITTEN_RECORDS = [
  ['k-1', '{"id":1}'],
  ['new-1', '{"id":2}'],
  ['new-2', '42'],
  ['new-3', envelop(3)],
  ['new-4', 'not json'],
].map(([key = '', value = '']) => ({ key, value }))

/** A topic is named like `kcat-2`, after its client and its number of records. Each has little and much evidence. */
export const WRITE_TOPICS = Object.entries(CLIENTS).flatMap(([client, write]) =>
  [...(client === 'Java' ? [0] : [1, 2]), 3 + random.below(5), 8 + random.below(43)].map((count) => ({
    topic: `${client}-${count}`,
    partitions: PARTITION_COUNT,
    records: Array.from({ length: count }, (_, index) => {
      const record = write(index + 1)
      return {
        partition: partitionForKey(Buffer.from(record.key), PARTITION_COUNT),
        timestampMs: START_MS + index,
        ...record,
      }
    }),
  })),
)
