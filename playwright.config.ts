import { defineConfig } from '@playwright/test'
import { PATIENCE_MS, scaledMs } from './broker/testing/time-limits.ts'

/** Tests with the tag `@electron`, and all tests of these files. */
const MAIN_JOURNEYS = [/@electron/, /(main-tasks|restored-state)\.spec/]

/** End-to-end tests of the app, over HTTP in Chromium and in Electron. */
export default defineConfig({
  testDir: 'e2e/specs',
  fullyParallel: false,
  workers: 1,
  timeout: scaledMs(90_000),
  expect: { timeout: PATIENCE_MS },
  retries: 0,
  reporter: [['list'], ['json']],
  outputDir: 'test-results',
  projects: [
    { name: 'chromium', metadata: { host: 'http' } },
    // Both hosts show the same page, so only the main journeys also run in Electron.
    { name: 'electron', grep: MAIN_JOURNEYS, metadata: { host: 'electron' } },
    // `npm run interop` starts the cluster for these tests.
    { name: 'kafka', testDir: 'e2e/kafka', metadata: { host: 'http' } },
    { name: 'packaged', testDir: 'e2e/packaged', metadata: { host: 'electron' } },
  ],
})
