/** Generates a pipeline from PostgreSQL through Debezium to a JDBC sink, with its tables and their changes. */
import type { SeededRandom } from '#broker/base/random'

type Config = Record<string, string>

const JSON_CONVERTER = 'org.apache.kafka.connect.json.JsonConverter'
const CONVERTERS = [
  'io.confluent.connect.avro.AvroConverter',
  JSON_CONVERTER,
  'io.confluent.connect.protobuf.ProtobufConverter',
  'io.confluent.connect.json.JsonSchemaConverter',
]
const MODE = 'transforms.flat.delete.tombstone.handling.mode'
/** Those without a mode keep Debezium's envelope. Their number is prime to that of the converters. */
const DELETIONS: readonly Config[] = [
  { 'tombstones.on.delete': 'true' },
  { [MODE]: 'rewrite-with-tombstone' },
  { [MODE]: 'tombstone' },
  { 'tombstones.on.delete': 'false' },
  { [MODE]: 'rewrite' },
  { [MODE]: 'delete-to-tombstone' },
  { 'transforms.flat.delete.handling.mode': 'none', 'transforms.flat.drop.tombstones': 'false' },
]
const TABLE_COUNTS = [20, 3, 1, 8, 50]
/** `#` is a number that changes with each write. */
const COLUMNS = Object.entries({
  bigint: '9007199254740993 + #',
  'numeric(12,2)': '#.25',
  boolean: '# % 2 = 0',
  'double precision': '#.5',
  date: `date '2026-01-01' + #`,
  timestamptz: 'to_timestamp(1700000000 + #)',
  uuid: `md5('#')::uuid`,
  jsonb: `'{"n": #}'`,
})
/** PostgreSQL stores these outside the row, and does not send them again with an update that leaves them alone. */
const LARGE_COLUMNS = Object.entries({
  text: `repeat(md5('#'), 200)`,
  bytea: `decode(repeat(md5('#'), 300), 'hex')`,
})
const ROW_COUNT = 6

interface Table {
  readonly name: string
  readonly columns: readonly { readonly name: string; readonly type: string; readonly value: string }[]
  readonly hasFullIdentity: boolean
  /** The note of each row that exists. Every write has its own. */
  readonly notes: Map<number, string>
}

/** The seed goes through the converters, the ways to delete and the numbers of tables. The rest is random. */
export function generatePipeline(seed: number, random: SeededRandom) {
  const pick = <Item>(items: readonly Item[]) => items[(seed - 1) % items.length] as Item // the index is in range
  const toss = () => random.below(2) === 0
  const deletion = pick(DELETIONS)
  const isFlat = deletion['tombstones.on.delete'] === undefined
  const marksDeletions = deletion[MODE]?.startsWith('rewrite') === true
  // With this mode, nothing shows that the records are change events.
  const isBare = deletion[MODE] === 'tombstone'
  const hasPlainKeys = toss() || isBare
  const hasHeaders = toss() && !isBare
  const isCompacted = random.below(4) === 0 && !isBare
  const transforms = [isFlat && 'flat', hasPlainKeys && 'id', 'route'].filter(Boolean)
  const source: Config = {
    ...deletion,
    'extended.headers.enabled': String(hasHeaders),
    transforms: transforms.join(),
    ...(isFlat && { 'transforms.flat.type': 'io.debezium.transforms.ExtractNewRecordState' }),
    ...(hasPlainKeys && {
      'transforms.id.type': 'org.apache.kafka.connect.transforms.ExtractField$Key',
      'transforms.id.field': 'id',
    }),
    'transforms.route.type': 'org.apache.kafka.connect.transforms.RegexRouter',
    'transforms.route.regex': '.*[.](.*)',
    'transforms.route.replacement': '$1',
  }
  const sink: Config = {
    'insert.mode': 'upsert',
    'delete.enabled': 'true',
    ...(isFlat
      ? {
          'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector',
          'connection.user': 'postgres',
          'pk.mode': 'record_key',
          'pk.fields': 'id',
        }
      : {
          'connector.class': 'io.debezium.connector.jdbc.JdbcSinkConnector',
          'connection.username': 'postgres',
          'primary.key.mode': 'record_key',
          'primary.key.fields': 'id',
          // Such a sink deletes only by the event, so its letter is the only way to lose the row.
          'collection.name.format': '${source.table}',
        }),
  }
  const tables = Array.from({ length: pick(TABLE_COUNTS) }, (_, index): Table => {
    const types = [...COLUMNS.filter(toss), ...LARGE_COLUMNS.filter(() => random.below(3) === 0)]
    return {
      name: `p${seed}_t${index}`,
      columns: types.map(([type, value], position) => ({ name: `c${position}`, type, value })),
      hasFullIdentity: random.below(4) === 0,
      notes: new Map(),
    }
  })
  const isRecognisable = !isFlat || marksDeletions || hasHeaders || isCompacted
  const value = pick(CONVERTERS)
  // Protobuf has no form for a plain key.
  const key = hasPlainKeys && value.includes('protobuf') ? JSON_CONVERTER : value
  const converters = { key, value }
  return { converters, source, sink, tables, isCompacted, isRecognisable, isBare }
}

export function defineSource({ name, columns, hasFullIdentity }: Table): string {
  return [
    `create table ${name} (${['id int primary key', 'note text', ...columns.map((each) => `${each.name} ${each.type}`)].join()})`,
    ...columns.filter(isLarge).map((each) => `alter table ${name} alter ${each.name} set storage external`),
    ...(hasFullIdentity ? [`alter table ${name} replica identity full`] : []),
  ].join(';')
}

/** Until it is replaced, this function refuses a bad note, and the deletion of every second row, as a foreign key would. */
export const GUARD = `create function guard() returns trigger language plpgsql as $$ begin
  if tg_op <> 'DELETE' and new.note like 'bad%' and new.__deleted is distinct from 'true' then raise check_violation; end if;
  if (tg_op = 'DELETE' or new.__deleted = 'true') and coalesce(new.id, old.id) % 2 = 0 then raise foreign_key_violation; end if;
  return coalesce(new, old);
end $$`

export function defineTarget(table: Table): string {
  return `${defineSource(table)}; alter table ${table.name} add __deleted text;
    create trigger guard before insert or update or delete on ${table.name} for each row execute function guard()`
}

/** Returns statements that change some rows, and notes their effect in the table. */
export function generateChanges(table: Table, random: SeededRandom): string[] {
  const { name, columns, notes } = table
  return Array.from({ length: 2 * ROW_COUNT }, () => {
    const id = 1 + random.below(ROW_COUNT)
    if (notes.has(id) && random.below(4) === 0) {
      notes.delete(id)
      return `delete from ${name} where id = ${id}`
    }
    const [number, exists] = [random.below(1_000_000), notes.has(id)]
    const note = `${random.below(3) === 0 ? 'bad' : 'good'}-${number}-note`
    notes.set(id, note)
    const changed = columns.filter((column) => !exists || !isLarge(column) || random.below(3) === 0)
    const names = ['note', ...changed.map((column) => column.name)].join()
    const values = [
      `'${note}'`,
      ...changed.map(({ value }) => value.replaceAll('#', String(number % 9_999))),
    ].join()
    return exists
      ? `update ${name} set (${names}) = row(${values}) where id = ${id}`
      : `insert into ${name} (id, ${names}) values (${id}, ${values})`
  })
}

function isLarge({ type }: Table['columns'][number]): boolean {
  return LARGE_COLUMNS.some(([largeType]) => largeType === type)
}
