import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import type { OffsetSnapshot, OffsetsResult, PlannedOffset, ResetStrategy } from '#contract/offsets'
import { nowMs } from '../lib/now.ts'
import type { FakeCluster, FakePartition } from './fake-cluster.ts'
import type { FakeContext } from './fake-context.ts'
import { detailOf, groupOf } from './fake-groups.ts'
import { recordAt } from './fake-messages.ts'

/** The timestamps of each partition's records are spread evenly over this period, which ends at the current time. */
const LOG_DURATION_MS = 6 * 3_600_000

type Position = ReturnType<typeof detailOf>['partitions'][number]
type AppliedOffsets = { readonly partitions: OffsetsResult['partitions'] }

export function fakeOffsets({ cluster, simulateRequest, notifier }: FakeContext): AppClient['offsets'] {
  const snapshots: OffsetSnapshot[] = []
  const saveSnapshot = (reason: string, partitionCount: number) => {
    const snapshot = { id: `s${snapshots.length}`, savedAtMs: nowMs(), reason, partitionCount }
    snapshots.unshift(snapshot)
    return snapshot
  }
  const resultOf = ({ partitions }: AppliedOffsets, reason: string): OffsetsResult => ({
    appliedAtMs: nowMs(),
    partitions,
    snapshotId: saveSnapshot(`Before: ${reason}`, partitions.length).id,
  })
  return {
    plan: async ({ groupId, strategy, topics, selected, moved }, options) => {
      await simulateRequest(options?.signal)
      const { partitions: committedPositions, members } = detailOf(cluster, groupOf(cluster, groupId))
      const partitions = [
        ...committedPositions,
        ...topics
          .filter((topic) => committedPositions.every((position) => position.topic !== topic))
          .flatMap((topic) => uncommittedPositions(cluster, topic)),
      ]
      const isSelected = ({ topic, partition }: Position) =>
        selected === null ||
        selected.some((candidate) => candidate.topic === topic && candidate.partition === partition)
      return {
        partitions: partitions.map((position) => {
          const manualOffset = moved.find(
            (candidate) => candidate.topic === position.topic && candidate.partition === position.partition,
          )
          const targetOffset =
            manualOffset === undefined ? targetOffsetOf(strategy, position) : Number(manualOffset.offset)
          return plannedOffsetOf(position, isSelected(position) ? targetOffset : null)
        }),
        members: members.map(({ clientId, host }) => ({ clientId, host })),
        command: `kafka-consumer-groups.sh --bootstrap-server 127.0.0.1:9092 --group ${groupId} --reset-offsets --to-earliest --execute`,
        file: null,
      }
    },
    lanes: async ({ partitions, fromMs, toMs, bucketCount }, options) => {
      await simulateRequest(options?.signal)
      const rangeStartMs = fromMs ?? nowMs() - LOG_DURATION_MS
      const rangeEndMs = toMs ?? nowMs()
      return {
        fromMs: rangeStartMs,
        toMs: rangeEndMs,
        lanes: partitions.map(({ topic, partition }) => {
          const log = logOf(cluster, topic, partition)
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
        const log = logOf(cluster, topic, partition)
        return offset >= log.endOffset ? null : recordAt(topic, partition, offset, timeAt(log, offset))
      })
    },
    apply: async ({ groupId, offsets, reason }) => {
      await simulateRequest()
      const { memberCount } = groupOf(cluster, groupId)
      if (memberCount > 0) throw new AppError('broker-error', `Group ${groupId} has ${memberCount} members.`)
      const partitions = offsets.map(({ topic, partition, expectedOffset, offset }) => ({
        topic,
        partition,
        previousOffset: expectedOffset,
        committedOffset: offset,
        error: null,
      }))
      return resultOf({ partitions }, reason)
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
      saveSnapshot(reason, detailOf(cluster, groupOf(cluster, groupId)).partitions.length),
    restore: async () => resultOf({ partitions: [] }, 'Restore snapshot'),
    deleteTopicOffsets: async ({ topic }) => resultOf({ partitions: [] }, `Delete offsets of ${topic}`),
    removeMember: async () => ({}),
  }
}

/** Returns a position without a committed offset for each partition of the topic. */
function uncommittedPositions(cluster: FakeCluster, topic: string): readonly Position[] {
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

function logOf(cluster: FakeCluster, topic: string, partition: number): FakePartition {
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
function targetOffsetOf(strategy: ResetStrategy, position: Position): number | null {
  const currentOffset = position.committedOffset === null ? null : Number(position.committedOffset)
  const log = { startOffset: position.startOffset ?? 0, endOffset: position.endOffset ?? 0 }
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

function plannedOffsetOf(position: Position, targetOffset: number | null): PlannedOffset {
  const { topic, partition, committedOffset, error } = position
  const startOffset = position.startOffset ?? 0
  const endOffset = position.endOffset ?? 0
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
