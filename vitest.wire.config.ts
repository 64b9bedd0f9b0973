import { defineConfig } from 'vitest/config'
import { scaleTimeout, TEST_TIMEOUT_MS, WAIT_TIMEOUT_MS } from './broker/testing/time-limits.ts'
import { listProjects } from './scripts/test-runner/test-projects.ts'

/**
 * Configures the tests that run Kafka clients against the built-in cluster. Several test files run at the same time, so
 * a test must not depend on a fixed port. Only `commands.test.ts` uses the app's default port.
 */
export default defineConfig({
  test: {
    environment: 'node',
    maxWorkers: 3,
    testTimeout: scaleTimeout(240_000),
    hookTimeout: TEST_TIMEOUT_MS,
    expect: { poll: { timeout: WAIT_TIMEOUT_MS } },
    projects: listProjects('cluster'),
  },
})
