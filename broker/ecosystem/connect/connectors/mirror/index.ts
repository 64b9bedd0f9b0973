/** What other code needs to create a mirror and to read its state. None of it does I/O. */
export {
  findMirrorRole,
  type MirrorCluster,
  type MirrorDefinition,
  type MirrorRole,
  toMirrorConfigs,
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
  type Heartbeat,
  type OffsetSync,
} from './mirror-records.ts'
export { OffsetTranslator, type Translation } from './offset-translator.ts'
