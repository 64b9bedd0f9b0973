/**
 * Finds offsets on the in-sync followers of a leader that does not answer.
 *
 * A follower answers ListOffsets for the replica id -2, but then ignores the high watermark and the isolation level. Both
 * bounds come from a Fetch at the end of its log, which needs the permission Read, and can return one batch.
 *
 * A follower learns the high watermark only with its next response from the leader. But while it is in sync, its log has every
 * acknowledged record. So once its high watermark has reached what was the end of its log, nothing older can be missing.
 */
import { BoundedCache, delay, partitionKey } from '../../base/index.ts'
import { KafkaError, LATEST_TIMESTAMP } from '../../protocol/index.ts'
import { OPERATION } from '../../security/index.ts'
import type { OffsetQuery } from '../admin/admin.ts'
import { type FoundOffset, type OffsetOutcomes, requestOffsets } from '../admin/request-offsets.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import type { FetchedPartition, FollowerUse, Isolation, TopicPartition } from '../client-types.ts'
import { SHARED_CONNECTION } from '../connection-pool.ts'
import { SilentBrokerError, UnreachableError } from '../failures.ts'
import { sendFetch } from '../fetch-batches.ts'
import { MAX_TROUBLED_AGE_MS } from '../send-items.ts'

/** A leader holds a follower's fetch for `replica.fetch.wait.max.ms`, which is 500 ms by default. */
const CONFIRMATION_PAUSE_MS = 250
const MAX_FETCH_COUNT = 4
const MAX_UNCONFIRMED_PARTITIONS = 20_000
/** Lookups that start within this time share their requests. */
const SHARED_LOOKUP_MS = 20

const NOT_FOUND: FoundOffset = { offset: -1, timestampMs: -1, leaderEpoch: -1 }

type LogEnd = Pick<FetchedPartition, 'highWatermark' | 'lastStableOffset'> & { readonly isConfirmed: boolean }
type LogEnds = ReadonlyMap<string, LogEnd | KafkaError>

interface LookupOptions {
  readonly leaderId: number
  readonly scope: CallScope
  readonly isolation: Isolation
  readonly followerUse: FollowerUse
}

/** The lookups of one client. */
export class FollowerOffsets {
  readonly #core: ClientCore
  /** A plan asks for both ends and for times at once. These lookups share their Fetch. */
  readonly #pendingEnds = new Map<string, { startedAtMs: number; ends: Promise<LogEnds> }>()
  /** The high watermarks that have not moved during a wait, by follower and partition. They get no second wait. */
  readonly #unconfirmedOffsets = new BoundedCache<string, number>(MAX_UNCONFIRMED_PARTITIONS)

  constructor(core: ClientCore) {
    this.#core = core
  }

  /** Like `requestOffsets`. A partition without a usable follower goes to its leader, which usually fails immediately. */
  async request(queries: readonly OffsetQuery[], options: LookupOptions): Promise<OffsetOutcomes> {
    const { leaderId, scope, isolation } = options
    const routable = queries.filter((query) => !needsEnd(query) || this.#mayRead(query.topic))
    const routes = await this.#core.followers.route(routable, {
      leaderId,
      maxAgeMs: MAX_TROUBLED_AGE_MS,
      scope,
    })
    const unroutable = queries.filter((query) => needsEnd(query) && !this.#mayRead(query.topic))
    if (unroutable.length > 0) routes.set(leaderId, [...(routes.get(leaderId) ?? []), ...unroutable])
    const outcomes = await Promise.all(
      [...routes].map(async ([broker, items]) => {
        try {
          return broker === leaderId
            ? await requestOffsets(this.#core, items, { broker, scope, isolation })
            : await this.#askFollower(broker, items, options)
        } catch (error) {
          scope.signal.throwIfAborted()
          if (!(error instanceof KafkaError)) throw error
          return new Map(items.map((item) => [item, error]))
        }
      }),
    )
    return new Map(outcomes.flatMap((part) => [...part]))
  }

  /** A Fetch without the permission would only be logged as a denial. */
  #mayRead(topic: string): boolean {
    const operations = this.#core.peekTopic(topic)?.authorizedOperations
    return operations === undefined || (operations & (1 << OPERATION.READ)) !== 0
  }

