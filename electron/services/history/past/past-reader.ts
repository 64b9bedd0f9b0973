/**
 * Finds out what groups did before Loupe looked. `__consumer_offsets` holds their recent commits and members, and the
 * timestamps of their topics tell where those ended. The result is snapshots like the sampler's: they go into the history
 * and through the rules of the verdict. If anything fails, Loupe watches the group as it does without the right to read.
 */

import { BoundedCache, type Clock, DAY_MS, describeError, MINUTE_MS } from '#broker/base'
import type { TopicMetadata } from '#broker/client'
import { asSentence } from '#broker/data'
import { KafkaError } from '#broker/protocol'
import { hashKey, OFFSETS_TOPIC, toKafkaPartition } from '#broker/server'
import type { ConnectionId } from '#contract/values'
import { type ClusterView, mayReadLog } from '../../../engines/cluster/index.ts'
import type { HistoryStore } from '../history-store.ts'
import { type GroupSample, MAX_SAMPLED_GROUPS, type OffsetsSnapshot } from '../read-snapshot.ts'
import type { CommitTracker } from '../verdict/commit-tracker.ts'
import type { GroupLog } from './past-commits.ts'
import { listOffsets, type PastGroup, REPLAY_MS, readPastGroup } from './past-group.ts'
import { readGroupLog } from './read-group-log.ts'
import { storePast } from './store-past.ts'

/** With the look-ups of offsets by time, one group costs less than 5 MB. */
const MAX_CHART_BYTES = 3_600_000
const MAX_VERDICT_BYTES = 2_000_000
/** For all groups of one list. */
const MAX_LIST_BYTES = 6_000_000
const MAX_PARTITIONS_PER_GROUP = 500
/** After this time, no further part of the log is asked for. */
const LATE_AFTER_MS = 2_500
const TIMEOUT_MS = 8_000
/** A connection that keeps breaking must not cost a read each time. */
const MIN_REPEAT_MS = 5 * MINUTE_MS
/** A failed read is retried this often, after this time. */
const MAX_RETRIES = 3
const RETRY_AFTER_MS = 20_000

const DENIED = `This requires the Read permission on the topic ${OFFSETS_TOPIC}. Some hosted services hide this topic from every user.`

export interface PastRequest {
  readonly connectionId: ConnectionId
  readonly client: ClusterView
  readonly tracker: CommitTracker
  readonly snapshot: OffsetsSnapshot
  /** Part of `snapshot`. */
  readonly groups: readonly GroupSample[]
  /** Null if only the verdict is needed, which takes the last minutes. */
  readonly store: HistoryStore | null
}

interface Attempt {
  readonly atMs: number
  readonly isForChart: boolean
  /** Resolves with the reason why the read has failed, or null. */
  readonly done: Promise<string | null>
  readonly retryCount: number
  /** Filled during the read: the groups that lack their last minutes, because of a limit or a failure. */
  readonly gaps: Map<string, 'limit' | 'failure'>
}

