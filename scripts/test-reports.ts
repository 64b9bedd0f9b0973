/** Reads the JSON reports of Vitest and Playwright, and summarizes them. */
import fs from 'node:fs'
import path from 'node:path'
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter'
import type { JsonTestResults } from 'vitest/node'

/** Each entry of a list contains the file and the name of one test, and an error or a reason. */
export interface TestReport {
  readonly passedCount: number
  readonly failures: readonly string[]
  readonly skips: readonly string[]
  /** The tests that passed only on their retry. They count as passed. */
  readonly flakes: readonly string[]
}

/** A test file that does not load, or whose hook fails, counts as one failure. So does a missing report. */
export function readVitestReport(file: string): TestReport {
  const { testResults = [] }: Partial<JsonTestResults> = readJson(file)
  const tests = testResults.flatMap(({ name, assertionResults }) =>
    assertionResults.map((test) => ({ ...test, label: `${path.relative('.', name)}: ${test.fullName}` })),
  )
  const failedFiles = testResults.filter(
    ({ status, assertionResults }) =>
      status === 'failed' && assertionResults.every((test) => test.status !== 'failed'),
  )
  return {
    passedCount: tests.filter(({ status }) => status === 'passed').length,
    failures: [
      ...(testResults.length === 0 ? [describeEmptyReport(file)] : []),
      ...failedFiles.map(({ name, message }) => `${path.relative('.', name)}: ${message}`),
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
  }
}

/** A run without tests counts as one failure. So does a missing report. */
export function readPlaywrightReport(file: string): TestReport {
  const { suites = [] }: Partial<JSONReport> = readJson(file)
  const tests = suites.flatMap(listPlaywrightTests)
  const describeErrors = (outcome: string) =>
    tests
      .filter(({ status }) => status === outcome)
      .map(
        ({ label, results }) =>
          `${label}\n${results.find(({ error }) => error !== undefined)?.error?.message}`,
      )
  return {
    passedCount: tests.filter(({ status }) => status === 'expected' || status === 'flaky').length,
    failures: tests.length === 0 ? [describeEmptyReport(file)] : describeErrors('unexpected'),
    skips: tests
      .filter(({ status }) => status === 'skipped')
      .map(({ label, annotations }) => {
        // Playwright also skips the rest of a serial file after a failure.
        const reason =
          annotations.find(({ type }) => type === 'skip')?.description ?? 'an earlier test failed'
        return `${label}: ${reason}`
      }),
    flakes: describeErrors('flaky'),
  }
}

/** Repeats the failures, because CI may keep only the end of the output. The last line contains the counts. */
export function formatSummary(reports: readonly TestReport[]): string {
  const passedCount = reports.reduce((sum, report) => sum + report.passedCount, 0)
  const skips = reports.flatMap((report) => report.skips)
  const failures = reports.flatMap((report) => report.failures)
  return [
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
