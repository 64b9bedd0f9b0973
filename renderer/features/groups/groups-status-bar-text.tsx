import { formatInteger, plural } from '#broker/data'
import type { Figure } from '#contract/figure'
import type { GroupListing } from '#contract/kafka/groups'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Age } from '../../domain/values/age.tsx'
import { FigureValue } from '../../domain/values/figure-value.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'

export interface GroupsStatusBarTextProps {
  readonly matchingCount: number
  readonly totalCount: number
  /**
   * Number of groups with loaded statistics. Null if the sort order and the filter do not need the statistics of all
   * groups.
   */
  readonly loadedCount: number | null
  readonly updatedAtMs: number
  readonly statsError: unknown
  readonly isSlow: boolean
}

/** Shows the number of groups in the status bar. */
export function GroupsStatusBarText(props: GroupsStatusBarTextProps) {
  const { matchingCount, totalCount, loadedCount, updatedAtMs, statsError, isSlow } = props
  if (updatedAtMs === 0) return null
  return (
    <StatusBarText>
      <span>
        {formatInteger(matchingCount)} of {plural(totalCount, 'group')}
      </span>
      {loadedCount !== null && loadedCount < totalCount && (
        <span>
          {formatInteger(loadedCount)} of {formatInteger(totalCount)} groups loaded
        </span>
      )}
      {statsError !== null && (
        <span title={errorMessage(statsError)}>Some values are out of date: the last request failed</span>
      )}
      {isSlow && statsError === null && <span>Some values are still loading</span>}
      <Age atMs={updatedAtMs} />
    </StatusBarText>
  )
}

interface GroupsSummaryProps {
  readonly groups: readonly GroupListing[]
  readonly count: Figure
}

export function GroupsSummary({ groups, count }: GroupsSummaryProps) {
  const emptyCount = groups.filter(({ state }) => state === 'Empty').length
  return (
    <span>
      <FigureValue figure={count} format={(value) => plural(value, 'group')} hasWords />
      {emptyCount > 0 && `, ${formatInteger(emptyCount)} without members`}
    </span>
  )
}
