import { useRouter } from '@tanstack/react-router'
import { useEffect, useLayoutEffect, useRef } from 'react'
import { openConnectionDialog } from '../../domain/connection/connection-dialog-store.ts'
import { isTyping } from '../../lib/keys.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { closeOpenTab, popClosedTab, tabStore } from '../../navigation/tab-store.ts'
import type { ShellActions } from '../command-palette/use-shell-commands.ts'
import { matchesShortcut } from '../shortcuts.ts'

export interface ShellKeyHandlers extends ShellActions {
  readonly openPalette: () => void
  /**
   * Returns a function that closes the inspector. Returns null if the inspector is already closed, or if a dialog or
   * menu is open.
   */
  readonly getCloseInspectorAction: () => (() => void) | null
}

/** Handles the global keyboard shortcuts. */
export function useShellKeys(handlers: ShellKeyHandlers): void {
  const handlersRef = useRef(handlers)
  const router = useRouter()
  const openPage = useOpenPage()
  useLayoutEffect(() => {
    handlersRef.current = handlers
  }, [handlers])
  // A layout effect registers the listeners before the first paint. With `useEffect`, a busy machine could miss the
  // first key press.
  useLayoutEffect(() => {
    const navigate = (href: string) => router.history.push(href)
    const closeActiveTab = () => {
      const { activePath, connectionId } = tabStore.get()
      const nextTab = activePath === null ? undefined : closeOpenTab(activePath)
      if (nextTab !== undefined && nextTab !== null) navigate(nextTab.href)
      else if (nextTab === null) openPage(routes.overview(connectionId))
    }
    const shortcutActions: readonly (readonly [string, () => void])[] = [
      ['mod+shift+p', () => handlersRef.current.toggleChangesPanel()],
      ['mod+j', () => openPage(routes.activity())],
      ['mod+,', () => openPage(routes.settings())],
      ['mod+shift+n', () => openConnectionDialog(null)],
      ['mod+k', () => handlersRef.current.openPalette()],
      ['mod+p', () => handlersRef.current.openPalette()],
      ['mod+b', () => handlersRef.current.toggleSideBar()],
      ['mod+i', () => handlersRef.current.toggleInspector()],
      ['mod+w', closeActiveTab],
      ['alt+w', closeActiveTab],
      [
        'mod+shift+t',
        () => {
          const tab = popClosedTab()
          if (tab !== null) navigate(tab.href)
        },
      ],
      ...Array.from({ length: 9 }, (_, index) => {
        const showTab = () => {
          const tab = tabStore.get().tabs[index]
          if (tab !== undefined) navigate(tab.href)
        }
        return [`alt+${index + 1}`, showTab] as const
      }),
    ]
    // Escape closes an open dialog before the event bubbles up to the window. Check for a dialog in the capture phase,
    // so that the same key press does not also close the inspector.
    let shouldIgnoreEscape = false
    const onKeyDownCapture = (event: KeyboardEvent) => {
      shouldIgnoreEscape = event.key === 'Escape' && handlersRef.current.getCloseInspectorAction() === null
    }
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.defaultPrevented || shouldIgnoreEscape) return
      const action =
        shortcutActions.find(([shortcut]) => matchesShortcut(event, shortcut))?.[1] ??
        actionForUnmodifiedKey(event, handlersRef.current)
      if (action === null || action === undefined) return
      event.preventDefault()
      // A dialog belongs to its page, so the page must not change behind it.
      if (document.querySelector('.dialog-form') === null) action()
    }
    window.addEventListener('keydown', onKeyDownCapture, true)
    window.addEventListener('keydown', onKeyDown)
    return () => {
      window.removeEventListener('keydown', onKeyDownCapture, true)
      window.removeEventListener('keydown', onKeyDown)
    }
  }, [router, openPage])
  // Electron's preload script holds a shortcut of the menu bar until this message.
  useEffect(() => window.postMessage({ type: 'loupe-listens' }, '*'), [])
}

/** Returns the action for a shortcut without Ctrl, Alt or Cmd. Returns null if a text field has focus. */
function actionForUnmodifiedKey(event: KeyboardEvent, handlers: ShellKeyHandlers): (() => void) | null {
  if (isTyping(event) || event.ctrlKey || event.metaKey || event.altKey) return null
  if (event.key === '?') return handlers.openHelp
  if (event.key === 'Escape') return handlers.getCloseInspectorAction()
  if (event.key !== '/') return null
  const input = document.querySelector<HTMLInputElement>('[data-filter-box] input')
  if (input === null) return null
  return () => {
    input.focus()
    input.select()
  }
}
