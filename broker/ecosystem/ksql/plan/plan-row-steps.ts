/** The steps without state: WHERE and HAVING, PARTITION BY, and table functions. */
import { assert } from '../../../base/index.ts'
import { compileTableFunction } from '../expressions/compile-row-function.ts'
import type { Expression, FunctionCall, Span } from '../language/ast.ts'
import { findNodes } from '../language/expression-tree.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { Row, SqlValue } from '../types/sql-type.ts'
import { includesExpression, isColumn } from './analyze-joins.ts'
import { checkKeyType } from './check-key-type.ts'
import type { Flow, TableView } from './flow.ts'
import {
  compileCondition,
  compileEvaluator,
  evaluateAll,
  type PlanContext,
  reportingErrors,
  scopeOf,
} from './plan-context.ts'
import { type Key, rowOfKey } from './row-serdes.ts'

/** Keeps the rows that meet a condition. In a table, a row that stops meeting it is deleted. */
export function planFilter(
  flow: Flow,
  { name, condition }: { name: 'where' | 'having'; condition: Expression },
  context: PlanContext,
): Flow {
  const test = compileCondition(condition, scopeOf(flow.layout, context))
  const options = { name, span: condition.span }
  const { records } = flow
  if (records.kind === 'STREAM') {
    return {
      ...flow,
      records: {
        kind: 'STREAM',
        stream: records.stream.filter((_key, row, record) => row !== null && test(row, record), options),
      },
    }
  }
  const { view: source } = records
  const view: TableView | null = source && {
    ...source,
    read(stored, errors) {
      const row = source.read(stored, errors)
      return row !== null && test(row, errors) ? row : null
    },
  }
  return {
    ...flow,
    records: {
      kind: 'TABLE',
      table: records.table.filter((_key, row, record) => test(row, record), options),
      view,
    },
  }
}

/** Returns true if the expressions are the key of the flow already, column by column. */
export function isKeyedBy(flow: Flow, expressions: readonly Expression[]): boolean {
  return (
    flow.keyColumns.length === expressions.length &&
    // After an outer join, the other expressions of a key column can be null although the key is not.
    expressions.every((expression, index) =>
      includesExpression(flow.keyColumns[index]?.expressions.slice(0, 1) ?? [], expression),
    )
  )
}

/** Gives a stream another key. The sink puts each record into the partition of that key. */
export function planPartitionBy(
  flow: Flow,
  { expressions, span }: { expressions: readonly Expression[]; span: Span },
  context: PlanContext,
): Flow {
  assert(flow.records.kind === 'STREAM', 'only a stream gets another key')
  const evaluators = expressions.map((expression) =>
    compileEvaluator(expression, scopeOf(flow.layout, context)),
  )
  const keyColumns = evaluators.map(({ type }, index) => ({
    type,
    expressions: expressions.slice(index, index + 1),
  }))
  for (const column of keyColumns) checkKeyType(column.type, column.expressions[0]?.span)
  if (flow.window !== null) {
    if (isKeyedBy(flow, expressions)) return flow
    throw new KsqlError(
      'A windowed stream cannot get another key, because its window is part of the key.',
      span,
    )
  }
  // A record without a value still has its old key, from which a part of the new key may follow.
  const keyLayout = flow.keyColumns.flatMap(({ type, expressions: [expression] }) =>
    expression === undefined ? [] : [{ expression, type }],
  )
  const oldKeys = keyLayout.map(({ expression }) => expression)
  const fromOldKey = expressions.map((expression) => {
    const needsOnlyKey = findNodes(expression, isColumn).every((column) =>
      includesExpression(oldKeys, column),
    )
    return needsOnlyKey ? compileEvaluator(expression, scopeOf(keyLayout, context)) : null
  })
  const stream = flow.records.stream.selectKey(
    (key, row, record): Key => {
      if (row !== null) return evaluateAll(evaluators, row, record)
      const oldKey = rowOfKey(key) ?? keyLayout.map(() => null)
      return fromOldKey.map((evaluator) => evaluator?.evaluate(oldKey, record) ?? null)
    },
    { name: 'partition-by', span },
  )
  return { ...flow, records: { kind: 'STREAM', stream }, keyColumns }
}

/** Turns each row into one row for each result. The results of several functions stand side by side, filled up with null. */
export function planTableFunctions(flow: Flow, calls: readonly FunctionCall[], context: PlanContext): Flow {
  assert(flow.records.kind === 'STREAM', 'table functions apply only to streams')
  const scope = scopeOf(flow.layout, context)
  const functions = calls.map((call) => ({
    call,
    ...reportingErrors(scope, (reporting) => compileTableFunction(call, reporting)),
  }))
  const stream = flow.records.stream.flatMapValues(
    function* (row, _key, record): Iterable<Row | null> {
      if (row === null) return
      // A table function returns an array, and a failed one null.
      const results = functions.map(({ evaluate }) => (evaluate(row, record) ?? []) as readonly SqlValue[])
      const rowCount = Math.max(...results.map((values) => values.length))
      for (let index = 0; index < rowCount; index++)
        yield [...row, ...results.map((values) => values[index] ?? null)]
    },
    { name: 'table-functions', ...(calls[0] && { span: calls[0].span }) },
  )
  return {
    ...flow,
    records: { kind: 'STREAM', stream },
    layout: [...flow.layout, ...functions.map(({ call, type }) => ({ expression: call, type }))],
  }
}
