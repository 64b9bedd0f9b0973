/**
 * Time limits for tests. Only failed tests reach a limit, so the limits are long. They increase with the load of the
 * machine.
 */
import os from 'node:os'

/** Time limits grow by at most this factor. Under a higher load, tests might time out. */
const MAX_SLOWNESS = 10

/** How many times slower this machine is than an idle machine. 1 if the system does not report its load. */
const slowness = Math.min(MAX_SLOWNESS, Math.max(1, (os.loadavg()[0] ?? 0) / os.availableParallelism()))

/** Scales a limit for an idle machine to this machine. */
export function scaledMs(idleMs: number): number {
  return Math.round(idleMs * slowness)
}

/** Time limit for one response or event. */
export const PATIENCE_MS = scaledMs(20_000)

/** Time limit for one test or its setup. */
export const TEST_LIMIT_MS = scaledMs(120_000)
