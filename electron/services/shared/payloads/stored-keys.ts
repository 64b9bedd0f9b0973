/**
 * Finds the last record of a key in each form and partition in which a topic has it. It reads from the newest records backwards,
 * in growing steps, and stops as soon as no unread record can be newer than those that it has found.
 */
import { hash } from 'node:crypto'
import { type KafkaClient, systemRuntime } from '#broker'
import { KIB, MIB } from '#broker/base/units'
import type { SchemaIdOrGuid } from '#broker/serde/schema-frame'
import { KeyIdentities } from './key-identity.ts'
import type { SchemaDecoders } from './schema-decoders.ts'
import { readNewest } from './topic-sample.ts'

const FIRST_STEP_RECORDS = 10_000
/** Each step reads this many times as much as the one before. */
const STEP_FACTOR = 2
const MAX_RECORDS = 500_000
const MAX_KEY_BYTES = 64 * MIB
/** For all steps together. */
const SEARCH_TIMEOUT_MS = 10_000
const FETCH_BYTES = 1_024 * KIB
/** So many keys are decoded before other work gets its turn. */
const SLICE_KEYS = 1_000

/** The last record with these bytes as its key in one partition. */
export interface StoredKey {
  /** The bytes as Latin-1. */
  readonly key: string
  readonly partition: number
  readonly offset: number
  readonly timestampMs: number
  /** Null for a tombstone. */
  readonly valueDigest: string | null
}

export interface KeyHistory {
  /** The newest comes first. */
  readonly places: readonly StoredKey[]
  /** False if a record that was not read can be newer than all of `places`. */
  readonly isCertain: boolean
}

export function digestValue(value: Buffer | null): string | null {
  return value && hash('sha1', value, 'binary')
}

export class StoredKeys {
  readonly identities: KeyIdentities
  readCount = 0
  /** True if a step was refused, or did not end in time. */
  hasFailed = false
  readonly #client: KafkaClient
  readonly #topic: string
  /** By key. */
  readonly #places = new Map<string, StoredKey[]>()
  /** The keys in the order of their discovery. */
  readonly #keys: string[] = []
  /** For each schema of a wanted key: the stored keys by their identity. */
  readonly #indexes = new Map<
    SchemaIdOrGuid | null,
    { keyCount: number; readonly keys: Map<string, string[]> }
  >()
  /** For each partition: the first offset that was read, and the time of its record, or null if no older ones are left. */
  readonly #fronts = new Map<number, { readonly offset: number; unreadUntilMs: number | null }>()
  #stepCount = 0
  /** True once the first step has succeeded. */
  #hasNewest = false
  #keyBytes = 0
  #leftMs = SEARCH_TIMEOUT_MS
  #writeCount = 0

  constructor(source: {
    readonly client: KafkaClient
    readonly topic: string
    readonly schemas: SchemaDecoders | null
  }) {
    this.#client = source.client
    this.#topic = source.topic
    this.identities = new KeyIdentities(source.schemas)
  }

