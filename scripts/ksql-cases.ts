/**
 * `npm run ksql-cases -- [--verbose] [FILTER]` runs the test cases in the folder LOUPE_KSQL_CASES, which has the format of ksqlDB's
 * functional tests. FILTER is a regular expression for `file / test / format`. `--verbose` also prints the message of each expected
 * error. It prints each failure, and then one count for each kind of run.
 */
import fs from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { describeError } from '../broker/base/logger.ts'
import { type CaseRun, readCases } from './ksql-cases/read-cases.ts'
import { RestBench } from './ksql-cases/rest-bench.ts'
import { runRestCase } from './ksql-cases/rest-case.ts'
import { expectsError, runQueryCase } from './ksql-cases/run-query-case.ts'

/** A REST case waits most of the time, so several clusters run the cases. */
const REST_BENCH_COUNT = 3

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { verbose: { type: 'boolean' } },
})
const folder = process.env['LOUPE_KSQL_CASES']
const print = (line: string) => process.stdout.write(`${line}\n`)

if (folder === undefined || folder === '')
  print('SKIPPED: LOUPE_KSQL_CASES does not name a folder with test cases')
else if (!fs.existsSync(folder)) {
  print(`The folder ${folder} in LOUPE_KSQL_CASES does not exist.`)
  process.exitCode = 1
} else {
  const filter = new RegExp(positionals.join(' '), 'i')
  const read = (name: string) => readCases(path.join(folder, name)).filter(({ title }) => filter.test(title))
  const queryRuns = read('query')
  const runQuery = (run: CaseRun) =>
    runQueryCase(run, (message) => values.verbose === true && print(`refused ${run.title}: ${message}`))
  const summary = [
    await runAll(
      'results',
      queryRuns.filter((run) => !expectsError(run)),
      [runQuery],
    ),
    await runAll('errors', queryRuns.filter(expectsError), [runQuery]),
  ]
  const benches = Array.from({ length: REST_BENCH_COUNT }, () => new RestBench())
  const restRunners = benches.map((bench) => (run: CaseRun) => runRestCase(run, bench))
  summary.push(
    await runAll('rest', read('rest'), restRunners).finally(() =>
      Promise.all(benches.map((bench) => bench.close())),
    ),
  )
  for (const line of summary) print(line)
}

/** Each runner takes one run at a time, and returns why it failed, or null. The failures are printed in the order of the runs. */
async function runAll(
  name: string,
  runs: readonly CaseRun[],
  runners: readonly ((run: CaseRun) => Promise<string | null>)[],
): Promise<string> {
  const failures = new Map<CaseRun, string>()
  const queue = runs.values()
  await Promise.all(
    runners.map(async (runOne) => {
      for (const run of queue) {
        const failure = await runOne(run).catch((error: unknown) => `crashed: ${describeError(error)}`)
        if (failure !== null) failures.set(run, failure)
      }
    }),
  )
  for (const run of runs) if (failures.has(run)) print(`FAILED ${run.title}: ${failures.get(run)}`)
  return `${name}: ${runs.length - failures.size} of ${runs.length}`
}
