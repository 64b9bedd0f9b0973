import { useRouter } from '@tanstack/react-router'
import { useLayoutEffect, useRef } from 'react'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { closeOpenTab, reopenTab, tabStore } from '../../navigation/tab-store.ts'
import type { ShellActions } from '../command-palette/use-shell-commands.ts'
import { isKey, isTyping } from '../shortcuts.ts'

export interface ShellKeys extends ShellActions {
  readonly openPalette: () => void
  /**
   * Returns a function that closes the inspector; null if the inspector is closed, or covered by a dialog or menu.
   */
  readonly closeInspector: () => (() => void) | null
}

/** Handles the global keyboard shortcuts. */
export function useShellKeys(keys: ShellKeys): void {
  const latest = useRef(keys)
  const router = useRouter()
  const openPage = useOpenPage()
  useLayoutEffect(() => {
    latest.current = keys
  }, [keys])
  // A layout effect registers the listeners before the first paint. With `useEffect`, a busy machine could miss the
  // first key press.
  useLayoutEffect(() => {
    const show = (href: string) => router.history.push(href)
    const closeActive = () => {
      const { activePath, connectionId } = tabStore.get()
      const next = activePath === null ? undefined : closeOpenTab(activePath)
      if (next !== undefined && next !== null) show(next.href)
      else if (next === null) openPage(routes.overview(connectionId))
    }
    const actions: readonly (readonly [string, () => void])[] = [
      ['mod+shift+p', () => latest.current.toggleChangesPanel()],
      ['mod+j', () => openPage(routes.activity())],
      ['mod+k', () => latest.current.openPalette()],
      ['mod+p', () => latest.current.openPalette()],
      ['mod+b', () => latest.current.toggleSideBar()],
      ['mod+i', () => latest.current.toggleInspector()],
      ['mod+w', closeActive],
      ['alt+w', closeActive],
      [
        'mod+shift+t',
        () => {
          const tab = reopenTab()
          if (tab !== null) show(tab.href)
        },
      ],
      ...Array.from({ length: 9 }, (_, index) => {
        const showTab = () => {
          const tab = tabStore.get().tabs[index]
          if (tab !== undefined) show(tab.href)
        }
        return [`alt+${index + 1}`, showTab] as const
      }),
    ]
    // An open dialog is already gone when Escape bubbles up to the window. Check for it in the capture phase, so that
    // the same key press does not also close the inspector.
    let isForDialog = false
    const onKeyDownCapture = (event: KeyboardEvent) => {
      isForDialog = event.key === 'Escape' && latest.current.closeInspector() === null
    }
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.defaultPrevented || isForDialog) return
      const action =
        actions.find(([shortcut]) => isKey(event, shortcut))?.[1] ??
        actionForUnmodifiedKey(event, latest.current)
      if (action === null || action === undefined) return
      event.preventDefault()
      action()
    }
    window.addEventListener('keydown', onKeyDownCapture, true)
    window.addEventListener('keydown', onKeyDown)
    return () => {
      window.removeEventListener('keydown', onKeyDownCapture, true)
      window.removeEventListener('keydown', onKeyDown)
    }
  }, [router, openPage])
}

/** Handles shortcuts without Ctrl, Alt or Cmd. Does nothing while the user types in a text field. */
function actionForUnmodifiedKey(event: KeyboardEvent, keys: ShellKeys): (() => void) | null {
  if (isTyping(event) || event.ctrlKey || event.metaKey || event.altKey) return null
  if (event.key === '?') return keys.openHelp
  if (event.key === 'Escape') return keys.closeInspector()
  if (event.key !== '/') return null
  const input = document.querySelector<HTMLInputElement>('[data-filter-box] input')
  if (input === null) return null
  return () => {
    input.focus()
    input.select()
  }
}
