import { ChevronDown, Ellipsis, Pause, Play, X } from 'lucide-react'
import { formatDuration } from '../../lib/format-duration.ts'
import { saveFile } from '../../lib/save-file.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { type ChartContext, formatMoment } from './chart-context.ts'
import { grafanaDashboard } from './exports.ts'
import { COMPARISONS, SPANS, type useTimeRange } from './use-time-range.ts'

/** Header controls of the Metrics page: select the time range, compare it with an earlier period, and export. */
export function PageActions({
  time,
  chartContext,
}: {
  readonly time: ReturnType<typeof useTimeRange>
  readonly chartContext: ChartContext
}) {
  const { range, compareMs: comparisonShiftMs } = time
  const isLive = time.fixed === null
  const comparisons = [[range.toMs - range.fromMs, 'The previous range'] as const, ...COMPARISONS]
  return (
    <>
      {comparisonShiftMs !== 0 && (
        <Button variant="quiet" title="End the comparison" onClick={() => time.compare(0)}>
          Dashed: {formatDuration(Math.abs(comparisonShiftMs))} {comparisonShiftMs > 0 ? 'earlier' : 'later'}
          <X size={14} />
        </Button>
      )}
      <MenuButton
        position="bottom-end"
        entries={[
          ...SPANS.map(([spanMs, name]) => ({
            id: name,
            label: `Last ${name}`,
            isChecked: isLive && spanMs === time.spanMs,
            onSelect: () => time.showLast(spanMs),
          })),
          'divider',
          { caption: 'Compare with' },
          ...comparisons.map(([earlierMs, label]) => ({
            id: label,
            label,
            isChecked: earlierMs === comparisonShiftMs,
            onSelect: () => time.compare(earlierMs === comparisonShiftMs ? 0 : earlierMs),
          })),
        ]}
      >
        <Button>
          {isLive
            ? `Last ${SPANS.find(([spanMs]) => spanMs === time.spanMs)?.[1] ?? formatDuration(time.spanMs)}`
            : `${formatMoment(range.fromMs, chartContext.timeZone)} to ${formatMoment(range.toMs, chartContext.timeZone)}`}
          <ChevronDown size={14} />
        </Button>
      </MenuButton>
      <IconButton
        label={isLive ? 'Pause the charts' : 'Return to now'}
        icon={isLive ? <Pause size={16} /> : <Play size={16} />}
        onClick={() => time.zoom(isLive ? range : null)}
      />
      <MenuButton
        position="bottom-end"
        entries={[
          { id: 'endpoints', label: 'Metrics endpoints…', onSelect: chartContext.editEndpoints },
          'divider',
          {
            id: 'grafana',
            label: 'Export a Grafana dashboard',
            onSelect: () =>
              chartContext.runAction(async ({ client }) =>
                saveFile('kafka-dashboard.json', await grafanaDashboard(client)),
              ),
          },
          {
            id: 'rules',
            label: 'Export Prometheus rules',
            onSelect: () =>
              chartContext.runAction(async ({ client, connectionId }) =>
                saveFile('kafka-rules.yml', (await client.metrics.exportRules({ connectionId })).yaml),
              ),
          },
        ]}
      >
        <IconButton label="More actions" icon={<Ellipsis size={16} />} />
      </MenuButton>
    </>
  )
}
