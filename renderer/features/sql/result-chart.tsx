import { ChevronDown } from 'lucide-react'
import { lazy, Suspense, useCallback, useMemo, useRef, useState } from 'react'
import { z } from 'zod'
import type { SqlColumn, SqlRow } from '#contract/sql'
import { usePageState } from '../../navigation/page-state.ts'
import { Button } from '../../ui/button.tsx'
import type { DataTableHandle } from '../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { type ChartAxes, type Crosshair, chartModel, defaultAxes, numberColumns } from './chart-model.ts'
import { ResultGrid } from './result-grid.tsx'

const Plot = lazy(async () => ({ default: (await import('./result-plot.tsx')).ResultPlot }))
const StoredAxes = z.object({ x: z.string(), y: z.string(), series: z.string() })

interface ChartProps {
  readonly columns: readonly SqlColumn[]
  readonly rows: readonly SqlRow[]
  readonly isLoading: boolean
}

/** The chart, with or without the grid. The crosshair marks its rows in the grid, and the active row moves the crosshair. */
export function ResultChart({ hasGrid, ...result }: ChartProps & { readonly hasGrid: boolean }) {
  const { columns, rows } = result
  const { chart, setChosen } = useChart(result)
  const grid = useRef<DataTableHandle>(null)
  const [activeIndex, setActiveIndex] = useState<number | null>(null)
  const x = columns.findIndex(({ name }) => name === chart?.axes.x)
  const highlightedLabel = rows[activeIndex ?? -1]?.[x] ?? undefined
  const onPointHover = useCallback(
    (label: string) => grid.current?.activate(String(rows.findIndex((row) => row[x] === label))),
    [rows, x],
  )
  return (
    <>
      {hasGrid && (
        <ResultGrid
          {...result}
          ref={grid}
          onActiveChange={setActiveIndex}
          rowTone={(index) =>
            highlightedLabel !== undefined && rows[index]?.[x] === highlightedLabel ? 'marked' : undefined
          }
        />
      )}
      <ChartFrame
        columns={columns}
        chart={chart}
        setChosen={setChosen}
        highlightedLabel={hasGrid ? highlightedLabel : undefined}
        onPointHover={onPointHover}
      />
    </>
  )
}

function useChart({ columns, rows }: ChartProps) {
  const [chosen, setChosen] = usePageState<ChartAxes | null>(
    'axes',
    null,
    (stored) => StoredAxes.safeParse(stored).data ?? null,
  )
  const chart = useMemo(() => {
    const fits =
      chosen !== null &&
      Object.values(chosen).every((name) => name === '' || columns.some((column) => column.name === name))
    const axes = fits ? chosen : defaultAxes(columns)
    return axes && { axes, model: chartModel(columns, rows, axes) }
  }, [chosen, columns, rows])
  return { chart, setChosen }
}

function ChartFrame({
  columns,
  chart,
  setChosen,
  ...crosshair
}: Pick<ChartProps, 'columns'> & ReturnType<typeof useChart> & Crosshair) {
  if (chart === null)
    return <EmptyState title="No numbers to draw">Add a column with numbers, such as count(*).</EmptyState>
  const { axes, model } = chart
  const picker = (axis: keyof ChartAxes, options: readonly { readonly name: string }[]) => (
    <MenuButton
      entries={options.map(({ name }) => ({
        id: name,
        label: name || 'nothing',
        onSelect: () => setChosen({ ...axes, [axis]: name }),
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
        {picker('y', numberColumns(columns))} by {picker('x', columns)} split by{' '}
        {picker('series', [{ name: '' }, ...columns])}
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
