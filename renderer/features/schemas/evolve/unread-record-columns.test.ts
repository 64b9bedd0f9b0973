import { expect, it } from 'vitest'
import type { LaggingGroup } from '#contract/kafka/schemas'
import { GroupId } from '#contract/values'
import { unreadRecordColumns } from './unread-record-columns.ts'

const group = (lagRecords: number, versions: LaggingGroup['versions']): LaggingGroup => ({
  groupId: GroupId.parse('billing'),
  topic: 'payments',
  lagRecords,
  versions,
})

const columnLabelsAndCounts = (groups: readonly LaggingGroup[]) =>
  unreadRecordColumns(groups).map(({ label, countUnreadRecords }) => [
    label,
    ...groups.map(countUnreadRecords),
  ])

it('has a column for each of the latest versions, and one for all older versions', () => {
  const firstGroup = group(
    60,
    [1, 2, 3, 4].map((version) => ({ version, records: version * 10 })),
  )
  const secondGroup = group(5, [{ version: 4, records: 5 }])
  expect(columnLabelsAndCounts([firstGroup, secondGroup])).toEqual([
    ['Older', 30, 0],
    ['Version 3', 30, 0],
    ['Version 4', 40, 5],
  ])
})

it('shows the total lag in one column if the schema versions of the records are unknown', () => {
  expect(columnLabelsAndCounts([group(12, [])])).toEqual([['Records', 12]])
})
