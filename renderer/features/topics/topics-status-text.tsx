import { formatInteger, plural } from '#broker/data'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Age } from '../../domain/values/age.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'

export interface TopicsStatusTextProps {
  readonly shownCount: number
  readonly totalCount: number
  readonly hiddenInternalCount: number
  /**
   * Number of topics with loaded statistics. Null unless a sort order or a filter needs the statistics of all topics.
   */
  readonly loadedStatsCount: number | null
  readonly expectedStatsCount: number
  readonly updatedAtMs: number
  readonly statsError: unknown
}

/** Shows the number of listed topics in the status bar. */
export function TopicsStatusText(props: TopicsStatusTextProps) {
  const {
    shownCount,
    totalCount,
    hiddenInternalCount,
    loadedStatsCount,
    expectedStatsCount,
    updatedAtMs,
    statsError,
  } = props
  if (updatedAtMs === 0) return null
  return (
    <StatusBarText>
      <span>
        {formatInteger(shownCount)} of {plural(totalCount, 'topic')}
        {hiddenInternalCount > 0 &&
          `, ${formatInteger(hiddenInternalCount)} internal ${hiddenInternalCount === 1 ? 'topic' : 'topics'} hidden`}
      </span>
      {loadedStatsCount !== null && loadedStatsCount < expectedStatsCount && (
        <span>
          Statistics loaded for {formatInteger(loadedStatsCount)} of {formatInteger(expectedStatsCount)}{' '}
          topics
        </span>
      )}
      {statsError !== null && (
        <span title={errorMessage(statsError)}>Some values are out of date: the last request failed</span>
      )}
      <Age atMs={updatedAtMs} />
    </StatusBarText>
  )
}
