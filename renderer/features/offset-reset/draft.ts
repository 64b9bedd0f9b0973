/** The settings of a reset that the user has chosen so far. They are stored with the tab. */
import { z } from 'zod'
import { PartitionOffset, type ResetStrategy } from '#contract/offsets'
import { PartitionIndex } from '#contract/values'
import { Condition, conditionText } from '../../domain/record-filter/condition.ts'
import { formatDuration } from '../../lib/format-duration.ts'
import { formatInteger } from '../../lib/format-number.ts'
import {
  formatDate,
  formatDateTime,
  formatTimeOfDay,
  type TimeZone,
  zoneLabel,
} from '../../lib/format-time.ts'
import { type MatchContext, matchStrategy } from './match-strategy.ts'

const HOUR_MS = 3_600_000
const SECOND_MS = 1_000

export const StrategyName = z.enum([
  'earliest',
  'latest',
  'time',
  'ago',
  'shift',
  'offset',
  'group',
  'snapshot',
  'match',
])
export type StrategyName = z.infer<typeof StrategyName>

export const ResetDraft = z.object({
  strategy: StrategyName,
  timestampMs: z.number().int(),
  agoMs: z.number().int().min(0),
  shiftBy: z.number().int().nullable(),
  offset: z.number().int().nullable(),
  sourceGroupId: z.string().nullable(),
  snapshotId: z.string().nullable(),
  /** Offsets from a file. They have priority over `snapshotId`. */
  file: z.object({ name: z.string(), offsets: z.array(PartitionOffset) }).nullable(),
  /** The group restarts at the first record that matches these conditions. */
  match: z.object({
    conditions: z.array(Condition),
    isCaseSensitive: z.boolean(),
    predicate: z.string(),
  }),
  /** Topics that the user added to the plan, which the group does not read yet. */
  topics: z.array(z.string()),
  /** Null selects all partitions. */
  selected: z.array(z.object({ topic: z.string(), partition: PartitionIndex })).nullable(),
  /** Partitions whose offset the user has set manually. */
  moved: z.array(PartitionOffset),
})
export type ResetDraft = z.infer<typeof ResetDraft>

/** Search parameters. `source` is the group whose offsets a new group copies, with its topics. */
export const ResetSearch = z.object({
  source: z.string().nullable().catch(null),
  topics: z.array(z.string()).catch([]),
  /** A time from the history of the group. */
  at: z.number().int().nullable().catch(null),
})
export type ResetSearch = z.infer<typeof ResetSearch>

/** The draft of a new tab: all partitions, from one hour ago or with the offsets of another group. */
export function createDraft(
  nowMs: number,
  { source, topics }: Pick<ResetSearch, 'source' | 'topics'>,
): ResetDraft {
  return {
    strategy: source === null ? 'time' : 'group',
    timestampMs: Math.floor((nowMs - HOUR_MS) / SECOND_MS) * SECOND_MS,
    agoMs: HOUR_MS,
    shiftBy: null,
    offset: null,
    sourceGroupId: source,
    snapshotId: null,
    file: null,
    match: { conditions: [], isCaseSensitive: false, predicate: '' },
    topics,
    selected: null,
    moved: [],
  }
}

/** The strategy of a draft, or null while its value is missing or invalid. */
export function strategyOf(draft: ResetDraft, context: MatchContext): ResetStrategy | null {
  switch (draft.strategy) {
    case 'earliest':
    case 'latest':
      return { type: draft.strategy }
    case 'time':
      return { type: 'time', timestampMs: draft.timestampMs }
    case 'ago':
      return { type: 'ago', durationMs: draft.agoMs }
    case 'shift':
      return draft.shiftBy === null ? null : { type: 'shift', by: draft.shiftBy }
    case 'offset':
      return draft.offset === null ? null : { type: 'offset', offset: draft.offset }
    case 'group':
      return draft.sourceGroupId === null ? null : { type: 'group', groupId: draft.sourceGroupId }
    case 'snapshot':
      if (draft.file !== null) return { type: 'file', offsets: draft.file.offsets }
      return draft.snapshotId === null ? null : { type: 'snapshot', snapshotId: draft.snapshotId }
    case 'match':
      return matchStrategy(draft.match, context)
  }
}

/** The time that a strategy selects in all partitions, or null. Earliest and latest are infinite. */
export function timeOf({ strategy, timestampMs, agoMs }: ResetDraft, nowMs: number): number | null {
  switch (strategy) {
    case 'earliest':
      return Number.NEGATIVE_INFINITY
    case 'latest':
      return Number.POSITIVE_INFINITY
    case 'time':
      return timestampMs
    case 'ago':
      return nowMs - agoMs
    default:
      return null
  }
}

