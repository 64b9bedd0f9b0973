/**
 * `npm run test:search -- --minutes 30`: runs all generated tests with fresh seeds, round after round. CI never does
 * this, so that one commit has one result. Each failure comes with the command that repeats it.
 */
import { randomInt } from 'node:crypto'
import { Command, InvalidArgumentError } from 'commander'
import { readImportGraph } from './checks/import-graph.ts'
import { root } from './steps.ts'
import { createSkippedJob, listFileJobs } from './test-runner/test-jobs.ts'
import { type Job, sortLongestFirst } from './test-runner/test-queue.ts'
import { runTests } from './test-runner/test-run.ts'
import { listTestFiles } from './test-runner/test-tiers.ts'
import { findKcat } from './test-runner/test-tools.ts'

const SEED_MODULE = 'broker/testing/case-counts.ts'

/** Fresh seeds lie far above those of the gate, and within what every generator takes. */
const MIN_SEED = 1_000_000
const MAX_SEED = 900_000_000

/** A search runs up to ten times the cases of the gate. */
const TIME_FACTOR = 10

const COMMANDS = { unit: 'npm run unit --', cluster: 'npm run unit -- -c vitest.wire.config.ts' } as const

const program = new Command('npm run test:search --')
  .description('Runs the generated tests with fresh seeds. Tests that are running at the end are finished.')
  .argument('[paths...]', 'only the test files whose path contains one of these texts')
  .option('--minutes <minutes>', 'for how long new tests start', parseMinutes, 30)
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse()
const { minutes } = program.opts<{ minutes: number }>()

const generatedFiles = listImporters(SEED_MODULE)
const isChosen = (file: string) =>
  generatedFiles.has(file) && (program.args.length === 0 || program.args.some((text) => file.includes(text)))
const kcat = findKcat()

if (listRound(1).length === 0) program.error('No generated test has such a path.')
await runTests(drawJobs())

function* drawJobs(): Generator<Job> {
  const isOver = () => performance.now() > minutes * 60_000
  for (const job of listRound(1))
    yield isOver() ? createSkippedJob(job.name, 'the time was over before its first round') : job
  for (let round = 2; !isOver(); round += 1) for (const job of listRound(round)) if (!isOver()) yield job
}

function listRound(round: number): Job[] {
  const seed = randomInt(MIN_SEED, MAX_SEED)
  const env = { LOUPE_FIRST_SEED: String(seed), LOUPE_BUNDLED_WORKERS: '1', LOUPE_KCAT: kcat.path ?? '' }
  const jobs = (['unit', 'cluster'] as const).flatMap((kind) =>
    listFileJobs(kind, listTestFiles(kind).filter(isChosen), {
      label: `round ${round}`,
      env,
      timeFactor: TIME_FACTOR,
      describeRepeat: (file) => `LOUPE_FIRST_SEED=${seed} ${COMMANDS[kind]} ${file}`,
    }),
  )
  return sortLongestFirst(jobs)
}

/** Returns the files that import `module`, directly or through other files. */
function listImporters(module: string): Set<string> {
  const importsByTarget = Map.groupBy(readImportGraph(root), ({ to }) => to)
  const files = new Set([module])
  for (const file of files) for (const { from } of importsByTarget.get(file) ?? []) files.add(from)
  return files
}

function parseMinutes(text: string): number {
  if (Number(text) > 0 && Number.isFinite(Number(text))) return Number(text)
  throw new InvalidArgumentError('Use a number above 0.')
}
