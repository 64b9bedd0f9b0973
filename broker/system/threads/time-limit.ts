import vm from 'node:vm'

/** The task did not finish in time. Its side effects are not undone. */
export class TimeLimitError extends Error {
  constructor() {
    super('The task took too long')
    this.name = 'TimeLimitError'
  }
}

/**
 * Runs synchronous tasks with a timeout. Use it for tasks that could loop forever, such as a user's code or regular
 * expression.
 */
export class TimeLimiter {
  readonly #sandbox: { run: () => void } = { run: () => {} }
  readonly #context = vm.createContext(this.#sandbox)
  readonly #script = new vm.Script('run()')

  /** Runs `task` for at most `limitMs`. @throws TimeLimitError, or any error from the task. */
  run(limitMs: number, task: () => void): void {
    this.#sandbox.run = task
    try {
      this.#script.runInContext(this.#context, { timeout: limitMs })
    } catch (error) {
      // The timeout error comes from the sandbox context and fails `instanceof Error`, so check its code.
      const code: unknown =
        typeof error === 'object' && error !== null ? Reflect.get(error, 'code') : undefined
      throw code === 'ERR_SCRIPT_EXECUTION_TIMEOUT' ? new TimeLimitError() : error
    }
  }
}

/** After this many timeouts the code is not run again, so that it cannot block its thread for every record. */
const MAX_TIMEOUTS = 3

let sharedLimiter: TimeLimiter | undefined

/** Returns a function that runs each call of a user's code for at most `limitMs`, and throws `toError` after a timeout. */
export function limitCalls(
  limitMs: number,
  toError: (isStopped: boolean) => Error,
): <Result>(task: () => Result) => Result {
  let timeoutCount = 0
  return <Result>(task: () => Result) => {
    const results: Result[] = []
    try {
      sharedLimiter ??= new TimeLimiter()
      if (timeoutCount < MAX_TIMEOUTS) sharedLimiter.run(limitMs, () => results.push(task()))
    } catch (error) {
      if (!(error instanceof TimeLimitError)) throw error
      timeoutCount += 1
    }
    for (const result of results) return result
    throw toError(timeoutCount >= MAX_TIMEOUTS)
  }
}
