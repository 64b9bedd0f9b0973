/** Stops waiting for shared work when the signal aborts. The work itself continues. */
export function raceAbort<Result>(work: Promise<Result>, signal: AbortSignal | undefined): Promise<Result> {
  return new Promise((resolve, reject) => {
    const onAbort = () => reject(signal?.reason)
    if (signal?.aborted) onAbort()
    signal?.addEventListener('abort', onAbort, { once: true })
    void work.then(resolve, reject).finally(() => signal?.removeEventListener('abort', onAbort))
  })
}
