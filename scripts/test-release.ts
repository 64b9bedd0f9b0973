/** `npm run test:release`: runs the suites of `release-suites.ts`, or names those that a change needs. */
import fs from 'node:fs'
import path from 'node:path'
import { Argument, Command } from 'commander'
import { readImportGraph } from './checks/import-graph.ts'
import { root } from './steps.ts'
import { listChanges, readSourceDiff } from './test-runner/list-changes.ts'
import {
  findNeededSuites,
  listSuiteFiles,
  RELEASE_SUITES,
  type ReleaseSuite,
} from './test-runner/release-suites.ts'
import { listRemovedPhrases } from './test-runner/removed-phrases.ts'
import { type Job, selectShard } from './test-runner/test-queue.ts'
import { runTests } from './test-runner/test-run.ts'
import { listTestFiles, TEST_KINDS } from './test-runner/test-tiers.ts'
import { listToolJobs } from './test-runner/tool-jobs.ts'

const program = new Command('npm run test:release --')
  .description('Runs the tests that the gate leaves out. Without arguments, it runs all suites.')
  .addArgument(new Argument('[suites...]', 'these suites').choices(Object.keys(RELEASE_SUITES)))
  .option('--since <commit>', 'the suites that guard what has changed since this commit or branch')
  .option('--list', 'only name the suites')
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse()
const { since, list } = program.opts<{ since?: string; list?: true }>()

const changesBySuite = since === undefined ? null : findReasons(since)
const isEverySuite = since === undefined && program.args.length === 0
const suites = Object.entries(RELEASE_SUITES).filter(
  ([name]) => isEverySuite || program.args.includes(name) || changesBySuite?.has(name),
)

for (const [name] of suites) {
  const change = changesBySuite?.get(name)
  process.stdout.write(change === undefined ? `${name}\n` : `${name}, because of ${change}\n`)
}
if (suites.length === 0) process.stdout.write(`No release suite guards what has changed since ${since}.\n`)
else if (!list) await runTests(selectShard(listJobs(suites.map(([, suite]) => suite))))

/** Returns the needed suites, each with a changed file that it guards, or with removed words that its tests contain. */
function findReasons(commit: string): Map<string, string> {
  const fail = (message: string) => program.error(message)
  const reasons = findNeededSuites(listChanges(commit, fail), readImportGraph(root))
  const phrases = listRemovedPhrases(readSourceDiff(commit, fail))
  for (const [name, suite] of Object.entries(RELEASE_SUITES)) {
    const tests = listSuiteFiles(suite).map((file) => fs.readFileSync(path.join(root, file), 'utf8'))
    const phrase = phrases.find((each) => tests.some((text) => text.includes(each)))
    if (phrase !== undefined && !reasons.has(name)) reasons.set(name, `the words "${phrase}"`)
  }
  return reasons
}

function listJobs(suites: readonly ReleaseSuite[]): Job[] {
  const collect = (part: keyof ReleaseSuite) => suites.flatMap((suite) => suite[part] ?? [])
  const fileJobs = TEST_KINDS.flatMap((kind) => {
    const filesOf = (part: keyof ReleaseSuite) =>
      listTestFiles(kind).filter((file) => collect(part).includes(file))
    return [
      ...listToolJobs(kind, filesOf('files'), { label: 'release', isFullRun: true }),
      ...listToolJobs(kind, filesOf('fullFiles'), { label: 'full', isFullRun: true, isAlsoInGate: true }),
    ]
  })
  return [...fileJobs, ...listToolJobs('electron', collect('electronFiles'), { label: 'release' })]
}
