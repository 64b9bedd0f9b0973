/** A press of the mouse button. */
export interface MousePress {
  /** 1 for a single click, 2 for the second click of a double click. */
  readonly clickCount: number
  /** True if the click hit a link or a table row. Such a click can open another page. */
  readonly isOnLinkOrRow: boolean
  /** Path of the current page. */
  readonly path: string
  /** See `countEffects`. */
  readonly effectCount: number
}

interface DoubleClickGuard {
  /** Returns true for the second click of a double click whose first click opened another page, started an action, or opened or closed a dialog. */
  isForPreviousPage(press: MousePress): boolean
}

/**
 * Detects double clicks whose first click has changed the screen. Without this guard, the second click would repeat an action,
 * or press whatever is under the pointer by then.
 */
export function createDoubleClickGuard(): DoubleClickGuard {
  let first: MousePress | null = null
  return {
    isForPreviousPage: (press) => {
      if (press.clickCount <= 1) first = press
      if (first === null) return false
      return first.effectCount !== press.effectCount || (first.isOnLinkOrRow && first.path !== press.path)
    },
  }
}
