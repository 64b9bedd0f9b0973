/**
 * Converts the metrics of a node to the JSON encoding of OTLP/HTTP. It uses the same metric names as the Prometheus
 * endpoint.
 */
import type { MBeanRegistry } from './mbean-registry.ts'
import type { Properties } from './object-name.ts'
import { collectSamples, isCounter } from './prometheus.ts'

const CUMULATIVE_TEMPORALITY = 2

/** Returns an `ExportMetricsServiceRequest`. */
export async function buildOtlpRequest(
  registry: MBeanRegistry,
  options: {
    readonly resource: Properties
    readonly startMs: number
    readonly nowMs: number
    readonly signal: AbortSignal
  },
): Promise<object> {
  const times = { startTimeUnixNano: `${options.startMs}000000`, timeUnixNano: `${options.nowMs}000000` }
  const dataPointsByMetric = await collectSamples(registry, options.signal, ({ labels, value }) => ({
    attributes: toOtlpAttributes(labels),
    asDouble: value,
    ...times,
  }))
  const metrics = [...dataPointsByMetric].map(([name, dataPoints]) =>
    isCounter(name)
      ? { name, sum: { dataPoints, isMonotonic: true, aggregationTemporality: CUMULATIVE_TEMPORALITY } }
      : { name, gauge: { dataPoints } },
  )
  return {
    resourceMetrics: [
      {
        resource: { attributes: toOtlpAttributes(options.resource) },
        scopeMetrics: [{ scope: { name: 'loupe' }, metrics }],
      },
    ],
  }
}

function toOtlpAttributes(labels: Properties) {
  return Object.entries(labels).map(([key, stringValue]) => ({ key, value: { stringValue } }))
}
