import { defineConfig } from '@playwright/test'
import { scaleTimeout, WAIT_TIMEOUT_MS } from './broker/testing/time-limits.ts'

/** Selects the main user flows: tests with the tag `@electron` or `@desktop`, and all tests in the two spec files named here. */
const MAIN_USER_FLOWS = [/@electron|@desktop/, /(main-tasks|restored-state)\.spec/]

/** End-to-end tests of the app, over HTTP in Chromium and in Electron. */
export default defineConfig({
  testDir: 'e2e/ui',
  // Node loads the files itself. Playwright's Babel takes several times as long for the Kafka client that most tests import.
  build: { external: ['**/*.ts'] },
  fullyParallel: false,
  // One app and its page do not keep two cores busy.
  workers: 2,
  timeout: scaleTimeout(90_000),
  expect: { timeout: WAIT_TIMEOUT_MS },
  // Otherwise, a click on something that never appears waits for the whole time of its test.
  use: { actionTimeout: 2 * WAIT_TIMEOUT_MS },
  reporter: [['list'], ['json']],
  projects: [
    // Tests with the tag `@desktop` need Electron.
    { name: 'chromium', grepInvert: /@desktop/ },
    // The UI is the same in the browser and in Electron, so only the main user flows are repeated in Electron.
    { name: 'electron', grep: MAIN_USER_FLOWS },
    // `npm run interop` starts the cluster for these tests.
    { name: 'kafka', testDir: 'e2e/interop/ui' },
    { name: 'packaged', testDir: 'e2e/install/packaged' },
    // Playwright empties the output directory before each run, so separate directories keep the earlier failures.
  ].map((project) => ({ ...project, outputDir: `test-results/${project.name}` })),
})
