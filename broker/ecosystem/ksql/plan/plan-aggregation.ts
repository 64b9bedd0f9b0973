/** Plans GROUP BY and WINDOW. The store keeps one array for each group, with the state of each aggregate function. */
import { assert } from '../../../base/index.ts'
import type {
  GroupedStream,
  KTable,
  RecordContext,
  SessionAggregator,
  TableAggregator,
  TableOptions,
} from '../../streams/index.ts'
import type { CompiledAggregate } from '../expressions/scope.ts'
import type { Expression, FunctionCall, Span, WindowClause } from '../language/ast.ts'
import { fingerprintOf } from '../language/expression-tree.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { formatType, type Row, type SqlValue } from '../types/sql-type.ts'
import type { AnalyzedQuery } from './analyze-query.ts'
import { checkKeyType } from './check-key-type.ts'
import { captureOf, type KeyWindow, WINDOW_COLUMNS } from './data-source.ts'
import { checkSpellings } from './database-rules.ts'
import type { Flow, TableView } from './flow.ts'
import { DEFAULT_WINDOW_AGE_MS, keepsWindowsOpen, SNAPSHOT_GRACE_MS } from './grace-period.ts'
import { joinDelayMsOf } from './join-delay.ts'
import { ORIGIN_COLUMNS } from './outline.ts'
import { columnReference, compileEvaluator, evaluateAll, isLiteral, scopeOf } from './plan-context.ts'
import { isKeyedBy } from './plan-row-steps.ts'
import type { Planning } from './plan-source.ts'
import { createStateKeySerde, createStateRowSerde, type Key, rowOfKey, windowOfKey } from './row-serdes.ts'
import { compileSqlAggregate } from './sql-aggregates.ts'
import { SKIP_ADVICE, skipsRecords } from './stops-query.ts'

const STORE = 'aggregate'
/** A table with EMIT FINAL keeps this many closed windows of a key for pull queries, unless RETENTION says otherwise. */
const KEPT_FINAL_WINDOWS = 24
/** The functions whose result does not depend on the order of the records, apart from the rounding of doubles. */
const COMMUTATIVE = ['COUNT', 'COUNT_DISTINCT', 'SUM', 'SUM_LIST', 'MIN', 'MAX', 'AVG', 'ATTR']

/** The most hopping windows that one record can belong to. */
const MAX_WINDOWS_PER_RECORD = 100_000

