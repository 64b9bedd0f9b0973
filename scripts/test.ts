/**
 * `npm test`: static checks, unit tests, component tests, tests with Kafka clients, and end-to-end tests. Tests that cannot
 * run print SKIPPED and the reason. The last line is `N passed, N failed`, followed by `, N skipped` if any tests were
 * skipped.
 */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { runStaticChecks } from './check.ts'
import { runStep } from './steps.ts'
import {
  addCounts,
  readPlaywrightReport,
  readPlaywrightSkips,
  readVitestFailures,
  readVitestReport,
  readVitestSkips,
  type TestCounts,
  ZERO_COUNTS,
} from './test-counts.ts'
import { findChromium, findElectronRuntime, findKcat } from './test-tools.ts'

const reportFolder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-test-'))
const reportPath = (name: string) => path.join(reportFolder, `${name}.json`)
let counts: TestCounts = ZERO_COUNTS

// Each static check counts as one test.
for (const { isOk } of await runStaticChecks())
  counts = addCounts(counts, { passed: isOk ? 1 : 0, failed: isOk ? 0 : 1, skipped: 0 })

await runStep('unit tests', [
  'vitest',
  'run',
  '--reporter=default',
  '--reporter=json',
  `--outputFile=${reportPath('unit')}`,
])
counts = addCounts(counts, readVitestReport(reportPath('unit')))

const kcat = findKcat()
// Each test that needs kcat counts as skipped in its own report.
if (kcat.path === null) process.stdout.write(`\nSKIPPED kcat tests: ${kcat.reason}\n`)
await runStep(
  'tests with Kafka clients',
  [
    'vitest',
    'run',
    '--config',
    'vitest.wire.config.ts',
    '--reporter=default',
    '--reporter=json',
    `--outputFile=${reportPath('wire')}`,
  ],
  { LOUPE_KCAT: kcat.path ?? '', LOUPE_BUNDLED_WORKERS: '1' },
)
counts = addCounts(counts, readVitestReport(reportPath('wire')))

const chromium = findChromium()
if (chromium.path === null) {
  reportSkipped('component tests', chromium.reason)
  reportSkipped('end-to-end tests in Chromium', chromium.reason)
} else {
  await runStep('component tests', [
    'vitest',
    'run',
    '--config',
    'vitest.components.config.ts',
    '--reporter=default',
    '--reporter=json',
    `--outputFile=${reportPath('components')}`,
  ])
  counts = addCounts(counts, readVitestReport(reportPath('components')))
  await runEndToEndTests('chromium', { LOUPE_CHROMIUM: chromium.path, LOUPE_KCAT: kcat.path ?? '' })
}

const electron = findElectronRuntime()
if (electron.path === null) reportSkipped('end-to-end tests in Electron', electron.reason)
else {
  const env = { ELECTRON_OVERRIDE_DIST_PATH: electron.path, LOUPE_XVFB: electron.xvfbPath }
  await runEndToEndTests('electron', env)
  if (process.platform === 'linux') {
    const { isOk } = await runStep('package', ['node', 'scripts/package.ts'], env)
    if (isOk) await runEndToEndTests('packaged', env)
    else counts = addCounts(counts, { passed: 0, failed: 1, skipped: 0 })
  } else reportSkipped('the packaged app', 'this test runs on Linux only')
}

const vitestReports = ['unit', 'wire', 'components'].map(reportPath)
const playwrightReports = ['chromium', 'electron', 'packaged'].map(reportPath)
const skips = [...vitestReports.flatMap(readVitestSkips), ...playwrightReports.flatMap(readPlaywrightSkips)]
process.stdout.write('\n')
for (const skip of skips) process.stdout.write(`SKIPPED ${skip}\n`)
// Print the failures again, because CI may keep only the end of the output.
for (const failure of vitestReports.flatMap(readVitestFailures)) process.stdout.write(`\nFAILED ${failure}\n`)

const skippedText = counts.skipped > 0 ? `, ${counts.skipped} skipped` : ''
process.stdout.write(`\n${counts.passed} passed, ${counts.failed} failed${skippedText}\n`)
process.exitCode = counts.failed === 0 ? 0 : 1

async function runEndToEndTests(project: string, env: Readonly<Record<string, string>>): Promise<void> {
  await runStep(`end to end in ${project}`, ['playwright', 'test', `--project=${project}`], {
    ...env,
    PLAYWRIGHT_JSON_OUTPUT_NAME: reportPath(project),
  })
  counts = addCounts(counts, readPlaywrightReport(reportPath(project)))
}

function reportSkipped(testName: string, reason: string): void {
  process.stdout.write(`\nSKIPPED ${testName}: ${reason}\n`)
  counts = addCounts(counts, { passed: 0, failed: 0, skipped: 1 })
}
