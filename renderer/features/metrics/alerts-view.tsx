import { Ellipsis } from 'lucide-react'
import { useState } from 'react'
import { formatDuration } from '#broker/data'
import {
  type Alert,
  type AlertListing,
  type AlertRule,
  describeBound,
  type RuleState,
} from '#contract/kafka/metrics'
import { resolveMetricDefinition } from '#contract/types/metric-catalog'
import { formatExactValue, formatValue } from '#logic/health/metric-value'
import { useDeletionConfirmation } from '../../domain/changes/guarded-action.tsx'
import { nowMs } from '../../lib/now.ts'
import { Badge, StateDot, type StateDotProps } from '../../ui/badge.tsx'
import { Button, IconButton, NewButton } from '../../ui/button.tsx'
import { PageScroll } from '../../ui/layout/page.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { Notice } from '../../ui/notice.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { type ChartContext, formatTimeOrDateTime } from './chart-context.ts'
import { WebhookDialog } from './webhook-dialog.tsx'

const STATE_DOTS: Readonly<Record<RuleState, StateDotProps>> = {
  ok: { tone: 'good', label: 'OK' },
  pending: { tone: 'notice', label: 'Pending' },
  firing: { tone: 'bad', label: 'Firing' },
  noData: { tone: 'unknown', label: 'Missing samples' },
  off: { tone: 'unknown', label: 'Off' },
}
const SEVERITY_LABELS = { warning: 'Warning', critical: 'Critical' } as const
const SILENCE_OPTIONS = [
  [3_600_000, 'Silence for 1 hour'],
  [86_400_000, 'Silence for 24 hours'],
] as const

/** Lists the alert rules and the history of fired alerts. */
export function AlertsView({
  listing,
  chartContext,
}: {
  readonly listing: AlertListing
  readonly chartContext: ChartContext
}) {
  const { rules, history, webhook } = listing
  const [isEditingWebhook, setIsEditingWebhook] = useState(false)
  return (
    <>
      {webhook?.isStopped && (
        <Notice tone="bad" role="alert">
          <span className="fill">
            Loupe has stopped posting alerts, because {webhook.problem} The webhook was probably deleted, or
            its token revoked.
          </span>
          <Button isSmall onClick={() => setIsEditingWebhook(true)}>
            Edit webhook
          </Button>
        </Notice>
      )}
      <PageScroll>
        <div className="row">
          <p className="fill secondary">
            Alerts work only while Loupe is running and this connection is open.{' '}
            {listing.hasDesktopNotifications
              ? 'They appear as desktop notifications.'
              : 'Desktop notifications need the desktop app.'}
          </p>
          <Button onClick={() => setIsEditingWebhook(true)}>
            {webhook === null ? 'Add webhook' : `Webhook: ${webhook.host}`}
          </Button>
          <NewButton noun="rule" onClick={() => chartContext.editRule({})} />
        </div>
        {webhook?.problem && !webhook.isStopped && (
          <StateDot tone="bad" label={`The last notification was not delivered. ${webhook.problem}`} />
        )}
        <PlainTable className="metric-table">
          <caption>Rules</caption>
          <thead>
            <tr>
              <th>Name</th>
              <th>State</th>
              <th>Condition</th>
              <th>Severity</th>
              <th>
                <span className="visually-hidden">Actions</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {rules.map((rule) => (
              <RuleRow
                key={rule.id}
                rule={rule}
                isKeptLocal={webhook?.postsUnreachable === false && rule.metric === 'cluster_unreachable'}
                chartContext={chartContext}
              />
            ))}
          </tbody>
        </PlainTable>
        <PlainTable className="metric-table">
          <caption>History</caption>
          <thead>
            <tr>
              <th>Name</th>
              <th>Started</th>
              <th>Duration</th>
              <th>Value at the start</th>
              <th>Severity</th>
            </tr>
          </thead>
          <tbody>
            {history.map((alert) => (
              <HistoryRow
                key={`${alert.ruleId} ${alert.subject} ${alert.startedAtMs}`}
                alert={alert}
                chartContext={chartContext}
              />
            ))}
            {history.length === 0 && (
              <tr>
                <td colSpan={5} className="muted">
                  No rule has fired yet.
                </td>
              </tr>
            )}
          </tbody>
        </PlainTable>
        {isEditingWebhook && <WebhookDialog saved={webhook} onClose={() => setIsEditingWebhook(false)} />}
      </PageScroll>
    </>
  )
}

