import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import type { OffsetSnapshot, OffsetsResult, PlannedOffset, ResetStrategy } from '#contract/offsets'
import { nowMs } from '../lib/now.ts'
import type { FakeCluster, FakePartition } from './fake-cluster.ts'
import type { FakeContext } from './fake-context.ts'
import { detailOf, groupOf } from './fake-groups.ts'
import { recordAt } from './fake-messages.ts'

/** The records of a partition are spread evenly over this time. */
const LOG_MS = 6 * 3_600_000

type Position = ReturnType<typeof detailOf>['partitions'][number]
type Applied = { readonly partitions: OffsetsResult['partitions'] }

export function fakeOffsets({ cluster, simulateRequest, notifier }: FakeContext): AppClient['offsets'] {
  const snapshots: OffsetSnapshot[] = []
  const save = (reason: string, partitionCount: number) => {
    const snapshot = { id: `s${snapshots.length}`, savedAtMs: nowMs(), reason, partitionCount }
    snapshots.unshift(snapshot)
    return snapshot
  }
  const resultOf = ({ partitions }: Applied, reason: string): OffsetsResult => ({
    appliedAtMs: nowMs(),
    partitions,
    snapshotId: save(`Before: ${reason}`, partitions.length).id,
  })
  return {
    plan: async ({ groupId, strategy, topics, selected, moved }, options) => {
      await simulateRequest(options?.signal)
      const { partitions: read, members } = detailOf(cluster, groupOf(cluster, groupId))
      const partitions = [
        ...read,
        ...topics
          .filter((topic) => read.every((position) => position.topic !== topic))
          .flatMap((topic) => unreadPositions(cluster, topic)),
      ]
      const isSelected = ({ topic, partition }: Position) =>
        selected === null || selected.some((one) => one.topic === topic && one.partition === partition)
      return {
        partitions: partitions.map((position) => {
          const manual = moved.find(
            (one) => one.topic === position.topic && one.partition === position.partition,
          )
          const target = manual === undefined ? targetOf(strategy, position) : Number(manual.offset)
          return plannedOf(position, isSelected(position) ? target : null)
        }),
        members: members.map(({ clientId, host }) => ({ clientId, host })),
        command: `kafka-consumer-groups.sh --bootstrap-server 127.0.0.1:9092 --group ${groupId} --reset-offsets --to-earliest --execute`,
        file: null,
      }
    },
    lanes: async ({ partitions, fromMs, toMs, bucketCount }, options) => {
      await simulateRequest(options?.signal)
      const from = fromMs ?? nowMs() - LOG_MS
      const to = toMs ?? nowMs()
      return {
        fromMs: from,
        toMs: to,
        lanes: partitions.map(({ topic, partition }) => {
          const log = logOf(cluster, topic, partition)
          const times = Array.from(
            { length: bucketCount + 1 },
            (_, index) => from + ((to - from) * index) / bucketCount,
          )
          const { startOffset, endOffset } = log
          const startMs = endOffset === startOffset ? null : nowMs() - LOG_MS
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
      save(reason, detailOf(cluster, groupOf(cluster, groupId)).partitions.length),
    restore: async () => resultOf({ partitions: [] }, 'Restore snapshot'),
    deleteTopicOffsets: async ({ topic }) => resultOf({ partitions: [] }, `Delete offsets of ${topic}`),
    removeMember: async () => ({}),
  }
}

/** The partitions of a topic that a group has not read. */
function unreadPositions(cluster: FakeCluster, topic: string): readonly Position[] {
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
  const part = 1 - (nowMs() - timeMs) / LOG_MS
  return Math.round(startOffset + (endOffset - startOffset) * Math.min(1, Math.max(0, part)))
}

function timeAt({ startOffset, endOffset }: FakePartition, offset: number): number {
  return Math.round(nowMs() - LOG_MS * (1 - (offset - startOffset) / Math.max(1, endOffset - startOffset)))
}

/** Null when the partition does not change. */
function targetOf(strategy: ResetStrategy, position: Position): number | null {
  const committed = position.committedOffset === null ? null : Number(position.committedOffset)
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
      return committed === null ? null : committed + strategy.by
    case 'offset':
      return strategy.offset
    case 'group':
    case 'snapshot':
    case 'file':
    case 'match':
      return committed
  }
}

function plannedOf(position: Position, target: number | null): PlannedOffset {
  const { topic, partition, committedOffset, error } = position
  const startOffset = position.startOffset ?? 0
  const endOffset = position.endOffset ?? 0
  const newOffset = target === null ? null : Math.min(endOffset, Math.max(startOffset, target))
  const committed = committedOffset === null ? newOffset : Number(committedOffset)
  return {
    topic,
    partition,
    isSelected: target !== null,
    committedOffset,
    startOffset,
    endOffset,
    newOffset,
    readAgainCount: Math.max(0, (committed ?? 0) - (newOffset ?? committed ?? 0)),
    skippedCount: Math.max(0, (newOffset ?? 0) - (committed ?? 0)),
    note: target !== null && target < startOffset ? 'log-start' : null,
    deletedCount: Math.max(0, startOffset - (target ?? startOffset)),
    error,
  }
}
