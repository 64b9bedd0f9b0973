import { Age } from '../../domain/age.tsx'
import { errorMessage } from '../../domain/describe-error.tsx'
import { formatInteger, plural } from '../../lib/format-number.ts'
import { StatusScope } from '../../ui/slots.tsx'

export interface TopicsStatusTextProps {
  readonly shownCount: number
  readonly totalCount: number
  readonly hiddenCount: number
  /**
   * Number of topics with loaded statistics. Null unless a sort order or a filter needs the statistics of all topics.
   */
  readonly readCount: number | null
  readonly allCount: number
  readonly updatedAtMs: number
  readonly statsError: unknown
}

/** The number of shown topics, in the status bar. */
export function TopicsStatusText(props: TopicsStatusTextProps) {
  const { shownCount, totalCount, hiddenCount, readCount, allCount, updatedAtMs, statsError } = props
  if (updatedAtMs === 0) return null
  return (
    <StatusScope>
      <span>
        {formatInteger(shownCount)} of {plural(totalCount, 'topic')}
        {hiddenCount > 0 && `, ${formatInteger(hiddenCount)} internal hidden`}
      </span>
      {readCount !== null && readCount < allCount && (
        <span>
          {formatInteger(readCount)} of {formatInteger(allCount)} topics loaded
        </span>
      )}
      {statsError !== null && (
        <span title={errorMessage(statsError)}>Some values are out of date: the last request failed</span>
      )}
      <Age atMs={updatedAtMs} />
    </StatusScope>
  )
}
