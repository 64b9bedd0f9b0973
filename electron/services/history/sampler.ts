/** Samples the connected clusters in the background, and stores the samples. */
import type { KafkaClient } from '#broker'
import type { Clock } from '#broker/base/clock'
import { describeError, type Logger } from '#broker/base/logger'
import type { ConnectionId } from '#contract/values'
import type { HistoryStore } from './history-store.ts'
import { type OffsetsSnapshot, readSnapshot, type SampledMember } from './read-snapshot.ts'
import { type Sample, samplesBetween } from './snapshot-samples.ts'

/** Minimum time between two samples of a cluster. */
export const SAMPLE_INTERVAL_MS = 10_000

/** Sampling takes at most this fraction of wall-clock time, so a large or slow cluster is sampled less often. */
const MAX_BUSY_FRACTION = 0.05

/**
 * If two samples are further apart than this, no rates are computed between them. The app was suspended, or the cluster
 * was unreachable.
 */
const MAX_GAP_MS = 15 * 60_000

const TIDY_INTERVAL_MS = 3_600_000

export interface SamplerOptions {
  readonly store: HistoryStore
  readonly clock: Clock
  readonly logger: Logger
  /** The connections in use. */
  readonly connectedIds: () => readonly ConnectionId[]
  /** @throws AppError not-connected. */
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
  last: OffsetsSnapshot | null
  lastDurationMs: number
  nextSampleMs: number
  isBusy: boolean
}

export class Sampler {
  readonly #options: SamplerOptions
  readonly #clusters = new Map<ConnectionId, SampledCluster>()
  readonly #abort = new AbortController()
  readonly #cancelTimers: readonly (() => void)[]

  constructor(options: SamplerOptions) {
    this.#options = options
    const { clock } = options
    this.#cancelTimers = [
      clock.every(SAMPLE_INTERVAL_MS, () => this.#sampleAll()),
      clock.every(TIDY_INTERVAL_MS, () => this.#tidy()),
    ]
  }

  /** The latest snapshot of a cluster, or null. */
  latestSnapshot(connectionId: ConnectionId): OffsetsSnapshot | null {
    return this.#clusters.get(connectionId)?.last ?? null
  }

  dispose(): void {
    for (const cancel of this.#cancelTimers) cancel()
    this.#abort.abort()
  }

  #sampleAll(): void {
    const { clock, connectedIds } = this.#options
    for (const id of connectedIds()) {
      const cluster = this.#clusters.get(id) ?? {
        last: null,
        lastDurationMs: 0,
        nextSampleMs: 0,
        isBusy: false,
      }
      this.#clusters.set(id, cluster)
      if (cluster.isBusy || clock.monotonicMs() < cluster.nextSampleMs) continue
      cluster.isBusy = true
      void this.#sample(id, cluster).finally(() => {
        cluster.isBusy = false
      })
    }
  }

  /** Never rejects: a cluster that does not respond has a gap in its history. */
  async #sample(id: ConnectionId, cluster: SampledCluster): Promise<void> {
    const { clock, client, logger } = this.#options
    const startedAtMs = clock.monotonicMs()
    const previous = cluster.last
    try {
      const current = await readSnapshot(client(id), {
        nowMs: () => clock.nowMs(),
        signal: this.#abort.signal,
      })
      cluster.last = current
      // Back off only after two slow samples in a row. One sample is often slow during a failure, when the history
      // matters most.
      const durationMs = clock.monotonicMs() - startedAtMs
      cluster.nextSampleMs = startedAtMs + Math.min(durationMs, cluster.lastDurationMs) / MAX_BUSY_FRACTION
      cluster.lastDurationMs = durationMs
      await this.#storeSnapshot(id, previous, current)
    } catch (error) {
      if (!this.#abort.signal.aborted)
        logger.debug('sampling a cluster failed', { connection: id, error: describeError(error) })
    }
  }

  async #storeSnapshot(
    id: ConnectionId,
    previous: OffsetsSnapshot | null,
    current: OffsetsSnapshot,
  ): Promise<void> {
    const { store } = this.#options
    const elapsedMs = previous === null ? 0 : current.timeMs - previous.timeMs
    const isContinuous = elapsedMs > 0 && elapsedMs <= MAX_GAP_MS
    const comparedSnapshot = isContinuous ? previous : null
    const samples = samplesBetween(comparedSnapshot, current)
    const changed = changedMembers(comparedSnapshot, current)
    this.#options.onSample?.(id, {
      ...current,
      samples,
      seconds: isContinuous ? elapsedMs / 1_000 : 0,
      rebalancedGroupIds: isContinuous
        ? [...changed].flatMap(([groupId, members]) => (members?.length ? [groupId] : []))
        : [],
    })
    await store.add(id, {
      timeMs: current.timeMs,
      seconds: isContinuous ? Math.max(1, Math.round(elapsedMs / 1_000)) : 0,
      samples,
    })
    await store.updateSpans(id, {
      timeMs: current.timeMs,
      isAfterPause: comparedSnapshot === null,
      changed,
    })
  }

  #tidy(): void {
    const { store, clock, logger } = this.#options
    store
      .tidy(clock.nowMs())
      .catch((error: unknown) => logger.warn('old samples were not deleted', { error: describeError(error) }))
  }
}

/** The groups whose members have changed. The value of a deleted group is null. */
function changedMembers(
  previous: OffsetsSnapshot | null,
  current: OffsetsSnapshot,
): ReadonlyMap<string, readonly SampledMember[] | null> {
  const previousMembers = new Map(previous?.groups.map(({ groupId, members }) => [groupId, textOf(members)]))
  const changes = new Map<string, readonly SampledMember[] | null>()
  for (const { groupId, members } of current.groups) {
    if (previousMembers.get(groupId) !== textOf(members)) changes.set(groupId, members)
    previousMembers.delete(groupId)
  }
  for (const groupId of previousMembers.keys()) changes.set(groupId, null)
  return changes
}

function textOf(members: readonly SampledMember[]): string {
  return members
    .map(({ clientId, host }) => `${clientId}\n${host}`)
    .toSorted()
    .join('\n')
}
