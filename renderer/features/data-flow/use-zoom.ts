import { type RefObject, useCallback, useEffect, useState } from 'react'
import { flushSync } from 'react-dom'

export const ZOOM_STEP = 1.25
const MIN_ZOOM = 0.1
/** Until the user zooms, the content shrinks to the available width, but not below this. */
const MIN_READABLE_ZOOM = 0.7
/** The neighbours of one node are there to be read, and not for an overview. */
const MIN_CENTRED_ZOOM = 0.9
const MAX_ZOOM = 2
/** The wheel distance that doubles the zoom. */
const WHEEL_PIXELS = 400

/** The zoom of a scrolling element. Ctrl and the wheel, or a pinch, zoom around the pointer. */
export function useZoom(
  scroller: RefObject<HTMLElement | null>,
  content: { readonly width: number; readonly height: number } | null,
  { availableWidth, isCentred }: { readonly availableWidth: number; readonly isCentred: boolean },
) {
  const [chosenZoom, setZoom] = useState<number | null>(null)
  const fittingZoom = content === null || availableWidth === 0 ? 1 : availableWidth / content.width
  const zoom =
    chosenZoom ?? Math.min(1, Math.max(isCentred ? MIN_CENTRED_ZOOM : MIN_READABLE_ZOOM, fittingZoom))
  const zoomBy = useCallback(
    (factor: number, point = { x: 0, y: 0 }) => {
      const element = scroller.current
      if (element === null) return
      const next = Math.min(MAX_ZOOM, Math.max(MIN_ZOOM, zoom * factor))
      const [x, y] = [(element.scrollLeft + point.x) / zoom, (element.scrollTop + point.y) / zoom]
      flushSync(() => setZoom(next)) // the element must have its new size before it scrolls
      element.scrollTo(x * next - point.x, y * next - point.y)
    },
    [scroller, zoom],
  )
  useEffect(() => {
    const element = scroller.current
    const onWheel = (event: WheelEvent) => {
      if (element === null || !(event.ctrlKey || event.metaKey)) return
      event.preventDefault()
      const { left, top } = element.getBoundingClientRect()
      zoomBy(2 ** (-event.deltaY / WHEEL_PIXELS), { x: event.clientX - left, y: event.clientY - top })
    }
    element?.addEventListener('wheel', onWheel, { passive: false })
    return () => element?.removeEventListener('wheel', onWheel)
  }, [scroller, zoomBy])
  const fit = () => {
    const element = scroller.current
    if (element !== null && content !== null)
      zoomBy(Math.min(1, element.clientWidth / content.width, element.clientHeight / content.height) / zoom)
  }
  return { zoom, zoomBy, fit }
}
