import { isZero } from '#contract/figure'
import type { PlannedOffset } from '#contract/kafka/offsets'

/** Warns if an offset reset moves back in a repartition topic of Kafka Streams, which its inputs fill again. */
export function warnOfRepartitions(partitions: readonly PlannedOffset[]): string[] {
  const names = partitions
    .filter(
      ({ topic, isSelected, readAgain }) =>
        isSelected && !isZero(readAgain) && topic.endsWith('-repartition'),
    )
    .map(({ topic }) => topic)
  return [...new Set(names)].map(
    (name) =>
      `${name} is a repartition topic, whose records would be processed twice; select only the input topics`,
  )
}
