import { Skeleton } from '../../ui/skeleton.tsx'

/** The placeholder of a list that loads. */
export function LoadingLines() {
  return (
    <div className="metric-loading" role="status" aria-label="Loading">
      {[220, 160, 190, 140].map((width) => (
        <Skeleton key={width} width={width} />
      ))}
    </div>
  )
}
