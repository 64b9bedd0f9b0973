import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { listSeeds } from '#broker/testing/case-counts'
import { generateSamples } from './samples.ts'
import { checkTrip, mergeSamples, openSite, type Way } from './trip.ts'

/** Defines one test for each way and seed. */
export function describeWays(ways: readonly Way[]): void {
  describe.each(listSeeds(1))(
    'the records of seed %i stay the same, or are refused with the reason',
    (seed) => {
      let site: Awaited<ReturnType<typeof openSite>>
      beforeAll(async () => {
        site = await openSite()
      })
      afterAll(() => site.close())
      for (const [wayIndex, way] of ways.entries())
        it(`through ${way.name}`, async () => {
          const problems: (string | null)[] = []
          const samples = generateSamples(seed).filter(way.takes ?? (({ kind }) => kind !== 'number'))
          for (const sample of way.takesAllAtOnce
            ? [await mergeSamples(site, samples, `trip_${wayIndex}_0`)]
            : samples)
            problems.push(
              await checkTrip(site, { way, sample, topic: `trip_${wayIndex}_${problems.length}` }),
            )
          expect(problems).not.toEqual([])
          expect(problems.filter((problem) => problem !== null)).toEqual([])
        })
    },
  )
}
