/** Ends a query in a sink topic, and makes a table available to pull queries. */
import type { KStream, RecordContext, Topology } from '../../streams/index.ts'
import { StreamsBuilder } from '../../streams/index.ts'
import { compileAssignment } from '../expressions/compile-expression.ts'
import type { Expression, Span } from '../language/ast.ts'
import { quoteName } from '../language/suggest-name.ts'
import { KsqlError } from '../types/ksql-error.ts'
import {
  formatType,
  isNumeric,
  isSameType,
  type Row,
  type SqlField,
  type SqlType,
} from '../types/sql-type.ts'
import type { AnalyzedQuery } from './analyze-query.ts'
import {
  columnsOf,
  type DataSource,
  isSystemColumn,
  readableColumnsOf,
  type SourceColumn,
} from './data-source.ts'
import type { TableView } from './flow.ts'
import { joinDelayMsOf } from './join-delay.ts'
import { type Outline, shapeOf } from './outline.ts'
import {
  columnReference,
  type Evaluator,
  evaluateAll,
  type PlanContext,
  reportingErrors,
  scopeOf,
} from './plan-context.ts'
import { type OutputColumn, outlineOf, type QueryBody } from './plan-query.ts'
import { type Planning, planSource } from './plan-source.ts'
import {
  createSourceSerde,
  createStateKeySerde,
  createStateRowSerde,
  type Key,
  withWindow,
} from './row-serdes.ts'
import { LENIENT_RULES, type StopRules, skipsRecords, stopRulesOf } from './stops-query.ts'
import { compileTimestampColumn } from './timestamp-column.ts'

/** A query that can run. */
export interface PersistentPlan {
  readonly topology: Topology
  readonly outline: Outline
  /** Absent for a SOURCE TABLE. */
  readonly analyzed?: AnalyzedQuery
  readonly stopRules: StopRules
  /** How long after its own time a result can be written, because it waits for a window to close. */
  readonly resultDelayMs: number
  /** For a table: its store. A row has the table's columns outside of the key, in their order. */
  readonly view: TableView | null
  /** True if the results get another time than the one by which the records were put in order. */
  readonly isReordered?: boolean
  /** Two versions of a query can share their state if their signatures are equal. */
  readonly stateSignature: readonly string[]
  /** Fetches and registers the schemas that a record needs. A runner does this itself; a TestDriver does not. */
  prepare(record: {
    readonly topic: string
    readonly key: Buffer | null
    readonly value: Buffer | null
  }): Promise<void>
}

/** Returns the columns of the stream or table that a query writes: first the key, then the values. @throws KsqlError */
export function sinkColumnsOf(body: QueryBody): SourceColumn[] {
  const { flow, outputs, analyzed } = body
  const keys = flow.keyColumns.map(({ expressions }, index) => {
    const [column, again] = outputs.filter(({ keyIndex }) => keyIndex === index)
    if (column === undefined) throw new KsqlError(describeMissingKey(expressions, body), expressions[0]?.span)
    if (again !== undefined)
      throw new KsqlError(
        `The key is selected twice, as ${quoteName(column.name)} and ${quoteName(again.name)}. To copy it into the value, use AS_VALUE(…).`,
        again.expression.span,
      )
    return column
  })
  const values = outputs.filter(({ keyIndex }) => keyIndex < 0)
  if (values.length === 0)
    throw new KsqlError(
      'The query selects only its key. Add a value column, for example with AS_VALUE(…).',
      analyzed.query.span,
    )
  const reserved = values.find(({ name }) => isSystemColumn(name))
  if (reserved !== undefined)
    throw new KsqlError(
      `${reserved.name} is a system column of the new ${flow.records.kind.toLowerCase()} too. Give it another name with AS.`,
      reserved.expression.span,
    )
  return [...keys, ...values].map(({ name, type, keyIndex }) => ({
    name,
    type,
    role: keyIndex < 0 ? 'value' : 'key',
    headerKey: null,
  }))
}

function describeMissingKey(expressions: readonly Expression[], { analyzed }: QueryBody): string {
  const { groupBy, partitionBy, names } = analyzed
  if (groupBy !== null || partitionBy !== null)
    return `Each expression of ${groupBy === null ? 'PARTITION' : 'GROUP'} BY is a key column of the result. Add this one to SELECT.`
  const choices = expressions.flatMap((node) =>
    node.kind === 'column'
      ? [(names.isJoin && node.source !== null ? `${quoteName(node.source)}.` : '') + quoteName(node.name)]
      : [],
  )
  return `The result needs its key column. Add ${choices.join(' or ')} to SELECT.`
}

