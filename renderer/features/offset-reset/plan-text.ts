/** Describes a plan in words. */
import type { PlannedOffset } from '#contract/offsets'
import { formatInteger, plural } from '../../lib/format-number.ts'
import { keyOf, type PartitionId } from './draft.ts'

/** Maximum number of names in a sentence. The others are counted. */
const MAX_NAMES = 3

/** `orders-0, orders-1 and 4 more`. */
export function listNames(names: readonly string[]): string {
  if (names.length <= MAX_NAMES) {
    const last = names.at(-1) ?? ''
    return names.length < 2 ? last : `${names.slice(0, -1).join(', ')} and ${last}`
  }
  return `${names.slice(0, MAX_NAMES).join(', ')} and ${formatInteger(names.length - MAX_NAMES)} more`
}

/** `orders from 02:13:52; payments does not change`. */
export function scopeText<Row extends PartitionId>(
  partitions: readonly Row[],
  { isSelected, start }: { readonly isSelected: (row: Row) => boolean; readonly start: string },
): string {
  const changed: string[] = []
  const unchanged: string[] = []
  for (const [topic, rows] of Map.groupBy(partitions, (row) => row.topic)) {
    const others = rows.filter((row) => !isSelected(row))
    if (others.length < rows.length) changed.push(topic)
    if (others.length === rows.length) unchanged.push(topic)
    else unchanged.push(...others.map(keyOf))
  }
  if (changed.length === 0) return 'No partition is selected'
  const rest =
    unchanged.length === 0
      ? ''
      : `; ${listNames(unchanged)} ${unchanged.length === 1 ? 'does' : 'do'} not change`
  return `${listNames(changed)} ${start}${rest}`
}

/** Explains which partitions were clamped or left unchanged, with one sentence per reason. */
export function noticesOf(partitions: readonly PlannedOffset[], isTime: boolean): readonly string[] {
  const notices: string[] = []
  const withNote = (note: PlannedOffset['note']) =>
    partitions.filter((planned) => planned.isSelected && planned.note === note)
  const failed = partitions.filter(({ isSelected, error }) => isSelected && error !== null)
  const atStart = withNote('log-start')
  const atEnd = withNote('log-end')
  const unmatched = withNote('no-match')
  const uncommitted = withNote('no-commit')
  if (failed.length > 0) notices.push(`${namesOf(failed)}: ${failed[0]?.error}`)
  if (atStart.length > 0) notices.push(`${namesOf(atStart)}: ${logStartText(atStart, isTime)}`)
  if (atEnd.length > 0)
    notices.push(
      isTime
        ? `${namesOf(atEnd)}: no record is that new, so the new offset is the latest`
        : `${namesOf(atEnd)}: the log ends before the requested offset, so the new offset is the latest`,
    )
  if (unmatched.length > 0)
    notices.push(
      `${namesOf(unmatched)}: no record matches, so the offset${unmatched.length === 1 ? ' does' : 's do'} not change`,
    )
  if (uncommitted.length > 0)
    notices.push(
      `${namesOf(uncommitted)}: no offset to start from, so ${uncommitted.length === 1 ? 'it does' : 'they do'} not change`,
    )
  const timeless = withNote('no-timestamps')
  if (timeless.length > 0)
    notices.push(
      `${namesOf(timeless)}: the records have no timestamps, so the offset${timeless.length === 1 ? ' does' : 's do'} not change`,
    )
  return notices
}

function logStartText(partitions: readonly PlannedOffset[], isTime: boolean): string {
  const deletedCount = partitions.reduce((sum, planned) => sum + planned.deletedCount, 0)
  const start = 'the new offset is the log start'
  if (deletedCount > 0)
    return `${start}, because ${plural(deletedCount, 'older record')} ${deletedCount === 1 ? 'is' : 'are'} deleted`
  return isTime
    ? `${start}, because older records are deleted`
    : `${start}, because the log has no older records`
}

function namesOf(partitions: readonly PlannedOffset[]): string {
  return listNames(partitions.map(keyOf))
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
      return 'no offset'
    case 'no-timestamps':
      return 'no timestamps'
    case null:
      return null
  }
}
