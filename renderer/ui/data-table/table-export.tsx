/**
 * Exports the rows of a table as CSV. It has the page read all its values, and keeps the rows of that moment. It then
 * renders them out of sight, a batch at a time, and reads their cells, so that each column is defined only once.
 */
import { useEffect, useEffectEvent, useRef, useState } from 'react'
import { formatInteger, plural } from '#broker/data'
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
  readonly columns: readonly Column<Row>[]
  /** Has the page read the values of all rows, which then arrive as new `rows`. */
  readonly readAll: ((signal: AbortSignal) => Promise<void>) | undefined
  readonly onFail: (problem: string) => void
  readonly onEnd: () => void
}

export function TableExport<Row>(props: TableExportProps<Row>) {
  const [isRead, setRead] = useState(props.readAll === undefined)
  const read = useEffectEvent((signal: AbortSignal) =>
    props.readAll?.(signal).then(
      () => signal.aborted || setRead(true),
      (error: unknown) => {
        if (signal.aborted) return
        props.onFail(`The list was not exported. ${error instanceof Error ? error.message : ''}`)
        props.onEnd()
      },
    ),
  )
  useEffect(() => {
    const controller = new AbortController()
    void read(controller.signal)
    return () => controller.abort()
  }, [])
  return (
    <Notice tone="neutral" role="status">
      {isRead ? (
        <RowWriter {...props} />
      ) : (
        <span className="fill">Exporting the list: reading {plural(props.rows.length, 'row')}</span>
      )}
      <Button isSmall onClick={props.onEnd}>
        Cancel
      </Button>
    </Notice>
  )
}

function RowWriter<Row>(props: TableExportProps<Row>) {
  const [{ rows, columns }] = useState({
    rows: props.rows,
    columns: props.columns.filter(({ header }) => header !== ''),
  })
  const [doneCount, setDoneCount] = useState(0)
  const stage = useRef<HTMLDivElement>(null)
  const result = useRef({ lines: [] as ShownValue[][], hasGivenUp: false })
  const batch = rows.slice(doneCount, doneCount + BATCH_ROWS)
  const readBatch = useEffectEvent(() => {
    const { lines, hasGivenUp } = result.current
    for (const [index, row] of batch.entries()) {
      const cells = stage.current?.children[index]?.children
      lines.push(columns.map((column, columnIndex) => readValue(column, row, cells?.[columnIndex])))
    }
    if (lines.length < rows.length) return setDoneCount(lines.length)
    const headers = columns.map(({ header, plainHeader = header }) => plainHeader)
    saveCsv({ label: props.label, isIncomplete: props.isIncomplete || hasGivenUp }, headers, lines)
    props.onEnd()
  })
  useEffect(() => {
    let checkCount = 0
    const timer = setInterval(() => {
      checkCount += 1
      // A cell can load a value of its own. After `readAll`, nothing more arrives.
      const isWaiting = stage.current?.querySelector('.skeleton')
      result.current.hasGivenUp ||=
        Boolean(isWaiting) && (checkCount > MAX_CHECKS || props.readAll !== undefined)
      if (isWaiting && !result.current.hasGivenUp) return
      clearInterval(timer)
      readBatch()
    }, CHECK_INTERVAL_MS)
    return () => clearInterval(timer)
  }, [doneCount])
  return (
    <>
      <span className="fill">
        Exporting the list: {formatInteger(doneCount)} of {formatInteger(rows.length)} rows
      </span>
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
    </>
  )
}

function readValue<Row>(column: Column<Row>, row: Row, cell: Element | undefined): ShownValue {
  if (column.plainValue !== undefined) return column.plainValue(row)
  const value = cell === undefined ? null : readShownValue(cell)
  // The column of the names also shows marks, such as a status and an owner.
  const name = column.isAlwaysVisible ? column.sortBy?.(row) : null
  return typeof name === 'string' && name !== '' && cell?.textContent.includes(name) ? { text: name } : value
}
