import { expect, it } from 'vitest'
import type { LaggingGroup } from '#contract/schemas'
import { GroupId } from '#contract/values'
import { unreadRecordColumns } from './unread-record-columns.ts'

const group = (lagRecords: number, versions: LaggingGroup['versions']): LaggingGroup => ({
  groupId: GroupId.parse('billing'),
  topic: 'payments',
  lagRecords,
  versions,
})

const tableOf = (groups: readonly LaggingGroup[]) =>
  unreadRecordColumns(groups).map(({ label, countOf }) => [label, ...groups.map(countOf)])

it('has a column for each of the latest versions, and one for all older versions', () => {
  const first = group(
    60,
    [1, 2, 3, 4].map((version) => ({ version, records: version * 10 })),
  )
  const second = group(5, [{ version: 4, records: 5 }])
  expect(tableOf([first, second])).toEqual([
    ['Older', 30, 0],
    ['Version 3', 30, 0],
    ['Version 4', 40, 5],
  ])
})

it('shows the total lag in one column if the schema versions of the records are unknown', () => {
  expect(tableOf([group(12, [])])).toEqual([['Records', 12]])
})
