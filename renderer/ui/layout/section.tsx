import { type ReactNode, useId } from 'react'
import './section.css'

export interface SectionProps {
  readonly title: string
  /** Follows the title. */
  readonly remark?: ReactNode
  /** A control at the right of the title. */
  readonly aside?: ReactNode
  readonly help?: ReactNode
  readonly children?: ReactNode
}

/** A part of a page under a heading. Its container sets the margins at its sides. */
export function Section({ title, remark, aside, help, children }: SectionProps) {
  const titleId = useId()
  return (
    <section className="section" aria-labelledby={titleId}>
      <header>
        <h2 id={titleId}>{title}</h2>
        <span className="fill muted truncate">{remark}</span>
        {aside}
      </header>
      {children}
      {help && <p className="section-help">{help}</p>}
    </section>
  )
}
