/** Compares the verdicts and figures of simulated groups with their truth. `docs/internals/verdicts.md` describes a long run. */
import { expect, it, onTestFinished } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { listSeeds, pickSeed } from '#broker/testing/case-counts'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { Database } from '../../../store/database.ts'
import { MemoryHistoryStore } from '../../../testing/consumers/memory-history-store.ts'
import { Report } from '../../../testing/consumers/report.ts'
import { runScenario } from '../../../testing/consumers/run-scenario.ts'
import { HistoryStore } from '../history-store.ts'

const SEEDS = listSeeds(2, [10930, 11396])
const SEED_TIMEOUT_MS = 10_000

/** It opens its file at the first statement. */
function createDatabase() {
  const database = new Database({ dataDirectory: createTemporaryFolder(), logger: silentLogger })
  onTestFinished(() => database.close())
  return database
}

it('gives no wrong verdict, and no wrong figure without its mark', {
  timeout: scaleTimeout(SEEDS.length * SEED_TIMEOUT_MS),
}, async () => {
  const [report, database] = [new Report(), createDatabase()]
  for (const seed of SEEDS)
    report.add(seed, await runScenario(seed, { store: new MemoryHistoryStore(database) }))
  if (process.env['LOUPE_SEEDS'] !== undefined) process.stdout.write(`${report.toString()}\n`)
  expect(report.faults).toEqual([])
  // Only these consumers always leave enough evidence in time. A few seeds cannot show a share, so one miss is allowed.
  for (const truth of ['stuck', 'healthy']) {
    const { namedCount, missedCount } = report.countEpisodes(`${truth}, commits every 5 or 10 s`)
    expect(missedCount, report.misses.join('\n')).toBeLessThanOrEqual(
      Math.max(1, 0.05 * (namedCount + missedCount)),
    )
  }
})

it('gives the same answers with the samples in DuckDB', { timeout: scaleTimeout(60_000) }, async () => {
  const listAnswers = async (store: HistoryStore) => {
    const answers: string[] = []
    const round = (_key: string, value: unknown) => (typeof value === 'number' ? value.toFixed(3) : value)
    await runScenario(pickSeed(1), {
      store,
      untilSecond: 200,
      onAnswer: (answer) => answers.push(JSON.stringify(answer, round)),
    })
    return answers
  }
  const database = createDatabase()
  expect(await listAnswers(new HistoryStore(database))).toEqual(
    await listAnswers(new MemoryHistoryStore(database)),
  )
})
