/** Compares Loupe's MBeans with Apache Kafka's, and checks that Prometheus can scrape the built-in cluster. */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { z } from 'zod'
import { formatObjectName, parseObjectName } from '#broker/server/metrics/object-name'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { defaultRules } from '../../electron/services/metrics/metrics-settings.ts'
import { toPrometheusRuleFile, toPromql } from '../../electron/services/metrics/promql.ts'
import { mbeanSourcesFor } from '../../electron/services/metrics/scrape.ts'
import { findFreePort, startApacheKafka } from './apache-kafka.ts'
import { expectEqual } from './checks.ts'
import { runTool } from './kafka-tools/tool.ts'
import { MONITORED_METRICS, REMOVED_METRICS } from './monitored-metrics.ts'
import type { Program, RunContext } from './program.ts'
import { javaCommand } from './toolchains.ts'

/**
 * The comparison ignores the values of these properties in MBean names, because they depend on the node or the traffic.
 */
const VARIABLE_PROPERTIES = new Set([
  'id',
  'topic',
  'partition',
  'version',
  'error',
  'logDirectory',
  'clientId',
])

/** The name of an MBean, followed by its attributes. */
type MBean = readonly string[]

const JolokiaResponse = z.object({ value: z.record(z.string(), z.record(z.string(), z.unknown())) })
const QueryResult = z.object({ data: z.object({ result: z.array(z.unknown()) }) })

export const metricsPrograms: readonly Program[] = [
  {
    name: 'MBeans of Apache Kafka',
    toolchain: 'java',
    package: 'kafka',
    timeoutMs: 420_000,
    checksDescription:
      'each MBean and attribute of Loupe exists in Apache Kafka; Loupe has every Kafka metric that dashboards use; the telemetry that the Java producer pushes appears in the metrics',
    run: compareMBeans,
  },
  {
    name: 'Java client with Prometheus',
    toolchain: 'java',
    package: 'kafka',
    timeoutMs: 240_000,
    checksDescription:
      'after the Java client has sent traffic, Prometheus scrapes all nodes, loads the exported rules, and returns data for the exported queries',
    skipReason: () =>
      spawnSync('prometheus', ['--version']).status === 0 ? null : 'prometheus is not installed',
    run: queryPrometheus,
  },
]

/** Sends traffic to the Loupe cluster, and returns the URLs of its metrics endpoints. */
async function sendLoadToLoupe({ cluster, bootstrap, commands }: RunContext): Promise<readonly string[]> {
  const urls = cluster.supervisor.nodes.map(({ metricsUrl }) => metricsUrl)
  await commands.run(javaCommand('MetricsLoad', [bootstrap, urls.join()]))
  return urls
}

async function compareMBeans(run: RunContext): Promise<void> {
  const loupeMBeans: MBean[] = []
  for (const url of await sendLoadToLoupe(run)) {
    const { value } = JolokiaResponse.parse(await (await fetch(`${url}/jolokia/read/*:*`)).json())
    for (const [name, attributes] of Object.entries(value))
      loupeMBeans.push([name, ...Object.keys(attributes)])
  }
  const loupeKeys = new Set(loupeMBeans.flatMap(toComparisonKeys).filter((key) => key.startsWith('kafka.')))
  const jmxPort = await findFreePort()
  const jmxOptions = [`port=${jmxPort}`, 'host=127.0.0.1', 'authenticate=false', 'ssl=false'].map(
    (option) => `-Dcom.sun.management.jmxremote.${option}`,
  )
  const bootstrap = await startApacheKafka(run, undefined, {
    JAVA_TOOL_OPTIONS: `${jmxOptions.join(' ')} -Djava.rmi.server.hostname=127.0.0.1`,
  })
  const output = await run.commands.run(javaCommand('MetricsLoad', [bootstrap, String(jmxPort)]))
  const kafkaMBeans = output.split('\n').map((line) => line.split('\t'))
  const kafkaKeys = new Set(kafkaMBeans.flatMap(toComparisonKeys))
  const keysMissingInKafka = [...loupeKeys].filter((key) => !kafkaKeys.has(key))
  run.commands.log(
    `\n${loupeKeys.size} attributes compared\n${keysMissingInKafka.map((key) => `only in Loupe: ${key}\n`).join('')}`,
  )
  checkMonitoredMetrics(run, {
    loupeMetrics: groupAttributesByMetric(loupeMBeans),
    kafkaMetrics: groupAttributesByMetric(kafkaMBeans),
  })
  expectEqual('attributes that Apache Kafka does not have', keysMissingInKafka, [])
}

