/**
 * What the app and the command use of Connect, besides its REST API.
 *
 * The worker (`runtime/`) runs each task (`tasks/`) in a thread, or in a process if the task has a user's code.
 * `plugin.ts` is the interface of all plugins, and `catalog.ts` lists them. Java connectors run in a standalone JVM
 * (`java/`, `system/java/`), while Loupe's worker owns their configs and offsets. Mirroring is in
 * `connectors/mirror/`, and `broker/launch/run-mirror.ts` runs a MirrorMaker 2 file.
 *
 * - A connector never drops data silently. It throws, or calls `reject` or `warn` on its context.
 * - A translated group offset may be behind, but never ahead. Otherwise, the group would skip records after a fail-over.
 * - Every difference from Java's Connect is either fixed or listed in `checks/java-differences.ts`, which drives the
 *   warnings, Export and the comparison with Java.
 */
export { type ConfigRemark, checkConfig, toPortableConfig } from './checks/check-config.ts'
export { type Addition, completeConfig, type PlannedObjects, withPlanned } from './checks/complete-config.ts'
export { JAVA_DIFFERENCES } from './checks/java-differences.ts'
export {
  CheckedSide,
  type Checkpoint,
  checkSharedTopic,
  compareSchemaIds,
  DEFAULT_EXCLUSIONS,
  decodeCheckpoint,
  decodeHeartbeat,
  decodeOffsetSync,
  describeChoices,
  expectsMirrorRole,
  explainIdleGroupSync,
  findMirrorRole,
  findTargetProblems,
  HEARTBEATS_TOPIC,
  MirrorNames,
  type MirrorProblem,
  MirrorRefusal,
  OffsetTranslator,
  readRegistrySettings,
  sampleSchemaIds,
  toMirrorConfigs,
  toRetention,
  toSiblingConfig,
  withAllowances,
  withoutAllowed,
} from './connectors/mirror/index.ts'
export { readSettingValues, withoutNulls } from './rest/rest-body.ts'
export { hasGroupOffsets, readTopicKinds } from './runtime/sink-facts.ts'
export { splitList } from './settings.ts'
export { hideSecrets } from './system/config-providers.ts'
export { readHostEnvironment } from './system/host-environment.ts'
export { addJavaPlugin } from './system/java/add-plugin.ts'
export { findJava } from './system/java/find-java.ts'
export { JavaFolder } from './system/java/java-folder.ts'
export { hasRunConnectors } from './system/marker-file.ts'
export { prepareWorker } from './system/prepare-worker.ts'
export type { ConnectOptions } from './worker-options.ts'
export { APP_TOKEN_HEADER } from './worker-options.ts'
