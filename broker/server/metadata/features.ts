/**
 * The features of the cluster and their levels. The controller writes the levels to the metadata log. Level 0
 * disables a feature. Source: KIP-584, KIP-778, KIP-1022 and the responses of Kafka 4.4.
 */
import { type KafkaRelease, maxFeatureLevel } from '../../model/index.ts'
import type { ClusterImage } from './cluster-image.ts'

/** A feature and the levels that Loupe supports. */
export interface Feature {
  readonly name: string
  readonly min: number
  readonly max: number
  /** Another feature that this feature requires, with its minimum level. */
  readonly requires?: { readonly name: FeatureName; readonly level: number }
}

/** Names of all features. */
export type FeatureName =
  | 'eligible.leader.replicas.version'
  | 'group.version'
  | 'kraft.version'
  | 'metadata.version'
  | 'share.version'
  | 'streams.version'
  | 'transaction.version'

/**
 * All features. In a new cluster, each feature starts at the default level of the emulated Kafka release. Loupe does
 * not support KIP-853, so `kraft.version` is always 0 and the voters of the quorum cannot change.
 */
export const FEATURES: readonly (Feature & { readonly name: FeatureName })[] = [
  {
    name: 'eligible.leader.replicas.version',
    min: 0,
    max: 1,
    requires: { name: 'metadata.version', level: 23 },
  },
  { name: 'group.version', min: 0, max: 1 },
  { name: 'kraft.version', min: 0, max: 0 },
  { name: 'metadata.version', min: 7, max: 33 },
  { name: 'share.version', min: 0, max: 2 },
  { name: 'streams.version', min: 0, max: 1 },
  { name: 'transaction.version', min: 0, max: 2 },
]

/** The finalized level of a feature, or 0 if the feature is disabled. */
export function featureLevel(image: Pick<ClusterImage, 'features'>, name: FeatureName): number {
  return image.features.get(name) ?? 0
}

const LEVEL_BY_ABILITY = {
  'A cordoned log directory': { level: 30, name: '4.3-IV0' },
  'A host range': { level: 32, name: '4.4-IV1' },
}

/** The level of the clusters that Loupe created before it knew the levels of Kafka 4.3 and 4.4. */
const EARLIER_NEWEST_LEVEL = 29

/**
 * Returns why `metadata.version` does not allow something, or null. Kafka requires the level. Loupe also accepts
 * `EARLIER_NEWEST_LEVEL`, because such a cluster would otherwise need an upgrade by hand.
 */
export function findLevelProblem(
  image: Pick<ClusterImage, 'features'>,
  release: KafkaRelease,
  ability: keyof typeof LEVEL_BY_ABILITY,
): string | null {
  const { level, name } = LEVEL_BY_ABILITY[ability]
  if ((maxFeatureLevel(release, 'metadata.version') ?? 0) < level)
    return `${ability} needs metadata.version ${name}, which Kafka ${release} does not have`
  return featureLevel(image, 'metadata.version') < EARLIER_NEWEST_LEVEL
    ? `${ability} needs metadata.version ${name} or later`
    : null
}

/** Returns the enabled features as reported to clients. Levels are capped at what the given Kafka release supports. */
export function finalizedFeatures(
  image: Pick<ClusterImage, 'features'>,
  release: KafkaRelease,
): { readonly name: string; readonly level: number }[] {
  return [...image.features]
    .map(([name, level]) => ({ name, level: Math.min(level, maxFeatureLevel(release, name) ?? 0) }))
    .filter(({ level }) => level > 0)
}

/** Returns the features and levels that Loupe supports when it emulates `release`. */
export function supportedFeatures(release: KafkaRelease): readonly Feature[] {
  return FEATURES.flatMap((feature) => {
    const max = maxFeatureLevel(release, feature.name)
    return max === null ? [] : [{ ...feature, max: Math.min(feature.max, max) }]
  })
}

/** Upgrade types in an UpdateFeatures request. */
export const UPGRADE_TYPE = { UPGRADE: 1, SAFE_DOWNGRADE: 2, UNSAFE_DOWNGRADE: 3 } as const

/** Returns the upgrade type of an update. UpdateFeatures v0 has the field `allowDowngrade` instead of `upgradeType`. */
export function upgradeTypeOf(update: {
  readonly allowDowngrade: boolean
  readonly upgradeType: number
}): number {
  return update.allowDowngrade ? UPGRADE_TYPE.SAFE_DOWNGRADE : update.upgradeType
}
