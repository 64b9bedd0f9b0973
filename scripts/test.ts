/**
 * Runs the tiers of `test-tiers.ts` that the arguments name. A failed step does not stop the run. Tests that cannot run
 * print SKIPPED and the reason. The last line is `N passed, N failed`, followed by `, N skipped` if any tests were
 * skipped.
 */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { runStaticChecks } from './check.ts'
import { runStep, type StepResult } from './steps.ts'
import { formatSummary, readPlaywrightReport, readVitestReport, type TestReport } from './test-reports.ts'
import { FILE_GROUPS, LONG_BATCHES, listTestFiles, TIERS, type Tier, testName } from './test-tiers.ts'
import { findChromium, findElectronRuntime, findKcat } from './test-tools.ts'

type Environment = Readonly<Record<string, string>>

const DAY_MS = 86_400_000
/** No batch of the long tier starts after this many minutes. For a CI with a time limit. */
const LAST_START_MINUTES = Number(process.env['LOUPE_LAST_START_MINUTES'] ?? Number.POSITIVE_INFINITY)

const args = process.argv.slice(2)
const tiers = TIERS.filter((tier) => args.includes(tier))
if (tiers.length === 0 || tiers.length < args.length) {
  process.stderr.write('This command takes no arguments. CONTRIBUTING.md explains how to run single tests.\n')
  process.exit(2)
}

const reportFolder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-test-'))
const reports: TestReport[] = []
const kcat = findKcat()
// Each test that needs kcat counts as skipped in its own report.
if (kcat.path === null) process.stdout.write(`\nSKIPPED kcat tests: ${kcat.reason}\n`)
const chromium = findChromium()

for (const tier of tiers) await runTier(tier)

fs.rmSync(reportFolder, { recursive: true })
process.stdout.write(formatSummary(reports))
process.exitCode = reports.some(({ failures }) => failures.length > 0) ? 1 : 0

async function runTier(tier: Tier): Promise<void> {
  const env = { LOUPE_TEST_TIER: tier, LOUPE_KCAT: kcat.path ?? '' }
  if (tier === 'long') return runLongTier({ ...env, LOUPE_BUNDLED_WORKERS: '1' })
  if (tier === 'fast') {
    for (const result of await runStaticChecks()) countStep(result)
    await runVitest('unit tests', 'vitest.config.ts')
    if (chromium.path === null) countSkipped('component tests', chromium.reason)
    else await runVitest('component tests', 'vitest.components.config.ts')
  }
  await runVitest(`${tier} tests with a cluster`, 'vitest.wire.config.ts', {
    env: { ...env, LOUPE_BUNDLED_WORKERS: '1' },
  })
  const browserStep = `${tier} tests in Chromium`
  if (chromium.path === null) countSkipped(browserStep, chromium.reason)
  else await runPlaywright(browserStep, 'chromium', { ...env, LOUPE_CHROMIUM: chromium.path })
  if (tier === 'slow') await runElectronTests()
}

/** Each day, another batch is first, so that every batch gets its turn if the time is short. */
async function runLongTier(env: Environment): Promise<void> {
  const first = Math.floor(Date.now() / DAY_MS) % LONG_BATCHES.length
  const files = Object.values(FILE_GROUPS).flatMap((group) => listTestFiles(group, 'long'))
  for (const batch of [...LONG_BATCHES.slice(first), ...LONG_BATCHES.slice(0, first)]) {
    const name = `long tests ${batch.join(' ')}`
    const batchFiles = files.filter((file) => batch.includes(testName(file)))
    if (performance.now() > LAST_START_MINUTES * 60_000)
      countSkipped(name, `the ${LAST_START_MINUTES} minutes of LOUPE_LAST_START_MINUTES were over`)
    else await runVitest(name, 'vitest.wire.config.ts', { env, files: batchFiles })
  }
}

async function runElectronTests(): Promise<void> {
  const electron = findElectronRuntime()
  if (electron.path === null) return countSkipped('tests in Electron', electron.reason)
  const env = { ELECTRON_OVERRIDE_DIST_PATH: electron.path, LOUPE_XVFB: electron.xvfbPath }
  await runPlaywright('tests in Electron', 'electron', env)
  if (process.platform !== 'linux') return countSkipped('the packaged app', 'this test runs on Linux only')
  const installerFlags = process.env['LOUPE_TEST_INSTALLERS'] ? ['--installers'] : []
  const packageResult = await runStep('package', ['node', 'scripts/package.ts', ...installerFlags], env)
  countStep(packageResult)
  if (packageResult.isOk) await runPlaywright('the packaged app', 'packaged', env)
}

async function runVitest(
  name: string,
  config: string,
  { env = {}, files = [] }: { readonly env?: Environment; readonly files?: readonly string[] } = {},
): Promise<void> {
  const file = path.join(reportFolder, `${name}.json`.replaceAll(' ', '-'))
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile=${file}`]
  countRun(
    await runStep(name, ['vitest', 'run', `--config=${config}`, ...reporters, ...files], env),
    readVitestReport(file),
  )
}

async function runPlaywright(name: string, project: string, env: Environment): Promise<void> {
  const file = path.join(reportFolder, `${name}.json`)
  const result = await runStep(name, ['playwright', 'test', `--project=${project}`, '--retries=1'], {
    ...env,
    PLAYWRIGHT_JSON_OUTPUT_NAME: file,
  })
  countRun(result, readPlaywrightReport(file))
}

/** A runner can fail without a failed test, for example after an unhandled error. This counts as one failure. */
function countRun(result: StepResult, report: TestReport): void {
  reports.push(report)
  if (!result.isOk && report.failures.length === 0) countStep(result)
}

/** Counts a step as one test. */
function countStep({ name, isOk }: StepResult): void {
  reports.push({ passedCount: isOk ? 1 : 0, failures: isOk ? [] : [name], skips: [], flakes: [] })
}

function countSkipped(name: string, reason: string): void {
  reports.push({ passedCount: 0, failures: [], skips: [`${name}: ${reason}`], flakes: [] })
}