  /**
   * Reads what these keys need, and returns a function that looks up any of them. A key is found once it has a record that
   * `isWanted` accepts. `isBrief` reads only the first step.
   * @throws AppError with code `not-found`; KafkaError if the topic cannot be described.
   */
  async find(
    keys: readonly Buffer[],
    {
      signal,
      isWanted = () => true,
      isBrief = false,
    }: {
      readonly signal: AbortSignal
      readonly isBrief?: boolean
      readonly isWanted?: (place: StoredKey) => boolean
    },
  ): Promise<(key: Buffer) => KeyHistory> {
    for (const key of keys) if (this.identities.needsLoad(key)) await this.identities.load(key)
    const lookUp = (key: Buffer): KeyHistory => {
      const places = this.#listPlaces(key)
      const timeMs = places.find(isWanted)?.timestampMs ?? Number.NEGATIVE_INFINITY
      const isCovered = [...this.#fronts.values()].every(
        ({ unreadUntilMs }) => unreadUntilMs === null || unreadUntilMs <= timeMs,
      )
      const isRead = this.#hasNewest && this.identities.problem === null
      return { places, isCertain: isRead && isCovered }
    }
    for (let open = keys; ; await this.#readStep(signal)) {
      for (const id of new Set(keys.map((key) => this.identities.schemaIdOf(key)))) await this.#index(id)
      open = open.filter((key) => !lookUp(key).isCertain)
      if (open.length === 0 || !this.#canReadMore || (isBrief && this.#stepCount > 0)) return lookUp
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
    // Such a record is newer than all that can be read.
    const position = Number.MAX_SAFE_INTEGER / 2 + this.#writeCount++
    const valueDigest = isTombstone ? null : ''
    if (this.#keyBytes < 2 * MAX_KEY_BYTES && this.#keys.length < 2 * MAX_RECORDS)
      this.#remember({
        key: key.toString('latin1'),
        partition,
        offset: position,
        timestampMs: position,
        valueDigest,
      })
  }

  get #canReadMore(): boolean {
    if (this.#stepCount === 0) return true
    const hasRest = [...this.#fronts.values()].some(({ unreadUntilMs }) => unreadUntilMs !== null)
    return (
      hasRest &&
      !this.hasFailed &&
      this.#leftMs > 0 &&
      this.readCount < MAX_RECORDS &&
      this.#keyBytes < MAX_KEY_BYTES
    )
  }

  #listPlaces(key: Buffer): StoredKey[] {
    const id = this.identities.schemaIdOf(key)
    const forms = this.#indexes.get(id)?.keys.get(this.identities.identify(key, id)) ?? []
    const places = [...new Set([key.toString('latin1'), ...forms])].flatMap(
      (form) => this.#places.get(form) ?? [],
    )
    // A record that was sent back can have an old time, so within a partition the offset decides.
    const newestFirst = places.toSorted((a, b) => b.timestampMs - a.timestampMs)
    const byOffset = places.toSorted((a, b) => b.offset - a.offset)
    return newestFirst.flatMap(({ partition }) =>
      byOffset.splice(
        byOffset.findIndex((each) => each.partition === partition),
        1,
      ),
    )
  }

  async #index(id: SchemaIdOrGuid | null): Promise<void> {
    const index = this.#indexes.get(id) ?? { keyCount: 0, keys: new Map<string, string[]>() }
    this.#indexes.set(id, index)
    for (const key of this.#keys.slice(index.keyCount)) {
      const bytes = Buffer.from(key, 'latin1')
      if (id !== null && this.identities.needsLoad(bytes)) await this.identities.load(bytes)
      const identity = this.identities.identify(bytes, id)
      if (identity.startsWith('json')) index.keys.set(identity, [...(index.keys.get(identity) ?? []), key])
      if (++index.keyCount % SLICE_KEYS === 0) await new Promise(setImmediate)
    }
  }

  async #readStep(signal: AbortSignal): Promise<void> {
    const startMs = systemRuntime.clock.monotonicMs()
    const stepRecords = Math.min(
      FIRST_STEP_RECORDS * STEP_FACTOR ** this.#stepCount,
      MAX_RECORDS - this.readCount,
    )
    const isFirst = this.#stepCount++ === 0
    const earlierFronts = [...this.#fronts]
    const startedPartitions = new Set<number>()
    const { hasFailed } = await readNewest(this.#client, this.#topic, {
      signal,
      timeoutMs: Math.ceil(this.#leftMs),
      fetchBytes: FETCH_BYTES,
      isFresh: isFirst,
      skipsAborted: true,
      limit: (allRanges) => {
        const ranges = allRanges.flatMap((range) => {
          const front = this.#fronts.get(range.partition)
          if (front !== undefined && front.offset <= range.from) front.unreadUntilMs = null
          const to = isFirst ? range.to : (front?.offset ?? range.from)
          return to > range.from ? { ...range, to } : []
        })
        const fits = ranges.reduce((sum, { from, to }) => sum + to - from, 0) <= stepRecords
        return ranges.map((range) => {
          const from = fits
            ? range.from
            : Math.max(range.from, range.to - Math.ceil(stepRecords / ranges.length))
          const knownMs = this.#fronts.get(range.partition)?.unreadUntilMs ?? Number.POSITIVE_INFINITY
          this.#fronts.set(range.partition, {
            offset: from,
            unreadUntilMs: from > range.from ? knownMs : null,
          })
          return { ...range, from }
        })
      },
      onRecord: (record, partition) => {
        const timestampMs = Number(record.timestampMs)
        const front = this.#fronts.get(partition)
        // The first record of a step tells how new the unread ones can be.
        if (front && front.unreadUntilMs !== null && !startedPartitions.has(partition))
          front.unreadUntilMs = timestampMs
        startedPartitions.add(partition)
        this.readCount += 1
        const key = record.key()?.toString('latin1')
        if (key !== undefined)
          this.#remember({
            key,
            partition,
            offset: record.offset,
            timestampMs,
            valueDigest: digestValue(record.value()),
          })
      },
    })
    this.hasFailed = hasFailed
    this.#hasNewest ||= !hasFailed
    // What the earlier steps have proven still holds.
    if (hasFailed) for (const [partition, front] of earlierFronts) this.#fronts.set(partition, front)
    this.#leftMs -= systemRuntime.clock.monotonicMs() - startMs
  }

  #remember(place: StoredKey): void {
    const places = this.#places.get(place.key)
    if (places === undefined) {
      this.#places.set(place.key, [place])
      this.#keys.push(place.key)
      this.#keyBytes += place.key.length
      return
    }
    const index = places.findIndex(({ partition }) => partition === place.partition)
    if (index < 0) places.push(place)
    else if (place.offset > (places[index]?.offset ?? -1)) places[index] = place
  }
}