/** A duration is relative to the time of the change. After the change, its position must not move with the clock. */
export function appliedDraft(draft: ResetDraft, appliedAtMs: number): ResetDraft {
  return draft.strategy === 'ago'
    ? { ...draft, strategy: 'time', timestampMs: appliedAtMs - draft.agoMs }
    : draft
}

/** Describes the reset, for the label of the snapshot and for the activity log. */
export function reasonOf(draft: ResetDraft, timeZone: TimeZone): string {
  const { strategy, timestampMs, agoMs, shiftBy, offset, sourceGroupId, file } = draft
  switch (strategy) {
    case 'earliest':
      return 'Earliest'
    case 'latest':
      return 'Latest'
    case 'time':
      return `${formatDateTime(timestampMs, timeZone).slice(0, -4)} ${zoneLabel(timeZone, timestampMs)}`
    case 'ago':
      return `${formatDuration(agoMs)} ago`
    case 'shift':
      return `Shift by ${formatInteger(shiftBy ?? 0)}`
    case 'offset':
      return `Offset ${formatInteger(offset ?? 0)}`
    case 'group':
      return `Offsets of ${sourceGroupId}`
    case 'snapshot':
      return file === null ? 'Snapshot' : `File ${file.name}`
    case 'match':
      return `First record with ${matchText(draft)}`
  }
}

/** `customer = c-1 and total > 100`. */
function matchText({ match: { conditions, predicate } }: ResetDraft): string {
  return [...conditions.map(conditionText), ...(predicate === '' ? [] : [predicate])].join(' and ')
}

/** Returns a phrase such as `from the log start`. Omits the date if it is today. */
export function startText(draft: ResetDraft, timeZone: TimeZone, nowMs: number): string {
  const reason = reasonOf(draft, timeZone)
  switch (draft.strategy) {
    case 'earliest':
      return 'from the log start'
    case 'latest':
      return 'from the log end'
    case 'time': {
      const isToday = formatDate(draft.timestampMs, timeZone) === formatDate(nowMs, timeZone)
      return `from ${isToday ? formatTimeOfDay(draft.timestampMs, timeZone).slice(0, 8) : reason}`
    }
    case 'ago':
      return `from ${reason}`
    case 'shift':
      return `moved by ${formatInteger(draft.shiftBy ?? 0)} records`
    case 'offset':
      return `from ${reason.toLowerCase()}`
    case 'match':
      return `from the first record with ${matchText(draft)}`
    default:
      return `from the ${reason.charAt(0).toLowerCase()}${reason.slice(1)}`
  }
}

/** A prompt for the value that the strategy still needs. */
export function missingValueText({ strategy }: Pick<ResetDraft, 'strategy'>): string {
  switch (strategy) {
    case 'shift':
      return 'Enter the number of records: negative numbers read records again'
    case 'offset':
      return 'Enter an offset for all partitions, or type offsets into the column New'
    case 'group':
      return 'Select the group whose offsets are copied'
    case 'snapshot':
      return 'Select a snapshot, or open a file with offsets'
    case 'match':
      return 'Enter a text or a condition. In each partition, the group starts at the first record that matches'
    default:
      return 'Enter a time'
  }
}

export interface PartitionId {
  readonly topic: string
  readonly partition: number
}

export function keyOf({ topic, partition }: PartitionId): string {
  return `${topic}-${partition}`
}

/** Replaces the offset of one partition. Null removes it, so that the strategy applies again. */
export function setManualOffset(draft: ResetDraft, id: PartitionId, offset: number | null): ResetDraft {
  const others = draft.moved.filter((row) => keyOf(row) !== keyOf(id))
  const { topic, partition } = id
  return { ...draft, moved: offset === null ? others : [...others, { topic, partition, offset }] }
}

/** Selects or deselects partitions. `all` has all partitions of the plan. */
export function selectPartitions(
  draft: ResetDraft,
  all: readonly PartitionId[],
  change: { readonly ids: readonly PartitionId[]; readonly isSelected: boolean },
): ResetDraft {
  const keys = new Set((draft.selected ?? all).map(keyOf))
  for (const id of change.ids) {
    if (change.isSelected) keys.add(keyOf(id))
    else keys.delete(keyOf(id))
  }
  const selected = all.filter((id) => keys.has(keyOf(id)))
  return {
    ...draft,
    selected:
      selected.length === all.length ? null : selected.map(({ topic, partition }) => ({ topic, partition })),
  }
}
