/** What the app and the command use of Connect, besides its REST API. */
export {
  type Checkpoint,
  decodeCheckpoint,
  decodeHeartbeat,
  decodeOffsetSync,
  findMirrorRole,
  HEARTBEATS_TOPIC,
  MirrorNames,
  OffsetTranslator,
  toMirrorConfigs,
} from './connectors/mirror/index.ts'
export { readSettingValues, withoutNulls } from './rest/rest-body.ts'
export { hideSecrets } from './system/config-providers.ts'

export { APP_TOKEN_HEADER } from './worker-options.ts'
