/** Lets long work outlast a service that is slow, busy or away. */
import { backoffMs, delay, MINUTE_MS } from '../../base/index.ts'
import type { Runtime } from '../../base/runtime/index.ts'
import { findServiceError } from './service-error.ts'

/** Work that has waited this long fails with the cause. */
export const MAX_OUTAGE_MS = 15 * MINUTE_MS
const BACKOFF = { firstMs: 250, maxMs: 5_000 }

/** The options of `waitOutOutage`. */
export interface OutageOptions extends Pick<Runtime, 'clock' | 'random'> {
  readonly signal: AbortSignal
  /** Gets a sentence whenever the cause of the wait changes, and null when the wait is over. */
  readonly onWait: (reason: string | null) => void
  /** For errors that have crossed a thread, and so lost their cause. Default: `describeOutage`. */
  readonly describe?: (error: unknown) => string | null
}

/** Returns the cause of an error that can end by itself, and otherwise null. */
export function describeOutage(error: unknown): string | null {
  const cause = findServiceError(error)
  return cause?.isTemporary ? cause.message : null
}

/** Repeats `attempt` while it fails because of an outage. */
export async function waitOutOutage<Result>(
  attempt: () => Promise<Result> | Result,
  { clock, random, signal, onWait, describe = describeOutage }: OutageOptions,
): Promise<Result> {
  const deadlineMs = clock.monotonicMs() + MAX_OUTAGE_MS
  let reportedCause: string | null = null
  try {
    for (let retryIndex = 0; ; retryIndex += 1) {
      try {
        return await attempt()
      } catch (error) {
        const cause = describe(error)
        if (cause === null || clock.monotonicMs() >= deadlineMs) throw error
        if (cause !== reportedCause)
          onWait(
            `${cause.replace(/\.$/, '')}. Waiting for it for up to ${MAX_OUTAGE_MS / MINUTE_MS} minutes.`,
          )
        reportedCause = cause
        await delay(clock, backoffMs(BACKOFF, retryIndex, random), signal)
      }
    }
  } finally {
    if (reportedCause !== null) onWait(null)
  }
}
