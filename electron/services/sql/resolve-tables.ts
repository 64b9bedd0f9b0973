/** Resolves each table name in a statement to a topic, a `kafka.*` table or a file. */
import path from 'node:path'
import type { CallContext } from '#contract/define'
import { quoteIdentifier, quoteStringLiteral, type SqlSpan } from '#contract/sql-text'
import { ConnectionId } from '#contract/values'
import type { EditedText } from './edited-text.ts'
import { KAFKA_TABLES, type KafkaTable, type TableContext } from './kafka-tables.ts'
import type { ParsedStatement, ScanRequirements, TableReference } from './parse-statement.ts'
import { errorAt, suggestName } from './sql-errors.ts'

export const DATA_FILE_PATTERN = /\.(parquet|csv|tsv|json|jsonl|ndjson)(\.(gz|zst))?$/i

export interface TopicTable {
  readonly connectionId: ConnectionId
  readonly topic: string
  readonly topicId: string | null
  readonly requirements: ScanRequirements
}
type Table = TopicTable | { readonly connectionId: ConnectionId; readonly state: KafkaTable }

interface ResolveContext extends CallContext, Pick<TableContext, 'services' | 'connectionId'> {
  readonly statement: EditedText
  readonly filesFolder: string
}

/**
 * Assigns a temporary view name to each table. Returns the tables by view name, and the text edits that replace each
 * table name with its view name or file path.
 * @throws AppError with code `invalid-input` for an unknown table.
 */
export async function resolveTables(
  parsed: ParsedStatement,
  context: ResolveContext,
): Promise<{ readonly tables: ReadonlyMap<string, Table>; readonly edits: readonly SqlSpan[] }> {
  // Paths need no check here, because DuckDB enforces `allowed_directories`.
  const toPathLiteral = (file: string) =>
    quoteStringLiteral(file.includes('://') ? file : path.resolve(context.filesFolder, file))
  const edits = parsed.files.map((file) => ({ ...file, text: toPathLiteral(file.text) }))
  const tables = new Map<string, Table>()
  for (const tableReference of parsed.tables) {
    const { start, end } = tableReference
    const name = tableReference.names.at(-1) ?? ''
    if (tableReference.isSingleQuoted && (DATA_FILE_PATTERN.test(name) || name.includes('/'))) {
      edits.push({ start, end, text: toPathLiteral(name) })
      continue
    }
    const table = await findTable(tableReference, context)
    const existingView = [...tables].find(([, knownTable]) => tableKey(knownTable) === tableKey(table))?.[0]
    const view = existingView ?? `loupe_table_${tables.size}`
    // All references to a topic share one scan, so the conditions of a single reference cannot be pushed down.
    tables.set(
      view,
      existingView === undefined
        ? table
        : { ...table, requirements: { conditions: [], fields: tableReference.requirements.fields } },
    )
    edits.push({
      start,
      end,
      text: tableReference.hasAlias ? ` ${view} ` : ` ${view} AS ${quoteIdentifier(name)} `,
    })
  }
  return { tables, edits }
}

function tableKey(table: Table): string {
  return `${table.connectionId} ${'state' in table ? `kafka ${table.state.name}` : table.topic}`
}

async function findTable(tableReference: TableReference, context: ResolveContext): Promise<Table> {
  const { services } = context
  const [firstNamePart = '', ...rest] = tableReference.names
  const connections =
    rest.length === 0 || findKafkaTable(tableReference.names) !== undefined
      ? []
      : await services.connections.list({}, context)
  const namedConnection =
    findByName(connections, firstNamePart) ?? connections.find(({ id }) => id === firstNamePart)
  const connectionId = ConnectionId.parse(namedConnection?.id ?? context.connectionId)
  const names = namedConnection === undefined ? tableReference.names : rest
  const state = findKafkaTable(names)
  if (state !== undefined) return { connectionId, state }
  const name = names.join('.')
  const topics = await services.topics.list({ connectionId }, context)
  const topic = findByName(topics, name)
  if (topic !== undefined)
    return {
      connectionId,
      topic: topic.name,
      topicId: topic.topicId,
      requirements: tableReference.requirements,
    }
  const tableNames = [
    ...topics.map((candidate) => candidate.name),
    ...KAFKA_TABLES.map((candidate) => `kafka.${candidate.name}`),
  ]
  const suggestion =
    suggestName(name, tableNames) ||
    (namedConnection === undefined
      ? suggestName(
          firstNamePart,
          connections.map((candidate) => candidate.name),
        )
      : '')
  throw errorAt(
    context.statement.originalOffset(tableReference.start),
    `The ${firstNamePart === 'kafka' ? 'table' : 'topic'} ${name} does not exist.${suggestion}`,
  )
}

function findKafkaTable([schema, name, extraPart]: readonly string[]): KafkaTable | undefined {
  return schema?.toLowerCase() === 'kafka' && extraPart === undefined
    ? findByName(KAFKA_TABLES, name ?? '')
    : undefined
}

/**
 * Finds an item by name, ignoring case as SQL does. An exact match has priority, because Kafka names are
 * case-sensitive.
 */
function findByName<Item extends { readonly name: string }>(
  items: readonly Item[],
  name: string,
): Item | undefined {
  return (
    items.find((item) => item.name === name) ??
    items.find((item) => item.name.toLowerCase() === name.toLowerCase())
  )
}
