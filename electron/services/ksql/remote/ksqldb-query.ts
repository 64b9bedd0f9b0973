/** Reads the rows of ksqlDB's route `/query`, which sends one JSON array with an item on each line. */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import { getJsonProperty, parseJsonNode } from '#broker/data'
import {
  fingerprintOf,
  KsqlError,
  parseColumns,
  parseStatement,
  type Query,
  quoteName,
  rewrite,
  type Variables,
} from '#broker/ecosystem/ksql/index'
import { AppError } from '#contract/errors'
import type { KsqlEvent } from '#contract/kafka/ksql'
import type { SqlColumn, SqlRow } from '#contract/kafka/sql'
import type { EngineClient } from '../../../engines/cluster/index.ts'
import { toCell } from './json-cell.ts'
import { SourceDescription } from './ksqldb-entities.ts'

const Item = z.object({
  header: z.object({ schema: z.string() }).nullish(),
  row: z.object({ tombstone: z.boolean().nullish() }).nullish(),
  errorMessage: z
    .union([z.string(), z.object({ message: z.string() }).transform(({ message }) => message)])
    .nullish(),
  finalMessage: z.string().nullish(),
})

interface QueryRequest {
  readonly body: { readonly ksql: string }
  readonly variables: Variables
  readonly signal: AbortSignal
}

/** Closing the connection ends the query on the server. */
export async function* readQuery(
  client: EngineClient,
  { body, variables, signal }: QueryRequest,
): AsyncGenerator<KsqlEvent> {
  const isLive = /^PRINT\b|\bEMIT\s+(CHANGES|FINAL)\b/i.test(body.ksql)
  let columns: SqlColumn[] | null = null
  let keyIndexes: readonly number[] | null = null
  let isComplete = !isLive || /^PRINT\b/i.test(body.ksql)
  for await (const line of client.readLines({ path: 'query', body, signal })) {
    const text = line
      .replace(/^\s*[[,]?\s*/, '')
      .trimEnd()
      .replace(/[,\]]$/, '')
    if (text === '') continue
    if (!text.startsWith('{"')) {
      // PRINT answers with lines of text.
      if (columns === null)
        yield {
          type: 'columns',
          columns: (columns = [{ name: 'record', type: 'STRING' }]),
          isTable: false,
          isLive,
        }
      yield { type: 'rows', rows: [{ key: '', cells: [line], isDeleted: false }] }
      continue
    }
    const { header, row, errorMessage, finalMessage } = client.parse(Item, text)
    if (errorMessage) throw new AppError('invalid-input', errorMessage)
    isComplete ||= Boolean(finalMessage)
    if (header) {
      const { schema } = header
      columns = parseColumns(schema).map(({ name, type: { span } }) => ({
        name,
        type: schema.slice(span.start, span.end),
      }))
      keyIndexes = isLive ? await findKeyIndexes(client, columns, { body, variables, signal }) : null
      yield { type: 'columns', columns, isTable: keyIndexes !== null, isLive }
    }
    if (row && columns !== null)
      yield {
        type: 'rows',
        rows: [toRow(readCells(text, columns), { columns, keyIndexes, isDeleted: row.tombstone === true })],
      }
  }
  if (!isComplete)
    throw new AppError('not-connected', 'ksqlDB closed the connection, so the query has ended. Run it again.')
}

function readCells(text: string, columns: readonly SqlColumn[]): SqlRow {
  const row = getJsonProperty(parseJsonNode(text, { allowsDuplicateKeys: true }), 'row')
  const values = row && getJsonProperty(row, 'columns')
  return columns.map(({ type }, index) =>
    toCell(values?.kind === 'array' ? values.items[index] : undefined, type, text),
  )
}

function toRow(
  cells: SqlRow,
  {
    columns,
    keyIndexes,
    isDeleted,
  }: { columns: readonly SqlColumn[]; keyIndexes: readonly number[] | null; isDeleted: boolean },
) {
  if (keyIndexes === null)
    return {
      key: '',
      cells: isDeleted ? cells.map((cell) => cell ?? '<TOMBSTONE>') : cells,
      isDeleted: false,
    }
  // A hash, because the key may be a value that the user's masking rules hide.
  const hash = createHash('sha1')
    .update(JSON.stringify(keyIndexes.map((index) => cells[index])))
    .digest('base64')
  return {
    key: `${cells[columns.findIndex(({ name }) => name === 'WINDOWSTART')] ?? 0} ${hash}`,
    cells,
    isDeleted,
  }
}

/**
 * Returns the columns that identify a row of a table, or null for a stream, and if the query does not select them all. The answer
 * does not name them, so they are taken from the query.
 */
async function findKeyIndexes(
  client: EngineClient,
  columns: readonly SqlColumn[],
  { body, variables, signal }: QueryRequest,
) {
  try {
    const { statement: query } = parseStatement(body.ksql, { variables })
    if (query.kind !== 'query') return null
    let indexes = findGroupIndexes(query)
    if (indexes === null) {
      const [{ sourceDescription: source }] = await client.request(
        z.tuple([z.object({ sourceDescription: SourceDescription })]),
        {
          path: 'ksql',
          body: { ksql: `DESCRIBE ${quoteName(query.from.source.text)};` },
          signal,
        },
      )
      if (source.kind === 'STREAM') return null
      const names = [
        ...source.columns.filter(({ isKey }) => isKey).map(({ name }) => name),
        ...(source.isWindowed ? ['WINDOWSTART'] : []),
      ]
      indexes = names.map((key) =>
        columns.findIndex(({ name }) => name === key || name === `${query.from.alias}_${key}`),
      )
    }
    return indexes.includes(-1) ? null : indexes
  } catch (error) {
    // Without keys, the result is still complete, as a list of changes.
    if (error instanceof KsqlError || error instanceof AppError) return null
    throw error
  }
}

function findGroupIndexes({ groupBy, window, select, span }: Query): number[] | null {
  if (groupBy === null) return null
  const keys = [
    ...groupBy.expressions,
    ...(window === null ? [] : [{ kind: 'column', source: null, name: 'WINDOWSTART', span } as const]),
  ]
  const identify = (node: (typeof keys)[number]) =>
    fingerprintOf(
      rewrite(node, (part) =>
        part.kind === 'column' ? { kind: 'column', source: null, name: part.name, span } : undefined,
      ),
    )
  if (select.some(({ kind }) => kind !== 'expression')) return [-1]
  const selected = select.map((item) => (item.kind === 'expression' ? identify(item.expression) : ''))
  return keys.map((key) => selected.indexOf(identify(key)))
}
