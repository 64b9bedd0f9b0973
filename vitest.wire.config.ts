import { defineConfig } from 'vitest/config'
import { scaleTimeout, TEST_TIMEOUT_MS, WAIT_TIMEOUT_MS } from './broker/testing/time-limits.ts'

/** Configures the tests that run Kafka clients against the built-in cluster. The test files run sequentially. */
export default defineConfig({
  test: {
    include: ['e2e/wire/**/*.test.ts', '{broker,electron}/**/*.integration.test.ts'],
    environment: 'node',
    fileParallelism: false,
    testTimeout: scaleTimeout(240_000),
    hookTimeout: TEST_TIMEOUT_MS,
    expect: { poll: { timeout: WAIT_TIMEOUT_MS } },
  },
})
