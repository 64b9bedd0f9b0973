/** Joins the sources of a query, from left to right. */
import { assert } from '../../../base/index.ts'
import type { JoinWindow, KStream, KTable, RecordContext, Serde } from '../../streams/index.ts'
import type { FormatSpec } from '../formats/format.ts'
import type { Expression, JoinWindow as WithinClause } from '../language/ast.ts'
import { fingerprintOf } from '../language/expression-tree.ts'
import { quoteName } from '../language/suggest-name.ts'
import { foldText } from '../types/compare-values.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { formatType, isSameType, type Row, type SqlType } from '../types/sql-type.ts'
import { includesExpression, isColumn, type JoinStep, listsWholeKey } from './analyze-joins.ts'
import type { AnalyzedQuery } from './analyze-query.ts'
import { checkKeyType } from './check-key-type.ts'
import { type DataSource, formatSpecOf, hasSchemaInKeys } from './data-source.ts'
import type { Flow, Records } from './flow.ts'
import { DEFAULT_WINDOW_AGE_MS, readsSnapshot, SNAPSHOT_GRACE_MS } from './grace-period.ts'
import { shapeOf } from './outline.ts'
import { compileEvaluator, type Evaluator, evaluateAll, SKIP_SETTING, scopeOf } from './plan-context.ts'
import { type Planning, planSource } from './plan-source.ts'
import {
  createPlainSerde,
  createStateKeySerde,
  createStateRowSerde,
  type Key,
  rowOfKey,
  withWindow,
} from './row-serdes.ts'
import { SKIP_ADVICE, skipsRecords } from './stops-query.ts'

/** The key bytes that decide a record's partition. Null stands for Loupe's own encoding. */
type Partitioning = FormatSpec | null

/** Returns the rows of the first source, joined with all others. */
export function planJoins(analyzed: AnalyzedQuery, planning: Planning): Flow {
  const { names, joins, joinKey } = analyzed
  const [first] = names.sources
  const [firstJoin] = joins
  // Bytes with a schema id differ between topics even for equal keys, so such sources are always partitioned again.
  let partitioning = partitioningOf(first.source)
  const needsOwnKeys =
    firstJoin !== undefined &&
    partitioning === null &&
    joins.some(({ isLeftKeyed }, index) => isLeftKeyed && (index === 0 || firstJoin.isForeignKey))
  // A join of tables keeps the NULL group of its left side.
  const keepsNull = planning.context.followsSql === true && first.source.kind === 'TABLE'
  let flow = planSource(first, planning, {
    repartition: needsOwnKeys ? keySerdeOf(null, first.source, keepsNull) : undefined,
  })
  for (const step of joins) {
    const { source } = step.right
    const rightPartitioning = step.ignoresCase ? null : partitioningOf(source)
    if (!step.isLeftKeyed && !step.isForeignKey) partitioning = step.isRightKeyed ? rightPartitioning : null
    // A foreign key can follow any partitioning of the right table, if Loupe can compute it.
    const wanted = step.isForeignKey ? rightPartitioning : partitioning
    const isCoPartitioned = isSamePartitioning(wanted, rightPartitioning)
    if (
      partitioning !== null &&
      source.window !== null &&
      !(isCoPartitioned && JSON.stringify(source.window) === JSON.stringify(flow.window))
    ) {
      throw new KsqlError(
        'Windowed sources can be joined only if their key formats and windows are equal.',
        step.clause.span,
      )
    }
    const right = planSource(step.right, planning, {
      repartition: step.isRightKeyed && !isCoPartitioned ? keySerdeOf(wanted, source, keepsNull) : undefined,
      foldsKey: step.ignoresCase && step.isRightKeyed,
      dropsNullKey:
        planning.context.followsSql === true &&
        source.kind === 'TABLE' &&
        source.isDerived &&
        /INNER|LEFT/.test(step.clause.type),
    })
    flow = planJoin(step, {
      left: flow,
      right,
      partitioning,
      planning,
      analyzed,
      addedKey: step === joins.at(-1) ? joinKey : null,
    })
  }
  return flow
}

function partitioningOf(source: DataSource): Partitioning {
  return hasSchemaInKeys(source) ? null : formatSpecOf(source, 'key')
}

