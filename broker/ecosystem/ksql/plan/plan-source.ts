/** Reads a source's topic into rows. */

import { isPlaceholder, STRING_SCHEMA } from '../../../data/serde/index.ts'
import type { KStream, KTable, RecordContext, Serde, StreamsBuilder } from '../../streams/index.ts'
import { quoteName } from '../language/suggest-name.ts'
import { areEqual, foldText } from '../types/compare-values.ts'
import { formatType, type Row, type SqlValue } from '../types/sql-type.ts'
import { keyReferencesOf } from './analyze-joins.ts'
import { countRowsOnce, OPERATION_COLUMNS, type Totals } from './count-rows-once.ts'
import {
  columnsOf,
  type DataSource,
  hasSchemaInKeys,
  readableColumnsOf,
  readsChangeEvents,
  type TimestampColumn,
} from './data-source.ts'
import { refuseSpellings } from './database-rules.ts'
import type { Flow } from './flow.ts'
import { type Shape, shapeOf } from './outline.ts'
import { columnReference, type PlanContext } from './plan-context.ts'
import type { QuerySource } from './resolve-names.ts'
import {
  createSourceSerde,
  createStateKeySerde,
  createStateRowSerde,
  type Key,
  rowOfKey,
  windowOfKey,
  withWindow,
} from './row-serdes.ts'
import { compileSourceTime } from './timestamp-column.ts'

/** Above 0, a query does not trust where the keys of its sources are, and spreads them over this many partitions itself. */
export const REPARTITION_SETTING = 'loupe.repartition.sources'

/** Identifies the row of a record if the stream declares no key column. */
const KEY_BYTES: Serde<Key> = { deserialize: (bytes) => [bytes.toString('latin1')], serialize: () => null }

/** The topology that is being built. */
export interface Planning {
  readonly builder: StreamsBuilder
  readonly context: PlanContext
  /** Returns true if the query reads this column of the source with this alias. */
  readonly usesColumn: (alias: string, name: string) => boolean
  /** If true, tables are read from their beginning, also if the query starts with new records. */
  readonly needsWholeTables: boolean
  /** If true, captured streams are read from their beginning too. */
  readonly needsSnapshots?: boolean
  readonly totals?: Totals | undefined
  /** The column of the only source whose time the result gets. The records are put in the order of that time. */
  readonly resultTime?: TimestampColumn | undefined
  /** Collects the shapes of the `Outline`. */
  readonly shapes: Map<string, Shape>
  /** Collects the serdes that read topics. */
  readonly readers: { readonly topic: string; readonly key: Serde<Key>; readonly value: Serde<Row | null> }[]
}

type ColumnReader = (
  key: Key,
  values: Row,
  record: Omit<RecordContext, 'streamTimeMs' | 'report'>,
) => SqlValue

/** Lets an aggregation of derived streams read the captured streams behind them, so that it stops when one of their rows changes. */
export function watchChangeStreams(sources: readonly QuerySource[], planning: Planning): void {
  const topics = new Set(sources.map(({ source }) => source.topic))
  for (const { alias, source: copy, span } of planning.totals === undefined ? [] : sources) {
    if (OPERATION_COLUMNS.some((name) => planning.usesColumn(alias, name))) continue
    for (const { name, topic, isTyped } of copy.capture?.changeStreams ?? []) {
      if (topics.has(topic)) continue
      topics.add(topic)
      const capture = { isTyped, hasRowKeys: true, isUnordered: false }
      const source = {
        ...copy,
        name,
        topic,
        capture,
        columns: [],
        window: null,
        timestamp: null,
        isDerived: false,
      }
      // The debugger shows steps with the same span as one.
      const start = span.start + topics.size
      planSource({ alias: topic, source, span: { start, end: start }, copyName: copy.name }, planning)
    }
  }
}

/** How the keys of a source are prepared for a join. */
interface KeyOptions {
  /** The key serde with which the rows must be partitioned again. */
  readonly repartition?: Serde<Key> | undefined
  /** Removes the letter case and the accents. */
  readonly foldsKey?: boolean
  /** Leaves out the NULL group of a result, which no row can match. */
  readonly dropsNullKey?: boolean
}

