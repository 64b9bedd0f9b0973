import os from 'node:os'
import { configDefaults, defineConfig } from 'vitest/config'
import { TEST_TIMEOUT_MS, WAIT_TIMEOUT_MS } from './broker/testing/time-limits.ts'

/** Test files that mock a module or measure the memory of their thread. Each file runs in a new thread. */
const ISOLATED_TESTS = [
  'broker/wire/compression/portable-decoders.test.ts',
  'broker/node/fetch-memory.test.ts',
]

export default defineConfig({
  test: {
    environment: 'node',
    pool: 'threads',
    // Use more workers than cores, because a core is idle while a test waits for a timer.
    maxWorkers: os.availableParallelism() + 1,
    testTimeout: TEST_TIMEOUT_MS,
    hookTimeout: TEST_TIMEOUT_MS,
    expect: { poll: { timeout: WAIT_TIMEOUT_MS } },
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: ['{contract,broker,electron,scripts,renderer,resources}/**/*.test.ts'],
          // Integration tests need a real cluster, so they run with vitest.wire.config.ts instead.
          exclude: [...configDefaults.exclude, '**/*.integration.test.ts', ...ISOLATED_TESTS],
          // Importing a module has no side effects, so test files can share a thread and load each module only once.
          isolate: false,
        },
      },
      { extends: true, test: { name: 'isolated', include: ISOLATED_TESTS } },
    ],
  },
})
