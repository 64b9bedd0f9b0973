/** MirrorCheckpointConnector: translates the offsets of the source's groups, and can commit them on the target. */
import { delay } from '../../../../base/clock.ts'
import { clampInt64 } from '../../../../base/int64.ts'
import { MINUTE_MS } from '../../../../base/units.ts'
import type { SourcePlugin } from '../../plugin.ts'
import { GroupOffsetWriter, toCheckpointKey } from './group-offset-writer.ts'
import { type Checkpoint, decodeCheckpoint, decodeOffsetSync, encodeCheckpoint } from './mirror-records.ts'
import {
  CHECKPOINT_SETTINGS,
  CLIENT_SETTINGS,
  createSchedule,
  MIRROR_CLASSES,
  readIntervalMs,
} from './mirror-settings.ts'
import { type Mirror, openMirror, openTarget, readBothSides, validateSides } from './mirror-sides.ts'
import { OffsetTranslator } from './offset-translator.ts'

/** The first read of an internal topic can be long. */
const CATCH_UP_TIMEOUT_MS = 10 * MINUTE_MS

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
    const mirror = openMirror(settings, context, (text) => context.log(text))
    const { names, target } = mirror
    const { clock, signal, isPreview } = context
    const topic = names.checkpointsTopic
    await readBothSides(mirror)
    if (!isPreview)
      await target.createInternalTopic(topic, settings.number('checkpoints.topic.replication.factor'))
    const checkpoints = isPreview ? new Map<string, Checkpoint>() : await readCheckpoints(mirror)
    const findChanges = createChangeFinder(mirror, checkpoints)
    const emitIntervalMs = readIntervalMs(settings, 'emit.checkpoints') ?? 0
    const syncIntervalMs = readIntervalMs(settings, 'sync.group.offsets')
    const writer = syncIntervalMs === null || isPreview ? null : new GroupOffsetWriter(mirror, checkpoints)
    const [isEmitDue, isSyncDue] = [createSchedule(emitIntervalMs), createSchedule(syncIntervalMs)]
    while (!signal.aborted) {
      const nowMs = clock.monotonicMs()
      const changes = isEmitDue(nowMs) ? await findChanges() : []
      for (const checkpoint of changes) checkpoints.set(toCheckpointKey(checkpoint), checkpoint)
      const records = changes.map((checkpoint) => ({ ...encodeCheckpoint(checkpoint), partition: 0 }))
      if (records.length > 0) yield { records: [], encoded: { topic, records } }
      if (isSyncDue(nowMs)) await writer?.write([...checkpoints.values()])
      await delay(clock, Math.min(emitIntervalMs, syncIntervalMs ?? emitIntervalMs), signal)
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

/** The function returns the checkpoints that differ from `known`. It removes those of vanished groups from `known`. */
function createChangeFinder(mirror: Mirror, known: Map<string, Checkpoint>): () => Promise<Checkpoint[]> {
  const { names, source, settings, context, warn } = mirror
  const { signal } = context
  const translator = new OffsetTranslator()
  const syncsSide = mirror[names.offsetSyncsSide]
  const syncs = syncsSide.client.compactedTopicReader({
    topic: names.offsetSyncsTopic,
    onRecord: (record) => {
      const sync = decodeOffsetSync(record)
      if (sync !== null) translator.add(sync)
    },
  })
  const isRefreshDue = createSchedule(readIntervalMs(settings, 'refresh.groups'))
  let groupIds: string[] = []
  const refreshGroups = async () => {
    const listing = await source.explain(
      'cannot list the groups of',
      source.client.admin.listGroups({ signal }),
    )
    groupIds = listing.groups
      .filter(
        ({ groupId, protocolType }) =>
          /^(consumer|streams|)$/.test(protocolType) && names.copiesGroup(groupId),
      )
      .map(({ groupId }) => groupId)
    const existingIds = new Set(groupIds)
    if (listing.failedBrokers.length > 0) return
    for (const [key, { groupId }] of known) if (!existingIds.has(groupId)) known.delete(key)
  }
  return async () => {
    if (isRefreshDue(context.clock.monotonicMs())) await refreshGroups()
    const groups = await source.explain(
      'cannot read the group offsets of',
      source.client.admin.listGroupOffsets(groupIds, { signal }),
    )
    // The syncs are read second, so that they are at least as new as the offsets.
    await syncsSide.explain(
      'cannot read the offset syncs of',
      syncs.catchUp({ signal, timeoutMs: CATCH_UP_TIMEOUT_MS }),
    )
    return groups.flatMap(({ groupId, error, partitions }) => {
      if (error !== null) warn(`The offsets of the group ${groupId} cannot be read: ${error.message}`)
      return partitions.flatMap(({ topic, partition, offset, metadata }) => {
        const upstreamOffset = clampInt64(offset)
        const translation = names.copiesTopic(topic)
          ? translator.translate({ topic, partition }, upstreamOffset)
          : null
        if (translation === null) return []
        const checkpoint = {
          groupId,
          topic: names.toRemoteTopic(topic),
          partition,
          upstreamOffset,
          downstreamOffset: translation.offset,
          metadata,
        }
        const previous = known.get(toCheckpointKey(checkpoint))
        return isChange(checkpoint, previous, translation.maxRepeatedCount === 0) ? [checkpoint] : []
      })
    })
  }
}

/** After compaction has removed syncs, a translation can be worse than an earlier one, which then stays. */
function isChange(next: Checkpoint, previous: Checkpoint | undefined, isExact: boolean): boolean {
  if (previous === undefined || next.upstreamOffset < previous.upstreamOffset) return true
  if (next.downstreamOffset < previous.downstreamOffset) return isExact
  return (
    next.downstreamOffset > previous.downstreamOffset ||
    next.upstreamOffset > previous.upstreamOffset ||
    next.metadata !== previous.metadata
  )
}
