import { Skeleton } from '../../ui/skeleton.tsx'

/** A placeholder while a list loads. */
export function LoadingLines() {
  return (
    <div className="metric-loading" role="status" aria-label="Loading">
      {[220, 160, 190, 140].map((width) => (
        <Skeleton key={width} width={width} />
      ))}
    </div>
  )
}
