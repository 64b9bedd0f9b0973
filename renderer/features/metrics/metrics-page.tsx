import { useState } from 'react'
import { z } from 'zod'
import { plural } from '#broker/data'
import { type AlertRule, countFiringAlerts } from '#contract/kafka/metrics'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useAlerts } from '../../domain/health/use-cluster-health.ts'
import { errorMessage, LoadFailure } from '../../domain/requests/describe-error.tsx'
import { useSearchState } from '../../navigation/navigation.tsx'
import { Button } from '../../ui/button.tsx'
import { Page } from '../../ui/layout/page.tsx'
import { PageTabs } from '../../ui/layout/page-tabs.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { TabPanel } from '../../ui/layout/tabs.tsx'
import { AlertsView } from './alerts-view.tsx'
import { type ChartContext, formatTimeOrDateTime, nodeLabel } from './chart-context.ts'
import { DashboardView, PinnedView } from './dashboard-view.tsx'
import { DASHBOARDS } from './dashboards.ts'
import { EndpointsDialog } from './endpoints-dialog.tsx'
import { HealthSummary } from './health-summary.tsx'
import { LoadingLines } from './loading-lines.tsx'
import { MBeansView } from './mbeans-view.tsx'
import { PageActions } from './page-actions.tsx'
import { useMetricsAction, useMetricsQuery, useMetricsStatus } from './queries.ts'
import { RuleDialog } from './rule-dialog.tsx'
import { useTimeRange } from './use-time-range.ts'
import '../../ui/charts/charts.css'
import './metrics.css'
import { Notice } from '../../ui/notice.tsx'

const VIEWS = [
  { value: 'pinned', label: 'Pinned' },
  ...DASHBOARDS.map(({ id, label }) => ({ value: id, label })),
  { value: 'alerts', label: 'Alerts' },
  { value: 'mbeans', label: 'All MBeans' },
]
const COMMON_VIEWS = new Set(['health', 'brokers', 'topics', 'groups', 'alerts'])
const SearchParams = z.object({ view: z.enum(VIEWS.map(({ value }) => value)).catch('health') })
const TABS_ID = 'metrics'

/** The dashboards, alerts and MBeans of a cluster. */
export function MetricsPage() {
  const [{ view }, setSearch] = useSearchState(SearchParams)
  const { timeZone } = useSettings().settings
  const { data: status, error, refetch } = useMetricsStatus()
  const { data: alerts } = useAlerts()
  const time = useTimeRange(status?.sampledAtMs ?? null)
  const { range } = time
  const { data: events = [] } = useMetricsQuery(
    ['events'],
    ({ client, connectionId }, options) => client.metrics.events({ connectionId, ...range }, options),
    { version: range },
  )
  const [editedRule, setEditedRule] = useState<Partial<AlertRule> | null>(null)
  const [isEditingEndpoints, setIsEditingEndpoints] = useState(false)
  const action = useMetricsAction()
  const chartContext: ChartContext = {
    ...time,
    timeZone,
    status,
    rules: alerts?.rules ?? [],
    events,
    editRule: setEditedRule,
    editEndpoints: () => setIsEditingEndpoints(true),
    runAction: action.mutate,
  }
  const dashboard = DASHBOARDS.find(({ id }) => id === view)
  const firingCount = alerts === undefined ? 0 : countFiringAlerts(alerts)
  const failedEndpoints = status?.endpoints.filter(({ problem }) => problem !== null) ?? []
  const tabs = VIEWS.map((tab) => ({
    ...tab,
    isRare: !COMMON_VIEWS.has(tab.value),
    ...(tab.value === 'alerts' && firingCount > 0 && { count: firingCount }),
  }))
  if (status === undefined && error !== null)
    return (
      <Page title="Metrics">
        <LoadFailure what="Metrics" error={error} onRetry={() => void refetch()} />
      </Page>
    )
  return (
    <Page
      title="Metrics"
      toolbar={
        <>
          <div className="page-summary">
            <HealthSummary chartContext={chartContext} />
          </div>
          <PageActions time={time} chartContext={chartContext} />
        </>
      }
      views={
        <PageTabs
          id={TABS_ID}
          label="Dashboards"
          value={view}
          options={tabs}
          onChange={(next) => setSearch({ view: next })}
        />
      }
    >
      {action.isError && (
        <Notice role="status" onDismiss={action.reset}>
          <span className="fill">{errorMessage(action.error)}</span>
        </Notice>
      )}
      {status?.storageProblem && (
        <Notice role="status">Samples are not saved, but alerts still work. {status.storageProblem}</Notice>
      )}
      {failedEndpoints.length > 0 && (
        <Notice role="status">
          <span className="fill">{`No metrics from ${failedEndpoints.map(({ node }) => nodeLabel(node)).join(', ')}. ${failedEndpoints[0]?.problem}`}</span>
          <Button isSmall onClick={chartContext.editEndpoints}>
            Show endpoints
          </Button>
        </Notice>
      )}
      <TabPanel id={TABS_ID} value={view}>
        {dashboard !== undefined && (
          <DashboardView key={view} dashboard={dashboard} chartContext={chartContext} />
        )}
        {view === 'pinned' && <PinnedView chartContext={chartContext} />}
        {view === 'alerts' &&
          (alerts === undefined ? (
            <LoadingLines />
          ) : (
            <AlertsView listing={alerts} chartContext={chartContext} />
          ))}
        {view === 'mbeans' && <MBeansView chartContext={chartContext} />}
      </TabPanel>
      {status?.sampledAtMs && (
        <StatusBarText>
          <span>Sampled at {formatTimeOrDateTime(status.sampledAtMs, timeZone)}, every 10 s</span>
          <span>
            Admin API
            {status.endpoints.length > 0 &&
              ` and ${plural(status.endpoints.length, 'metrics endpoint', 'metrics endpoints')}`}
          </span>
          {dashboard !== undefined && <span>Drag to zoom</span>}
        </StatusBarText>
      )}
      {editedRule !== null && <RuleDialog initial={editedRule} onClose={() => setEditedRule(null)} />}
      {isEditingEndpoints && (
        <EndpointsDialog endpoints={status?.endpoints ?? []} onClose={() => setIsEditingEndpoints(false)} />
      )}
    </Page>
  )
}
