/**
 * Places encoded records. Compaction removes a value only for a key with the same bytes in the same partition, so a tombstone is
 * written once for each form and partition in which its key has a value. A value gets the stored bytes of its key if only the version
 * of the key's schema would make them differ.
 */
import type { KafkaClient } from '#broker/client'
import { findEnvelope, formatNames } from '#broker/data'
import { readSchemaFrame } from '#broker/protocol'
import { advice } from '#contract/caveat'
import type { SchemaDecoders } from '../../decode/index.ts'
import type { Fitted } from '../fitted.ts'
import type { TopicFitter } from '../topic-fitter.ts'
import { planFormerPartitions, readOldestKeys } from './former-partitions.ts'
import type { StoredKey } from './key-index.ts'
import { KEPT_KEY, MOVED_KEY } from './key-placer.ts'
import { placeRecord } from './place-record.ts'
import { type KeyHistory, type SearchLimits, StoredKeys } from './stored-keys.ts'

/** How the user has given a key. */
export interface KeyInput {
  readonly type: string
  readonly text?: string
  readonly format?: string | undefined
  readonly schema?: unknown
  readonly envelope?: unknown
}

interface Place {
  readonly key: Buffer
  readonly partition: number
}

export interface PlacedRecord extends Fitted {
  key: Buffer | null
  readonly value: Buffer | null
  partition: number | null
  keyInput?: KeyInput
  /** Where a tombstone must be written too. See `withFurtherTombstones`. */
  furtherPlaces?: readonly Place[]
}

interface KeySource {
  readonly client: KafkaClient
  readonly schemas: SchemaDecoders | null
  readonly signal: AbortSignal
  readonly limits?: Partial<SearchLimits>
}

/** A record that follows an earlier one of its key. */
interface Follower {
  readonly record: PlacedRecord
  readonly key: Buffer
  readonly input: KeyInput | undefined
}

const STORED_FORM = advice(
  'The topic contains this key in a different encoding, such as an earlier version of its schema. The record uses the same bytes.',
)
const NO_VALUE = advice('The topic has no value for the key, so the tombstone deletes nothing.')

/** These notes describe one key. A write of many records omits them, because it cannot say which key is meant. */
export const SINGLE_KEY_NOTES = new Set([KEPT_KEY, MOVED_KEY, STORED_FORM, NO_VALUE])

export class KeyFollower {
  readonly fitter: TopicFitter
  readonly #source: KeySource
  readonly #keys: StoredKeys
  /** True once the topic has been read. From then on, the written records must be noted. */
  #notesWrites = false
  /** True if a value was placed before that. A search can miss it, because the writer need not wait for the broker. */
  #hasUnnotedValues = false
  #listFormerPartitions: ((key: Buffer) => number[]) | null = null

  constructor(fitter: TopicFitter, source: KeySource) {
    this.fitter = fitter
    this.#source = source
    this.#keys = new StoredKeys({ ...source, topic: fitter.plan.topic })
  }

  /**
   * Sets the key and the partition of each record, in the order in which they are written.
   * @throws AppError with code `refused`; the errors of `StoredKeys.find`.
   */
  async place<Item extends PlacedRecord>(records: Item[], sharedInput?: KeyInput): Promise<Item[]> {
    const { client, signal } = this.#source
    const { plan } = this.fitter
    const wanted = records.flatMap((record) =>
      record.key !== null && this.#follows(record) ? [record.key] : [],
    )
    // A value with a new key must not wait for a search of the whole topic.
    const isDeleting = records.some(({ key, value }) => key !== null && value === null)
    const goal = isDeleting ? 'all' : plan.placement.reason === 'no-fit' ? 'newest' : 'recent'
    const lookUp = wanted.length === 0 ? null : await this.#keys.find(wanted, { goal, signal })
    this.#notesWrites ||= lookUp !== null
    if (
      isDeleting &&
      lookUp !== null &&
      this.#mayHaveOldValues &&
      wanted.some((key) => lookUp(key).caveats.length > 0)
    )
      this.#listFormerPartitions ??= planFormerPartitions(
        plan.placement,
        await readOldestKeys(client, plan.topic, signal),
      )
    for (const record of records) {
      const { key, value } = record
      if (lookUp === null || key === null || !this.#follows(record))
        record.partition = placeRecord(this.fitter, record)
      else {
        const follower = { record, key, input: record.keyInput ?? sharedInput }
        if (value === null) this.#placeTombstone(follower, lookUp(key))
        else this.#placeValue(follower, lookUp(key))
      }
      this.#note(record)
    }
    return records
  }

