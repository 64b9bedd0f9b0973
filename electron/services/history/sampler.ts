/**
 * Samples the connected clusters in the background, and stores the samples. Of a remote cluster, it samples only what
 * is in demand: the whole cluster once in a round, or single groups, or nothing.
 */

import { BoundedCache, type Clock, describeError, type Logger } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import type { ConnectionId } from '#contract/values'
import { computeDetailMs, nextRoundAtMs } from '#logic/connections/refresh-pace'
import type { SampleScope } from '../../engines/cluster/index.ts'
import type { SampledMember } from './group-reading.ts'
import type { HistoryStore } from './history-store.ts'
import { type OffsetsSnapshot, readGroupsSnapshot, readOffsetsSnapshot } from './read-snapshot.ts'
import { SAMPLE_INTERVAL_MS } from './sample-interval.ts'
import { computeSamples, computeSamplesOfGroup, type Sample } from './snapshot-samples.ts'
import { CommitTracker } from './verdict/commit-tracker.ts'

/**
 * Maximum fraction of wall-clock time that is spent on sampling. Because of this limit, a large or slow cluster is
 * sampled less often.
 */
const MAX_BUSY_FRACTION = 0.05

/**
 * If two samples are further apart than this, no rates are computed between them. Such a gap occurs if the app was
 * suspended or the cluster was unreachable.
 */
export const MAX_GAP_MS = 15 * 60_000

/** A new connection gets its first samples at this interval, so that its rates and lags appear at once. */
const FIRST_SAMPLES_INTERVAL_MS = 1_500
const FIRST_SAMPLE_COUNT = 2

/** Samples are stored by the second, so a shorter interval would give a wrong rate. */
const MIN_INTERVAL_MS = 1_000

/** Single groups are sampled this many times less often than their page reads them. */
const PAGE_READS_PER_GROUP_SAMPLE = 2

/** If the timer of the first samples is this late, the app has not run, for example because the laptop slept. */
const MIN_SLEEP_MS = 10_000

/** Even a large cluster on a slow link is read in less time. */
const MIN_OUTAGE_MS = 15_000

const MAX_SINGLE_GROUPS = 1_000

const RETENTION_CHECK_INTERVAL_MS = 3_600_000

export interface SamplerOptions {
  readonly store: HistoryStore
  readonly clock: Clock
  readonly logger: Logger
  /** Returns true if the first samples of a cluster may be taken early. Default: they wait for the regular interval. */
  readonly isReady?: (connectionId: ConnectionId) => boolean
  readonly intervalMs?: number | undefined
  /** Returns the ids of the connected clusters. */
  readonly connectedIds: () => readonly ConnectionId[]
  /** @throws AppError with code `not-connected`. */
  readonly client: (connectionId: ConnectionId) => KafkaClient
  /** Returns what to sample of a remote cluster. Undefined for a cluster that is always sampled as a whole. */
  readonly demandOf?: (
    connectionId: ConnectionId,
  ) => { readonly scope: SampleScope; readonly roundMs: number } | undefined
  /** Called before a sample of a whole cluster. The function that it returns is called after the sample. */
  readonly measure?: (connectionId: ConnectionId, intervalMs: number) => () => void
  /** Receives each sample of a whole cluster before it is stored. */
  readonly onSample?: (
    connectionId: ConnectionId,
    sample: OffsetsSnapshot & {
      readonly seconds: number
      readonly samples: readonly Sample[]
      readonly rebalancedGroupIds: readonly string[]
    },
  ) => void
}

