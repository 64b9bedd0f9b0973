/** Resolves each table name in a statement to a topic, a `kafka.*` table or a file. */

import fs from 'node:fs/promises'
import path from 'node:path'
import type { TopicMetadata } from '#broker/client'
import type { Caveat } from '#contract/caveat'
import type { CallContext } from '#contract/define'
import { ConnectionId, fromAssistantId } from '#contract/values'
import { quoteIdentifier, quoteStringLiteral, type SqlSpan } from '#logic/sql/sql-text'
import type { FileSource } from './engine-contract.ts'
import { avoidOuterPartitions } from './files/folder-partitions.ts'
import { CSV_FILE_PATTERN, type TextFileSource } from './files/load-file.ts'
import { buildReaderCall } from './files/reader-options.ts'
import { KAFKA_TABLES, type KafkaTable } from './kafka-tables.ts'
import { errorAt, suggestName } from './sql-errors.ts'
import type { EditedText } from './statements/edited-text.ts'
import type { ParsedStatement, ScanRequirements, TableReference } from './statements/parse-statement.ts'
import type { TableContext } from './table-context.ts'

export const DATA_FILE_PATTERN = /\.(parquet|csv|tsv|json|jsonl|ndjson)(\.(gz|zst))?$/i

export interface TopicTable {
  readonly connectionId: ConnectionId
  readonly topic: string
  readonly topicId: string | null
  readonly requirements: ScanRequirements
}
type Table = TopicTable | (Pick<TopicTable, 'connectionId' | 'requirements'> & { readonly state: KafkaTable })

interface ResolvedTables {
  readonly tables: ReadonlyMap<string, Table>
  readonly files: ReadonlyMap<string, FileSource>
  readonly edits: readonly SqlSpan[]
  /** Warnings about the files that DuckDB reads itself. */
  readonly caveats: readonly Caveat[]
}

interface ResolveContext extends CallContext, Pick<TableContext, 'services' | 'connectionId'> {
  readonly statement: EditedText
  readonly filesFolder: string
  /** Looks for a topic with exactly this name, whose records will be read. */
  readonly findTopic: (
    connectionId: ConnectionId,
    name: string,
  ) => Promise<Pick<TopicMetadata, 'name' | 'topicId'> | undefined>

  /** Runs a read of a cluster, and may repeat it during an outage. */
  readonly outlast: <Result>(connectionId: ConnectionId, read: () => Promise<Result>) => Promise<Result>
}

/**
 * Assigns a temporary view name to each table. Returns the tables and files by view name, and the text edits that
 * replace each table name with its view name or file path.
 * @throws AppError with code `invalid-input` for an unknown table.
 */
