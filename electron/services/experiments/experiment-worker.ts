/** The thread of one run. The nodes of its cluster are its child threads, so they end with it. */
import { describeError } from '#broker/base'
import { runWorker } from '#broker/system'
import type { RunResult } from '#contract/kafka/experiments'
import { type RunProgress, type RunRequest, runLoad } from './run-load.ts'

export type RunMessage = RunProgress | { readonly result: RunResult } | { readonly error: string }

await runWorker(async (request: RunRequest, port) => {
  const send = (message: RunMessage) => port.postMessage(message)
  runLoad(request, send).then(
    (result) => send({ result }),
    (error: unknown) => send({ error: describeError(error) }),
  )
  return { stop: async () => {} }
})
