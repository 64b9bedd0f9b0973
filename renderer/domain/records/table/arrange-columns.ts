/** Changes the order and the visibility of the columns in a layout. */

import { MAX_FIELD_COLUMNS, type RecordLayout } from '#contract/app/views'
import { fieldColumnId } from '#logic/records/cells'
import type { Column } from '../../../ui/data-table/columns.ts'
import type { FieldPath } from './field-catalog.ts'

/** Returns the columns in the user's order. The first stays first, and one that the order lacks follows those it lists. */
export function orderColumns<Item extends { readonly id: string }>(
  columns: readonly Item[],
  order: readonly string[],
): Item[] {
  const positions = new Map(order.map((id, index) => [id, index]))
  const positionOf = ({ id }: Item) => positions.get(id) ?? order.length
  return [
    ...columns.slice(0, 1),
    ...columns.slice(1).sort((left, right) => positionOf(left) - positionOf(right)),
  ]
}

/** Puts the columns of these fields after the position of the record, where neither scrolling nor lack of room hides them. */
export function putInView<Row>(
  columns: readonly Column<Row>[],
  paths: readonly FieldPath[],
): readonly Column<Row>[] {
  if (paths.length === 0) return columns
  const ids = paths.map(fieldColumnId)
  const others = columns.filter(({ id }) => !ids.includes(id))
  const named = ids
    .flatMap((id) => columns.find((column) => column.id === id) ?? [])
    // The note of a value without fields replaces the other fields, which have more room.
    .map((column) => ({ ...column, isAlwaysVisible: true, isSpanned: false }))
  return others.toSpliced(others[1]?.id === 'timestamp' ? 2 : 1, 0, ...named)
}

/** `ids` are all columns in their present order. */
export function moveColumn(
  layout: RecordLayout,
  ids: readonly string[],
  [columnId, targetId]: readonly [string, string],
): RecordLayout {
  if (ids.indexOf(columnId) < 1 || !ids.includes(targetId)) return layout
  return {
    ...layout,
    order: ids.filter((id) => id !== columnId).toSpliced(Math.max(1, ids.indexOf(targetId)), 0, columnId),
  }
}

export function setVisible(
  layout: RecordLayout,
  columnIds: readonly string[],
  isVisible: boolean,
): RecordLayout {
  return {
    ...layout,
    visibility: { ...layout.visibility, ...Object.fromEntries(columnIds.map((id) => [id, isVisible])) },
  }
}

/** A nested field goes after its parent and the fields that were taken out of it before. */
export function addFields(
  layout: RecordLayout,
  ids: readonly string[],
  paths: readonly FieldPath[],
): RecordLayout {
  const addedFields = new Map(
    [...layout.addedFields, ...paths].map((path) => [fieldColumnId(path), [...path]]),
  )
  const order = [...ids]
  for (const path of paths.filter((candidate) => !ids.includes(fieldColumnId(candidate)))) {
    const familyPrefix = fieldColumnId(path.slice(0, 1)).slice(0, -1)
    const index = order.findLastIndex((id) => id.startsWith(familyPrefix))
    order.splice(index < 0 ? order.length : index + 1, 0, fieldColumnId(path))
  }
  const changes = {
    addedFields: [...addedFields.values()].slice(-MAX_FIELD_COLUMNS),
    order: ids.length > 0 ? order : layout.order,
  }
  return setVisible({ ...layout, ...changes }, paths.map(fieldColumnId), true)
}

export function removeField(layout: RecordLayout, path: FieldPath): RecordLayout {
  return {
    ...layout,
    addedFields: layout.addedFields.filter((other) => fieldColumnId(other) !== fieldColumnId(path)),
  }
}