  /** True if a value that a search has not reached can be in any partition, and stays there. */
  get #mayHaveOldValues(): boolean {
    const { plan, rules } = this.fitter
    return rules.isCompacted && !plan.isBlind && plan.placement.partitionCount > 1
  }

  #follows({ key, value, partition }: PlacedRecord): boolean {
    const { plan, placer } = this.fitter
    if (value === null || key === null) return value === null
    if (partition === null && placer.isUnplaced(key)) return true
    return plan.evolvedKeyId !== undefined && readSchemaFrame(key)?.key === plan.evolvedKeyId
  }

  #note({ key, value, partition, furtherPlaces = [] }: PlacedRecord): void {
    if (key === null || partition === null) return
    this.#hasUnnotedValues ||= !this.#notesWrites
    for (const place of this.#notesWrites ? [{ key, partition }, ...furtherPlaces] : [])
      this.#keys.add({ ...place, isTombstone: value === null })
  }

  #placeValue(follower: Follower, history: KeyHistory): void {
    const { record, key } = follower
    // Without an earlier form, the key has the latest schema, as the topic's own producers write it.
    const [newest] = this.#listValues(follower, history.value).reachable
    const isUnplaced = this.fitter.placer.isUnplaced(key)
    if (newest !== undefined) this.#takeBytes(follower, bytesOf(newest))
    record.partition =
      isUnplaced && newest !== undefined ? newest.partition : placeRecord(this.fitter, record)
  }

  #placeTombstone(follower: Follower, history: KeyHistory): void {
    const { fitter } = this
    const { record, key } = follower
    const { reachable, rest } = this.#listValues(follower, history.value)
    const isSearched = history.caveats.length === 0
    if (!isSearched) this.#checkForms(history)
    const places = reachable.map((value) => ({ key: bytesOf(value), partition: value.partition }))
    const addPlace = (place: Place) => {
      if (!places.some((other) => other.partition === place.partition && other.key.equals(place.key)))
        places.push(place)
    }
    if (record.partition === null) {
      const isChosen = fitter.plan.placement.reason === 'chosen'
      // An unread value can have the given bytes.
      for (const form of isSearched ? [places[0]?.key ?? key] : [...places.map((place) => place.key), key]) {
        const isNeeded = !isSearched || places.length === 0 || this.#hasUnnotedValues
        if (isNeeded && !fitter.placer.isUnplaced(form))
          addPlace({ key: form, partition: placeRecord(fitter, { ...record, key: form }) ?? 0 })
        if (!isSearched && !isChosen)
          for (const partition of this.#listFormerPartitions?.(form) ?? []) addPlace({ key: form, partition })
      }
    }
    const [first = { key, partition: record.partition ?? fitter.placer.findHome(key) }, ...others] = places
    if (others.length > 0) fitter.findings.report(describePlaces(places), 'several places')
    else if (record.partition === null && first.partition !== fitter.placer.findHome(first.key))
      fitter.findings.report(KEPT_KEY)
    if (rest.length > 0) fitter.findings.report(describeRest(rest), 'other place')
    else if (reachable.length === 0 && isSearched && !this.#hasUnnotedValues) fitter.findings.report(NO_VALUE)
    this.#takeBytes(follower, first.key)
    record.partition = first.partition
    if (others.length > 0) record.furtherPlaces = others
  }

  /** A search that has not read every key cannot rule out a value whose key has other bytes. */
  #checkForms({ caveats }: KeyHistory): void {
    const { plan } = this.fitter
    const gap = caveats.find(({ code }) => code !== 'limited' || plan.evolvedKeyId !== undefined)
    if (gap === undefined || plan.isBlind) return
    const message = `${plan.topic} may contain the key in another version of its schema, which the tombstone would not delete. ${gap.message}`
    this.fitter.findings.refuseUnless('unchecked', message)
  }

  /** Returns the values of a key, the newest first, that the user's bytes, format, partition and partitioner allow, and the others. */
  #listValues({ record, key, input }: Follower, places: readonly StoredKey[]) {
    const { plan, placer } = this.fitter
    const hasSameBytes = (place: StoredKey) => key.equals(bytesOf(place))
    // A tombstone counts too: sending it a second time must not delete another form.
    const isExact = this.#isTyped(key, input) && places.some(hasSameBytes)
    const isAllowedPartition = (place: StoredKey) =>
      record.partition === null
        ? plan.placement.reason !== 'chosen' || place.partition === placer.findHome(bytesOf(place))
        : place.partition === record.partition
    const mayTakeBytes = !isExact && isEncodedByLoupe(input)
    const values = places.filter(({ valueDigest }) => valueDigest !== null)
    const reachable = values.filter(
      (place) => (mayTakeBytes || hasSameBytes(place)) && isAllowedPartition(place),
    )
    return { reachable, rest: values.filter((place) => !reachable.includes(place)) }
  }

  /** False if Loupe has added a schema id or an envelope, so that the user has not chosen the bytes. */
  #isTyped(key: Buffer, input: KeyInput | undefined): boolean {
    if ((input?.schema ?? input?.envelope) !== undefined) return false
    const text = key.toString()
    return this.fitter.plan.key.envelope === null || input?.text === text || findEnvelope(text) === null
  }

  #takeBytes({ record, key }: Follower, bytes: Buffer): void {
    if (key.equals(bytes)) return
    record.key = bytes
    this.fitter.findings.report(STORED_FORM)
  }
}

