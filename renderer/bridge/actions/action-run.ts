/** One run of an action: its signal, the steps that it has completed, and what the user is told after cancelling it. */

import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import type { Store } from '../../lib/create-store.ts'
import {
  addAction,
  removeAction,
  runningActions,
  updateAction,
  waitForAction,
} from '../../ui/actions/running-actions.ts'
import type { BackendConnectionState } from '../backend-connection.ts'
import { createActionClient } from './action-client.ts'
import { READING_STEP } from './steps.ts'

export interface ActionContext {
  /** The only client with mutations. Its calls are aborted when the user cancels. */
  readonly client: AppClient
  readonly signal: AbortSignal
}

export class ActionRun {
  readonly #controller = new AbortController()
  readonly #id = addAction({ cancel: () => this.cancel(), dismiss: () => this.#dismiss() })
  readonly #doneSteps = new Set<string>()
  #state: 'running' | 'succeeded' | 'ended' = 'running'

  get isEnded(): boolean {
    return this.#state === 'ended'
  }

  cancel(): void {
    if (this.isEnded || this.#controller.signal.aborted) return
    this.#controller.abort(new AppError('cancelled', 'The action was cancelled.'))
    updateAction(this.#id, { isCancelled: true })
    if (this.#state === 'succeeded') this.#reportDoneSteps('')
  }

  /** True if the error only confirms that the user has cancelled the run. */
  isCancellation(error: unknown): boolean {
    return this.#controller.signal.aborted && error instanceof AppError && error.code === 'cancelled'
  }

  async perform<Result>(
    connection: Store<BackendConnectionState>,
    run: (context: ActionContext) => Promise<Result> | Result,
  ): Promise<Result> {
    const { signal } = this.#controller
    const onStep = (step: string, request: Promise<unknown>) => {
      updateAction(this.#id, { step })
      void request
        .then(
          () => step !== READING_STEP && this.#doneSteps.add(step),
          () => {}, // the action receives the error
        )
        .then(() => updateAction(this.#id, { step: null }))
    }
    try {
      const result = await run({ client: createActionClient({ connection, signal, onStep }), signal })
      if (this.#doneSteps.size === 0) signal.throwIfAborted()
      if (signal.aborted) this.#reportDoneSteps('')
      // The dialog usually closes after a success, so the user reads its notice first.
      await waitForAction(this.#id, ({ notice, dialogId }) => notice === null || dialogId === null)
      this.#state = 'succeeded'
      return result
    } catch (error) {
      if (this.isCancellation(error)) this.#reportDoneSteps(' The remaining steps were cancelled.')
      else updateAction(this.#id, { hasFailed: true })
      throw error
    }
  }

  /** `unseenFailure` is the message of an error whose page or dialog is gone. */
  end(unseenFailure: string | null): void {
    this.#state = 'ended'
    if (unseenFailure !== null) updateAction(this.#id, { notice: unseenFailure })
    else if (runningActions.get().get(this.#id)?.notice === null) removeAction(this.#id)
  }

  #reportDoneSteps(ending: string): void {
    if (this.#doneSteps.size === 0) return
    const steps = new Intl.ListFormat('en').format(this.#doneSteps)
    updateAction(this.#id, {
      notice: `It was too late to cancel. Loupe has already carried out the request to ${steps}.${ending}`,
    })
  }

  #dismiss(): void {
    if (this.isEnded) removeAction(this.#id)
    else updateAction(this.#id, { notice: null })
  }
}
