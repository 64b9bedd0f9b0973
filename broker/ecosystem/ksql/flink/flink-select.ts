/** Writes the clauses of a query in Flink SQL. */
import { compileAggregate, compileTableFunction } from '../expressions/compile-row-function.ts'
import type { Expression, WindowClause } from '../language/ast.ts'
import { childrenOf, findNodes, fingerprintOf } from '../language/expression-tree.ts'
import { isColumn, type JoinStep } from '../plan/analyze-joins.ts'
import type { AnalyzedQuery } from '../plan/analyze-query.ts'
import { readableColumnsOf, WINDOW_COLUMNS } from '../plan/data-source.ts'
import { columnReference, type Layout, scopeOf } from '../plan/plan-context.ts'
import type { QueryBody } from '../plan/plan-query.ts'
import { FlinkExpressions } from './flink-expressions.ts'
import type { FlinkReport } from './flink-report.ts'
import { type FlinkTable, writeStored } from './flink-table.ts'
import { quote, toMillis, writeInterval, writeType } from './flink-text.ts'

const JOIN_WORDS = { INNER: 'JOIN', LEFT: 'LEFT JOIN', RIGHT: 'RIGHT JOIN', OUTER: 'FULL JOIN' }
const WINDOW_INPUT = quote('window input')

/** The parts of a translated query. */
export interface FlinkSelect {
  /** The statements that must run before it. */
  readonly views: readonly string[]
  /** One expression for each column of the result, with the type that it has in streaming SQL. */
  readonly columns: readonly string[]
  /** The start and the end of the window, in milliseconds. Empty without a window. */
  readonly windowBounds: readonly string[]
  /** From FROM on. */
  readonly clauses: string
}

/** `tables` has one table for each alias. */
export function writeSelect(
  body: QueryBody,
  tables: ReadonlyMap<string, FlinkTable>,
  report: FlinkReport,
): FlinkSelect {
  const { analyzed, outputs } = body
  const { query, where, groupBy, having } = analyzed
  const expressions = createExpressions(body, tables, report)
  const [first] = analyzed.names.sources
  const lines = [
    `FROM ${quote(first.source.name)}${first.alias === first.source.name ? '' : ` AS ${quote(first.alias)}`}`,
    ...analyzed.joins.map((join) => writeJoin(join, { analyzed, expressions, tables, report })),
    ...writeExplode(analyzed, expressions, report),
  ]
  const keys = (groupBy ?? []).filter((key) => findNodes(key, isColumn).length > 0)
  const conditions = [
    ...(where === null ? [] : [expressions.writeCondition(where)]),
    // Streaming SQL drops a record whose group is null.
    ...keys.map((key) => `${expressions.write(key)} IS NOT NULL`),
  ]
  if (conditions.length > 0) lines.push(`WHERE ${conditions.join(' AND ')}`)
  if (groupBy !== null && first.source.kind === 'TABLE')
    report.differences.add(
      'When the last row leaves a group, Flink deletes the group. Loupe keeps it, with a count of 0.',
    )
  const views: string[] = []
  if (query.window !== null) {
    const columns = projectWindowInput(analyzed, keys, expressions)
    views.push(
      `CREATE TEMPORARY VIEW ${WINDOW_INPUT} AS\nSELECT\n  ${columns.join(',\n  ')}\n${lines.splice(0).join('\n')};`,
    )
    lines.push(
      `FROM TABLE(${writeWindow(
        query.window,
        keys.map((key) => expressions.write(key)),
        report,
      )})`,
    )
  }
  const groups = [
    ...keys.map((key) => expressions.write(key)),
    ...(query.window === null ? [] : ['window_start', 'window_end']),
  ]
  if (groups.length > 0) lines.push(`GROUP BY ${groups.join(', ')}`)
  if (having !== null) lines.push(`HAVING ${expressions.writeCondition(having)}`)
  if (query.limit !== null && body.flow.records.kind === 'TABLE' && query.emit !== null)
    report.refuse('LIMIT counts the changes of a table, which Flink cannot do. Remove it.', query.span)
  if (query.limit !== null) lines.push(`LIMIT ${query.limit}`)
  const columns = outputs.map(({ expression, type }) => {
    const sql = expressions.write(expression)
    // The engines derive different precisions.
    return type.kind === 'DECIMAL' && !isColumn(expression) && !sql.startsWith('CAST(')
      ? `CAST(${sql} AS ${writeType(type)})`
      : sql
  })
  const bounds = query.window === null ? [] : WINDOW_COLUMNS
  const windowBounds = bounds.map(({ name }) => expressions.write(columnReference(null, name, query.span)))
  return { views, columns, windowBounds, clauses: lines.join('\n') }
}

