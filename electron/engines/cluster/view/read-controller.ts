/** Finds the active controller. The request waits for the controller, so it must not delay a page for long. */

import type { Clock } from '#broker/base'
import { KafkaError } from '#broker/protocol'
import { isRefusal } from '../rights/refusals.ts'
import type { ClusterView } from './cluster-view.ts'

/** If the quorum has no leader, the cluster summary is delayed by this time, or on a slow link by more. */
const CONTROLLER_TIMEOUT_MS = 1_000
/** What is left for the broker and the controller, however slow the link is. */
const MIN_FORWARDING_MS = 500
/** The check of the permission and the request. The link also gets the time of two new connections. */
const ROUND_TRIP_COUNT = 4

interface ControllerAnswer {
  /** Null if there is no active controller, or if it is unknown. */
  readonly controllerId: number | null
  readonly refusal?: KafkaError
  /** True if no answer arrived in time, or if the broker could not reach a controller. */
  readonly isUnanswered?: boolean
}

export async function readController(
  client: { readonly admin: Pick<ClusterView['admin'], 'findController'> } & Pick<ClusterView, 'link'>,
  {
    clock,
    signal,
    timeoutMs = CONTROLLER_TIMEOUT_MS,
  }: { readonly clock: Clock; readonly signal: AbortSignal; readonly timeoutMs?: number },
): Promise<ControllerAnswer> {
  // The client's own limit is at least five seconds on a remote link.
  const deadline = new AbortController()
  const { link } = client
  const linkMs = ROUND_TRIP_COUNT * (link?.roundTripMs ?? 0) + 2 * (link?.brokers.slowestConnectMs ?? 0)
  const limitMs = Math.max(timeoutMs, MIN_FORWARDING_MS + linkMs)
  const cancelTimer = clock.after(limitMs, () => deadline.abort(new KafkaError('REQUEST_TIMED_OUT')))
  try {
    const options = { timeoutMs: limitMs, signal: AbortSignal.any([signal, deadline.signal]) }
    return { controllerId: await client.admin.findController(options) }
  } catch (error) {
    // Ignore an abort here. The caller's other requests throw the same abort error.
    if (signal.aborted) return { controllerId: null }
    if (!(error instanceof KafkaError)) throw error
    return {
      controllerId: null,
      ...(isRefusal(error) ? { refusal: error } : { isUnanswered: error.isRetriable }),
    }
  } finally {
    cancelTimer()
  }
}
