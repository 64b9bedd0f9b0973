/**
 * Places encoded records. Compaction removes a value only for a key with the same bytes in the same partition, so a tombstone gets
 * both from the newest value of its key. A value gets the bytes if only the version of the key's schema would make them differ.
 */
import { formatNames } from '#broker/base/format-names'
import { findEnvelope } from '#broker/base/paths/wrappers'
import { readSchemaFrame } from '#broker/serde/schema-frame'
import { advice, approximate } from '#contract/caveat'
import type { StoredKey } from './key-index.ts'
import { KEPT_KEY } from './key-placer.ts'
import type { KeyHistory, SearchGoal, StoredKeys } from './stored-keys.ts'
import type { TopicFitter } from './topic-fitter.ts'

/** How the user has given a key. */
export interface KeyInput {
  readonly type: string
  readonly text?: string
  readonly format?: string | undefined
  readonly schema?: unknown
  readonly envelope?: unknown
}

interface EncodedRecord {
  key: Buffer | null
  readonly value: Buffer | null
  partition: number | null
  readonly keyInput?: KeyInput
}

interface Keys extends Pick<StoredKeys, 'add'> {
  readonly find: (
    keys: readonly Buffer[],
    options: { readonly goal: SearchGoal },
  ) => Promise<(key: Buffer) => KeyHistory>
}

/** A record that follows an earlier one of its key. */
interface Follower {
  readonly record: EncodedRecord
  readonly key: Buffer
  readonly input: KeyInput | undefined
}

interface Choice {
  /** The value whose bytes and partition the record gets. */
  readonly target: StoredKey | undefined
  /** The other values of the key. */
  readonly rest: readonly StoredKey[]
  /** True if the user has typed bytes that the topic has had, so that no other form is meant. */
  readonly isExact: boolean
}

const STORED_FORM = advice(
  'The topic has a key in another form, such as an earlier version of its schema. The record gets the same bytes.',
)
const NO_VALUE = advice('The topic has no value for the key, so the tombstone deletes nothing.')

export class KeyFollower {
  readonly fitter: TopicFitter
  readonly #keys: Keys
  /** True once the topic has been read. From then on, the written records must be noted. */
  #notesWrites: boolean

  /** `isPipelined` is for a writer that does not wait for the broker, so that a search could miss its earlier records. */
  constructor(fitter: TopicFitter, keys: Keys, { isPipelined = false } = {}) {
    this.#notesWrites = isPipelined
    this.fitter = fitter
    this.#keys = keys
  }

  /** Sets the key and the partition of each record, in the order in which they are written. */
  async place<Item extends EncodedRecord>(records: Item[], sharedInput?: KeyInput): Promise<Item[]> {
    const wanted = records.flatMap(({ key, value }) =>
      key !== null && this.#follows(key, value) ? [key] : [],
    )
    // A value with a new key must not wait for a search of the whole topic.
    const goal = wanted.length > 0 && records.some(({ value }) => value === null) ? 'all' : 'recent'
    const lookUp = wanted.length === 0 ? null : await this.#keys.find(wanted, { goal })
    this.#notesWrites ||= lookUp !== null
    for (const record of records) {
      const { key, value } = record
      if (lookUp === null || key === null || !this.#follows(key, value))
        record.partition = this.fitter.place(record)
      else {
        const follower = { record, key, input: record.keyInput ?? sharedInput }
        if (value === null) this.#placeTombstone(follower, lookUp(key))
        else this.#placeValue(follower, lookUp(key))
      }
      if (this.#notesWrites && record.key !== null && record.partition !== null)
        this.#keys.add({ key: record.key, partition: record.partition, isTombstone: value === null })
    }
    return records
  }

  #follows(key: Buffer, value: Buffer | null): boolean {
    const { evolvedKeyId } = this.fitter.plan
    return value === null || (evolvedKeyId !== undefined && readSchemaFrame(key)?.key === evolvedKeyId)
  }

  #placeValue(follower: Follower, history: KeyHistory): void {
    // Without an earlier form, the key has the latest schema, as the topic's own producers write it. That needs no note.

    this.#takeBytes(follower, this.#choose(follower, history.value).target)
    follower.record.partition = this.fitter.place(follower.record)
  }

