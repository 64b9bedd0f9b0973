/** Builds the sentences that describe a planned offset reset. */

import type { PartitionId } from '#broker/base'
import { formatNames, plural } from '#broker/data'
import type { PlannedOffset } from '#contract/kafka/offsets'
import { warnOfRepartitions } from '#logic/changes/repartition-warning'
import { partitionKey } from './draft.ts'

/** Maximum number of names in a sentence. The remaining names are shown as a count. */
const MAX_NAMES = 3
/** Longer names would push the rest of their sentence out of sight. The table below lists them. */
const MAX_NAMES_CHARACTERS = 50

function joinOrCount(names: readonly string[], noun: string): string {
  const text = formatNames(names, { maxCount: MAX_NAMES })
  return names.length > 1 && text.length > MAX_NAMES_CHARACTERS ? plural(names.length, noun) : text
}

/** Describes which topics are reset, for example `orders from 02:13:52; payments does not change`. */
export function describeResetScope<Row extends PartitionId>(
  partitions: readonly Row[],
  { isSelected, start }: { readonly isSelected: (row: Row) => boolean; readonly start: string },
): string {
  const changedTopics: string[] = []
  const unchangedNames: string[] = []
  for (const [topic, rows] of Map.groupBy(partitions, (row) => row.topic)) {
    const unselectedRows = rows.filter((row) => !isSelected(row))
    if (unselectedRows.length < rows.length) changedTopics.push(topic)
    if (unselectedRows.length === rows.length) unchangedNames.push(topic)
    else unchangedNames.push(...unselectedRows.map(partitionKey))
  }
  if (changedTopics.length === 0) return 'No partition is selected'
  const unchangedSuffix =
    unchangedNames.length === 0
      ? ''
      : `; ${joinOrCount(unchangedNames, 'other')} ${unchangedNames.length === 1 ? 'does' : 'do'} not change`
  return `${joinOrCount(changedTopics, 'topic')} ${start}${unchangedSuffix}`
}

/**
 * Explains which partitions do not change, and which new offsets were clamped to the log start or end. Returns one
 * sentence per reason.
 */
export function planNotices(
  partitions: readonly PlannedOffset[],
  isTimeBased: boolean,
  hasChosenTime = false,
): readonly string[] {
  const notices = warnOfRepartitions(partitions)
  const partitionsWithNote = (note: PlannedOffset['note']) =>
    partitions.filter((plannedOffset) => plannedOffset.isSelected && plannedOffset.note === note)
  const failedPartitions = partitions.filter(({ isSelected, error }) => isSelected && error !== null)
  const clampedToLogStart = partitionsWithNote('log-start')
  const clampedToLogEnd = partitionsWithNote('log-end')
  const partitionsWithoutMatch = partitionsWithNote('no-match')
  const partitionsWithoutCommit = partitionsWithNote('no-commit')
  if (failedPartitions.length > 0)
    notices.push(`${partitionNamesText(failedPartitions)}: ${failedPartitions[0]?.error}`)
  if (clampedToLogStart.length > 0)
    notices.push(
      `${partitionNamesText(clampedToLogStart)}: ${explainLogStartClamp(clampedToLogStart, isTimeBased)}`,
    )
  const youngPartitions = partitionsWithNote(null).filter(
    ({ newOffset, startOffset, endOffset }) =>
      newOffset !== null && newOffset === startOffset && newOffset !== endOffset,
  )
  if (hasChosenTime && youngPartitions.length > 0)
    notices.push(
      `${partitionNamesText(youngPartitions)}: no record is older than this time, so the new offset is the log start`,
    )
  if (clampedToLogEnd.length > 0)
    notices.push(
      isTimeBased
        ? `${partitionNamesText(clampedToLogEnd)}: all records are older than this time, so the new offset is the log end`
        : `${partitionNamesText(clampedToLogEnd)}: the log ends before the requested offset, so the new offset is the log end`,
    )
  if (partitionsWithoutMatch.length > 0)
    notices.push(
      `${partitionNamesText(partitionsWithoutMatch)}: no record matches, so the offset${partitionsWithoutMatch.length === 1 ? ' does' : 's do'} not change`,
    )
  if (partitionsWithoutCommit.length > 0)
    notices.push(
      `${partitionNamesText(partitionsWithoutCommit)}: no offset to start from, so ${partitionsWithoutCommit.length === 1 ? 'it does' : 'they do'} not change`,
    )
  const partitionsNotInSource = partitionsWithNote('not-in-source')
  if (partitionsNotInSource.length > 0)
    notices.push(
      `${partitionNamesText(partitionsNotInSource)}: the source has no offset, so ${partitionsNotInSource.length === 1 ? 'it does' : 'they do'} not change`,
    )
  const partitionsWithoutTimestamps = partitionsWithNote('no-timestamps')
  if (partitionsWithoutTimestamps.length > 0)
    notices.push(
      `${partitionNamesText(partitionsWithoutTimestamps)}: the records have no timestamps, so the offset${partitionsWithoutTimestamps.length === 1 ? ' does' : 's do'} not change`,
    )
  const partitionsWithUndecoded = partitionsWithNote('undecoded')
  if (partitionsWithUndecoded.length > 0)
    notices.push(
      `${partitionNamesText(partitionsWithUndecoded)}: some records could not be decoded, or contain a time in an unknown format, so the first match may be among them`,
    )
  const abortedCount = partitions.reduce((sum, row) => sum + (row.abortedCount ?? 0), 0)
  if (abortedCount > 0)
    notices.push(
      `Not counted: ${plural(abortedCount, 'aborted record')}, which only a consumer with read_uncommitted receives`,
    )
  return notices
}

function explainLogStartClamp(partitions: readonly PlannedOffset[], isTimeBased: boolean): string {
  const deletedCount = partitions.reduce((sum, plannedOffset) => sum + plannedOffset.deletedCount, 0)
  const start = 'the new offset is the log start'
  if (deletedCount > 0)
    return `${start}, because ${plural(deletedCount, 'older record')} ${deletedCount === 1 ? 'was' : 'were'} deleted`
  return isTimeBased
    ? `${start}, because older records were deleted`
    : `${start}, because the log has no older records`
}

function partitionNamesText(partitions: readonly PlannedOffset[]): string {
  return joinOrCount(partitions.map(partitionKey), 'partition')
}

/** A short note for the row of a partition. */
export function noteText({ note }: Pick<PlannedOffset, 'note'>): string | null {
  switch (note) {
    case 'log-start':
      return 'log start'
    case 'log-end':
      return 'latest'
    case 'no-match':
      return 'no match'
    case 'no-commit':
    case 'not-in-source':
      return 'no offset'
    case 'no-timestamps':
      return 'no timestamps'
    case 'undecoded':
      return 'not all decoded'
    case null:
      return null
  }
}

/** Why Apply is unavailable after an input has changed. */
export const PLAN_IS_LOADING = 'The plan is loading. Review it before you apply it.'
