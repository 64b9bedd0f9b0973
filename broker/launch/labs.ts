import { assert } from '../base/index.ts'
import type { ApplicationLab } from '../model/index.ts'
import type { LocalCluster } from '../server/index.ts'

/** The lab of each cluster. The supervisor cannot hold it, because it must not depend on the Kafka client. */
export const labs = new WeakMap<object, ApplicationLab>()

/** Returns the lab of a cluster that `openLocalCluster` has opened. */
export function labOf(cluster: Pick<LocalCluster, 'options'>): ApplicationLab {
  const lab = labs.get(cluster)
  assert(lab !== undefined, 'openLocalCluster has opened the cluster')
  return lab
}
