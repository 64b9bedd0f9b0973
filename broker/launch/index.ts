/**
 * Starts a cluster with the parts of `ecosystem/`. `services/` has their threads, and gives each part its clock, network
 * and disk.
 *
 * Each part opens its port when the cluster starts. Its thread starts at the first connection, or immediately if the
 * part has stored work or was requested through the library.
 */

export { setLabAuditor } from './cluster-lab.ts'
export {
  CONTAINER_LISTENER,
  type ContainerOptions,
  containerAddressesOf,
  containerHostsOf,
  createContainerListener,
  defaultContainerPort,
  exposureWarnings,
} from './container-access.ts'
export { bootstrapOf, DEPLOYMENT_ADMIN, type DeploymentAccess, type DeploymentReport } from './deployment.ts'
export { internalAccessOf } from './internal-access.ts'
export { labOf } from './labs.ts'
export { loadCopy, restoreCopy } from './load-copy.ts'
export { standInPortOf } from './stand-in-port.ts'
export {
  type AdditionalListener,
  launchCluster,
  openLocalCluster,
  planListeners,
  type RunningCluster,
  startCluster,
} from './start-cluster.ts'
export { CLUSTER_PROTOCOLS, type ClusterProtocol, checkConfigs, checkStartOptions } from './start-options.ts'
export {
  type ClusterServices,
  printServiceError,
  SERVICE_NAMES,
  SERVICES,
  type ServiceName,
  startConnect,
  startKsql,
  startServices,
} from './start-services.ts'
export type { RecordQuery, ResetResult, TestControl, TestRecord, WaitOptions } from './test-control.ts'
export { SHORT_INTERVAL_CONFIGS, TIMER_PROFILES, type TimerProfile } from './timer-profiles.ts'
