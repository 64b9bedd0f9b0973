/** A press of the mouse button. */
export interface MousePress {
  /** 1 for a single click, 2 for the second click of a double click. */
  readonly clickCount: number
  /** True if the click hit a link or a table row. Such a click can open another page. */
  readonly isOnLinkOrRow: boolean
  /** Path of the current page. */
  readonly path: string
}

interface DoubleClickGuard {
  /** Returns true for the second click of a double click whose first click opened another page. */
  isForPreviousPage(press: MousePress): boolean
}

/**
 * Detects double clicks on links and table rows. The first click opens a page; without this guard, the second click
 * would select text or press a button on the new page.
 */
export function createDoubleClickGuard(): DoubleClickGuard {
  let firstClickPath: string | null = null
  return {
    isForPreviousPage: ({ clickCount, isOnLinkOrRow, path }) => {
      if (clickCount > 1) return firstClickPath !== null && firstClickPath !== path
      firstClickPath = isOnLinkOrRow ? path : null
      return false
    },
  }
}
