/** Evaluates every exportable rule with `promtool` on two clusters, and compares the firing alerts with those of the app. */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { skipUnless } from '#broker/testing/requirements'
import type { AlertRule } from '#contract/kafka/metrics'
import { METRICS, type MetricDefinition } from '#contract/types/metric-catalog'
import { AlertChecker } from './alert-checker.ts'
import { toPrometheusSelector } from './prometheus-reader.ts'
import { toPrometheusRuleFile, toPromql } from './promql.ts'
import type { Sample } from './sample.ts'
import { computeSamples, toScrape } from './scrape.ts'

const needsPromtool = skipUnless(
  spawnSync('promtool', ['--version']).status === 0,
  'promtool is not installed',
)
const NODES = ['n1', 'n2', 'n3']
const ITEMS = ['a', 'b']
/** The value of each series of a node. In `production`, the second node stands out. */
const CLUSTERS = { staging: [10, 10, 10], production: [2, 40, 0] }
const THRESHOLDS = [0.5, 5.5, 15.5, 25.5, 35.5, 50.5, 70.5]
/** How Kafka and kafka_exporter split what the admin API reports as one value. Every controller reports the other metrics in full. */
const SPLIT_AMONG_NODES = /^(under_replicated_partitions|topic_|group_)/
const REPORTED_BY_NODE = ['leaders', 'replicas', 'broker_size']

const formatLabels = (labels: Record<string, string>) =>
  `{${Object.entries(labels)
    .map(([key, value]) => `${key}="${value}"`)
    .join()}}`

/** Returns what Prometheus scrapes, and what the app samples. A counter grows by its value each second. */
function observe(metric: string, { source, prometheus }: MetricDefinition, cluster: keyof typeof CLUSTERS) {
  const selector = source ? toPrometheusSelector(source) : { name: prometheus?.name, labels: {}, scale: 1 }
  const { itemKey, isCounter } = source ?? prometheus ?? {}
  const values = CLUSTERS[cluster]
  const wildcards = Object.entries(selector?.labels ?? {}).filter(
    ([key, text]) => text === '*' && key !== itemKey,
  )
  const items = itemKey === undefined ? [''] : ITEMS
  const readings = NODES.flatMap((node, index) =>
    items.flatMap((item) =>
      (wildcards.length > 0 ? ['x', 'y'] : ['']).map((part) => ({
        metric,
        node,
        item,
        part,
        value: (values[index] ?? 0) / (item === 'b' ? 2 : 1) / (source?.scale ?? 1),
      })),
    ),
  )
  const series = readings.map(({ node, item, part, value }) => {
    const labels = {
      ...selector?.labels,
      ...Object.fromEntries(wildcards.map(([key]) => [key, part])),
      ...(itemKey && { [itemKey]: item }),
      // Two metrics can select the same series, so each has its own cluster.
      job: `${cluster}/${metric}`,
      instance: node,
    }
    const scraped = value * (selector?.scale ?? 1)
    return {
      series: selector?.name + formatLabels(labels),
      values: isCounter ? `0+${15 * scraped}x12` : `${scraped}+0x12`,
    }
  })
  if (source !== undefined || REPORTED_BY_NODE.includes(metric)) return { series, readings, samples: [] }
  const total = SPLIT_AMONG_NODES.test(metric)
    ? values.reduce((sum, value) => sum + value)
    : Math.max(...values)
  const samples = items.map((item) => ({ metric, node: '', item, value: total / (item === 'b' ? 2 : 1) }))
  return { series, readings: [], samples }
}

function runPromtool(rules: readonly AlertRule[], tests: readonly object[]): string {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-rules-'))
  onTestFinished(() => fs.rmSync(folder, { recursive: true }))
  fs.writeFileSync(path.join(folder, 'rules.yml'), toPrometheusRuleFile(rules))
  fs.writeFileSync(
    path.join(folder, 'test.yml'),
    JSON.stringify({ rule_files: ['rules.yml'], evaluation_interval: '3m', tests }),
  )
  const { stdout, stderr } = spawnSync('promtool', ['test', 'rules', 'test.yml'], {
    cwd: folder,
    encoding: 'utf8',
  })
  return stdout + stderr
}

function createRule(
  name: string,
  condition: Pick<AlertRule, 'metric' | 'comparison' | 'threshold'>,
): AlertRule {
  return {
    ...condition,
    id: name,
    name,
    item: '',
    forMs: 0,
    severity: 'warning',
    isEnabled: true,
    silencedUntilMs: 0,
  }
}

function listFiring(rules: readonly AlertRule[], readings: readonly Sample[], samples: readonly Sample[]) {
  // The app ignores the request time of an API without requests.
  const requests = readings.some(({ metric }) => metric === 'requests')
    ? []
    : readings.map((each) => ({ ...each, metric: 'requests', value: 1 }))
  const all = [...readings, ...requests]
  const start = toScrape(
    all.map((each) => ({ ...each, value: 0 })),
    0,
  )
  return new AlertChecker([]).check(rules, [...samples, ...computeSamples(start, toScrape(all, 1_000))], 1)
}

