import { type MouseEvent, memo, type RefObject } from 'react'
import { cx } from '../../lib/cx.ts'
import type { Column } from './columns.ts'
import { RowCheckbox } from './row-checkbox.tsx'

export type RowTone = 'good' | 'bad' | 'notice' | 'marked'

export interface TableRowProps<Row> {
  readonly id: string
  readonly row: Row
  readonly columns: readonly Column<Row>[]
  readonly index: number
  readonly top: number
  readonly isActive: boolean
  /** Undefined if the table does not support row selection. */
  readonly isSelected: boolean | undefined
  readonly tone: RowTone | undefined
  /** A stable ref with the current handlers, so that unchanged rows do not re-render. */
  readonly actions: RefObject<RowActions | null>
}

/** Event handlers for rows. Each handler receives the row index. */
export interface RowActions {
  readonly click: (index: number, event: MouseEvent) => void
  readonly open: (index: number) => void
  readonly toggle: (index: number) => void
  readonly menu: (index: number, event: MouseEvent) => void
}

function Row<Row>(props: TableRowProps<Row>) {
  const { id, row, columns, index, top, isActive, isSelected, tone, actions } = props
  return (
    <div
      id={id}
      role="row"
      aria-rowindex={index + 2}
      aria-selected={isSelected ?? isActive}
      className={cx(
        'table-row',
        isActive && 'table-row--active',
        isSelected === true && 'table-row--selected',
        tone !== undefined && `table-row--${tone}`,
      )}
      style={{ transform: `translateY(${top}px)` }}
      onClick={(event) => actions.current?.click(index, event)}
      onDoubleClick={() => actions.current?.open(index)}
      onContextMenu={(event) => actions.current?.menu(index, event)}
    >
      {isSelected !== undefined && (
        <div
          role="gridcell"
          className="table-cell table-cell--select"
          onClick={(event) => event.stopPropagation()}
          onDoubleClick={(event) => event.stopPropagation()}
        >
          <RowCheckbox
            isChecked={isSelected}
            onChange={() => actions.current?.toggle(index)}
            label="Select row"
            tabIndex={-1}
          />
        </div>
      )}
      {columns.map((column) => (
        <div
          key={column.id}
          role="gridcell"
          data-column={column.id}
          className={cx('table-cell', column.isNumeric === true && 'table-cell--numeric')}
        >
          {column.cell(row)}
        </div>
      ))}
    </div>
  )
}

/** One row. It re-renders only when its props change. */
// memo() removes the type parameter of the component. The cast restores it, and is safe because the props are the same.
export const TableRow = memo(Row) as typeof Row