function createExpressions(
  { analyzed, planning: { context } }: QueryBody,
  tables: ReadonlyMap<string, FlinkTable>,
  report: FlinkReport,
) {
  const { names, joins, joinKey, aggregates, tableFunctions, query } = analyzed
  const layout: Layout[number][] = names.sources.flatMap(({ alias, source, span }) =>
    readableColumnsOf(source).map(({ name, type }) => ({
      expression: columnReference(alias, name, span),
      type,
    })),
  )
  const lastJoin = joins.at(-1)
  if (joinKey !== null && lastJoin !== undefined)
    layout.push({
      expression: joinKey,
      type: new FlinkExpressions(scopeOf(layout, context), report).typeOf(lastJoin.leftKey),
    })
  layout.push(
    ...WINDOW_COLUMNS.map(({ name, type }) => ({
      expression: columnReference(null, name, query.span),
      type,
    })),
  )
  for (const call of tableFunctions)
    layout.push({ expression: call, type: compileTableFunction(call, scopeOf(layout, context)).type })
  for (const call of aggregates)
    layout.push({ expression: call, type: compileAggregate(call, scopeOf(layout, context)).type })
  const expressions = new FlinkExpressions(scopeOf(layout, context), report)
  const isQualified = names.isJoin || tableFunctions.length > 0
  for (const { alias, span } of names.sources) {
    const sqlOf = (name: string) => (isQualified ? `${quote(alias)}.` : '') + quote(name)
    for (const [name, stored] of tables.get(alias)?.columns ?? [])
      expressions.define(columnReference(alias, name, span), { ...stored, sql: sqlOf(stored.name) })
    for (const name of ['ROWPARTITION', 'ROWOFFSET'])
      expressions.define(columnReference(alias, name, span), sqlOf(name))
    expressions.define(columnReference(alias, 'ROWTIME', span), toMillis(sqlOf('ROWTIME')))
  }
  if (joinKey !== null && lastJoin !== undefined)
    expressions.define(
      joinKey,
      `COALESCE(${expressions.write(lastJoin.leftKey)}, ${expressions.write(lastJoin.rightKey)})`,
    )
  return expressions
}

function writeJoin(
  { clause, right, leftKey, rightKey }: JoinStep,
  parts: {
    analyzed: AnalyzedQuery
    expressions: FlinkExpressions
    tables: ReadonlyMap<string, FlinkTable>
    report: FlinkReport
  },
): string {
  const { analyzed, expressions, tables, report } = parts
  const [first] = analyzed.names.sources
  const [leftTime, rightTime] = [first, right].map(({ alias }) => `${quote(alias)}.\`ROWTIME\``)
  const join = (middle: string, condition: string) =>
    `${JOIN_WORDS[clause.type]} ${quote(right.source.name)}${middle} AS ${quote(right.alias)}\n  ON ${condition}`
  const equality = `${expressions.write(leftKey)} = ${expressions.write(rightKey)}`
  if (first.source.kind === 'TABLE') return join('', equality)
  const { within, type } = clause
  if (
    (type === 'RIGHT' || type === 'OUTER') &&
    (analyzed.query.window !== null || clause !== analyzed.joins.at(-1)?.clause)
  )
    report.refuse(
      `After a ${JOIN_WORDS[type]}, a row can lack the time that Flink needs for a window or another join. Use two queries.`,
      clause.span,
    )
  if (within === null) {
    report.differences.add(
      `Flink joins the row that ${right.source.name} had at the time of the record, and waits until the watermarks of both topics have passed that time. Loupe joins the newest row that it has read, at once.`,
    )
    // Flink must see the primary key itself in the condition.
    const key = isColumn(rightKey) ? tables.get(right.alias)?.columns.get(rightKey.name) : undefined
    const value = key && writeStored(expressions.write(leftKey), expressions.typeOf(leftKey), key)
    return join(
      ` FOR SYSTEM_TIME AS OF ${leftTime}`,
      key && value ? `${value} = ${quote(right.alias)}.${quote(key.name)}` : equality,
    )
  }

  if (type !== 'INNER' && within.graceMs === null)
    report.differences.add(
      'Without GRACE PERIOD, Loupe writes a row without a partner at once, and again when a partner comes. Flink writes it only if none has come in time.',
    )
  if (analyzed.query.window !== null || clause !== analyzed.joins.at(-1)?.clause)
    report.differences.add(
      `After a join of streams, Flink goes on with the time of the record from ${first.source.name}. Loupe takes the later of both times.`,
    )
  return join(
    '',
    `${equality}\n  AND ${rightTime} BETWEEN ${leftTime} - ${writeInterval(within.beforeMs)} AND ${leftTime} + ${writeInterval(within.afterMs)}`,
  )
}

