import { expect, it } from 'vitest'
import { listSeeds } from '#broker/testing/case-counts'
import { scaleTimeout } from '#broker/testing/time-limits'
import { runSickSeed } from '../../../testing/sick/run-sick-seed.ts'

it.each(listSeeds(11))(
  'gives each result in time, or names what it lacks, while a broker fails (seed %i)',
  async (seed) => {
    const { title, runs } = await runSickSeed(seed)
    expect(runs.length).toBeGreaterThan(0)
    expect(
      runs.filter(({ problem }) => problem !== null),
      title,
    ).toEqual([])
  },
  scaleTimeout(60_000),
)
