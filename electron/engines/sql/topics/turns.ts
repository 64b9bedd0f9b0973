import { raceAbort } from '#broker/base'

/**
 * Lets tasks that need the same thing run one after another, in the order of their arrival. Other tasks do not wait for them.
 * Unlike with `p-limit`, a task can wait for several names, and can leave the queue.
 */
export class Turns {
  /** The end of the last task that has asked for each name. */
  readonly #lastEnds = new Map<string, Promise<unknown>>()

  /** The names that a running or waiting task needs. */
  get names(): string[] {
    return [...this.#lastEnds.keys()]
  }

  /** Runs `task` after all earlier tasks with one of these names. `onWait` is called if there is one. A stop ends the wait at once. */
  async take<Result>(
    {
      names,
      signal,
      onWait,
    }: { readonly names: readonly string[]; readonly signal: AbortSignal; readonly onWait?: () => void },
    task: () => Promise<Result>,
  ): Promise<Result> {
    signal.throwIfAborted()
    const earlierEnds = names.flatMap((name) => this.#lastEnds.get(name) ?? [])
    const turn = Promise.all(earlierEnds)
    let finish = () => {}
    const ownEnd = new Promise<void>((resolve) => (finish = resolve))
    const end = Promise.all([turn, ownEnd]).then(() => {
      for (const name of names) if (this.#lastEnds.get(name) === end) this.#lastEnds.delete(name)
    })
    for (const name of names) this.#lastEnds.set(name, end)
    try {
      if (earlierEnds.length > 0) onWait?.()
      await raceAbort(turn, signal)
      return await task()
    } finally {
      finish()
    }
  }
}