/** Returns a table whose rows contain the group's key, the result of each aggregate function, and the window's bounds. */
export function planAggregation(
  flow: Flow,
  analyzed: AnalyzedQuery & { groupBy: readonly Expression[] },
  { context, shapes }: Planning,
): Flow {
  const { groupBy, aggregates: calls } = analyzed
  const query = context.keepsGracePeriod ? analyzed.query : chooseGracePeriod(analyzed)
  const span = query.groupBy?.span ?? query.span
  const scope = scopeOf(flow.layout, context)
  const keys = groupBy.map((expression) => ({ expression, ...compileEvaluator(expression, scope) }))
  for (const { type, expression } of keys) checkKeyType(type, expression.span)
  // The arguments are computed first: a repartition topic carries only them.
  const origins = analyzed.names.sources
    .filter(({ source }) => source.kind === 'STREAM')
    .flatMap(({ alias }) => ORIGIN_COLUMNS.map((name) => columnReference(alias, name, span)))
  const inputs = [
    ...calls.flatMap((call) => call.arguments.filter((node) => !isLiteral(node))),
    ...origins,
  ].map((expression) => ({ expression, ...compileEvaluator(expression, scope) }))
  const compile = (call: FunctionCall) => ({
    call,
    ...compileSqlAggregate(call, inputs, { ...context, isTable: flow.records.kind === 'TABLE' }),
  })
  const aggregates = calls.map(compile)
  checkAggregates(aggregates, { flow, analyzed })
  const isCaptured = captureOf(analyzed.names.sources) !== undefined
  // A database has no group without rows, so a last state counts the rows.
  const deletesGroups = isCaptured && flow.records.kind === 'TABLE'
  const kept = deletesGroups
    ? [...aggregates, compile({ kind: 'call', name: 'COUNT', arguments: [], span })]
    : aggregates

  const key = createStateKeySerde(
    keys.map(({ type }) => ({ name: 'KEY', type })),
    { keepsNull: context.followsSql },
  )
  const grouping = { name: 'group-by', span, key, value: createStateRowSerde(inputs.length) }
  const state = {
    name: STORE,
    span,
    store: STORE,
    key,
    value: createStateRowSerde(kept.length),
    isCommutative: calls.every(({ name }) => COMMUTATIVE.includes(name)),
  }
  const aggregator = createAggregator(kept)
  if (context.ignoresCase && keys.some(({ type }) => type.kind === 'STRING')) {
    const { records } = flow
    const rows =
      records.kind === 'STREAM'
        ? records.stream
        : records.table.toStream({ name: 'grouped-rows', span: { ...span, end: span.start } })
    checkSpellings(rows, keys, { span, key, value: createStateRowSerde(keys.length) })
    shapes.set('own-spellings', { key: keys, value: keys })
  }
  const regroup = (_key: Key, row: Row, record: RecordContext): [Row | null, Row] => {
    const values = evaluateAll(keys, row, record)
    const isSkipped = !context.followsSql && values.includes(null)
    if (isSkipped && isCaptured && !skipsRecords(context.properties))
      throw new KsqlError(
        `A value of GROUP BY is NULL, and the key of this query cannot be. Group by COALESCE(…) instead. ${SKIP_ADVICE}`,
        span,
        { code: 'advised' },
      )
    return [isSkipped ? null : values, evaluateAll(inputs, row, record)]
  }
  let states: KTable<Key, Row>
  if (flow.records.kind === 'TABLE')
    states = flow.records.table
      .groupBy<Key, Row>(regroup, grouping)
      .aggregate(deletesGroups ? withoutEmptyGroups(aggregator) : aggregator, state)
  else {
    const options = { name: 'aggregate-inputs', span }
    const keepsKey =
      flow.window === null && isKeyedBy(flow, groupBy) && query.joins.every(({ type }) => type !== 'RIGHT')
    const { stream } = flow.records
    const arguments_ = keepsKey
      ? stream.mapValues<Row | null>((row, _key, record) => row && evaluateAll(inputs, row, record), options)
      : stream.map<Key, Row | null>(
          (oldKey, row, record) => (row === null ? [null, null] : regroup(oldKey, row, record)),
          options,
        )
    // A grouped stream drops the records without a value.
    const grouped = arguments_.groupByKey(grouping) as GroupedStream<Key, Row>
    states =
      query.window === null
        ? grouped.aggregate(aggregator, state)
        : aggregateWindows(grouped, {
            aggregator,
            state,
            window: query.window,
            isFinal: query.emit === 'FINAL',
          })
  }

  const toRow = (
    groupKey: Row | null,
    stateRow: Row,
    window: { startMs: number; endMs: number } | null,
  ): Row => {
    const row: SqlValue[] = [...(groupKey ?? [])]
    for (const [index, { result }] of aggregates.entries()) row.push(result(stateRow[index] ?? null))
    if (window !== null) row.push(window.startMs, window.endMs)
    return row
  }
  const table = states.mapValues(
    // A row that leaves its group is only subtracted, which can overflow too.
    (stateRow, groupKey) =>
      toRow(rowOfKey(groupKey), checkStates(aggregates, stateRow), windowOfKey(groupKey)),
    { name: 'aggregate-results', span },
  )
  const closeDelayMs =
    query.window === null
      ? undefined
      : graceOf(query.window, query.emit === 'FINAL') +
        (query.window.type === 'SESSION' ? query.window.sizeMs + 1 : 0)
  const view: TableView = {
    store: STORE,
    closedAfterMs: query.emit === 'FINAL' ? closeDelayMs : undefined,
    hasWindows: query.window !== null,
    read: (stored) => toRow(rowOfKey(stored.key), stored.value, stored.window),
  }
  const bounds =
    query.window === null
      ? []
      : WINDOW_COLUMNS.map(({ name, type }) => ({ expression: columnReference(null, name, span), type }))
  const { type, sizeMs, advanceMs } = query.window ?? {}
  const description = [
    groupBy.map(fingerprintOf),
    aggregates.map(({ call, stateType }) => fingerprintOf(call) + formatType(stateType)),
    type,
    sizeMs,
    advanceMs,
    query.emit === 'FINAL',
  ]
  const results = aggregates.map((aggregate) => ({ expression: aggregate.call, type: aggregate.type }))
  const layout = [...keys, ...results, ...bounds]
  shapes.set('aggregate-inputs', { key: keys, value: inputs })
  // A table sends pairs: the row to add, and the row to take back.
  shapes.set('group-by', { key: keys, value: inputs, convert: (pair) => pair.find(Array.isArray) ?? null })
  shapes.set(STORE, {
    key: keys,
    value: results,
    convert: (stateRow) => toRow(null, stateRow, null),
    closeDelayMs,
  })
  shapes.set('aggregate-results', { key: keys, value: layout })
  return {
    records: { kind: 'TABLE', table, view },
    layout,
    keyColumns: keys.map((column) => ({ type: column.type, expressions: [column.expression] })),
    window: query.window && keyWindowOf(query.window),
    stateSignature: [...flow.stateSignature, `aggregation ${JSON.stringify(description)}`],
  }
}

function checkAggregates(
  aggregates: readonly (CompiledAggregate & { call: { name: string; span: Span } })[],
  { flow, analyzed }: { flow: Flow; analyzed: AnalyzedQuery },
): void {
  const isDelimited = analyzed.names.sources[0].source.value.format === 'DELIMITED'
  for (const { call, subtract, stateType } of aggregates) {
    if (flow.records.kind === 'TABLE' && subtract === undefined) {
      throw new KsqlError(
        `${call.name} cannot aggregate a table, because it cannot take back a row that changes. Use it on a stream${captureOf(analyzed.names.sources) === undefined ? '' : ', if the rows are only inserted'}.`,
        call.span,
      )
    }
    // ksqlDB keeps the state in the source's format. Loupe does not, but refuses the same queries, so that they move to ksqlDB unchanged.
    if (isDelimited && ['ARRAY', 'MAP', 'STRUCT'].includes(stateType.kind)) {
      throw new KsqlError(
        `${call.name} cannot aggregate a source in the format DELIMITED. Copy the source into a stream with another format first.`,
        call.span,
      )
    }
  }
}

