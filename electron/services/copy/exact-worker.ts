/** The entry point of the worker thread that plans, previews and writes exact copies. */
import { setTimeout as sleep } from 'node:timers/promises'
import { BoundedCache, describeError, HOUR_MS } from '#broker/base'
import { DataError } from '#broker/data/serde'
import { runWorker } from '#broker/system'
import type { ImplementsArea } from '#contract/define'
import { AppError } from '#contract/errors'
import { type ClusterAddress, Outage, ThreadClient, toAppError } from '../../engines/cluster/index.ts'
import {
  countOffsets,
  exactContract,
  MAX_PLANS,
  type Plan,
  planExactCopy,
  previewMasking,
  type Reading,
  runExactCopy,
} from '../../engines/copy/index.ts'
import { servePort } from '../../runtime/serve-port.ts'

const PROGRESS_INTERVAL_MS = 100

await runWorker(async (_data: null, port) => {
  const plans = new BoundedCache<string, Plan>(MAX_PLANS)
  const runs = new Set<Promise<unknown>>()
  const getPlan = (id: string) => {
    const plan = plans.get(id)
    if (plan === undefined)
      throw new AppError('not-found', 'The plan of the copy has expired. Start the copy again.')
    return plan
  }
  const exact: ImplementsArea<typeof exactContract.exact> = {
    plan: (call, { signal }) =>
      read(call.address, { signal, keepsChunks: true }, async (reading) => {
        const plan = await new Outage(() => [reading.client], { signal }).outlast(() =>
          planExactCopy(call, reading),
        )
        const { id } = plan.view
        plans.set(id, plan)
        setTimeout(() => plans.delete(id), HOUR_MS).unref()
        return plan.view
      }),
    preview: (call, { signal }) =>
      read(call.address, { signal, keepsChunks: true }, (reading) => {
        const plan = getPlan(call.planId)
        return previewMasking(plan, call, { ...reading, notes: plan.notes })
      }),
    run: async function* (call, { signal }) {
      const plan = getPlan(call.planId)
      const ranges = plan.topics.flatMap((topic) => topic.ranges)
      const progress = {
        done: 0,
        total: countOffsets(ranges),
        wait: null,
      }
      const run = read(call.address, { signal, keepsChunks: false }, (reading) =>
        runExactCopy(plan, call, { reading, progress }),
      )
      const ended = run.catch(() => {}).finally(() => runs.delete(ended)) // the race below throws the error
      runs.add(ended)
      for (;;) {
        const summary = await Promise.race([run, sleep(PROGRESS_INTERVAL_MS, undefined)])
        if (summary === undefined) yield { ...progress }
        else {
          plans.delete(call.planId)
          return yield { ...progress, summary }
        }
      }
    },
  }
  servePort(port, exactContract, { exact })
  // A cancelled run is still deleting its incomplete file.
  return {
    stop: async () => {
      await Promise.all(runs)
    },
  }
})

async function read<Result>(
  address: ClusterAddress,
  options: Pick<Reading, 'signal' | 'keepsChunks'>,
  work: (reading: Reading) => Promise<Result>,
): Promise<Result> {
  const client = new ThreadClient(address, { clientId: 'loupe-copy', followerUse: 'confirmed' })
  try {
    return await work({ ...options, client, notes: new Set() })
  } catch (cause) {
    if (cause instanceof DataError) throw new AppError('invalid-input', cause.message, { cause })
    if (cause instanceof Error && 'syscall' in cause)
      throw new AppError('invalid-input', `The file cannot be written: ${describeError(cause)}`, { cause })
    throw toAppError(cause, 'Reading the source')
  } finally {
    await client.close()
  }
}