interface SampledCluster {
  readonly commits: CommitTracker
  /** The last snapshot of the whole cluster. */
  lastSnapshot: OffsetsSnapshot | null
  /** The snapshots of single groups that were taken after `lastSnapshot`. */
  readonly groupSnapshots: BoundedCache<string, OffsetsSnapshot>
  /** The last snapshot, if nothing but its scope has been sampled since, and without a pause. */
  run: { readonly scopeKey: string; readonly snapshot: OffsetsSnapshot } | null
  /** True if `lastSnapshot` has grown old, because nobody has needed a newer one. */
  hasLapsed: boolean
  /** True after a first sample, which has no rates. */
  needsSecondSample: boolean
  lastAttempt: { readonly scopeKey: string; readonly atMs: number } | null
  lastDurationMs: number
  nextSampleAtMs: number
  pendingSample: Promise<void> | null
  /** Why the last sample failed, or null. */
  failure: unknown
  attemptCount: number
}

export class HistorySampler {
  readonly #options: SamplerOptions
  readonly #clusters = new Map<ConnectionId, SampledCluster>()
  readonly #abortController = new AbortController()
  readonly #cancelTimers: readonly (() => void)[]
  #awakeAtMs: number

  constructor(options: SamplerOptions) {
    this.#options = options
    const { clock } = options
    this.#awakeAtMs = clock.nowMs()
    this.#cancelTimers = [
      clock.every(options.intervalMs ?? SAMPLE_INTERVAL_MS, () => this.#sampleAll()),
      clock.every(FIRST_SAMPLES_INTERVAL_MS, () => this.#sampleAll((id) => this.#needsFirstSamples(id))),
      clock.every(RETENTION_CHECK_INTERVAL_MS, () => this.#applyRetention()),
    ]
  }

  /** The latest snapshot of a whole cluster, or with `groupId`, the latest that can contain this group. Or null. */
  latestSnapshot(connectionId: ConnectionId, groupId?: string): OffsetsSnapshot | null {
    const cluster = this.#clusters.get(connectionId)
    if (cluster === undefined) return null
    const groupSnapshot = groupId === undefined ? undefined : cluster.groupSnapshots.get(groupId)
    if (groupSnapshot !== undefined && groupSnapshot === cluster.run?.snapshot) return groupSnapshot
    return cluster.hasLapsed ? null : cluster.lastSnapshot
  }

  /** Returns undefined for a cluster that is not sampled. */
  commitsOf(connectionId: ConnectionId): CommitTracker | undefined {
    return this.#clusters.get(connectionId)?.commits
  }

  /**
   * Samples what is in demand, unless `latestSnapshot` has a result that is younger than `maxAgeMs`.
   * @throws the error of the sample if there is still no such snapshot.
   */
  async sampleNow(
    id: ConnectionId,
    { maxAgeMs = Infinity, groupId }: { readonly maxAgeMs?: number; readonly groupId?: string },
  ): Promise<void> {
    const { clock, demandOf } = this.#options
    const cluster = this.#clusters.get(id) ?? createSampledCluster()
    this.#clusters.set(id, cluster)
    const sinceMs = clock.nowMs() - maxAgeMs
    const isDue = () => (this.latestSnapshot(id, groupId)?.timeMs ?? -Infinity) <= sinceMs
    if (!isDue()) return
    await cluster.pendingSample
    const scope = groupId === undefined ? 'cluster' : (demandOf?.(id)?.scope ?? 'cluster')
    if (isDue()) {
      await (cluster.pendingSample ?? this.#start(id, cluster, scope))
      cluster.nextSampleAtMs = Math.max(cluster.nextSampleAtMs, clock.monotonicMs() + MIN_INTERVAL_MS)
    }
    if (isDue() && cluster.failure !== null) throw cluster.failure
  }

  /** The longest regular time between two samples of a remote cluster or its groups. 0 for other clusters. */
  longestIntervalMs(id: ConnectionId): number {
    const demand = this.#options.demandOf?.(id)
    if (demand === undefined) return 0
    const run = this.#clusters.get(id)?.run
    const groupMs =
      demand.scope === 'cluster' || run?.snapshot === this.#clusters.get(id)?.lastSnapshot
        ? 0
        : PAGE_READS_PER_GROUP_SAMPLE * detailMsOf(run?.snapshot)
    return this.#intervalMs(Math.max(demand.roundMs, groupMs))
  }

  dispose(): void {
    for (const cancel of this.#cancelTimers) cancel()
    this.#abortController.abort()
  }

  #needsFirstSamples(id: ConnectionId): boolean {
    return (
      (this.#clusters.get(id)?.attemptCount ?? 0) < FIRST_SAMPLE_COUNT && this.#options.isReady?.(id) === true
    )
  }

  #sampleAll(isDue: (id: ConnectionId) => boolean = () => true): void {
    const { clock, connectedIds, demandOf } = this.#options
    const ids = connectedIds()
    this.#noteSleep()
    for (const [id, cluster] of this.#clusters) {
      this.#notePause(id, cluster)
      if (!ids.includes(id)) cluster.commits.noteAbsence(clock.nowMs())
    }
    for (const id of ids) {
      const cluster = this.#clusters.get(id) ?? createSampledCluster()
      this.#clusters.set(id, cluster)
      const demand = demandOf?.(id)
      const scope = demand?.scope ?? 'cluster'
      if (cluster.pendingSample || scope.length === 0 || clock.monotonicMs() < cluster.nextSampleAtMs)
        continue
      if (!(demand === undefined ? isDue(id) : this.#isInDemand(cluster, demand))) continue
      cluster.attemptCount += 1
      void this.#start(id, cluster, scope)
    }
  }

  #start(id: ConnectionId, cluster: SampledCluster, scope: SampleScope): Promise<void> {
    cluster.lastAttempt = { scopeKey: JSON.stringify(scope), atMs: this.#options.clock.nowMs() }
    cluster.failure = null
    cluster.pendingSample = this.#sample(id, cluster, scope).finally(() => {
      cluster.pendingSample = null
    })
    return cluster.pendingSample
  }

  #intervalMs(roundMs: number): number {
    return Math.max(this.#options.intervalMs ?? SAMPLE_INTERVAL_MS, roundMs)
  }

  #noteSleep(): void {
    const nowMs = this.#options.clock.nowMs()
    if (Math.abs(nowMs - this.#awakeAtMs) >= MIN_SLEEP_MS)
      for (const { commits } of this.#clusters.values()) commits.noteAbsence(nowMs)
    this.#awakeAtMs = nowMs
  }

  /** A snapshot that nobody renews must not pass for the current state. */
  #notePause(id: ConnectionId, cluster: SampledCluster): void {
    const demand = this.#options.demandOf?.(id)
    if (demand === undefined || demand.scope === 'cluster') return
    const ageMs = this.#options.clock.nowMs() - (cluster.lastSnapshot?.timeMs ?? 0)
    cluster.hasLapsed ||= ageMs > this.#intervalMs(demand.roundMs)
    if (demand.scope.length === 0 && cluster.hasLapsed) cluster.run = null
  }

  #isInDemand(
    cluster: SampledCluster,
    { scope, roundMs }: { readonly scope: SampleScope; readonly roundMs: number },
  ): boolean {
    const { lastAttempt, lastSnapshot, run } = cluster
    const nowMs = this.#options.clock.nowMs()
    const isSameScope = lastAttempt?.scopeKey === JSON.stringify(scope)
    if (scope !== 'cluster') {
      const intervalMs = this.#intervalMs(PAGE_READS_PER_GROUP_SAMPLE * detailMsOf(run?.snapshot))
      return !isSameScope || Math.abs(nowMs - lastAttempt.atMs) >= intervalMs
    }
    if (cluster.needsSecondSample) {
      cluster.needsSecondSample = false
      return true
    }
    const lastAtMs = isSameScope ? lastAttempt.atMs : (lastSnapshot?.timeMs ?? 0)
    return nowMs < lastAtMs || nowMs >= nextRoundAtMs(lastAtMs, this.#intervalMs(roundMs))
  }

  /**
   * Takes and stores one sample. Never rejects: if the cluster does not respond, the sample is skipped and the history
   * has a gap.
   */
  async #sample(id: ConnectionId, cluster: SampledCluster, scope: SampleScope): Promise<void> {
    const { clock, client, logger, demandOf, measure } = this.#options
    const startedAtMs = clock.monotonicMs()
    const options = {
      nowMs: () => clock.nowMs(),
      signal: this.#abortController.signal,
      memory: cluster.commits,
    }
    const track = (snapshot: OffsetsSnapshot) => {
      this.#noteSleep()
      // A read that took this long has waited for the cluster to come back.
      if (clock.monotonicMs() - startedAtMs >= MIN_OUTAGE_MS) cluster.commits.noteAbsence(snapshot.timeMs)
      return cluster.commits.track(snapshot)
    }
    try {
      if (scope !== 'cluster') {
        const snapshot = track(await readGroupsSnapshot(client(id), scope, options))
        await this.#storeGroups(id, cluster, { groupIds: scope, snapshot })
        await this.#storeSpans(id, cluster, { scopeKey: JSON.stringify(scope), snapshot })
        return
      }
      const endMeasurement = measure?.(id, this.#intervalMs(demandOf?.(id)?.roundMs ?? 0))
      const snapshot = track(await readOffsetsSnapshot(client(id), options))
      endMeasurement?.()
      // Back off only after two slow samples in a row. A single slow sample is common during a broker failure, which is
      // when the history is most useful. So is a wait for a coordinator. A remote cluster has its rounds instead.
      const durationMs =
        demandOf?.(id) === undefined && !snapshot.isIncomplete ? clock.monotonicMs() - startedAtMs : 0
      cluster.nextSampleAtMs = startedAtMs + Math.min(durationMs, cluster.lastDurationMs) / MAX_BUSY_FRACTION
      cluster.lastDurationMs = durationMs
      await this.#storeSnapshot(id, cluster, snapshot)
    } catch (error) {
      cluster.failure = error
      cluster.commits.noteAbsence(clock.nowMs())
      if (!this.#abortController.signal.aborted)
        logger.debug('sampling a cluster failed', { connection: id, error: describeError(error) })
    }
  }

  async #storeSnapshot(id: ConnectionId, cluster: SampledCluster, snapshot: OffsetsSnapshot): Promise<void> {
    const { store, demandOf, onSample } = this.#options
    const { comparedSnapshot, elapsedMs, seconds } = compare(cluster.lastSnapshot, snapshot)
    if (demandOf?.(id) !== undefined) {
      snapshot.countedSinceMs = comparedSnapshot?.countedSinceMs ?? snapshot.timeMs
      cluster.needsSecondSample = comparedSnapshot === null
    }
    cluster.lastSnapshot = snapshot
    cluster.hasLapsed = false
    const samples = computeSamples(comparedSnapshot, snapshot)
    const changedGroups = findMembershipChanges(comparedSnapshot, snapshot)
    onSample?.(id, {
      ...snapshot,
      samples,
      seconds: elapsedMs / 1_000,
      rebalancedGroupIds:
        comparedSnapshot === null
          ? []
          : [...changedGroups].flatMap(([groupId, members]) => (members?.length ? [groupId] : [])),
    })
    // A group that was sampled alone has counted a part of this interval already.
    const groupIds = [...cluster.groupSnapshots.keys()]
    await store.add(id, {
      timeMs: snapshot.timeMs,
      seconds,
      samples: samples.filter(({ groupId }) => !cluster.groupSnapshots.has(groupId)),
    })
    await this.#storeGroups(id, cluster, { groupIds, snapshot })
    cluster.groupSnapshots.clear()
    await this.#storeSpans(id, cluster, { scopeKey: JSON.stringify('cluster'), snapshot })
  }

  async #storeGroups(
    id: ConnectionId,
    { groupSnapshots, lastSnapshot }: SampledCluster,
    { groupIds, snapshot }: { readonly groupIds: readonly string[]; readonly snapshot: OffsetsSnapshot },
  ): Promise<void> {
    for (const groupId of groupIds) {
      const { comparedSnapshot, seconds } = compare(groupSnapshots.get(groupId) ?? lastSnapshot, snapshot)
      snapshot.countedSinceMs = Math.max(
        snapshot.countedSinceMs ?? 0,
        comparedSnapshot?.countedSinceMs ?? snapshot.timeMs,
      )
      groupSnapshots.set(groupId, snapshot)
      const samples = computeSamplesOfGroup(groupId, comparedSnapshot, snapshot)
      await this.#options.store.add(id, { timeMs: snapshot.timeMs, seconds, samples })
    }
  }

  async #storeSpans(
    id: ConnectionId,
    cluster: SampledCluster,
    run: NonNullable<SampledCluster['run']>,
  ): Promise<void> {
    const { comparedSnapshot } = compare(
      cluster.run?.scopeKey === run.scopeKey ? cluster.run.snapshot : null,
      run.snapshot,
    )
    cluster.run = run
    await this.#options.store.updateSpans(id, {
      timeMs: run.snapshot.timeMs,
      isAfterPause: comparedSnapshot === null,
      changedGroups: findMembershipChanges(comparedSnapshot, run.snapshot),
    })
  }

