/**
 * A Protobuf time has nanoseconds, but it is inferred as TIMESTAMP or TIME, which have milliseconds. That is enough to filter,
 * window or show records, so only a query that would write such a time to a topic is refused.
 */
import { observeLosses } from '../../../data/serde/index.ts'
import { createConnectDecoder } from '../formats/connect-decoder.ts'
import type { ColumnReference, Expression } from '../language/ast.ts'
import { childrenOf, findNodes } from '../language/expression-tree.ts'
import { parseStatement } from '../language/parse-statement.ts'
import { quoteName } from '../language/suggest-name.ts'
import { columnsOf, type DataSource, type Part } from '../plan/data-source.ts'
import { readFlag } from '../plan/plan-context.ts'
import type { OutputColumn, QueryBody } from '../plan/plan-query.ts'
import { SchemaCache } from '../plan/schema-access.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { SqlField, SqlType } from '../types/sql-type.ts'
import type { StatementContext } from './statement-effect.ts'

/** With this setting, a query writes inferred times in milliseconds, as ksqlDB does. */
export const TRUNCATE_SETTING = 'loupe.truncate.times'

/**
 * `existing` is the result of the query that is replaced, whose columns are not checked again.
 * @throws KsqlError if the query writes an inferred time that has finer digits in the newest records.
 */
export async function refuseTruncatedTimes(
  { analyzed, outputs }: QueryBody,
  context: StatementContext,
  existing?: DataSource,
): Promise<void> {
  if (readFlag(context.properties, TRUNCATE_SETTING)) return
  const added = outputs.filter(({ name }) => !existing?.columns.some((column) => column.name === name))
  for (const { alias, source, span } of analyzed.names.sources)
    for (const part of ['key', 'value'] as const) {
      const written = listInferredColumns(source, part).flatMap((column) =>
        added.flatMap((output) => listWrittenTimes(output, alias, column)),
      )
      if (written.length === 0) continue
      const truncated = await findTruncatedFields(source, part, context)
      const name = written.find((each) => truncated.has(each.toUpperCase()))
      if (name === undefined) continue
      throw new KsqlError(
        `${quoteName(name)} of ${quoteName(source.name)} has digits below a millisecond, which the query would not write. ` +
          `To write milliseconds, run SET '${TRUNCATE_SETTING}' = 'true'; before the query. Otherwise, do not select this time.`,
        span,
        { code: 'advised' },
      )
    }
}

function listInferredColumns(source: DataSource, part: Part): SqlField[] {
  if (source.isDerived || source[part].format !== 'PROTOBUF') return []
  const { statement } = parseStatement(source.sql)
  const declared = statement.kind === 'createSource' ? statement.columns : source.columns
  return columnsOf(source, part).filter(({ name }) => !declared.some((column) => column.name === name))
}

/** Returns the names of the times in a column that reach the output. A number, a date or a formatted time has the precision that the user chose. */
function listWrittenTimes({ expression, type }: OutputColumn, alias: string, column: SqlField): string[] {
  const isColumn = (node: Expression): node is ColumnReference =>
    node.kind === 'column' && node.source === alias && node.name === column.name
  if (findNodes(expression, isColumn).length === 0) return []
  const outputTimes = listTimes('', type)
  const isText = expression.kind === 'cast' && type.kind === 'STRING'
  if (outputTimes.length === 0 && !isText) return []
  const used = new Set([...listNames(expression), ...outputTimes])
  return listTimes(column.name, column.type).filter((time) => used.has(time))
}

/** Returns the name of each column or field that holds times. */
function listTimes(name: string, type: SqlType): string[] {
  if (type.kind === 'ARRAY') return listTimes(name, type.item)
  if (type.kind === 'MAP') return listTimes(name, type.value)
  if (type.kind === 'STRUCT') return type.fields.flatMap((field) => listTimes(field.name, field.type))
  return type.kind === 'TIMESTAMP' || type.kind === 'TIME' ? [name] : []
}

function listNames(node: Expression): string[] {
  const own = node.kind === 'column' || node.kind === 'field' ? [node.name] : []
  return [...own, ...childrenOf(node).flatMap(listNames)]
}

/** Returns names in upper case, without their parents. */
async function findTruncatedFields(
  { topic }: DataSource,
  part: Part,
  { environment, registry }: StatementContext,
): Promise<Set<string>> {
  const payloads = (await environment.sampleTopic(topic)).flatMap((record) => record[part] ?? [])
  const schemas = new SchemaCache(registry, `${topic}-${part}`)
  await schemas.load(payloads)
  const decode = createConnectDecoder(schemas.find)
  const losses = payloads.flatMap((bytes) => {
    try {
      return observeLosses(() => decode(bytes)).losses
    } catch {
      return [] // the query reports a record that it cannot read
    }
  })
  return new Set(losses.flatMap(({ kind, field }) => (kind === 'fraction' ? field.toUpperCase() : [])))
}