export async function resolveTables(
  parsed: ParsedStatement,
  context: ResolveContext,
): Promise<ResolvedTables> {
  // These paths need no check, because DuckDB enforces `allowed_directories`.
  const toPath = (file: string) => (file.includes('://') ? file : path.resolve(context.filesFolder, file))
  const toPathLiteral = (file: string) => quoteStringLiteral(toPath(file))
  const edits = [...parsed.insertions]
  const caveats: Caveat[] = []
  const files = new Map<string, TextFileSource>()
  /** Returns the name of the view for a file that Loupe reads, or null if DuckDB reads the file. */
  const addFileView = async (name: string, encoding?: TextFileSource['encoding']) => {
    const file = await findTextFile(name, context.filesFolder)
    if (file === null) return null
    const view =
      [...files].find(([, source]) => source.file === file && source.encoding === encoding)?.[0] ??
      `loupe_file_${files.size}`
    files.set(view, { file, name, encoding })
    return view
  }
  /** Returns the options for a table whose files DuckDB reads. */
  const addReader = async (names: readonly string[]) => {
    const partitions = await avoidOuterPartitions(names, context)
    caveats.push(...partitions.caveats)
    return partitions.options
  }
  const namesByOptionsStart = new Map<number, string[]>()
  for (const { start, end, text: name, optionsStart, plainCsvCall, encoding } of parsed.files) {
    const view =
      plainCsvCall !== null && CSV_FILE_PATTERN.test(name) ? await addFileView(name, encoding) : null
    edits.push(
      view === null
        ? { start, end, text: toPathLiteral(name) }
        : { start, end, ...plainCsvCall, text: ` ${view} ` },
    )
    if (view === null && optionsStart !== null)
      namesByOptionsStart.set(optionsStart, [...(namesByOptionsStart.get(optionsStart) ?? []), name])
  }
  for (const [start, names] of namesByOptionsStart)
    edits.push({ start, end: start, text: await addReader(names) })
  const tables = new Map<string, Table>()
  for (const tableReference of parsed.tables) {
    const { start, end } = tableReference
    const name = tableReference.names.at(-1) ?? ''
    if (tableReference.isSingleQuoted && (DATA_FILE_PATTERN.test(name) || name.includes('/'))) {
      const view = await addFileView(name)
      // DuckDB names the table of a file after the part of the file name before its first dot.
      const alias = tableReference.hasAlias
        ? ''
        : `AS ${quoteIdentifier(path.basename(name).split('.').find(Boolean) ?? name)} `
      const source = view ?? buildReaderCall(toPath(name), name, await addReader([name]))
      edits.push({ start, end, text: source === null ? toPathLiteral(name) : ` ${source} ${alias}` })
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
        : {
            ...table,
            requirements: {
              conditions: [],
              fields: tableReference.requirements.fields,
              paths: tableReference.requirements.paths,
            },
          },
    )
    edits.push({
      start,
      end,
      text: tableReference.hasAlias ? ` ${view} ` : ` ${view} AS ${quoteIdentifier(name)} `,
    })
  }
  return { tables, files, edits, caveats }
}

/**
 * Returns the path of one CSV or JSON file inside `folder`. Returns null for any other name, such as a pattern, a
 * missing file or a link that leaves the folder. DuckDB then reads or rejects it.
 */
async function findTextFile(name: string, folder: string): Promise<string | null> {
  if (!DATA_FILE_PATTERN.test(name) || /\.parquet(\.\w+)?$|[*?[]/i.test(name)) return null
  const file = path.resolve(folder, name)
  try {
    const relativePath = path.relative(await fs.realpath(folder), await fs.realpath(file))
    const isInside = relativePath.split(path.sep)[0] !== '..' && !path.isAbsolute(relativePath)
    return isInside && (await fs.stat(file)).isFile() ? file : null
  } catch {
    return null // DuckDB reports the missing file
  }
}

function tableKey(table: Table): string {
  return `${table.connectionId} ${'state' in table ? `kafka ${table.state.name}` : table.topic}`
}

async function findTable(tableReference: TableReference, context: ResolveContext): Promise<Table> {
  const { services } = context
  const [firstNamePart = '', ...rest] = tableReference.names
  const connections =
    fromAssistantId(context.connectionId) !== null || // an assistant must not reach other connections
    rest.length === 0 ||
    findKafkaTable(tableReference.names) !== undefined
      ? []
      : await services.connections.list({}, context)
  const namedConnection =
    findByName(connections, firstNamePart) ?? connections.find(({ id }) => id === firstNamePart)
  const connectionId = ConnectionId.parse(namedConnection?.id ?? context.connectionId)
  const names = namedConnection === undefined ? tableReference.names : rest
  const state = findKafkaTable(names)
  if (state !== undefined) return { connectionId, state, requirements: tableReference.requirements }
  const name = names.join('.')
  // Without a topic of exactly this name, the list explains more.
  const exactTopic = await context.findTopic(connectionId, name).catch(() => undefined)
  const topics =
    exactTopic === undefined
      ? await context.outlast(connectionId, () =>
          services.topics.list({ connectionId, omitsOwners: true }, context),
        )
      : []
  const topic = exactTopic ?? findByName(topics, name)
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
  const mayBeHidden =
    (await services.access.hidden({ connectionId, subjects: ['topics'] }, context)).caveats.length > 0
  const doubt = mayBeHidden ? ', or your user is not authorized to describe it' : ''
  throw errorAt(
    context.statement.originalOffset(tableReference.start),
    `The ${firstNamePart === 'kafka' ? 'table' : 'topic'} ${name} does not exist${doubt}.${suggestion}`,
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
