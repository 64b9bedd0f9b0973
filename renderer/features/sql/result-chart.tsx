import { ChevronDown } from 'lucide-react'
import { lazy, Suspense, useMemo } from 'react'
import { z } from 'zod'
import type { SqlColumn, SqlRow } from '#contract/sql'
import { usePageState } from '../../navigation/page-state.ts'
import { Button } from '../../ui/button.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { type ChartAxes, chartModel, defaultAxes, numberColumns } from './chart-model.ts'

const Plot = lazy(async () => ({ default: (await import('./result-plot.tsx')).ResultPlot }))
const StoredAxes = z.object({ x: z.string(), y: z.string(), series: z.string() })

export function ResultChart({
  columns,
  rows,
}: {
  readonly columns: readonly SqlColumn[]
  readonly rows: readonly SqlRow[]
}) {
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
          <Plot model={model} label={label} />
        </Suspense>
      </div>
      {model.note !== '' && <figcaption className="secondary">{model.note}</figcaption>}
    </figure>
  )
}
