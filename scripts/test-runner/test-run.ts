/** Runs jobs as one run, with a summary and an exit code. */
import fs from 'node:fs'
import path from 'node:path'
import { RESULT_FOLDER } from './run-job.ts'
import { type Job, runQueue } from './test-queue.ts'
import { failMissingTools, formatSummary, type TestReport } from './test-reports.ts'

const MIN_KEPT_SECONDS = 2

/** Beside `RESULT_FOLDER`, so that the runs of all tiers add up to one file in the format of `test-times.json`. */
const TIMES_FILE = path.join(RESULT_FOLDER, '..', 'test-times.json')

export async function runTests(jobs: Iterable<Job>): Promise<void> {
  fs.rmSync(RESULT_FOLDER, { recursive: true, force: true })
  let jobMs = 0
  const jobReports = await runQueue(
    Iterator.from(jobs).map((job) => ({
      ...job,
      run: (slot: number) => {
        const startedAtMs = performance.now()
        return job.run(slot).finally(() => (jobMs += performance.now() - startedAtMs))
      },
    })),
  )
  const reports = process.env['LOUPE_REQUIRE_TOOLS'] ? jobReports.map(failMissingTools) : jobReports
  keepTimes(reports)
  const [runMinutes, jobMinutes] = [performance.now(), jobMs].map((ms) => (ms / 60_000).toFixed(1))
  process.stdout.write(`\nThe run took ${runMinutes} minutes, and its jobs ${jobMinutes} minutes together.\n`)
  process.stdout.write(formatSummary(reports))
  process.exitCode = reports.some(({ failures }) => failures.length > 0) ? 1 : 0
}

function keepTimes(reports: readonly TestReport[]): void {
  const earlier: Record<string, number> = fs.existsSync(TIMES_FILE)
    ? JSON.parse(fs.readFileSync(TIMES_FILE, 'utf8'))
    : {}
  const latest = new Map(
    [earlier, ...reports.map(({ secondsByFile }) => secondsByFile)].flatMap(Object.entries),
  )
  const times = [...latest]
    .filter(([, seconds]) => seconds >= MIN_KEPT_SECONDS)
    .map(([name, seconds]) => [name, Math.round(seconds)] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1))
  fs.mkdirSync(path.dirname(TIMES_FILE), { recursive: true })
  fs.writeFileSync(TIMES_FILE, `${JSON.stringify(Object.fromEntries(times), null, 2)}\n`)
}