  #applyRetention(): void {
    const { store, clock, logger } = this.#options
    store
      .applyRetention(clock.nowMs())
      .catch((error: unknown) => logger.warn('could not delete old samples', { error: describeError(error) }))
  }
}

function createSampledCluster(): SampledCluster {
  return {
    commits: new CommitTracker(),
    lastSnapshot: null,
    groupSnapshots: new BoundedCache(MAX_SINGLE_GROUPS),
    run: null,
    hasLapsed: false,
    needsSecondSample: false,
    lastAttempt: null,
    lastDurationMs: 0,
    nextSampleAtMs: 0,
    pendingSample: null,
    failure: null,
    attemptCount: 0,
  }
}

/** `comparedSnapshot` is null, and the times are 0, if no counts can be computed between the two snapshots. */
function compare(previous: OffsetsSnapshot | null, current: OffsetsSnapshot) {
  const elapsedMs = previous === null ? 0 : current.timeMs - previous.timeMs
  return elapsedMs > 0 && elapsedMs <= MAX_GAP_MS
    ? { comparedSnapshot: previous, elapsedMs, seconds: Math.max(1, Math.round(elapsedMs / 1_000)) }
    : { comparedSnapshot: null, elapsedMs: 0, seconds: 0 }
}

function detailMsOf(snapshot: OffsetsSnapshot | undefined): number {
  const partitionCount = snapshot?.endOffsets.size ?? 0
  const memberCount = snapshot?.groups.reduce((sum, { members }) => sum + members.length, 0) ?? 0
  return computeDetailMs({ partitionCount, memberCount })
}

/**
 * Returns the new members of each group whose membership has changed. A group that is missing from the current snapshot
 * maps to null.
 */
function findMembershipChanges(
  previousSnapshot: OffsetsSnapshot | null,
  currentSnapshot: OffsetsSnapshot,
): ReadonlyMap<string, readonly SampledMember[] | null> {
  const previousMembershipKeys = new Map(
    previousSnapshot?.groups.map(({ groupId, members }) => [groupId, membershipKey(members)]),
  )
  const changes = new Map<string, readonly SampledMember[] | null>()
  for (const { groupId, members } of currentSnapshot.groups) {
    if (previousMembershipKeys.get(groupId) !== membershipKey(members)) changes.set(groupId, members)
    previousMembershipKeys.delete(groupId)
  }
  for (const groupId of previousMembershipKeys.keys()) changes.set(groupId, null)
  return changes
}

/** Equal for two lists with the same members. */
export function membershipKey(members: readonly SampledMember[]): string {
  return members
    .map(({ clientId, host }) => `${clientId}\n${host}`)
    .toSorted()
    .join('\n')
}
