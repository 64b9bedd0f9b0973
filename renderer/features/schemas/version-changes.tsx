import { useQuery } from '@tanstack/react-query'
import { listMessages } from '#contract/caveat'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { summarizeChanges } from './schema-text.ts'
import { useComparisonOptions } from './use-comparison-options.ts'

export interface VersionChangesProps {
  readonly subject: string
  /** The version to compare with; null if `to` is the first version. */
  readonly from: number | null
  readonly to: number
}

/** Summarizes the changes from schema version `from` to version `to`. */
export function VersionChanges({ subject, from, to }: VersionChangesProps) {
  const comparisonQuery = useQuery({
    ...useComparisonOptions({ subject, from, to }),
    enabled: from !== null,
  })
  if (from === null) return <span className="muted">First version</span>
  if (comparisonQuery.isError)
    return <span className="muted truncate">{errorMessage(comparisonQuery.error)}</span>
  if (comparisonQuery.data === undefined) return <Skeleton width={80} height={8} />
  const { changes, caveats = [] } = comparisonQuery.data
  const summary = [...listMessages(caveats), summarizeChanges(changes)].join(' ')
  return (
    <span className="truncate" title={summary}>
      {summary}
    </span>
  )
}
