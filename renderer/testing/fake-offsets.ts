import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import type { OffsetSnapshot, OffsetsResult, PlannedOffset, ResetStrategy } from '#contract/offsets'
import { nowMs } from '../lib/now.ts'
import type { FakeCluster, FakePartition } from './fake-cluster.ts'
import type { FakeContext } from './fake-context.ts'
import { createGroupDetail, requireGroup } from './fake-groups.ts'
import { createRecordPreview } from './fake-messages.ts'

/** The timestamps of each partition's records are spread evenly over this period, which ends at the current time. */
const LOG_DURATION_MS = 6 * 3_600_000

type GroupPartition = ReturnType<typeof createGroupDetail>['partitions'][number]
type AppliedOffsets = { readonly partitions: OffsetsResult['partitions'] }

export function fakeOffsets({ cluster, simulateRequest, notifier }: FakeContext): AppClient['offsets'] {
  const snapshots: OffsetSnapshot[] = []
  const saveSnapshot = (reason: string, partitionCount: number) => {
    const snapshot = { id: `s${snapshots.length}`, savedAtMs: nowMs(), reason, partitionCount }
    snapshots.unshift(snapshot)
    return snapshot
  }
  const createOffsetsResult = ({ partitions }: AppliedOffsets, reason: string): OffsetsResult => ({
    appliedAtMs: nowMs(),
    partitions,
    snapshotId: saveSnapshot(`Before: ${reason}`, partitions.length).id,
  })
  return {
    plan: async ({ groupId, strategy, topics, selected, moved }, options) => {
      await simulateRequest(options?.signal)
      const { partitions: committedPartitions, members } = createGroupDetail(
        cluster,
        requireGroup(cluster, groupId),
      )
      const partitions = [
        ...committedPartitions,
        ...topics
          .filter((topic) => committedPartitions.every((groupPartition) => groupPartition.topic !== topic))
          .flatMap((topic) => createUncommittedPartitions(cluster, topic)),
      ]
      const isSelected = ({ topic, partition }: GroupPartition) =>
        selected === null ||
        selected.some((candidate) => candidate.topic === topic && candidate.partition === partition)
      return {
        partitions: partitions.map((groupPartition) => {
          const manualOffset = moved.find(
            (candidate) =>
              candidate.topic === groupPartition.topic && candidate.partition === groupPartition.partition,
          )
          const targetOffset =
            manualOffset === undefined
              ? resolveTargetOffset(strategy, groupPartition)
              : Number(manualOffset.offset)
          return toPlannedOffset(groupPartition, isSelected(groupPartition) ? targetOffset : null)
        }),
        members: members.map(({ clientId, host }) => ({ clientId, host })),
        command: `kafka-consumer-groups.sh --bootstrap-server 127.0.0.1:9092 --group ${groupId} --reset-offsets --to-earliest --execute`,
        file: null,
      }
    },
    timelines: async ({ partitions, fromMs, toMs, bucketCount }, options) => {
      await simulateRequest(options?.signal)
      const rangeStartMs = fromMs ?? nowMs() - LOG_DURATION_MS
      const rangeEndMs = toMs ?? nowMs()
      return {
        fromMs: rangeStartMs,
        toMs: rangeEndMs,
        timelines: partitions.map(({ topic, partition }) => {
          const log = requirePartition(cluster, topic, partition)
          const times = Array.from(
            { length: bucketCount + 1 },
            (_, index) => rangeStartMs + ((rangeEndMs - rangeStartMs) * index) / bucketCount,
          )
          const { startOffset, endOffset } = log
          const startMs = endOffset === startOffset ? null : nowMs() - LOG_DURATION_MS
          return {
            topic,
            partition,
            startOffset,
            endOffset,
            startMs,
            offsets: times.map((time) => offsetAt(log, time)),
            error: null,
          }
        }),
      }
    },
    firstRecords: async ({ positions }, options) => {
      await simulateRequest(options?.signal)
      return positions.map(({ topic, partition, offset }) => {
        const log = requirePartition(cluster, topic, partition)
        return offset >= log.endOffset
          ? null
          : createRecordPreview(topic, partition, offset, timeAt(log, offset))
      })
    },
    apply: async ({ groupId, offsets, reason }) => {
      await simulateRequest()
      const { memberCount } = requireGroup(cluster, groupId)
      if (memberCount > 0) throw new AppError('broker-error', `Group ${groupId} has ${memberCount} members.`)
      const partitions = offsets.map(({ topic, partition, expectedOffset, offset }) => ({
        topic,
        partition,
        previousOffset: expectedOffset,
        committedOffset: offset,
        error: null,
      }))
      return createOffsetsResult({ partitions }, reason)
    },
    applyWhenEmpty: async () => ({}),
    waiting: (_input, options) =>
      notifier.watch(
        () => ({ state: 'none' as const, memberCount: null, result: null, error: null }),
        60_000,
        options?.signal,
      ),
    stopWaiting: async () => ({}),
    snapshots: async () => [...snapshots],
    saveSnapshot: async ({ groupId, reason }) =>
      saveSnapshot(reason, createGroupDetail(cluster, requireGroup(cluster, groupId)).partitions.length),
    restore: async () => createOffsetsResult({ partitions: [] }, 'Restore snapshot'),
    deleteTopicOffsets: async ({ topic }) =>
      createOffsetsResult({ partitions: [] }, `Delete offsets of ${topic}`),
    removeMember: async () => ({}),
  }
}

