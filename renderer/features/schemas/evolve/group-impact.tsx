import { formatInteger } from '#broker/data'
import type { LaggingGroup } from '#contract/kafka/schemas'
import { GroupLink } from '../../../domain/topics/topic-link.tsx'
import { cx } from '../../../lib/cx.ts'
import { unreadRecordColumns } from './unread-record-columns.ts'
import './evolve.css'
import { PlainTable } from '../../../ui/plain-table.tsx'

export interface GroupImpactProps {
  /** The header of the first column. */
  readonly firstColumnHeader: string
  readonly groups: readonly LaggingGroup[]
}

/** A table of each consumer group's unread records, broken down by schema version. */
export function GroupImpact({ firstColumnHeader, groups }: GroupImpactProps) {
  const columns = unreadRecordColumns(groups)
  return (
    <PlainTable isFullBleed className="result-table">
      <thead>
        <tr>
          <th>{firstColumnHeader}</th>
          {columns.map(({ label }) => (
            <th key={label} className="ahead-column">
              {label}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {groups.map((group) => (
          <tr key={`${group.groupId}/${group.topic}`}>
            <th scope="row">
              <GroupLink groupId={group.groupId} />
            </th>
            {columns.map(({ label, countUnreadRecords }) => {
              const count = countUnreadRecords(group)
              return (
                <td key={label} className={cx('ahead-column', count === 0 && 'muted')}>
                  {formatInteger(count)}
                </td>
              )
            })}
          </tr>
        ))}
      </tbody>
    </PlainTable>
  )
}