export class PastReader {
  readonly #clock: Clock
  readonly #attempts = new WeakMap<CommitTracker, BoundedCache<string, Attempt>>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Says why the last read of a group has given no past, or returns null. */
  async findProblem(tracker: CommitTracker, groupId: string): Promise<string | null> {
    return (await this.#attempts.get(tracker)?.get(groupId)?.done) ?? null
  }

  /** True if a limit or a failure has prevented reading the last minutes of a group. A missing permission does not count. */
  isUnread(tracker: CommitTracker, { groupId, partitions }: GroupSample): boolean {
    return (
      partitions.length > MAX_PARTITIONS_PER_GROUP ||
      this.#attempts.get(tracker)?.get(groupId)?.gaps.has(groupId) === true
    )
  }

  /** Reads a group once each time that Loupe begins to watch it. Returns true if a group's `progress` has changed. */
  async read(request: PastRequest): Promise<boolean> {
    const { client, tracker, snapshot, store } = request
    // A local cluster runs only while Loupe watches it.
    if (client.link === null) return false
    const attempts = this.#attempts.get(tracker) ?? new BoundedCache<string, Attempt>(MAX_SAMPLED_GROUPS)
    this.#attempts.set(tracker, attempts)
    const isForChart = store !== null
    const groups = request.groups.filter(({ groupId, progress, isShareGroup, partitions }) => {
      const last = attempts.get(groupId)
      if (isShareGroup || partitions.length > MAX_PARTITIONS_PER_GROUP) return false
      if (last === undefined || (isForChart && !last.isForChart)) return true
      if (last.gaps.get(groupId) === 'failure' && last.retryCount < MAX_RETRIES)
        return snapshot.timeMs - last.atMs >= RETRY_AFTER_MS
      return last.atMs < (progress?.watchedSinceMs ?? 0) && snapshot.timeMs - last.atMs >= MIN_REPEAT_MS
    })
    if (groups.length > 0) {
      const signal = AbortSignal.timeout(TIMEOUT_MS)
      const gaps: Attempt['gaps'] = new Map()
      const done = this.#readGroups({ ...request, groups }, gaps, signal).catch((error: unknown) => {
        if (!(error instanceof KafkaError || signal.aborted)) throw error
        for (const { groupId } of groups) gaps.set(groupId, 'failure')
        return `Reading ${OFFSETS_TOPIC} has failed: ${asSentence(describeError(error))}`
      })
      for (const { groupId } of groups) {
        const last = attempts.get(groupId)
        const retryCount = last?.gaps.get(groupId) === 'failure' ? last.retryCount + 1 : 0
        attempts.set(groupId, { atMs: snapshot.timeMs, isForChart, done, retryCount, gaps })
      }
    }
    const progresses = request.groups.map(({ progress }) => progress)
    await Promise.all(request.groups.flatMap(({ groupId }) => attempts.get(groupId)?.done ?? []))
    return request.groups.some(({ progress }, index) => progress !== progresses[index])
  }

  async #readGroups(
    request: PastRequest,
    gaps: Attempt['gaps'],
    signal: AbortSignal,
  ): Promise<string | null> {
    const { client, tracker, snapshot, store } = request
    const lateAtMs = this.#clock.monotonicMs() + LATE_AFTER_MS
    // A broker logs a refusal if a request names a hidden topic, but not if it leaves that out of all topics.
    const topic = (await client.metadata({ signal })).topics.get(OFFSETS_TOPIC)
    if (!mayReadLog(topic)) return DENIED
    const count = topic.partitions.length
    const byPartition = Map.groupBy(request.groups, ({ groupId }) =>
      toKafkaPartition(hashKey(groupId), count),
    )
    const neededFromMs = snapshot.timeMs - REPLAY_MS
    const fromMs = snapshot.timeMs - DAY_MS
    const readPartition = async (
      partition: TopicMetadata['partitions'][number],
      groups: readonly GroupSample[],
    ) => {
      const result = await readGroupLog(client, {
        partition,
        groups: new Map(groups.map((group) => [group.groupId, listOffsets(group, snapshot)])),
        fromMs,
        neededFromMs,
        isEndOnly: store === null,
        runningIds: groups.flatMap(({ groupId, members }) => (members.length > 0 ? groupId : [])),
        maxBytes:
          store === null ? Math.min(MAX_VERDICT_BYTES, MAX_LIST_BYTES / byPartition.size) : MAX_CHART_BYTES,
        isLate: () => this.#clock.monotonicMs() >= lateAtMs,
        signal,
      })
      const log = result.value
      if (result.caveats.length > 0) for (const { groupId } of groups) gaps.set(groupId, 'limit')
      const readGroup = async (group: GroupSample) => {
        if (log === null || !isPlacedAsInKafka(log, group.groupId, count)) return
        const past = await readPastGroup(
          client,
          { log, group, now: snapshot },
          { fromMs: store === null ? neededFromMs : fromMs, signal },
        )
        tracker.replay(group.groupId, past)
        if (store !== null) await this.#store(store, { ...request, groupId: group.groupId }, past)
      }
      await Promise.all(groups.map(readGroup))
    }
    const results = await Promise.allSettled(
      topic.partitions.flatMap((partition) => {
        const groups = byPartition.get(partition.partition)
        return groups === undefined || partition.leaderId < 0 ? [] : readPartition(partition, groups)
      }),
    )
    for (const result of results) if (result.status === 'rejected') throw result.reason
    return null
  }

  #store(
    store: HistoryStore,
    { connectionId, groupId, snapshot }: PastRequest & { readonly groupId: string },
    past: PastGroup,
  ) {
    // The page shows `storageProblem`, which the sampler sets when its next sample fails too.
    return storePast(store, { connectionId, groupId, nowMs: snapshot.timeMs }, past).catch(() => {})
  }
}

/**
 * Other servers, and early versions of Loupe for negative hashes, place groups by another rule. A group would then seem to
 * have been silent, so its own records, or those of its like, must show that this is its partition.
 */
function isPlacedAsInKafka({ stretches }: GroupLog, groupId: string, partitionCount: number): boolean {
  if (
    stretches.some(({ entries }) => entries.some((entry) => 'groupId' in entry && entry.groupId === groupId))
  )
    return true
  const hash = hashKey(groupId)
  const hashes = stretches.flatMap(({ witnesses }) => witnesses.map(hashKey))
  const isHere = (other: number) =>
    toKafkaPartition(other, partitionCount) === toKafkaPartition(hash, partitionCount)
  return hashes.every(isHere) && hashes.some((other) => other < 0 || hash >= 0)
}