/** Returns all partitions of the topic, each without a committed offset. */
function createUncommittedPartitions(cluster: FakeCluster, topic: string): readonly GroupPartition[] {
  return (cluster.topics.get(topic)?.partitions ?? []).map(({ partition, startOffset, endOffset }) => ({
    topic,
    partition,
    committedOffset: null,
    startOffset,
    endOffset,
    lagRecords: null,
    metadata: '',
    memberIds: [],
    error: null,
  }))
}

function requirePartition(cluster: FakeCluster, topic: string, partition: number): FakePartition {
  const log = cluster.topics.get(topic)?.partitions[partition]
  if (log === undefined) throw new AppError('not-found', `${topic} has no partition ${partition}.`)
  return log
}

function offsetAt(
  { startOffset, endOffset }: Pick<FakePartition, 'startOffset' | 'endOffset'>,
  timeMs: number,
): number {
  const fraction = 1 - (nowMs() - timeMs) / LOG_DURATION_MS
  return Math.round(startOffset + (endOffset - startOffset) * Math.min(1, Math.max(0, fraction)))
}

function timeAt({ startOffset, endOffset }: FakePartition, offset: number): number {
  return Math.round(
    nowMs() - LOG_DURATION_MS * (1 - (offset - startOffset) / Math.max(1, endOffset - startOffset)),
  )
}

/**
 * Returns the offset that a reset strategy selects for a partition, or null if the committed offset does not change.
 */
function resolveTargetOffset(strategy: ResetStrategy, groupPartition: GroupPartition): number | null {
  const currentOffset =
    groupPartition.committedOffset === null ? null : Number(groupPartition.committedOffset)
  const log = { startOffset: groupPartition.startOffset ?? 0, endOffset: groupPartition.endOffset ?? 0 }
  switch (strategy.type) {
    case 'earliest':
      return log.startOffset
    case 'latest':
      return log.endOffset
    case 'time':
      return offsetAt(log, strategy.timestampMs)
    case 'ago':
      return offsetAt(log, nowMs() - strategy.durationMs)
    case 'shift':
      return currentOffset === null ? null : currentOffset + strategy.by
    case 'offset':
      return strategy.offset
    case 'group':
    case 'snapshot':
    case 'file':
    case 'match':
      return currentOffset
  }
}

function toPlannedOffset(groupPartition: GroupPartition, targetOffset: number | null): PlannedOffset {
  const { topic, partition, committedOffset, error } = groupPartition
  const startOffset = groupPartition.startOffset ?? 0
  const endOffset = groupPartition.endOffset ?? 0
  const newOffset = targetOffset === null ? null : Math.min(endOffset, Math.max(startOffset, targetOffset))
  const currentOffset = committedOffset === null ? newOffset : Number(committedOffset)
  return {
    topic,
    partition,
    isSelected: targetOffset !== null,
    committedOffset,
    startOffset,
    endOffset,
    newOffset,
    readAgainCount: Math.max(0, (currentOffset ?? 0) - (newOffset ?? currentOffset ?? 0)),
    skippedCount: Math.max(0, (newOffset ?? 0) - (currentOffset ?? 0)),
    note: targetOffset !== null && targetOffset < startOffset ? 'log-start' : null,
    deletedCount: Math.max(0, startOffset - (targetOffset ?? startOffset)),
    error,
  }
}
