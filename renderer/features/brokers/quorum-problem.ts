/** Explains why the state of the metadata quorum is not available. */
import type { LocalNode } from '#contract/kafka/local-cluster'
import { downControllersIfQuorumLost } from '#logic/health/down-nodes'
import { errorMessage } from '../../domain/requests/describe-error.tsx'

/**
 * Returns an error message, or null while the quorum is available. For the local cluster, the process states in `nodes`
 * show immediately whether the quorum has lost its majority. If they show no such problem, the message comes from
 * `error`, which is the error of the last request.
 */
export function quorumProblem(nodes: readonly LocalNode[], error: unknown): string | null {
  const downControllerIds = downControllersIfQuorumLost(nodes).map(({ id }) => id)
  if (downControllerIds.length > 0) {
    const sentenceStart =
      downControllerIds.length === 1
        ? `Controller ${downControllerIds[0]} is`
        : `Controllers ${downControllerIds.join(', ')} are`
    return `${sentenceStart} down: the quorum has no leader.`
  }
  return error === null ? null : errorMessage(error)
}
