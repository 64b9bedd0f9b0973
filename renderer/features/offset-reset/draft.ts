/** The settings that the user has entered for an offset reset (the draft). They are saved in the tab's state. */
import { z } from 'zod'
import { HOUR_MS, type PartitionId, SECOND_MS } from '#broker/base'
import { formatDuration, formatInteger } from '#broker/data'
import { PartitionOffset, type ResetStrategy } from '#contract/kafka/offsets'
import { Condition } from '#contract/types/condition'
import { PartitionIndex } from '#contract/values'
import { conditionText } from '#logic/filter/condition'
import {
  formatDate,
  formatDateTime,
  formatTimeOfDay,
  type TimeZone,
  zoneLabel,
} from '../../lib/format-time.ts'
import { buildMatchStrategy, type MatchContext } from './match-strategy.ts'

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
  /** Offsets loaded from a file. They take precedence over `snapshotId`. */
  file: z.object({ name: z.string(), offsets: z.array(PartitionOffset) }).nullable(),
  /** The group resumes consuming at the first record that matches these conditions. */
  match: z.object({
    conditions: z.array(Condition),
    isCaseSensitive: z.boolean(),
    predicate: z.string(),
  }),
  /** Topics that the user has added to the reset. The group does not consume them yet. */
  topics: z.array(z.string()),
  /** The partitions to reset. Null selects all partitions. */
  selected: z.array(z.object({ topic: z.string(), partition: PartitionIndex })).nullable(),
  /** Partitions whose offset the user has set manually. */
  moved: z.array(PartitionOffset),
  /** True until the user makes a choice. The initial time is only a preview, and cannot be applied. */
  isUntouched: z.boolean().optional(),
})
export type ResetDraft = z.infer<typeof ResetDraft>

/**
 * URL parameters of the offset reset page. When offsets are copied to a new group, `source` is the group to copy from
 * and `topics` are its topics.
 */
export const ResetSearch = z.object({
  source: z.string().nullable().catch(null),
  topics: z.array(z.string()).catch([]),
  /** A timestamp that the user selected in the group's history. */
  at: z.number().int().nullable().catch(null),
})
export type ResetSearch = z.infer<typeof ResetSearch>

/**
 * Creates the initial draft. It resets all partitions to one hour ago, or to the offsets of the `source` group if there
 * is one.
 */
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
    isUntouched: source === null,
  }
}

/** Returns the reset strategy of a draft, or null if a value that the strategy needs is missing or invalid. */
export function toResetStrategy(draft: ResetDraft, context: MatchContext): ResetStrategy | null {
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
      return buildMatchStrategy(draft.match, context)
  }
}

/**
 * Returns the timestamp to which all partitions are reset, or null if the strategy is not based on time. Returns
 * negative infinity for `earliest`, and positive infinity for `latest`.
 */
export function resetTimeMs({ strategy, timestampMs, agoMs }: ResetDraft, nowMs: number): number | null {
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

/**
 * Returns the draft to show after the reset was applied. A relative time ("1 h ago") becomes a fixed timestamp, so that
 * its marker does not move as time passes.
 */
export function toAppliedDraft(draft: ResetDraft, appliedAtMs: number): ResetDraft {
  return draft.strategy === 'ago'
    ? { ...draft, strategy: 'time', timestampMs: appliedAtMs - draft.agoMs }
    : draft
}

/** Describes the reset, for the label of the snapshot and for the activity log. */
export function describeReset(draft: ResetDraft, timeZone: TimeZone): string {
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
      return file === null ? 'Saved offsets' : `File ${file.name}`
    case 'match':
      return `First record with ${formatMatchConditions(draft)}`
  }
}

/** Formats the match conditions, for example `customer = c-1 and total > 100`. */
function formatMatchConditions({ match: { conditions, predicate } }: ResetDraft): string {
  return [...conditions.map(conditionText), ...(predicate === '' ? [] : [predicate])].join(' and ')
}

/**
 * Describes where the group will start, for example `from the log start`. Omits the date of a time that falls on the
 * current day.
 */
export function describeStartPosition(draft: ResetDraft, timeZone: TimeZone, nowMs: number): string {
  const description = describeReset(draft, timeZone)
  switch (draft.strategy) {
    case 'earliest':
      return 'from the log start'
    case 'latest':
      return 'from the log end'
    case 'time': {
      const isToday = formatDate(draft.timestampMs, timeZone) === formatDate(nowMs, timeZone)
      return `from ${isToday ? formatTimeOfDay(draft.timestampMs, timeZone).slice(0, 8) : description}`
    }
    case 'ago':
      return `from ${description}`
    case 'shift':
      return `moved by ${formatInteger(draft.shiftBy ?? 0)} records`
    case 'offset':
      return `from ${description.toLowerCase()}`
    case 'match':
      return `from the first record with ${formatMatchConditions(draft)}`
    default:
      return `from the ${description.charAt(0).toLowerCase()}${description.slice(1)}`
  }
}

/** Returns the prompt that asks the user for the value that the strategy still needs. */
export function missingValueText({ strategy }: Pick<ResetDraft, 'strategy'>): string {
  switch (strategy) {
    case 'shift':
      return 'Enter the number of records to shift by. A negative number moves the group back'
    case 'offset':
      return 'Enter an offset for all partitions, or type offsets into the New column'
    case 'group':
      return 'Select the group to copy the offsets from'
    case 'snapshot':
      return 'Select saved offsets, or open a file with offsets'
    case 'match':
      return 'Enter search text or a condition. In each partition, the group starts at the first record that matches'
    default:
      return 'Enter a time'
  }
}

export function partitionKey({ topic, partition }: PartitionId): string {
  return `${topic}-${partition}`
}

/**
 * Sets a manual offset for one partition. Passing null removes the manual offset, so that the strategy applies again.
 */
export function setManualOffset(draft: ResetDraft, id: PartitionId, offset: number | null): ResetDraft {
  const otherManualOffsets = draft.moved.filter((row) => partitionKey(row) !== partitionKey(id))
  const { topic, partition } = id
  return {
    ...draft,
    moved: offset === null ? otherManualOffsets : [...otherManualOffsets, { topic, partition, offset }],
  }
}

/** Selects or deselects partitions. `allPartitions` lists every partition in the reset plan. */
export function selectPartitions(
  draft: ResetDraft,
  allPartitions: readonly PartitionId[],
  change: { readonly ids: readonly PartitionId[]; readonly isSelected: boolean },
): ResetDraft {
  const keys = new Set((draft.selected ?? allPartitions).map(partitionKey))
  for (const id of change.ids) {
    if (change.isSelected) keys.add(partitionKey(id))
    else keys.delete(partitionKey(id))
  }
  const selectedPartitions = allPartitions.filter((id) => keys.has(partitionKey(id)))
  return {
    ...draft,
    selected:
      selectedPartitions.length === allPartitions.length
        ? null
        : selectedPartitions.map(({ topic, partition }) => ({ topic, partition })),
  }
}
