/** The jobs of a test run: the static checks, and the programs that run test files. */
import path from 'node:path'
import { root } from '../steps.ts'
import { type Command, type Environment, type JobRun, runJob, toResultPath } from './run-job.ts'
import { computeCapSeconds, findKeptSeconds, type Job, packFiles } from './test-queue.ts'
import { EMPTY_REPORT, readPlaywrightReport, readVitestReport, type TestReport } from './test-reports.ts'

const LINT = ['oxlint', '--type-aware', '--deny-warnings'] as const

const STATIC_CHECKS: Readonly<Record<string, Command>> = {
  format: ['biome', 'check', '.'],
  lint: [...LINT, '.'],
  types: ['tsc', '-b'],
  'generated files': ['node', 'scripts/generate.ts', '--check'],
  'regular expressions': ['node', 'scripts/checks/check-patterns.ts'],
  'dead code': ['knip', '--cache'],
}

/**
 * `usualSeconds` is expected of a file without a kept time. A batch of `batchSeconds` is long beside the start of its
 * program, and short beside its tier. A kind without a Vitest `config` is a project of Playwright.
 */
const RUNNERS = {
  unit: { config: 'vitest.config.ts', usualSeconds: 0.4, batchSeconds: 70 },
  components: { config: 'vitest.components.config.ts', usualSeconds: 4, batchSeconds: 600 },
  cluster: { config: 'vitest.wire.config.ts', usualSeconds: 20, batchSeconds: 120 },
  chromium: { usualSeconds: 40, batchSeconds: 200 },
  electron: { usualSeconds: 60, batchSeconds: 300 },
  // One batch, because two cannot package the app at the same time.
  packaged: { usualSeconds: 60, batchSeconds: Number.POSITIVE_INFINITY },
} as const

export type RunnerKind = keyof typeof RUNNERS

/** Added to the usual time of a batch for its cap, if one of its files has no kept time and may be long. */
const UNTIMED_SPARE_SECONDS = 120

const PACKAGE_STEP = 'package'
/** An allowance, because most of this time is the download of electron-builder's tools. */
const INSTALLERS_SECONDS = 600

export function listStaticJobs(): Job[] {
  return Object.entries(STATIC_CHECKS).map(([name, command]) => ({
    name,
    expectedSeconds: findKeptSeconds(name) ?? 1,
    run: () => runStep(name, command, {}),
  }))
}

/** Checks the format, lint and types of these files alone. */
export function listFileChecks(files: readonly string[]): Job[] {
  const sources = files.filter((file) => /[.](tsx?|mjs)$/.test(file))
  const checks: [string, Command][] = [
    [
      'format of the changes',
      ['biome', 'check', '--no-errors-on-unmatched', '--files-ignore-unknown=true', ...files],
    ],
  ]
  if (sources.length > 0)
    checks.unshift([
      'lint and types of the changes',
      [...LINT, '--type-check', '--no-error-on-unmatched-pattern', ...sources],
    ])
  return checks.map(([name, command]) => ({
    name,
    expectedSeconds: 10,
    run: () => runStep(name, command, {}),
  }))
}

export interface FileJobOptions {
  /** Tells the jobs apart from others of the same kind. */
  readonly label: string
  readonly env: Environment
  /** Also runs the part of each file that the gate leaves out. */
  readonly isFullRun?: boolean
  /** True if the gate runs a part of the files, so that their full run has a time of its own. */
  readonly isAlsoInGate?: boolean
  /** How many times longer than usual the files take in this run. */
  readonly timeFactor?: number
  /** Returns the command that repeats a failure of the file. */
  readonly describeRepeat?: (file: string) => string
}

