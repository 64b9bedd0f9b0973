/**
 * Stores the history of records sent from the Produce panel, per topic and newest first. The history survives a page
 * reload.
 */
import { z } from 'zod'
import { ProducedRecord, ProduceInput } from '#contract/kafka/producing'
import type { ConnectionId } from '#contract/values'
import { createStore, useStore } from '../../../lib/create-store.ts'
import { readStored, writeStored } from '../../../lib/local-store.ts'
import type { ProduceDraft } from './draft.ts'
import { StoredDraft } from './draft-store.ts'
import type { PreparedRecord, PrepareResult } from './prepare-record.ts'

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
  /** The editor content of a rejected record, so that the user can edit it again. */
  readonly draft: ProduceDraft | null
}

/** Maximum number of entries per topic. */
const MAX_ENTRIES = 50

/** Maximum number of topics with entries; the least recently used one is dropped first. */
const MAX_TOPICS = 50

/** Maximum total size of the records that are kept for "Send again", per topic. */
const MAX_RETAINED_BYTES = 64 * 1024 * 1024

/**
 * Maximum total size of the persisted entries, in characters. The size is limited because each change rewrites all
 * entries.
 */
const MAX_PERSISTED_CHARACTERS = 500_000

const STORAGE_KEY = 'produce.sent'

/** A record as it was sent. */
export const StoredRecord = ProduceInput.omit({ connectionId: true, topic: true, confirmation: true })

const PersistedEntries = z.array(
  z.tuple([
    z.string(),
    z.array(
      z.object({
        id: z.number(),
        atMs: z.number(),
        keyText: z.string(),
        isTombstone: z.boolean(),
        sizeBytes: z.number(),
        record: StoredRecord.nullable(),
        stored: ProducedRecord.nullable(),
        problem: z.string().nullable(),
        draft: StoredDraft.nullable(),
      }),
    ),
  ]),
)

/** The entries by connection and topic. The most recently changed topic is last. */
type SentEntries = ReadonlyMap<string, readonly SentEntry[]>

const store = createStore<SentEntries>(readPersistedEntries())

const NO_ENTRIES: readonly SentEntry[] = []

let nextId = 1 + Math.max(0, ...[...store.get().values()].flat().map(({ id }) => id))

export interface SentList {
  readonly entries: readonly SentEntry[]
  readonly add: (entry: Omit<SentEntry, 'id'>) => void
  readonly clear: () => void
}

export function useSentList(connectionId: ConnectionId, topic: string): SentList {
  const topicKey = `${connectionId}/${topic}`
  const entries = useStore(store).get(topicKey) ?? NO_ENTRIES
  return {
    entries,
    add: (entry) =>
      replaceEntries(
        topicKey,
        prependEntry(store.get().get(topicKey) ?? NO_ENTRIES, { ...entry, id: nextId++ }),
      ),
    clear: () => replaceEntries(topicKey, NO_ENTRIES),
  }
}

function replaceEntries(topicKey: string, entries: readonly SentEntry[]): void {
  store.update((current) => {
    const otherTopics = [...current].filter(([otherKey]) => otherKey !== topicKey).slice(1 - MAX_TOPICS)
    return new Map([...otherTopics, [topicKey, entries]])
  })
  // Reread the storage first, so that entries written by other windows are not overwritten.
  const otherTopics = [...readPersistedEntries()]
    .filter(([otherKey]) => otherKey !== topicKey)
    .slice(1 - MAX_TOPICS)
  writeStored(STORAGE_KEY, selectEntriesToPersist(new Map([...otherTopics, [topicKey, entries]])))
}

function readPersistedEntries(): SentEntries {
  return new Map(readStored(STORAGE_KEY, (value) => PersistedEntries.safeParse(value).data ?? null) ?? [])
}

/**
 * Returns the entries to persist: the newest ones that fit in `MAX_PERSISTED_CHARACTERS`. If an entry is too large, its
 * record content is omitted.
 */
export function selectEntriesToPersist(
  entriesByTopic: SentEntries,
): readonly (readonly [string, readonly SentEntry[]])[] {
  let usedCharacters = 0
  const tryReserveSpace = (entry: SentEntry) => {
    const { length } = JSON.stringify(entry)
    if (usedCharacters + length > MAX_PERSISTED_CHARACTERS) return false
    usedCharacters += length
    return true
  }
  return [...entriesByTopic]
    .reverse()
    .map(([topicKey, entries]) => {
      const persistedEntries = entries.flatMap((entry) => {
        const entryWithoutContent = { ...entry, record: null, draft: null }
        // Check `sizeBytes` first, because `tryReserveSpace` serializes the entry, which is slow for a large record.
        const isLarge = entry.sizeBytes > MAX_PERSISTED_CHARACTERS
        return !isLarge && tryReserveSpace(entry)
          ? [entry]
          : tryReserveSpace(entryWithoutContent)
            ? [entryWithoutContent]
            : []
      })
      return [topicKey, persistedEntries] as const
    })
    .reverse()
}

/**
 * Inserts an entry at the start of the list and keeps at most `MAX_ENTRIES`. If the total size exceeds
 * `MAX_RETAINED_BYTES`, removes the record content from the oldest entries.
 */
export function prependEntry(entries: readonly SentEntry[], entry: SentEntry): readonly SentEntry[] {
  let totalBytes = 0
  return [entry, ...entries].slice(0, MAX_ENTRIES).map((currentEntry) => {
    totalBytes += currentEntry.sizeBytes
    return totalBytes <= MAX_RETAINED_BYTES || currentEntry === entry
      ? currentEntry
      : { ...currentEntry, record: null, draft: null }
  })
}

/** Creates the entry for a prepared record. */
export function createSentEntry(
  { record, sizeBytes }: Pick<PrepareResult, 'record' | 'sizeBytes'>,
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
