/** Finds the active controller for the cluster summary. */
import { type KafkaClient, KafkaError } from '#broker'

/**
 * Timeout for finding the controller. Keep it short: if the quorum has no leader, the cluster summary is delayed by the
 * whole timeout.
 */
const CONTROLLER_TIMEOUT_MS = 1_000

/**
 * Returns the node id of the controller. Returns null if there is no active controller, or if the cluster does not
 * report its id.
 */
export async function readControllerId(
  admin: Pick<KafkaClient['admin'], 'findController'>,
  signal: AbortSignal,
): Promise<number | null> {
  try {
    return await admin.findController({ timeoutMs: CONTROLLER_TIMEOUT_MS, signal })
  } catch (error) {
    // Ignore an abort here. The other cluster summary requests throw the same abort error.
    if (signal.aborted || error instanceof KafkaError) return null
    throw error
  }
}
