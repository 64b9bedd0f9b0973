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
      runQuery,
    ),
    await runAll('errors', queryRuns.filter(expectsError), runQuery),
  ]
  const bench = new RestBench()
  summary.push(
    await runAll('rest', read('rest'), (run) => runRestCase(run, bench)).finally(() => bench.close()),
  )
  for (const line of summary) print(line)
}

/** `runOne` returns why a run failed, or null. */
async function runAll(
  name: string,
  runs: readonly CaseRun[],
  runOne: (run: CaseRun) => Promise<string | null>,
): Promise<string> {
  let passedCount = 0
  for (const run of runs) {
    const failure = await runOne(run).catch((error: unknown) => `crashed: ${describeError(error)}`)
    if (failure === null) passedCount += 1
    else print(`FAILED ${run.title}: ${failure}`)
  }
  return `${name}: ${passedCount} of ${runs.length}`
}