/** Packs test files of one kind into jobs. */
export function listFileJobs(
  kind: RunnerKind,
  files: readonly string[],
  { label, env, isFullRun = false, isAlsoInGate = false, timeFactor = 1, describeRepeat }: FileJobOptions,
): Job[] {
  const runner = RUNNERS[kind]
  // A file can run in two ways, and has a kept time for each.
  const toTimeName = (file: string) =>
    `${file}${kind === 'electron' ? ' in Electron' : ''}${isAlsoInGate ? ' in full' : ''}`
  const secondsOf = (file: string) => findKeptSeconds(toTimeName(file)) ?? runner.usualSeconds
  return packFiles(files, secondsOf, runner.batchSeconds).map((batch, index) => {
    const name = `${label} ${kind} ${index + 1}`
    const isTimed =
      kind === 'unit' || batch.files.every((file) => findKeptSeconds(toTimeName(file)) !== undefined)
    const spareSeconds = isTimed ? 0 : UNTIMED_SPARE_SECONDS
    const run = async (slot: number) => {
      const jobEnv = { ...env, LOUPE_TEST_SLOT: String(slot), LOUPE_FULL_RUN: isFullRun ? '1' : '' }
      const setUp = kind === 'packaged' ? await packageApp(env) : EMPTY_REPORT
      if (setUp.failures.length > 0) return setUp
      const job = {
        name,
        env: jobEnv,
        capSeconds: computeCapSeconds((batch.expectedSeconds + spareSeconds) * timeFactor),
      }
      const report = await ('config' in runner
        ? runVitest([`--config=${runner.config}`, ...batch.files.map(toFullPath)], job)
        : runPlaywright([`--project=${kind}`, ...batch.files.map(toPattern)], job))
      // A file that its program has not reported would otherwise pass without having run.
      const missingFiles = batch.files.filter((file) => !(file in report.secondsByFile))
      const failures = [...report.failures, ...missingFiles.map((file) => `${file}: has no result`)]
      const addRepeat = (failure: string) => {
        const file = batch.files.find((each) => failure.startsWith(each)) ?? batch.files.join(' ')
        return describeRepeat === undefined ? failure : `${failure}\nRepeat it: ${describeRepeat(file)}`
      }
      const times = Object.entries(report.secondsByFile).map(([file, seconds]) => [toTimeName(file), seconds])
      const secondsByFile = { ...setUp.secondsByFile, ...Object.fromEntries(times) }
      return { ...report, failures: failures.map(addRepeat), secondsByFile }
    }
    const setUpSeconds = kind === 'packaged' ? (findKeptSeconds(PACKAGE_STEP) ?? 0) : 0
    return { name, expectedSeconds: setUpSeconds + batch.expectedSeconds, run }
  })
}

export function createSkippedJob(name: string, reason: string): Job {
  return { name, expectedSeconds: 0, run: async () => ({ ...EMPTY_REPORT, skips: [`${name}: ${reason}`] }) }
}

function packageApp(env: Environment): Promise<TestReport> {
  const command = ['node', 'scripts/package.ts'] as const
  return process.env['LOUPE_TEST_INSTALLERS']
    ? runStep('installers', [...command, '--installers'], { env, usualSeconds: INSTALLERS_SECONDS })
    : runStep(PACKAGE_STEP, command, { env })
}

/** Runs a command that counts as one test. */
async function runStep(
  name: string,
  command: Command,
  {
    env = {},
    usualSeconds = findKeptSeconds(name) ?? 1,
  }: { readonly env?: Environment; readonly usualSeconds?: number },
): Promise<TestReport> {
  const { seconds, failures } = await runJob(command, {
    name,
    env,
    capSeconds: computeCapSeconds(usualSeconds),
  })
  return { ...EMPTY_REPORT, passedCount: 1 - failures.length, failures, secondsByFile: { [name]: seconds } }
}

async function runVitest(args: readonly string[], job: JobRun): Promise<TestReport> {
  const file = toResultPath(job.name, '.json')
  const flags = ['--maxWorkers=1', '--reporter=default', '--reporter=json', `--outputFile=${file}`]
  // Through Node, because the shell of Windows takes only 8,191 characters.
  const exit = await runJob(['node', 'node_modules/vitest/vitest.mjs', 'run', ...flags, ...args], job)
  return addFailedExit(readVitestReport(file), exit)
}

async function runPlaywright(args: readonly string[], job: JobRun): Promise<TestReport> {
  const file = toResultPath(job.name, '.json')
  // The line reporter names each test when it starts, so the output of a job that hangs ends with that test.
  const flags = [
    '--workers=1',
    '--retries=1',
    '--reporter=line,json',
    `--output=${toResultPath(job.name, '')}`,
  ]
  const command = ['node', 'node_modules/@playwright/test/cli.js', 'test', ...flags, ...args] as const
  const exit = await runJob(command, { ...job, env: { ...job.env, PLAYWRIGHT_JSON_OUTPUT_NAME: file } })
  return addFailedExit(readPlaywrightReport(file), exit)
}

/** A program can fail without a failed test, for example after an unhandled error. This counts as one failure. */
function addFailedExit(report: TestReport, exit: Awaited<ReturnType<typeof runJob>>): TestReport {
  return report.failures.length > 0 && !exit.hasHitCap ? report : { ...report, failures: exit.failures }
}

/** Vitest runs every file that contains a relative path, but only the one file of a full path. */
function toFullPath(file: string): string {
  return path.join(root, file)
}

/** Playwright takes regular expressions. */
function toPattern(file: string): string {
  return `${file.replaceAll('.', '[.]')}$`
}
