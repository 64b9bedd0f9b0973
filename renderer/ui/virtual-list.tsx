import { type ReactNode, type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react'

export interface VirtualListProps<T> {
  readonly label: string
  readonly items: readonly T[]
  readonly rowHeight: number
  readonly getKey: (item: T) => string | number
  readonly render: (item: T, index: number) => ReactNode
  /** If true, the list scrolls to the end when items are added. */
  readonly isFollowing?: boolean
  /** Called with false when the user scrolls away from the end, and with true when the user scrolls to the end. */
  readonly onFollowChange?: (isFollowing: boolean) => void
  readonly className?: string
}

/** Number of rows that are rendered above and below the visible rows. */
const OVERSCAN_ROWS = 10

/**
 * A list for logs and long texts. It renders only the visible rows. All rows have the same height. Use `DataTable` for
 * tables.
 */
export function VirtualList<T>(props: VirtualListProps<T>) {
  const { label, items, rowHeight, getKey, render, isFollowing = false, onFollowChange, className } = props
  const scroller = useRef<HTMLDivElement>(null)
  const { top, height } = useScrollPosition(scroller)
  const firstIndex = Math.max(0, Math.floor(top / rowHeight) - OVERSCAN_ROWS)
  const visibleItems = items.slice(firstIndex, Math.ceil((top + height) / rowHeight) + OVERSCAN_ROWS)
  const lastItem = items.at(-1)
  useEffect(() => {
    const element = scroller.current
    if (isFollowing && element !== null && lastItem !== undefined) element.scrollTop = element.scrollHeight
  }, [isFollowing, lastItem])
  const updateFollowState = () => {
    const element = scroller.current
    if (element === null || onFollowChange === undefined) return
    const isAtEnd = element.scrollHeight - element.scrollTop - element.clientHeight < rowHeight
    if (isAtEnd !== isFollowing) onFollowChange(isAtEnd)
  }
  return (
    <div
      ref={scroller}
      className={className}
      style={{ flex: 1, minHeight: 0, overflow: 'auto' }}
      role="log"
      aria-live="off"
      aria-label={label}
      tabIndex={0}
      onWheel={updateFollowState}
      onKeyUp={updateFollowState}
      onPointerUp={updateFollowState}
    >
      <div style={{ position: 'relative', height: items.length * rowHeight }}>
        {visibleItems.map((item, position) => {
          const index = firstIndex + position
          return (
            <div
              key={getKey(item)}
              style={{
                position: 'absolute',
                top: 0,
                right: 0,
                left: 0,
                height: rowHeight,
                transform: `translateY(${index * rowHeight}px)`,
              }}
            >
              {render(item, index)}
            </div>
          )
        })}
      </div>
    </div>
  )
}

/** Returns the scroll position and the viewport height of an element, in pixels. */
function useScrollPosition(scroller: RefObject<HTMLElement | null>): {
  readonly top: number
  readonly height: number
} {
  const [position, setPosition] = useState({ top: 0, height: 0 })
  useLayoutEffect(() => {
    const element = scroller.current
    if (element === null) return
    const update = () => setPosition({ top: element.scrollTop, height: element.clientHeight })
    const observer = new ResizeObserver(update)
    update()
    observer.observe(element)
    element.addEventListener('scroll', update, { passive: true })
    return () => {
      observer.disconnect()
      element.removeEventListener('scroll', update)
    }
  }, [scroller])
  return position
}
