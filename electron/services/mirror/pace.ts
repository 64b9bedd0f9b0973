import { systemRuntime } from '#broker/system'

const REPORT_INTERVAL_MS = 250

/** Returns a function that tells whether the next progress report is due. */
export function createPace(): () => boolean {
  let dueAtMs = Number.NEGATIVE_INFINITY
  return () => {
    const nowMs = systemRuntime.clock.monotonicMs()
    if (nowMs < dueAtMs) return false
    dueAtMs = nowMs + REPORT_INTERVAL_MS
    return true
  }
}
