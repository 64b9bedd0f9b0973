/** Reads the metrics of an Apache Kafka broker from the two agents that Loupe supports. */
import path from 'node:path'
import { basicAuthorization } from '#broker/system/http/http-client'
import type { Endpoint } from '../../electron/services/metrics/endpoint-reader.ts'
import {
  computeSamples,
  createEndpointReader,
  mbeanSourcesFor,
  toScrape,
} from '../../electron/services/metrics/scrape.ts'
import { findFreePort, startApacheKafka } from './apache-kafka.ts'
import { expectEqual } from './checks.ts'
import { numberStrings, sendValues } from './kafka-tools/tool.ts'
import type { Program, RunContext } from './program.ts'
import { javaCommand, javaJarPath, readPinnedVersion } from './toolchains.ts'

/** Only the built-in brokers have an event loop. */
const LOUPE_ONLY_METRICS = ['event_loop_delay']
/** Kafka has their MBeans only with a plugin for tiered storage. */
const TIER_METRICS = ['remote_size', 'remote_copy_lag', 'remote_failing_replicas']

/** `MetricsLoad` sends 3,000 values of 500 bytes. */
const MIN_LOAD_BYTES = 1_500_000

/** Each scrape counts as one second after the previous one, so that a rate equals the increase of its counter. */
const SCRAPE_INTERVAL_MS = 1_000

const EXPORTER_RULES = path.join(import.meta.dirname, 'java', 'jmx-exporter.yml')

interface Agent {
  readonly name: string
  readonly package: string
  /** Returns the value of `-javaagent:`, and the endpoint of the agent. */
  readonly configure: (
    version: string,
    port: number,
  ) => { readonly option: string; readonly endpoint: Endpoint }
  /** An MBean name as the MBean browser lists it. Its attribute `Value` is 1. */
  readonly browsedMBean: string
}

const AGENTS: readonly Agent[] = [
  {
    name: 'jmx_exporter',
    package: 'jmx-exporter',
    configure: (version, port) => ({
      option: `${javaJarPath(`jmx_prometheus_javaagent-${version}.jar`)}=127.0.0.1:${port}:${EXPORTER_RULES}`,
      endpoint: {
        node: '1',
        kind: 'prometheus',
        url: `http://127.0.0.1:${port}/metrics`,
        authorization: null,
      },
    }),
    browsedMBean: 'prometheus:type=kafka_controller_kafkacontroller_activebrokercount',
  },
  {
    name: 'Jolokia',
    package: 'jolokia',
    configure: (version, port) => ({
      option: `${javaJarPath(`jolokia-agent-jvm-${version}-javaagent.jar`)}=host=127.0.0.1,port=${port},user=anna,password=secret,discoveryEnabled=false`,
      endpoint: {
        node: '1',
        kind: 'jolokia',
        url: `http://127.0.0.1:${port}/jolokia`,
        authorization: basicAuthorization('anna', 'secret'),
      },
    }),
    browsedMBean: 'kafka.controller:name=ActiveBrokerCount,type=KafkaController',
  },
]

export const metricsAgentPrograms: readonly Program[] = AGENTS.map((agent) => ({
  name: `Metrics from ${agent.name}`,
  toolchain: 'java',
  package: agent.package,
  checksDescription:
    'Loupe reads the built-in metrics, except those of tiered storage, and browses the MBeans of an Apache Kafka broker with this agent',
  timeoutMs: 300_000,
  isSingleBroker: true,
  run: (run) => readFromAgent(run, agent),
}))

async function readFromAgent(run: RunContext, agent: Agent): Promise<void> {
  const { option, endpoint } = agent.configure(readPinnedVersion('java', agent.package), await findFreePort())
  const bootstrap = await startApacheKafka(run, undefined, { JAVA_TOOL_OPTIONS: `"-javaagent:${option}"` })
  await run.commands.run(javaCommand('MetricsLoad', [bootstrap]))
  const reader = createEndpointReader(endpoint, new AbortController().signal)
  const sources = mbeanSourcesFor([])
  const before = toScrape(await reader.read(sources), 0)
  await sendValues({ ...run, bootstrap }, { topic: 'load', values: numberStrings(100) })
  const after = toScrape(await reader.read(sources), SCRAPE_INTERVAL_MS)
  const samples = computeSamples(before, after)
  run.commands.log(samples.map((sample) => `${JSON.stringify(sample)}\n`).join(''))
  const valueOf = (metric: string, item = '', list = samples) =>
    list.find((sample) => sample.metric === metric && sample.item === item)?.value ?? Number.NaN
  const readings = [...after.readings.values()]
  const missingMetrics = [...sources.keys()].filter((id) => !readings.some(({ metric }) => metric === id))
  expectEqual('metrics without a value', missingMetrics, [...TIER_METRICS, ...LOUPE_ONLY_METRICS])
  const plausibility = {
    'bytes of the topic': valueOf('topic_bytes_in', 'load', readings) > MIN_LOAD_BYTES,
    'bytes in are not counted twice': valueOf('bytes_in', '', readings) < 2 * MIN_LOAD_BYTES,
    'rate of the topic':
      valueOf('topic_bytes_in', 'load') > 0 && valueOf('topic_bytes_in', 'load') < MIN_LOAD_BYTES,
    'Produce requests': valueOf('requests', 'Produce') >= 1,
    'Produce time': valueOf('request_time_p99', 'Produce') > 0,
    'one active controller': valueOf('active_controllers') === 1,
    connections: valueOf('connections') >= 1,
    heap: valueOf('heap_used') > 2 ** 20 && valueOf('heap_used') < 2 ** 30,
    'network idle is a percentage': valueOf('network_idle') > 1,
  }
  const failedChecks = Object.entries(plausibility).flatMap(([name, isPlausible]) =>
    isPlausible ? [] : [name],
  )
  expectEqual('implausible values', failedChecks, [])
  expectEqual('the MBean is listed', (await reader.listMBeanNames()).includes(agent.browsedMBean), true)
  const attributes = await reader.readAttributes(agent.browsedMBean)
  expectEqual('its value', Number(attributes.find(([name]) => name === 'Value')?.[1]), 1)
}
