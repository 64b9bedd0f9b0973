import os from 'node:os'
import { defineConfig } from 'vitest/config'
import { TEST_TIMEOUT_MS, WAIT_TIMEOUT_MS } from './broker/testing/time-limits.ts'
import { listProjects } from './scripts/test-runner/test-projects.ts'

export default defineConfig({
  test: {
    environment: 'node',
    pool: 'threads',
    // Use more workers than cores, because a core is idle while a test waits for a timer.
    maxWorkers: os.availableParallelism() + 1,
    testTimeout: TEST_TIMEOUT_MS,
    hookTimeout: TEST_TIMEOUT_MS,
    expect: { poll: { timeout: WAIT_TIMEOUT_MS } },
    projects: listProjects('unit'),
  },
})
