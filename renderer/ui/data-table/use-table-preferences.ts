import { useCallback, useState } from 'react'
import { readStored, writeStored } from '../../lib/local-store.ts'
import { type ColumnLayout, DEFAULT_LAYOUT, type Sort } from './columns.ts'

export interface TablePreferences {
  readonly layout: ColumnLayout
  readonly sort: Sort | null
  readonly setLayout: (change: (layout: ColumnLayout) => ColumnLayout) => void
  readonly setSort: (sort: Sort | null) => void
  /** The columns that the table hides for lack of room. They are not stored. */
  readonly squeezedIds: readonly string[]
  readonly setSqueezedIds: (ids: readonly string[]) => void
}

/** Column widths, visibility and sort order of a table, stored under `storageKey`. */
export function useTablePreferences(storageKey: string, defaultSort: Sort | null): TablePreferences {
  const [layout, setLayoutState] = useState(
    () => readStored(`table.${storageKey}`, asLayout) ?? DEFAULT_LAYOUT,
  )
  const [sort, setSortState] = useState(() => readStored(`sort.${storageKey}`, asSort) ?? defaultSort)
  const setLayout = useCallback(
    (change: (layout: ColumnLayout) => ColumnLayout) => {
      setLayoutState((current) => {
        const nextLayout = change(current)
        writeStored(`table.${storageKey}`, nextLayout)
        return nextLayout
      })
    },
    [storageKey],
  )
  const setSort = useCallback(
    (nextSort: Sort | null) => {
      setSortState(nextSort)
      writeStored(`sort.${storageKey}`, nextSort)
    },
    [storageKey],
  )
  const [squeezedIds, setSqueezedState] = useState<readonly string[]>([])
  const setSqueezedIds = useCallback(
    (ids: readonly string[]) => setSqueezedState((old) => (old.join('\n') === ids.join('\n') ? old : ids)),
    [],
  )
  return { layout, sort, setLayout, setSort, squeezedIds, setSqueezedIds }
}

function asLayout(value: unknown): ColumnLayout | null {
  if (typeof value !== 'object' || value === null) return null
  const widths = Object.entries(getObjectProperty(value, 'widths')).filter(
    ([, width]) => typeof width === 'number',
  )
  const visibility = Object.entries(getObjectProperty(value, 'visibility')).filter(
    ([, isVisible]) => typeof isVisible === 'boolean',
  )
  // The cast is safe, because the filters above checked the value types.
  return { widths: Object.fromEntries(widths), visibility: Object.fromEntries(visibility) } as ColumnLayout
}

function asSort(value: unknown): Sort | null {
  if (typeof value !== 'object' || value === null) return null
  const columnId: unknown = Reflect.get(value, 'columnId')
  return typeof columnId === 'string'
    ? { columnId, isDescending: Reflect.get(value, 'isDescending') === true }
    : null
}

function getObjectProperty(value: object, key: string): object {
  const property: unknown = Reflect.get(value, key)
  return typeof property === 'object' && property !== null ? property : {}
}
