import { formatInteger, plural } from '#broker/data'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Age } from '../../domain/values/age.tsx'
import { StateDot } from '../../ui/badge.tsx'
import { Stat } from '../../ui/layout/page.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import type { TypeCounts } from './subject-row.ts'

export interface SchemasStatusBarProps {
  readonly shownCount: number
  readonly totalCount: number
  readonly url: string | null
  readonly updatedAtMs: number
  /** The error of the last request, or null. */
  readonly error: unknown
}

/** The status bar text: the number of subjects, the registry URL and the age of the data. */
export function SchemasStatusBar({ shownCount, totalCount, url, updatedAtMs, error }: SchemasStatusBarProps) {
  if (updatedAtMs === 0) return null
  return (
    <StatusBarText>
      <span>
        {shownCount === totalCount
          ? plural(totalCount, 'subject')
          : `${formatInteger(shownCount)} of ${plural(totalCount, 'subject')}`}
      </span>
      {url !== null && <span>{url}</span>}
      {error !== null && (
        <span title={errorMessage(error)}>Out of date: the last request to the registry failed</span>
      )}
      <Age atMs={updatedAtMs} />
    </StatusBarText>
  )
}

interface SchemasSummaryProps {
  readonly isIncomplete: boolean
  readonly count: number
  readonly counts: TypeCounts | null
}

export function SchemasSummary({ count, counts, isIncomplete }: SchemasSummaryProps) {
  const prefix = isIncomplete ? '≥ ' : ''
  return (
    <>
      <Stat label={count === 1 ? 'subject' : 'subjects'}>{prefix + formatInteger(count)}</Stat>
      {counts !== null && count > 0 && (
        <Stat label={counts.versionCount === 1 ? 'version' : 'versions'}>
          {prefix + formatInteger(counts.versionCount)}
        </Stat>
      )}
      {counts !== null && counts.errorCount > 0 && (
        <StateDot tone="bad" label={`${formatInteger(counts.errorCount)} cannot be read`} />
      )}
    </>
  )
}
