import { type Clock, collectInSlices } from '../../../base/index.ts'

/** Runs a generator in slices, so that the queries of this thread go on, and resolves with its return value. */
export async function runSliced<Result>(
  clock: Clock,
  work: Generator<unknown, Result>,
  signal: AbortSignal,
): Promise<Result> {
  const results: Result[] = []
  function* steps() {
    for (let step = work.next(); ; step = work.next()) {
      if (step.done === true) return void results.push(step.value)
      signal.throwIfAborted()
      yield null
    }
  }
  await collectInSlices(clock, steps())
  // The steps end only after the push.
  return results[0] as Result
}
