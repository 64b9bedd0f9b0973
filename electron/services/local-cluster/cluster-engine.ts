/** Loaded at the first start of a cluster, because most commands start none. */
import { openLocalCluster, startServices } from '#broker/launch'

export const clusterEngine = { openLocalCluster, startServices }
