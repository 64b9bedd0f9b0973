import { type RefObject, useEffect, useRef } from 'react'
import { useCurrentPage } from '../../../navigation/navigation.tsx'
import { usePageState } from '../../../navigation/page-state.ts'

/**
 * Moves the focus into the Produce panel when the user opens it. The focus does not move when the user returns to a tab
 * in which the panel was already open. Returns the ref for the panel.
 */
export function useFocusOnOpen(isOpen: boolean): RefObject<HTMLElement | null> {
  const panel = useRef<HTMLElement>(null)
  const { isSettled } = useCurrentPage()
  const [wasOpen, setWasOpen] = usePageState('messages.producing', false, (stored) => stored === true)
  useEffect(() => {
    if (!isSettled || isOpen === wasOpen) return
    setWasOpen(isOpen)
    if (isOpen) findElementToFocus(panel.current)?.focus()
  }, [isSettled, isOpen, wasOpen, setWasOpen])
  return panel
}

/** Returns the element to focus: the Key field or, if there is none, the "One" / "Many" switch. */
function findElementToFocus(panel: HTMLElement | null): HTMLElement | null | undefined {
  return (
    panel?.querySelector<HTMLElement>('input[aria-label="Key"]') ??
    panel?.querySelector<HTMLElement>('[role="radio"][aria-checked="true"]')
  )
}
