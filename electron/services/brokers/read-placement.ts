/**
 * Reads the brokers and replicas of a cluster. Tries the next broker after a retriable error, such as a timeout. Skips
 * brokers that are not running or are isolated by a simulated network partition.
 */
import type { KafkaClient } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import type { WatchedNode } from '../../engines/cluster/index.ts'

type Admin = Pick<KafkaClient['admin'], 'describePlacement'>
type ClusterPlacement = Awaited<ReturnType<Admin['describePlacement']>>

/**
 * Timeout of each attempt. The first timeouts are short, to fail over to another broker quickly. The last timeout is
 * long enough for a large, slow cluster.
 */
const ATTEMPT_TIMEOUTS_MS = [2_000, 4_000, 15_000] as const

/** If all attempts fail, rejects with the `KafkaError` of the last attempt. */
export async function readPlacement(
  admin: Admin,
  options: { readonly nodes: readonly WatchedNode[]; readonly signal: AbortSignal },
): Promise<ClusterPlacement> {
  const { nodes, signal } = options
  const availableBrokerIds = nodes
    .filter(({ role, state, isCutOff }) => role !== 'controller' && state === 'running' && !isCutOff)
    .map(({ id }) => id)
  let lastError: unknown
  for (const [attempt, timeoutMs] of ATTEMPT_TIMEOUTS_MS.entries()) {
    try {
      return await admin.describePlacement({
        broker: availableBrokerIds[attempt] ?? 'any',
        timeoutMs,
        signal,
      })
    } catch (error) {
      signal.throwIfAborted()
      if (!(error instanceof KafkaError) || !error.isRetriable) throw error
      lastError = error
    }
  }
  throw lastError
}
