/** The entry point of the worker thread that reads both sides of mirrors. It writes nothing. */
import { runWorker } from '#broker/system'
import type { ImplementsArea } from '#contract/define'
import { toAppError, withAppErrors } from '../../engines/cluster/index.ts'
import { servePort } from '../../runtime/serve-port.ts'
import { inspectSides } from './inspect-sides.ts'
import { type MirrorView, MirrorViews } from './mirror-view.ts'
import { readStatus } from './read-status.ts'
import { noteTarget, runDrill } from './run-drill.ts'
import { verifyMirror } from './verify-mirror.ts'
import { type MirrorCall, workerContract } from './worker-contract.ts'

await runWorker(async (_data: null, port) => {
  const views = new MirrorViews()
  const toQuery =
    <Result>(read: (view: MirrorView) => Promise<Result>) =>
    async (call: MirrorCall, { signal }: { readonly signal: AbortSignal }) => {
      const view = views.open(call, signal)
      return withAppErrors('Reading the mirror', () => read(view)).finally(view.release)
    }
  const toStream = <Call extends MirrorCall, Item>(
    run: (view: MirrorView, call: Call) => AsyncIterable<Item>,
  ) =>
    async function* (call: Call, { signal }: { readonly signal: AbortSignal }) {
      const view = views.open(call, signal)
      try {
        yield* run(view, call)
      } catch (error) {
        if (!signal.aborted) throw toAppError(error, 'Comparing the clusters')
      } finally {
        view.release()
      }
    }
  const mirrors: ImplementsArea<typeof workerContract.mirrors> = {
    inspect: toQuery(inspectSides),
    status: toQuery(readStatus),
    noteTarget: toQuery(noteTarget),
    verify: toStream(verifyMirror),
    drill: toStream(runDrill),
  }
  servePort(port, workerContract, { mirrors })
  return { stop: async () => {} }
})
