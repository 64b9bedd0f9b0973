/** Generates the calls of an assistant from the table of released tools, and SQL statements. */
import type { Random } from '#broker/base/random'
import { drawQuery } from '../../../electron/testing/sql-cases/draw-query.ts'
import { FORMS } from '../../../electron/testing/sql-cases/shop-topics.ts'
import { MCP_TOOLS, words } from '../released-names.ts'
import { FILES, GROUPS, POSITIONS, READ_TOPICS, SUBJECTS } from './draw-commands.ts'
import { GENERATED_FILTERS } from './generated.ts'
import { MIDDLE_TIME, RECORDS } from './questions.ts'

const QUERY_COUNT = 80
const CALLS_PER_TOOL = 6

/** They run in this order. The others need clients, connectors or time. */
const TOOLS = words(`
  list_topics describe_topic search_records search_records search_records get_record trace_key reset_group_offsets list_groups
  check_schema register_schema get_schema list_schemas check_access describe_my_access create_topic change_topic
  produce_records delete_topic
`)

/** By `TOOL INPUT`, or by the input. An input without values is left out. */
const VALUES: Readonly<Record<string, readonly unknown[]>> = {
  ...Object.fromEntries(
    words('includeInternal includeDefaults readToEnd dryRun literal').map((name) => [name, [true, false]]),
  ),
  ...Object.fromEntries(
    words('change_topic produce_records').map((tool) => [
      `${tool} topic`,
      words('inbox latest payments_avro payments_envelope fresh'),
    ]),
  ),
  'create_topic topic': words('fresh other inbox'),
  topic: [...READ_TOPICS, 'missing'],
  'delete_topic topic': words('people missing'),
  topics: [['orders'], ['orders', 'mixed']],
  contains: words('orders avro'),
  filters: GENERATED_FILTERS.map((filter) => [filter]),
  from: POSITIONS,
  to: POSITIONS,
  'trace_key from': [MIDDLE_TIME],
  'search_records partitions': [[0], [0, 1]],
  partitions: [3],
  order: words('newest oldest'),
  limit: [1, 3, 50],
  readLimit: [2, 1000],
  partition: [0],
  offset: [0, 1, 2, 99],
  value: words('c-1 paid 17 nothing'),
  group: GROUPS,
  subject: SUBJECTS,
  version: [1],
  schema: [FILES['payment.avsc'], FILES['payment-2.avsc']],
  principal: ['User:ann'],
  operation: words('READ WRITE'),
  resourceType: ['TOPIC'],
  resourceName: ['orders'],
  configs: [{ 'retention.ms': '999999999' }],
  records: RECORDS.map(({ key, value, headers }) => [{ key, value, headers }]),
  partitioner: words('murmur2 crc32'),
}

/** The generator of `draw-query.ts` names its columns. These leave that to Loupe. `$` is a form of a topic. */
const OPEN_QUERIES = [
  'SELECT * FROM customers_$ WHERE id < 4',
  'SELECT * FROM customers_$ JOIN payments_$ USING (id)',
  "SELECT to_json(c), c FROM customers_$ c WHERE country = 'a'",
  'SELECT * EXCLUDE (_key), id + 1, upper(name) FROM payments_$',
  "SELECT id, kind, text FROM customers_$ UNPIVOT (text FOR kind IN (name, country)) WHERE text <> ''",
  "FROM customers_$ PIVOT (sum(total) FOR country IN ('a', 'FR') GROUP BY name)",
  "SELECT COLUMNS('^_(key|offset)$') FROM customers_$ WHERE id > 2",
  'SELECT id FROM payments_$ WHERE EXISTS (FROM people WHERE customerId = customer_id)',
  'SELECT address.zip_code FROM customers_$',
  'SELECT column_name, column_type FROM (DESCRIBE payments_$)',
]

export function drawCalls(random: Random): (readonly [name: string, input: object])[] {
  const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)]
  const queries = [
    ...Array.from({ length: QUERY_COUNT }, () => drawQuery(random).replace(/ ORDER BY total$/, '')),
    ...OPEN_QUERIES.flatMap((text) =>
      ['flat', 'changes', pick(FORMS), pick(FORMS)].map((form) =>
        text.replace(/_\$/, `_${form}`).replace(/_\$/, `_${pick(FORMS)}`),
      ),
    ),
  ]
  const drawInput = (tool: string) =>
    MCP_TOOLS[tool as keyof typeof MCP_TOOLS] // `TOOLS` has only such names
      .flatMap((entry) => {
        const name = entry.replace('!', '')
        const values = VALUES[`${tool} ${name}`] ?? VALUES[name] ?? []
        return values.length > 0 && (entry !== name || random.below(3) === 0) ? [[name, pick(values)]] : []
      })
  return [
    ...queries.map((query) => ['run_sql', { query: `${query} ORDER BY ALL` }] as const),
    ...TOOLS.flatMap((tool) =>
      Array.from({ length: CALLS_PER_TOOL }, () => [tool, Object.fromEntries(drawInput(tool))] as const),
    ),
  ]
}
