import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { FILE_GROUPS, LONG_BATCHES, listTestFiles, TIERS, testName } from './test-tiers.ts'

const root = path.resolve(import.meta.dirname, '..')
const listFiles = (pattern: string) =>
  fs.globSync(pattern, { cwd: root }).map((file) => file.replaceAll(path.sep, '/'))

describe.each(Object.entries(FILE_GROUPS))('the %s tests', (_name, group) => {
  const files = listFiles(group.pattern)

  it('each belong to exactly one tier', () => {
    expect(TIERS.flatMap((tier) => listTestFiles(group, tier)).toSorted()).toEqual(files.toSorted())
  })

  it('contain exactly one file for each exception', () => {
    const exceptions: readonly string[] = group.exceptions
    expect(
      files
        .map(testName)
        .filter((name) => exceptions.includes(name))
        .toSorted(),
    ).toEqual(exceptions.toSorted())
  })
})

it('has exactly one file with a cluster for each name of the long tier', () => {
  const files = Object.values(FILE_GROUPS).flatMap((group) => listTestFiles(group, 'long'))
  expect(files.map(testName).toSorted()).toEqual(LONG_BATCHES.flat().toSorted())
  expect(listTestFiles(FILE_GROUPS.browser, 'long')).toEqual([])
})

it('finds no test file in e2e that no command runs', () => {
  // `npm run interop` runs e2e/kafka, and the slow tier runs e2e/packaged.
  const patterns = [FILE_GROUPS.wire.pattern, FILE_GROUPS.browser.pattern, 'e2e/{kafka,packaged}/*.spec.ts']
  expect(listFiles('e2e/**/*.{test,spec}.{ts,tsx}').toSorted()).toEqual(
    patterns.flatMap(listFiles).toSorted(),
  )
})
