/** Runs code of a test in the main process of Electron. */
import type { ElectronApplication, JSHandle } from 'playwright'

type Task<Argument, Result> = (electron: typeof Electron.CrossProcessExports, argument: Argument) => Result

export interface MainProcess {
  /** The task is sent as text, so it sees only its parameters. */
  evaluate<Result, Argument = undefined>(
    task: Task<Argument, Result>,
    argument?: Argument,
  ): Promise<Awaited<Result>>
  waitForExit(): Promise<void>
}

/**
 * Playwright's own `evaluate` interrupts the app between any two steps of its code. If that happens just after Node has
 * found the queue of `process.nextTick` empty, and the task adds to it, Node stops running that queue. The app then
 * opens no connection and cannot quit. So a task first waits until the interrupted code has ended.
 */
export function openMainProcess(app: ElectronApplication): MainProcess {
  return {
    evaluate: async (task, argument) => {
      const handle: JSHandle = await app.evaluateHandle(`(${task.toString()})`)
      return app.evaluate(
        async (electron, call) => {
          await Promise.resolve()
          return call.task(electron, call.argument)
        },
        { task: handle, argument },
      )
    },
    waitForExit: () => app.waitForEvent('close'),
  }
}