function isSamePartitioning(left: Partitioning, right: Partitioning): boolean {
  return (
    left !== null &&
    right !== null &&
    left.format === right.format &&
    left.delimiter === right.delimiter &&
    left.nullableRepresentation === right.nullableRepresentation
  )
}

function keySerdeOf(partitioning: Partitioning, source: DataSource, keepsNull: boolean): Serde<Key> {
  return withWindow(
    partitioning === null
      ? createStateKeySerde(formatSpecOf(source, 'key').columns, { keepsNull })
      : createPlainSerde(partitioning),
    source.window,
  )
}

interface JoinInputs {
  readonly left: Flow
  readonly right: Flow
  readonly partitioning: Partitioning
  readonly planning: Planning
  readonly analyzed: AnalyzedQuery
  readonly addedKey: Expression | null
}

function planJoin(step: JoinStep, inputs: JoinInputs): Flow {
  const { left, right, planning, addedKey } = inputs
  const rightKey = compileEvaluator(step.rightKey, scopeOf(right.layout, planning.context))
  const ownKey = compileEvaluator(step.leftKey, scopeOf(left.layout, planning.context))
  const leftKey = planning.context.followsSql ? fitInteger(ownKey, rightKey.type, step) : ownKey
  const { type } = leftKey
  // Loupe's own keys of a join of captured tables have the same bytes for an INT and a BIGINT.
  const mixesIntegers =
    planning.context.followsSql === true &&
    left.records.kind === 'TABLE' &&
    inputs.partitioning === null &&
    !step.isForeignKey &&
    step.clause.type !== 'OUTER' &&
    [type, rightKey.type].every(({ kind }) => kind === 'INTEGER' || kind === 'BIGINT')
  if (!mixesIntegers && !isSameType(type, rightKey.type)) {
    throw new KsqlError(
      `The sides of the join have the types ${formatType(type)} and ${formatType(rightKey.type)}. CAST one of them.`,
      step.clause.on.span,
    )
  }
  checkKeyType(type, step.clause.on.span)
  const layout = [
    ...left.layout,
    ...right.layout,
    ...(addedKey === null ? [] : [{ expression: addedKey, type }]),
  ]
  const noLeft = left.layout.map(() => null)
  const noRight = right.layout.map(() => null)
  const join = (leftRow: Row | null, rightRow: Row | null, key: Key): Row => {
    const row = [...(leftRow ?? noLeft), ...(rightRow ?? noRight)]
    if (addedKey !== null) row.push(rowOfKey(key)?.[0] ?? null)
    return row
  }
  let records =
    left.records.kind === 'TABLE'
      ? joinTables(step, { ...inputs, join, leftKey })
      : joinStream(step, { ...inputs, join, leftKey, rightKey, type })
  if (step.ignoresCase && records.kind === 'STREAM') {
    // The key gets back its spelling, preferably from the side that the query selects.
    const selected = inputs.analyzed.select.map(({ expression }) => expression)
    const sides = [step.leftKey, step.rightKey]
    const evaluators = [...sides.filter((side) => includesExpression(selected, side)), ...sides].map((side) =>
      compileEvaluator(side, scopeOf(layout, planning.context)),
    )
    const stream = records.stream.selectKey<Key>(
      (key, row, record) =>
        row === null ? key : [evaluateAll(evaluators, row, record).find((value) => value !== null) ?? null],
      { name: `join-${step.right.source.name}-spelling`, span: step.clause.span },
    )
    records = { kind: 'STREAM', stream }
  }
  const storedColumns = [...left.layout, ...right.layout].map(
    (slot) => `${fingerprintOf(slot.expression)} ${formatType(slot.type)}`,
  )
  const { type: joinType, within } = step.clause
  const description = [
    joinType,
    within?.beforeMs,
    within?.afterMs,
    fingerprintOf(step.leftKey),
    fingerprintOf(step.rightKey),
    storedColumns,
  ]
  const keyColumns = step.isForeignKey
    ? left.keyColumns
    : [{ type, expressions: addedKey === null ? step.keyExpressions.filter(isColumn) : [addedKey] }]
  const name = `join-${step.right.source.name}`
  planning.shapes
    .set(`${name}-left-key`, { key: [{ expression: step.leftKey, type }], value: left.layout })
    .set(`${name}-right-key`, { key: [{ expression: step.rightKey, type }], value: right.layout })
    .set(`${name}-subscribe`, { key: [{ expression: step.leftKey, type }], value: [] })
    .set(name, shapeOf({ keyColumns, layout }))
  return {
    records,
    layout,
    keyColumns,
    window: left.window,
    stateSignature: [...left.stateSignature, ...right.stateSignature, `join ${JSON.stringify(description)}`],
  }
}

