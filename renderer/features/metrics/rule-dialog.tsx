import { useState } from 'react'
import {
  formatDuration,
  formatTypedNumber,
  type Reading,
  readNumber,
  readSize,
  readWholeNumber,
} from '#broker/data'
import { type AlertRule, METRICS_INTERVAL_MS } from '#contract/kafka/metrics'
import { METRICS, type MetricDefinition, resolveMetricDefinition } from '#contract/types/metric-catalog'
import { formatExactValue, formatValue } from '#logic/health/metric-value'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { nowMs } from '../../lib/now.ts'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { getItemTypeLabel } from './dashboards.ts'
import { useMetricsAction, useMetricsQuery } from './queries.ts'

const DURATIONS_MS = [0, 20_000, 60_000, 300_000, 900_000, 3_600_000]
const NEW_RULE = {
  name: '',
  metric: 'group_lag',
  item: '',
  comparison: 'above',
  forMs: 60_000,
  severity: 'warning',
  isEnabled: true,
  silencedUntilMs: 0,
} as const

/** Edits a rule, or adds one if `initial` has no id. */
export function RuleDialog({
  initial,
  onClose,
}: {
  readonly initial: Partial<AlertRule>
  readonly onClose: () => void
}) {
  const [rule, setRule] = useState<Omit<AlertRule, 'threshold'>>(() => ({
    ...NEW_RULE,
    id: crypto.randomUUID(),
    ...initial,
  }))
  const [thresholdText, setThresholdText] = useState(
    initial.threshold === undefined ? '' : formatTypedNumber(initial.threshold),
  )
  const [isSubmitted, setIsSubmitted] = useState(false)
  const saveMutation = useMetricsAction(onClose)
  const updateRule = (fields: Partial<AlertRule>) => setRule({ ...rule, ...fields })
  const definition = resolveMetricDefinition(rule.metric) ?? METRICS.group_lag
  const itemLabel = /^group_(delay|stuck)$/.test(rule.metric) ? 'Group' : getItemTypeLabel(definition)
  /** A verdict is yes or no, so the rule needs no condition. */
  const isVerdict = rule.metric === 'group_stuck'
  const { value: threshold, problem } = isVerdict
    ? { value: 0, problem: undefined }
    : readThreshold(thresholdText, definition.unit)
  const currentValueText = useCurrentValueText(rule, definition)
  const submit = () => {
    setIsSubmitted(true)
    if (threshold === undefined) return
    const ruleToSave = {
      ...rule,
      threshold,
      comparison: isVerdict ? 'above' : rule.comparison,
      item: rule.item.trim(),
      name: rule.name.trim() || definition.title.slice(0, 200),
    }
    saveMutation.mutate(({ client, connectionId }) =>
      client.metrics.saveRule({ connectionId, rule: ruleToSave }),
    )
  }
  const metricOptions = [...new Set([...Object.keys(METRICS), rule.metric])].map((value) => ({
    value,
    label: resolveMetricDefinition(value)?.title ?? value,
  }))
  return (
    <Dialog
      name="metrics/rule"
      isOpen
      title={initial.id === undefined ? 'New alert rule' : 'Edit alert rule'}
      width={500}
      onClose={onClose}
      onSubmit={submit}
      result={saveMutation.isError && <DialogProblem>{errorMessage(saveMutation.error)}</DialogProblem>}
      footer={<DialogFooter confirmLabel="Save rule" isBusy={saveMutation.isPending} onCancel={onClose} />}
    >
      <SelectField
        isSearchable
        label="Metric"
        help="Loupe evaluates the rule separately for each node, topic or group."
        value={rule.metric}
        options={metricOptions.sort((a, b) => a.label.localeCompare(b.label))}
        onChange={(metric) => updateRule({ metric, item: '' })}
      />
      {itemLabel !== undefined && (
        <TextField
          isData
          label={itemLabel}
          placeholder="All"
          help="A name, or a pattern such as bill*."
          maxLength={1_000}
          value={rule.item}
          onChange={(item) => updateRule({ item })}
        />
      )}
      <div className="metric-fields">
        {!isVerdict && (
          <>
            <SelectField
              label="Condition"
              value={rule.comparison}
              options={[
                { value: 'above', label: 'Above' },
                { value: 'below', label: 'Below' },
              ]}
              onChange={(comparison) => updateRule({ comparison })}
            />
            <TextField
              autoFocus
              label={definition.unit === 'count' ? 'Threshold' : `Threshold (${definition.unit})`}
              help={
                threshold === undefined || String(threshold) === thresholdText
                  ? currentValueText
                  : `= ${formatExactValue(threshold, definition.unit)}`
              }
              value={thresholdText}
              onChange={setThresholdText}
              problem={isSubmitted || thresholdText !== '' ? problem : undefined}
            />
          </>
        )}
        <SelectField
          label="Duration"
          value={String(rule.forMs)}
          options={[...new Set([...DURATIONS_MS, rule.forMs])].map((ms) => ({
            value: String(ms),
            label: ms === 0 ? 'One sample' : formatDuration(ms),
          }))}
          onChange={(ms) => updateRule({ forMs: Number(ms) })}
        />
      </div>
      <div className="metric-fields">
        <TextField
          label="Name"
          placeholder={definition.title}
          maxLength={200}
          value={rule.name}
          onChange={(name) => updateRule({ name })}
        />
        <SelectField
          label="Severity"
          value={rule.severity}
          options={[
            { value: 'warning', label: 'Warning' },
            { value: 'critical', label: 'Critical' },
          ]}
          onChange={(severity) => updateRule({ severity })}
        />
      </div>
    </Dialog>
  )
}

/** Describes the current value that is closest to firing the rule: the highest for "above", the lowest for "below". */
function useCurrentValueText(
  { metric, item, comparison }: Pick<AlertRule, 'metric' | 'item' | 'comparison'>,
  definition: MetricDefinition,
): string {
  const query = { metric, by: 'none', ...(item.trim() === '' ? {} : { item: item.trim() }) } as const
  const { data, isPending } = useMetricsQuery(
    ['current', query],
    ({ client, connectionId }, options) =>
      client.metrics.series(
        { connectionId, queries: [query], fromMs: nowMs() - METRICS_INTERVAL_MS, toMs: nowMs() },
        options,
      ),
    { intervalMs: METRICS_INTERVAL_MS },
  )
  const range = data?.results[0]?.currentRange
  if (range === undefined) return isPending ? 'Now: …' : 'No current value'
  return `Now: ${range.isLowerBound ? 'at least ' : ''}${formatValue(comparison === 'above' ? range.max : range.min, definition.unit)}`
}

function readThreshold(text: string, unit: string): Reading<number> {
  const count = readWholeNumber(text)
  if (['count', 'records'].includes(unit) && count.problem === undefined) return count
  return unit.startsWith('bytes') ? readSize(text.replace(/\/s$/, '')) : readNumber(text)
}
