/** The SQL statements behind the statistics and the latest values of a topic. */
import { z } from 'zod'
import { quoteIdentifier, quoteStringLiteral } from './sql-text.ts'

/** Maximum number of keys in the list of latest values. */
export const MAX_LATEST_KEYS = 10_000
const HOT_KEY_COUNT = 10
const MAX_SCHEMA_IDS = 100

/** The columns that describe a record, and are not part of its value. */
export const RECORD_COLUMN_PATTERN =
  /^_(key|partition|offset|timestamp|headers|key_size|value_size|schema_id)$/

const Sizes = z.array(z.number().nullable()).length(5)
const countsBy = <Name extends z.ZodType>(name: Name) =>
  z
    .array(z.object({ name, count: z.number(), bytes: z.number() }))
    .nullable()
    .transform((rows) => rows ?? [])

/** The result of `buildStatisticsSql`. Sizes are uncompressed: minimum, median, average, 99th percentile and maximum. */
export const TopicStatistics = z.object({
  totals: z.object({
    recordCount: z.number(),
    keyCount: z.number(),
    nullKeyCount: z.number(),
    tombstoneCount: z.number(),
    keySizes: Sizes,
    valueSizes: Sizes,
  }),
  partitions: countsBy(z.number()),
  hotKeys: countsBy(z.string()),
  schemas: countsBy(z.string().nullable()),
  /** The type of each column, and the number of records in which it is not null. */
  types: z.record(z.string(), z.string().nullable()),
  valueCounts: z.record(z.string(), z.number()),
})
export type TopicStatistics = z.infer<typeof TopicStatistics>

/** Returns a statement that reads the topic once, and whose only cell is `TopicStatistics` as JSON. */
export function buildStatisticsSql(topic: string): string {
  // A name with a space cannot hide a topic.
  const records = '"all records"'
  const sizes = (column: string) =>
    `[min(${column}), quantile_disc(${column}, 0.5), round(avg(${column})), quantile_disc(${column}, 0.99), max(${column})]`
  const countBy = (column: string, { where = 'true', order = 'count DESC, name', limit = 'ALL' }) =>
    `(SELECT list(r ORDER BY ${order}) FROM (SELECT ${column} AS name, count(*) AS count,
    sum(coalesce(_key_size, 0) + coalesce(_value_size, 0))::BIGINT AS bytes
    FROM ${records} WHERE ${where} GROUP BY 1 ORDER BY ${order} LIMIT ${limit}) r)`
  const perColumn = (expression: string) =>
    `(SELECT json_group_object(name, cell) FROM (SELECT ${expression} FROM ${records}) UNPIVOT (cell FOR name IN (COLUMNS(*))))`
  // A copy of all columns would need much memory if the values are wide.
  return `WITH ${records} AS NOT MATERIALIZED (FROM ${quoteIdentifier(topic)})
SELECT json_object(
  'totals', (SELECT json_object('recordCount', count(*), 'keyCount', count(DISTINCT _key),
    'nullKeyCount', count(*) - count(_key_size), 'tombstoneCount', count(*) - count(_value_size),
    'keySizes', ${sizes('_key_size')},
    'valueSizes', ${sizes('_value_size')}) FROM ${records}),
  'partitions', ${countBy('_partition', { order: 'name' })},
  'hotKeys', ${countBy('_key', { where: '_key IS NOT NULL', limit: String(HOT_KEY_COUNT) })},
  'schemas', ${countBy('_schema_id', { where: '_value_size IS NOT NULL', limit: String(MAX_SCHEMA_IDS) })},
  'types', ${perColumn('typeof(any_value(COLUMNS(*)))')},
  'valueCounts', ${perColumn('count(COLUMNS(*))')}
) AS statistics`
}

/** Returns a statement that selects what compaction keeps: the last record of each key in each partition. */
export function buildLatestValuesSql(
  topic: string,
  { keyText, showsDeleted }: { readonly keyText: string; readonly showsDeleted: boolean },
): string {
  const text = quoteStringLiteral(keyText)
  // The table shows the bytes of a Long or an Integer as its number.
  return `FROM ${quoteIdentifier(topic)}
WHERE contains(lower(_key), lower(${text}))
  OR (starts_with(_key, '0x00') AND contains(TRY_CAST(_key AS BIGINT)::VARCHAR, ${text}))
QUALIFY _offset = max(_offset) OVER (PARTITION BY _partition, _key)
  AND (_value_size IS NOT NULL OR ${showsDeleted})
ORDER BY _key, _partition
LIMIT ${MAX_LATEST_KEYS + 1}`
}
