/** The requests of an everyday job grow with its pages of results, and not with the objects of the cluster. */

import { beforeAll, expect, it } from 'vitest'
import { DAY_MS } from '#broker/base/units'
import { scaleTimeout } from '#broker/testing/time-limits'
import { countRequests } from '../../electron/testing/everyday/count-requests.ts'
import { listJobs } from '../../electron/testing/everyday/jobs.ts'

const SMALL = { topicCount: 40, recordCount: 400, schemaIdCount: 10, recordAgeMs: 2 * DAY_MS }
const LARGE = { ...SMALL, topicCount: 400, schemaIdCount: 100 }
/** With its further topics, the large cluster has three pages of 200. */
const FURTHER_PAGES = 2
/** For reads that two parts of a job share only if they overlap. The large cluster has 18 more connectors. */
const SPARE_REQUESTS = 8

const results: Awaited<ReturnType<typeof countRequests>>[] = []
beforeAll(async () => {
  for (const size of [SMALL, LARGE]) results.push(await countRequests(size))
}, scaleTimeout(600_000))

it.each(listJobs(LARGE))(
  'needs no more requests on a larger cluster: $name',
  ({ name, pageRequests = 0, routesPerSchemaId = [] }) => {
    const [small = 0, large = 0] = results.map((countsByJob, index) => {
      const counts = countsByJob.get(name)
      expect(counts, JSON.stringify(counts)).toBeTypeOf('object')
      const idCount = [SMALL, LARGE][index]?.schemaIdCount ?? 0
      let sum = 0
      for (const [route, count] of Object.entries(counts ?? {})) {
        if (routesPerSchemaId.includes(route)) expect(count, route).toBeLessThanOrEqual(idCount)
        else sum += Number(count)
      }
      return sum
    })
    const requests = JSON.stringify(results[1]?.get(name))
    if (process.env['LOUPE_JOBS'] !== undefined)
      process.stdout.write(`${name}: ${small}, ${large} ${requests}\n`)
    expect(large, requests).toBeLessThanOrEqual(small + SPARE_REQUESTS + FURTHER_PAGES * pageRequests)
  },
)
