/** Builds the table columns that break down a consumer group's unread records by schema version. */
import type { LaggingGroup } from '#contract/kafka/schemas'

export interface UnreadRecordColumn {
  readonly label: string
  readonly countUnreadRecords: (group: LaggingGroup) => number
}

/** Number of recent versions that get their own column. All older versions are combined in one column. */
const MAX_VERSION_COLUMNS = 2

/** Returns one column per schema version, or a single lag column if no version is known. */
export function unreadRecordColumns(groups: readonly LaggingGroup[]): readonly UnreadRecordColumn[] {
  const versions = [...new Set(groups.flatMap((group) => group.versions.map(({ version }) => version)))].sort(
    (a, b) => a - b,
  )
  if (versions.length === 0) return [{ label: 'Records', countUnreadRecords: ({ lagRecords }) => lagRecords }]
  const olderVersions = versions.slice(0, -MAX_VERSION_COLUMNS)
  const columns = versions.slice(-MAX_VERSION_COLUMNS).map((version) => ({
    label: `Version ${version}`,
    countUnreadRecords: createCounter([version]),
  }))
  return olderVersions.length === 0
    ? columns
    : [{ label: 'Older', countUnreadRecords: createCounter(olderVersions) }, ...columns]
}

function createCounter(includedVersions: readonly number[]): UnreadRecordColumn['countUnreadRecords'] {
  return ({ versions }) =>
    versions.reduce(
      (sum, { version, records }) => (includedVersions.includes(version) ? sum + records : sum),
      0,
    )
}
