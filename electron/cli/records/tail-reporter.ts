import type { Caveat } from '#contract/caveat'
import { createWaitReporter } from '../connection/wait-for-registry.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { describeCaveat } from '../watch-caveats.ts'
import type { ReadProgress } from './read-records.ts'

/** For these, another message is another event. For all others, it is only a count that has grown. */
const EVENT_CODES: readonly Caveat['code'][] = ['unreadable', 'replaced', 'truncated']

interface TailOptions {
  /** What was printed before the tail. */
  readonly reported?: readonly Caveat[] | undefined
  readonly print?: (caveat: Caveat) => void
}

/** Returns a function that prints what a live tail waits for, and each of its caveats when it begins to hold. */
export function createTailReporter(
  terminal: Terminal,
  { reported = [], print = (caveat) => terminal.note(describeCaveat(caveat)) }: TailOptions,
) {
  const toKey = ({ code, message }: Caveat) => (EVENT_CODES.includes(code) ? message : code)
  const reportWait = createWaitReporter(terminal)
  const earlierKeys = new Set(reported.map(toKey))
  let knownKeys = new Set<string>()
  return ({ caveats, waitingFor }: Pick<ReadProgress, 'caveats' | 'waitingFor'>): void => {
    reportWait(waitingFor)
    for (const caveat of caveats)
      if (!earlierKeys.delete(toKey(caveat)) && !knownKeys.has(toKey(caveat))) print(caveat)
    knownKeys = new Set(caveats.map(toKey))
  }
}
