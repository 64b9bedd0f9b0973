/** Converts MBeans to Prometheus samples. The names follow the example rules of jmx_exporter for Kafka. */
import { ALL_MBEANS, type MBeanRegistry } from './mbean-registry.ts'
import type { ObjectName, Properties } from './object-name.ts'

/** The Prometheus metric name and labels for an MBean attribute. */
export interface PrometheusSeries {
  readonly name: string
  readonly labels: Properties
  readonly scale?: number
}

/** A series and its current value. */
export interface PrometheusSample extends PrometheusSeries {
  readonly value: number
}

/**
 * Maps an MBean attribute to its Prometheus series, or to null if jmx_exporter omits it. For a field of composite data,
 * pass an attribute such as `HeapMemoryUsage.used`.
 */
export function prometheusSeriesOf(
  { domain, properties }: ObjectName,
  attribute: string,
): PrometheusSeries | null {
  const { type = '', name, ...otherProperties } = properties
  if (domain === 'java.lang') return jvmSeriesOf(name ?? '', attribute)
  const labels = Object.fromEntries(
    Object.entries(otherProperties).map(([key, value]) => [sanitizeName(key), value]),
  )
  const createSeries = (suffix: string, extraLabels: Properties = {}) => ({
    name: sanitizeName(`${domain}_${type}_${suffix}`).toLowerCase(),
    labels: { ...labels, ...extraLabels },
  })
  if (name === undefined) return createSeries(attribute)
  if (attribute === 'Value') return createSeries(name)
  if (attribute === 'Count')
    return createSeries(name.endsWith('PerSec') ? name.replace(/PerSec$/, '_total') : `${name}_count`)
  if (attribute === 'MeanRate' && name.endsWith('Percent'))
    return createSeries(name.replace(/Percent$/, '_percent'))
  return attribute.endsWith('thPercentile')
    ? createSeries(name, { quantile: `0.${Number.parseInt(attribute, 10)}` })
    : null
}

function jvmSeriesOf(gc: string, attribute: string): PrometheusSeries | null {
  if (attribute === 'CollectionCount') return { name: 'jvm_gc_collection_seconds_count', labels: { gc } }
  if (attribute === 'CollectionTime')
    return { name: 'jvm_gc_collection_seconds_sum', labels: { gc }, scale: 0.001 }
  if (attribute === 'StartTime') return { name: 'process_start_time_seconds', labels: {}, scale: 0.001 }
  const [, area, field] = /^(\w+)MemoryUsage\.(\w+)$/.exec(attribute) ?? []
  return area === undefined
    ? null
    : { name: `jvm_memory_${field}_bytes`, labels: { area: area.toLowerCase() } }
}

function sanitizeName(text: string): string {
  return text.replace(/[\W_]+/g, '_')
}

/** Flattens composite data into attributes named `Attribute.field`. */
export function flattenAttributes(attributes: object): [string, unknown][] {
  return Object.entries(attributes).flatMap(([name, value]: [string, unknown]): [string, unknown][] =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.entries(value).map(([field, fieldValue]) => [`${name}.${field}`, fieldValue])
      : [[name, value]],
  )
}

/** Calls `convert` with each sample of a node, and groups the results by metric name. */
export async function collectSamples<T>(
  registry: MBeanRegistry,
  signal: AbortSignal,
  convert: (sample: PrometheusSample) => T,
): Promise<ReadonlyMap<string, readonly T[]>> {
  const samplesByMetric = new Map<string, T[]>()
  await registry.visit(ALL_MBEANS, signal, (mbean) => {
    for (const [attribute, value] of flattenAttributes(mbean.read())) {
      if (typeof value !== 'number' || !Number.isFinite(value)) continue
      const series = prometheusSeriesOf(mbean, attribute)
      if (series === null) continue
      const samples = samplesByMetric.get(series.name) ?? []
      samples.push(convert({ ...series, value: value * (series.scale ?? 1) }))
      samplesByMetric.set(series.name, samples)
    }
  })
  return samplesByMetric
}

/** Returns true if the metric is exported as a counter. All other metrics are exported as gauges. */
export function isCounter(name: string): boolean {
  return name.endsWith('_total')
}

/** Yields all metrics in the Prometheus text exposition format, version 0.0.4. */
export async function* prometheusText(registry: MBeanRegistry, signal: AbortSignal): AsyncGenerator<string> {
  const samplesByMetric = await collectSamples(registry, signal, ({ name, labels, value }) => {
    const pairs = Object.entries(labels).map(
      ([key, text]) => `${key}="${text.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n')}"`,
    )
    return `${name}${pairs.length === 0 ? '' : `{${pairs.join(',')}}`} ${value}\n`
  })
  for (const [name, lines] of samplesByMetric)
    yield `# TYPE ${name} ${isCounter(name) ? 'counter' : 'gauge'}\n${lines.join('')}`
}
