/** Reads the current rate of each topic, and the rate and lag of each group in each of its topics. */

import { describeError, partitionKey } from '#broker/base'
import { asSentence } from '#broker/data'
import type { AppServices } from '#contract'
import { approximate, incomplete } from '#contract/caveat'
import type { GroupStats } from '#contract/kafka/history'
import type { ConnectionId } from '#contract/values'
import { createRowRule } from '#logic/health/group-rows'
import type { ClusterView, Traffic } from '../../engines/cluster/index.ts'
import { type HistoryDependencies, RATE_WINDOW_SECONDS } from './history-service.ts'
import { readOffsetsSnapshot, sumSampledLags } from './read-snapshot.ts'
import { CLUSTER_SERIES } from './snapshot-samples.ts'

/** The sampler reads a slow cluster less often. From this age on, the result says so. */
const OLD_SNAPSHOT_MS = 60_000

const NO_STATS: readonly GroupStats[] = []

interface TrafficSources extends HistoryDependencies {
  readonly history: () => AppServices['history']
  readonly client: (connectionId: ConnectionId) => ClusterView
}

export function createTrafficReader(sources: TrafficSources) {
  const { store, history, clock } = sources
  return async (
    connectionId: ConnectionId,
    signal: AbortSignal,
    { isFresh = false } = {},
  ): Promise<Traffic> => {
    const nowMs = () => clock.nowMs()
    const whenChecked = sources.client(connectionId).findHidden(['topics', 'groups'], signal)
    whenChecked.catch(() => {}) // it is awaited after the offsets
    // The sampler is already taking its first sample. After a failure, the read below reports the cause.
    if (!isFresh) await sources.sampleNow?.(connectionId, {}).catch(() => {})
    const snapshot =
      (isFresh ? null : sources.latestSnapshot(connectionId)) ??
      (await readOffsetsSnapshot(sources.client(connectionId), { nowMs, signal }))
    const hidden = await whenChecked
    const caveats = [...hidden, ...(snapshot.caveats ?? [])]
    const ageMs = nowMs() - snapshot.timeMs
    if (ageMs > OLD_SNAPSHOT_MS)
      caveats.push(approximate('unknown', `Groups, rates and lag are ${Math.round(ageMs / 60_000)} min old.`))
    const sinceSeconds = Math.round(snapshot.timeMs / 1_000) - RATE_WINDOW_SECONDS
    const [countsOf, stats] = await Promise.all([
      store.readRecentCounts(connectionId, sinceSeconds),
      history().groups({ connectionId }, { signal }),
    ]).catch((error: unknown) => {
      caveats.push(incomplete('unknown', `Rates are unknown: ${asSentence(describeError(error))}`))
      return [() => undefined, NO_STATS] as const
    })
    // An idle topic has no samples, so its period is that of the cluster.
    const seconds = countsOf(CLUSTER_SERIES)?.seconds ?? 0
    const topics = new Map<string, { recordsPerSec: number | null; hasRecords: boolean }>()
    for (const [key, endOffset] of snapshot.endOffsets) {
      const topic = key.slice(0, key.lastIndexOf('/'))
      const { producedCount = 0, hasGap = false } = countsOf({ ...CLUSTER_SERIES, topic }) ?? {}
      const hasRecords = endOffset !== 0 || topics.get(topic)?.hasRecords === true
      topics.set(topic, {
        recordsPerSec: seconds === 0 || hasGap ? null : (producedCount ?? 0) / seconds,
        hasRecords,
      })
    }
    const statsById = new Map(stats.map((entry) => [entry.groupId, entry]))
    const problems = new Map(
      stats.filter(createRowRule(stats)).map(({ groupId, verdict }) => [groupId, verdict]),
    )
    const groups = snapshot.groups.map(
      ({ groupId, members, partitions, assignedTopics = [], uncommitted = [] }) => {
        const partitionsByTopic = Map.groupBy(partitions, ({ topic }) => topic)
        const readTopic = (topic: string) => {
          const rows = partitionsByTopic.get(topic) ?? []
          const rates = rows.flatMap(({ partition }) => {
            const counts = countsOf({ groupId, topic, partition })
            return typeof counts?.consumedCount === 'number' ? [counts.consumedCount / counts.seconds] : []
          })
          const recordsPerSec =
            rates.length === 0 || rows.some((row) => snapshot.endOffsets.get(partitionKey(row)) === null)
              ? null
              : rates.reduce((sum, rate) => sum + rate)
          const part = { partitions: rows, uncommitted: uncommitted.filter((row) => row.topic === topic) }
          return { topic, recordsPerSec, lag: sumSampledLags(part, snapshot) }
        }
        return {
          groupId,
          delay: statsById.get(groupId)?.delay ?? null,
          trend: statsById.get(groupId)?.forecast.trend ?? 'unclear',
          verdict: problems.get(groupId),
          clientIds: members.map(({ clientId }) => clientId),
          topics: [...new Set([...partitionsByTopic.keys(), ...assignedTopics])].map(readTopic),
        }
      },
    )
    return {
      topics,
      groups,
      periodSeconds: seconds,
      caveats,
    }
  }
}
