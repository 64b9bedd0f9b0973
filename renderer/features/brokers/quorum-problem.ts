/** Explains why the state of the metadata quorum is not available. */
import type { LocalNode } from '#contract/local-cluster'
import { errorMessage } from '../../domain/describe-error.tsx'
import { lostControllers } from '../../domain/node-name.ts'

/**
 * Returns null while the quorum is available. In the local cluster, the supervisor detects immediately that the
 * quorum has lost its majority. For other clusters, returns the error of the last request.
 */
export function quorumProblem(nodes: readonly LocalNode[], error: unknown): string | null {
  const downControllerIds = lostControllers(nodes).map(({ id }) => id)
  if (downControllerIds.length > 0) {
    const names =
      downControllerIds.length === 1
        ? `Controller ${downControllerIds[0]} is`
        : `Controllers ${downControllerIds.join(', ')} are`
    return `${names} down: the quorum has no leader.`
  }
  return error === null ? null : errorMessage(error)
}
