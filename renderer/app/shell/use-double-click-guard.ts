import { useEffect } from 'react'
import { watchGestures } from '../../ui/actions/gestures.ts'
import { countEffects } from '../../ui/actions/running-actions.ts'
import { createDoubleClickGuard } from './double-click-guard.ts'

const LINK_OR_ROW_SELECTOR = 'a[href], [role="row"]'

/** Ignores the second click of a double click, and the repeats of a held Enter, if the first one has changed the screen. */
export function useDoubleClickGuard(): void {
  useEffect(() => {
    const guard = createDoubleClickGuard()
    let isForPreviousPage = false
    const onMouseDown = (event: MouseEvent) => {
      const linkOrRow = event.target instanceof Element ? event.target.closest(LINK_OR_ROW_SELECTOR) : null
      isForPreviousPage = guard.isForPreviousPage({
        clickCount: event.detail,
        isOnLinkOrRow: linkOrRow !== null,
        path: window.location.hash.split('?')[0] ?? '',
        effectCount: countEffects(),
      })
      // The second click can arrive while the linked page is still loading. Prevent the default action in that case
      // too, so that the double click does not select a word.
      if (isForPreviousPage || (event.detail > 1 && linkOrRow instanceof HTMLAnchorElement))
        event.preventDefault()
      if (isForPreviousPage) event.stopPropagation()
    }
    const onClick = (event: MouseEvent) => {
      if (isForPreviousPage && event.detail > 0) ignore(event)
    }
    let effectCountAtEnter = 0
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== 'Enter') return
      if (!event.repeat) effectCountAtEnter = countEffects()
      else if (effectCountAtEnter !== countEffects()) ignore(event)
    }
    const listeners = new AbortController()
    const options = { capture: true, signal: listeners.signal }
    window.addEventListener('mousedown', onMouseDown, options)
    window.addEventListener('click', onClick, options)
    window.addEventListener('dblclick', onClick, options)
    window.addEventListener('keydown', onKeyDown, options)
    watchGestures(listeners.signal)
    return () => listeners.abort()
  }, [])
}

function ignore(event: Event): void {
  event.preventDefault()
  event.stopImmediatePropagation()
}
