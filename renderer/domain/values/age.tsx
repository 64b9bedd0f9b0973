import { useEffect, useState } from 'react'
import { formatAgo } from '#broker/data'
import { nowMs } from '../../lib/now.ts'

const UPDATE_INTERVAL_MS = 1_000

/** Shows how long ago `atMs` was, for example `Read 4 s ago`. The text is updated every second. */
export function Age({ atMs, prefix = 'Read ' }: { readonly atMs: number; readonly prefix?: string }) {
  const [now, setNow] = useState(nowMs)
  useEffect(() => {
    const timer = setInterval(() => setNow(nowMs()), UPDATE_INTERVAL_MS)
    return () => clearInterval(timer)
  }, [])
  return (
    <span>
      {prefix}
      {formatAgo(Math.max(0, now - atMs))}
    </span>
  )
}
