import { useEffect, useState } from 'react'
import { nowMs } from '../lib/now.ts'

/** Returns the current time, and updates it at an interval while `isTicking` is true. */
export function useNow(intervalMs: number, isTicking = true): number {
  const [now, setNow] = useState(nowMs)
  useEffect(() => {
    if (!isTicking) return
    const timer = setInterval(() => setNow(nowMs()), intervalMs)
    return () => clearInterval(timer)
  }, [intervalMs, isTicking])
  return now
}