/** UNNEST turns the fields of a struct into columns. */
function writeExplode(
  { tableFunctions }: AnalyzedQuery,
  expressions: FlinkExpressions,
  report: FlinkReport,
): string[] {
  const [call, other] = tableFunctions
  const [items] = call?.arguments ?? []
  if (call === undefined || items === undefined) return []
  if (call.name !== 'EXPLODE')
    report.refuse(`Loupe knows no equal of the function ${call.name} in Flink.`, call.span)
  if (other !== undefined)
    report.refuse('Flink cannot pair the items of two table functions. Use only one.', other.span)
  for (const each of tableFunctions) expressions.define(each, '`exploded`.`item`')
  const type = expressions.typeOf(call)
  const fields = type.kind === 'STRUCT' ? type.fields.map(({ name }) => name) : ['item']
  if (type.kind === 'STRUCT') {
    const sqlOf = (name: string) => `\`exploded\`.${quote(name)}`
    for (const name of fields)
      expressions.define({ kind: 'field', base: call, name, span: call.span }, sqlOf(name))
    expressions.define(call, `CAST(ROW(${fields.map(sqlOf).join(', ')}) AS ${writeType(type)})`)
  }
  return [`CROSS JOIN UNNEST(${expressions.write(items)}) AS \`exploded\` (${fields.map(quote).join(', ')})`]
}

/** A window function takes a table, so a view computes the keys and the arguments of the aggregates. */
function projectWindowInput(
  { aggregates, names, query }: AnalyzedQuery,
  keys: readonly Expression[],
  expressions: FlinkExpressions,
): string[] {
  const inputs = [
    ...keys,
    ...aggregates.flatMap(childrenOf).filter((node) => findNodes(node, isColumn).length > 0),
  ]
  const columns = [...new Map(inputs.map((node) => [fingerprintOf(node), node])).values()].map(
    (node, index) => ({
      node,
      sql: expressions.write(node),
      name: quote(`${isColumn(node) ? node.name : 'INPUT'}_${index + 1}`),
    }),
  )
  for (const { node, name } of columns) expressions.define(node, name)
  // A session ends with its last record. In Flink, it ends one gap later.
  const gap = query.window?.type === 'SESSION' ? query.window.sizeMs : 0
  expressions.define(columnReference(null, 'WINDOWSTART', query.span), toMillis('window_start'))
  expressions.define(
    columnReference(null, 'WINDOWEND', query.span),
    gap === 0 ? toMillis('window_end') : `(${toMillis('window_end')} - ${gap})`,
  )
  return [
    ...columns.map(({ sql, name }) => `${sql} AS ${name}`),
    `${quote(names.sources[0].alias)}.\`ROWTIME\``,
  ]
}

function writeWindow(
  { type, sizeMs, advanceMs, span }: WindowClause,
  keys: readonly string[],
  report: FlinkReport,
): string {
  const [table, time, size] = [`TABLE ${WINDOW_INPUT}`, 'DESCRIPTOR(`ROWTIME`)', writeInterval(sizeMs)]
  if (type === 'TUMBLING') return `TUMBLE(${table}, ${time}, ${size})`
  if (type === 'SESSION')
    return `SESSION(${table}${keys.length > 0 ? ` PARTITION BY (${keys.join(', ')})` : ''}, ${time}, ${size})`
  if (sizeMs % advanceMs !== 0)
    report.refuse('In Flink, the SIZE of a hopping window must be a multiple of ADVANCE BY.', span)
  return `HOP(${table}, ${time}, ${writeInterval(advanceMs)}, ${size})`
}
