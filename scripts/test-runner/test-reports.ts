/** Reads the JSON reports of Vitest and Playwright, and summarizes them. */
import fs from 'node:fs'
import path from 'node:path'
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter'
import type { JsonTestResults } from 'vitest/node'
import { root } from '../steps.ts'

/** Each entry of a list contains the file and the name of one test, and an error or a reason. */
export interface TestReport {
  readonly passedCount: number
  readonly failures: readonly string[]
  readonly skips: readonly string[]
  /** The tests that passed only on their retry. They count as passed. */
  readonly flakes: readonly string[]
  /** The elapsed time of each file that has run, by its path in the repository. */
  readonly secondsByFile: Readonly<Record<string, number>>
}

export const EMPTY_REPORT: TestReport = {
  passedCount: 0,
  failures: [],
  skips: [],
  flakes: [],
  secondsByFile: {},
}

const SLOWEST_FILE_COUNT = 10

/** The reasons to skip a test that no install can remove: the machine lacks something, or the data is not ours. */
const UNAVOIDABLE_REASONS = [
  'LOUPE_CONNECT_CASES',
  'LOUPE_KSQL_CASES',
  'LOUPE_TEST_INSTALLERS',
  'cannot share a port',
  'has no IPv6',
  'Linux on x64',
  'needs root',
  'only root',
  'there is no Electron runtime',
]

/** A test file that does not load, or whose hook fails, counts as one failure. So does a missing report. */
export function readVitestReport(file: string): TestReport {
  const { testResults = [], startTime = 0 }: Partial<JsonTestResults> = readJson(file)
  const tests = testResults.flatMap(({ name, assertionResults }) =>
    assertionResults.map((test) => ({ ...test, label: `${toRepositoryPath(name)}: ${test.fullName}` })),
  )
  const failedFiles = testResults.filter(
    ({ status, assertionResults }) =>
      status === 'failed' && assertionResults.every((test) => test.status !== 'failed'),
  )
  return {
    passedCount: tests.filter(({ status }) => status === 'passed').length,
    failures: [
      ...(testResults.length === 0 ? [describeEmptyReport(file)] : []),
      ...failedFiles.map(({ name, message }) => `${toRepositoryPath(name)}: ${message}`),
      ...tests
        .filter(({ status }) => status === 'failed')
        .map(({ label, failureMessages }) => `${label}\n${failureMessages?.join('\n')}`),
    ],
    skips: tests
      .filter(({ status }) => status !== 'passed' && status !== 'failed')
      // `skipUnless` sets the reason. Vitest also skips the tests of a suite whose `beforeAll` hook failed.
      .map(
        ({ label, meta }) =>
          `${label}: ${'skipReason' in meta ? String(meta.skipReason) : 'the setup failed, or the process crashed'}`,
      ),
    flakes: [],
    secondsByFile: measureVitestFiles(testResults, startTime),
  }
}

/**
 * The report has only the times of the tests, without imports and hooks. The files of a job run one after the other, so
 * a file has taken the time since the end of the file before it.
 */
function measureVitestFiles(
  results: JsonTestResults['testResults'],
  startTimeMs: number,
): Record<string, number> {
  const inOrder = results.toSorted((a, b) => a.endTime - b.endTime)
  return Object.fromEntries(
    inOrder.map(({ name, endTime }, index) => [
      toRepositoryPath(name),
      (endTime - (inOrder[index - 1]?.endTime ?? startTimeMs)) / 1_000,
    ]),
  )
}

/** A run without tests counts as one failure. So does a missing report. */
export function readPlaywrightReport(file: string): TestReport {
  const { suites = [], errors = [], config }: Partial<JSONReport> = readJson(file)
  const tests = suites.flatMap(listPlaywrightTests)
  const sumSeconds = (suite: JSONReportSuite) =>
    listPlaywrightTests(suite)
      .flatMap(({ results }) => results)
      .reduce((sum, { duration }) => sum + duration / 1_000, 0)
  const describeErrors = (outcome: string) =>
    tests
      .filter(({ status }) => status === outcome)
      .map(
        ({ label, results }) =>
          `${label}\n${results.find(({ error }) => error !== undefined)?.error?.message}`,
      )
  return {
    passedCount: tests.filter(({ status }) => status === 'expected' || status === 'flaky').length,
    failures: [
      ...(tests.length === 0 ? [describeEmptyReport(file)] : describeErrors('unexpected')),
      ...errors.map(({ message }) => `${path.parse(file).name}, outside its tests\n${message}`),
    ],
    skips: tests
      .filter(({ status }) => status === 'skipped')
      .map(({ label, annotations }) => {
        // Playwright also skips the rest of a serial file after a failure.
        const reason =
          annotations.find(({ type }) => type === 'skip')?.description ?? 'an earlier test failed'
        return `${label}: ${reason}`
      }),
    flakes: describeErrors('flaky'),
    secondsByFile: Object.fromEntries(
      suites.map((suite) => [
        toRepositoryPath(path.resolve(config?.rootDir ?? '', suite.file)),
        sumSeconds(suite),
      ]),
    ),
  }
}

/** Counts each skipped test as failed, unless its reason is unavoidable. This is for a machine that should have every tool. */
export function failMissingTools(report: TestReport): TestReport {
  const { skips = [], failures = [] } = Object.groupBy(report.skips, (skip) =>
    UNAVOIDABLE_REASONS.some((reason) => skip.includes(reason)) ? 'skips' : 'failures',
  )
  const notes = failures.map((skip) => `${skip}\nWith LOUPE_REQUIRE_TOOLS, this test must not be skipped.`)
  return { ...report, skips, failures: [...report.failures, ...notes] }
}

/** Repeats the failures, because CI may keep only the end of the output. The last line contains the counts. */
export function formatSummary(reports: readonly TestReport[]): string {
  const passedCount = reports.reduce((sum, report) => sum + report.passedCount, 0)
  const skips = reports.flatMap((report) => report.skips)
  const failures = reports.flatMap((report) => report.failures)
  const slowestFiles = reports
    .flatMap(({ secondsByFile }) => Object.entries(secondsByFile))
    .sort(([, a], [, b]) => b - a)
    .slice(0, SLOWEST_FILE_COUNT)
  return [
    '\nThe slowest files:\n',
    ...slowestFiles.map(([file, seconds]) => `${seconds.toFixed(0).padStart(5)} s  ${file}\n`),
    '\n',
    ...skips.map((skip) => `SKIPPED ${skip}\n`),
    ...reports.flatMap((report) => report.flakes).map((flake) => `\nFLAKY ${flake}\n`),
    ...failures.map((failure) => `\nFAILED ${failure}\n`),
    `\n${passedCount} passed, ${failures.length} failed${skips.length > 0 ? `, ${skips.length} skipped` : ''}\n`,
  ].join('')
}

type PlaywrightTest = JSONReportSuite['specs'][number]['tests'][number] & { readonly label: string }

function listPlaywrightTests({ specs, suites = [] }: JSONReportSuite): PlaywrightTest[] {
  return [
    ...specs.flatMap(({ file, title, tests }) =>
      tests.map((test) => ({ ...test, label: `${file}: ${title}` })),
    ),
    ...suites.flatMap(listPlaywrightTests),
  ]
}

function toRepositoryPath(file: string): string {
  return path.relative(root, file).replaceAll(path.sep, '/')
}

function describeEmptyReport(file: string): string {
  return `${path.basename(file, '.json')}: no test ran`
}

function readJson(file: string): object {
  try {
    return JSON.parse(fs.readFileSync(file, 'utf8'))
  } catch {
    return {} // the runner crashed before it wrote the report
  }
}
