import { type RefObject, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { countColumns } from '../name/cut-name.ts'
import { type Column, SELECT_COLUMN_WIDTH } from './columns.ts'
import { fitColumns } from './fit-columns.ts'
import type { TablePreferences } from './use-table-preferences.ts'

/** The width of `.table-ruler`, in characters. */
const RULER_COLUMNS = 100

interface FittedColumnsOptions<Row> {
  readonly rows: readonly Row[]
  readonly scroller: RefObject<HTMLElement | null>
  readonly preferences: TablePreferences
  readonly hasSelection: boolean
  readonly mayHide: boolean
  readonly hasHiddenSign: boolean
}

/** Returns the columns that fit into the table, and their widths. The table must render the `ruler`. */
export function useFittedColumns<Row>(columns: readonly Column<Row>[], options: FittedColumnsOptions<Row>) {
  const { rows, scroller, preferences, hasSelection, mayHide, hasHiddenSign } = options
  const { layout, setSqueezedIds } = preferences
  const ruler = useRef<HTMLSpanElement>(null)
  const { width, characterWidth } = useSizes(scroller, ruler)
  const nameLengths = useNameLengths(columns, rows)
  const room = width - (hasSelection ? SELECT_COLUMN_WIDTH : 0)
  const sortedColumnId = preferences.sort?.columnId
  const fitted = useMemo(() => {
    const tracks = fitColumns(columns, {
      layout,
      room,
      characterWidth,
      nameLengths,
      mayHide: mayHide && width > 0,
      hasHiddenSign,
      sortedColumnId,
    })
    const widths = Object.fromEntries(tracks.map((track) => [track.column.id, track.width]))
    return { layout: { ...layout, widths }, ids: JSON.stringify(tracks.map(({ column }) => column.id)) }
  }, [columns, layout, room, width, characterWidth, nameLengths, mayHide, hasHiddenSign, sortedColumnId])
  // The rows render again when this list changes, but not when a width does.
  const [shownColumns, squeezedIds] = useMemo(() => {
    const ids = new Set<string>(JSON.parse(fitted.ids))
    return [
      columns.filter(({ id }) => ids.has(id)),
      columns.filter(({ id }) => !ids.has(id)).map(({ id }) => id),
    ]
  }, [columns, fitted.ids])
  useLayoutEffect(() => setSqueezedIds(squeezedIds), [setSqueezedIds, squeezedIds])
  return { ruler, columns: shownColumns, layout: fitted.layout }
}

function useSizes(scroller: RefObject<HTMLElement | null>, ruler: RefObject<HTMLElement | null>) {
  const [sizes, setSizes] = useState({ width: 0, characterWidth: 0 })
  useLayoutEffect(() => {
    const [table, text] = [scroller.current, ruler.current]
    if (table === null || text === null) return undefined
    const measure = () => {
      // `clientWidth` is rounded, and half a pixel too much would give the table a scrollbar.
      const width = table.clientWidth - 1
      const characterWidth = (text.offsetWidth + 1) / RULER_COLUMNS
      // A table in a tab in the background has no width, and keeps its columns.
      if (width > 0)
        setSizes((old) =>
          old.width === width && old.characterWidth === characterWidth ? old : { width, characterWidth },
        )
    }
    const observer = new ResizeObserver(() => flushSync(measure))
    observer.observe(table)
    // The ruler changes when the font has loaded.
    observer.observe(text)
    measure()
    return () => observer.disconnect()
  }, [scroller, ruler])
  return sizes
}

/** A length only grows, so that a filter or a deleted row does not move the columns. */
function useNameLengths<Row>(columns: readonly Column<Row>[], rows: readonly Row[]) {
  const [lengths, setLengths] = useState<Readonly<Record<string, number>>>({})
  const current = useMemo(
    () =>
      columns.flatMap(({ id, nameOf }) =>
        nameOf === undefined
          ? []
          : [[id, rows.reduce((most, row) => Math.max(most, countColumns(nameOf(row) ?? '')), 0)] as const],
      ),
    [columns, rows],
  )
  const longer = current.filter(([id, length]) => length > (lengths[id] ?? 0))
  if (longer.length > 0) setLengths({ ...lengths, ...Object.fromEntries(longer) })
  return lengths
}