  async #askFollower(
    broker: number,
    queries: readonly OffsetQuery[],
    { leaderId, scope, isolation, followerUse }: LookupOptions,
  ): Promise<OffsetOutcomes> {
    const lookups = queries.filter(({ timestampMs }) => timestampMs !== LATEST_TIMESTAMP)
    const [found, ends] = await Promise.all([
      lookups.length === 0 ? null : requestOffsets(this.#core, lookups, { broker, scope, isolation: null }),
      scope.race(this.#readEnds(broker, queries.filter(needsEnd)), 'Reading the end offsets'),
    ])
    const toOutcome = (query: OffsetQuery): (FoundOffset & { mayBeLow?: true }) | KafkaError => {
      const match = found?.get(query)
      if (match instanceof KafkaError) return match
      if (!needsEnd(query) && match !== undefined) return match
      const log = ends.get(partitionKey(query)) ?? new KafkaError('NOT_LEADER_OR_FOLLOWER')
      if (log instanceof KafkaError) return log
      const endOffset = isolation === 'readCommitted' ? log.lastStableOffset : log.highWatermark
      if (endOffset < 0) return new KafkaError('NOT_LEADER_OR_FOLLOWER')
      const doubt = log.isConfirmed ? {} : ({ mayBeLow: true } as const)
      if (query.timestampMs !== LATEST_TIMESTAMP) {
        if (match === undefined) return new KafkaError('NOT_LEADER_OR_FOLLOWER')
        return match.offset < endOffset ? match : { ...NOT_FOUND, ...doubt }
      }
      const { leaderEpoch = -1 } = this.#core.peekTopic(query.topic)?.partitions[query.partition] ?? {}
      return { ...NOT_FOUND, offset: endOffset, leaderEpoch, ...doubt }
    }
    const { followers } = this.#core
    return new Map(
      queries.map((query): [OffsetQuery, FoundOffset | KafkaError] => {
        const outcome = toOutcome(query)
        if (!(outcome instanceof KafkaError)) {
          const { mayBeLow, ...offset } = outcome
          if (mayBeLow && followerUse === 'confirmed') return [query, createUnconfirmedError(leaderId)]
          followers.noteBypass(leaderId, query.topic, mayBeLow)
          return [query, offset]
        }
        // The next attempt asks another follower, or reports the leader.
        followers.noteRefusal(broker, query.topic)
        const message = `Broker ${leaderId} does not answer, and its follower ${broker} has refused: ${outcome.message}`
        return [query, new UnreachableError(message, { cause: outcome })]
      }),
    )
  }

  #readEnds(broker: number, partitions: readonly TopicPartition[]): Promise<LogEnds> {
    if (partitions.length === 0) return Promise.resolve(new Map())
    const key = `${broker} ${partitions.map(partitionKey).join()}`
    const startedAtMs = this.#core.runtime.clock.monotonicMs()
    const pending = this.#pendingEnds.get(key)
    if (pending !== undefined && startedAtMs - pending.startedAtMs < SHARED_LOOKUP_MS) return pending.ends
    const ends: Promise<LogEnds> = this.#fetchEnds(broker, partitions).finally(() => {
      if (this.#pendingEnds.get(key)?.ends === ends) this.#pendingEnds.delete(key)
    })
    this.#pendingEnds.set(key, { startedAtMs, ends })
    return ends
  }

  async #fetchEnds(broker: number, partitions: readonly TopicPartition[]): Promise<LogEnds> {
    const scope = this.#core.scope({}, this.#core.requestTimeoutMs)
    const logEnds = await requestOffsets(
      this.#core,
      partitions.map(({ topic, partition }) => ({ topic, partition, timestampMs: LATEST_TIMESTAMP })),
      { broker, scope, isolation: null },
    )
    const ends = new Map<string, LogEnd | KafkaError>()
    let targets: FetchTarget[] = []
    for (const [{ topic, partition }, end] of logEnds) {
      const { leaderEpoch = -1 } = this.#core.peekTopic(topic)?.partitions[partition] ?? {}
      if (end instanceof KafkaError) ends.set(partitionKey({ topic, partition }), end)
      else targets.push({ topic, partition, fetchOffset: end.offset, maxBytes: 1, leaderEpoch })
    }
    for (let fetchCount = 0; targets.length > 0 && fetchCount < MAX_FETCH_COUNT; fetchCount += 1) {
      if (fetchCount > 0) await delay(this.#core.runtime.clock, CONFIRMATION_PAUSE_MS, scope.signal)
      const response = await sendFetch(
        this.#core,
        { broker, partitions: targets, maxWaitMs: 0, minBytes: 0, maxBytes: 1, isolation: 'readCommitted' },
        { scope, connectionName: SHARED_CONNECTION },
      )
      if (response.length === 0) throw new KafkaError('THROTTLING_QUOTA_EXCEEDED')
      const fetchedByKey = new Map(response.map((fetched) => [partitionKey(fetched), fetched]))
      targets = targets.filter((target) => {
        const fetched = fetchedByKey.get(partitionKey(target))
        if (fetched === undefined) return false
        const { error, highWatermark, lastStableOffset } = fetched
        const isConfirmed = highWatermark >= target.fetchOffset
        ends.set(partitionKey(target), error ?? { highWatermark, lastStableOffset, isConfirmed })
        if (error !== null || isConfirmed) return false
        const key = `${broker} ${partitionKey(target)}`
        if (this.#unconfirmedOffsets.get(key) === highWatermark) return false
        if (fetchCount + 1 === MAX_FETCH_COUNT) this.#unconfirmedOffsets.set(key, highWatermark)
        return true
      })
    }
    return ends
  }
}

type FetchTarget = Parameters<typeof sendFetch>[1]['partitions'][number]

function createUnconfirmedError(leaderId: number): KafkaError {
  return new SilentBrokerError(
    `Broker ${leaderId} does not answer, and has not confirmed its newest records to its follower`,
  )
}

/** The latest offset and the first offset at a time depend on how far a consumer may read. */
function needsEnd({ timestampMs }: OffsetQuery): boolean {
  return timestampMs >= LATEST_TIMESTAMP
}
