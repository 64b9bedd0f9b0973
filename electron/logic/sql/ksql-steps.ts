/** Decides how the editor and the command send the statements of a script. */
import type { KsqlStep } from '#contract/kafka/ksql'

/** Joins neighbouring changes into one step, so that a script with many INSERTs needs one request. */
export function joinChanges(steps: readonly KsqlStep[]): KsqlStep[] {
  const joined: KsqlStep[] = []
  for (const step of steps) {
    const last = joined.at(-1)
    if (last?.isChange === true && step.isChange) joined[joined.length - 1] = { ...last, end: step.end }
    else joined.push(step)
  }
  return joined
}
