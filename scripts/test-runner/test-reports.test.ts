import { execFile } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import {
  EMPTY_REPORT,
  failMissingTools,
  formatSummary,
  readPlaywrightReport,
  readVitestReport,
} from './test-reports.ts'

const root = path.resolve(import.meta.dirname, '../..')

const VITEST_FILE = `
import { skipUnless } from ${JSON.stringify(path.join(root, 'broker/testing/requirements.ts'))}
it('runs', skipUnless(true, 'unused'), () => {})
it('one test', skipUnless(false, 'no Java'), () => expect.unreachable())
describe('a suite', skipUnless(false, 'no kcat'), () => {
  beforeAll(() => expect.unreachable())
  it.each([1, 2])('case %i', () => expect.unreachable())
})
`

const PLAYWRIGHT_FILE = `
const { test } = require(${JSON.stringify(path.join(root, 'node_modules/@playwright/test'))})
const app = [async ({}, use) => { await use(); throw 'no exit' }, { scope: 'worker' }]
test.extend({ app })('bad teardown', ({ app }) => {})
test('one test', () => test.info().skip(true, 'no kcat'))
test('runs', () => test.info().skip(false, 'unused'))
test('second attempt', () => test.expect(test.info().retry).toBe(1))
test.describe.serial('a suite', () => {
  test('fails', () => test.expect(1).toBe(2))
  test('last test', () => {})
})
`

it('reads the reason of each skipped test from the report of a real Vitest run', async () => {
  const folder = createTemporaryFolder()
  fs.writeFileSync(path.join(folder, 'a.test.js'), VITEST_FILE)
  const report = path.join(folder, 'report.json')
  const vitest = path.join(root, 'node_modules/vitest/vitest.mjs')
  const args = [vitest, 'run', '--globals', '--pool=threads', '--reporter=json', `--outputFile=${report}`]
  await promisify(execFile)(process.execPath, args, { cwd: folder })

  const { skips, secondsByFile, ...rest } = readVitestReport(report)
  expect(rest).toEqual({ passedCount: 1, failures: [], flakes: [] })
  expect(Object.entries(secondsByFile)).toEqual([
    [expect.stringMatching(/a[.]test[.]js$/), expect.toSatisfy((seconds) => seconds > 0)],
  ])
  expect(skips.map((line) => line.split('a.test.js: ')[1])).toEqual([
    'one test: no Java',
    'a suite case 1: no kcat',
    'a suite case 2: no kcat',
  ])
})

it('reads the skipped, flaky and failed tests from the report of a real Playwright run', async () => {
  const folder = createTemporaryFolder()
  fs.writeFileSync(path.join(folder, 'a.spec.js'), PLAYWRIGHT_FILE)
  const report = path.join(folder, 'report.json')
  const args = [
    path.join(root, 'node_modules/@playwright/test/cli.js'),
    'test',
    '--reporter=json',
    '--retries=1',
  ]
  const env = { ...process.env, PLAYWRIGHT_JSON_OUTPUT_NAME: report }
  const run = promisify(execFile)(process.execPath, args, { cwd: folder, env })
  await expect(run).rejects.toMatchObject({ code: 1 })

  const lines = formatSummary([readPlaywrightReport(report)]).split('\n')
  expect(lines.filter((line) => /^(SKIPPED|FLAKY|FAILED) /.test(line))).toEqual([
    'SKIPPED a.spec.js: one test: no kcat',
    'SKIPPED a.spec.js: last test: an earlier test failed',
    'FLAKY a.spec.js: second attempt',
    'FAILED a.spec.js: fails',
    'FAILED report, outside its tests',
  ])
  expect(lines[2]).toMatch(/^ +\d+ s {2}.*a[.]spec[.]js$/)
  expect(lines.slice(-2)).toEqual(['3 passed, 2 failed, 2 skipped', ''])
})

it('counts a missing report as one failure, and adds up the counts of all reports', () => {
  const passedReport = { ...EMPTY_REPORT, passedCount: 3 }
  const reports = [
    passedReport,
    readVitestReport('missing.json'),
    readPlaywrightReport('missing.json'),
    passedReport,
  ]
  expect(formatSummary(reports)).toMatch(/\n6 passed, 2 failed\n$/)
})

it('fails a test that lacks a tool, but not one that lacks what no install can give', () => {
  const skips = ['a.test.ts: a: kcat is not installed', 'b.test.ts: b: this machine has no IPv6']
  expect(failMissingTools({ ...EMPTY_REPORT, skips, failures: ['earlier'] })).toMatchObject({
    skips: [skips[1]],
    failures: ['earlier', expect.stringContaining('kcat is not installed')],
  })
})
