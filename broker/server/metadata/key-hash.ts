/**
 * Selects the hash function that maps a group id or transactional id to a partition of the internal topics. The choice
 * is stored as a feature level in the metadata log, so that all brokers use the same function. Clients do not see this
 * feature and cannot change it.
 */
import type { MetadataRecord } from '../../protocol/index.ts'
import type { ClusterImage } from './cluster-image.ts'

const KEY_HASH_FEATURE = 'loupe.key.hash'
const KAFKA_HASH_LEVEL = 1

/**
 * Returns true if the cluster hashes coordinator keys (group ids and transactional ids) as Kafka does. Early versions
 * of Loupe used a different function.
 */
export function usesKafkaKeyHash({ features }: Pick<ClusterImage, 'features'>): boolean {
  return features.get(KEY_HASH_FEATURE) === KAFKA_HASH_LEVEL
}

/**
 * Returns the record that selects Kafka's hash function. Returns no record if an internal topic already exists, because
 * a different function would map the stored groups and transactions to the wrong partitions.
 */
export function initialKeyHashRecords(image: Pick<ClusterImage, 'features' | 'topics'>): MetadataRecord[] {
  const hasInternalTopic = [...image.topics.all()].some(({ name }) => name.startsWith('__'))
  if (hasInternalTopic || image.features.has(KEY_HASH_FEATURE)) return []
  return [{ type: 'FeatureLevelRecord', name: KEY_HASH_FEATURE, featureLevel: KAFKA_HASH_LEVEL }]
}
