/** Gives test files the programs that they need. */
import type { Environment } from './run-job.ts'
import { createSkippedJob, type FileJobOptions, listFileJobs, type RunnerKind } from './test-jobs.ts'
import type { Job } from './test-queue.ts'
import { findChromium, findElectronRuntime, findKcat } from './test-tools.ts'

/** Returns the jobs for the files, or one that prints SKIPPED if their browser is missing. */
export function listToolJobs(
  kind: RunnerKind,
  files: readonly string[],
  options: Omit<FileJobOptions, 'env'>,
): Job[] {
  if (files.length === 0) return []
  const browser = findBrowser(kind)
  if (typeof browser === 'string') return [createSkippedJob(`${options.label} ${kind} tests`, browser)]
  // Each test that needs kcat counts as skipped in its own report.
  const env = { LOUPE_BUNDLED_WORKERS: '1', LOUPE_KCAT: findKcat().path ?? '', ...browser }
  return listFileJobs(kind, files, { ...options, env })
}

/** Returns the variables that name the browser of this kind of test, or the reason why it cannot run. */
function findBrowser(kind: RunnerKind): Environment | string {
  if (kind === 'unit' || kind === 'cluster') return {}
  if (kind === 'components' || kind === 'chromium') {
    const chromium = findChromium()
    return chromium.path === null ? chromium.reason : { LOUPE_CHROMIUM: chromium.path }
  }
  if (kind === 'packaged' && process.platform !== 'linux') return 'this test runs on Linux only'
  const electron = findElectronRuntime()
  return electron.path === null
    ? electron.reason
    : { ELECTRON_OVERRIDE_DIST_PATH: electron.path, LOUPE_XVFB: electron.xvfbPath }
}
