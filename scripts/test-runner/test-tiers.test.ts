import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { listSourceFiles, readImportGraph } from '../checks/import-graph.ts'
import { root } from '../steps.ts'
import { findNeededSuites, listSuiteFiles, RELEASE_SUITES } from './release-suites.ts'
import { ELECTRON_FILES, FAST_FILES, listTestFiles, TEST_KINDS } from './test-tiers.ts'
import KEPT_SECONDS from './test-times.json' with { type: 'json' }

const files = TEST_KINDS.flatMap(listTestFiles)
const suites = Object.values(RELEASE_SUITES)
const imports = readImportGraph(root)

it('gives each test file to exactly one program', () => {
  // `npm run interop` runs e2e/interop/ui.
  const testFiles = listSourceFiles(root).filter(
    (file) => /[.](test|spec)[.]tsx?$/.test(file) && !file.startsWith('e2e/interop/ui/'),
  )
  expect(files.toSorted()).toEqual(testFiles.toSorted())
})

it('names only files that exist', () => {
  const timedFiles = Object.keys(KEPT_SECONDS)
    .filter((name) => name.includes('/'))
    .map((name) => name.split(' ')[0])
  const names = [
    ...Object.values(FAST_FILES).flat(),
    ...ELECTRON_FILES,
    ...suites.flatMap(listSuiteFiles),
    ...timedFiles,
  ]
  expect(names.filter((name) => !files.includes(name ?? ''))).toEqual([])
})

it('guards only code that exists', () => {
  const starts = suites.flatMap(({ guards }) => guards)
  expect(starts.filter((start) => fs.globSync(`${start}*`, { cwd: root }).length === 0)).toEqual([])
})

it('runs in the release tier what a file leaves out of the gate', () => {
  const shortenedFiles = imports
    .filter(({ to }) => to === 'broker/testing/full-run.ts' || to === 'e2e/ui/release-test.ts')
    .map(({ from }) => from)
    .filter((file) => !suites.some((suite) => suite.files?.includes(file)))
  expect(suites.flatMap(({ fullFiles = [] }) => fullFiles).toSorted()).toEqual(
    [...new Set(shortenedFiles)].filter((file) => files.includes(file)).toSorted(),
  )
})

it('runs each tagged test in Electron, in the gate or in the release tier', () => {
  const electronFiles = [...ELECTRON_FILES, ...suites.flatMap((suite) => suite.electronFiles ?? [])]
  const taggedFiles = listTestFiles('chromium').filter((file) =>
    /@electron|@desktop/.test(fs.readFileSync(path.join(root, file), 'utf8')),
  )
  expect(electronFiles).toEqual(expect.arrayContaining(taggedFiles))
})

it.each([
  ['kits/python/loupe_kafka/cluster.py', ['kits']],
  ['e2e/protocol/kerberos.test.ts', ['networks']],
  ['e2e/install/wine-machine.ts', ['windows']],
  ['broker/ecosystem/connect/connectors/mirror/a-new-file.ts', ['mirrors']],
  ['README.md', []],
])('names the release suites that a change of %s needs', (file, names) => {
  expect([...findNeededSuites([file], imports)]).toEqual(names.map((name) => [name, file]))
})
