import { useEffect, useState } from 'react'
import { nowMs } from '../lib/now.ts'

/** Returns true once `maxAgeMs` milliseconds have passed since `atMs`. Returns false if `atMs` is null. */
export function useIsOutdated(atMs: number | null, maxAgeMs: number): boolean {
  const [isOutdated, setIsOutdated] = useState(false)
  useEffect(() => {
    setIsOutdated(false)
    if (atMs === null) return
    const timer = setTimeout(() => setIsOutdated(true), Math.max(0, atMs + maxAgeMs - nowMs()))
    return () => clearTimeout(timer)
  }, [atMs, maxAgeMs])
  return isOutdated
}
