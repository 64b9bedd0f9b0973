/** Skips tests that cannot run on this machine, and records the reason. `npm test` prints the reason after SKIPPED. */
import type { TestOptions } from 'vitest'

declare module 'vitest' {
  interface TaskMeta {
    /** Why the test did not run. */
    skipReason?: string
  }
}

/**
 * Returns options for `it` or `describe` that skip the tests if `canRun` is false. Use it instead of `skipIf`, `runIf`
 * and `context.skip`, which put no reason in Vitest's JSON report.
 */
export function skipUnless(canRun: boolean, skipReason: string): TestOptions {
  return canRun ? {} : { skip: true, meta: { skipReason } }
}

/** Options for a test that runs only on Linux. */
export const REQUIRES_LINUX = skipUnless(process.platform === 'linux', 'this test runs on Linux only')

/** Options for a test that writes to the file descriptor of a socket. */
export const REQUIRES_SOCKET_DESCRIPTORS = skipUnless(
  process.platform !== 'win32',
  'sockets have no file descriptor on Windows',
)
