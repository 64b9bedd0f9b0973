/** Stores the sent messages of each topic, newest first. They are kept after a reload. */
import { z } from 'zod'
import { ProducedRecord, ProduceInput } from '#contract/producing'
import type { ConnectionId } from '#contract/values'
import { createStore, useStore } from '../../../lib/create-store.ts'
import { readStored, writeStored } from '../../../lib/local-store.ts'
import type { ProduceDraft } from './draft.ts'
import { StoredDraft } from './draft-store.ts'
import type { Preparation, PreparedRecord } from './prepare-record.ts'

export interface SentEntry {
  readonly id: number
  readonly atMs: number
  readonly keyText: string
  readonly isTombstone: boolean
  readonly sizeBytes: number
  /** The record for "Send again". Null if it was removed to save memory. */
  readonly record: PreparedRecord | null
  /** The partition and offset that the broker assigned. Null if the send failed. */
  readonly stored: ProducedRecord | null
  readonly problem: string | null
  /** The draft of a rejected message. */
  readonly draft: ProduceDraft | null
}

/** Maximum number of entries per topic. */
const MAX_ENTRIES = 50

/** Maximum number of topics with entries; the least recently used one is dropped first. */
const MAX_TOPICS = 50

/** Maximum size of the records that are kept for "Send again", per topic. */
const MAX_KEPT_BYTES = 64 * 1024 * 1024

/**
 * Maximum total size of the persisted entries in characters. The limit exists because each change rewrites all of them.
 */
const MAX_STORED_CHARACTERS = 500_000

const STORAGE_KEY = 'produce.sent'

const StoredEntries = z.array(
  z.tuple([
    z.string(),
    z.array(
      z.object({
        id: z.number(),
        atMs: z.number(),
        keyText: z.string(),
        isTombstone: z.boolean(),
        sizeBytes: z.number(),
        record: ProduceInput.omit({ connectionId: true, topic: true, confirmation: true }).nullable(),
        stored: ProducedRecord.nullable(),
        problem: z.string().nullable(),
        draft: StoredDraft.nullable(),
      }),
    ),
  ]),
)

/** The entries by connection and topic. The most recently changed topic is last. */
type SentEntries = ReadonlyMap<string, readonly SentEntry[]>

const store = createStore<SentEntries>(readEntries())

const NONE: readonly SentEntry[] = []

let nextId = 1 + Math.max(0, ...[...store.get().values()].flat().map(({ id }) => id))

export interface SentList {
  readonly entries: readonly SentEntry[]
  readonly add: (entry: Omit<SentEntry, 'id'>) => void
  readonly clear: () => void
}

export function useSentList(connectionId: ConnectionId, topic: string): SentList {
  const name = `${connectionId}/${topic}`
  const entries = useStore(store).get(name) ?? NONE
  return {
    entries,
    add: (entry) => replace(name, withEntry(store.get().get(name) ?? NONE, { ...entry, id: nextId++ })),
    clear: () => replace(name, NONE),
  }
}

function replace(name: string, entries: readonly SentEntry[]): void {
  store.update((current) => {
    const others = [...current].filter(([other]) => other !== name).slice(1 - MAX_TOPICS)
    return new Map([...others, [name, entries]])
  })
  // Reread the storage first, so that entries written by other windows are not overwritten.
  const others = [...readEntries()].filter(([other]) => other !== name).slice(1 - MAX_TOPICS)
  writeStored(STORAGE_KEY, storedEntries(new Map([...others, [name, entries]])))
}

function readEntries(): SentEntries {
  return new Map(readStored(STORAGE_KEY, (value) => StoredEntries.safeParse(value).data ?? null) ?? [])
}

/** Returns the newest entries within the size limit. Large records are stored without their content. */
export function storedEntries(all: SentEntries): readonly (readonly [string, readonly SentEntry[]])[] {
  let characters = 0
  const fits = (entry: SentEntry) => {
    const { length } = JSON.stringify(entry)
    if (characters + length > MAX_STORED_CHARACTERS) return false
    characters += length
    return true
  }
  return [...all]
    .reverse()
    .map(([name, entries]) => {
      const kept = entries.flatMap((entry) => {
        const small = { ...entry, record: null, draft: null }
        // Serializing a large record would be slow.
        const isLarge = entry.sizeBytes > MAX_STORED_CHARACTERS
        return !isLarge && fits(entry) ? [entry] : fits(small) ? [small] : []
      })
      return [name, kept] as const
    })
    .reverse()
}

/** Adds an entry, and removes the oldest entries above the limits. */
export function withEntry(entries: readonly SentEntry[], entry: SentEntry): readonly SentEntry[] {
  let keptBytes = 0
  return [entry, ...entries].slice(0, MAX_ENTRIES).map((one) => {
    keptBytes += one.sizeBytes
    return keptBytes <= MAX_KEPT_BYTES || one === entry ? one : { ...one, record: null, draft: null }
  })
}

/** Creates the entry for a prepared record. */
export function sentEntryOf(
  { record, sizeBytes }: Pick<Preparation, 'record' | 'sizeBytes'>,
  outcome: Pick<SentEntry, 'atMs' | 'stored' | 'problem' | 'draft'>,
): Omit<SentEntry, 'id'> {
  const { key, value } = record
  return {
    ...outcome,
    record,
    sizeBytes,
    keyText:
      key.type === 'text'
        ? key.text.slice(0, MAX_KEY_CHARACTERS)
        : key.type === 'base64'
          ? 'bytes'
          : key.type,
    isTombstone: value.type === 'null',
  }
}

const MAX_KEY_CHARACTERS = 100
