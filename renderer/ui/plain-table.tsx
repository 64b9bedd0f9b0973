import type { ReactNode } from 'react'
import { cx } from '../lib/cx.ts'
import './plain-table.css'

export interface PlainTableProps {
  readonly label?: string
  /**
   * A header that starts with `#` belongs to a column of numbers. With headers, the children are rows. Without, they are
   * `thead` and `tbody`.
   */
  readonly headers?: readonly string[]
  /** True for a table that touches the edges of its pane, so that its outer cells need the page's margin. */
  readonly isFullBleed?: boolean
  /** For the widths of columns. */
  readonly className?: string
  readonly children: ReactNode
}

/**
 * A table of a few rows; a long or sortable list is a `DataTable`. Mark a cell of numbers with `data-numeric`, and one
 * of sentences with `data-wraps`.
 */
export function PlainTable({ label, headers, isFullBleed, className, children }: PlainTableProps) {
  return (
    <table
      className={cx('plain-table', isFullBleed && 'plain-table--full-bleed', className)}
      aria-label={label}
    >
      {headers && (
        <thead>
          <tr>
            {headers.map((header) =>
              header === '' ? (
                <td key={header} />
              ) : (
                <th key={header} scope="col" data-numeric={header.startsWith('#') || undefined}>
                  {header.replace(/^#/, '')}
                </th>
              ),
            )}
          </tr>
        </thead>
      )}
      {headers ? <tbody>{children}</tbody> : children}
    </table>
  )
}
