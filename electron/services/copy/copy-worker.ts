/** The entry point of the worker thread that plans and runs copies. */

import { MAX_OUTAGE_MS, runWorker } from '#broker/system'
import type { ImplementsArea } from '#contract/define'
import { Outage, toAppError, withAppErrors } from '../../engines/cluster/index.ts'
import { Clients, CopyRun, planCopy, workerContract } from '../../engines/copy/index.ts'
import { servePort } from '../../runtime/serve-port.ts'

await runWorker(async (_data: null, port) => {
  const runs = new Map<string, { readonly run: CopyRun; readonly whenEnded: Promise<void> }>()
  const copier: ImplementsArea<typeof workerContract.copier> = {
    plan: async (call, { signal }) => {
      const clients = new Clients()
      const outage = new Outage(() => clients.list(), { signal, maxMs: MAX_OUTAGE_MS })
      const plan = () => outage.outlast(() => planCopy(call, { clients, signal }))
      return withAppErrors('Planning the copy', plan).finally(() => clients.close())
    },
    run: async function* (call, { signal }) {
      // An aborted run can still be closing. Two runs must not write one checkpoint.
      await runs.get(call.id)?.whenEnded
      const run = new CopyRun(call)
      const ended = Promise.withResolvers<void>()
      runs.set(call.id, { run, whenEnded: ended.promise })
      try {
        yield* run.run(signal)
      } catch (error) {
        if (!signal.aborted && !run.isStopReason(error)) throw toAppError(error, 'Copying')
      } finally {
        runs.delete(call.id)
        ended.resolve()
      }
    },
    steer: async ({ id, speed }) => {
      runs.get(id)?.run.steer(speed)
      return null
    },
  }
  servePort(port, workerContract, { copier })
  return { stop: async () => {} }
})
