import { type ChildProcess, fork } from 'node:child_process'
import path from 'node:path'
import type { SeedResult, SeedRun } from '../../broker/testing/simulation/run-seed.ts'

/** Real time after which a run counts as an endless loop. An ordinary run takes less than a second. */
const RUN_TIMEOUT_MS = 180_000

/** A run creates many short-lived objects and expected errors. Only `--trace` needs their stacks. */
const NODE_FLAGS = ['--min-semi-space-size=16', '--stack-trace-limit=0']

/** The failure of a seed whose two runs differ. */
export const NOT_REPEATABLE = 'a seed always gives the same run'

/** Runs seeds one at a time in a child process, so that even a crash or an endless loop names its seed. */
export class SeedRunner {
  #child: ChildProcess | null = null

  run(run: SeedRun): Promise<SeedResult> {
    this.#child ??= fork(path.join(import.meta.dirname, 'seed-worker.ts'), { execArgv: NODE_FLAGS })
    const child = this.#child
    return new Promise((resolve) => {
      const timer = setTimeout(() => child.kill('SIGKILL'), RUN_TIMEOUT_MS)
      const finish = (result: SeedResult): void => {
        clearTimeout(timer)
        child.removeAllListeners('exit')
        resolve(result)
      }
      child.once('message', finish)
      child.once('exit', () => {
        this.#child = null
        finish({
          ...run,
          failure: 'the simulator neither hangs nor crashes',
          hash: 0,
          faults: [],
          counts: {},
        })
      })
      child.send(run)
    })
  }

  /** Runs a seed twice. A difference means that some code uses real time, real random numbers or shared state. */
  async runTwice(run: SeedRun): Promise<SeedResult> {
    const first = await this.run(run)
    const second = await this.run(run)
    return first.hash === second.hash ? first : { ...first, failure: NOT_REPEATABLE }
  }

  /** Leaves out one fault after the other, as long as the same expectation fails. */
  async minimize(failed: SeedResult): Promise<SeedResult> {
    const expectationOf = ({ failure }: SeedResult): string | undefined => failure?.split(' {')[0]
    let smallest = failed
    for (const { index } of failed.faults.toReversed()) {
      const result = await this.run({ seed: failed.seed, without: [index, ...smallest.without] })
      if (expectationOf(result) === expectationOf(failed)) smallest = result
    }
    return smallest
  }

  close(): void {
    this.#child?.kill()
  }
}
