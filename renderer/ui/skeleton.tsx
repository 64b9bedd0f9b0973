import { useEffect, useState } from 'react'
import './skeleton.css'

/** Delay before a skeleton appears, so that the page does not flicker if the response is fast. */
const SKELETON_DELAY_MS = 150

/** Returns true after `isOn` has been true for 150 ms. */
export function useDelayedFlag(isOn: boolean, delayMs = SKELETON_DELAY_MS): boolean {
  const [hasDelayElapsed, setHasDelayElapsed] = useState(false)
  useEffect(() => {
    if (!isOn) return
    const timer = setTimeout(() => setHasDelayElapsed(true), delayMs)
    return () => {
      clearTimeout(timer)
      setHasDelayElapsed(false)
    }
  }, [isOn, delayMs])
  return isOn && hasDelayElapsed
}

/** A grey placeholder for text that is still loading. It is invisible for the first 150 ms. */
export function Skeleton({
  width = '60%',
  height = 10,
}: {
  readonly width?: number | string
  readonly height?: number
}) {
  return <span className="skeleton" style={{ width, height }} aria-hidden="true" />
}
