/** The services with which `loupe cluster` lets the app and commands control the cluster of a project. */
import { once } from 'node:events'
import { assert } from '#broker/base'
import { internalAccessOf } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import type { Implements } from '#contract/define'
import { AppError } from '#contract/errors'
import { createLocalClusterService } from '../services/local-cluster/local-cluster-service.ts'
import type { ManagedCluster } from '../services/local-cluster/local-clusters.ts'
import type { terminalContract } from '../services/local-cluster/terminal/terminal-contract.ts'
import { serveTerminalLab } from '../services/local-cluster/terminal/terminal-lab.ts'
import type { Core, DemoCode } from '../wiring/open-core.ts'
import { printProblems } from './cluster-output.ts'

export function createTerminalServices(
  { clusters, jobs, secrets }: Core,
  { cluster, demo, stopRequest }: { cluster: ManagedCluster; demo: LazyDemo; stopRequest: AbortController },
): Implements<typeof terminalContract> {
  const refuse = async (): Promise<never> => {
    throw new AppError('unsupported', 'Only the app or a command can do this.')
  }
  const service = createLocalClusterService(clusters, {
    jobs,
    secrets,
    clock: systemRuntime.clock,
    stopUses: refuse,
    onRestored: refuse,
  })
  return {
    localCluster: {
      ...service,
      remove: refuse,
      saveSnapshot: refuse,
      restoreSnapshot: refuse,
      setRemoteTier: refuse,
      demo: (input, context) => demo.load().then(() => service.demo(input, context)),
      removeDemo: (input, context) => demo.load().then(() => service.removeDemo(input, context)),
      stop: async () => {
        printProblems(`${cluster.settings.read().name} was stopped in the app or by a command.`)
        stopRequest.abort()
        return clusters.statusOf(cluster)
      },
    },
    terminal: {
      async *lend({ isReplacing }, context) {
        const signal = AbortSignal.any([context.signal, stopRequest.signal])
        const whenReturned = signal.aborted ? Promise.resolve() : once(signal, 'abort').then(() => {})
        const whenLent = Promise.withResolvers<void>()
        const lending = cluster.host.lend(isReplacing, async () => {
          whenLent.resolve()
          await whenReturned
          stopRequest.signal.throwIfAborted()
        })
        await Promise.race([whenLent.promise, lending])
        yield {}
        await whenReturned
      },
      lab: (input, { signal }) => serveTerminalLab(clusters.findLab(cluster.id), input, signal),
    },
  }
}

/** The codecs of the demo would slow every start. */
export class LazyDemo {
  #code: ReturnType<DemoCode> | undefined

  async load(): Promise<void> {
    const { startDemo } = await import('../../resources/demo/demo.ts')
    const { removeDemo } = await import('../../resources/demo/remove-demo.ts')
    this.#code = { startDemo, removeDemo, internalAccessOf }
  }

  readonly get: DemoCode = () => {
    assert(this.#code !== undefined, 'the demo is loaded before it is turned on')
    return this.#code
  }
}
