/** Finds the active controller for the cluster summary. */
import { type KafkaClient, KafkaError } from '#broker'

/**
 * Timeout of the request. If the quorum has no leader, there is no response, and the summary waits
 * for this timeout.
 */
const CONTROLLER_TIMEOUT_MS = 1_000

/**
 * Returns the node id of the controller. Returns null if there is no controller or the cluster does not report it.
 */
export async function readController(
  admin: Pick<KafkaClient['admin'], 'findController'>,
  signal: AbortSignal,
): Promise<number | null> {
  try {
    return await admin.findController({ timeoutMs: CONTROLLER_TIMEOUT_MS, signal })
  } catch (error) {
    // An abort need not be rethrown here: the summary's other requests reject with it.
    if (signal.aborted || error instanceof KafkaError) return null
    throw error
  }
}
