/**
 * Exports the rows of a table as CSV. It renders them out of sight, a batch at a time, and reads their cells. The
 * file therefore says what the page says, also about values that are unknown or only load when their row is visible.
 */
import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'
import { formatInteger } from '#contract/logic/format-number'
import { Button } from '../button.tsx'
import { readShownValue, type ShownValue, saveCsv } from '../csv-export.ts'
import { Notice } from '../notice.tsx'
import type { Column } from './columns.ts'

const BATCH_ROWS = 200
const CHECK_INTERVAL_MS = 20
/** After this many checks of one batch, about 30 s, its missing values and all later ones are "not loaded". */
const MAX_CHECKS = 1_500

export interface TableExportProps<Row> {
  readonly label: string
  readonly isIncomplete: boolean | undefined
  readonly rows: readonly Row[]
  readonly rowKey: (row: Row) => string
  readonly columns: readonly Column<Row>[]
  /** Asks the page for the values of these rows, which then arrive as new `rows`. */
  readonly onLoadRows: ((rows: readonly Row[]) => void) | undefined
  readonly onEnd: () => void
}

export function TableExport<Row>(props: TableExportProps<Row>) {
  const { rows, rowKey, onLoadRows, onEnd } = props
  const [first] = useState({ rows, columns: props.columns.filter(({ header }) => header !== '') })
  const { columns } = first
  const [doneCount, setDoneCount] = useState(0)
  const stage = useRef<HTMLDivElement>(null)
  const result = useRef({ lines: [] as ShownValue[][], hasGivenUp: false })
  const rowsByKey = useMemo(
    () => new Map(onLoadRows && rows.map((row) => [rowKey(row), row])),
    [rows, rowKey, onLoadRows],
  )
  const batch = first.rows
    .slice(doneCount, doneCount + BATCH_ROWS)
    .map((row) => rowsByKey.get(rowKey(row)) ?? row)
  const loadBatch = useEffectEvent(() => onLoadRows?.(batch))
  const readBatch = useEffectEvent(() => {
    const { lines, hasGivenUp } = result.current
    for (const [index, row] of batch.entries()) {
      const cells = stage.current?.children[index]?.children
      lines.push(columns.map((column, columnIndex) => readValue(column, row, cells?.[columnIndex])))
    }
    if (lines.length < first.rows.length) return setDoneCount(lines.length)
    const headers = columns.map(({ header, plainHeader = header }) => plainHeader)
    saveCsv({ label: props.label, isIncomplete: props.isIncomplete || hasGivenUp }, headers, lines)
    onEnd()
  })
  useEffect(() => {
    loadBatch()
    let checkCount = 0
    const timer = setInterval(() => {
      checkCount += 1
      result.current.hasGivenUp ||= checkCount > MAX_CHECKS
      if (stage.current?.querySelector('.skeleton') && !result.current.hasGivenUp) return
      clearInterval(timer)
      readBatch()
    }, CHECK_INTERVAL_MS)
    return () => clearInterval(timer)
  }, [doneCount])
  return (
    <Notice tone="neutral" role="status">
      <span className="fill">
        Exporting the list: {formatInteger(doneCount)} of {formatInteger(first.rows.length)} rows
      </span>
      <Button isSmall onClick={onEnd}>
        Cancel
      </Button>
      <div ref={stage} hidden>
        {columns.some(({ plainValue }) => plainValue === undefined) &&
          batch.map((row, index) => (
            <div key={doneCount + index}>
              {columns.map((column) => (
                <div key={column.id}>{column.plainValue === undefined && column.cell(row)}</div>
              ))}
            </div>
          ))}
      </div>
    </Notice>
  )
}

function readValue<Row>(column: Column<Row>, row: Row, cell: Element | undefined): ShownValue {
  if (column.plainValue !== undefined) return column.plainValue(row)
  const value = cell === undefined ? null : readShownValue(cell)
  // The column of the names also shows marks, such as a status and an owner.
  const name = column.isAlwaysVisible ? column.sortBy?.(row) : null
  return typeof name === 'string' && name !== '' && cell?.textContent.includes(name) ? { text: name } : value
}
