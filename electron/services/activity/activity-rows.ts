/** Converts the entries of the activity log to rows of its table, and back. */

import { z } from 'zod'
import type { ActivityEntry } from '#contract/app/activity'
import { ClusterChange } from '#contract/kafka/changes'
import { ConnectionId, Identity } from '#contract/values'
import type { UnsettledEntry } from '../../engines/change/index.ts'
import { type NewActivityEntry, normalizeAll, StoredDoubt } from '../../engines/cluster/index.ts'
import type { SqlRow } from '../../store/database.ts'

/** Maximum length of the `before`, `after`, `error` and `command` fields of an entry. Longer text is truncated. */
const MAX_VALUE_CHARACTERS = 10_000

export interface PendingEntry extends NewActivityEntry {
  readonly timeMs: number
  /** Set while this process waits for the answer. */
  readonly sender?: string
}

/** The columns besides `id`, `time` and `undone_by`. */
export const TEXT_COLUMNS = [
  'connection',
  'kind',
  'action',
  'object',
  'before',
  'after',
  'error',
  'command',
  'undo',
  'bound_to',
  'key',
  'doubt',
  'sender',
] as const

/** An entry as it is written. It has no more of a change than the table gets, so it has no secret. */
export const StoredEntry = z.object({
  timeMs: z.number(),
  row: z.record(z.enum(TEXT_COLUMNS), z.string().nullable()),
  /** For an undo that was applied: the two forms in which the entry that it reverts can have it in its column `undo`. */
  appliedUndo: z.tuple([z.string(), z.string()]).optional(),
  deletedTopic: z.string().optional(),
})
export type StoredEntry = z.infer<typeof StoredEntry>

export function toStoredEntry(entry: PendingEntry): StoredEntry {
  const { undo, doubt, change, isUndo } = entry
  const row: StoredEntry['row'] = {
    connection: entry.connectionId,
    kind: entry.kind ?? 'change',
    action: entry.action,
    object: entry.objectName,
    before: truncate(entry.before),
    after: truncate(entry.after),
    error: truncate(entry.error),
    command: truncate(entry.command),
    undo: undo ? formatChange(undo) : null,
    bound_to: undo?.boundTo ? JSON.stringify(undo.boundTo) : null,
    key: entry.key ?? null,
    doubt: doubt ? JSON.stringify({ version: 1, ...doubt, change, isUndo } satisfies StoredDoubt) : null,
    sender: entry.sender ?? null,
  }
  const appliedChange = entry.error === null ? change : undefined
  return {
    timeMs: entry.timeMs,
    row,
    ...(appliedChange !== undefined &&
      isUndo === true && {
        appliedUndo: [formatChange(appliedChange), formatChange({ ...appliedChange, leftAs: undefined })],
      }),
    ...(appliedChange?.type === 'deleteTopic' && { deletedTopic: appliedChange.topic }),
  }
}

/** An undo is not offered while Loupe can still find out whether there is something to undo. */
export function toActivityEntry(row: SqlRow): ActivityEntry {
  const isOpen = toUnsettledEntry(row) !== null
  const fields = readFields(row)
  return {
    ...fields,
    id: Number(row['id']),
    undo: isOpen ? null : fields.undo,
    ...(readText(row, 'doubt') !== null && { doubt: isOpen ? 'open' : 'lasting' }),
    undoneBy:
      typeof row['undoneBy'] === 'number' && typeof row['undoneMs'] === 'number'
        ? { id: row['undoneBy'], timeMs: row['undoneMs'] }
        : null,
  }
}

/** Returns null unless a reading can decide the entry. This version cannot decide one that a later version wrote. */
export function toUnsettledEntry(row: SqlRow): UnsettledEntry | null {
  const key = readText(row, 'key')
  const doubt = StoredDoubt.safeParse(JSON.parse(readText(row, 'doubt') ?? 'null')).data
  if (key === null || !doubt?.request) return null
  const { request, reason, isLate, change, isUndo } = doubt
  return { ...readFields(row), key, isUndo, ...(change && { change }), doubt: { request, reason, isLate } }
}

/** Parsing puts the fields in one order, so that equal changes have the same text. `boundTo` has its own column. */
function formatChange(change: ClusterChange): string {
  return JSON.stringify({ ...(ClusterChange.safeParse(change).data ?? change), boundTo: undefined })
}

function readFields(row: SqlRow) {
  const [action, after] = [readText(row, 'action'), readText(row, 'after')]
  const undo = parseUndo({ text: readText(row, 'undo'), action, after })
  const boundTo = Identity.nullable().parse(JSON.parse(readText(row, 'bound_to') ?? 'null'))
  return {
    timeMs: Number(row['timeMs']),
    connectionId: ConnectionId.parse(readText(row, 'connection')),
    kind: readText(row, 'kind') === 'job' ? ('job' as const) : ('change' as const),
    action: action ?? '',
    objectName: readText(row, 'object') ?? '',
    before: readText(row, 'before'),
    after,
    error: readText(row, 'error'),
    command: readText(row, 'command'),
    undo: undo && boundTo ? { ...undo, boundTo } : undo,
  }
}

function readText(row: SqlRow, column: (typeof TEXT_COLUMNS)[number]): string | null {
  const value = row[column]
  return typeof value === 'string' ? value : null
}

/** Entries of earlier releases have no `leftAs`. For a config or a quota, their `after` tells it. */
function parseUndo({
  text,
  action,
  after,
}: Record<'text' | 'action' | 'after', string | null>): ClusterChange | null {
  const undo = text === null ? null : (ClusterChange.safeParse(JSON.parse(text)).data ?? null)
  if (undo?.leftAs !== undefined || (undo?.type !== 'topicConfig' && undo?.type !== 'quota')) return undo
  if (action === 'Reset config' || action === 'Remove quota') return { ...undo, leftAs: {} }
  const [, name, value = ''] = /^([^=]*)=(.*)$/s.exec(after ?? '') ?? []
  return name === undefined ? undo : { ...undo, leftAs: normalizeAll({ [name]: value }) }
}

function truncate(text: string | null): string | null {
  return text !== null && text.length > MAX_VALUE_CHARACTERS
    ? `${text.slice(0, MAX_VALUE_CHARACTERS)}…`
    : text
}
