/**
 * Stores the content of the Produce panel (the draft) for each topic. Drafts survive navigation and page reloads.
 */

import { useCallback } from 'react'
import { z } from 'zod'
import { Compression, RunKeys } from '#contract/kafka/producing'
import { FormatName } from '#contract/payload-formats'
import { DirectSchema } from '#contract/types/direct-schema'
import { Partitioner } from '#contract/types/write-plan'
import type { ConnectionId } from '#contract/values'
import { createStore, useStore } from '../../../lib/create-store.ts'
import { readStored, writeStored } from '../../../lib/local-store.ts'
import { EMPTY_DRAFT, hasContent, hasSameContent, isUnchangedCopy, type ProduceDraft } from './draft.ts'

/** Maximum number of drafts; the least recently changed one is dropped first. */
const MAX_DRAFTS = 50

/**
 * Maximum size of a persisted draft, in characters. Larger drafts are kept only in memory, because each write to
 * storage rewrites all drafts.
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
  format: FormatName.optional(),
  envelope: z.string().optional(),
  source: z
    .object({
      text: z.string(),
      bytes: z.object({ base64: z.string(), encoding: z.string() }).optional(),
      loss: z.string().optional(),
    })
    .optional(),
  file: z.object({ name: z.string(), sizeBytes: z.number(), base64: z.string() }).nullable(),
  schema: z
    .object({ id: z.number(), message: z.string().nullable(), subject: z.string(), version: z.number() })
    .or(DirectSchema)
    .nullable()
    .optional(),
})

/** The Zod schema that validates a persisted draft. */
export const StoredDraft = z.object({
  key: StoredPayload,
  value: StoredPayload,
  headers: z.array(z.object({ id: z.number(), key: z.string(), value: StoredPayload })),
  partition: z.number().nullable(),
  partitioner: Partitioner.optional(),
  origin: z.string().optional(),
  timestamp: z.string().optional(),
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

const draftsStore = createStore<Drafts>(readDrafts())

/** The last sent version of each draft, by `draftKey`. */
const sentDrafts = new Map<string, ProduceDraft>()

export interface DraftState {
  readonly draft: ProduceDraft
  readonly setDraft: (draft: ProduceDraft) => void
  /** Marks the draft as sent, and increases the counter for `{{seq}}`. */
  readonly markSent: (draft: ProduceDraft) => void
  /** Whether the draft has content that was not sent. */
  readonly isUnsent: boolean
}

/** Returns the draft for a topic, and functions to update it. */
export function useDraft(connectionId: ConnectionId, topic: string): DraftState {
  const key = draftKey(connectionId, topic)
  const draft = useStore(draftsStore).get(key) ?? EMPTY_DRAFT
  const setDraft = useCallback((nextDraft: ProduceDraft) => saveDraft(key, nextDraft), [key])
  const markSent = useCallback(
    (sentDraft: ProduceDraft) => {
      const current = draftsStore.get().get(key) ?? EMPTY_DRAFT
      const nextDraft = { ...current, sentCount: current.sentCount + 1 }
      sentDrafts.set(key, sentDraft)
      saveDraft(key, nextDraft)
    },
    [key],
  )
  const sentDraft = sentDrafts.get(key)
  const isUnsent =
    hasContent(draft) &&
    !isUnchangedCopy(draft) &&
    (sentDraft === undefined || !hasSameContent(sentDraft, draft))
  return { draft, setDraft, markSent, isUnsent }
}

function draftKey(connectionId: ConnectionId, topic: string): string {
  return `${connectionId}/${topic}`
}

function saveDraft(key: string, draft: ProduceDraft): void {
  draftsStore.update((current) => {
    const otherDrafts = [...current].filter(([otherKey]) => otherKey !== key).slice(-MAX_DRAFTS + 1)
    return new Map([...otherDrafts, [key, draft]])
  })
  changedKeys.add(key)
  scheduleWrite()
}

/**
 * Keys of the drafts that this window has changed since the last write. A write replaces only these drafts, because all
 * windows share one storage entry.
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
  const changedDrafts = [...draftsStore.get()].filter(([key]) => changedKeys.has(key))
  const otherDrafts = [...readDrafts()].filter(([key]) => !changedKeys.has(key))
  const storableDrafts = changedDrafts.filter(([, draft]) => sizeInCharacters(draft) <= MAX_STORED_CHARACTERS)
  writeStored(STORAGE_KEY, [...otherDrafts, ...storableDrafts].slice(-MAX_DRAFTS))
  changedKeys.clear()
}

function sizeInCharacters({ key, value, headers }: ProduceDraft): number {
  return [key, value, ...headers.map((header) => header.value)].reduce(
    (sum, { text, hex, file, source }) =>
      sum +
      text.length +
      hex.length +
      (file?.base64.length ?? 0) +
      (source?.text.length ?? 0) +
      (source?.bytes?.base64.length ?? 0),
    0,
  )
}

function readDrafts(): Drafts {
  const entriesSchema = z.array(z.tuple([z.string(), StoredDraft]))
  return new Map(readStored(STORAGE_KEY, (value) => entriesSchema.safeParse(value).data ?? null) ?? [])
}
