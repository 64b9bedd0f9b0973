import type { AppClient } from '#contract'
import type { GroupStats } from '#contract/history'
import { nowMs } from '../lib/now.ts'
import type { FakeContext } from './fake-context.ts'
import { createGroupDetail, requireGroup } from './fake-groups.ts'

/**
 * The period in which the fake consumer group has no members. Its start and end are fractions of the requested time
 * range.
 */
const EMPTY_GROUP_PERIOD = { from: 0.85, to: 0.92 } as const

const HOUR_MS = 3_600_000

interface SampledRange {
  readonly fromMs: number
  readonly toMs: number
  readonly pointCount: number
}

/** Returns evenly spaced timestamps in a time range, each with its relative position (0 to 1) in the range. */
function sampleTimes({ fromMs, toMs, pointCount }: SampledRange) {
  return Array.from({ length: pointCount }, (_, index) => {
    const position = (index + 1) / pointCount
    return { timeMs: Math.round(fromMs + (toMs - fromMs) * position), position }
  })
}

export function fakeHistory({ cluster, simulateRequest }: FakeContext): AppClient['history'] {
  const getProduceRate = (topic: string) => cluster.topics.get(topic)?.recordsPerSec ?? 0
  const getGroupStats = (groupId: string): GroupStats => {
    const group = requireGroup(cluster, groupId)
    const { lagRecords, members } = createGroupDetail(cluster, group)
    const writtenPerSecond = group.topics.reduce((sum, topic) => sum + getProduceRate(topic), 0)
    const readPerSecond = members.length === 0 ? 0 : writtenPerSecond * (lagRecords === 0 ? 1 : 1.6)
    const catchUpRate = readPerSecond - writtenPerSecond
    return {
      groupId,
      memberCount: members.length,
      topics: [...group.topics],
      lagRecords,
      lagAge:
        lagRecords === null || writtenPerSecond === 0
          ? null
          : { seconds: lagRecords / writtenPerSecond, isLowerBound: false },
      readPerSecond,
      writtenPerSecond,
      forecast: {
        trend: catchUpRate > 0 ? 'falling' : 'steady',
        changePerSecond: -catchUpRate,
        secondsUntilCaughtUp: lagRecords === null || catchUpRate <= 0 ? null : lagRecords / catchUpRate,
      },
      sampledAtMs: nowMs(),
    }
  }
  return {
    storageProblem: async () => null,
    groups: async (_input, options) => {
      await simulateRequest(options?.signal)
      return cluster.groups
        .map(({ groupId }) => getGroupStats(groupId))
        .toSorted((a, b) => (b.lagRecords ?? -1) - (a.lagRecords ?? -1))
    },
    group: async ({ groupId, partition, ...range }, options) => {
      await simulateRequest(options?.signal)
      const stats = getGroupStats(groupId)
      const { partitions } = createGroupDetail(cluster, requireGroup(cluster, groupId))
      const lag =
        (partition === null
          ? stats.lagRecords
          : partitions.find(
              (groupPartition) =>
                groupPartition.topic === partition.topic && groupPartition.partition === partition.partition,
            )?.lagRecords) ?? 0
      const writeRate = stats.writtenPerSecond ?? 0
      return {
        points: sampleTimes(range).map(({ timeMs, position }) => {
          const isGroupEmpty = position > EMPTY_GROUP_PERIOD.from && position < EMPTY_GROUP_PERIOD.to
          const emptyPeriodProgress = Math.max(
            0,
            Math.min(
              1,
              (position - EMPTY_GROUP_PERIOD.from) / (EMPTY_GROUP_PERIOD.to - EMPTY_GROUP_PERIOD.from),
            ),
          )
          return {
            timeMs,
            lagRecords: Math.round(
              lag *
                (isGroupEmpty
                  ? 2.4 * emptyPeriodProgress
                  : position <= EMPTY_GROUP_PERIOD.from
                    ? 0.02
                    : 1 + (1 - position) * 17),
            ),
            readPerSecond: isGroupEmpty
              ? 0
              : position <= EMPTY_GROUP_PERIOD.from
                ? writeRate
                : writeRate * 1.6,
            writtenPerSecond: writeRate,
          }
        }),
        lagAges: partitions.flatMap((groupPartition) =>
          groupPartition.lagRecords === null || writeRate === 0
            ? []
            : [
                {
                  topic: groupPartition.topic,
                  partition: groupPartition.partition,
                  seconds: (groupPartition.lagRecords * partitions.length) / writeRate,
                  isLowerBound: false,
                },
              ],
        ),
        stats,
      }
    },
    members: async ({ groupId, fromMs, toMs }, options) => {
      await simulateRequest(options?.signal)
      const clients = createGroupDetail(cluster, requireGroup(cluster, groupId)).members.map(
        ({ clientId, host }) => ({
          clientId,
          host,
        }),
      )
      const leftAtMs = toMs - (1 - EMPTY_GROUP_PERIOD.from) * HOUR_MS
      const rejoinedAtMs = toMs - (1 - EMPTY_GROUP_PERIOD.to) * HOUR_MS
      return clients.length === 0
        ? []
        : [
            { fromMs, toMs: leftAtMs, members: clients },
            { fromMs: leftAtMs, toMs: rejoinedAtMs, members: [] },
            { fromMs: rejoinedAtMs, toMs, members: clients },
          ]
    },
    cluster: async (range, options) => {
      await simulateRequest(options?.signal)
      const produceRate = [...cluster.topics.values()].reduce(
        (sum, { recordsPerSec }) => sum + recordsPerSec,
        0,
      )
      return sampleTimes(range).map(({ timeMs, position }) => {
        const isGroupEmpty = position > EMPTY_GROUP_PERIOD.from && position < EMPTY_GROUP_PERIOD.to
        return {
          timeMs,
          producedPerSecond: produceRate * (1 + Math.sin(position * 40) * 0.03),
          consumedPerSecond: isGroupEmpty ? produceRate * 0.6 : produceRate * 1.02,
          lagRecords: isGroupEmpty
            ? 420_000 * (position - EMPTY_GROUP_PERIOD.from) * 14
            : position < EMPTY_GROUP_PERIOD.from
              ? 1_200
              : 390_000,
        }
      })
    },
    topics: async ({ topics, ...range }, options) => {
      await simulateRequest(options?.signal)
      return topics.map((topic) =>
        sampleTimes(range).map(
          ({ position }) => getProduceRate(topic) * (1 + Math.sin(position * 60 + topic.length) * 0.2),
        ),
      )
    },
  }
}
