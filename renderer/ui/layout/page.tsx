import { type ReactNode, useContext, useRef } from 'react'
import { RefreshContext, StaleContext } from '../stale-context.ts'
import { useIsOutdated } from '../use-is-outdated.ts'
import { PageHeader, type PageHeaderProps } from './page-header.tsx'
import { useScrollMemory } from './scroll-memory.ts'
import './page.css'

/** Data that is older than this is stale. The value is three times the refresh interval of the lists. */
const STALE_AFTER_MS = 15_000

export interface PageProps extends PageHeaderProps {
  /** Filters or tabs, below the header. */
  readonly toolbar?: ReactNode
  /**
   * Time of the last successful request for the data, or 0 if no request has succeeded yet. If the data is too old, the
   * page shows its status indicators and numbers as stale.
   */
  readonly readAtMs?: number
  /** Replaces `RefreshContext`. */
  readonly refreshMs?: number
  readonly children: ReactNode
}

/** The layout of a page: header, optional toolbar, and a body that fills the remaining height. */
export function Page(props: PageProps) {
  const { toolbar, readAtMs = 0, children } = props
  const usualRefreshMs = useContext(RefreshContext)
  const isOutdated = useIsOutdated(
    readAtMs === 0 ? null : readAtMs,
    STALE_AFTER_MS + (props.refreshMs ?? usualRefreshMs),
  )
  const isStale = useContext(StaleContext) || isOutdated
  return (
    <StaleContext value={isStale}>
      <section className="page" data-stale={isStale}>
        <PageHeader {...props} />
        {toolbar !== undefined && <div className="page-toolbar">{toolbar}</div>}
        <div className="page-body">{children}</div>
      </section>
    </StaleContext>
  )
}

/** A scrolling body, for pages that are not a single table. */
export function PageScroll({ children }: { readonly children: ReactNode }) {
  const element = useRef<HTMLDivElement>(null)
  useScrollMemory(element, 'page')
  return (
    <div ref={element} className="page-scroll" tabIndex={0} role="group" aria-label="Page content">
      {children}
    </div>
  )
}

/** A number with its label. */
export function Stat({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <span className="figure">
      <span className="figure-value">{children}</span> <span className="figure-label">{label}</span>
    </span>
  )
}

/** A list of names and values, for example in the inspector. */
export function Properties({ items }: { readonly items: readonly (readonly [string, ReactNode])[] }) {
  return (
    <dl className="properties">
      {items.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  )
}
