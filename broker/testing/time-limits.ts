/**
 * Time limits for tests. A passing test never reaches a limit, so the limits can be generous. They increase with the
 * system load.
 */
import os from 'node:os'

/** Time limits grow by at most this factor. Under a higher load, tests might time out. */
const MAX_SLOWDOWN_FACTOR = 10

/** The first jobs of the queue start on an idle machine, and then share it with the others. */
const MIN_SLOWDOWN_FACTOR = process.env['LOUPE_TEST_SLOT'] === undefined ? 1 : 4

/**
 * The load average per CPU, as an estimate of how much slower tests run than on an idle machine.
 * Some systems report no load.
 */
export function measureSlowdown(): number {
  return Math.min(MAX_SLOWDOWN_FACTOR, Math.max(1, (os.loadavg()[0] ?? 0) / os.availableParallelism()))
}

const slowdownFactor = Math.max(MIN_SLOWDOWN_FACTOR, measureSlowdown())

/** Scales a time limit by the system load at startup. */
export function scaleTimeout(limitWhenIdleMs: number): number {
  return Math.round(limitWhenIdleMs * slowdownFactor)
}

/** Time limit for one response or event. */
export const WAIT_TIMEOUT_MS = scaleTimeout(20_000)

/** Time limit for one test or its setup. */
export const TEST_TIMEOUT_MS = scaleTimeout(120_000)