/** Returns the rows of a source. */
export function planSource(
  from: Parameters<typeof countRowsOnce>[1],
  planning: Planning,
  { repartition, foldsKey, dropsNullKey }: KeyOptions = {},
): Flow {
  const { alias, source, span } = from
  const { builder, context } = planning
  // A table keeps all columns, so that a replacement of the query finds those that it adds.
  const isUsed = (name: string) => source.kind === 'TABLE' || planning.usesColumn(alias, name)
  const columns = readableColumnsOf(source).filter(({ name }) => isUsed(name))
  const usedColumns = columnsOf(source, 'value').map(
    ({ name }) => planning.usesColumn(alias, name) || name === source.timestamp?.column,
  )
  const neededColumns = usedColumns.map((isRead) => isRead || source.kind === 'TABLE')
  const { capture } = source
  const keyColumns = columnsOf(source, 'key')
  const isCountedOnce = source.kind === 'STREAM' && capture?.hasRowKeys && !OPERATION_COLUMNS.some(isUsed)
  const totals = isCountedOnce ? planning.totals : undefined
  const serdes = {
    key:
      totals !== undefined && keyColumns.length === 0
        ? KEY_BYTES
        : withWindow(createSourceSerde(source, 'key', context), source.window),
    value: createSourceSerde(source, 'value', { ...context, neededColumns, usedColumns }),
  }
  planning.readers.push({ topic: source.topic, ...serdes })
  const timestamp = compileSourceTime(source, context, planning.resultTime)
  const readers = columns.map(({ name }) => createColumnReader(source, name))
  const isTable = source.kind === 'TABLE'
  const hasSnapshot = isTable && capture !== undefined
  const needsAll = isTable ? planning.needsWholeTables : capture !== undefined && planning.needsSnapshots
  const records: KStream<Key, Row | null> = builder.stream(source.topic, {
    name: `source-${source.name}`,
    span,
    ...serdes,
    ...(timestamp && { timestamp }),
    ...(needsAll && { startAt: 'earliest' }),
    hasSnapshot,
  })
  let stream: KStream<Key, Row | null> = (
    totals === undefined ? records : countRowsOnce(records, from, { totals, neededColumns })
  ).mapValues<Row | null>(
    (values, key, record) => {
      if (values === null) return null
      const row: SqlValue[] = []
      for (const read of readers) row.push(read(key, values, record))
      return row
    },
    { name: `columns-${source.name}`, span },
  )
  if (dropsNullKey)
    stream = stream.filter((key) => rowOfKey(key)?.includes(null) !== true, {
      name: `keyed-${source.name}`,
      span,
    })
  if (foldsKey)
    stream = stream.selectKey<Key>((key) => rowOfKey(key)?.map(foldText) ?? null, {
      name: `fold-${source.name}`,
      span,
    })
  const value = createStateRowSerde(columns.length)
  // A join on a foreign key finds a row's partition from the bytes of this serde, so they must be the bytes that chose it.
  const stateKey = createStateKeySerde(keyColumns, { keepsNull: context.followsSql })
  const key = repartition ?? (hasSchemaInKeys(source) ? withWindow(stateKey, source.window) : serdes.key)
  const partitionCount = keyColumns.length > 0 ? Number(context.properties[REPARTITION_SETTING] ?? 0) : 0
  if (repartition !== undefined || partitionCount > 0)
    stream = stream.repartition({
      name: `rekey-${source.name}`,
      span,
      key,
      value,
      ...(partitionCount > 0 && { partitionCount }),
    })
  const keyReferences = keyReferencesOf(from)
  const flow = {
    layout: columns.map(({ name, type }) => ({ expression: columnReference(alias, name, span), type })),
    keyColumns: keyColumns.map(({ type }, index) => ({
      type,
      expressions: keyReferences.slice(index, index + 1),
    })),
    window: source.window,
    stateSignature: [describeSource(source)],
  }
  planning.shapes.set(`source-${source.name}`, shapeOf({ ...flow, layout: [] }))
  planning.shapes.set(`columns-${source.name}`, shapeOf(flow))
  if (source.kind === 'STREAM') return { ...flow, records: { kind: 'STREAM', stream } }
  const store = `table-${source.name}`
  const keyOf = (row: Row) =>
    keyColumns.map(({ name }) => row[columns.findIndex((column) => column.name === name)] ?? null)
  const describe = (values: string) =>
    `${quoteName(source.name)} has the keys ${values}, which MySQL treats as equal by default.`
  const complete = (update: Row | null, readRow: () => Row | null) => {
    const row = foldsKey ? readRow() : null
    if (row !== null && update !== null && !areEqual(keyOf(row), keyOf(update)))
      throw refuseSpellings([keyOf(row), keyOf(update)], describe, span)
    return readsChangeEvents(source) ? keepUnchangedValues(update, readRow) : update
  }
  // A null value deletes a row, so the rows of a table are never null.
  const table = stream.toTable({
    name: store,
    span,
    store,
    key,
    value,
    hasSnapshot,
    ...((foldsKey || readsChangeEvents(source)) && { complete }),
  }) as KTable<Key, Row>
  return { ...flow, records: { kind: 'TABLE', table, view: null } }
}

/** PostgreSQL sends a placeholder instead of a large value that an update has not changed. */
function keepUnchangedValues(update: Row | null, readRow: () => Row | null): Row | null {
  const isMissing = (value: SqlValue) => isPlaceholder(STRING_SCHEMA, value)
  const row = update?.some(isMissing) ? readRow() : null
  return row === null || update === null
    ? update
    : update.map((value, index) => (isMissing(value) ? (row[index] ?? null) : value))
}

/** Returns a function that takes a column from the parts of a record. */
export function createColumnReader(source: DataSource, name: string): ColumnReader {
  const column = source.columns.find((other) => other.name === name)
  if (column?.role === 'headers') {
    const { headerKey } = column
    // The bytes belong to the buffer of a whole batch.
    const copy = (bytes: Buffer | null | undefined) => (bytes ? Buffer.from(bytes) : null)
    if (headerKey === null)
      return (_key, _values, { headers }) => headers.map((header) => [header.key, copy(header.value)])
    return (_key, _values, { headers }) => copy(headers.findLast((header) => header.key === headerKey)?.value)
  }
  if (column !== undefined) {
    const index = columnsOf(source, column.role).indexOf(column)
    return column.role === 'key'
      ? (key) => rowOfKey(key)?.[index] ?? null
      : (_key, values) => values[index] ?? null
  }
  if (name === 'WINDOWSTART') return (key) => windowOfKey(key)?.startMs ?? null
  if (name === 'WINDOWEND') return (key) => windowOfKey(key)?.endMs ?? null
  if (name === 'ROWTIME') return (_key, _values, record) => record.timestampMs
  return name === 'ROWOFFSET'
    ? (_key, _values, record) => record.offset
    : (_key, _values, record) => record.partition
}

function describeSource(source: DataSource): string {
  const keyTypes = columnsOf(source, 'key').map(({ type }) => formatType(type))
  return `source ${JSON.stringify([source.name, source.kind, source.topic, keyTypes, source.window, source.timestamp])}`
}
