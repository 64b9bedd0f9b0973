import type { MetricSeries } from '#contract/kafka/metrics'
import { findOwnerByName } from '../../engines/cluster/index.ts'

/**
 * A legend names only the first lines, and users look for their own topics. So the topics of Kafka and its services
 * move behind those of users that have a value other than 0. Otherwise the order stays.
 */
export function rankOwnLinesFirst(lines: MetricSeries['lines']): MetricSeries['lines'] {
  const rankOf = ({ name, values }: MetricSeries['lines'][number]) =>
    (values.some(Boolean) ? 0 : 2) + (findOwnerByName(name) === null ? 0 : 1)
  return lines.toSorted((a, b) => rankOf(a) - rankOf(b))
}
