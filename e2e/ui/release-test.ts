import { IS_FULL_RUN } from '#broker/testing/full-run'
import { test } from './fixtures.ts'

/**
 * Declares a browser test that only a full run has. In a serial file, no test of the gate may depend on it. It is
 * Playwright's own function, because Playwright takes the file of a test from its caller.
 */
export const releaseTest: (title: string, body: Parameters<typeof test>[2]) => void = IS_FULL_RUN
  ? test
  : () => {}
