/**
 * Stores the schema text that the user is editing (the draft), one per subject. Drafts survive navigation and restarts.
 */
import { useCallback, useMemo } from 'react'
import { SchemaText } from '#contract/kafka/schemas'
import type { ConnectionId } from '#contract/values'
import { createStore, useStore } from '../../lib/create-store.ts'
import { asStringList, readStored, writeStored } from '../../lib/local-store.ts'

/** Maximum number of drafts. The oldest draft is removed first. */
const MAX_DRAFTS = 50

const DRAFT_KEYS_STORAGE_KEY = 'schema-drafts'

/** The drafts of this window, by storage key. Null means that there is no draft. */
const drafts = createStore<ReadonlyMap<string, SchemaText | null>>(new Map())

export interface StoredDraft {
  /** Null if the subject has no draft. */
  readonly draft: SchemaText | null
  readonly setDraft: (draft: SchemaText) => void
  readonly discard: () => void
}

export function useSchemaDraft(connectionId: ConnectionId, subject: string): StoredDraft {
  const key = getStorageKey(connectionId, subject)
  const cachedDraft = useStore(drafts).get(key)
  const draft = useMemo(() => (cachedDraft === undefined ? readDraft(key) : cachedDraft), [cachedDraft, key])
  const setDraft = useCallback((next: SchemaText) => writeDraft(key, next), [key])
  const discard = useCallback(() => writeDraft(key, null), [key])
  return { draft, setDraft, discard }
}

export function hasDraft(connectionId: ConnectionId, subject: string): boolean {
  const key = getStorageKey(connectionId, subject)
  return (drafts.get().get(key) ?? readDraft(key)) !== null
}

/** Stores a draft for a subject. The subject does not have to exist yet. Replaces the previous draft. */
export function saveDraft(connectionId: ConnectionId, subject: string, draft: SchemaText): void {
  writeDraft(getStorageKey(connectionId, subject), draft)
}

function getStorageKey(connectionId: ConnectionId, subject: string): string {
  return `schema-draft.${connectionId}/${subject}`
}

function readDraft(key: string): SchemaText | null {
  return readStored(key, (value) => SchemaText.safeParse(value).data ?? null)
}

function writeDraft(key: string, draft: SchemaText | null): void {
  drafts.update((current) => new Map(current).set(key, draft))
  writeStored(key, draft ?? undefined)
  const draftKeys = readStored(DRAFT_KEYS_STORAGE_KEY, asStringList) ?? []
  if (draftKeys.includes(key) === (draft !== null)) return
  const nextDraftKeys =
    draft === null ? draftKeys.filter((storedKey) => storedKey !== key) : [...draftKeys, key]
  for (const evictedKey of nextDraftKeys.slice(0, -MAX_DRAFTS)) writeStored(evictedKey, undefined)
  writeStored(DRAFT_KEYS_STORAGE_KEY, nextDraftKeys.slice(-MAX_DRAFTS))
}