/** Adds the SELECT list and the sink. @throws KsqlError if the query's columns do not fit the sink. */
export function planSink(
  body: QueryBody,
  sink: DataSource,
  { usesTimestampColumn }: { readonly usesTimestampColumn: boolean },
): PersistentPlan {
  const { flow, planning, analyzed } = body
  const { context } = planning
  const { query } = analyzed
  checkSinkColumns(body, sink)
  const targets = columnsOf(sink, 'value')
  const values = body.outputs
    .filter(({ keyIndex }) => keyIndex < 0)
    .map((column, index) => convertTo(targets[index]?.type, column, body))
  const select = { name: 'select', span: selectSpanOf(body) }
  const project = (row: Row, _key: Key, record: RecordContext): Row => evaluateAll(values, row, record)
  let stream: KStream<Key, Row | null>
  let view: TableView | null = null
  if (flow.records.kind === 'STREAM')
    stream = flow.records.stream.mapValues((row, key, record) => row && project(row, key, record), select)
  else if (flow.records.view === null) {
    const key = withWindow(
      createStateKeySerde(columnsOf(sink, 'key'), { keepsNull: context.followsSql }),
      flow.window,
    )
    view = { store: 'result', read: (stored) => stored.value }
    stream = flow.records.table
      .mapValues(project, { ...select, store: view.store, key, value: createStateRowSerde(values.length) })
      .toStream({ name: 'changes', span: query.span })
  } else {
    const { read } = flow.records.view
    view = {
      ...flow.records.view,
      read(stored, errors) {
        const row = read(stored, errors)
        return row && evaluateAll(values, row, errors)
      },
    }
    stream = flow.records.table.mapValues(project, select).toStream({ name: 'changes', span: query.span })
  }
  const key = withWindow(createSourceSerde(sink, 'key', context), sink.window)
  const value = createSourceSerde(sink, 'value', context)
  const timestamp = usesTimestampColumn ? compileTimestampColumn(sink, context) : undefined
  stream.to(sink.topic, { name: 'sink', span: query.span, key, value, ...(timestamp && { timestamp }) })
  const layout = targets.map(({ name, type }) => ({
    expression: columnReference(null, name, query.span),
    type,
  }))
  planning.shapes.set(select.name, shapeOf({ ...flow, layout }))
  return {
    topology: planning.builder.build(),
    outline: outlineOf(body),
    analyzed,
    stopRules: stopRulesOf(analyzed, context.properties),
    resultDelayMs: resultDelayMsOf(body),
    view,
    isReordered: timestamp !== undefined && planning.resultTime === undefined,
    stateSignature: flow.stateSignature,
    async prepare(record) {
      await key.open?.({ topic: sink.topic, isKey: true, isWritten: true })
      await value.open?.({ topic: sink.topic, isKey: false, isWritten: true })
      await prepareReaders(planning, record)
    },
  }
}

/** Plans the query that keeps a SOURCE TABLE in a store. It writes no topic. */
export function planSourceTable(source: DataSource, context: PlanContext, span: Span): PersistentPlan {
  const planning: Planning = {
    builder: new StreamsBuilder(),
    context,
    usesColumn: () => true,
    needsWholeTables: true,
    shapes: new Map(),
    readers: [],
  }
  const from = { alias: source.name, source, span }
  const { stateSignature } = planSource(from, planning)
  const skippedCount =
    readableColumnsOf(source).length - source.columns.filter(({ role }) => role !== 'key').length
  return {
    topology: planning.builder.build(),
    outline: { query: null, sources: [from], select: [], shapes: planning.shapes },
    stopRules: {
      ...LENIENT_RULES,
      needsEveryRecord: source.capture !== undefined && !skipsRecords(context.properties),
    },
    resultDelayMs: 0,
    view: { store: `table-${source.name}`, read: (stored) => stored.value.slice(skippedCount) },
    stateSignature,
    prepare: (record) => prepareReaders(planning, record),
  }
}

/** Fetches the schemas with which a record was written. */
export async function prepareReaders(
  { readers }: Planning,
  record: Parameters<PersistentPlan['prepare']>[0],
): Promise<void> {
  for (const reader of readers.filter(({ topic }) => topic === record.topic)) {
    if (record.key !== null) await reader.key.prepare?.([record.key])
    if (record.value !== null) await reader.value.prepare?.([record.value])
  }
}

/** Returns the span of the SELECT list. */
export function selectSpanOf({ analyzed: { query } }: QueryBody): Span {
  return { start: query.span.start, end: query.select.at(-1)?.span.end ?? query.span.end }
}

/** Writes columns as in CREATE, without their roles. */
export function formatColumns(columns: readonly SqlField[]): string {
  return columns.map(({ name, type }) => `${quoteName(name)} ${formatType(type)}`).join(', ')
}

function resultDelayMsOf({ analyzed }: QueryBody): number {
  const { window, emit } = analyzed.query
  const windowMs = window !== null && emit === 'FINAL' ? window.sizeMs + (window.graceMs ?? 0) : 0
  return joinDelayMsOf(analyzed) + windowMs
}

function checkSinkColumns(body: QueryBody, sink: DataSource): void {
  const { flow, analyzed } = body
  const columns = sinkColumnsOf(body)
  for (const part of ['key', 'value'] as const) {
    const [actual, expected] = [columnsOf({ columns }, part), columnsOf(sink, part)]
    const fits = ({ name, type }: SqlField, index: number) => {
      const target = expected[index]
      return (
        name === target?.name &&
        (isSameType(type, target.type) || (part === 'value' && canWiden(type, target.type)))
      )
    }
    if (actual.length !== expected.length || !actual.every(fits)) {
      throw new KsqlError(
        `The ${part} columns of ${quoteName(sink.name)} are (${formatColumns(expected)}), but the query returns (${formatColumns(actual)}).`,
        selectSpanOf(body),
      )
    }
  }
  if (JSON.stringify(flow.window) !== JSON.stringify(sink.window))
    throw new KsqlError(
      `The query's keys and those of ${quoteName(sink.name)} have different windows.`,
      analyzed.query.span,
    )
}

function canWiden(from: SqlType, to: SqlType): boolean {
  if (!isNumeric(from) || !isNumeric(to)) return false
  if (from.kind === 'DECIMAL' && to.kind === 'DECIMAL')
    return from.scale <= to.scale && from.precision - from.scale <= to.precision - to.scale
  const order = ['INTEGER', 'BIGINT', 'DECIMAL', 'DOUBLE']
  return order.indexOf(from.kind) < order.indexOf(to.kind)
}

function convertTo(
  type: SqlType | undefined,
  column: OutputColumn,
  { flow, planning }: QueryBody,
): Evaluator {
  if (type === undefined || isSameType(type, column.type)) return column
  return reportingErrors(scopeOf(flow.layout, planning.context), (scope) =>
    compileAssignment(column.expression, type, scope),
  )
}
