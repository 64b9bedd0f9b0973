import './progress.css'

/** A progress bar. `ratio` is between 0 and 1. */
export function Progress({ ratio, label }: { readonly ratio: number; readonly label: string }) {
  const percent = Math.round(Math.min(1, Math.max(0, ratio)) * 100)
  return (
    <div className="progress" role="progressbar" aria-label={label} aria-valuenow={percent}>
      <div style={{ width: `${percent}%` }} />
    </div>
  )
}

export interface RatioBarProps {
  /** The filled fraction of the bar, from 0 to 1. */
  readonly ratio: number
  readonly color?: string
  /** Position of a marker, 0 to 1, for example the average. */
  readonly markerRatio?: number
  readonly title?: string
}

/**
 * A small bar that visualizes the number next to it. Screen readers skip the bar and read only the number.
 */
export function RatioBar({ ratio, color, markerRatio, title }: RatioBarProps) {
  const width = `${Math.min(1, Math.max(0, ratio)) * 100}%`
  return (
    <span className="share" title={title} aria-hidden="true">
      <span style={{ width, ...(color === undefined ? {} : { background: color }) }} />
      {markerRatio !== undefined && <i style={{ left: `${Math.min(1, markerRatio) * 100}%` }} />}
    </span>
  )
}
