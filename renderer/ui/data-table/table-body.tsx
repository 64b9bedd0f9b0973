import { type MouseEvent, type RefObject, useEffect, useRef, useState } from 'react'
import type { Column } from './columns.ts'
import { InGrid } from './in-grid.ts'
import { createRowSlots } from './row-slots.ts'
import { type RowActions, type RowTone, TableRow } from './table-row.tsx'
import { HEADER_HEIGHT, type useGridRows } from './use-grid-rows.ts'

export interface TableBodyProps<Row> {
  /** The prefix of the element ids of the rows. */
  readonly id: string
  readonly grid: ReturnType<typeof useGridRows<Row>>
  readonly rowKey: (row: Row) => string
  readonly columns: readonly Column<Row>[]
  /** Undefined if the table has no selection. */
  readonly selected: ReadonlySet<string> | undefined
  readonly rowTone: ((row: Row) => RowTone | undefined) | undefined
  readonly reusesRows: boolean
  readonly actions: RefObject<RowActions | null>
  readonly onMouseDown: ((event: MouseEvent) => void) | undefined
}

/** The visible rows of a table, and their headings. */
export function TableBody<Row>(props: TableBodyProps<Row>) {
  const { sorted, activeIndex, virtualizer, headings, rowHeight } = props.grid
  const [slotsOf] = useState(createRowSlots)
  const { isScrolling, scrollElement } = virtualizer
  const isWheelUsed = useRef(false)
  useEffect(() => {
    if (!isScrolling) isWheelUsed.current = false
  }, [isScrolling])
  // The elements must not move while a mouse button is down, because the browser would cancel the click.
  const isMouseInUse = (isScrolling && isWheelUsed.current) || scrollElement?.matches(':active') === true
  const items = virtualizer.getVirtualItems()
  const rendered = new Map<string, { readonly row: Row; readonly index: number; readonly top: number }>()
  for (const { index, end } of items) {
    const row = sorted[index]
    if (row === undefined) continue
    const key = props.rowKey(row)
    // Make duplicate keys unique, so that no row is lost.
    rendered.set(rendered.has(key) ? `${key}\n${index}` : key, {
      row,
      index,
      top: end - rowHeight - HEADER_HEIGHT,
    })
  }
  const slots = slotsOf([...rendered.keys()], props.reusesRows && isMouseInUse)
  return (
    <InGrid value={true}>
      <div
        role="rowgroup"
        className="table-body"
        style={{ height: virtualizer.getTotalSize() }}
        onMouseDown={props.onMouseDown}
        onWheel={() => {
          isWheelUsed.current = true
        }}
      >
        {[...slots].map(([key, slot]) => {
          const item = rendered.get(key)
          if (item === undefined) return null
          return (
            <TableRow
              key={slot}
              {...item}
              id={`${props.id}-row-${item.index}`}
              columns={props.columns}
              isActive={item.index === activeIndex}
              isSelected={props.selected?.has(key)}
              tone={props.rowTone?.(item.row)}
              actions={props.actions}
            />
          )
        })}
        {items
          .filter(({ index }) => headings.has(index))
          .map(({ index, start }) => (
            <div
              key={index}
              className="table-heading"
              style={{ top: start - HEADER_HEIGHT }}
              aria-hidden="true"
            >
              {headings.get(index)}
            </div>
          ))}
      </div>
    </InGrid>
  )
}
