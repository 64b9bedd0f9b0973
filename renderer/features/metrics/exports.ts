/** Exports charts as CSV and as Grafana dashboards. */

import { type CsvForm, formatCsvText } from '#broker/data'
import type { AppReader } from '#contract'
import type { MetricUnit } from '#contract/types/metric-catalog'
import type { TimeSeries } from '../../ui/charts/time-series.ts'
import { DASHBOARDS, formatChartTitle, withItem } from './dashboards.ts'

const GRAFANA_UNITS: Readonly<Record<MetricUnit, string>> = {
  count: 'short',
  records: 'short',
  'records/s': 'cps',
  s: 's',
  '/s': 'ops',
  bytes: 'bytes',
  'bytes/s': 'binBps',
  ms: 'ms',
  '%': 'percent',
}

/** Converts a chart to CSV. Missing samples become empty cells. */
export function chartToCsv({ timesMs, series }: TimeSeries, unit: MetricUnit, form: CsvForm): string {
  const header = ['time', ...series.map(({ name }) => formatCsvText(`${name} (${unit})`, form))]
  const rows = timesMs.map((timeMs, index) => [
    new Date(timeMs).toISOString(),
    ...series.map(({ values }) => values[index] ?? ''),
  ])
  return [header, ...rows].map((cells) => `${cells.join(',')}\n`).join('')
}

/**
 * Returns a Grafana dashboard with one row for each of Loupe's dashboards. A chart is omitted if any of its queries has
 * no PromQL equivalent, or if only the built-in brokers have its metric and `isLocal` is false.
 */
export async function createGrafanaDashboard(client: AppReader, isLocal: boolean): Promise<string> {
  const panels: object[] = []
  const datasource = { type: 'prometheus', uid: '$datasource' }
  let y = 0
  for (const { label, charts, filter } of DASHBOARDS) {
    panels.push({ type: 'row', title: label, gridPos: { x: 0, y: y++, w: 24, h: 1 } })
    let panelCount = 0
    for (const chart of charts.map((baseChart) => withItem(baseChart, filter?.initialItem ?? ''))) {
      const expressions = await client.metrics.promql({ queries: [...chart.queries] })
      if (expressions.includes(null) || (!isLocal && chart.definition.source?.mbean.startsWith('loupe:')))
        continue
      panels.push({
        type: 'timeseries',
        title: formatChartTitle(chart),
        description: chart.text,
        datasource,
        gridPos: { x: (panelCount % 3) * 8, y: y + Math.floor(panelCount / 3) * 7, w: 8, h: 7 },
        fieldConfig: { defaults: { unit: GRAFANA_UNITS[chart.definition.unit], min: 0 }, overrides: [] },
        targets: expressions.map((expr, index) => ({
          refId: String.fromCharCode(65 + index),
          expr,
          legendFormat: chart.queries[index]?.label ?? '__auto',
        })),
      })
      panelCount += 1
    }
    y += Math.ceil(panelCount / 3) * 7
  }
  const dashboard = {
    title: 'Kafka',
    schemaVersion: 39,
    graphTooltip: 1,
    time: { from: 'now-1h', to: 'now' },
    templating: { list: [{ name: 'datasource', type: 'datasource', query: 'prometheus' }] },
    panels: panels.map((panel, index) => ({ id: index + 1, ...panel })),
  }
  return JSON.stringify(dashboard, null, 2)
}
