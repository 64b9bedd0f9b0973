import { defineConfig } from 'vitest/config'
import { scaleTimeout, TEST_TIMEOUT_MS, WAIT_TIMEOUT_MS } from './broker/testing/time-limits.ts'
import { FILE_GROUPS, listTestFiles } from './scripts/test-tiers.ts'

/** Test files that mock a module. Each file runs in a new process. */
const ISOLATED_TESTS = new Set(['e2e/wire/supervisor.test.ts'])

const files = [...listTestFiles(FILE_GROUPS.wire), ...listTestFiles(FILE_GROUPS.integration)]

/**
 * Configures the tests that run Kafka clients against the built-in cluster. Three test files run at the same time, so a
 * test must not depend on a fixed port. Only `commands.test.ts` uses the app's default port.
 */
export default defineConfig({
  test: {
    environment: 'node',
    maxWorkers: 3,
    testTimeout: scaleTimeout(240_000),
    hookTimeout: TEST_TIMEOUT_MS,
    expect: { poll: { timeout: WAIT_TIMEOUT_MS } },
    projects: [
      // The files share their processes, so that each module is loaded only once.
      {
        extends: true,
        test: { name: 'cluster', include: files.filter((file) => !ISOLATED_TESTS.has(file)), isolate: false },
      },
      {
        extends: true,
        test: { name: 'isolated', include: files.filter((file) => ISOLATED_TESTS.has(file)) },
      },
    ],
  },
})
