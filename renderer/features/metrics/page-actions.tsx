import { ChevronDown, Ellipsis, Pause, Play, X } from 'lucide-react'
import { formatDuration } from '#broker/data'
import { isLocalId } from '#contract/values'
import { saveFile } from '../../lib/save-file.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { type ChartContext, formatTimeOrDateTime } from './chart-context.ts'
import { createGrafanaDashboard } from './exports.ts'
import { COMPARISON_OPTIONS, TIME_SPAN_OPTIONS, type useTimeRange } from './use-time-range.ts'

/** Header controls of the Metrics page: select the time range, compare it with an earlier period, and export. */
export function PageActions({
  time,
  chartContext,
}: {
  readonly time: ReturnType<typeof useTimeRange>
  readonly chartContext: ChartContext
}) {
  const { range, compareMs } = time
  const isLive = time.fixed === null
  const comparisons = [[range.toMs - range.fromMs, 'The previous range'] as const, ...COMPARISON_OPTIONS]
  return (
    <>
      {compareMs !== 0 && (
        <Button variant="quiet" title="End the comparison" onClick={() => time.compare(0)}>
          Dashed: {formatDuration(Math.abs(compareMs))} {compareMs > 0 ? 'earlier' : 'later'}
          <X size={14} />
        </Button>
      )}
      <MenuButton
        position="bottom-end"
        entries={[
          ...TIME_SPAN_OPTIONS.map(([spanMs, name]) => ({
            id: name,
            label: `Last ${name}`,
            isChecked: isLive && spanMs === time.spanMs,
            onSelect: () => time.showLast(spanMs),
          })),
          'divider',
          { caption: 'Compare with' },
          ...comparisons.map(([shiftMs, label]) => ({
            id: label,
            label,
            isChecked: shiftMs === compareMs,
            onSelect: () => time.compare(shiftMs === compareMs ? 0 : shiftMs),
          })),
        ]}
      >
        <Button>
          {isLive
            ? `Last ${TIME_SPAN_OPTIONS.find(([spanMs]) => spanMs === time.spanMs)?.[1] ?? formatDuration(time.spanMs)}`
            : `${formatTimeOrDateTime(range.fromMs, chartContext.timeZone)} to ${formatTimeOrDateTime(range.toMs, chartContext.timeZone)}`}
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
              chartContext.runAction(async ({ client, connectionId }) =>
                saveFile(
                  'kafka-dashboard.json',
                  await createGrafanaDashboard(client, isLocalId(connectionId)),
                ),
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
