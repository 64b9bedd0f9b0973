import type { GroupListing } from '#contract/groups'
import { Age } from '../../domain/age.tsx'
import { errorMessage } from '../../domain/describe-error.tsx'
import { groupCountText } from '../../domain/missing-groups-text.ts'
import { formatInteger, plural } from '../../lib/format-number.ts'
import { StatusScope } from '../../ui/slots.tsx'

export interface GroupsScopeProps {
  readonly shownCount: number
  readonly totalCount: number
  /**
   * Number of groups with loaded statistics. Null if the sort order and the filter do not need the statistics of all
   * groups.
   */
  readonly readCount: number | null
  readonly updatedAtMs: number
  readonly statsError: unknown
  readonly isLate: boolean
}

/** Shows the number of groups in the status bar. */
export function GroupsScope(props: GroupsScopeProps) {
  const { shownCount, totalCount, readCount, updatedAtMs, statsError, isLate } = props
  if (updatedAtMs === 0) return null
  return (
    <StatusScope>
      <span>
        {formatInteger(shownCount)} of {plural(totalCount, 'group')}
      </span>
      {readCount !== null && readCount < totalCount && (
        <span>
          {formatInteger(readCount)} of {formatInteger(totalCount)} groups loaded
        </span>
      )}
      {statsError !== null && (
        <span title={errorMessage(statsError)}>Some values are out of date: the last request failed</span>
      )}
      {isLate && statsError === null && <span>Some values are out of date: a broker is slow or down</span>}
      <Age atMs={updatedAtMs} />
    </StatusScope>
  )
}

interface GroupsSummaryProps {
  readonly groups: readonly GroupListing[]
  /** True if a broker did not respond, so groups might be missing. The count is then a lower bound. */
  readonly isPartial: boolean
}

export function GroupsSummary({ groups, isPartial }: GroupsSummaryProps) {
  const emptyCount = groups.filter(({ state }) => state === 'Empty').length
  return (
    <span title={isPartial ? 'Without the groups of brokers that did not respond' : undefined}>
      {groupCountText(groups.length, isPartial)}
      {emptyCount > 0 && `, ${formatInteger(emptyCount)} without members`}
    </span>
  )
}
