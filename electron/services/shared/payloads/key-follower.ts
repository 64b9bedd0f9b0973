/**
 * Places encoded records. Compaction removes a value only for a key with the same bytes in the same partition, so a tombstone gets
 * both from the newest value of its key. A value gets the bytes if only the version of the key's schema would make them differ.
 */

import { findEnvelope } from '#broker/base/paths/wrappers'
import { readSchemaFrame } from '#broker/serde/schema-frame'
import { advice, approximate } from '#contract/caveat'
import { formatNames } from '../runtime/sentence.ts'
import { KEPT_KEY } from './key-placer.ts'
import type { KeyHistory, StoredKey, StoredKeys } from './stored-keys.ts'
import type { TopicFitter } from './topic-fitter.ts'

/** How the user has given a key. */
export interface KeyInput {
  readonly type: string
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
    options: { readonly isBrief: boolean; readonly isWanted: typeof hasValue },
  ) => Promise<(key: Buffer) => KeyHistory>
}

const STORED_FORM = advice(
  'The topic has a key in another form, such as an earlier version of its schema. The record gets the same bytes.',
)
const UNCHECKED = approximate(
  'unknown',
  'Loupe could not read enough of the topic to find the newest value of a key, so its tombstone may delete nothing.',
)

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
    const isBrief = wanted.length > 0 && records.every(({ value }) => value !== null)
    const lookUp = wanted.length === 0 ? null : await this.#keys.find(wanted, { isBrief, isWanted: hasValue })
    this.#notesWrites ||= lookUp !== null
    for (const record of records) {
      const { key, value } = record
      if (lookUp !== null && key !== null && this.#follows(key, value))
        this.#follow(record, { key, history: lookUp(key), input: record.keyInput ?? sharedInput })
      else record.partition = this.fitter.place(record)
      if (this.#notesWrites && record.key !== null && record.partition !== null)
        this.#keys.add({ key: record.key, partition: record.partition, isTombstone: value === null })
    }
    return records
  }

  #follows(key: Buffer, value: Buffer | null): boolean {
    const { evolvedKeyId } = this.fitter.plan
    return value === null || (evolvedKeyId !== undefined && readSchemaFrame(key)?.key === evolvedKeyId)
  }

  #follow(
    record: EncodedRecord,
    {
      key,
      history,
      input,
    }: { readonly key: Buffer; readonly history: KeyHistory; readonly input: KeyInput | undefined },
  ): void {
    const { fitter } = this
    const values = history.places.filter(hasValue)
    const isChosen = fitter.plan.placement.reason === 'chosen'
    const bytesOf = (place: StoredKey) => Buffer.from(place.key, 'latin1')
    const isPossible = (place: StoredKey) =>
      (mayChangeBytes(input) || key.equals(bytesOf(place))) &&
      place.partition ===
        (record.partition ?? (isChosen ? fitter.placer.findHome(bytesOf(place)) : place.partition))
    // Plain JSON is written as it is typed, so a key with exactly these bytes is the one that the user means.
    const typed = isTypedAsIs(key, input) ? values.filter((place) => key.equals(bytesOf(place))) : []
    const target = typed.find(isPossible) ?? values.find(isPossible)
    if (target !== undefined && !key.equals(bytesOf(target))) {
      record.key = bytesOf(target)
      fitter.report(STORED_FORM)
    }
    if (record.value === null)
      this.#reportRest(
        values.filter((place) => place !== target),
        { history, target },
      )
    if (record.value !== null || target === undefined) record.partition = fitter.place(record)
    else if (record.partition === null) {
      record.partition = target.partition
      if (target.partition !== fitter.placer.findHome(bytesOf(target))) fitter.report(KEPT_KEY)
    }
  }

  /** Says what a tombstone does not delete. */
  #reportRest(
    rest: readonly StoredKey[],
    { history, target }: { readonly history: KeyHistory; readonly target: StoredKey | undefined },
  ): void {
    const { report, plan } = this.fitter
    const partitions = [...new Set(rest.map(({ partition }) => partition))].sort((a, b) => a - b)
    const where = `${partitions.length === 1 ? 'partition' : 'partitions'} ${formatNames(partitions.map(String))}`
    if (target !== undefined && rest.length > 0)
      report(
        approximate(
          'risk',
          `A key is stored in several forms or partitions. The tombstone deletes one value, and another stays in ${where}. Send it again for each.`,
        ),
        'several places',
      )
    else if (rest.length > 0)
      report(
        approximate(
          'risk',
          `With the chosen format or partition, a tombstone deletes nothing. Its key has other bytes or another place, in ${where}.`,
        ),
        'other place',
      )
    else if (target === undefined && history.isCertain)
      report(advice('The topic has no value for the key, so the tombstone deletes nothing.'))
    else if (target === undefined && !plan.isBlind) report(UNCHECKED)
  }
}

function hasValue({ valueDigest }: StoredKey): boolean {
  return valueDigest !== null
}

function mayChangeBytes(input: KeyInput | undefined): boolean {
  return input?.type === 'text' && (input.format === 'auto' || (input.schema ?? input.envelope) !== undefined)
}

function isTypedAsIs(key: Buffer, input: KeyInput | undefined): boolean {
  return input?.schema === undefined && findEnvelope(key.toString()) === null
}
