import type { ReactNode } from 'react'
import './figure.css'

export interface FigureProps {
  /** Continues the value, such as `records behind`. */
  readonly label: ReactNode
  readonly tone?: 'notice' | 'bad' | undefined
  /** Explains how the value is measured. */
  readonly title?: string
  readonly children: ReactNode
}

/** A large number that answers the page's question. The small numbers of a header are `Stat`s. */
export function Figure({ label, tone, title, children }: FigureProps) {
  return (
    <>
      <span className="key-figure" title={title}>
        <b data-tone={tone}>{children}</b> {label}
      </span>{' '}
    </>
  )
}

/** A row of figures, which wraps. */
export function Figures({ role, children }: { readonly role?: 'status'; readonly children: ReactNode }) {
  return (
    <div className="key-figures" role={role}>
      {children}
    </div>
  )
}
