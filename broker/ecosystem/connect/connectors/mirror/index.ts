/** What other code needs to create a mirror, to check it, and to read its state. */

export { findTargetProblems, toRetention } from './check-targets.ts'
export { CheckedSide } from './checked-sides.ts'
export {
  expectsMirrorRole,
  explainIdleGroupSync,
  findMirrorRole,
  type MirrorDefinition,
  toMirrorConfigs,
  toSiblingConfig,
} from './mirror-configs.ts'
export { HEARTBEATS_TOPIC, MirrorNames } from './mirror-names.ts'
export {
  describeChoices,
  type MirrorProblem,
  MirrorRefusal,
  withAllowances,
  withoutAllowed,
} from './mirror-problem.ts'
export {
  type Checkpoint,
  decodeCheckpoint,
  decodeHeartbeat,
  decodeOffsetSync,
  encodeCheckpoint,
  encodeHeartbeat,
  encodeOffsetSync,
} from './mirror-records.ts'
export { DEFAULT_EXCLUSIONS } from './mirror-settings.ts'
export { OffsetTranslator } from './offset-translator.ts'
export { compareSchemaIds, readRegistrySettings, sampleSchemaIds } from './schema-ids.ts'
export { checkSharedTopic } from './shared-topics.ts'
