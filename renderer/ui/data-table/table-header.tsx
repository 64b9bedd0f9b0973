import { ArrowDown, ArrowUp } from 'lucide-react'
import { type MouseEvent, type PointerEvent, type ReactNode, useRef } from 'react'
import { cx } from '../../lib/cx.ts'
import type { Column, Sort } from './columns.ts'
import { SheetHeader, type SheetHeaderActions } from './sheet-header.tsx'

export interface TableHeaderProps<Row> {
  readonly columns: readonly Column<Row>[]
  readonly sort: Sort | null
  readonly onSort: (sort: Sort) => void
  readonly onResize: (columnId: string, width: number | null) => void
  /** The check box that selects all rows. */
  readonly selectAll: ReactNode | null
  readonly hiddenSign: ReactNode
  readonly onContextMenu: (event: MouseEvent) => void
  /** Set for a sheet. */
  readonly sheetActions: SheetHeaderActions | undefined
}

export function TableHeader<Row>(props: TableHeaderProps<Row>) {
  const { columns, selectAll, onContextMenu } = props
  return (
    <div role="rowgroup" className="table-head" onContextMenu={onContextMenu}>
      <div role="row" aria-rowindex={1} className="table-row table-row--head">
        {selectAll !== null && (
          <div role="columnheader" aria-label="Selected" className="table-cell table-cell--select">
            {selectAll}
          </div>
        )}
        {columns.map((column) =>
          column.isSpacer ? (
            <div key={column.id} aria-hidden="true" />
          ) : (
            <HeaderCell key={column.id} {...props} column={column} />
          ),
        )}
        {props.hiddenSign}
      </div>
    </div>
  )
}

type HeaderCellProps<Row> = Pick<TableHeaderProps<Row>, 'sort' | 'onSort' | 'onResize' | 'sheetActions'> & {
  readonly column: Column<Row>
}

function HeaderCell<Row>({ column, sort, onSort, onResize, sheetActions }: HeaderCellProps<Row>) {
  const cell = useRef<HTMLDivElement>(null)
  const isSorted = sort?.columnId === column.id
  const order = !isSorted ? 'none' : sort.isDescending ? 'descending' : 'ascending'
  const Arrow = isSorted && sort.isDescending ? ArrowDown : ArrowUp
  const toggleSort = () =>
    onSort({ columnId: column.id, isDescending: isSorted ? !sort.isDescending : column.isNumeric === true })
  const onPointerDown = (event: PointerEvent<HTMLSpanElement>) => {
    const handle = event.currentTarget
    const startX = event.clientX
    const startWidth = cell.current?.offsetWidth ?? column.width
    handle.setPointerCapture(event.pointerId)
    handle.onpointermove = (moveEvent) => onResize(column.id, startWidth + moveEvent.clientX - startX)
    handle.onpointerup = () => {
      handle.onpointermove = null
    }
  }
  return (
    <div
      ref={cell}
      role="columnheader"
      data-column={column.id}
      aria-sort={column.sortBy === undefined && !isSorted ? undefined : order}
      title={column.hint}
      className={cx('table-cell', column.isNumeric === true && 'table-cell--numeric')}
    >
      {sheetActions !== undefined ? (
        <SheetHeader
          column={column}
          arrow={isSorted && <Arrow size={11} aria-hidden="true" />}
          onSort={toggleSort}
          {...sheetActions}
        />
      ) : column.sortBy === undefined ? (
        <span className="truncate">{column.header}</span>
      ) : (
        <button type="button" className="table-sort" data-sorted={isSorted} onClick={toggleSort}>
          <span className="truncate">{column.header}</span>
          <Arrow size={11} aria-hidden="true" className="table-arrow" />
        </button>
      )}
      <span
        className="table-resize"
        aria-hidden="true"
        onPointerDown={onPointerDown}
        onDoubleClick={() => onResize(column.id, null)}
      />
    </div>
  )
}