/** A database compares an INT with a BIGINT. Both have the same values here, and a value outside of the INT range matches no row. */
function fitInteger(key: Evaluator, type: SqlType, { isLeftKeyed, isForeignKey }: JoinStep): Evaluator {
  if (!isLeftKeyed && key.type.kind === 'INTEGER' && type.kind === 'BIGINT') return { ...key, type }
  if (!isForeignKey || key.type.kind !== 'BIGINT' || type.kind !== 'INTEGER') return key
  return {
    type,
    evaluate: (row, errors) => {
      const value = key.evaluate(row, errors)
      return typeof value === 'number' && value === (value | 0) ? value : null
    },
  }
}

type Joiner = (left: Row | null, right: Row | null, key: Key) => Row

function joinStream(
  step: JoinStep,
  inputs: JoinInputs & { join: Joiner; leftKey: Evaluator; rightKey: Evaluator; type: SqlType },
): Records {
  const { left, right, partitioning, join, type } = inputs
  const { span, within } = step.clause
  const name = `join-${step.right.source.name}`
  const key = withWindow(
    partitioning === null ? createStateKeySerde([{ name: 'KEY', type }]) : createPlainSerde(partitioning),
    left.window,
  )
  const keyed = (flow: Flow, side: 'left' | 'right'): KStream<Key, Row | null> => {
    assert(flow.records.kind === 'STREAM', 'only a stream gets another key')
    if (side === 'left' ? step.isLeftKeyed : step.isRightKeyed) return flow.records.stream
    const { evaluate } = side === 'left' ? inputs.leftKey : inputs.rightKey
    return flow.records.stream
      .selectKey(
        (_key, row, record): Key => {
          const value = row === null ? null : evaluate(row, record)
          return value === null ? null : [step.ignoresCase ? foldText(value) : value]
        },
        { name: `${name}-${side}-key`, span },
      )
      .repartition({ name: `${name}-${side}`, span, key, value: createStateRowSerde(flow.layout.length) })
  }
  const stream = keyed(left, 'left')
  const [value, otherValue] = [
    createStateRowSerde(left.layout.length),
    createStateRowSerde(right.layout.length),
  ]
  if (right.records.kind === 'TABLE') {
    const method = step.clause.type === 'LEFT' ? 'leftJoinTable' : 'joinTable'
    return {
      kind: 'STREAM',
      stream: stream[method]<Row, Row | null>(right.records.table, join, {
        name,
        span,
        key,
        value,
        ...awaitRows(step, inputs),
      }),
    }
  }
  assert(within !== null, 'a join of two streams has a window')
  const other = keyed(right, 'right')
  const window = joinWindowOf(within, inputs)
  if (step.clause.type === 'RIGHT') {
    const mirrored = { ...window, beforeMs: window.afterMs, afterMs: window.beforeMs }
    const options = { name, span, key, value: otherValue, otherValue: value, window: mirrored }
    return {
      kind: 'STREAM',
      stream: other.leftJoin<Row | null, Row | null>(
        stream,
        (rightRow, leftRow, rowKey) => join(leftRow, rightRow, rowKey),
        options,
      ),
    }
  }
  const method = ({ INNER: 'join', LEFT: 'leftJoin', OUTER: 'outerJoin' } as const)[step.clause.type]
  return {
    kind: 'STREAM',
    stream: stream[method]<Row | null, Row | null>(other, join, {
      name,
      span,
      key,
      value,
      otherValue,
      window,
    }),
  }
}

/**
 * The database would join a row with its partner, whichever of them was captured first. An event from elsewhere needs only the rows
 * of the snapshot. A left join has written its record by then, so it can only stop.
 */
