/**
 * `npm run check`: checks formatting, lint, types, generated files and dead code, and runs the unit tests. The unit
 * tests also enforce the rules in `import-rules.ts` and `tidy.ts`. It needs no build.
 */
import fs from 'node:fs'
import path from 'node:path'
import { Command } from 'commander'
import { root } from './steps.ts'
import { listChanges } from './test-runner/list-changes.ts'
import { createSkippedJob, listFileChecks, listFileJobs, listStaticJobs } from './test-runner/test-jobs.ts'
import { type Job, sortLongestFirst } from './test-runner/test-queue.ts'
import { runTests } from './test-runner/test-run.ts'
import { listTestFiles, TEST_KINDS } from './test-runner/test-tiers.ts'

const program = new Command('npm run check --')
  .option(
    '--since <commit>',
    'only the files that have changed since this commit or branch, and their unit tests',
  )
  .parse()
const { since } = program.opts<{ since?: string }>()

if (since === undefined) {
  await runTests(sortLongestFirst([...listStaticJobs(), ...listUnitJobs(() => true)]))
} else {
  const changes = listChanges(since, (message) => program.error(message))
  const files = changes.filter((file) => fs.existsSync(path.join(root, file)))
  const isTestOfChange = (test: string) => files.includes(test) || files.includes(test.replace('.test.', '.'))
  const otherTests = TEST_KINDS.filter((kind) => kind !== 'unit')
    .flatMap(listTestFiles)
    .filter(isTestOfChange)
  const skips = otherTests.map((file) =>
    createSkippedJob(file, 'it needs a browser or a cluster; CONTRIBUTING.md has its command'),
  )
  if (files.length === 0) process.stdout.write(`No file has changed since ${since}.\n`)
  else await runTests([...listFileChecks(files), ...listUnitJobs(isTestOfChange), ...skips])
}

function listUnitJobs(isWanted: (file: string) => boolean): Job[] {
  return listFileJobs('unit', listTestFiles('unit').filter(isWanted), { label: 'check', env: {} })
}
