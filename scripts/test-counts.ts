/** Reads test counts from the reports of Vitest and Playwright. A missing report counts as one failure. */

import fs from 'node:fs'
import type { JsonTestResults } from 'vitest/node'

export interface Counts {
  readonly passed: number
  readonly failed: number
  readonly skipped: number
}

export const NO_COUNTS: Counts = { passed: 0, failed: 0, skipped: 0 }
const MISSING_REPORT: Counts = { passed: 0, failed: 1, skipped: 0 }

export function addCounts(a: Counts, b: Counts): Counts {
  return { passed: a.passed + b.passed, failed: a.failed + b.failed, skipped: a.skipped + b.skipped }
}

/** Vitest's JSON report. A file that failed to load has no tests and counts as one failure. */
export function readVitestReport(file: string): Counts {
  const report = readJson(file)
  if (report === null) return MISSING_REPORT
  const passed = numberAt(report, 'numPassedTests')
  const failed = numberAt(report, 'numFailedTests')
  const skipped = numberAt(report, 'numPendingTests') + numberAt(report, 'numTodoTests')
  const isBroken = failed === 0 && report['success'] === false
  return { passed, failed: isBroken ? 1 : failed, skipped }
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

/** Playwright's JSON report. */
export function readPlaywrightReport(file: string): Counts {
  const stats = readJson(file)?.['stats']
  if (typeof stats !== 'object' || stats === null) return MISSING_REPORT
  const numbers = stats as Record<string, unknown> // the type is checked above
  const passed = numberAt(numbers, 'expected') + numberAt(numbers, 'flaky')
  const failed = numberAt(numbers, 'unexpected')
  return { passed, failed: passed + failed === 0 ? 1 : failed, skipped: numberAt(numbers, 'skipped') }
}

function readJson(file: string): Record<string, unknown> | null {
  try {
    const value: unknown = JSON.parse(fs.readFileSync(file, 'utf8'))
    return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : null
  } catch {
    return null // the runner crashed before it wrote the report
  }
}

function numberAt(report: Record<string, unknown>, name: string): number {
  const value = report[name]
  return typeof value === 'number' ? value : 0
}
