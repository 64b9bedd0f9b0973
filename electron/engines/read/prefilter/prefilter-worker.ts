/** The entry point of a thread that rules out records for one scan. See `prefilter-pool.ts`. */

import { runWorker } from '#broker/system'
import { type PrefilterJob, servePrefilter } from './prefilter.ts'

await runWorker(async (job: PrefilterJob, port) => {
  await servePrefilter(job, port)
  return { stop: async () => {} }
})
