/** Change events of a PostgreSQL table, in the form that Debezium writes with `JsonConverter` and its schemas. */
import type { BatchRecord } from '#broker/client/producer/producer-types'
import type { Facts } from './facts.ts'

const TABLE = 'crm-db.public.customers'

const field = (name: string, type: string, logicalType?: string, parameters?: object) => ({
  type,
  optional: name !== 'id',
  ...(logicalType !== undefined && { name: logicalType, version: 1, parameters }),
  field: name,
})
const struct = (name: string, fields: readonly object[], fieldName?: string) => ({
  type: 'struct',
  fields,
  optional: fieldName !== undefined,
  name,
  field: fieldName,
})

const COLUMNS = [
  field('id', 'int32'),
  ...['name', 'email', 'city'].map((name) => field(name, 'string')),
  field('orderId', 'string', 'io.debezium.data.Uuid'),
  field('weightKg', 'double'),
  field('balance', 'bytes', 'org.apache.kafka.connect.data.Decimal', {
    scale: '2',
    'connect.decimal.precision': '12',
  }),
  field('updated_at', 'int64', 'io.debezium.time.MicroTimestamp'),
  field('preferences', 'string', 'io.debezium.data.Json'),
]
const SOURCE_FIELDS = [
  ...['version', 'connector', 'name', 'db', 'schema', 'table'].map((name) => field(name, 'string')),
  field('snapshot', 'string', 'io.debezium.data.Enum', { allowed: 'true,last,false,incremental' }),
  ...['ts_ms', 'txId', 'lsn', 'xmin'].map((name) => field(name, 'int64')),
]
const KEY_SCHEMA = JSON.stringify(struct(`${TABLE}.Key`, [field('id', 'int32')]))
const VALUE_SCHEMA = JSON.stringify(
  struct(`${TABLE}.Envelope`, [
    struct(`${TABLE}.Value`, COLUMNS, 'before'),
    struct(`${TABLE}.Value`, COLUMNS, 'after'),
    struct('io.debezium.connector.postgresql.Source', SOURCE_FIELDS, 'source'),
    field('op', 'string'),
    field('ts_ms', 'int64'),
  ]),
)

/** Three of four events update a row's address and balance, and the fourth inserts a row. */
export function toChangeEvent({ index, name, email, city, orderId, weightKg, ...facts }: Facts): BatchRecord {
  const id = 1_000 + index
  const after = {
    id,
    name,
    email,
    city,
    orderId,
    weightKg,
    balance: toDecimal(facts.cents),
    updated_at: facts.atMs * 1_000,
    preferences: `{"language": "de", "newsletter": ${facts.choice === 1}}`,
  }
  const isInsert = facts.choice === 0
  const payload = {
    before: isInsert ? null : { ...after, email: `old.${email}`, balance: toDecimal(facts.cents + 1_999) },
    after,
    source: {
      version: '3.7.1.Final',
      connector: 'postgresql',
      name: 'crm-db',
      db: 'crm',
      schema: 'public',
      table: 'customers',
      snapshot: 'false',
      ts_ms: facts.atMs,
      txId: 700 + index,
      lsn: 22_188_256 + 232 * index,
      xmin: null,
    },
    op: isInsert ? 'c' : 'u',
    ts_ms: facts.atMs,
  }
  return {
    key: Buffer.from(`{"schema":${KEY_SCHEMA},"payload":{"id":${id}}}`),
    value: Buffer.from(`{"schema":${VALUE_SCHEMA},"payload":${JSON.stringify(payload)}}`),
  }
}

function toDecimal(cents: number): string {
  const bytes = Buffer.alloc(3)
  bytes.writeIntBE(cents, 0, 3)
  return bytes.toString('base64')
}
