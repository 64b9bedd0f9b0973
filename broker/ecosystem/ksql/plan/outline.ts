/** What the debugger needs to show the records of a plan, which are arrays without names or types. */
import type { Query } from '../language/ast.ts'
import type { Row } from '../types/sql-type.ts'
import type { Flow } from './flow.ts'
import { columnReference, type Layout } from './plan-context.ts'
import type { QuerySource } from './resolve-names.ts'
import type { SelectedColumn } from './select-list.ts'

/** The columns that say where a row was read. A row takes them along, so that a later step can link a dropped row to its record. */
export const ORIGIN_COLUMNS = ['ROWPARTITION', 'ROWOFFSET'] as const

/** The records that leave a step. */
export interface Shape {
  readonly key: Layout
  readonly value: Layout
  /** Turns what the step emits into a row of `value`. */
  readonly convert?: (value: Row) => Row | null
  /** For a windowed aggregation: a window closes when stream time is this much after its end. */
  readonly closeDelayMs?: number | undefined
}

/** A plan, for people. */
export interface Outline {
  /** Null for a SOURCE TABLE. */
  readonly query: Query | null
  readonly sources: readonly QuerySource[]
  readonly select: readonly SelectedColumn[]
  /** By the name of the step. A step without an entry keeps the shape of its input. */
  readonly shapes: ReadonlyMap<string, Shape>
}

/** Returns the shape of a flow's records. */
export function shapeOf({ keyColumns, layout }: Pick<Flow, 'keyColumns' | 'layout'>): Shape {
  const unnamed = columnReference(null, 'KEY', { start: 0, end: 0 })
  return {
    key: keyColumns.map(({ type, expressions: [expression = unnamed] }) => ({ expression, type })),
    value: layout,
  }
}
