import { ChevronDown } from 'lucide-react'
import { lazy, Suspense, useCallback, useMemo, useRef, useState } from 'react'
import { z } from 'zod'
import type { SqlColumn, SqlRow } from '#contract/kafka/sql'
import { usePageState } from '../../navigation/page-state.ts'
import { Button } from '../../ui/button.tsx'
import type { DataTableHandle } from '../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import {
  buildChartModel,
  type ChartAxes,
  type Crosshair,
  chooseDefaultAxes,
  getNumericColumns,
} from './chart-model.ts'
import { ResultGrid } from './result-grid.tsx'

const Plot = lazy(async () => ({ default: (await import('./result-plot.tsx')).ResultPlot }))
const StoredAxes = z.object({ x: z.string(), y: z.string(), series: z.string() })

interface ChartProps {
  readonly columns: readonly SqlColumn[]
  readonly rows: readonly SqlRow[]
  readonly isLoading: boolean
}

/**
 * Shows a query result as a chart, optionally with the result grid. Hovering over a point highlights its rows in the
 * grid, and selecting a row moves the chart's crosshair.
 */
export function ResultChart({ showsGrid, ...result }: ChartProps & { readonly showsGrid: boolean }) {
  const { columns, rows } = result
  const { chart, setSelectedAxes } = useChart(result)
  const grid = useRef<DataTableHandle>(null)
  const [activeIndex, setActiveIndex] = useState<number | null>(null)
  const xColumnIndex = columns.findIndex(({ name }) => name === chart?.axes.x)
  const highlightedLabel = rows[activeIndex ?? -1]?.[xColumnIndex] ?? undefined
  const onPointHover = useCallback(
    (label: string) => grid.current?.activate(String(rows.findIndex((row) => row[xColumnIndex] === label))),
    [rows, xColumnIndex],
  )
  return (
    <>
      {showsGrid && (
        <ResultGrid
          {...result}
          ref={grid}
          onActiveChange={setActiveIndex}
          rowTone={(index) =>
            highlightedLabel !== undefined && rows[index]?.[xColumnIndex] === highlightedLabel
              ? 'marked'
              : undefined
          }
        />
      )}
      <ChartFrame
        columns={columns}
        chart={chart}
        setSelectedAxes={setSelectedAxes}
        highlightedLabel={showsGrid ? highlightedLabel : undefined}
        onPointHover={onPointHover}
      />
    </>
  )
}

function useChart({ columns, rows }: ChartProps) {
  const [selectedAxes, setSelectedAxes] = usePageState<ChartAxes | null>(
    'axes',
    null,
    (stored) => StoredAxes.safeParse(stored).data ?? null,
  )
  const chart = useMemo(() => {
    const areAxesValid =
      selectedAxes !== null &&
      Object.values(selectedAxes).every(
        (name) => name === '' || columns.some((column) => column.name === name),
      )
    const axes = areAxesValid ? selectedAxes : chooseDefaultAxes(columns)
    return axes && { axes, model: buildChartModel(columns, rows, axes) }
  }, [selectedAxes, columns, rows])
  return { chart, setSelectedAxes }
}

function ChartFrame({
  columns,
  chart,
  setSelectedAxes,
  ...crosshair
}: Pick<ChartProps, 'columns'> & ReturnType<typeof useChart> & Crosshair) {
  if (chart === null)
    return <EmptyState title="No numeric column to plot">Add a numeric column, such as count(*).</EmptyState>
  const { axes, model } = chart
  const renderAxisPicker = (axis: keyof ChartAxes, options: readonly { readonly name: string }[]) => (
    <MenuButton
      entries={options.map(({ name }) => ({
        id: name,
        label: name || 'nothing',
        onSelect: () => setSelectedAxes({ ...axes, [axis]: name }),
      }))}
    >
      <Button isSmall variant="quiet">
        <strong>{axes[axis] || 'nothing'}</strong>
        <ChevronDown size={12} />
      </Button>
    </MenuButton>
  )
  const label = `${axes.y} by ${axes.x}`
  return (
    <figure className="sql-chart sql-column" aria-label={label}>
      <div className="sql-axes secondary">
        {renderAxisPicker('y', getNumericColumns(columns))} by {renderAxisPicker('x', columns)} split by{' '}
        {renderAxisPicker('series', [{ name: '' }, ...columns])}
      </div>
      <div className="sql-plot">
        <Suspense>
          <Plot model={model} label={label} {...crosshair} />
        </Suspense>
      </div>
      {model.note !== '' && <figcaption className="secondary">{model.note}</figcaption>}
    </figure>
  )
}
