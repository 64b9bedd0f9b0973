/** Remembers the last record of each key in each partition, and finds the keys that mean the same. It reads nothing itself. */

import { readSchemaFrame, type SchemaIdOrGuid } from '#broker/protocol'
import { incomplete, type WithCaveats } from '#contract/caveat'
import type { KeyIdentities } from './key-identity.ts'

/** So many keys are decoded before other work gets its turn. */
const SLICE_KEYS = 1_000

export interface StoredRecord {
  readonly partition: number
  readonly offset: number
  readonly timestampMs: number
  /** Null for a tombstone. */
  readonly valueDigest: string | null
}

/** The last record with these bytes as its key in one partition. */
export interface StoredKey extends StoredRecord {
  /** The bytes as Latin-1. */
  readonly key: string
  /** Of a tombstone: the last record with a value before it, if one was read. */
  readonly lastValue?: StoredRecord | undefined
  /** True if the value leaves a part of the key's state out. */
  readonly isPartial?: boolean
  /** Of a partial record: the last one before it that is not partial, if one was read. */
  readonly lastWhole?: StoredRecord | undefined
}

/** The stored keys as one schema reads them. */
interface Reading {
  keyCount: number
  readonly keysByIdentity: Map<string, string[]>
  /** Why some keys could not be decoded. */
  gap: string | null
}

export class KeyIndex {
  keyBytes = 0
  readonly #identities: KeyIdentities
  readonly #places = new Map<string, StoredKey[]>()
  /** The keys in the order of their discovery. */
  readonly #keys: string[] = []
  readonly #readings = new Map<SchemaIdOrGuid | null, Reading>()
  /** For the bytes behind a schema id: that id, or null if they occur behind several. */
  readonly #idsByPayload = new Map<string, SchemaIdOrGuid | null>()

  constructor(identities: KeyIdentities) {
    this.#identities = identities
  }

  get keyCount(): number {
    return this.#keys.length
  }

  get keys(): readonly string[] {
    return this.#keys
  }

  /** Takes records in any order. */
  add(record: StoredKey): void {
    const places = this.#places.get(record.key)
    if (places === undefined) {
      this.#places.set(record.key, [record])
      this.#keys.push(record.key)
      this.keyBytes += record.key.length
      return
    }
    const known = places.find(({ partition }) => partition === record.partition)
    if (known === undefined) places.push(record)
    else places[places.indexOf(known)] = merge(known, record)
  }

  /** Decodes the keys that were added since the last call, so that `list` can compare them with these. */
  async update(wanted: readonly Buffer[]): Promise<void> {
    const identities = this.#identities
    for (const key of wanted) if (identities.needsLoad(key)) await identities.load(key)
    for (const id of new Set(wanted.map((key) => identities.schemaIdOf(key)))) {
      const reading: Reading = this.#readings.get(id) ?? { keyCount: 0, keysByIdentity: new Map(), gap: null }
      this.#readings.set(id, reading)
      for (const key of this.#keys.slice(reading.keyCount)) {
        const bytes = Buffer.from(key, 'latin1')
        if (id !== null && identities.needsLoad(bytes)) await identities.load(bytes)
        const identity = identities.identify(bytes, id)
        const { keysByIdentity } = reading
        if (identity === null) this.#notePayload(bytes)
        else keysByIdentity.set(identity, [...(keysByIdentity.get(identity) ?? []), key])
        if (identity === null && id !== null) reading.gap ??= identities.findGap(bytes)
        if (++reading.keyCount % SLICE_KEYS === 0) await new Promise(setImmediate)
      }
    }
  }

  /** Returns the places of a key in all forms, the newest first. It is incomplete if another form could not be decoded. */
  list(key: Buffer): WithCaveats<StoredKey[]> {
    const id = this.#identities.schemaIdOf(key)
    const reading = this.#readings.get(id)
    const identity = this.#identities.identify(key, id)
    const forms = (identity === null ? undefined : reading?.keysByIdentity.get(identity)) ?? []
    const places = [...new Set([key.toString('latin1'), ...forms])].flatMap(
      (form) => this.#places.get(form) ?? [],
    )
    const gap = identity === null ? this.#identities.findGap(key) : (reading?.gap ?? null)
    const message = gap ?? this.#findTwin(key)
    return {
      value: sortNewestFirst(places),
      caveats: message === null ? [] : [incomplete('unknown', message)],
    }
  }

  #notePayload(key: Buffer): void {
    const frame = readSchemaFrame(key)
    if (frame === null) return
    const payload = key.toString('latin1', frame.sizeBytes)
    const isShared = this.#idsByPayload.has(payload) && this.#idsByPayload.get(payload) !== frame.key
    this.#idsByPayload.set(payload, isShared ? null : frame.key)
  }

  /** Without a schema, the same bytes behind another id are probably the same key, but Loupe cannot know. */
  #findTwin(key: Buffer): string | null {
    const frame = readSchemaFrame(key)
    if (frame === null) return null
    const storedId = this.#idsByPayload.get(key.toString('latin1', frame.sizeBytes))
    return storedId === undefined || storedId === frame.key
      ? null
      : 'The topic may have the key with another schema, which Loupe cannot get from a schema registry.'
  }
}

function merge(a: StoredKey, b: StoredKey): StoredKey {
  const [older, newer] = a.offset < b.offset ? [a, b] : [b, a]
  if (newer.valueDigest === null)
    return {
      ...newer,
      lastValue: later(newer.lastValue, older.valueDigest === null ? older.lastValue : older),
    }
  if (newer.isPartial !== true) return newer
  return { ...newer, lastWhole: later(newer.lastWhole, older.isPartial === true ? older.lastWhole : older) }
}

function later(a: StoredRecord | undefined, b: StoredRecord | undefined): StoredRecord | undefined {
  const last = (a?.offset ?? -1) > (b?.offset ?? -1) ? a : b
  // A copy, because a `StoredKey` would keep all records before it in memory.
  return (
    last && {
      partition: last.partition,
      offset: last.offset,
      timestampMs: last.timestampMs,
      valueDigest: last.valueDigest,
    }
  )
}

/** A record that was sent back can have an old time, so within a partition the offset decides. */
function sortNewestFirst(places: readonly StoredKey[]): StoredKey[] {
  const byOffset = places.toSorted((a, b) => b.offset - a.offset)
  return places
    .toSorted((a, b) => b.timestampMs - a.timestampMs)
    .flatMap(({ partition }) =>
      byOffset.splice(
        byOffset.findIndex((each) => each.partition === partition),
        1,
      ),
    )
}
