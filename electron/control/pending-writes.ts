import { runOnBrokers, type TestCluster } from './test-cluster.ts'

/**
 * A producer can have its acknowledgement before consumers see the record: with `acks=1` until the followers have it, and
 * after a commit until the markers are written. Returns a sentence about such a write, or null.
 */
export async function findPendingWrite(
  { cluster, kafka }: TestCluster,
  topics: readonly string[],
  signal: AbortSignal,
): Promise<string | null> {
  const { transactions } = await kafka.admin.listTransactions({ signal })
  const committing = transactions.find(({ state }) => state === 'PrepareCommit')
  if (committing !== undefined) return `The transaction of ${committing.transactionalId} is being committed.`
  const [problem = null] = (await runOnBrokers(cluster, { name: 'find-unreplicated', topics })).problems
  return problem
}
