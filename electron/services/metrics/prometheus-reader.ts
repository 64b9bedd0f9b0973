/** Reads metrics in the Prometheus text format from jmx_exporter, or from `/federate` of a Prometheus server. */

import { MIB } from '#broker/base'
import {
  formatObjectName,
  type PrometheusSeries,
  type Properties,
  parseObjectName,
  prometheusSeriesOf,
  unescapeQuoted,
} from '#broker/server'
import { AppError } from '#contract/errors'
import type { MBeanSource } from '#contract/types/metric-catalog'
import type { Endpoint, EndpointReader } from './endpoint-reader.ts'
import { toUsualName } from './exporter-names.ts'
import { requestText } from './http-text.ts'
import type { Sample } from './sample.ts'

const MAX_RESPONSE_BYTES = 64 * MIB
/** jmx_exporter reads every MBean for each request, which takes 20 s and more on a large broker. */
const TIMEOUT_MS = 90_000
const MAX_LINE_CHARS = 4_096
const MAX_SERIES = 200_000

/**
 * The MBean browser shows a series as `prometheus:type=NAME,label=value`. A label named `type` is renamed to `_type` to
 * avoid a clash.
 */
const MBEAN_DOMAIN = 'prometheus'

/**
 * Returns the Prometheus selector for an MBean. The label value `*` matches any value; an empty value requires that the
 * label is absent.
 */
export function toPrometheusSelector({ mbean, attribute }: MBeanSource): PrometheusSeries | null {
  const name = parseObjectName(mbean)
  if (name === null) return null
  const { type = '', _type, ...labels } = name.properties
  if (name.domain === MBEAN_DOMAIN)
    return { name: type, labels: { topic: '', ...labels, ...(_type === undefined ? {} : { type: _type }) } }
  const series = prometheusSeriesOf(name, attribute)
  // Some rules put these key properties into the name.
  if (series !== null && type === 'socket-server-metrics' && mbean.endsWith('listener=*,networkProcessor=*'))
    return { ...series, labels: {} }
  // The broker total and the per-topic series share a name. Only the total lacks the `topic` label.
  return series !== null && type === 'BrokerTopicMetrics'
    ? { ...series, labels: { topic: '', ...series.labels } }
    : series
}

export function createPrometheusReader(endpoint: Endpoint, signal: AbortSignal): EndpointReader {
  /** Parses each chunk as it arrives, so that a large response does not block the thread. */
  const scrape = async (
    includesMetric: (name: string) => boolean,
    visit: (series: PrometheusSeries, value: string) => void,
  ) => {
    let partialLine = ''
    let hasSamples = false
    let seriesCount = 0
    const onText = (text: string) => {
      const lines = (partialLine + text).split('\n')
      partialLine = (lines.pop() ?? '').slice(0, MAX_LINE_CHARS)
      for (const line of lines) {
        const [, name, labels = '', value = ''] =
          /^([a-zA-Z_:][\w:]*)(\{.*\})? +([-+.\d]\S*|NaN)/.exec(line) ?? []
        if (name === undefined || line.length >= MAX_LINE_CHARS) continue
        hasSamples = true
        if (includesMetric(name) && ++seriesCount <= MAX_SERIES)
          visit({ name, labels: parseLabels(labels) }, value)
      }
    }
    await requestText({ ...endpoint, maxBytes: MAX_RESPONSE_BYTES, timeoutMs: TIMEOUT_MS, signal }, onText)
    onText('\n')
    if (!hasSamples)
      throw new AppError(
        'broker-error',
        `${new URL(endpoint.url).host} sent no Prometheus metrics. The address usually ends with /metrics.`,
      )
  }
  return {
    read: async (sources) => {
      const selectorsByName = new Map<string, (PrometheusSeries & { metric: string; itemKey: string })[]>()
      for (const [metric, source] of sources) {
        const selector = toPrometheusSelector(source)
        if (selector !== null)
          selectorsByName.set(selector.name, [
            ...(selectorsByName.get(selector.name) ?? []),
            { ...selector, metric, itemKey: source.itemKey ?? '' },
          ])
      }
      const samples: Sample[] = []
      const addSamples = ({ name, labels }: PrometheusSeries, value: string) => {
        for (const { metric, itemKey, scale = 1, labels: expectedLabels } of selectorsByName.get(name) ??
          []) {
          if (matchesLabels(expectedLabels, labels))
            samples.push({
              metric,
              node: labels['instance'] || endpoint.node,
              item: labelValue(labels, itemKey),
              value: Number(value) / scale,
            })
        }
      }
      await scrape(
        (name) => selectorsByName.has(name) || selectorsByName.has(toUsualName(name)),
        (series, value) => {
          addSamples(series, value)
          const name = toUsualName(series.name)
          if (name !== series.name) addSamples({ ...series, name }, value)
        },
      )
      return samples
    },
    listMBeanNames: async () => {
      const names: string[] = []
      await scrape(
        () => true,
        (series) => names.push(toMBeanName(series)),
      )
      return names
    },
    readAttributes: async (mbean) => {
      const attributes: [string, string][] = []
      await scrape(
        (name) => mbean.includes(name),
        (series, value) => {
          if (toMBeanName(series) === mbean) attributes[0] = ['Value', value]
        },
      )
      return attributes
    },
  }
}

function toMBeanName({ name, labels: { type, ...labels } }: PrometheusSeries): string {
  return formatObjectName({
    domain: MBEAN_DOMAIN,
    properties: { ...labels, ...(type === undefined ? {} : { _type: type }), type: name },
  })
}

function parseLabels(text: string): Properties {
  return Object.fromEntries(
    [...text.matchAll(/\b(\w+)="((?:[^"\\]|\\.)*)"/g)].map(([, key = '', value = '']) => [
      key,
      unescapeQuoted(value),
    ]),
  )
}

/**
 * Returns the value of a label. Also tries the lower-case name, because jmx_exporter can convert label names to lower
 * case.
 */
function labelValue(labels: Properties, key: string): string {
  return labels[key] ?? labels[key.toLowerCase()] ?? ''
}

function matchesLabels(expectedLabels: Properties, labels: Properties): boolean {
  return Object.entries(expectedLabels).every(([key, value]) => {
    const actual = labelValue(labels, key)
    if (key === 'quantile') return Number(actual) === Number(value)
    return value === '*' ? actual !== '' : actual === value
  })
}
