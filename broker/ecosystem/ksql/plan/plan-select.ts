/** Plans a SELECT whose rows go to a client: a push query, or a pull query on a stream. */
import type { Topology } from '../../streams/index.ts'
import type { Query, SourceKind } from '../language/ast.ts'
import type { Row, SqlField, SqlValue } from '../types/sql-type.ts'
import { evaluateAll, type PlanContext } from './plan-context.ts'
import { type PersistentPlan, prepareReaders, selectSpanOf } from './plan-persistent-query.ts'
import { type OutputColumn, outlineOf, planQueryBody } from './plan-query.ts'
import { type Key, rowOfKey, windowOfKey } from './row-serdes.ts'
import { stopRulesOf } from './stops-query.ts'

/** A column of a query's result. */
export interface ResultColumn extends SqlField {
  /** True for a key column or a window bound of a table. Together, these identify a row, if all are selected. */
  readonly isKey: boolean
}

/** What a client learns about a row besides its values. */
export interface RowInfo {
  /** The row of a table was deleted. Only its key columns and window bounds have values. */
  readonly isTombstone: boolean
  /** The key of the record, also if the query does not select it. In a table, a row replaces the one with an equal key and window. */
  readonly key: Row | null
  readonly window: { readonly startMs: number; readonly endMs: number } | null
  readonly timestampMs: number
}

/** Receives the rows of a query. It is not called again after LIMIT rows. */
export type RowListener = (row: Row, info: RowInfo) => void

/** A query that runs as a transient topology. A pull query stops at the end of its topic, and always starts at the beginning. */
export interface TopologyPlan extends Pick<PersistentPlan, 'prepare' | 'outline' | 'stopRules'> {
  readonly kind: 'push' | 'pull-stream'
  readonly columns: readonly ResultColumn[]
  readonly limit: number | null
  readonly resultKind: SourceKind
  readonly sourceNames: readonly string[]
  /** Run it only once, because it counts its rows. */
  readonly topology: Topology
}

/** A dry run sets `isPersistent`, to get the columns of CREATE … AS SELECT. @throws KsqlError */
export function planTransientQuery(
  query: Query,
  context: PlanContext,
  { onRow, isPersistent = false }: { readonly onRow: RowListener; readonly isPersistent?: boolean },
): TopologyPlan {
  const body = planQueryBody(query, context, { isPersistent })
  const { flow, outputs, planning, analyzed } = body
  const isTable = flow.records.kind === 'TABLE'
  const keyReaders = outputs.map(createKeyReader)
  const stream =
    flow.records.kind === 'STREAM'
      ? flow.records.stream
      : flow.records.table.toStream({ name: 'changes', span: query.span })
  let remainingCount = query.limit ?? Infinity
  stream.foreach(
    (key, row, record) => {
      if (remainingCount <= 0 || (row === null && !isTable)) return
      remainingCount -= 1
      const values =
        row === null ? keyReaders.map((read) => read?.(key) ?? null) : evaluateAll(outputs, row, record)
      onRow(values, {
        isTombstone: row === null,
        key: rowOfKey(key),
        window: windowOfKey(key),
        timestampMs: record.timestampMs,
      })
    },
    { name: 'select', span: selectSpanOf(body) },
  )
  return {
    kind: query.emit === null ? 'pull-stream' : 'push',
    columns: outputs.map(({ name, type }, index) => ({
      name,
      type,
      isKey: isTable && keyReaders[index] !== null,
    })),
    limit: query.limit,
    resultKind: flow.records.kind,
    sourceNames: analyzed.names.sources.map(({ source }) => source.name),
    topology: planning.builder.build(),
    outline: outlineOf(body),
    stopRules: stopRulesOf(analyzed, context.properties),
    prepare: (record) => prepareReaders(planning, record),
  }
}

function createKeyReader({
  keyIndex,
  expression,
}: OutputColumn): ((key: Key) => SqlValue | undefined) | null {
  if (keyIndex >= 0) return (key) => rowOfKey(key)?.[keyIndex]
  if (expression.kind !== 'column') return null
  if (expression.name === 'WINDOWSTART') return (key) => windowOfKey(key)?.startMs
  return expression.name === 'WINDOWEND' ? (key) => windowOfKey(key)?.endMs : null
}
