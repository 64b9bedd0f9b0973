/**
 * The UpdateFeatures command, and the feature levels of a new cluster. The functions are pure: their result depends
 * only on the metadata image and the request.
 */

import { assert } from '../../base/index.ts'
import { initialFeatureLevel, type KafkaRelease } from '../../model/index.ts'
import type { UpdateFeaturesRequest } from '../../protocol/generated/update-features.ts'
import { KafkaError, type MetadataRecord } from '../../protocol/index.ts'
import { MIN_ISR_CONFIG } from '../metadata/cluster-configs.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { ALL_BROKERS, CONFIG_RESOURCE } from '../metadata/configs.ts'
import { FEATURES, UPGRADE_TYPE } from '../metadata/features.ts'
import { initialKeyHashRecords } from '../metadata/key-hash.ts'
import type { Decision } from './decision.ts'

/**
 * Levels of metadata.version that have added or changed metadata records. A downgrade past one of these levels can lose
 * metadata.
 */
const METADATA_CHANGING_LEVELS: readonly number[] = [7, 8, 11, 13, 14, 15, 17, 23, 30, 32, 33]

const UPGRADE_TYPES: ReadonlySet<number> = new Set(Object.values(UPGRADE_TYPE))

/**
 * Returns records that set the initial level of each feature that has no level in the metadata log yet. This applies to
 * a new cluster, and to an existing cluster after a Loupe update adds a feature.
 */
export function initialFeatureRecords(image: ClusterImage, release: KafkaRelease): MetadataRecord[] {
  const records = FEATURES.filter(({ name }) => !image.features.has(name)).flatMap(({ name, min, max }) => {
    const featureLevel = Math.max(min, Math.min(max, initialFeatureLevel(release, name)))
    return featureLevel === 0 ? [] : [{ type: 'FeatureLevelRecord' as const, name, featureLevel }]
  })
  return [...records, ...initialKeyHashRecords(image)]
}

type FeatureUpdate = Pick<
  UpdateFeaturesRequest['featureUpdates'][number],
  'feature' | 'maxVersionLevel' | 'upgradeType'
>

/**
 * Changes feature levels. @throws KafkaError INVALID_UPDATE_VERSION if any update is invalid. In that case, no level is
 * changed, and the message names the first invalid feature.
 */
export function updateFeatures(
  image: ClusterImage,
  request: { readonly featureUpdates: readonly FeatureUpdate[]; readonly validateOnly: boolean },
  context: { readonly controllerId: number },
): Decision<null> {
  // If the request contains a feature twice, the last update applies, as in Kafka.
  const updates = new Map(request.featureUpdates.map((update) => [update.feature, update]))
  const proposedLevels = new Map(image.features)
  for (const { feature, maxVersionLevel } of updates.values()) proposedLevels.set(feature, maxVersionLevel)
  for (const update of updates.values()) checkUpdate(image, update, { ...context, proposedLevels })
  if (request.validateOnly) return { records: [], response: null }
  const records: MetadataRecord[] = [...updates.values()]
    .filter(({ feature, maxVersionLevel }) => (image.features.get(feature) ?? 0) !== maxVersionLevel)
    .map(({ feature, maxVersionLevel }) => ({
      type: 'FeatureLevelRecord',
      name: feature,
      featureLevel: maxVersionLevel,
    }))
  const enablesElr = (updates.get('eligible.leader.replicas.version')?.maxVersionLevel ?? 0) > 0
  return {
    records: enablesElr ? [...recordsThatRemoveOwnMinIsr(image), ...records] : records,
    response: null,
  }
}

/** With eligible leader replicas, no broker has its own `min.insync.replicas`. */
function recordsThatRemoveOwnMinIsr({ configs }: ClusterImage): MetadataRecord[] {
  const resourceType = CONFIG_RESOURCE.BROKER
  return configs
    .resourceNames(resourceType)
    .filter((name) => name !== ALL_BROKERS && configs.get(resourceType, name).has(MIN_ISR_CONFIG))
    .map((resourceName) => ({
      type: 'ConfigRecord',
      resourceType,
      resourceName,
      name: MIN_ISR_CONFIG,
      value: null,
    }))
}

