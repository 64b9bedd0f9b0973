import { useMemo } from 'react'
import { formatInteger, plural } from '#broker/data'
import { formatDateTime, type TimeZone } from '../../lib/format-time.ts'
import { Button } from '../button.tsx'
import { CopyButton } from '../copy-button.tsx'
import type { Column } from '../data-table/columns.ts'
import { DataTable } from '../data-table/data-table.tsx'
import { Dialog } from '../dialog.tsx'
import type { TimeSeries } from './time-series.ts'

export interface TimeSeriesTableProps {
  readonly label: string
  readonly unit: string
  readonly data: TimeSeries
  readonly timeZone: TimeZone
  /** Formats a value. The default formats it as an integer. */
  readonly format?: (value: number) => string
  readonly onClose: () => void
}

/** Shows the samples of a chart as a table, newest first, for keyboard users and screen readers. */
export function TimeSeriesTable({
  label,
  unit,
  data,
  timeZone,
  format = formatInteger,
  onClose,
}: TimeSeriesTableProps) {
  const rows = useMemo(() => [...data.timesMs.keys()].reverse(), [data.timesMs])
  const columns = useMemo(
    () => buildColumns(data, { unit, timeZone, format }),
    [data, unit, timeZone, format],
  )
  return (
    <Dialog
      name="charts/time-series-table"
      isOpen
      title={`${label} as a table`}
      width={Math.min(900, 280 + 130 * (columns.length - 1))}
      onClose={onClose}
      footer={
        <>
          <span className="fill row muted">
            {plural(rows.length, 'sample')}
            <CopyButton isSmall text={toTabSeparated(data)} what="as tab-separated lines" />
          </span>
          <Button onClick={onClose}>Close</Button>
        </>
      }
    >
      <div className="chart-table">
        <DataTable
          label={`${label} by time`}
          rows={rows}
          rowKey={(index) => String(data.timesMs[index])}
          columns={columns}
          storageKey="chart-table"
        />
      </div>
    </Dialog>
  )
}

/**
 * Builds the table columns. The table's `rows` array contains sample indexes. If there is only one series, an extra
 * column shows the change since the previous sample.
 */
function buildColumns(
  { timesMs, series }: TimeSeries,
  { unit, timeZone, format }: Required<Pick<TimeSeriesTableProps, 'unit' | 'timeZone' | 'format'>>,
): readonly Column<number>[] {
  const [onlySeries] = series
  const columns: Column<number>[] = [
    {
      id: 'time',
      header: 'Time',
      width: 190,
      isAlwaysVisible: true,
      cell: (index) => <span className="mono">{formatDateTime(timesMs[index] ?? 0, timeZone)}</span>,
    },
    ...series.map(
      ({ name, values }, seriesIndex): Column<number> => ({
        id: `series-${seriesIndex}`,
        header: series.length === 1 ? capitalize(unit) : name,
        width: 130,
        isNumeric: true,
        isAlwaysVisible: true,
        cell: (index) => numberCell(values[index] ?? null, false, format),
      }),
    ),
  ]
  if (series.length === 1 && onlySeries !== undefined) {
    columns.push({
      id: 'change',
      header: 'Change',
      width: 110,
      isNumeric: true,
      isAlwaysVisible: true,
      cell: (index) => numberCell(changeAt(onlySeries.values, index), true, format),
    })
  }
  return columns
}

function changeAt(values: readonly (number | null)[], index: number): number | null {
  const value = values[index] ?? null
  const previousValue = values[index - 1] ?? null
  return value === null || previousValue === null ? null : value - previousValue
}

function numberCell(value: number | null, isChange: boolean, format: (value: number) => string) {
  if (value === null) return <span className="muted">–</span>
  return `${isChange && value > 0 ? '+' : ''}${format(value)}`
}

function capitalize(text: string): string {
  return `${text.slice(0, 1).toUpperCase()}${text.slice(1)}`
}

/** Returns the table as text for a spreadsheet, oldest sample first. */
function toTabSeparated({ timesMs, series }: TimeSeries): string {
  const header = ['time', ...series.map(({ name }) => name)]
  const lines = timesMs.map((atMs, index) => [
    new Date(atMs).toISOString(),
    ...series.map(({ values }) => values[index] ?? ''),
  ])
  return [header, ...lines].map((cells) => cells.join('\t')).join('\n')
}
