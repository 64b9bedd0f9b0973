/** Converts metric queries to PromQL, and alert rules to a Prometheus rule file. */

import type { AlertRule, MetricQuery } from '#contract/kafka/metrics'
import { hasLabelsInName, toNamePattern } from './exporter-names.ts'
import { toPrometheusSelector } from './prometheus-reader.ts'
import { GROUP_METRICS, getMetricDefinition } from './sample.ts'

/** The labels that commonly distinguish the clusters of one Prometheus. `by` ignores a label that a series lacks. */
const CLUSTER_LABELS = [
  'cluster',
  'kafka_cluster',
  'strimzi_io_cluster',
  'namespace',
  'env',
  'environment',
  'job',
]

const RULE_FILE_HEADER = `# Each rule is evaluated separately for each cluster. These labels identify a cluster:
# ${CLUSTER_LABELS.join(', ')}.
# If your clusters differ only in another label, add that label to each "by" clause.
`

/**
 * Returns the PromQL expression for a query, or null if the metric is not available in Prometheus. With `by: 'each'`,
 * the expression has the series that an alert rule compares: one per cluster, item (such as a topic) and, if the metric has that scope, node.
 */
export function toPromql({
  metric,
  by,
  item,
  comparison,
}: Omit<MetricQuery, 'by'> & {
  readonly by: MetricQuery['by'] | 'each'
  /** That of an alert rule, for which a series that Prometheus lacks must count as it does in the app. */
  readonly comparison?: AlertRule['comparison']
}): string | null {
  const { source, prometheus, combine, scope } = getMetricDefinition(metric)
  const series =
    source === undefined
      ? prometheus && { name: prometheus.name, labels: {}, scale: 1 }
      : toPrometheusSelector(source)
  if (!series) return null
  const { itemKey, isCounter } = source ?? prometheus ?? {}
  const labels = { ...series.labels, ...(itemKey === undefined ? {} : { [itemKey]: item ?? '*' }) }
  const namePattern = toNamePattern(series.name)
  const matchers = [
    ...(namePattern === null ? [] : [`__name__=~"${namePattern}"`]),
    ...Object.entries(labels).map(([key, value]) => toMatcher(key, value)),
  ]
  if (source?.ignoredItem !== undefined) matchers.push(`${itemKey}!="${source.ignoredItem}"`)
  const selector =
    matchers.length === 0 ? series.name : `${namePattern === null ? series.name : ''}{${matchers.join(',')}}`
  const groupByLabels = {
    none: [],
    node: ['instance'],
    item: [itemKey],
    each: [...CLUSTER_LABELS, scope === 'node' && 'instance', itemKey],
  }[by].filter(Boolean)
  const scale = (source?.scale ?? 1) / (series.scale ?? 1)
  const byClause = groupByLabels.length === 0 ? '' : ` by (${groupByLabels.join(', ')}) `
  // `rate` drops the name, and fails if two series are then equal.
  const rate = hasLabelsInName(series.name)
    ? `rate(label_replace(${selector}, "series", "$1", "__name__", "(.+)")[2m:15s])`
    : `rate(${selector}[1m])`
  // Like `toScrape`, add the MBeans that form one series of a node, such as its garbage collectors.
  const isOneSeries = groupByLabels.includes('instance') && (by === 'each' || itemKey === undefined)
  const hasSeveralMBeans = source?.mbean.replace(`${itemKey}=*`, '').includes('*')
  let values = isCounter ? rate : selector
  if (comparison === 'above' && metric === 'group_lag') values = withUncommittedRecords(selector)
  else if (
    comparison === 'above' &&
    isCounter &&
    itemKey !== undefined &&
    !hasLabelsInName(series.name) &&
    !GROUP_METRICS.includes(metric)
  )
    values = `${toFirstIncrease(selector)} or ${rate}`
  const query = `${isOneSeries && hasSeveralMBeans ? 'sum' : combine}${byClause}(${values})${scale === 1 ? '' : ` * ${scale}`}`
  if (comparison !== 'below' || metric !== 'topic_records_in') return query
  // A broker has no meter for a topic without a record since its start, but it has the topic's log.
  return `(${query} or 0 * sum${byClause}(kafka_log_log_size{${toMatcher('topic', item ?? '*')},topic!~"__.*"}))`
}

/** Kafka creates the counter of a topic or an error with its first event, so `rate` never sees it at 0. */
function toFirstIncrease(selector: string): string {
  return `((${selector} unless ${selector} offset 1m) and on (job, instance) (up offset 1m == 1)) / 60`
}

/** kafka_exporter reports a lag of -1 for a partition without a commit. The app counts all of its records. */
function withUncommittedRecords(selector: string): string {
  const records = '(kafka_topic_partition_current_offset - kafka_topic_partition_oldest_offset)'
  return `(${selector} >= 0) or ((${selector} < 0) * 0 + on (job, instance, topic, partition) group_left () ${records})`
}

function toMatcher(label: string, value: string): string {
  if (!value.includes('*')) return `${label}=${JSON.stringify(value)}`
  const pattern = value.replaceAll(/[\\^$.+?()[\]{}|]/g, '\\$&').replaceAll('*', '.*')
  return value === '*' ? `${label}!=""` : `${label}=~${JSON.stringify(pattern)}`
}

/** Returns a Prometheus rule file. Strings use JSON quoting, which is valid YAML. */
export function toPrometheusRuleFile(rules: readonly AlertRule[]): string {
  const nameCounts = new Map<string, number>()
  const yamlRules = rules
    .filter(({ isEnabled }) => isEnabled)
    .map(({ name, metric, item, comparison, threshold, forMs, severity }) => {
      const query = toPromql({ metric, by: 'each', item: item || undefined, comparison })
      if (query === null)
        return `      # ${JSON.stringify(name)} is omitted: Kafka has no MBean for this metric.\n`
      const words =
        name
          .normalize('NFD')
          .replaceAll(/\p{M}/gu, '')
          .match(/[A-Za-z0-9]+/g) ?? []
      const alertName = words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('')
      // `promtool` refuses two rules with the same name and labels.
      const count = (nameCounts.get(alertName + severity) ?? 0) + 1
      nameCounts.set(alertName + severity, count)
      const limit =
        metric === 'group_lag' && comparison === 'above'
          ? '      # Unlike the app, kafka_exporter does not see a topic in which a group has never committed.\n'
          : ''
      return `${limit}      - alert: Kafka${alertName}${count > 1 ? `_${count}` : ''}
        expr: ${JSON.stringify(`${query} ${comparison === 'above' ? '>' : '<'} ${threshold}`)}
        for: ${Math.round(forMs / 1_000)}s
        labels:
          severity: ${severity}
        annotations:
          summary: ${JSON.stringify(toSummary(name, metric))}\n`
    })
  return `${RULE_FILE_HEADER}groups:\n  - name: kafka\n    rules:\n${yamlRules.join('')}`
}

/** Returns a Go template that prints, for example, "High lag: billing is at 1200 records". */
function toSummary(ruleName: string, metric: string): string {
  const { source, prometheus, scope, unit } = getMetricDefinition(metric)
  const subject = [(source ?? prometheus)?.itemKey, scope === 'node' && 'instance']
    .flatMap((label) => (label ? `{{ $labels.${label} }}` : []))
    .join(' on ')
  const format = ['count', 'records', 'bytes'].includes(unit) ? '%.15g' : '%.2f'
  const value = `{{ printf "${format}" $value }}${unit === 'count' ? '' : ` ${unit}`}`
  return `${ruleName.replaceAll(/\{{2,}/g, '{{ "$&" }}')}: ${subject && `${subject} is at `}${value}`
}
