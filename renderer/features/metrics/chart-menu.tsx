import { ChevronDown } from 'lucide-react'
import { type RefObject, useState } from 'react'
import { CsvForm } from '#broker/data'
import { AppError } from '#contract/errors'
import type { AlertRule } from '#contract/kafka/metrics'
import { formatValue } from '#logic/health/metric-value'
import { copyText } from '../../lib/clipboard.ts'
import { saveFile } from '../../lib/save-file.ts'
import { TimeSeriesTable } from '../../ui/charts/time-series-table.tsx'
import { MenuButton, type MenuEntry } from '../../ui/menu.tsx'
import type { ChartContext } from './chart-context.ts'
import { renderChartPng } from './chart-png.ts'
import { type Chart, formatChartTitle } from './dashboards.ts'
import { chartToCsv } from './exports.ts'
import type { ChartData } from './use-chart-data.ts'

interface ChartMenuProps {
  readonly chart: Chart
  readonly chartContext: ChartContext
  /** Undefined if the chart has no samples. */
  readonly data: ChartData | undefined
  readonly rule: AlertRule | undefined
  readonly plotRef: RefObject<HTMLElement | null>
}

/** The chart title, which opens the chart's menu. */
export function ChartMenu({ chart, chartContext, data, rule, plotRef }: ChartMenuProps) {
  const [isTableOpen, setIsTableOpen] = useState(false)
  const { definition, item } = chart
  const title = formatChartTitle(chart)
  const fileName = title.toLowerCase().replace(/\W+/g, '-')
  const isPinned =
    chartContext.status?.pins.some((pin) => pin.chart === chart.id && pin.item === item) ?? false
  const disabledReason = data === undefined ? 'The chart has no samples.' : null
  const allData = data && { timesMs: data.timesMs, series: [...data.series, ...data.otherSeries] }
  const menuEntries: MenuEntry[] = [
    {
      id: 'pin',
      label: isPinned ? 'Unpin' : 'Pin',
      onSelect: () =>
        chartContext.runAction(({ client, connectionId }) =>
          client.metrics.pin({ connectionId, pin: { chart: chart.id, item }, isPinned: !isPinned }),
        ),
    },
    {
      id: 'alert',
      label: rule === undefined ? 'Add alert rule…' : 'Edit alert rule…',
      onSelect: () =>
        chartContext.editRule(
          rule ?? {
            metric: chart.queries[0]?.metric ?? '',
            item,
            comparison: definition.combine === 'min' ? 'below' : 'above',
          },
        ),
    },
    { id: 'table', label: 'Show as a table', disabledReason, onSelect: () => setIsTableOpen(true) },
    'divider',
    {
      id: 'promql',
      label: 'Copy as PromQL',
      onSelect: () =>
        chartContext.runAction(async ({ client }) => {
          const promql = (await client.metrics.promql({ queries: [...chart.queries] })).join('\n').trim()
          if (promql === '') throw new AppError('unsupported', `Prometheus has no series for “${title}”.`)
          if (!(await copyText(promql)))
            throw new AppError('unsupported', `The clipboard is not available. The query is: ${promql}`)
        }),
    },
    {
      id: 'png',
      label: 'Save as PNG',
      disabledReason,
      onSelect: () =>
        chartContext.runAction(async () => {
          if (plotRef.current !== null && data !== undefined)
            saveFile(
              `${fileName}.png`,
              await renderChartPng(plotRef.current, { ...chartContext, title, data }),
            )
        }),
    },
    ...CsvForm.options.map((form) => ({
      id: form,
      label: form === 'raw' ? 'Save as raw CSV' : 'Save as CSV',
      disabledReason,
      onSelect: () => allData && saveFile(`${fileName}.csv`, chartToCsv(allData, definition.unit, form)),
    })),
  ]
  return (
    <>
      <MenuButton entries={menuEntries}>
        <button type="button" className="metric-title">
          {title}
          <ChevronDown size={12} />
        </button>
      </MenuButton>
      {isTableOpen && allData !== undefined && (
        <TimeSeriesTable
          label={title}
          unit="value"
          data={allData}
          timeZone={chartContext.timeZone}
          format={(value) => formatValue(value, definition.unit)}
          onClose={() => setIsTableOpen(false)}
        />
      )}
    </>
  )
}
