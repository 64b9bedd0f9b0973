import os from 'node:os'
import { configDefaults, defineConfig } from 'vitest/config'
import { PATIENCE_MS, TEST_LIMIT_MS } from './broker/testing/time-limits.ts'

/** Tests that replace a module or measure the memory of their thread. Each of them runs in a new thread. */
const ISOLATED_TESTS = [
  'broker/wire/compression/portable-decoders.test.ts',
  'broker/node/fetch-memory.test.ts',
]

export default defineConfig({
  test: {
    environment: 'node',
    pool: 'threads',
    // More files than cores: some tests wait for timers, and leave their core to others.
    maxWorkers: os.availableParallelism() + 1,
    testTimeout: TEST_LIMIT_MS,
    hookTimeout: TEST_LIMIT_MS,
    expect: { poll: { timeout: PATIENCE_MS } },
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: ['{contract,broker,electron,scripts,renderer,resources}/**/*.test.ts'],
          // Tests of services with a real cluster run with those of Kafka clients: see vitest.wire.config.ts.
          exclude: [...configDefaults.exclude, '**/*.integration.test.ts', ...ISOLATED_TESTS],
          // Imports have no side effects, so a thread loads each module only once.
          isolate: false,
        },
      },
      { extends: true, test: { name: 'isolated', include: ISOLATED_TESTS } },
    ],
  },
})
