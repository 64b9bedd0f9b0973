/**
 * Runs the tiers of `test-tiers.ts` that the arguments name. Tests that cannot run print SKIPPED and the reason. The
 * last line is `N passed, N failed`, followed by `, N skipped` if any tests were skipped.
 */
import { createSkippedJob, listElectronJobs, listFileJobs, listStaticJobs } from './test-jobs.ts'
import { type Job, sortLongestFirst } from './test-queue.ts'
import { runTests } from './test-run.ts'
import { listTestFiles, TIERS, type Tier, tierOf } from './test-tiers.ts'
import { findChromium, findElectronRuntime, findKcat } from './test-tools.ts'

const args = process.argv.slice(2)
const tiers = TIERS.filter((tier) => args.includes(tier))
if (tiers.length === 0 || tiers.length < args.length) {
  process.stderr.write('This command takes no arguments. CONTRIBUTING.md explains how to run single tests.\n')
  process.exit(2)
}

// Each test that needs kcat counts as skipped in its own report.
const kcat = findKcat()
const chromium = findChromium()
const env = { LOUPE_BUNDLED_WORKERS: '1', LOUPE_KCAT: kcat.path ?? '', LOUPE_CHROMIUM: chromium.path ?? '' }

await runTests(sortLongestFirst(tiers.flatMap(listJobs)))

function listJobs(tier: Tier): Job[] {
  const fileJobs = (['unit', 'cluster', 'components', 'chromium'] as const).flatMap((kind) => {
    const files = listTestFiles(kind).filter((file) => tierOf(kind, file) === tier)
    const needsChromium = files.length > 0 && (kind === 'components' || kind === 'chromium')
    return needsChromium && chromium.path === null
      ? [createSkippedJob(`${tier} ${kind} tests`, chromium.reason)]
      : listFileJobs(kind, files, { label: tier, env })
  })
  return [...fileJobs, ...(tier === 'fast' ? listStaticJobs() : listDesktopJobs())]
}

function listDesktopJobs(): Job[] {
  const electron = findElectronRuntime()
  return electron.path === null
    ? [createSkippedJob('tests in Electron, and the packaged app', electron.reason)]
    : listElectronJobs({ ELECTRON_OVERRIDE_DIST_PATH: electron.path, LOUPE_XVFB: electron.xvfbPath })
}
