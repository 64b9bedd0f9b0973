import { setTimeout as sleep } from 'node:timers/promises'

/** Runs a workload at a steady pace until the result is disposed of, which throws if the workload has failed. */
export function repeat(work: () => Promise<unknown>, intervalMs: number): AsyncDisposable {
  const stop = new AbortController()
  const whenEnded = (async () => {
    while (!stop.signal.aborted) await Promise.all([work(), sleep(intervalMs)])
  })()
  whenEnded.catch(() => {}) // the disposal throws the error
  return {
    [Symbol.asyncDispose]: () => {
      stop.abort()
      return whenEnded
    },
  }
}
