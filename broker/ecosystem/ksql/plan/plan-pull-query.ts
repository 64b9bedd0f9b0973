/** Plans a pull query on a table: it looks up keys in the store of the table's query, or reads all rows. */

import type { StoreReader, StoreRow } from '../../streams/index.ts'
import type { Query } from '../language/ast.ts'
import { findNodes } from '../language/expression-tree.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { Row } from '../types/sql-type.ts'
import { isColumn } from './analyze-joins.ts'
import { type AnalyzedQuery, analyzeQuery } from './analyze-query.ts'
import { columnsOf, isWindowColumn, readableColumnsOf } from './data-source.ts'
import { findLookupKeys } from './find-lookup-keys.ts'
import type { TableView } from './flow.ts'
import {
  columnReference,
  compileCondition,
  type ErrorSink,
  evaluateAll,
  type PlanContext,
  scopeOf,
} from './plan-context.ts'
import { compileSelectList } from './plan-query.ts'
import type { ResultColumn } from './plan-select.ts'
import { type Key, rowOfKey, windowOfKey } from './row-serdes.ts'

/** A pull query on a table. */
export interface TablePullPlan {
  readonly kind: 'pull-table'
  readonly columns: readonly ResultColumn[]
  readonly limit: number | null
  readonly sourceNames: readonly string[]
  /** The persistent query that keeps the table, and the name of its store. */
  readonly queryId: string
  readonly store: string
  /** Returns at most `limit` rows. An expression that fails for a row is null, and its error goes to `onError`. */
  read(store: StoreReader<Key, Row>, onError?: (error: unknown) => void): Iterable<Row>
}

/** Checks the rules for all pull queries. @throws KsqlError */
export function analyzePullQuery(query: Query, context: PlanContext): AnalyzedQuery {
  const refuse = (what: string, node: { readonly span: Query['span'] } | null | undefined) => {
    if (node)
      throw new KsqlError(
        `A pull query cannot use ${what}. Add EMIT CHANGES to make it a push query.`,
        node.span,
      )
  }
  refuse('JOIN', query.joins[0])
  refuse('WINDOW', query.window)
  refuse('GROUP BY', query.groupBy)
  refuse('PARTITION BY', query.partitionBy)
  refuse('HAVING', query.having)
  const analyzed = analyzeQuery(query, context, { isPersistent: false })
  refuse('aggregate functions', analyzed.aggregates[0])
  const expressions = [
    ...analyzed.select.map(({ expression }) => expression),
    ...(analyzed.where === null ? [] : [analyzed.where]),
  ]
  for (const column of expressions.flatMap((expression) => findNodes(expression, isColumn))) {
    if (column.name === 'ROWPARTITION' || column.name === 'ROWOFFSET') refuse(column.name, column)
  }
  return analyzed
}

/** @throws KsqlError */
export function planTablePull(
  analyzed: AnalyzedQuery,
  { queryId, view }: { readonly queryId: string; readonly view: TableView },
): TablePullPlan {
  const { query, where, select, context } = analyzed
  const [{ alias, source, span }] = analyzed.names.sources
  const layout = readableColumnsOf(source).map(({ name, type }) => ({
    expression: columnReference(alias, name, span),
    type,
  }))
  const outputs = compileSelectList(select, layout, context)
  const test = where && compileCondition(where, scopeOf(layout, context))
  const lookupKeys = findLookupKeys(analyzed, scopeOf(layout, context), context)
  // A windowed table without an aggregation keeps the window in the store's key, so a key alone finds nothing.
  const keys = source.window !== null && !view.hasWindows ? null : lookupKeys
  const keyNames = columnsOf(source, 'key').map(({ name }) => name)

  const toRow = (stored: StoreRow<Key, Row>, errors: ErrorSink): Row | null => {
    const values = view.read(stored, errors)
    if (values === null) return null
    const window = stored.window ?? windowOfKey(stored.key)
    return [
      stored.timestampMs,
      null,
      null,
      ...(window === null ? [] : [window.startMs, window.endMs]),
      ...(rowOfKey(stored.key) ?? []),
      ...values,
    ]
  }
  return {
    kind: 'pull-table',
    columns: outputs.map(({ name, type, expression }) => ({
      name,
      type,
      isKey:
        expression.kind === 'column' &&
        (keyNames.includes(expression.name) || isWindowColumn(expression.name)),
    })),
    limit: query.limit,
    sourceNames: [source.name],
    queryId,
    store: view.store,
    *read(store, onError) {
      const errors = { report: (error: unknown) => onError?.(error) }
      let remainingCount = query.limit ?? Infinity
      for (const stored of readStore(store, keys, view)) {
        if (remainingCount <= 0) return
        const row = toRow(stored, errors)
        if (row === null || test?.(row, errors) === false) continue
        remainingCount -= 1
        yield evaluateAll(outputs, row, errors)
      }
    },
  }
}

function* readStore(
  store: StoreReader<Key, Row>,
  keys: readonly Row[] | null,
  { closedAfterMs }: TableView,
): Iterable<StoreRow<Key, Row>> {
  if (keys === null) yield* store.rows({ closedAfterMs })
  else for (const key of keys) yield* store.rows({ key, closedAfterMs })
}
