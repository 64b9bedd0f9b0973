/** What other code needs to create a mirror and to read its state. None of it does I/O. */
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
  type Checkpoint,
  decodeCheckpoint,
  decodeHeartbeat,
  decodeOffsetSync,
  encodeCheckpoint,
  encodeHeartbeat,
  encodeOffsetSync,
} from './mirror-records.ts'
export { ALLOW_SETTING, type MirrorAllowance, offerAllowance } from './mirror-settings.ts'
export { OffsetTranslator } from './offset-translator.ts'
