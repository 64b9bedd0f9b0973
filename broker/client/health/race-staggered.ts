import type { Clock } from '../../base/index.ts'

/** After the first wait, each further wait is half as long, down to this. */
const MIN_STAGGER_MS = 100

interface RaceOptions {
  readonly clock: Clock
  /** How long the first attempt runs alone. With an infinite time, the attempts run one after another. */
  readonly staggerMs: number
  /** An error that ends the race, because the other attempts would fail in the same way. */
  readonly isFatal?: (error: unknown) => boolean
}

/**
 * Returns the result of the first attempt that succeeds. The next attempt starts when one fails or takes too long, and the
 * earlier ones continue. If all fail, rejects with an AggregateError that has their errors in the order of `attempts`.
 */
export function raceStaggered<Result>(
  attempts: readonly (() => Promise<Result>)[],
  { clock, staggerMs, isFatal }: RaceOptions,
): Promise<Result> {
  return new Promise((resolve, reject) => {
    const errors: unknown[] = []
    let startedCount = 0
    let failedCount = 0
    let isSettled = false
    let cancelTimer = () => {}
    const settle = (finish: () => void) => {
      isSettled = true
      cancelTimer()
      finish()
    }
    const startNext = () => {
      cancelTimer()
      const index = startedCount
      const attempt = attempts[index]
      if (isSettled) return
      if (failedCount === attempts.length) return settle(() => reject(new AggregateError(errors)))
      if (attempt === undefined) return
      startedCount += 1
      if (Number.isFinite(staggerMs) && startedCount < attempts.length)
        cancelTimer = clock.after(Math.max(MIN_STAGGER_MS, staggerMs / 2 ** index), startNext)
      attempt().then(
        (result) => settle(() => resolve(result)),
        (error: unknown) => {
          if (isFatal?.(error)) return settle(() => reject(error))
          errors[index] = error
          failedCount += 1
          startNext()
        },
      )
    }
    startNext()
  })
}
