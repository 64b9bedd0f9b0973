/** Compares the results of two versions of a query on the same input. */
import { areEqual } from '../types/compare-values.ts'
import { isSameType } from '../types/sql-type.ts'
import type { Replay, ResultRow } from './replay.ts'

const MAX_LISTED_DIFFERENCES = 200

/** The rows of one version. */
export interface Version {
  readonly replay: Replay
  readonly rows: readonly ResultRow[]
}

/** Returns what identifies a row of a table. */
export function idOfRow({ info: { key, window } }: ResultRow): string {
  return JSON.stringify([key, window?.startMs, window?.endMs], (_, value) =>
    typeof value === 'bigint' ? String(value) : value instanceof Map ? [...value] : value,
  )
}

/**
 * Compares the final rows of tables, and the rows of streams for each input record. A column that only one version has makes no row
 * differ. Yields after each row, so that it can run in slices.
 */
export function* compareResults(old: Version, next: Version) {
  const [oldColumns, columns] = [old.replay.plan.columns, next.replay.plan.columns]
  const pairs = columns.flatMap(({ name, type }, index) => {
    const oldIndex = oldColumns.findIndex((column) => column.name === name && isSameType(column.type, type))
    return oldIndex < 0 ? [] : { index, oldIndex }
  })
  const [oldRows, rows] = [yield* finalRows(old), yield* finalRows(next)]
  const differences = []
  for (const id of new Set([...oldRows.keys(), ...rows.keys()])) {
    const [before, after] = [oldRows.get(id), rows.get(id)]
    const isSame =
      before !== undefined &&
      after !== undefined &&
      (next.replay.plan.resultKind === 'TABLE' || idOfRow(before) === idOfRow(after)) &&
      pairs.every(({ index, oldIndex }) =>
        areEqual(before.values[oldIndex] ?? null, after.values[index] ?? null),
      )
    if (!isSame)
      differences.push({ index: Math.max(0, before?.index ?? 0, after?.index ?? 0), before, after })
    yield
  }
  return {
    differenceCount: differences.length,
    differences: differences
      .sort((left, right) => left.index - right.index)
      .slice(0, MAX_LISTED_DIFFERENCES)
      .map(({ index, before, after }) => ({
        index,
        before: before === undefined ? null : old.replay.viewRow(before),
        after: after === undefined ? null : next.replay.viewRow(after),
      })),
    addedColumns: columns
      .filter((_, index) => !pairs.some((pair) => pair.index === index))
      .map(({ name }) => name),
    removedColumns: oldColumns
      .filter((_, index) => !pairs.some((pair) => pair.oldIndex === index))
      .map(({ name }) => name),
  }
}

function* finalRows({ replay, rows }: Version) {
  const byId = new Map<string, ResultRow>()
  let ordinal = 0
  for (const [position, row] of rows.entries()) {
    ordinal = rows[position - 1]?.index === row.index ? ordinal + 1 : 0
    const id = replay.plan.resultKind === 'TABLE' ? idOfRow(row) : `${row.index} ${ordinal}`
    if (row.info.isTombstone) byId.delete(id)
    else byId.set(id, row)
    yield
  }
  return byId
}
