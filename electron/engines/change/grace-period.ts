/** After a cancellation, Loupe still waits a moment for what tells the outcome of a request that it has sent. */
import type { Clock } from '#broker/base'

/** The user waits for the answer to Cancel, so an outcome that takes longer is reported as unknown. */
const GRACE_PERIOD_MS = 2_000
/** A step that is not taken back leaves work to the user, so it is worth a longer wait. */
const UNDO_PERIOD_MS = 10_000

/** Runs `task` with a signal that aborts a short time after `signal`. Only with `isUndo` may it start a change, which takes back an earlier step. */
export async function withGracePeriod<Result>(
  {
    signal,
    clock,
    isUndo,
  }: { readonly signal: AbortSignal; readonly clock: Clock; readonly isUndo?: boolean },
  task: (lateSignal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const controller = new AbortController()
  let cancelTimer = () => {}
  const startTimer = () => {
    cancelTimer = clock.after(isUndo ? UNDO_PERIOD_MS : GRACE_PERIOD_MS, () =>
      controller.abort(signal.reason),
    )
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
