import { KafkaError } from '../../protocol/index.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { type FeatureName, featureLevel } from '../metadata/features.ts'

/** Throws if a feature is disabled. @throws KafkaError UNSUPPORTED_VERSION. */
export function requireFeature(image: Pick<ClusterImage, 'features'>, name: FeatureName): void {
  if (featureLevel(image, name) < 1) throw new KafkaError('UNSUPPORTED_VERSION', `${name} is at level 0`)
}
