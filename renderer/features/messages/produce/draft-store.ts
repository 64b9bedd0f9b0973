/**
 * Stores one draft of a message for each topic. Drafts are kept while the user views other pages, and after a reload.
 */

import { useCallback } from 'react'
import { z } from 'zod'
import { Compression, RunKeys } from '#contract/producing'
import { ProtoSchema } from '#contract/proto-schema'
import type { ConnectionId } from '#contract/values'
import { createStore, useStore } from '../../../lib/create-store.ts'
import { readStored, writeStored } from '../../../lib/local-store.ts'
import { EMPTY_DRAFT, hasContent, hasSameContent, type ProduceDraft } from './draft.ts'

/** Maximum number of drafts; the least recently changed one is dropped first. */
const MAX_DRAFTS = 50

/**
 * Maximum size of a persisted draft in characters. The limit exists because each change rewrites all drafts. Larger
 * drafts are kept only in memory.
 */
const MAX_STORED_CHARACTERS = 500_000

/** Delay after the last change before drafts are stored. */
const WRITE_DELAY_MS = 300

const STORAGE_KEY = 'produce.drafts'

const StoredPayload = z.object({
  mode: z.enum(['text', 'hex', 'file', 'empty', 'null']),
  text: z.string(),
  hex: z.string(),
  isForm: z.boolean().optional(),
  file: z.object({ name: z.string(), sizeBytes: z.number(), base64: z.string() }).nullable(),
  schema: z
    .object({ id: z.number(), message: z.string().nullable(), subject: z.string(), version: z.number() })
    .or(ProtoSchema)
    .nullable()
    .optional(),
})

/** The schema that validates a persisted draft. */
export const StoredDraft = z.object({
  key: StoredPayload,
  value: StoredPayload,
  headers: z.array(z.object({ id: z.number(), key: z.string(), value: StoredPayload })),
  partition: z.number().nullable(),
  compression: Compression,
  fillsTemplates: z.boolean(),
  sentCount: z.number(),
  isMany: z.boolean().catch(false),
  many: RunKeys.extend({ ratePerSecond: z.number(), total: z.number(), seed: z.number() }).catch(
    EMPTY_DRAFT.many,
  ),
})

/** The drafts by `draftKey`. The most recently changed draft is last. */
type Drafts = ReadonlyMap<string, ProduceDraft>

const drafts = createStore<Drafts>(readDrafts())

/** The last sent content of each draft. */
const sentDrafts = new Map<string, ProduceDraft>()

export interface Draft {
  readonly draft: ProduceDraft
  readonly setDraft: (draft: ProduceDraft) => void
  /** Marks the draft as sent, and increases the counter for `{{seq}}`. */
  readonly markSent: (draft: ProduceDraft) => void
  /** Whether the draft has content that was not sent. */
  readonly isUnsent: boolean
}

/** The draft of a topic. */
export function useDraft(connectionId: ConnectionId, topic: string): Draft {
  const key = draftKey(connectionId, topic)
  const draft = useStore(drafts).get(key) ?? EMPTY_DRAFT
  const setDraft = useCallback((next: ProduceDraft) => saveDraft(key, next), [key])
  const markSent = useCallback(
    (sent: ProduceDraft) => {
      const current = drafts.get().get(key) ?? EMPTY_DRAFT
      const next = { ...current, sentCount: current.sentCount + 1 }
      sentDrafts.set(key, sent)
      saveDraft(key, next)
    },
    [key],
  )
  const sent = sentDrafts.get(key)
  const isUnsent = hasContent(draft) && (sent === undefined || !hasSameContent(sent, draft))
  return { draft, setDraft, markSent, isUnsent }
}

function draftKey(connectionId: ConnectionId, topic: string): string {
  return `${connectionId}/${topic}`
}

function saveDraft(key: string, draft: ProduceDraft): void {
  drafts.update((current) => {
    const others = [...current].filter(([other]) => other !== key).slice(-MAX_DRAFTS + 1)
    return new Map([...others, [key, draft]])
  })
  changedKeys.add(key)
  scheduleWrite()
}

/**
 * The drafts that this window has changed since the last write. Only these are replaced, because other windows store
 * their drafts under the same key.
 */
const changedKeys = new Set<string>()

let writeTimer: ReturnType<typeof setTimeout> | null = null

function scheduleWrite(): void {
  if (writeTimer === null) addEventListener('pagehide', writeDrafts, { once: true })
  else clearTimeout(writeTimer)
  writeTimer = setTimeout(writeDrafts, WRITE_DELAY_MS)
}

function writeDrafts(): void {
  if (writeTimer !== null) clearTimeout(writeTimer)
  writeTimer = null
  removeEventListener('pagehide', writeDrafts)
  const changed = [...drafts.get()].filter(([key]) => changedKeys.has(key))
  const others = [...readDrafts()].filter(([key]) => !changedKeys.has(key))
  const small = changed.filter(([, draft]) => sizeOf(draft) <= MAX_STORED_CHARACTERS)
  writeStored(STORAGE_KEY, [...others, ...small].slice(-MAX_DRAFTS))
  changedKeys.clear()
}

function sizeOf({ key, value, headers }: ProduceDraft): number {
  return [key, value, ...headers.map((header) => header.value)].reduce(
    (sum, { text, hex, file }) => sum + text.length + hex.length + (file?.base64.length ?? 0),
    0,
  )
}

function readDrafts(): Drafts {
  const entries = z.array(z.tuple([z.string(), StoredDraft]))
  return new Map(readStored(STORAGE_KEY, (value) => entries.safeParse(value).data ?? null) ?? [])
}
