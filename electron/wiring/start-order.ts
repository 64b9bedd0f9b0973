/**
 * The order of a launch with a window: its first page comes before the local clusters, whose nodes would take the cores
 * from it. In each launch, calls to such a cluster wait for its start, because they would fail with "not running".
 */

import os from 'node:os'
import { type Clock, fieldsOf, raceAbort } from '#broker/base'
import { contract } from '#contract'
import type { MethodDefinition } from '#contract/define'
import type { LocalClusters } from '../services/local-cluster/local-clusters.ts'

/** With this many cores, four nodes can start beside the main process and the page. */
const ENOUGH_CORES = 6
/** A window that is hidden or has failed reports no page. */
const MAX_PAGE_WAIT_MS = 3_000
/** After this time since the launch, calls no longer wait for a slow start, and pages say that the cluster is not running. */
const MAX_CALL_WAIT_MS = 20_000

interface Call {
  readonly input: unknown
  readonly signal: AbortSignal
}

export function createStartOrder(clusters: Pick<LocalClusters, 'list'>, clock: Clock) {
  let allowClusters = () => {}
  let whenOverdue: Promise<void> | null = null
  let cancelTimer = () => {}
  return {
    dispose: () => {
      cancelTimer()
      allowClusters()
    },
    /** Resolves when the clusters may start. */
    begin({ hasWindow = true, coreCount = os.availableParallelism() }): Promise<void> {
      whenOverdue = new Promise((resolve) => (cancelTimer = clock.after(MAX_CALL_WAIT_MS, resolve)))
      if (!hasWindow || coreCount >= ENOUGH_CORES) return Promise.resolve()
      return new Promise((resolve) => {
        allowClusters = resolve
        clock.after(MAX_PAGE_WAIT_MS, resolve)
      })
    },
    /** Runs a call of the contract, after the start of its cluster if that is under way. A cancelled mutation never starts. */
    call(definition: MethodDefinition, { input, signal }: Call, run: () => unknown): unknown {
      if (definition.kind === 'mutation' && signal.aborted) return Promise.reject(signal.reason)
      if (definition === contract.workspace.watchWhileVisible) allowClusters()
      const start = clusters.list().find(({ id }) => id === fieldsOf(input)['connectionId'])
        ?.host.pendingStart
      if (!start || Object.values<MethodDefinition>(contract.localCluster).includes(definition)) return run()
      const whenStarted = Promise.race([start, whenOverdue])
      if (definition.kind !== 'stream') return raceAbort(whenStarted, signal).then(run)
      return (async function* () {
        yield* (await whenStarted.then(run)) as AsyncIterable<unknown> // the contract declares a stream
      })()
    },
  }
}
