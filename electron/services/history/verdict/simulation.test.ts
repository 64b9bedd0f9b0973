/** Compares the verdicts and figures of simulated groups with their truth. `docs/internals/verdicts.md` describes a long run. */
import { expect, it, onTestFinished } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { listSeeds, pickSeed } from '#broker/testing/case-counts'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { Database } from '../../../store/database.ts'
import { KNOWN_FAULTS } from '../../../testing/consumers/known-faults.ts'
import { MemoryHistoryStore } from '../../../testing/consumers/memory-history-store.ts'
import { Report } from '../../../testing/consumers/report.ts'
import { runScenario } from '../../../testing/consumers/run-scenario.ts'
import { HistoryStore } from '../history-store.ts'

const SEEDS = listSeeds(2, [25, 112])
const PINNED = Object.entries(KNOWN_FAULTS).flatMap(([kind, seeds]) =>
  seeds.map((seed) => `${kind}, seed ${seed}`),
)
const nameOf = (fault: string) => fault.split(', ', 2).join(', ')
const SEED_TIMEOUT_MS = 20_000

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
  const halves = { readable: new Report(), hidden: new Report() }
  for (const seed of SEEDS) {
    const judge = await runScenario(seed, { store: new MemoryHistoryStore(database) })
    for (const each of [report, halves[judge.scenario.hasReadablePast ? 'readable' : 'hidden']])
      each.add(seed, judge)
  }
  if (process.env['LOUPE_SEEDS'] !== undefined)
    for (const [name, half] of Object.entries(halves))
      process.stdout.write(
        `__consumer_offsets is ${name}:\n${[half.toString(), ...half.faults, ...half.relapses].join('\n')}\n`,
      )
  expect(report.faults.filter((fault) => !PINNED.includes(nameOf(fault)))).toEqual([])
  // Only these consumers always leave enough evidence in time. A few seeds cannot show a share, so one miss is allowed.
  for (const truth of ['stuck', 'healthy']) {
    const { namedCount, missedCount } = report.countEpisodes(`${truth}, commits every 5 or 10 s`)
    expect(missedCount, report.misses.join('\n')).toBeLessThanOrEqual(
      Math.max(1, 0.05 * (namedCount + missedCount)),
    )
  }
})

it('has the known wrong answers in the pinned seeds, and no other', {
  timeout: scaleTimeout(600_000),
}, async () => {
  const [report, database] = [new Report(), createDatabase()]
  const seeds = [...new Set(Object.values(KNOWN_FAULTS).flat())].slice(0, IS_FULL_RUN ? undefined : 1)
  for (const seed of seeds)
    report.add(seed, await runScenario(seed, { store: new MemoryHistoryStore(database) }))
  const expected = PINNED.filter((name) => seeds.some((seed) => name.endsWith(` ${seed}`)))
  expect(report.faults.map(nameOf).sort()).toEqual(expected.sort())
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