function RuleRow({
  rule,
  isKeptLocal,
  chartContext,
}: {
  readonly rule: AlertListing['rules'][number]
  readonly isKeptLocal: boolean
  readonly chartContext: ChartContext
}) {
  const { title = '', unit = 'count' } = resolveMetricDefinition(rule.metric) ?? {}
  const updateRule = (change: Partial<AlertRule>) =>
    chartContext.runAction(({ client, connectionId }) =>
      client.metrics.saveRule({ connectionId, rule: { ...rule, ...change } }),
    )
  const confirmDeletion = useDeletionConfirmation()
  const isSilenced = rule.silencedUntilMs > nowMs()
  return (
    <tr>
      <th scope="row" data-wraps>
        {rule.name}
      </th>
      <td>
        <div className="row">
          <StateDot {...STATE_DOTS[rule.state]} />
          {isSilenced && (
            <Badge>Silenced until {formatTimeOrDateTime(rule.silencedUntilMs, chartContext.timeZone)}</Badge>
          )}
        </div>
      </td>
      <td data-wraps>
        {rule.metric === 'group_stuck'
          ? `${rule.item || 'A group'} is stuck`
          : rule.metric === 'cluster_unreachable' && rule.comparison === 'above' && rule.threshold < 1
            ? 'The cluster does not answer'
            : `${title}${rule.item && ` of ${rule.item}`} ${rule.comparison === 'above' ? '>' : '<'} ${formatExactValue(rule.threshold, unit)}`}
        {rule.forMs > 0 && ` for ${formatDuration(rule.forMs)}`}
        {isKeptLocal && <span className="secondary"> (not posted to the webhook)</span>}
      </td>
      <td>{SEVERITY_LABELS[rule.severity]}</td>
      <td className="metric-actions">
        <MenuButton
          position="bottom-end"
          entries={[
            { id: 'edit', label: 'Edit…', onSelect: () => chartContext.editRule(rule) },
            ...(isSilenced
              ? [
                  {
                    id: 'resume',
                    label: 'End the silence',
                    onSelect: () => updateRule({ silencedUntilMs: 0 }),
                  },
                ]
              : SILENCE_OPTIONS.map(([durationMs, label]) => ({
                  id: label,
                  label,
                  onSelect: () => updateRule({ silencedUntilMs: nowMs() + durationMs }),
                }))),
            {
              id: 'enable',
              label: rule.isEnabled ? 'Turn off' : 'Turn on',
              onSelect: () => updateRule({ isEnabled: !rule.isEnabled }),
            },
            'divider',
            {
              id: 'delete',
              label: 'Delete…',
              isDanger: true,
              onSelect: () =>
                confirmDeletion(
                  {
                    title: 'Delete alert rule',
                    description: `Loupe deletes the rule ${rule.name}. To keep it for later, turn it off instead.`,
                  },
                  () =>
                    chartContext.runAction(({ client, connectionId }) =>
                      client.metrics.deleteRule({ connectionId, id: rule.id }),
                    ),
                ),
            },
          ]}
        >
          <IconButton isSmall label={`${rule.name} actions`} icon={<Ellipsis size={15} />} />
        </MenuButton>
      </td>
    </tr>
  )
}

function HistoryRow({ alert, chartContext }: { readonly alert: Alert; readonly chartContext: ChartContext }) {
  const { startedAtMs, endedAtMs, subject } = alert
  return (
    <tr>
      <th scope="row" data-wraps>
        {alert.name}
      </th>
      <td>{formatTimeOrDateTime(startedAtMs, chartContext.timeZone)}</td>
      <td>
        {endedAtMs === null ? (
          <StateDot {...STATE_DOTS.firing} />
        ) : (
          formatDuration(Math.max(1, Math.round((endedAtMs - startedAtMs) / 1_000)) * 1_000)
        )}
      </td>
      <td data-wraps>
        {describeBound(alert)}
        {alert.detail ?? formatValue(alert.value, resolveMetricDefinition(alert.metric)?.unit ?? 'count')}
        {subject !== '' && `, ${subject}`}
      </td>
      <td>{SEVERITY_LABELS[alert.severity]}</td>
    </tr>
  )
}
