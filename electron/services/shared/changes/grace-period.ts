/** After a cancellation, Loupe still waits a moment for what tells the outcome of a request that it has sent. */
import type { Clock } from '#broker/base/clock'

/** The user waits for the answer to Cancel, so an outcome that takes longer is reported as unknown. */
const GRACE_PERIOD_MS = 2_000

/** Runs `task` with a signal that aborts a short time after `signal`. The task must start no change. */
export async function withGracePeriod<Result>(
  { signal, clock }: { readonly signal: AbortSignal; readonly clock: Clock },
  task: (lateSignal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const controller = new AbortController()
  let cancelTimer = () => {}
  const startTimer = () => {
    cancelTimer = clock.after(GRACE_PERIOD_MS, () => controller.abort(signal.reason))
  }
  if (signal.aborted) startTimer()
  signal.addEventListener('abort', startTimer, { once: true })
  try {
    return await task(controller.signal)
  } finally {
    signal.removeEventListener('abort', startTimer)
    cancelTimer()
  }
}
