/**
 * The header of a page. Its title is never cut. If the tabs, the summary and the actions do not fit beside the title, they
 * move to a row of their own. If that row is too narrow as well, `PageTabs` moves tabs into "More", and an ellipsis stands
 * for the last items of the summary.
 */
import { type ReactNode, useLayoutEffect, useRef } from 'react'
import { cx } from '../../lib/cx.ts'

/** In pixels. A sentence may end in an ellipsis, but only while it still says something. */
const MIN_SENTENCE_WIDTH = 140
/** The ellipsis that stands for the items that are left out. */
const SIGN_WIDTH = 16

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
  /** The status and key statistics. An item with the class `page-extra` is shown only if there is room left. */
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
    // A claim changes the size of the summary, which an observer may not do within its own call.
    const sizes = new ResizeObserver(() => requestAnimationFrame(fit))
    // The items load their own data, so they change without a render of the header.
    const contents = new MutationObserver(fit)
    fit()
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
  summary.removeAttribute('title')
  claimRoom(
    summary,
    items.filter((item) => rank(item) > 0),
  )
  for (const item of items) {
    if (summary.scrollWidth <= summary.clientWidth) return
    item.setAttribute('data-left-out', '')
    summary.title = `${item.textContent}\n${summary.title}`.trim()
  }
}

/** The claim only grows, so that a figure that changes does not move the tools between the rows. */
function claimRoom(summary: HTMLElement, items: readonly Element[]): void {
  const gap = Number.parseFloat(getComputedStyle(summary).columnGap)
  const widthOf = (item: Element) =>
    item.matches('.truncate') ? Math.min(item.scrollWidth, MIN_SENTENCE_WIDTH) : item.scrollWidth
  const width = items.reduce((sum, item) => sum + widthOf(item) + gap, SIGN_WIDTH)
  if (width > (Number.parseFloat(summary.style.getPropertyValue('--claim')) || 0))
    summary.style.setProperty('--claim', `${width}px`)
}
