/** The columns for unread records by schema version. */
import type { LaggingGroup } from '#contract/schemas'

export interface UnreadRecordColumn {
  readonly label: string
  readonly countOf: (group: LaggingGroup) => number
}

/** Number of recent versions that get their own column. Older versions share one column. */
const OWN_COLUMNS = 2

/** Returns one column per schema version, or a single lag column if no version is known. */
export function unreadRecordColumns(groups: readonly LaggingGroup[]): readonly UnreadRecordColumn[] {
  const versions = [...new Set(groups.flatMap((group) => group.versions.map(({ version }) => version)))].sort(
    (a, b) => a - b,
  )
  if (versions.length === 0) return [{ label: 'Records', countOf: ({ lagRecords }) => lagRecords }]
  const others = versions.slice(0, -OWN_COLUMNS)
  const columns = versions.slice(-OWN_COLUMNS).map((version) => ({
    label: `Version ${version}`,
    countOf: countsOf([version]),
  }))
  return others.length === 0 ? columns : [{ label: 'Older', countOf: countsOf(others) }, ...columns]
}

function countsOf(chosen: readonly number[]): UnreadRecordColumn['countOf'] {
  return ({ versions }) =>
    versions.reduce((sum, { version, records }) => (chosen.includes(version) ? sum + records : sum), 0)
}
