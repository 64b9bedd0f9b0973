/** Reads test counts from the reports of Vitest and Playwright. A missing report counts as one failure. */

import fs from 'node:fs'
import path from 'node:path'
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter'
import type { JsonTestResults } from 'vitest/node'

export interface TestCounts {
  readonly passed: number
  readonly failed: number
  readonly skipped: number
}

export const ZERO_COUNTS: TestCounts = { passed: 0, failed: 0, skipped: 0 }
const MISSING_REPORT_COUNTS: TestCounts = { passed: 0, failed: 1, skipped: 0 }

export function addCounts(a: TestCounts, b: TestCounts): TestCounts {
  return { passed: a.passed + b.passed, failed: a.failed + b.failed, skipped: a.skipped + b.skipped }
}

/**
 * Reads the counts from Vitest's JSON report. A run can fail without a failed test, for example if a test file does not
 * load. Such a run counts as one failure.
 */
export function readVitestReport(file: string): TestCounts {
  const report = readJson(file)
  if (report === null) return MISSING_REPORT_COUNTS
  const passed = readCount(report, 'numPassedTests')
  const failed = readCount(report, 'numFailedTests')
  const skipped = readCount(report, 'numPendingTests') + readCount(report, 'numTodoTests')
  const hasFailedOutsideTests = failed === 0 && report['success'] === false
  return { passed, failed: hasFailedOutsideTests ? 1 : failed, skipped }
}

/** Returns the file, the name and the error of each failed test in Vitest's JSON report. */
export function readVitestFailures(file: string): string[] {
  const { testResults = [] }: Partial<JsonTestResults> = readJson(file) ?? {}
  return testResults.flatMap(({ name, message, assertionResults }) => [
    ...(message === '' ? [] : [`${name}: ${message}`]),
    ...assertionResults
      .filter(({ status }) => status === 'failed')
      .map(({ fullName, failureMessages }) => `${name}: ${fullName}\n${failureMessages?.join('\n')}`),
  ])
}

/** Returns the file, the name and the reason of each skipped test in Vitest's JSON report. */
export function readVitestSkips(file: string): string[] {
  const { testResults = [] }: Partial<JsonTestResults> = readJson(file) ?? {}
  return testResults.flatMap(({ name, assertionResults }) =>
    assertionResults
      .filter(({ status }) => status === 'skipped')
      .map(({ fullName, meta }) => {
        // `skipUnless` sets the reason. Vitest also skips the tests of a suite whose `beforeAll` hook failed.
        const reason = 'skipReason' in meta ? String(meta.skipReason) : 'the setup failed'
        return `${path.relative('.', name)}: ${fullName}: ${reason}`
      }),
  )
}

/** Reads the counts from Playwright's JSON report. If no test ran, the run counts as one failure. */
export function readPlaywrightReport(file: string): TestCounts {
  const stats = readJson(file)?.['stats']
  if (typeof stats !== 'object' || stats === null) return MISSING_REPORT_COUNTS
  const statsByName = stats as Record<string, unknown> // the type is checked above
  const passed = readCount(statsByName, 'expected') + readCount(statsByName, 'flaky')
  const failed = readCount(statsByName, 'unexpected')
  return { passed, failed: passed + failed === 0 ? 1 : failed, skipped: readCount(statsByName, 'skipped') }
}

/** Returns the file, the name and the reason of each skipped test in Playwright's JSON report. */
export function readPlaywrightSkips(file: string): string[] {
  const report: Partial<JSONReport> = readJson(file) ?? {}
  return (report.suites ?? []).flatMap(listSuiteSkips)
}

function listSuiteSkips({ specs, suites = [] }: JSONReportSuite): string[] {
  const skips = specs.flatMap(({ file, title, tests }) =>
    tests
      .filter(({ status }) => status === 'skipped')
      .map(({ annotations }) => {
        // Playwright also skips the rest of a serial file after a failure.
        const reason =
          annotations.find(({ type }) => type === 'skip')?.description ?? 'an earlier test failed'
        return `${file}: ${title}: ${reason}`
      }),
  )
  return [...skips, ...suites.flatMap(listSuiteSkips)]
}

function readJson(file: string): Record<string, unknown> | null {
  try {
    const value: unknown = JSON.parse(fs.readFileSync(file, 'utf8'))
    return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : null
  } catch {
    return null // the runner crashed before it wrote the report
  }
}

function readCount(report: Record<string, unknown>, name: string): number {
  const value = report[name]
  return typeof value === 'number' ? value : 0
}
