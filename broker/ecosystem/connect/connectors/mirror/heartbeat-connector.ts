/** MirrorHeartbeatConnector: writes a record to the target every second. It does not connect to the source. */
import { delay } from '../../../../base/index.ts'
import type { SourcePlugin } from '../../plugin.ts'
import { HEARTBEATS_TOPIC } from './mirror-names.ts'
import { encodeHeartbeat } from './mirror-records.ts'
import { CLIENT_SETTINGS, HEARTBEAT_SETTINGS, MIRROR_CLASSES, readIntervalMs } from './mirror-settings.ts'
import { openMirror, openTarget, validateSides } from './mirror-sides.ts'

/** The plugin. */
export const mirrorHeartbeatConnector: SourcePlugin = {
  type: 'source',
  name: MIRROR_CLASSES.heartbeat,
  config: HEARTBEAT_SETTINGS,
  clientSettings: CLIENT_SETTINGS,
  openTarget,
  validate: (settings, context) => validateSides(openMirror(settings, context), ['target']),
  taskConfigs: (settings) => (readIntervalMs(settings, 'emit.heartbeats') === null ? [] : [{}]),
  async *read(settings, context) {
    const { names, target } = openMirror(settings, context)
    const { sourceAlias, targetAlias } = names
    if (!context.isPreview)
      await target.createInternalTopic(
        HEARTBEATS_TOPIC,
        settings.number('heartbeats.topic.replication.factor'),
      )
    while (!context.signal.aborted) {
      const timestampMs = Math.floor(context.clock.nowMs())
      const record = {
        ...encodeHeartbeat({ sourceAlias, targetAlias, timestampMs }),
        partition: 0,
        timestampMs,
      }
      yield { records: [], encoded: { topic: HEARTBEATS_TOPIC, records: [record] } }
      await delay(context.clock, readIntervalMs(settings, 'emit.heartbeats') ?? 0, context.signal)
    }
  },
}
