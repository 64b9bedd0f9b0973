/** MirrorCheckpointConnector: translates the offsets of the source's groups, and can commit them on the target. */
import { delay } from '../../../../base/index.ts'
import type { SourcePlugin } from '../../plugin.ts'
import { CATCH_UP_TIMEOUT_MS, CheckpointFinder } from './checkpoint-finder.ts'
import { GroupOffsetWriter, toCheckpointKey } from './group-offset-writer.ts'
import { type Checkpoint, decodeCheckpoint, encodeCheckpoint } from './mirror-records.ts'
import {
  CHECKPOINT_SETTINGS,
  CLIENT_SETTINGS,
  createSchedule,
  MIRROR_CLASSES,
  readIntervalMs,
} from './mirror-settings.ts'
import { type Mirror, openMirror, openTarget, readBothSides, validateSides } from './mirror-sides.ts'

/** The plugin. */
export const mirrorCheckpointConnector: SourcePlugin = {
  type: 'source',
  name: MIRROR_CLASSES.checkpoint,
  config: CHECKPOINT_SETTINGS,
  clientSettings: CLIENT_SETTINGS,
  openTarget,
  async validate(settings, context) {
    const mirror = openMirror(settings, context)
    await validateSides(mirror, ['source', 'target'])
    await readBothSides(mirror)
  },
  taskConfigs: (settings) =>
    settings.flag('enabled') && readIntervalMs(settings, 'emit.checkpoints') !== null ? [{}] : [],
  async *read(settings, context) {
    const mirror = openMirror(settings, context, context)
    const { names, target } = mirror
    const { clock, signal, isPreview } = context
    const topic = names.checkpointsTopic
    await readBothSides(mirror)
    if (!isPreview)
      await target.createInternalTopic(topic, settings.number('checkpoints.topic.replication.factor'))
    const checkpoints = isPreview ? new Map<string, Checkpoint>() : await readCheckpoints(mirror)
    const finder = new CheckpointFinder(mirror, checkpoints)
    const emitIntervalMs = readIntervalMs(settings, 'emit.checkpoints') ?? 0
    const syncIntervalMs = readIntervalMs(settings, 'sync.group.offsets')
    const writer = syncIntervalMs === null || isPreview ? null : new GroupOffsetWriter(mirror, checkpoints)
    const isSyncDue = createSchedule(syncIntervalMs)
    while (!signal.aborted) {
      const nowMs = clock.monotonicMs()
      const changes = await finder.findChanges()
      for (const checkpoint of changes) checkpoints.set(toCheckpointKey(checkpoint), checkpoint)
      const records = changes.map((checkpoint) => ({ ...encodeCheckpoint(checkpoint), partition: 0 }))
      if (records.length > 0) yield { records: [], encoded: { topic, records } }
      // Only fresh checkpoints are committed, because an older one can belong to a topic that was deleted since.
      if (isSyncDue(nowMs)) await writer?.write([...checkpoints.values()])
      await delay(clock, emitIntervalMs, signal)
    }
  },
}

async function readCheckpoints({ names, target, context }: Mirror): Promise<Map<string, Checkpoint>> {
  const checkpoints = new Map<string, Checkpoint>()
  const reader = target.client.compactedTopicReader({
    topic: names.checkpointsTopic,
    isFollowing: false,
    onRecord: (record) => {
      const checkpoint = decodeCheckpoint(record)
      if (checkpoint !== null) checkpoints.set(toCheckpointKey(checkpoint), checkpoint)
    },
  })
  const options = { signal: context.signal, timeoutMs: CATCH_UP_TIMEOUT_MS }
  await target.explain('cannot read the checkpoints of', reader.catchUp(options))
  await reader.close()
  return checkpoints
}