/** Returns the records to write. `origins` has the index in `records` for each of them, unless there are no further tombstones. */
export function withFurtherTombstones<Item extends Pick<PlacedRecord, 'furtherPlaces'>>(
  records: readonly Item[],
) {
  if (records.every(({ furtherPlaces }) => furtherPlaces === undefined)) return { records, origins: null }
  const groups = records.map((record) => [
    record,
    ...(record.furtherPlaces ?? []).map((place) => ({ ...record, ...place })),
  ])
  return { records: groups.flat(), origins: groups.flatMap((group, index) => group.map(() => index)) }
}

function formatPartitions(places: readonly { readonly partition: number }[]): string {
  const partitions = [...new Set(places.map(({ partition }) => partition))].sort((a, b) => a - b)
  return `${partitions.length === 1 ? 'partition' : 'partitions'} ${formatNames(partitions.map(String))}`
}

function describePlaces(places: readonly Place[]) {
  return advice(
    `A key can have a value in several partitions or forms, so it gets ${places.length} tombstones, in ${formatPartitions(places)}.`,
  )
}

function describeRest(rest: readonly StoredKey[]) {
  return advice(
    `The tombstone has the bytes and the partition that you have chosen. A value of the key with different key bytes or in another partition remains in ${formatPartitions(rest)}.`,
    'risk',
  )
}

function bytesOf({ key }: StoredKey): Buffer {
  return Buffer.from(key, 'latin1')
}

/** False for bytes, and for a format that the user has chosen. */
function isEncodedByLoupe(input: KeyInput | undefined): boolean {
  return input?.type === 'text' && (input.format === 'auto' || (input.schema ?? input.envelope) !== undefined)
}
