/** The scans of all open tabs. Their records stay in memory until the tab closes. */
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

/** Returns the scan of the tab with this path. When the masking settings change, all scans are discarded. */
export function sessionOf(path: string, maskingKey: string): ScanSession {
  if (maskingKey !== sessionsMaskingKey) {
    // Deferred, because this function runs during rendering, when stores must not change.
    for (const outdated of sessions.values()) queueMicrotask(() => outdated.clear())
    sessions.clear()
    sessionsMaskingKey = maskingKey
  }
  const session = sessions.get(path) ?? new ScanSession()
  sessions.delete(path)
  sessions.set(path, session)
  const [oldest] = sessions
  if (sessions.size > MAX_SESSIONS && oldest !== undefined) {
    oldest[1].clear()
    sessions.delete(oldest[0])
  }
  return session
}