function awaitRows({ clause, right }: JoinStep, { analyzed, planning }: JoinInputs) {
  const isSkipped = clause.type === 'LEFT' && skipsRecords(planning.context.properties)
  if (right.source.capture === undefined || isSkipped) return {}
  const [{ source }] = analyzed.names.sources
  const onLateRow = () => {
    throw new KsqlError(
      `A row of ${quoteName(right.source.name)} arrived after a record had been joined without it, and a stream cannot take back that result. ` +
        'If the row belongs to a snapshot, run REPROCESS with DELETE TOPIC after the snapshot. ' +
        `If rows can arrive later, declare ${quoteName(source.name)} as a table, and join the two tables. ` +
        `To keep such results, run SET '${SKIP_SETTING}' = 'true'; before the query.`,
      clause.span,
      { code: 'advised' },
    )
  }
  return { waitsForRow: source.capture === undefined ? 'while-empty' : 'always', onLateRow } as const
}

function joinWindowOf(
  { beforeMs, afterMs, graceMs, span }: WithinClause,
  { analyzed, planning }: JoinInputs,
): JoinWindow {
  const hasSnapshot = readsSnapshot(analyzed)
  if (
    hasSnapshot &&
    graceMs !== null &&
    graceMs < SNAPSHOT_GRACE_MS &&
    !skipsRecords(planning.context.properties)
  )
    throw new KsqlError(
      `The rows of a snapshot are not in the order of their times, so this join would miss some. Leave out GRACE PERIOD. ${SKIP_ADVICE}`,
      span,
    )
  if (graceMs !== null) return { beforeMs, afterMs, graceMs }
  return {
    beforeMs,
    afterMs,
    graceMs: hasSnapshot ? SNAPSHOT_GRACE_MS : Math.max(0, DEFAULT_WINDOW_AGE_MS - beforeMs - afterMs),
    emitUnmatched: 'at-once',
  }
}

function joinTables(
  step: JoinStep,
  { left, right, join, leftKey, planning }: JoinInputs & { join: Joiner; leftKey: Evaluator },
): Records {
  assert(left.records.kind === 'TABLE', 'the left side is a table')
  assert(right.records.kind === 'TABLE', 'a table is joined only with a table')
  const [leftTable, rightTable] = [left.records.table, right.records.table]
  const { type, span } = step.clause
  const options = {
    name: `join-${step.right.source.name}`,
    span,
    key: withWindow(
      createStateKeySerde(
        left.keyColumns.map((column) => ({ name: 'KEY', type: column.type })),
        { keepsNull: planning.context.followsSql },
      ),
      left.window,
    ),
    value: createStateRowSerde(left.layout.length + right.layout.length),
  }
  let table: KTable<Key, Row>
  if (step.isForeignKey) {
    // The join computes the key without its record, so a step before it reports a key that fails. Such a key matches no row.
    const check = (row: Row, _key: Key, record: RecordContext) => {
      leftKey.evaluate(row, record)
      return row
    }
    const checked = isColumn(step.leftKey)
      ? leftTable
      : leftTable.mapValues(check, { name: `${options.name}-check`, span })
    const isWholeKey = listsWholeKey(step.rightKey, step.right)
    const errors = { report: () => undefined }
    const foreignKey = (row: Row): Key => {
      const value = leftKey.evaluate(row, errors)
      const key: Row = isWholeKey && Array.isArray(value) ? value : [value]
      if (key.includes(null)) return null
      return step.ignoresCase ? key.map(foldText) : key
    }
    table = checked[type === 'LEFT' ? 'leftJoinOnForeignKey' : 'joinOnForeignKey']<Key, Row, Row>(
      rightTable,
      join,
      { ...options, foreignKey },
    )
  } else if (type === 'RIGHT')
    table = rightTable.leftJoin(leftTable, (rightRow, leftRow, key) => join(leftRow, rightRow, key), options)
  else
    table = leftTable[({ INNER: 'join', LEFT: 'leftJoin', OUTER: 'outerJoin' } as const)[type]]<Row, Row>(
      rightTable,
      join,
      options,
    )
  return { kind: 'TABLE', table, view: null }
}
