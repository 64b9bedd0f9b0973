import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { listSourceFiles } from './import-graph.ts'
import { root } from './steps.ts'
import { FAST_FILES, listTestFiles, TEST_PATTERNS, type TestKind } from './test-tiers.ts'
import KEPT_SECONDS from './test-times.json' with { type: 'json' }

const files = Object.keys(TEST_PATTERNS).flatMap((kind) => listTestFiles(kind as TestKind))

it('gives each test file to exactly one program', () => {
  // `npm run interop` runs e2e/kafka.
  const testFiles = listSourceFiles(root).filter(
    (file) => /[.](test|spec)[.]tsx?$/.test(file) && !file.startsWith('e2e/kafka/'),
  )
  expect(files.toSorted()).toEqual(testFiles.toSorted())
})

it('names only files that exist', () => {
  const timedFiles = Object.keys(KEPT_SECONDS).filter((name) => name.includes('/'))
  const names = [...Object.values(FAST_FILES).flat(), ...timedFiles]
  expect(names.filter((name) => !fs.existsSync(path.join(root, name)))).toEqual([])
})
