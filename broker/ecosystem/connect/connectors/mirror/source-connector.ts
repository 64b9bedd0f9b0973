/**
 * MirrorSourceConnector: copies records with their partition, time and headers. Each task finds its own partitions, so
 * a new topic restarts nothing. The first task also copies configs and ACLs.
 */

import { backoffMs, delay } from '../../../../base/index.ts'
import {
  type ClusterMetadata,
  murmur2,
  type TopicMetadata,
  type TopicPartition,
} from '../../../../client/index.ts'
import { ConnectError } from '../../../../data/serde/index.ts'
import { RetriableError } from '../../errors.ts'
import type { SourceContext, SourcePlugin } from '../../plugin.ts'
import { findTargetProblems, type TargetCheck } from './check-targets.ts'
import { CheckedSide } from './checked-sides.ts'
import { inspectMirror } from './inspect-mirror.ts'
import { ANNOUNCE_INTERVAL_MS, LoopGuard } from './loop-guard.ts'
import { MirrorRefusal } from './mirror-problem.ts'
import {
  CLIENT_SETTINGS,
  createSchedule,
  MIRROR_CLASSES,
  readIntervalMs,
  SOURCE_SETTINGS,
} from './mirror-settings.ts'
import { type Mirror, openMirror, openTarget, readBothSides, validateSides } from './mirror-sides.ts'
import { openOffsetSyncWriter } from './offset-sync-writer.ts'
import { PartitionCopier } from './partition-copier.ts'
import { prepareRemoteTopics, selectTopics } from './remote-topics.ts'
import type { CopiedPartition } from './start-offsets.ts'
import { TopicSync } from './topic-sync.ts'

/** How often a task looks whether something is due. */
const TICK_MS = 250
/** A partition that is not ready, for example because it was just created, is tried again with growing delays. */
const MAX_RETRY_DELAY_MS = 5_000

/** The plugin. */
export const mirrorSourceConnector: SourcePlugin = {
  type: 'source',
  name: MIRROR_CLASSES.source,
  config: SOURCE_SETTINGS,
  clientSettings: CLIENT_SETTINGS,
  supportsExactlyOnce: true,
  openTarget,
  inspect: (settings, context) => inspectMirror(openMirror(settings, context)),
  async validate(settings, context) {
    const mirror = openMirror(settings, context)
    await validateSides(mirror, ['source', 'target'])
    const { guard, topics } = await openGuard(mirror)
    await guard.removeLoops(topics)
  },
  taskConfigs: (settings, maxTasks) =>
    Array.from({ length: settings.flag('enabled') ? maxTasks : 0 }, () => ({
      'task.count': String(maxTasks),
    })),
  checkOffset(partition, { offset }) {
    const { cluster, topic, partition: index } = partition
    if (typeof cluster !== 'string' || typeof topic !== 'string' || !Number.isInteger(index))
      throw new ConnectError('A partition needs the fields cluster, partition and topic.')
    if (typeof offset !== 'number' || !Number.isInteger(offset) || offset < -1)
      throw new ConnectError('An offset needs the field offset: the last offset that is not copied again.')
  },
  async *read(settings, context) {
    const mirror = openMirror(settings, context, context)
    const { guard, topics } = await openGuard(mirror)
    await guard.removeLoops(topics)
    const hasSyncs = settings.flag('emit.offset-syncs.enabled') && !context.isPreview
    const syncs = hasSyncs ? await openOffsetSyncWriter(mirror) : null
    const topicSync = new TopicSync(mirror)
    const makeRoom = (topic: string, sizeBytes: number) =>
      context.isPreview ? null : topicSync.makeRoom(topic, sizeBytes)
    const copier = new PartitionCopier(mirror, context, { syncs, makeRoom })
    context.beforeCommit(async () => syncs?.flush())
    if (context.isPreview) await copier.assign(listPartitions(mirror, topics, null))
    else
      followTopics(mirror, context, { guard, copier, topicSync }).catch((error: unknown) =>
        copier.fail(error),
      )
    try {
      yield* copier.read()
    } finally {
      if (context.signal.aborted) await guard.withdraw()
    }
  },
}

async function openGuard(mirror: Mirror) {
  const { sourceMetadata, targetMetadata } = await readBothSides(mirror)
  const guard = new LoopGuard(mirror, { source: sourceMetadata.clusterId, target: targetMetadata.clusterId })
  return { guard, topics: selectTopics(mirror, sourceMetadata) }
}

