/** Converts the raw attribute values that were read from an endpoint to samples. Counters become rates. */
import { type MBeanSource, METRICS, resolveMetricDefinition } from '#contract/types/metric-catalog'
import type { Endpoint, EndpointReader } from './endpoint-reader.ts'
import { createJolokiaReader } from './jolokia-reader.ts'
import { createPrometheusReader } from './prometheus-reader.ts'
import { getMetricDefinition, type Sample, seriesKey } from './sample.ts'

/** The raw attribute values from one read of an endpoint. */
export interface Scrape {
  /** A monotonic time, so that a system clock change does not distort rates. */
  readonly atMs: number
  /** Keyed by `seriesKey`. */
  readonly readings: ReadonlyMap<string, Sample>
}

/** Larger values are treated as invalid, because their sums could overflow. */
const MAX_VALUE = 1e30

export function createEndpointReader(endpoint: Endpoint, signal: AbortSignal): EndpointReader {
  return (endpoint.kind === 'jolokia' ? createJolokiaReader : createPrometheusReader)(endpoint, signal)
}

/** Returns the MBean sources of the built-in metrics and of the MBean attribute metrics in `extraMetricIds`. */
export function mbeanSourcesFor(extraMetricIds: readonly string[]): ReadonlyMap<string, MBeanSource> {
  return new Map(
    [...Object.keys(METRICS), ...extraMetricIds].flatMap((id) => {
      const source = resolveMetricDefinition(id)?.source
      return source === undefined ? [] : [[id, source] as const]
    }),
  )
}

/** Sums the readings of each series, for example the requests of all versions of an API. */
export function toScrape(samples: readonly Sample[], atMs: number): Scrape {
  const readings = new Map<string, Sample>()
  for (const sample of samples) {
    const key = seriesKey(sample)
    if (Math.abs(sample.value) < MAX_VALUE)
      readings.set(key, { ...sample, value: sample.value + (readings.get(key)?.value ?? 0) })
  }
  return { atMs, readings }
}

/** Computes samples from two consecutive scrapes. A counter yields no rate in the first scrape or after a reset. */
export function computeSamples(previous: Scrape | undefined, current: Scrape): Sample[] {
  const elapsedSeconds = (current.atMs - (previous?.atMs ?? current.atMs)) / 1_000
  const previousMetricKeys = new Set(
    [...(previous?.readings.values() ?? [])].map(({ metric, node }) => seriesKey({ metric, node, item: '' })),
  )
  const rateOf = (series: Omit<Sample, 'value'>) => {
    if (elapsedSeconds <= 0 || !previousMetricKeys.has(seriesKey({ ...series, item: '' }))) return null
    const key = seriesKey(series)
    // Treat a missing previous value as 0, because Kafka creates the MBean of a topic or error code on its first event.
    const increase = (current.readings.get(key)?.value ?? 0) - (previous?.readings.get(key)?.value ?? 0)
    return increase < 0 ? null : increase / elapsedSeconds
  }
  return [...current.readings.values()].flatMap((reading) => {
    const { source, unit } = getMetricDefinition(reading.metric)
    if (reading.item === source?.ignoredItem) return []
    // If an API has had no requests since the previous scrape, its percentiles are stale, so skip them.
    if (source?.itemKey === 'request' && !source.isCounter && !rateOf({ ...reading, metric: 'requests' }))
      return []
    const value = source?.isCounter ? rateOf(reading) : reading.value
    if (value === null) return []
    const scaledValue = value * (source?.scale ?? 1)
    return [{ ...reading, value: unit === '%' ? Math.min(100, scaledValue) : scaledValue }]
  })
}
