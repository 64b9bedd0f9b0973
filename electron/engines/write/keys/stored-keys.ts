/**
 * Finds the last record of a key in each form and partition in which a topic has it. It reads from the newest records backwards,
 * in growing steps, until it has reached its goal or a limit. Each answer says which of the two it was.
 */

import { hash } from 'node:crypto'
import { countOf, KIB, MIB } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { incomplete, type WithCaveats } from '#contract/caveat'
import { readNewest } from '../topic-sample.ts'
import { KeyIdentities } from './key-identity.ts'
import { KeyIndex, type StoredKey } from './key-index.ts'

/** Each step reads this many times as much as the one before. */
const STEP_FACTOR = 2
const FETCH_BYTES = 1_024 * KIB

export const SEARCH_LIMITS = {
  firstStepRecords: 10_000,
  maxRecords: 500_000,
  maxKeyBytes: 64 * MIB,
  maxSchemas: 2_000,
  /** For all steps together. */
  timeoutMs: 10_000,
  /** After this time, a search that has the newest value of each key goes on only if it can reach the start of the topic. */
  patienceMs: 2_000,
}
export type SearchLimits = typeof SEARCH_LIMITS

/**
 * `recent` reads only the first step. `newest` is complete if no unread record of the key can be newer than those that were found.
 * `all` is complete if the whole topic was read.
 */
export type SearchGoal = 'recent' | 'newest' | 'all'

/** The places of a key, the newest first. */
export type KeyHistory = WithCaveats<readonly StoredKey[]>

/** Where the reading of a partition has stopped. */
interface Front {
  /** The first offset that was read. */
  readonly offset: number
  /** The number of offsets before it. */
  readonly unreadCount: number
  /** The time of its record. */
  timeMs: number
}

interface KeySource {
  readonly client: KafkaClient
  readonly topic: string
  readonly schemas: ConstructorParameters<typeof KeyIdentities>[0]
  readonly limits?: Partial<SearchLimits> | undefined
  /** Sets `isPartial` of the records. */
  readonly isPartial?: ((value: Buffer) => boolean) | undefined
  /** The `ends` of an earlier search. The records before them are not read. */
  readonly starts?: ReadonlyMap<number, number> | undefined
  /** Selects records that do not count, such as the caller's own. */
  readonly isIgnored?: ((partition: number, offset: number) => boolean) | undefined
}

export function digestValue(value: Buffer | null): string | null {
  return value && hash('sha1', value, 'binary')
}

export class StoredKeys {
  readonly #source: KeySource
  readonly #limits: SearchLimits
  readonly #index: KeyIndex
  /** By partition. Null until the first step has succeeded. */
  #fronts: ReadonlyMap<number, Front> | null = null
  /** True if a step was refused, or did not end in time. */
  #hasFailed = false
  #ends: ReadonlyMap<number, number> | null = null
  #hasForgottenWrites = false
  #stepCount = 0
  #readCount = 0
  #writeCount = 0
  #elapsedMs = 0

  constructor(source: KeySource) {
    this.#source = source
    this.#limits = { ...SEARCH_LIMITS, ...source.limits }
    this.#index = new KeyIndex(new KeyIdentities(source.schemas, this.#limits.maxSchemas, source.topic))
  }

  /** The offset at which each partition with records ended when the search began. Null if the topic could not be read. */
  get ends(): ReadonlyMap<number, number> | null {
    return this.#ends
  }

  /** The keys that were read, as Latin-1. */
  get keys(): readonly string[] {
    return this.#index.keys
  }

