import { KafkaError } from '../../protocol/index.ts'
import type { ClientCore } from '../client-core.ts'
import { backoffMs } from '../retry.ts'

/** Connects the background tasks of a consumer to its `poll` call. */
export interface TaskContext {
  readonly core: ClientCore
  /** Wakes the waiting `poll` call. */
  readonly onChange: () => void
  /** Receives an error that a retry cannot fix. The next `poll` rejects with it. */
  readonly onError: (error: Error) => void
}

/** One kind of background work of a consumer. At most one run is in progress, and a backoff follows a failed run. */
export class BackgroundTask {
  readonly #context: TaskContext
  #run: Promise<void> | null = null
  #cancelController = new AbortController()
  #backoffEndMs = 0
  #failedRunCount = 0

  constructor(context: TaskContext) {
    this.#context = context
  }

  /** Resolves when the current run ends; it never rejects. Null if no run is in progress. */
  get run(): Promise<void> | null {
    return this.#run
  }

  /** Starts a run, unless one is in progress. During a backoff, returns the time at which it ends, else `Infinity`. */
  start(task: (signal: AbortSignal) => Promise<void>): number {
    const { core, onChange, onError } = this.#context
    const { clock, random } = core.runtime
    if (this.#run !== null) return Number.POSITIVE_INFINITY
    if (clock.monotonicMs() < this.#backoffEndMs) return this.#backoffEndMs
    this.#cancelController = new AbortController()
    const { signal } = this.#cancelController
    this.#run = task(signal)
      .then(() => {
        this.#failedRunCount = 0
      })
      .catch((error: unknown) => {
        if (signal.aborted) return
        const isTemporary =
          error instanceof KafkaError && (error.isRetriable || error.errorName === 'BROKER_NOT_AVAILABLE')
        if (isTemporary) core.logger.warn('retrying after a temporary error', { reason: error.message })
        else onError(error instanceof Error ? error : new KafkaError('UNKNOWN_SERVER_ERROR'))
        this.#backoffEndMs = clock.monotonicMs() + backoffMs(this.#failedRunCount, random)
        this.#failedRunCount += 1
      })
      .finally(() => {
        this.#run = null
        onChange()
      })
    return Number.POSITIVE_INFINITY
  }

  /** Aborts the current run, and ignores its error. */
  cancel(): void {
    this.#cancelController.abort(new KafkaError('NETWORK_EXCEPTION', 'The task was cancelled'))
  }
}
