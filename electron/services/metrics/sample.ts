import { matchesPattern } from '#broker/data'
import { AppError } from '#contract/errors'
import type { MetricQuery } from '#contract/kafka/metrics'
import { type MetricDefinition, resolveMetricDefinition } from '#contract/types/metric-catalog'

/**
 * One value of a metric series. `item` is a topic, consumer group, API or error code. `node` and `item` are empty if
 * they do not apply to the metric.
 */
export interface Sample {
  readonly metric: string
  readonly node: string
  readonly item: string
  readonly value: number
  /** True if a part of the sum could not be read. Charts leave it out, and a rule uses it only above its threshold. */
  readonly isLowerBound?: boolean
  /** For a lag or a delay: that of partitions without a commit, which `value` leaves out. */
  readonly uncommittedCount?: number
  /** Says in words what `value` means. */
  readonly detail?: string
}

export const UNREACHABLE_METRIC = 'cluster_unreachable'

/** Their item is the id of a group. */
export const GROUP_METRICS = ['group_lag', 'group_delay', 'group_stuck', 'group_records_out', 'group_members']

/** For each metric and node, a sampling round stores at most this many items (topics, groups or APIs). */
export const MAX_ITEMS = 100

export function seriesKey({ metric, node, item }: Omit<Sample, 'value'>): string {
  return `${metric}\n${node}\n${item}`
}

/** @throws AppError with code `invalid-input` if the metric does not exist. */
export function getMetricDefinition(metric: string): MetricDefinition {
  const definition = resolveMetricDefinition(metric)
  if (definition === null) throw new AppError('invalid-input', `The metric ${metric} does not exist.`)
  return definition
}

export function matchesQuery(
  { metric, nodes, item }: Omit<MetricQuery, 'by'>,
  series: Omit<Sample, 'value'>,
): boolean {
  return (
    series.metric === metric &&
    (item === undefined || matchesPattern(series.item, item)) &&
    (nodes?.includes(series.node) ?? true)
  )
}

/** True if the value of a sample can be too low. */
export function isPartial({ isLowerBound = false, uncommittedCount = 0 }: Sample): boolean {
  return isLowerBound || uncommittedCount > 0
}

/** True if the query can match a group that has no sample, because its coordinator has not answered. */
export function mayMissGroups(
  { metric, item = '*' }: Omit<MetricQuery, 'by'>,
  samples: readonly Sample[],
): boolean {
  return (
    GROUP_METRICS.includes(metric) &&
    item.includes('*') &&
    samples.some((sample) => sample.metric === 'group_states' && sample.isLowerBound)
  )
}

/** Returns the `MAX_ITEMS` largest samples of each metric and node. */
export function largestSamples<T extends Sample>(samples: readonly T[]): T[] {
  const counts = new Map<string, number>()
  return samples
    .toSorted((a, b) => b.value - a.value)
    .filter(({ metric, node }) => {
      const key = seriesKey({ metric, node, item: '' })
      const count = (counts.get(key) ?? 0) + 1
      counts.set(key, count)
      return count <= MAX_ITEMS
    })
}
