/**
 * Restores the scroll positions of lists and pages after the user switches tabs or reloads. A `ScrollMemoryContext`
 * stores the positions.
 */
import { createContext, type RefObject, useContext, useEffect, useLayoutEffect, useRef } from 'react'

export interface ScrollMemory {
  readonly read: (name: string) => number
  readonly write: (name: string, scrollTop: number) => void
}

export const ScrollMemoryContext = createContext<ScrollMemory | null>(null)

const SAVE_DELAY_MS = 200

/** Saves the scroll position of `element` under `name`, and restores it when the element has enough content. */
export function useScrollMemory(element: RefObject<HTMLElement | null>, name: string | null): void {
  const memory = useContext(ScrollMemoryContext)
  const pendingScrollTop = useRef(0)
  useLayoutEffect(() => {
    pendingScrollTop.current = name === null ? 0 : (memory?.read(name) ?? 0)
  }, [memory, name])
  // Retry after each render, because the element cannot scroll to the saved position until its content has loaded.
  useLayoutEffect(() => {
    const savedScrollTop = pendingScrollTop.current
    if (savedScrollTop === 0 || element.current === null) return
    element.current.scrollTop = savedScrollTop
    if (element.current.scrollTop >= savedScrollTop - 1) pendingScrollTop.current = 0
  })
  useEffect(() => {
    const scroller = element.current
    if (memory === null || name === null || scroller === null) return
    return trackScrollPosition(scroller, {
      isRestorePending: () => pendingScrollTop.current > 0,
      onUserInput: () => {
        pendingScrollTop.current = 0
      },
      save: (scrollTop) => memory.write(name, scrollTop),
    })
  }, [element, memory, name])
}

interface SaveOptions {
  /** True until the saved position is restored. */
  readonly isRestorePending: () => boolean
  readonly onUserInput: () => void
  readonly save: (scrollTop: number) => void
}

const USER_INPUT_EVENTS = ['wheel', 'pointerdown', 'keydown'] as const

/**
 * Saves the position after scrolling stops, and before the window closes or reloads. Returns a function that stops
 * saving.
 */
function trackScrollPosition(
  scroller: HTMLElement,
  { isRestorePending, onUserInput, save }: SaveOptions,
): () => void {
  let unsavedScrollTop: number | null = null
  let timer: ReturnType<typeof setTimeout> | undefined
  const flush = () => {
    clearTimeout(timer)
    if (unsavedScrollTop !== null) save(unsavedScrollTop)
    unsavedScrollTop = null
  }
  const onScroll = () => {
    if (isRestorePending()) return
    unsavedScrollTop = scroller.scrollTop
    clearTimeout(timer)
    timer = setTimeout(flush, SAVE_DELAY_MS)
  }
  scroller.addEventListener('scroll', onScroll, { passive: true })
  for (const type of USER_INPUT_EVENTS) scroller.addEventListener(type, onUserInput, { passive: true })
  window.addEventListener('pagehide', flush)
  return () => {
    flush()
    scroller.removeEventListener('scroll', onScroll)
    for (const type of USER_INPUT_EVENTS) scroller.removeEventListener(type, onUserInput)
    window.removeEventListener('pagehide', flush)
  }
}