  /**
   * Reads what these keys need, and returns a function that looks up any of them.
   * @throws AppError with code `not-found`; KafkaError if the topic cannot be described.
   */
  async find(
    keys: readonly Buffer[],
    { signal, goal }: { readonly signal: AbortSignal; readonly goal: SearchGoal },
  ): Promise<(key: Buffer) => KeyHistory> {
    // A tombstone is for a value, so its search goes on behind earlier tombstones.
    const isWanted = ({ valueDigest }: StoredKey) => goal !== 'all' || valueDigest !== null
    const isOpen = (key: Buffer) => {
      const places = this.#index.list(key)
      return !this.#isNewest(places.value.find(isWanted))
    }
    for (let open = keys; ; await this.#readStep(signal)) {
      await this.#index.update(keys)
      open = open.filter(isOpen)
      const wantsMore = goal !== 'recent' && (open.length > 0 || (goal === 'all' && this.#isRestWorthReading))
      if (this.#stepCount > 0 && !(wantsMore && this.#canReadMore)) break
    }
    return (key) => {
      const places = this.#index.list(key)
      if (places.caveats.length > 0) return places
      const isReached = this.#isNewest(goal === 'all' ? undefined : places.value[0])
      return isReached && !this.#hasForgottenWrites
        ? places
        : { ...places, caveats: [incomplete('limited', this.#describeGap())] }
    }
  }

  /** Notes a record that the caller is about to write. */
  add({
    key,
    partition,
    isTombstone,
  }: {
    readonly key: Buffer
    readonly partition: number
    readonly isTombstone: boolean
  }): void {
    const { maxKeyBytes, maxRecords } = this.#limits
    this.#hasForgottenWrites ||=
      this.#index.keyBytes >= 2 * maxKeyBytes || this.#index.keyCount >= 2 * maxRecords
    if (this.#hasForgottenWrites) return
    // Such a record is newer than all that can be read.
    const position = Number.MAX_SAFE_INTEGER / 2 + this.#writeCount++
    this.#index.add({
      key: key.toString('latin1'),
      partition,
      offset: position,
      timestampMs: position,
      valueDigest: isTombstone ? null : '',
    })
  }

  /** True if no unread record can be newer than this one. Without one, that needs the whole topic. */
  #isNewest(place: StoredKey | undefined): boolean {
    if (this.#fronts === null) return false
    // A failed step can have read a record, but not those after it.
    const isBefore = (partition: number, front: Front) =>
      place !== undefined &&
      (partition === place.partition ? front.offset <= place.offset : front.timeMs <= place.timestampMs)
    return [...this.#fronts].every(
      ([partition, front]) => front.unreadCount === 0 || isBefore(partition, front),
    )
  }

  get #unreadCount(): number {
    return [...(this.#fronts?.values() ?? [])].reduce((sum, { unreadCount }) => sum + unreadCount, 0)
  }

  get #isRestWorthReading(): boolean {
    const { patienceMs, maxRecords } = this.#limits
    return this.#elapsedMs < patienceMs || this.#readCount + this.#unreadCount <= maxRecords
  }

  get #canReadMore(): boolean {
    const { timeoutMs, maxRecords, maxKeyBytes } = this.#limits
    return (
      this.#unreadCount > 0 &&
      !this.#hasFailed &&
      this.#elapsedMs < timeoutMs &&
      this.#readCount < maxRecords &&
      this.#index.keyBytes < maxKeyBytes
    )
  }

  #describeGap(): string {
    if (this.#hasForgottenWrites) return 'This write has more keys than Loupe keeps in memory.'
    return this.#fronts === null
      ? 'The topic could not be read, or the read timed out.'
      : `Loupe has read only the newest ${countOf(this.#readCount, 'record')}.`
  }

  async #readStep(signal: AbortSignal): Promise<void> {
    const { client, topic, isPartial, starts, isIgnored } = this.#source
    const { firstStepRecords, maxRecords, timeoutMs } = this.#limits
    const startMs = systemRuntime.clock.monotonicMs()
    const stepRecords = Math.min(
      firstStepRecords * STEP_FACTOR ** this.#stepCount++,
      maxRecords - this.#readCount,
    )
    const earlierFronts = this.#fronts
    const fronts = new Map<number, Front>()
    const startedPartitions = new Set<number>()
    const ends = new Map<number, number>()
    const { hasFailed } = await readNewest(client, topic, {
      signal,
      timeoutMs: Math.ceil(timeoutMs - this.#elapsedMs),
      fetchBytes: FETCH_BYTES,
      isFresh: earlierFronts === null,
      skipsAborted: true,
      limit: (allRanges) => {
        const ranges = allRanges.flatMap((range) => {
          const to =
            earlierFronts === null ? range.to : (earlierFronts.get(range.partition)?.offset ?? range.from)
          const start = starts?.get(range.partition) ?? 0
          // A partition that ends before the start belongs to a topic that was created again.
          const from = start > range.to ? range.from : Math.max(range.from, start)
          ends.set(range.partition, range.to)
          return to > from ? { ...range, from, to } : []
        })
        const fits = ranges.reduce((sum, { from, to }) => sum + to - from, 0) <= stepRecords
        return ranges.map((range) => {
          const from = fits
            ? range.from
            : Math.max(range.from, range.to - Math.ceil(stepRecords / ranges.length))
          const timeMs = earlierFronts?.get(range.partition)?.timeMs ?? Number.POSITIVE_INFINITY
          fronts.set(range.partition, { offset: from, unreadCount: from - range.from, timeMs })
          return { ...range, from }
        })
      },
      onRecord: (record, partition) => {
        const timestampMs = Number(record.timestampMs)
        const front = fronts.get(partition)
        // The first record of a step tells how new the unread ones can be.
        if (front && !startedPartitions.has(partition)) front.timeMs = timestampMs
        startedPartitions.add(partition)
        this.#readCount += 1
        const key = record.key()?.toString('latin1')
        if (key === undefined || isIgnored?.(partition, record.offset)) return
        const value = record.value()
        this.#index.add({
          key,
          partition,
          offset: record.offset,
          timestampMs,
          valueDigest: digestValue(value),
          isPartial: value !== null && isPartial?.(value) === true,
        })
      },
    })
    this.#hasFailed = hasFailed
    // After a failure, only what the earlier steps have proven holds.
    if (!hasFailed) this.#fronts = fronts
    if (!hasFailed) this.#ends ??= ends
    this.#elapsedMs += systemRuntime.clock.monotonicMs() - startMs
  }
}