function checkUpdate(
  image: ClusterImage,
  update: FeatureUpdate,
  context: { readonly controllerId: number; readonly proposedLevels: ReadonlyMap<string, number> },
): void {
  const { feature: name, maxVersionLevel: level, upgradeType } = update
  const rejectUpdate = (reason: string): never => {
    throw updateFailedError(`Invalid update version ${level} for feature ${name}. ${reason}`)
  }
  if (!UPGRADE_TYPES.has(upgradeType)) rejectUpdate('The controller does not support the given upgrade type.')
  if (level < 0) rejectUpdate('A feature version cannot be less than 0.')
  const reason = findNodeSupportProblem(image, { name, level, controllerId: context.controllerId })
  if (reason !== null) rejectUpdate(reason)
  const currentLevel = image.features.get(name) ?? 0
  const isUpgrade = upgradeType === UPGRADE_TYPE.UPGRADE
  if (level < currentLevel && isUpgrade) {
    rejectUpdate(
      "Can't downgrade the version of this feature without setting the upgrade type to either safe or unsafe downgrade.",
    )
  }
  if (level > currentLevel && !isUpgrade) rejectUpdate("Can't downgrade to a newer version.")
  if (name === 'metadata.version') return checkMetadataDowngrade(currentLevel, level, upgradeType)
  const dependency = FEATURES.find((feature) => feature.name === name)?.requires
  if (
    dependency !== undefined &&
    level > 0 &&
    (context.proposedLevels.get(dependency.name) ?? 0) < dependency.level
  ) {
    rejectUpdate(
      `${name} could not be set to ${level} because it depends on ${dependency.name} level ${dependency.level}`,
    )
  }
}

/** Returns the reason why a node does not support the level, or null if all nodes support it. */
function findNodeSupportProblem(
  image: ClusterImage,
  update: { readonly name: string; readonly level: number; readonly controllerId: number },
): string | null {
  const { name, level, controllerId } = update
  const findProblem = (
    nodeLabel: string,
    range: { readonly min: number; readonly max: number } | undefined,
  ) => {
    // A node that does not list the feature supports only level 0 (disabled).
    if (range === undefined) return level === 0 ? null : `${nodeLabel} does not support this feature.`
    if (level === 0 && range.min <= 1 && name !== 'metadata.version') return null
    if (level >= range.min && level <= range.max) return null
    return `${nodeLabel} only supports versions ${range.min}-${range.max}`
  }
  const knownFeature = FEATURES.find((feature) => feature.name === name)
  if (knownFeature === undefined) return `Local controller ${controllerId} does not support this feature.`
  const controllerProblem = findProblem(`Local controller ${controllerId}`, knownFeature)
  if (controllerProblem !== null) return controllerProblem
  for (const broker of image.brokers.values()) {
    const reason = findProblem(
      `Broker ${broker.brokerId}`,
      broker.features.find((feature) => feature.name === name),
    )
    if (reason !== null) return reason
  }
  return null
}

/** Rejects a downgrade that would lose metadata. */
function checkMetadataDowngrade(currentLevel: number, level: number, upgradeType: number): void {
  if (level >= currentLevel) return
  const isLossless = METADATA_CHANGING_LEVELS.every(
    (changingLevel) => changingLevel <= level || changingLevel > currentLevel,
  )
  if (isLossless) return
  assert(upgradeType !== UPGRADE_TYPE.UPGRADE, 'a downgrade has a downgrade type')
  const explanation =
    upgradeType === UPGRADE_TYPE.UNSAFE_DOWNGRADE
      ? 'Unsafe metadata downgrade is not supported in this version.'
      : 'Refusing to perform the requested downgrade because it might delete metadata information.'
  throw updateFailedError(
    `Unsupported metadata.version downgrade from ${currentLevel} to ${level}. ${explanation}`,
  )
}

function updateFailedError(reason: string): KafkaError {
  return new KafkaError(
    'INVALID_UPDATE_VERSION',
    `The update failed for all features since the following feature had an error: ${reason}`,
  )
}