function checkMonitoredMetrics(
  { brokerCount }: RunContext,
  {
    loupeMetrics,
    kafkaMetrics,
  }: Readonly<Record<'loupeMetrics' | 'kafkaMetrics', ReadonlyMap<string, readonly string[]>>>,
): void {
  const metricsMissingInKafka = MONITORED_METRICS.filter((metric) => !kafkaMetrics.has(metric))
  const metricsMissingInLoupe = MONITORED_METRICS.filter((metric) =>
    kafkaMetrics.get(metric)?.some((attribute) => !loupeMetrics.get(metric)?.includes(attribute)),
  )
  const followerOnlyMetrics = brokerCount === 1 ? ['FetcherLagMetrics ConsumerLag'] : []
  expectEqual('monitored metrics that Kafka does not have', metricsMissingInKafka, [
    ...followerOnlyMetrics,
    ...REMOVED_METRICS,
  ])
  expectEqual('monitored metrics with an attribute that Loupe does not have', metricsMissingInLoupe, [])
}

/**
 * Groups the attribute names by metric. The keys have the form `<type> <name or attribute>`, as in `MONITORED_METRICS`.
 */
function groupAttributesByMetric(mbeans: readonly MBean[]): ReadonlyMap<string, readonly string[]> {
  const metrics = new Map<string, readonly string[]>()
  for (const [objectName = '', ...attributes] of mbeans) {
    const { type, name, delayedOperation } = parseObjectName(objectName)?.properties ?? {}
    metrics.set(`${type} ${delayedOperation ?? name}`, attributes)
    for (const attribute of attributes) metrics.set(`${type} ${attribute}`, [attribute])
  }
  return metrics
}

function toComparisonKeys([objectName = '', ...attributes]: MBean): string[] {
  const name = parseObjectName(objectName)
  if (name === null) return []
  // Ignore the API name in rate metrics: Kafka creates these meters only when it receives the first request for the
  // API.
  const isVariable = (key: string) =>
    VARIABLE_PROPERTIES.has(key) || (key === 'request' && objectName.includes('PerSec'))
  const properties = Object.fromEntries(
    Object.entries(name.properties).map(([key, value]) => [key, isVariable(key) ? '' : value]),
  )
  return attributes.map((attribute) => `${formatObjectName({ ...name, properties })} ${attribute}`)
}

async function queryPrometheus(run: RunContext): Promise<void> {
  // Only a tiered topic has the metrics of tiered storage.
  await runTool(run, 'kafka-topics', '--create --topic tiered --config remote.storage.enable=true')
  const targets = (await sendLoadToLoupe(run)).map((url) => new URL(url).host)
  const config = {
    global: { scrape_interval: '3s' },
    rule_files: ['rules.yml'],
    scrape_configs: [{ job_name: 'kafka', static_configs: [{ targets }] }],
  }
  fs.writeFileSync(
    path.join(run.folder, 'rules.yml'),
    toPrometheusRuleFile(defaultRules(LOCAL_CONNECTION_ID)),
  )
  fs.writeFileSync(path.join(run.folder, 'prometheus.yml'), JSON.stringify(config))
  const address = `127.0.0.1:${await findFreePort()}`
  run.commands.start({
    file: 'prometheus',
    folder: run.folder,
    args: ['--config.file=prometheus.yml', '--storage.tsdb.path=samples', `--web.listen-address=${address}`],
  })
  const pendingQueries = new Set([
    `sum(up) == ${targets.length}`,
    // The expected count is 3,000 records plus one transaction marker per partition.
    'sum(kafka_server_brokertopicmetrics_messagesin_total{topic="load"}) == 3003',
    ...[...mbeanSourcesFor([]).keys()].map((metric) => toPromql({ metric, by: 'each' }) ?? metric),
  ])
  for (let attempt = 0; attempt < 20 && pendingQueries.size > 0; attempt += 1) {
    await pause(3_000)
    for (const query of pendingQueries) {
      const body = await fetch(`http://${address}/api/v1/query?query=${encodeURIComponent(query)}`)
        .then((response) => response.json())
        .catch(() => null) // Prometheus may still be starting
      if (QueryResult.safeParse(body).data?.data.result.length) pendingQueries.delete(query)
    }
  }
  expectEqual('queries without a result', [...pendingQueries], [])
}
