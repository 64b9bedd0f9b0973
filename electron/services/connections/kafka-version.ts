/** The lowest `metadata.version` of each Kafka release. */
const RELEASES_BY_METADATA_VERSION: readonly (readonly [number, string])[] = [
  [31, '4.4'],
  [30, '4.3'],
  [28, '4.2'],
  [26, '4.1'],
  [22, '4.0'],
  [21, '3.9'],
  [20, '3.8'],
  [15, '3.7'],
  [12, '3.6'],
  [9, '3.5'],
  [8, '3.4'],
  [4, '3.3'],
]

/**
 * Derives the Kafka release, for example `4.3`, from the feature levels of a cluster. Returns null for a cluster that
 * uses ZooKeeper.
 */
export function deriveKafkaVersion(features: ReadonlyMap<string, number>): string | null {
  const level = features.get('metadata.version')
  if (level === undefined) return null
  return RELEASES_BY_METADATA_VERSION.find(([lowestLevel]) => level >= lowestLevel)?.[1] ?? null
}