function checkStates(aggregates: readonly CompiledAggregate[], states: Row): Row {
  for (let index = 0; index < aggregates.length; index++) aggregates[index]?.check(states[index] ?? null)
  return states
}

function createAggregator(aggregates: readonly CompiledAggregate[]) {
  return {
    initial: (): Row => aggregates.map(({ initial }) => initial),
    add: (states: Row, row: Row): Row =>
      checkStates(
        aggregates,
        aggregates.map(({ add }, index) => add(states[index] ?? null, row)),
      ),
    merge: (left: Row, right: Row): Row =>
      aggregates.map(({ merge }, index) => merge(left[index] ?? null, right[index] ?? null)),
    subtract: (states: Row, row: Row): Row =>
      aggregates.map(({ subtract }, index) => {
        assert(subtract !== undefined, 'the functions of a table can subtract')
        return subtract(states[index] ?? null, row)
      }),
  }
}

/** The last state is the number of rows. The library deletes a group whose state is null. */
function withoutEmptyGroups(aggregator: ReturnType<typeof createAggregator>): TableAggregator<Key, Row, Row> {
  const subtract = (states: Row, row: Row) => {
    const rest = aggregator.subtract(states, row)
    return rest.at(-1) === 0 ? null : rest
  }
  // The steps after the aggregation get a deletion, and never null as a row.
  return { ...aggregator, subtract: subtract as TableAggregator<Key, Row, Row>['subtract'] }
}

function aggregateWindows(
  grouped: GroupedStream<Key, Row>,
  {
    aggregator,
    state,
    window,
    isFinal,
  }: {
    aggregator: SessionAggregator<Key, Row, Row>
    state: TableOptions<Key, Row>
    window: WindowClause
    isFinal: boolean
  },
): KTable<Key, Row> {
  const { type, sizeMs, advanceMs, retentionMs, span } = window
  if (sizeMs === 0 || advanceMs === 0)
    throw new KsqlError('The durations of a window must be longer than 0.', span)
  if (advanceMs > sizeMs) throw new KsqlError('ADVANCE BY must not be longer than SIZE.', span)
  if (sizeMs / advanceMs > MAX_WINDOWS_PER_RECORD)
    throw new KsqlError(
      `Each record would belong to more than ${MAX_WINDOWS_PER_RECORD} windows. Choose a longer ADVANCE BY.`,
      span,
    )
  const graceMs = graceOf(window, isFinal)
  if (retentionMs !== null && retentionMs < sizeMs + graceMs)
    throw new KsqlError(
      'RETENTION must be at least as long as the window and its GRACE PERIOD together.',
      span,
    )
  const options = {
    ...state,
    emit: isFinal ? 'final' : 'changes',
    ...(isFinal && {
      retentionMs: sizeMs + graceMs + Math.min(DEFAULT_WINDOW_AGE_MS, KEPT_FINAL_WINDOWS * advanceMs),
    }),
    ...(retentionMs !== null && { retentionMs }),
  } as const
  const table =
    type === 'SESSION'
      ? grouped.windowedBy({ type: 'session', gapMs: sizeMs, graceMs }).aggregate(aggregator, options)
      : grouped.windowedBy({ type: 'time', sizeMs, advanceMs, graceMs }).aggregate(aggregator, options)
  // The key of a group never has a window of its own, so the result's key is a windowed row.
  return table as KTable<Key, Row>
}

/**
 * Keeps a window open for a snapshot, and for the records that an outer join holds back. A quiet partition holds them for longer than the
 * join's window, so a window that need not close for its result stays open as long as by default.
 */
function chooseGracePeriod(analyzed: AnalyzedQuery): AnalyzedQuery['query'] {
  const { query } = analyzed
  const { window } = query
  if (window !== null && keepsWindowsOpen(analyzed))
    return { ...query, window: { ...window, graceMs: SNAPSHOT_GRACE_MS } }
  const delayMs = joinDelayMsOf(analyzed)
  if (window === null || delayMs === 0) return query
  const isFinal = query.emit === 'FINAL'
  const graceMs = Math.max(graceOf(window, isFinal) + delayMs, graceOf({ ...window, graceMs: null }, isFinal))
  const retentionMs = window.retentionMs && window.retentionMs + delayMs
  return { ...query, window: { ...window, graceMs, retentionMs } }
}

function graceOf({ graceMs, retentionMs, sizeMs }: WindowClause, isFinal: boolean): number {
  return (
    graceMs ?? (isFinal ? 0 : Math.max(0, Math.min(DEFAULT_WINDOW_AGE_MS, retentionMs ?? Infinity) - sizeMs))
  )
}

function keyWindowOf({ type, sizeMs }: WindowClause): KeyWindow {
  return type === 'SESSION' ? { type, sizeMs: null } : { type, sizeMs }
}
