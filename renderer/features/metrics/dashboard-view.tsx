import { ChevronDown } from 'lucide-react'
import { z } from 'zod'
import { usePageState } from '../../navigation/page-state.ts'
import { Button } from '../../ui/button.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { type ChartContext, nodeLabel } from './chart-context.ts'
import { ChartStack } from './chart-stack.tsx'
import { type Dashboard, resolvePinnedChart, withItem } from './dashboards.ts'
import { LoadingLines } from './loading-lines.tsx'
import { useSeriesNames } from './queries.ts'

const Selection = z.object({ item: z.string(), nodes: z.array(z.string()) })

/** A placeholder value for the “All” option, because the select component does not accept an empty value. */
const ALL_OPTION = '\n'

/** The charts of a dashboard, and its filters. */
export function DashboardView({
  dashboard,
  chartContext,
}: {
  readonly dashboard: Dashboard
  readonly chartContext: ChartContext
}) {
  const { id, filter, hasNodeFilter } = dashboard
  const [{ item, nodes }, setSelection] = usePageState<z.infer<typeof Selection>>(
    `selection.${id}`,
    { item: filter?.initialItem ?? '', nodes: [] },
    (storedValue) => Selection.safeParse(storedValue).data ?? null,
  )
  const charts = dashboard.charts
    .map((chart) => withItem(chart, item))
    .map((chart) =>
      nodes.length === 0 ? chart : { ...chart, queries: chart.queries.map((query) => ({ ...query, nodes })) },
    )
  return (
    <>
      {(filter !== undefined || hasNodeFilter) && (
        <div className="page-toolbar">
          {filter !== undefined && (
            <ItemFilter
              filter={filter}
              item={item}
              onChange={(next) => setSelection({ item: next, nodes })}
            />
          )}
          {hasNodeFilter && (
            <NodeFilter nodes={nodes} onChange={(next) => setSelection({ item, nodes: next })} />
          )}
        </div>
      )}
      <ChartStack name={id} charts={charts} chartContext={chartContext} />
    </>
  )
}

export function PinnedView({ chartContext }: { readonly chartContext: ChartContext }) {
  const charts = chartContext.status?.pins.flatMap((pin) => resolvePinnedChart(pin) ?? [])
  if (charts === undefined) return <LoadingLines />
  if (charts.length === 0)
    return (
      <EmptyState title="No pinned charts">
        Click the title of any chart, and then choose “Pin”. You can also open “All MBeans” under “More”, and
        pin any numeric attribute.
      </EmptyState>
    )
  return <ChartStack name="pinned" charts={charts} chartContext={chartContext} />
}

function ItemFilter({
  filter,
  item,
  onChange,
}: {
  readonly filter: NonNullable<Dashboard['filter']>
  readonly item: string
  readonly onChange: (item: string) => void
}) {
  const itemNames = [...new Set([...useSeriesNames(filter.metric, 'item'), item])].filter(Boolean)
  const options = [
    ...(filter.allOptionLabel === undefined ? [] : [{ value: ALL_OPTION, label: filter.allOptionLabel }]),
    ...itemNames.map((name) => ({ value: name, label: name })),
  ]
  return (
    <SelectField
      isSearchable
      ariaLabel={filter.label}
      width={Math.min(560, Math.max(220, 56 + 7 * Math.max(0, ...itemNames.map(({ length }) => length))))}
      value={item || ALL_OPTION}
      options={options}
      onChange={(value) => onChange(value === ALL_OPTION ? '' : value)}
    />
  )
}

function NodeFilter({
  nodes,
  onChange,
}: {
  readonly nodes: readonly string[]
  readonly onChange: (nodes: string[]) => void
}) {
  const nodeNames = [
    ...new Set([...useSeriesNames('leaders', 'node'), ...useSeriesNames('requests', 'node'), ...nodes]),
  ]
  return (
    <MenuButton
      entries={[
        { id: ALL_OPTION, label: 'All nodes', isChecked: nodes.length === 0, onSelect: () => onChange([]) },
        { caption: 'Select two nodes to compare them' },
        ...nodeNames.map((name) => ({
          id: name,
          label: nodeLabel(name),
          isChecked: nodes.includes(name),
          onSelect: () =>
            onChange(nodeNames.filter((nodeName) => nodes.includes(nodeName) !== (nodeName === name))),
        })),
      ]}
    >
      <Button>
        {nodes.length > 3 ? `${nodes.length} nodes` : nodes.map(nodeLabel).join(', ') || 'All nodes'}
        <ChevronDown size={14} />
      </Button>
    </MenuButton>
  )
}
