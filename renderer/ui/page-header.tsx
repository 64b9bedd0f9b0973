/**
 * The header of a page. Its title is never cut. If the header is too narrow, the figures of the summary go first, then
 * `PageTabs` moves tabs into "More", and at last the title gets rows of its own.
 */
import { type ReactNode, useLayoutEffect, useRef } from 'react'
import { cx } from '../lib/cx.ts'

export interface PageHeaderProps {
  /** A button before the title that leads back. */
  readonly back?: ReactNode
  /** The name of the page or of the displayed object. */
  readonly title: ReactNode
  /** If true, the title uses the monospaced font. Set it for resource names, such as a topic name. */
  readonly isTitleMonospaced?: boolean
  /** A status dot, right after the title. */
  readonly status?: ReactNode
  /** A small control for the displayed object, such as a star. It follows the title and its status. */
  readonly titleAction?: ReactNode
  /** `PageTabs`, shown next to the title. If they are present, the summary moves to the right. */
  readonly views?: ReactNode
  /** The status and key statistics. A narrow header leaves them out, so nothing may depend on them. */
  readonly summary?: ReactNode
  /** Buttons at the right of the header. At most one button is primary. */
  readonly actions?: ReactNode
}

export function PageHeader(props: PageHeaderProps) {
  const { back, title, isTitleMonospaced, status, titleAction, views, summary, actions } = props
  return (
    <header className={cx('page-header', views !== undefined && 'page-header--views')}>
      <div className="page-heading">
        {back !== undefined && <div className="page-marks">{back}</div>}
        <h1 className={cx('page-title', isTitleMonospaced && 'page-title--data')}>{title}</h1>
        <div className="page-marks">
          {status}
          {titleAction}
        </div>
      </div>
      <div className="page-tools">
        {views}
        <Summary>{typeof summary === 'string' ? <span>{summary}</span> : summary}</Summary>
        <div className="page-actions">{actions}</div>
      </div>
    </header>
  )
}

function Summary({ children }: { readonly children: ReactNode }) {
  const ref = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const element = ref.current
    if (element === null) return undefined
    const fit = () => leaveOutOverflow(element)
    const sizes = new ResizeObserver(fit)
    // The items load their own data, so they change without a render of the header.
    const contents = new MutationObserver(fit)
    sizes.observe(element)
    contents.observe(element, { childList: true, characterData: true, subtree: true })
    return () => {
      sizes.disconnect()
      contents.disconnect()
    }
  }, [])
  return (
    <div className="page-summary" ref={ref}>
      {children}
    </div>
  )
}

/** Hides whole items until the rest fits: extras, then figures from the right, and links last. */
function leaveOutOverflow(summary: HTMLElement): void {
  const rank = (item: Element) =>
    item.matches('.page-extra') ? 0 : item.matches('a, button, .state') ? 2 : 1
  const items = [...summary.children].reverse().sort((left, right) => rank(left) - rank(right))
  for (const item of items) item.removeAttribute('data-left-out')
  for (const item of items) {
    if (summary.scrollWidth <= summary.clientWidth) return
    item.setAttribute('data-left-out', '')
  }
}
