import { type ReactNode, useContext } from 'react'
import { cx } from '../lib/cx.ts'
import { StaleContext } from './stale-context.ts'
import './badge.css'

export type Tone = 'neutral' | 'good' | 'notice' | 'bad' | 'accent'

/** A short label, for example for a type, a source or a mode. */
export function Badge({
  tone = 'neutral',
  children,
  title,
}: {
  readonly tone?: Tone
  readonly children: ReactNode
  readonly title?: string
}) {
  return (
    <span className={cx('badge', `badge--${tone}`)} title={title}>
      {children}
    </span>
  )
}

export type StateTone = 'good' | 'notice' | 'bad' | 'unknown' | 'busy'

export interface StateDotProps {
  readonly tone: StateTone
  /** The state as text. Screen readers always get this text. It is visible unless `isLabelHidden` is true. */
  readonly label: string
  readonly isLabelHidden?: boolean
}

const STALE_PREFIX = 'Last known: '

/**
 * Shows a status as an icon and a label. The shapes are a disc (good), triangle (notice), square (bad), ring (unknown)
 * and half ring (busy). While the data is stale, the shape is always the ring.
 */
export function StateDot(props: StateDotProps) {
  const { isLabelHidden } = props
  const isStale = useContext(StaleContext)
  const tone = isStale ? 'unknown' : props.tone
  const label = isStale ? `${STALE_PREFIX}${props.label}` : props.label
  return (
    <span
      className={cx('state', `state--${tone}`)}
      title={isLabelHidden === true || isStale ? label : undefined}
    >
      <svg width="10" height="10" viewBox="0 0 10 10" aria-hidden="true">
        <Shape tone={tone} />
      </svg>
      <span className={cx(isLabelHidden === true && 'visually-hidden')}>
        {isStale && <span className="state-prefix">{STALE_PREFIX}</span>}
        {props.label}
      </span>
    </span>
  )
}

function Shape({ tone }: { readonly tone: StateTone }) {
  switch (tone) {
    case 'good':
      return <circle cx="5" cy="5" r="3.5" fill="currentColor" />
    case 'notice':
      return <path d="M5 1 9.3 8.8H.7Z" fill="currentColor" />
    case 'bad':
      return <rect x="1.5" y="1.5" width="7" height="7" fill="currentColor" />
    case 'unknown':
      return <circle cx="5" cy="5" r="3" fill="none" stroke="currentColor" strokeWidth="1.5" />
    case 'busy':
      return (
        <path
          className="state-spin"
          d="M5 2a3 3 0 1 1-3 3"
          fill="none"
          stroke="currentColor"
          strokeWidth="1.5"
        />
      )
  }
}
