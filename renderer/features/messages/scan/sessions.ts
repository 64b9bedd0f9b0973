/** Holds one scan session per open tab. A session's records stay in memory until its tab closes. */
import { onTabClosed } from '../../../navigation/page-state.ts'
import { ScanSession } from './scan-session.ts'

/** Maximum number of tabs whose records are kept. The records of the least recently used tab are removed first. */
const MAX_SESSIONS = 12

const sessions = new Map<string, ScanSession>()
/** Identifies the masking rules that applied when the sessions read their records. */
let sessionsMaskingKey = ''

onTabClosed((path) => {
  sessions.get(path)?.clear()
  sessions.delete(path)
})

/** Returns the scan session of the tab with this path. When the masking rules change, all sessions are discarded. */
export function getOrCreateSession(path: string, maskingKey: string): ScanSession {
  if (maskingKey !== sessionsMaskingKey) {
    // Clear the sessions in a microtask. This function runs while React renders, and a store must not change during a
    // render.
    for (const outdatedSession of sessions.values()) queueMicrotask(() => outdatedSession.clear())
    sessions.clear()
    sessionsMaskingKey = maskingKey
  }
  const session = sessions.get(path) ?? new ScanSession()
  sessions.delete(path)
  sessions.set(path, session)
  const [leastRecentlyUsed] = sessions
  if (sessions.size > MAX_SESSIONS && leastRecentlyUsed !== undefined) {
    leastRecentlyUsed[1].clear()
    sessions.delete(leastRecentlyUsed[0])
  }
  return session
}
