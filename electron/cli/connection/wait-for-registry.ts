/** Lets a command outlast a schema registry that is slow, busy or away, and says so on stderr. */
import { systemClock, systemRandom, waitOutOutage } from '#broker/system'
import { AppError } from '#contract/errors'
import type { Terminal } from '../terminal/terminal.ts'

/** Repeats a call that asks the registry before it changes anything. */
export function waitForRegistry<Result>(terminal: Terminal, call: () => Promise<Result>): Promise<Result> {
  return waitOutOutage(call, {
    clock: systemClock,
    random: systemRandom,
    signal: terminal.signal,
    onWait: createWaitReporter(terminal),
    describe: (error) =>
      error instanceof AppError && error.detail['isRegistryOutage'] === true ? error.message : null,
  })
}

/** Returns a function that prints why a command waits, once for each cause. */
export function createWaitReporter(terminal: Terminal): (reason: string | null | undefined) => void {
  let lastReason: string | null | undefined
  return (reason) => {
    if (reason && reason !== lastReason) terminal.note(reason)
    lastReason = reason
  }
}