it('fires the same alerts in Prometheus as in the app, for every exportable metric', needsPromtool, () => {
  const metrics = Object.entries(METRICS).filter(([metric]) => toPromql({ metric, by: 'each' }) !== null)
  const rules = metrics.flatMap(([metric], index) =>
    THRESHOLDS.flatMap((threshold, step) =>
      (['above', 'below'] as const).map((comparison) =>
        createRule(`M${index}x${step}${comparison}`, { metric, comparison, threshold }),
      ),
    ),
  )
  const observations = metrics.flatMap(([metric, definition]) =>
    (['staging', 'production'] as const).map((cluster) => ({
      metric,
      job: `${cluster}/${metric}`,
      ...observe(metric, definition, cluster),
    })),
  )
  const expressions = observations.map(({ metric, job, readings, samples }) => {
    const ownRules = rules.filter((rule) => rule.metric === metric)
    const alerts = `ALERTS{job="${job}",alertname=~"${ownRules.map(({ name }) => `Kafka${name}`).join('|')}"}`
    const withItem = `label_join(${alerts}, "item", "", "topic", "consumergroup", "request", "error", "delayedOperation")`
    const withSubject = `label_replace(label_join(${withItem}, "text", " on ", "item", "instance"), "subject", "$1", "text", "(?: on )?(.*?)(?: on )?")`
    const firing = listFiring(ownRules, readings, samples)
    expect(firing, job).not.toEqual([])
    return {
      expr: `count by (alertname, subject) (${withSubject})`,
      eval_time: '3m',
      exp_samples: firing.map(({ name, subject }) => ({
        labels: formatLabels({ alertname: `Kafka${name}`, ...(subject && { subject }) }),
        value: 1,
      })),
    }
  })
  const inputSeries = observations.flatMap(({ series }) => series)
  expect(
    runPromtool(rules, [{ interval: '15s', input_series: inputSeries, promql_expr_test: expressions }]),
  ).toContain('SUCCESS')
})

it('fires only for the quorum without a leader, and names a group and its lag', needsPromtool, () => {
  const rules = [
    createRule('Leaderless', { metric: 'active_controllers', comparison: 'below', threshold: 1 }),
    createRule('Lag', { metric: 'group_lag', comparison: 'above', threshold: 1 }),
  ]
  const healthy = NODES.map((node) => ({
    metric: 'active_controllers',
    node,
    item: '',
    value: Number(node === 'n1'),
  }))
  expect(listFiring(rules, healthy, [])).toEqual([])
  const controllers = healthy.flatMap(({ node, value }) =>
    Object.entries({ staging: value, production: 0 }).map(([cluster, count]) => ({
      series: `kafka_controller_kafkacontroller_activecontrollercount${formatLabels({ cluster, instance: node })}`,
      values: String(count),
    })),
  )
  const expectAlert = (alertname: string, labels: object, summary: string) => ({
    alertname,
    eval_time: '0m',
    exp_alerts: [{ exp_labels: { severity: 'warning', ...labels }, exp_annotations: { summary } }],
  })
  const test = {
    interval: '15s',
    input_series: [
      ...controllers,
      { series: 'kafka_consumergroup_lag{consumergroup="billing"}', values: '1234567' },
    ],
    alert_rule_test: [
      expectAlert('KafkaLeaderless', { cluster: 'production' }, 'Leaderless: 0'),
      expectAlert('KafkaLag', { consumergroup: 'billing' }, 'Lag: billing is at 1234567 records'),
    ],
  }
  expect(runPromtool(rules, [test])).toContain('SUCCESS')
})

it('fires for a series that is absent or new, as the app does', needsPromtool, () => {
  const rules = [
    createRule('Silent', { metric: 'topic_records_in', comparison: 'below', threshold: 1 }),
    createRule('Busy', { metric: 'topic_records_in', comparison: 'above', threshold: 0 }),
    createRule('Lag', { metric: 'group_lag', comparison: 'above', threshold: 100 }),
  ]
  const at = (name: string, labels: Record<string, string>, values: string) => ({
    series: name + formatLabels({ job: 'kafka', instance: 'n1', ...labels }),
    values,
  })
  const messages = 'kafka_server_brokertopicmetrics_messagesin_total'
  const inputSeries = [
    at('up', {}, '1+0x12'),
    ...['never', 'once', 'always', '__consumer_offsets'].map((topic) =>
      at('kafka_log_log_size', { topic }, '9+0x12'),
    ),
    at(messages, { topic: 'once' }, '_x10 600+0x2'),
    at(messages, { topic: 'always' }, '0+150x12'),
    at('kafka_consumergroup_lag', { consumergroup: 'billing', topic: 'always', partition: '0' }, '60+0x12'),
    at('kafka_consumergroup_lag', { consumergroup: 'billing', topic: 'always', partition: '1' }, '-1+0x12'),
    at('kafka_topic_partition_current_offset', { topic: 'always', partition: '1' }, '70+0x12'),
    at('kafka_topic_partition_oldest_offset', { topic: 'always', partition: '1' }, '20+0x12'),
  ]
  const firing: Record<string, string>[] = [
    { alertname: 'KafkaSilent', topic: 'never' },
    { alertname: 'KafkaSilent', topic: 'once' },
    { alertname: 'KafkaBusy', topic: 'once' },
    { alertname: 'KafkaBusy', topic: 'always' },
    { alertname: 'KafkaLag', consumergroup: 'billing' },
  ]
  const expression = {
    expr: 'count by (alertname, topic, consumergroup) (ALERTS)',
    eval_time: '3m',
    exp_samples: firing.map((labels) => ({ labels: formatLabels(labels), value: 1 })),
  }
  expect(
    runPromtool(rules, [{ interval: '15s', input_series: inputSeries, promql_expr_test: [expression] }]),
  ).toContain('SUCCESS')
})
