/** `npm run simulate`. `docs/internals/simulation.md` explains it. The last line is `N seeds, N failed`. */
import { spawnSync } from 'node:child_process'
import os from 'node:os'
import { Command, InvalidArgumentError, Option } from 'commander'
import type { SeedResult } from '../../broker/testing/simulation/run-seed.ts'
import { KEPT_SEEDS } from './kept-seeds.ts'
import { NOT_REPEATABLE, SeedRunner } from './seed-runner.ts'

const MAX_NUMBER = 1_000_000_000
const MAX_SEEDS = 10_000_000
const MAX_JOBS = 256
const PROGRESS_STEP = 20

/** Every this many seeds, one runs twice. */
const REPEAT_STEP = 20

interface Flags {
  readonly seeds: number
  readonly from: number
  readonly seed?: number[]
  readonly kept?: true
  readonly without?: number[]
  readonly jobs: number
  readonly trace?: true
  readonly minimize?: true
  readonly bail?: true
}

const flags = new Command('npm run simulate --')
  .description('Runs whole clusters under simulated faults, and checks every record.')
  .option('--seeds <count>', 'the number of seeds to run', wholeNumber(1, MAX_SEEDS), 100)
  .option('--from <seed>', 'the first seed', wholeNumber(0, MAX_NUMBER), 1)
  .addOption(
    new Option('--seed <list>', 'run only these seeds, such as 7 or 7,19')
      .argParser(parseList)
      .conflicts(['seeds', 'from']),
  )
  .addOption(new Option('--kept', 'run the seeds that have found bugs').conflicts(['seed', 'seeds', 'from']))
  .option('--without <list>', 'leave out the faults with these numbers', parseList)
  .option('--minimize', 'after a failure, leave out the faults that it does not need')
  .option('--trace', 'print the faults, the logs of all nodes and every change of a replica')
  .option('--bail', 'stop at the first failure')
  .option('--jobs <count>', 'the number of processes', wholeNumber(1, MAX_JOBS), os.availableParallelism())
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse()
  .opts<Flags>()

const seeds = flags.kept
  ? KEPT_SEEDS
  : (flags.seed ?? Array.from({ length: flags.seeds }, (_, index) => flags.from + index))
const pendingSeeds = seeds.values()
const totals = new Map<string, number>()
const seedsByFault = new Map<string, number>()
let seedCount = 0
let failedCount = 0

// A reader such as `head` may close the pipe before the trace ends.
process.stdout.on('error', () => process.exit(1))
await Promise.all(Array.from({ length: flags.trace ? 1 : flags.jobs }, runPendingSeeds))
print(
  `seeds with each fault: ${[...seedsByFault]
    .map(([kind, count]) => `${kind} ${count}`)
    .sort()
    .join(', ')}`,
)
print(
  [...totals]
    .map(([name, count]) => `${name}: ${count}`)
    .sort()
    .join('\n'),
)
print(`${seedCount} seeds, ${failedCount} failed`)
process.exitCode = failedCount === 0 ? 0 : 1

async function runPendingSeeds(): Promise<void> {
  const runner = new SeedRunner()
  for (const seed of pendingSeeds) {
    const result = await run(runner, seed)
    seedCount += 1
    for (const [name, count] of Object.entries(result.counts))
      totals.set(name, (totals.get(name) ?? 0) + count)
    for (const kind of new Set(result.faults.map((fault) => fault.kind)))
      seedsByFault.set(kind, (seedsByFault.get(kind) ?? 0) + 1)
    if (result.failure !== null) reportFailure(flags.minimize ? await runner.minimize(result) : result)
    else if (flags.seed !== undefined) print(`seed ${seed} passed, with the hash ${result.hash.toString(16)}`)
    if (flags.bail && failedCount > 0) break
    if (seedCount % PROGRESS_STEP === 0 && seedCount < seeds.length) print(`${seedCount} of ${seeds.length}…`)
  }
  runner.close()
}

async function run(runner: SeedRunner, seed: number): Promise<SeedResult> {
  const seedRun = { seed, without: flags.without ?? [] }
  if (!flags.trace) return seed % REPEAT_STEP === 0 ? runner.runTwice(seedRun) : runner.run(seedRun)
  // A trace runs in this process, so that a debugger can stop it.
  const { runSeed } = await import('../../broker/testing/simulation/run-seed.ts')
  return runSeed(seedRun, print)
}

function reportFailure({ seed, without, failure, faults }: SeedResult): void {
  failedCount += 1
  const git = spawnSync('git', ['describe', '--always', '--dirty'], { encoding: 'utf8' })
  const schedule = faults.map(({ index, kind, atMs }) => `${index} ${kind} at ${(atMs / 1_000).toFixed(4)} s`)
  print(`seed ${seed} FAILED. Expected: ${failure}`)
  print(`  faults: ${schedule.join(', ')}`)
  const command = `npm run simulate -- --seed ${failure === NOT_REPEATABLE ? `${seed},${seed}` : seed}${without.length > 0 ? ` --without ${without.join()}` : ''} --trace`
  print(`  replay${git.status === 0 ? ` at ${git.stdout.trim()}` : ''}: ${command}`)
}

function wholeNumber(min: number, max: number): (text: string) => number {
  return (text) => {
    if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text)
    throw new InvalidArgumentError(`Use a whole number from ${min} to ${max}.`)
  }
}

function parseList(text: string, earlier: readonly number[] = []): number[] {
  if (!/^\d+(,\d+)*$/.test(text))
    throw new InvalidArgumentError('Use whole numbers with commas between them.')
  return [...earlier, ...text.split(',').map(wholeNumber(0, MAX_NUMBER))]
}

function print(line: string): void {
  process.stdout.write(`${line}\n`)
}
