/** Samples the connected clusters in the background, and stores the samples. */
import type { KafkaClient } from '#broker'
import type { Clock } from '#broker/base/clock'
import { describeError, type Logger } from '#broker/base/logger'
import type { ConnectionId } from '#contract/values'
import type { HistoryStore } from './history-store.ts'
import { type OffsetsSnapshot, readOffsetsSnapshot, type SampledMember } from './read-snapshot.ts'
import { computeSamples, type Sample } from './snapshot-samples.ts'

/** The default for the minimum time between two samples of a cluster. */
export const SAMPLE_INTERVAL_MS = 10_000

/**
 * Maximum fraction of wall-clock time that is spent on sampling. Because of this limit, a large or slow cluster is
 * sampled less often.
 */
const MAX_BUSY_FRACTION = 0.05

/**
 * If two samples are further apart than this, no rates are computed between them. Such a gap occurs if the app was
 * suspended or the cluster was unreachable.
 */
const MAX_GAP_MS = 15 * 60_000

/** A new connection gets its first samples at this interval, so that its rates and lags appear at once. */
const FIRST_SAMPLES_INTERVAL_MS = 1_500
const FIRST_SAMPLE_COUNT = 2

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
  /** Receives each sample before it is stored. */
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
  lastSnapshot: OffsetsSnapshot | null
  lastDurationMs: number
  nextSampleAtMs: number
  isSampling: boolean
  attemptCount: number
}

export class HistorySampler {
  readonly #options: SamplerOptions
  readonly #clusters = new Map<ConnectionId, SampledCluster>()
  readonly #abortController = new AbortController()
  readonly #cancelTimers: readonly (() => void)[]

  constructor(options: SamplerOptions) {
    this.#options = options
    const { clock } = options
    this.#cancelTimers = [
      clock.every(options.intervalMs ?? SAMPLE_INTERVAL_MS, () => this.#sampleAll()),
      clock.every(FIRST_SAMPLES_INTERVAL_MS, () => this.#sampleAll((id) => this.#needsFirstSamples(id))),
      clock.every(RETENTION_CHECK_INTERVAL_MS, () => this.#applyRetention()),
    ]
  }

  /** The latest snapshot of a cluster, or null. */
  latestSnapshot(connectionId: ConnectionId): OffsetsSnapshot | null {
    return this.#clusters.get(connectionId)?.lastSnapshot ?? null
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
    const { clock, connectedIds } = this.#options
    for (const id of connectedIds().filter(isDue)) {
      const cluster = this.#clusters.get(id) ?? {
        lastSnapshot: null,
        lastDurationMs: 0,
        nextSampleAtMs: 0,
        isSampling: false,
        attemptCount: 0,
      }
      this.#clusters.set(id, cluster)
      if (cluster.isSampling || clock.monotonicMs() < cluster.nextSampleAtMs) continue
      cluster.isSampling = true
      cluster.attemptCount += 1
      void this.#sample(id, cluster).finally(() => {
        cluster.isSampling = false
      })
    }
  }

  /**
   * Takes and stores one sample. Never rejects: if the cluster does not respond, the sample is skipped and the history
   * has a gap.
   */
  async #sample(id: ConnectionId, cluster: SampledCluster): Promise<void> {
    const { clock, client, logger } = this.#options
    const startedAtMs = clock.monotonicMs()
    const previousSnapshot = cluster.lastSnapshot
    try {
      const currentSnapshot = await readOffsetsSnapshot(client(id), {
        nowMs: () => clock.nowMs(),
        signal: this.#abortController.signal,
      })
      cluster.lastSnapshot = currentSnapshot
      // Back off only after two slow samples in a row. A single slow sample is common during a broker failure, which is
      // when the history is most useful.
      const durationMs = clock.monotonicMs() - startedAtMs
      cluster.nextSampleAtMs = startedAtMs + Math.min(durationMs, cluster.lastDurationMs) / MAX_BUSY_FRACTION
      cluster.lastDurationMs = durationMs
      await this.#storeSnapshot(id, previousSnapshot, currentSnapshot)
    } catch (error) {
      if (!this.#abortController.signal.aborted)
        logger.debug('sampling a cluster failed', { connection: id, error: describeError(error) })
    }
  }

  async #storeSnapshot(
    id: ConnectionId,
    previousSnapshot: OffsetsSnapshot | null,
    currentSnapshot: OffsetsSnapshot,
  ): Promise<void> {
    const { store } = this.#options
    const elapsedMs = previousSnapshot === null ? 0 : currentSnapshot.timeMs - previousSnapshot.timeMs
    const isContinuous = elapsedMs > 0 && elapsedMs <= MAX_GAP_MS
    const comparedSnapshot = isContinuous ? previousSnapshot : null
    const samples = computeSamples(comparedSnapshot, currentSnapshot)
    const changedGroups = findMembershipChanges(comparedSnapshot, currentSnapshot)
    this.#options.onSample?.(id, {
      ...currentSnapshot,
      samples,
      seconds: isContinuous ? elapsedMs / 1_000 : 0,
      rebalancedGroupIds: isContinuous
        ? [...changedGroups].flatMap(([groupId, members]) => (members?.length ? [groupId] : []))
        : [],
    })
    await store.add(id, {
      timeMs: currentSnapshot.timeMs,
      seconds: isContinuous ? Math.max(1, Math.round(elapsedMs / 1_000)) : 0,
      samples,
    })
    await store.updateSpans(id, {
      timeMs: currentSnapshot.timeMs,
      isAfterPause: comparedSnapshot === null,
      changedGroups,
    })
  }

  #applyRetention(): void {
    const { store, clock, logger } = this.#options
    store
      .applyRetention(clock.nowMs())
      .catch((error: unknown) => logger.warn('could not delete old samples', { error: describeError(error) }))
  }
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

function membershipKey(members: readonly SampledMember[]): string {
  return members
    .map(({ clientId, host }) => `${clientId}\n${host}`)
    .toSorted()
    .join('\n')
}
