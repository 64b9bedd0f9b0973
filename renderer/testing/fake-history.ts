import type { AppClient } from '#contract'
import type { GroupStats } from '#contract/history'
import { nowMs } from '../lib/now.ts'
import type { FakeContext } from './fake-context.ts'
import { detailOf, groupOf } from './fake-groups.ts'

/** When the group was empty, as fractions of the displayed time range. */
const EMPTY = { from: 0.85, to: 0.92 } as const

const HOUR_MS = 3_600_000

interface Range {
  readonly fromMs: number
  readonly toMs: number
  readonly pointCount: number
}

/** Times in a range, and their position in it from 0 to 1. */
function timesOf({ fromMs, toMs, pointCount }: Range) {
  return Array.from({ length: pointCount }, (_, index) => {
    const position = (index + 1) / pointCount
    return { timeMs: Math.round(fromMs + (toMs - fromMs) * position), position }
  })
}

export function fakeHistory({ cluster, simulateRequest }: FakeContext): AppClient['history'] {
  const rateOf = (topic: string) => cluster.topics.get(topic)?.recordsPerSec ?? 0
  const statsOf = (groupId: string): GroupStats => {
    const group = groupOf(cluster, groupId)
    const { lagRecords, members } = detailOf(cluster, group)
    const writtenPerSecond = group.topics.reduce((sum, topic) => sum + rateOf(topic), 0)
    const readPerSecond = members.length === 0 ? 0 : writtenPerSecond * (lagRecords === 0 ? 1 : 1.6)
    const difference = readPerSecond - writtenPerSecond
    return {
      groupId,
      memberCount: members.length,
      topics: [...group.topics],
      lagRecords,
      behind:
        lagRecords === null || writtenPerSecond === 0
          ? null
          : { seconds: lagRecords / writtenPerSecond, isMinimum: false },
      readPerSecond,
      writtenPerSecond,
      zeroInSeconds: lagRecords === null || difference <= 0 ? null : lagRecords / difference,
      sampledAtMs: nowMs(),
    }
  }
  return {
    storageProblem: async () => null,
    groups: async (_input, options) => {
      await simulateRequest(options?.signal)
      return cluster.groups
        .map(({ groupId }) => statsOf(groupId))
        .toSorted((a, b) => (b.lagRecords ?? -1) - (a.lagRecords ?? -1))
    },
    group: async ({ groupId, partition, ...range }, options) => {
      await simulateRequest(options?.signal)
      const stats = statsOf(groupId)
      const { partitions } = detailOf(cluster, groupOf(cluster, groupId))
      const lag =
        (partition === null
          ? stats.lagRecords
          : partitions.find((one) => one.topic === partition.topic && one.partition === partition.partition)
              ?.lagRecords) ?? 0
      const written = stats.writtenPerSecond ?? 0
      return {
        points: timesOf(range).map(({ timeMs, position }) => {
          const isEmpty = position > EMPTY.from && position < EMPTY.to
          const rise = Math.max(0, Math.min(1, (position - EMPTY.from) / (EMPTY.to - EMPTY.from)))
          return {
            timeMs,
            lagRecords: Math.round(
              lag * (isEmpty ? 2.4 * rise : position <= EMPTY.from ? 0.02 : 1 + (1 - position) * 17),
            ),
            readPerSecond: isEmpty ? 0 : position <= EMPTY.from ? written : written * 1.6,
            writtenPerSecond: written,
          }
        }),
        behind: partitions.flatMap((one) =>
          one.lagRecords === null || written === 0
            ? []
            : [
                {
                  topic: one.topic,
                  partition: one.partition,
                  seconds: (one.lagRecords * partitions.length) / written,
                  isMinimum: false,
                },
              ],
        ),
        stats,
      }
    },
    members: async ({ groupId, fromMs, toMs }, options) => {
      await simulateRequest(options?.signal)
      const clients = detailOf(cluster, groupOf(cluster, groupId)).members.map(({ clientId, host }) => ({
        clientId,
        host,
      }))
      const leftMs = toMs - (1 - EMPTY.from) * HOUR_MS
      const joinedMs = toMs - (1 - EMPTY.to) * HOUR_MS
      return clients.length === 0
        ? []
        : [
            { fromMs, toMs: leftMs, members: clients },
            { fromMs: leftMs, toMs: joinedMs, members: [] },
            { fromMs: joinedMs, toMs, members: clients },
          ]
    },
    cluster: async (range, options) => {
      await simulateRequest(options?.signal)
      const produced = [...cluster.topics.values()].reduce((sum, { recordsPerSec }) => sum + recordsPerSec, 0)
      return timesOf(range).map(({ timeMs, position }) => {
        const isEmpty = position > EMPTY.from && position < EMPTY.to
        return {
          timeMs,
          producedPerSecond: produced * (1 + Math.sin(position * 40) * 0.03),
          consumedPerSecond: isEmpty ? produced * 0.6 : produced * 1.02,
          lagRecords: isEmpty
            ? 420_000 * (position - EMPTY.from) * 14
            : position < EMPTY.from
              ? 1_200
              : 390_000,
        }
      })
    },
    topics: async ({ topics, ...range }, options) => {
      await simulateRequest(options?.signal)
      return topics.map((topic) =>
        timesOf(range).map(
          ({ position }) => rateOf(topic) * (1 + Math.sin(position * 60 + topic.length) * 0.2),
        ),
      )
    },
  }
}
