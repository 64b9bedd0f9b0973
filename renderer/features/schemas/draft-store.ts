/** Stores one draft for each subject. Drafts are kept while the user views other pages, and after a restart. */
import { useCallback, useMemo } from 'react'
import { SchemaText } from '#contract/schemas'
import type { ConnectionId } from '#contract/values'
import { createStore, useStore } from '../../lib/create-store.ts'
import { asStringList, readStored, writeStored } from '../../lib/local-store.ts'

/** Maximum number of drafts. The least recently created draft is removed first. */
const MAX_DRAFTS = 50

const INDEX_KEY = 'schema-drafts'

/** The drafts of this window, by storage key. Null means that there is no draft. */
const drafts = createStore<ReadonlyMap<string, SchemaText | null>>(new Map())

export interface StoredDraft {
  /** Null if the subject has no draft. */
  readonly draft: SchemaText | null
  readonly setDraft: (draft: SchemaText) => void
  readonly discard: () => void
}

export function useSchemaDraft(connectionId: ConnectionId, subject: string): StoredDraft {
  const key = keyOf(connectionId, subject)
  const cachedDraft = useStore(drafts).get(key)
  const draft = useMemo(() => (cachedDraft === undefined ? readDraft(key) : cachedDraft), [cachedDraft, key])
  const setDraft = useCallback((next: SchemaText) => writeDraft(key, next), [key])
  const discard = useCallback(() => writeDraft(key, null), [key])
  return { draft, setDraft, discard }
}

export function hasDraft(connectionId: ConnectionId, subject: string): boolean {
  const key = keyOf(connectionId, subject)
  return (drafts.get().get(key) ?? readDraft(key)) !== null
}

/** Stores a draft for a subject, which may not exist yet. Replaces the previous draft. */
export function startDraft(connectionId: ConnectionId, subject: string, draft: SchemaText): void {
  writeDraft(keyOf(connectionId, subject), draft)
}

function keyOf(connectionId: ConnectionId, subject: string): string {
  return `schema-draft.${connectionId}/${subject}`
}

function readDraft(key: string): SchemaText | null {
  return readStored(key, (value) => SchemaText.safeParse(value).data ?? null)
}

function writeDraft(key: string, draft: SchemaText | null): void {
  drafts.update((current) => new Map(current).set(key, draft))
  writeStored(key, draft ?? undefined)
  const index = readStored(INDEX_KEY, asStringList) ?? []
  if (index.includes(key) === (draft !== null)) return
  const next = draft === null ? index.filter((other) => other !== key) : [...index, key]
  for (const removed of next.slice(0, -MAX_DRAFTS)) writeStored(removed, undefined)
  writeStored(INDEX_KEY, next.slice(-MAX_DRAFTS))
}