/** Runs beside the copying until the task ends, so that a slow admin request delays no record. */
async function followTopics(
  mirror: Mirror,
  { clock, signal, taskId }: SourceContext,
  { guard, copier, topicSync }: { guard: LoopGuard; copier: PartitionCopier; topicSync: TopicSync },
): Promise<never> {
  const { settings, source, target } = mirror
  const taskCount = settings.number('task.count') || 1
  const isOwn = ({ topic, partition }: TopicPartition) =>
    ((murmur2(Buffer.from(topic)) >>> 0) + partition) % taskCount === taskId
  const refreshIntervalMs = readIntervalMs(settings, 'refresh.topics')
  const [isRefreshDue, isAnnouncementDue] = [
    createSchedule(refreshIntervalMs),
    createSchedule(ANNOUNCE_INTERVAL_MS),
  ]
  const isConfigSyncDue = createSchedule(readIntervalMs(settings, 'sync.topic.configs'))
  const isAclSyncDue = createSchedule(readIntervalMs(settings, 'sync.topic.acls'))
  let knownNames: ReadonlySet<string> = new Set()
  let firstCounts: ReadonlyMap<string, number> | null = null
  const isNew = ({ topic, partition }: CopiedPartition) => partition >= (firstCounts?.get(topic) ?? 0)
  let retryCount = 0
  let retryAtMs = 0
  for (let isIncomplete = false; ; await delay(clock, TICK_MS, signal)) {
    const nowMs = clock.monotonicMs()
    // The announcement precedes the check, so that of two mirrors that start together, at least one sees the other.
    if (isAnnouncementDue(nowMs) && taskId === 0) await guard.announce()
    const needsRetry = isIncomplete || copier.needsAssignment
    if (!needsRetry) retryCount = 0
    if (isRefreshDue(nowMs) || (needsRetry && nowMs >= retryAtMs)) {
      retryAtMs =
        nowMs + backoffMs({ firstMs: TICK_MS, maxMs: MAX_RETRY_DELAY_MS }, retryCount, mirror.context.random)
      retryCount += 1
      const sourceMetadata = await source.readMetadata()
      const selected = selectTopics(mirror, sourceMetadata)
      firstCounts ??= new Map(selected.map(({ name, partitions }) => [name, partitions.length]))
      const topics = await guard.removeLoops(
        selected.filter(({ name }) => refreshIntervalMs !== null || firstCounts?.has(name)),
      )
      let targetMetadata = await target.readMetadata()
      if (taskId === 0)
        for (const text of mirror.names.explainSkippedTopics(sourceMetadata.topics, targetMetadata.topics))
          mirror.warn(text)
      await checkTargets(mirror, {
        topics: topics.flatMap(({ name, partitions }) =>
          knownNames.has(name) ? [] : { topic: name, partitionCount: partitions.length },
        ),
        sourceTopics: sourceMetadata.topics,
        targetMetadata,
        hasPosition: (partition) => copier.hasPosition(partition),
        isOwn,
      })
      isIncomplete = await prepareRemoteTopics(mirror, topics, targetMetadata)
      if (isIncomplete) targetMetadata = await target.readMetadata()
      const partitions = listPartitions(mirror, topics, targetMetadata)
      const readyNames = new Set(partitions.map(({ topic }) => topic))
      const addedNames = [...readyNames].filter((name) => !knownNames.has(name))
      await topicSync.copyConfigs(addedNames)
      await copier.assign(partitions.filter(isOwn).map((own) => ({ ...own, isNew: isNew(own) })))
      if (taskId === 0) await topicSync.copyAcls(addedNames)
      knownNames = readyNames
    }
    if (isConfigSyncDue(nowMs) && taskId === 0) await topicSync.copyConfigs([...knownNames])
    if (isAclSyncDue(nowMs) && taskId === 0) await topicSync.copyAcls([...knownNames])
  }
}

/** It precedes each change of the target's partitions and configs. @throws MirrorRefusal, or RetriableError while a leader fails. */
async function checkTargets(
  { names, settings, context, ...mirror }: Mirror,
  check: TargetCheck,
): Promise<void> {
  const source = new CheckedSide(mirror.source.client, context)
  const target = new CheckedSide(mirror.target.client, context)
  const problems = await findTargetProblems({ names, config: settings.config, source, target }, check)
  if (problems.length === 0) return
  const refusal = new MirrorRefusal(problems)
  throw problems.every(({ allowance }) => allowance === 'unchecked')
    ? new RetriableError(refusal.message)
    : refusal
}

/** Leaves out a topic unless all its partitions exist on the target. Without `targetMetadata`, it leaves out none. */
function listPartitions(
  { names }: Mirror,
  topics: readonly TopicMetadata[],
  targetMetadata: ClusterMetadata | null,
): CopiedPartition[] {
  return topics.flatMap(({ name, topicId, partitions }) => {
    const remoteTopic = names.toRemoteTopic(name)
    const remote = targetMetadata?.topics.get(remoteTopic)
    if (targetMetadata !== null && (remote?.partitions.length ?? 0) < partitions.length) return []
    const remoteTopicId = remote?.topicId ?? null
    return partitions.map(({ partition }) => ({
      topic: name,
      partition,
      topicId,
      remoteTopic,
      remoteTopicId,
    }))
  })
}
