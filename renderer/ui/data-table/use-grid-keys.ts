import type { KeyboardEvent } from 'react'

export interface GridKeysOptions {
  readonly rowCount: number
  readonly pageSize: number
  /** -1 if no row is active. */
  readonly activeIndex: number
  readonly onMove: (index: number, extendsSelection: boolean) => void
  readonly onOpen?: ((index: number) => void) | undefined
  readonly onPreview?: ((index: number) => void) | undefined
  readonly onToggle?: ((index: number) => void) | undefined
  readonly onSelectAll?: (() => void) | undefined
  /** Called when the user presses Escape. Undefined if nothing is selected. */
  readonly onClearSelection?: (() => void) | undefined
  readonly onMenu?: ((index: number) => void) | undefined
  readonly onCopy?: ((index: number) => void) | undefined
}

/**
 * Returns the `keydown` handler of a grid. The arrow keys, `PageUp`, `PageDown`, `Home` and `End` change the active
 * row. `Enter` opens the row, `Space` previews it, and `X` selects it. `Shift` with an arrow key extends the selection.
 */
export function createGridKeyHandler(options: GridKeysOptions): (event: KeyboardEvent) => void {
  return (event) => {
    if (event.target !== event.currentTarget) return
    const isHandled = handleNavigationKey(event, options) || handleActionKey(event, options)
    // Preventing the default also stops the global keyboard shortcuts from handling the key.
    if (isHandled) event.preventDefault()
  }
}

function handleNavigationKey(event: KeyboardEvent, options: GridKeysOptions): boolean {
  const { rowCount, pageSize, activeIndex, onMove } = options
  if (rowCount === 0 || event.altKey || event.ctrlKey || event.metaKey) return false
  const target = getTargetIndex(event.key, { rowCount, pageSize, activeIndex })
  if (target === null) return false
  onMove(Math.min(rowCount - 1, Math.max(0, target)), event.shiftKey)
  return true
}

function getTargetIndex(
  key: string,
  gridState: { readonly rowCount: number; readonly pageSize: number; readonly activeIndex: number },
): number | null {
  switch (key) {
    case 'ArrowDown':
      return gridState.activeIndex + 1
    case 'ArrowUp':
      return gridState.activeIndex - 1
    case 'PageDown':
      return gridState.activeIndex + gridState.pageSize
    case 'PageUp':
      return gridState.activeIndex - gridState.pageSize
    case 'Home':
      return 0
    case 'End':
      return gridState.rowCount - 1
    default:
      return null
  }
}

function handleActionKey(event: KeyboardEvent, options: GridKeysOptions): boolean {
  const index = options.activeIndex
  const hasModifier = event.ctrlKey || event.metaKey
  if (hasModifier && event.key === 'a') return callIfDefined(options.onSelectAll)
  if (event.key === 'Escape') return callIfDefined(options.onClearSelection)
  if (index < 0) return false
  if (hasModifier) return event.key === 'c' && hasNoTextSelected() && callIfDefined(options.onCopy, index)
  if (event.key === 'Enter') return callIfDefined(options.onOpen, index)
  if (event.key === ' ') return callIfDefined(options.onPreview ?? options.onToggle, index)
  if (event.key === 'x') return callIfDefined(options.onToggle, index)
  if (event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey))
    return callIfDefined(options.onMenu, index)
  return false
}

function callIfDefined<A extends unknown[]>(action: ((...args: A) => void) | undefined, ...args: A): boolean {
  if (action === undefined) return false
  action(...args)
  return true
}

function hasNoTextSelected(): boolean {
  return (document.getSelection()?.toString() ?? '') === ''
}
