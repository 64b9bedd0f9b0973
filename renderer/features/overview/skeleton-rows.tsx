import { useContext } from 'react'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { OutageContext } from '../../ui/stale-context.ts'

/** Placeholder rows that a table shows while its data loads, or the reason why it does not load. */
export function SkeletonRows({
  count,
  columnCount,
  error = null,
}: {
  readonly count: number
  readonly columnCount: number
  readonly error?: unknown
}) {
  const hasOutage = useContext(OutageContext)
  if (hasOutage || error !== null)
    return (
      <tr>
        <td colSpan={columnCount} className="muted" data-wraps>
          {hasOutage ? 'Not known until the cluster responds' : errorMessage(error)}
        </td>
      </tr>
    )
  return Array.from({ length: count }, (_, row) => (
    <tr key={row} aria-hidden="true">
      <td colSpan={columnCount}>
        <Skeleton width={`${70 - ((row * 23) % 40)}%`} height={8} />
      </td>
    </tr>
  ))
}