  #placeTombstone(follower: Follower, history: KeyHistory): void {
    const { fitter } = this
    const { record } = follower

    const choice = this.#choose(follower, history.value)
    const { target, rest } = choice
    this.#takeBytes(follower, target)
    if (rest.length > 0) this.#reportRest(choice)
    else if (target === undefined && history.caveats.length === 0) fitter.report(NO_VALUE)
    for (const { message } of history.caveats) this.#reportGap(follower, choice, message)
    if (target === undefined) record.partition = fitter.place(record, { isSearched: true })
    else if (record.partition === null) {
      record.partition = target.partition
      if (target.partition !== fitter.placer.findHome(bytesOf(target))) fitter.report(KEPT_KEY)
    }
  }

  /** Chooses the newest value that the user's bytes, format, partition and partitioner allow. */
  #choose({ record, key, input }: Follower, places: readonly StoredKey[]): Choice {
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
    const target = values.find((place) => (mayTakeBytes || hasSameBytes(place)) && isAllowedPartition(place))
    return { target, rest: values.filter((place) => place !== target), isExact }
  }

  /** False if Loupe has added a schema id or an envelope, so that the user has not chosen the bytes. */
  #isTyped(key: Buffer, input: KeyInput | undefined): boolean {
    if ((input?.schema ?? input?.envelope) !== undefined) return false
    const text = key.toString()
    return this.fitter.plan.key.envelope === null || input?.text === text || findEnvelope(text) === null
  }

  #takeBytes({ record, key }: Follower, target: StoredKey | undefined): void {
    if (target === undefined || key.equals(bytesOf(target))) return
    record.key = bytesOf(target)
    this.fitter.report(STORED_FORM)
  }

  /** Says which values a tombstone does not delete. */
  #reportRest({ target, rest, isExact }: Choice): void {
    const partitions = [...new Set(rest.map(({ partition }) => partition))].sort((a, b) => a - b)
    const where = `${partitions.length === 1 ? 'partition' : 'partitions'} ${formatNames(partitions.map(String))}`
    const warn = (subject: string, message: string) =>
      this.fitter.report(approximate('risk', message), subject)
    if (target === undefined)
      return warn(
        'other place',
        `With the chosen bytes or partition, a tombstone deletes nothing. Its key has a value with other bytes or in another place, in ${where}.`,
      )
    const hasOtherBytes = isExact && rest.some(({ key }) => key !== target.key)
    warn(
      'several places',
      `A key is stored in several forms or partitions. The tombstone deletes one value, and another stays in ${where}. ${hasOtherBytes ? 'Send a tombstone with the bytes of each.' : 'Send it again for each.'}`,
    )
  }

  /** Says what the unread records can change. */
  #reportGap({ record, key }: Follower, { target }: Choice, gap: string): void {
    const { plan, report } = this.fitter
    const warn = (doubt: string) => report(approximate('unknown', `${doubt} ${gap}`), doubt)
    // The fitter says of a topic that cannot be read at all that it cannot follow it.
    if (plan.isBlind && target === undefined) return
    if (target === undefined)
      warn('Loupe could not find a value of a key, so its tombstone may delete nothing.')
    else if (record.key !== key)
      warn(
        'A tombstone gets the bytes of another form of its key. Loupe could not rule out older values, also with the given bytes.',
      )
    else if (plan.placement.partitionCount > 1 || plan.evolvedKeyId !== undefined)
      warn(
        'A tombstone deletes one value of its key. Loupe could not rule out an older value in another partition or form, which would stay.',
      )
  }
}

function bytesOf({ key }: StoredKey): Buffer {
  return Buffer.from(key, 'latin1')
}

/** False for bytes, and for a format that the user has chosen. */
function isEncodedByLoupe(input: KeyInput | undefined): boolean {
  return input?.type === 'text' && (input.format === 'auto' || (input.schema ?? input.envelope) !== undefined)
}
