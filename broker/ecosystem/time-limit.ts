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
