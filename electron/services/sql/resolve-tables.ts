/** Resolves each table name in a statement to a topic, a `kafka.*` table or a file. */
import path from 'node:path'
import type { CallContext } from '#contract/define'
import { quoteName, quoteText, type SqlSpan } from '#contract/sql-text'
import { ConnectionId } from '#contract/values'
import type { EditedText } from './edited-text.ts'
import { KAFKA_TABLES, type KafkaTable, type TableContext } from './kafka-tables.ts'
import type { Demand, ParsedStatement, TableUse } from './parse-statement.ts'
import { errorAt, suggestName } from './sql-errors.ts'

export const DATA_FILE = /\.(parquet|csv|tsv|json|jsonl|ndjson)(\.(gz|zst))?$/i

export interface TopicTable {
  readonly connectionId: ConnectionId
  readonly topic: string
  readonly topicId: string | null
  readonly demand: Demand
}
type Table = TopicTable | { readonly connectionId: ConnectionId; readonly state: KafkaTable }

interface Resolver extends CallContext, Pick<TableContext, 'services' | 'connectionId'> {
  readonly statement: EditedText
  readonly filesFolder: string
}

/** Returns the tables by the name of their view. @throws AppError invalid-input for an unknown table. */
export async function resolveTables(
  parsed: ParsedStatement,
  resolver: Resolver,
): Promise<{ readonly tables: ReadonlyMap<string, Table>; readonly edits: readonly SqlSpan[] }> {
  // Paths need no check here, because DuckDB enforces `allowed_directories`.
  const pathOf = (file: string) =>
    quoteText(file.includes('://') ? file : path.resolve(resolver.filesFolder, file))
  const edits = parsed.files.map((file) => ({ ...file, text: pathOf(file.text) }))
  const tables = new Map<string, Table>()
  for (const use of parsed.tables) {
    const { start, end } = use
    const name = use.names.at(-1) ?? ''
    if (use.isString && (DATA_FILE.test(name) || name.includes('/'))) {
      edits.push({ start, end, text: pathOf(name) })
      continue
    }
    const table = await findTable(use, resolver)
    const existingEntry = [...tables].find(([, other]) => identityOf(other) === identityOf(table))?.[0]
    const view = existingEntry ?? `loupe_table_${tables.size}`
    // All references to a topic share one scan, so the conditions of a single reference cannot be pushed down.
    tables.set(
      view,
      existingEntry === undefined
        ? table
        : { ...table, demand: { conditions: [], fields: use.demand.fields } },
    )
    edits.push({ start, end, text: use.hasAlias ? ` ${view} ` : ` ${view} AS ${quoteName(name)} ` })
  }
  return { tables, edits }
}

function identityOf(table: Table): string {
  return `${table.connectionId} ${'state' in table ? `kafka ${table.state.name}` : table.topic}`
}

async function findTable(use: TableUse, resolver: Resolver): Promise<Table> {
  const { services } = resolver
  const [first = '', ...rest] = use.names
  const connections =
    rest.length === 0 || findKafkaTable(use.names) !== undefined
      ? []
      : await services.connections.list({}, resolver)
  const namedConnection = findNamed(connections, first) ?? connections.find(({ id }) => id === first)
  const connectionId = ConnectionId.parse(namedConnection?.id ?? resolver.connectionId)
  const names = namedConnection === undefined ? use.names : rest
  const state = findKafkaTable(names)
  if (state !== undefined) return { connectionId, state }
  const name = names.join('.')
  const topics = await services.topics.list({ connectionId }, resolver)
  const topic = findNamed(topics, name)
  if (topic !== undefined)
    return { connectionId, topic: topic.name, topicId: topic.topicId, demand: use.demand }
  const tableNames = [...topics.map((one) => one.name), ...KAFKA_TABLES.map((one) => `kafka.${one.name}`)]
  const suggestion =
    suggestName(name, tableNames) ||
    (namedConnection === undefined
      ? suggestName(
          first,
          connections.map((one) => one.name),
        )
      : '')
  throw errorAt(
    resolver.statement.originalOffset(use.start),
    `The ${first === 'kafka' ? 'table' : 'topic'} ${name} does not exist.${suggestion}`,
  )
}

function findKafkaTable([schema, name, more]: readonly string[]): KafkaTable | undefined {
  return schema?.toLowerCase() === 'kafka' && more === undefined
    ? findNamed(KAFKA_TABLES, name ?? '')
    : undefined
}

/** SQL ignores case, but Kafka does not. The exact name has priority. */
function findNamed<Item extends { readonly name: string }>(
  items: readonly Item[],
  name: string,
): Item | undefined {
  return (
    items.find((item) => item.name === name) ??
    items.find((item) => item.name.toLowerCase() === name.toLowerCase())
  )
}
