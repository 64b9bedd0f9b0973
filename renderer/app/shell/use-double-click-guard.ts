import { useEffect } from 'react'
import { createDoubleClickGuard } from './double-click-guard.ts'

const LINK_OR_ROW_SELECTOR = 'a[href], [role="row"]'

/** Ignores the second click of a double click if the first click opened another page. */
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
      })
      // The second click can arrive while the linked page is still loading. Prevent the default action in that case
      // too, so that the double click does not select a word.
      if (isForPreviousPage || (event.detail > 1 && linkOrRow instanceof HTMLAnchorElement))
        event.preventDefault()
    }
    const onClick = (event: MouseEvent) => {
      if (!isForPreviousPage) return
      event.preventDefault()
      event.stopPropagation()
    }
    document.addEventListener('mousedown', onMouseDown, true)
    document.addEventListener('click', onClick, true)
    document.addEventListener('dblclick', onClick, true)
    return () => {
      document.removeEventListener('mousedown', onMouseDown, true)
      document.removeEventListener('click', onClick, true)
      document.removeEventListener('dblclick', onClick, true)
    }
  }, [])
}
